//! The panel “Script”: the record, the editor, syntax errors, progress and failures.

use crate::Label;
use crate::common::errors::{self, expected_text, refused};
use raftglass_script::script::{
    Cause, Condition, Expected, Failure, FoundText, Remedy, ScriptError, Step, Wait, WhyFailed,
};
use raftglass_sim::{ActionError, Micros};
use std::fmt::Display;

/// Label of the tab that lists the actions performed in this run.
pub const RECORD: Label = label!("Record");
pub const SCRIPT: Label = label!("Script");
pub const PROGRESS: Label = label!("Progress of the script");
pub const SCRIPT_VIEWS: Label = label!("Record or script");
pub const RECORD_ABOUT: Label = label!("Everything you did in this run, with its time.");
pub const EDIT_RECORD: Label = label!("Edit");
pub const EDIT_RECORD_EXPLAINED: Label =
    label!("Copy these lines to the editor, to change them and run them again");
pub const RECORD_LINES: Label = label!("Recorded actions");
pub const SCRIPT_LINES: Label = label!("Script listing");
pub const SCRIPT_TEXT: Label = label!("Script");
pub const EXAMPLES: Label = label!("Examples");
pub const WATCH: Label = label!("Watch");
pub const WATCH_EXPLAINED: Label =
    label!("Start a new run and play the script at the chosen speed. It pauses at each note.");
pub const RUN: Label = label!("Run");
pub const RUN_EXPLAINED: Label = label!("Start a new run and go straight to the end of the script");
pub const STOP: Label = label!("Stop");
pub const STOP_EXPLAINED: Label = label!("Stop the script. The run can continue without it.");
pub const DRAFT_NOT_SAVED: Label = label!("The script in the editor was not saved.");
pub const EDIT: Label = label!("Edit");
pub const EDIT_EXPLAINED: Label = label!("Go back to the text of this script. The run is kept.");
pub const GO_ON: Label = crate::learn::introduction::NEXT;
pub const NEXT_LINE: Label = label!("Next line");
pub const RUN_BEFORE: Label = label!("Previous run");
pub const RUN_BEFORE_EXPLAINED: Label =
    label!("Go back to the run that was open before this script. Both are kept.");
pub const MISTAKES: Label = label!("Errors");
/// Label of the editor's list of warnings, such as commands without an effect.
pub const UNITS: Label = label!("Warnings");
pub const LANGUAGE: Label = label!(
    "Each line does one thing. For example: elect S1, propose S1 \"set x 5\", crash S1, wait until leader, expect S2 leader."
);
pub const TOO_LONG_TO_EDIT: Label =
    label!("This text is too long to edit here. It was opened as a run instead.");
pub const LESSON: Label = label!("Notes of the script");
pub const MADE_BY_A_SCRIPT: Label = label!("This run comes with notes that explain it.");
pub const INTERRUPTED: Label = label!("You left before the end last time.");
pub const FROM_THE_BEGINNING: Label = label!("Watch from the beginning");
pub const ANSWERS: Label = label!("Answers");
pub const RIGHT: Label = label!("Right.");
pub const WRONG: Label = label!("Not quite.");
/// Maximum number of messages in flight that the error message for a failed script line lists.
const MAX_LISTED_MESSAGES: usize = 6;
/// The separator (“; ”) between items that may contain commas, such as conditions or answers.
pub const JOINED: Label = label!("; ");

pub fn right_answer(answer: &str) -> String {
    t!("The answer is: {answer}", answer)
}

pub fn lines(count: usize) -> String {
    if count == 1 { t!("1 line").to_owned() } else { t!("{count} lines", count) }
}

/// States the number of syntax errors.
pub fn mistakes(count: usize) -> String {
    match count {
        0 => t!("No errors.").to_owned(),
        1 => t!("1 error.").to_owned(),
        count => t!("{count} errors.", count),
    }
}

/// Formats the line and column of a syntax error.
pub fn mistake_at(mistake: &ScriptError) -> String {
    t!("Line {line}, column {column}", line = mistake.line, column = mistake.error.column)
}

/// Warns that a link's script runs despite `mistake`, a duration without a unit.
pub fn read_as_microseconds(mistake: &str) -> String {
    t!("{mistake} This link runs with microseconds.", mistake)
}

/// Describes a syntax error, including what is expected unless that is a long list.
pub fn mistake(mistake: &ScriptError) -> String {
    let found = match &mistake.error.found {
        FoundText::End => t!("the line ends").to_owned(),
        FoundText::Text(text) => format!("“{text}”"),
    };
    match (mistake.error.nearest(), mistake.error.expected) {
        (Some(nearest), _) => t!("{found}: did you mean {nearest}?", found, nearest),
        (None, Expected::End) => t!("{found}: the line should end here.", found),
        (None, Expected::Remedy(Remedy::Unit)) => t!(
            "“{number}” has no unit. Write {number}ms for milliseconds, or {number}us to keep the run as it was.",
            number = found_word(mistake)
        ),
        (None, Expected::Remedy(Remedy::Verb(verb))) => {
            t!("{found}: not valid here. Use {verb} instead.", found, verb)
        }
        (None, fits) if is_long(fits) && mistake.error.found == FoundText::End => {
            t!("{found}: a word is missing.", found)
        }
        (None, fits) if is_long(fits) => t!("{found}: not valid here.", found),
        (None, expected) => t!("{found}: expected {fits}.", found, fits = expected_text(expected)),
    }
}

/// Describes one of the [`warnings`](raftglass_script::script::warnings) about a script.
pub fn warning(warning: &ScriptError) -> String {
    t!(
        "“{found}” has no effect on the store. Its commands are set x 5, get x, del x, incr x and cas x 5 6.",
        found = found_word(warning)
    )
}

fn found_word(error: &ScriptError) -> &str {
    match &error.error.found {
        FoundText::End => "",
        FoundText::Text(text) => text,
    }
}

/// Returns all words that are valid at a syntax error, or `None` if [`mistake`] already lists them.
pub fn all_that_fits(mistake: &ScriptError) -> Option<String> {
    let fits = mistake.error.expected;
    (mistake.error.nearest().is_some() || is_long(fits)).then(|| errors::expected_text(fits))
}

pub const ALL_THAT_FITS: Label = label!("possible here");

fn is_long(fits: Expected) -> bool {
    matches!(fits, Expected::OneOf(words) if words.len() > 6)
}

/// Returns a short form of a syntax error, to display beside its line.
pub fn mistake_in_short(mistake: &ScriptError) -> String {
    match (mistake.error.nearest(), mistake.error.expected) {
        (Some(nearest), _) => format!("{nearest}?"),
        (None, fits) if is_long(fits) => "?".to_owned(),
        (None, expected) => format!("{}?", expected_text(expected)),
    }
}

/// Formats a script's progress, as line `line` of `all`. `line` is zero-based.
pub fn script_progress(line: usize, all: usize) -> String {
    t!("Line {line} of {all}", line = (line + 1).min(all), all)
}

/// States how many of a script's expectations are met. Empty if it has none.
pub fn met((met, all): (usize, usize)) -> String {
    match (met, all) {
        (_, 0) => String::new(),
        (met, all) if met == all => t!("all {all} expectations met", all),
        (met, all) => t!("{met} of {all} expectations met", met, all),
    }
}

/// Returns the message at the end of a script, with the number of `expectations` met and the virtual time.
pub fn script_done((_, expectations): (usize, usize), at: Micros) -> String {
    let at = crate::common::units::seconds(at.0);
    match expectations {
        0 => t!("End of the script, at {at}.", at),
        1 => t!("End of the script, at {at}. Everything happened as expected.", at),
        all => t!("End of the script, at {at}. All {all} expectations are met.", at, all),
    }
}

pub const SCRIPT_LEFT: Label = label!("The script was stopped here. The run can continue without it.");
pub const SCRIPT_BROKEN: Label = label!("A safety property is violated. The script is paused.");

pub fn failed_at(failure: &Failure) -> String {
    t!(
        "Line {line} failed at {at}",
        line = failure.line,
        at = crate::common::units::seconds(failure.place.at.0)
    )
}

/// Explains why a script line failed, with the likely cause.
pub fn failure(failure: &Failure) -> String {
    if let Some(remedy) = failure.cause.as_deref().and_then(goal_remedy) {
        return remedy.to_owned();
    }
    describe_failure(&failure.why) + &likely_cause(failure)
}

/// Describes a mistake in a solution. The state at its end would only mislead.
fn goal_remedy(cause: &Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::NoSolution => t!(
            "This goal has no solution. Below the goals, add the presses or actions that reach it, and a “wait until” for their result."
        ),
        Cause::SolutionEndsEarly => t!(
            "The solution ends before it reaches this goal. Add a “wait until” with the goal's condition at its end."
        ),
        Cause::GoalBeforeFirstPress => t!(
            "This goal is met before the first press, when it does not count yet. Let the solution reach it after a press."
        ),
        Cause::GoalBeforePrevious => t!(
            "This goal is met too early: only what happens after the previous goal counts, and no write from before. Reorder the goals or, in a figure, add the line “any-order”."
        ),
        _ => return None,
    })
}

fn likely_cause(Failure { why, cause, .. }: &Failure) -> String {
    if let Some(leader) = why.late_heartbeat() {
        return t!(
            " Followers learn of {leader}'s commit only with its next heartbeat, which is not due yet. Set a shorter heartbeat, or \
             send one after the commit with “timer {leader} 1ms” and wait for it.",
            leader
        );
    }
    if let WhyFailed::Action(ActionError::NotLeader { server, .. }) = why {
        return t!(
            " Write “leader” in place of {server}. To show how a follower redirects a client, use “ask”, which begins at a \
             random server.",
            server
        );
    }
    match cause.as_deref() {
        Some(Cause::StillFollows { server, leader }) => t!(
            " {server} ignores pre-votes, because it still follows {leader}. It does so until its own election timer runs out, and \
             a frozen timer never does.",
            server,
            leader
        ),
        Some(Cause::TimerRestarted { line, server, from }) => t!(
            " Line {line} set {server}'s timer, but then a message from {from} restarted it. Messages in flight still arrive after a \
             crash: wait for them before you set a timer.",
            line,
            server,
            from
        ),
        Some(Cause::HeartbeatTaken { line, nth }) => t!(
            " Line {line} matched a heartbeat. The entries were sent after it: to match them instead, add nth={nth} to that line.",
            line,
            nth
        ),
        Some(Cause::OutdatedLog { candidate, voter }) => {
            t!(" {voter} refused to vote for {candidate}, whose log was less up-to-date.", voter, candidate)
        }
        Some(Cause::AlreadyVoted { voter, voted_for, term }) => {
            t!(
                " {voter} refused its vote: it had already voted for {voted_for} in term {term}.",
                voter,
                voted_for,
                term
            )
        }
        Some(Cause::LaterTerm { voter, later, term }) => {
            t!(
                " {voter} refused its vote in term {term}: it was already in term {later}.",
                voter,
                term,
                later
            )
        }
        Some(Cause::VoteSurvivedCrash { server }) => t!(
            " {server} remembered its vote after the crash: persist-vote=off only saves it later. To lose it, add \
             “disk {server} fake-fsync” before the vote.",
            server
        ),
        Some(Cause::FrozenLeader { server }) => t!(
            " {server} leads, but its timers are frozen, so it sends no heartbeats. For those, add “thaw {server}”.",
            server
        ),
        _ => String::new(),
    }
}

/// Describes why a line or a button cannot act.
pub fn describe_failure(why: &WhyFailed) -> String {
    match why {
        WhyFailed::Unmet { condition, observed } => {
            t!("Expected: {condition}. Found: {observed}.", condition, observed = join_conditions(observed))
        }
        WhyFailed::TooLate { step: Step::Wait(Wait::Until { condition, within }), observed } => {
            t!(
                "Waited {within} for: {condition}. Found: {observed}.",
                within = crate::common::units::seconds(within.0),
                condition,
                observed = join_conditions(observed)
            )
        }
        WhyFailed::TooLate { step, observed } => {
            let instead = if observed.is_empty() {
                String::new()
            } else {
                t!(" Found: {observed}.", observed = join_conditions(observed))
            };
            t!("Timed out: {step}.{instead}", step, instead)
        }
        WhyFailed::NoSuchMessage { name, in_flight } => {
            t!(
                "No message in flight matches {name}. In flight: {in_flight}.",
                name,
                in_flight = join_limited(in_flight, MAX_LISTED_MESSAGES)
            )
        }
        WhyFailed::Action(error) => refused(error),
        WhyFailed::NoServer(role) => crate::learn::playable::no_server(*role).to_owned(),
        WhyFailed::NoButton(name) => t!("There is no button “{name}”.", name),
        WhyFailed::LinkLatency(delay) => t!(
            "“link” needs a fixed latency of at most {delay}. Set one in the first line, as in latency=5..5ms.",
            delay = crate::milliseconds(delay.0)
        ),
        WhyFailed::NoRoom => t!("The browser’s storage has no space for this disk.").to_owned(),
        WhyFailed::Misplaced(place) => {
            t!("The run never reaches {place}: something earlier was changed.", place)
        }
        WhyFailed::TooManyEvents(limit) => crate::cli::endless(*limit),
        WhyFailed::TooManyBytes => crate::cli::too_many_bytes(),
        WhyFailed::NothingHappens => {
            t!("No more events will happen, so there is nothing to wait for.").to_owned()
        }
        WhyFailed::Setup(error) => {
            t!("The settings are not valid: {error}.", error = errors::setup_error(error))
        }
    }
}

fn join_conditions(observed: &[Condition]) -> String {
    let found = join_limited(observed, observed.len());
    if observed.contains(&Condition::History(raftglass_script::script::HistoryStatus::NotChecked)) {
        let limit = raftglass_sim::HistoryVerdict::MAX_REQUESTS;
        return t!("{found} (the check has limits, such as {limit} requests)", found, limit);
    }
    found
}

fn join_limited(items: &[impl Display], max: usize) -> String {
    let shown: Vec<String> = items.iter().take(max).map(ToString::to_string).collect();
    match (shown.is_empty(), items.len() - shown.len()) {
        (true, _) => t!("nothing").to_owned(),
        (false, 0) => shown.join(JOINED.as_str()),
        (false, left) => t!("{shown}; and {left} more", shown = shown.join(JOINED.as_str()), left),
    }
}

// The titles of the examples.

pub const FIRST_ELECTION: Label = label!("The first election");
pub const SPLIT_VOTE: Label = label!("A split vote");
pub const LOG_COMPARISON: Label = label!("Which log is more up-to-date (§5.4.1)");
pub const FIGURE_7: Label = label!("Figure 7: six followers");
pub const FIGURE_8: Label = label!("Figure 8");
pub const FIGURE_8_BROKEN: Label = label!("Figure 8 without its rule");
pub const MINORITY: Label = label!("A leader in a minority");
pub const DISRUPTION: Label = label!("A disruptive server");
pub const OLD_READ: Label = label!("Reading from an old leader (§8)");
pub const COUNTED_TWICE: Label = label!("A command that runs twice (§8)");
pub const FORGOTTEN_VOTE: Label = label!("A server with a wiped disk votes twice");
pub const LYING_DISK: Label = label!("A disk with fake fsync");

// A script from the URL.

pub const UNSCRIPTED: Label = label!("The script cannot be run");

/// Returns the error for a script URL on another host.
pub fn script_elsewhere(url: &str) -> String {
    t!("{url} is on another host. Put the script on the host of this page, or include it in the URL.", url)
}

/// Returns the error for a script that could not be downloaded.
pub fn script_not_fetched(url: &str, error: &str) -> String {
    t!("{url} could not be loaded ({said}). Check the URL, and that the file exists.", url, said = error)
}

pub fn script_too_long(max: usize) -> String {
    t!("The script is larger than {max} bytes. Shorten it.", max = crate::grouped(max as u64))
}
