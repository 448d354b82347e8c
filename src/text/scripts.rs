//! What the page says beside scripts: their mistakes, how they stand, what they came to.

use super::answers::refused;
use super::errors::{self, fits};
use crate::script::{
    Cause, Condition, Expected, Failure, FoundText, MessageName, ScriptError, Step, Wait, WhyFailed,
};
use crate::sim::Micros;
use crate::text::Label;
use std::fmt::Display;

/// The two things that the tab shows.
pub const RECORD: Label = label!("Record");
/// A script: its text, or how far it has come.
pub const SCRIPT: Label = label!("Script");
/// How far a script has come.
pub const PROGRESS: Label = label!("Progress of the script");
/// Chooses between the two.
pub const SCRIPT_VIEWS: Label = label!("Record or script");
/// What a record is.
pub const RECORD_ABOUT: Label = label!("Everything you did in this run, with its time.");
/// Takes the record into the editor.
pub const EDIT_RECORD: Label = label!("Edit");
pub const EDIT_RECORD_EXPLAINED: Label =
    label!("Copy these lines to the editor, to change them and run them again");
/// The lines of the record, to those who do not see them.
pub const RECORD_LINES: Label = label!("The record’s lines");
/// The lines of the script that is under way.
pub const SCRIPT_LINES: Label = label!("The script’s lines");
/// The field with the text.
pub const SCRIPT_TEXT: Label = label!("Script");
/// The list of scripts to begin with.
pub const EXAMPLES: Label = label!("Examples");
/// Back to what the last example has replaced.
pub const TEXT_BEFORE: Label = label!("Previous text");
/// Runs a script at the page’s speed.
pub const WATCH: Label = label!("Watch");
pub const WATCH_EXPLAINED: Label =
    label!("Start a new run and play the script at the chosen speed. It pauses at each note.");
/// Runs a script to its end.
pub const RUN: Label = label!("Run");
pub const RUN_EXPLAINED: Label = label!("Start a new run and go straight to the end of the script");
pub const STOP: Label = label!("Stop");
pub const STOP_EXPLAINED: Label = label!("Stop the script. The run can continue without it.");
/// Back from a script to its text.
pub const EDIT: Label = label!("Edit");
pub const EDIT_EXPLAINED: Label = label!("Go back to the text of this script. The run is kept.");
/// Goes on after something to read.
pub const GO_ON: Label = super::first_minute::NEXT;
/// On to the next line.
pub const NEXT_LINE: Label = label!("Next line");
/// Back to the run that was open before.
pub const RUN_BEFORE: Label = label!("Previous run");
pub const RUN_BEFORE_EXPLAINED: Label =
    label!("Go back to the run that was open before this script. Both are kept.");
pub const MISTAKES: Label = label!("Errors");
/// The list of lengths of time without a unit.
pub const UNITS: Label = label!("Durations without a unit");
/// Where the language is described.
pub const LANGUAGE: Label = label!(
    "Each line does one thing. For example: elect S1, propose S1 \"set x 5\", crash S1, wait until leader, expect S2 leader."
);
/// A pasted text is opened instead.
pub const TOO_LONG_TO_EDIT: Label =
    label!("This text is too long to edit here. It was opened as a run instead.");
/// The place in which a script speaks to its readers.
pub const LESSON: Label = label!("Notes of the script");
/// Of a run that was shared: there is more to it than can be seen at its end.
pub const MADE_BY_A_SCRIPT: Label = label!("This run comes with notes that explain it.");
/// Watches it with them.
pub const FROM_THE_BEGINNING: Label = label!("Watch from the beginning");
pub const ANSWERS: Label = label!("Answers");
/// A right answer.
pub const RIGHT: Label = label!("Right.");
pub const WRONG: Label = label!("Not quite.");
/// The longest quotation of what is on its way.
const MOST_NAMED: usize = 6;
/// Between things that are listed.
pub const JOINED: Label = label!("; ");

/// What would have been right, after a wrong answer.
#[must_use]
pub fn right_answer(answer: &str) -> String {
    t!("The answer is: {answer}", answer)
}

/// How many lines a record has.
#[must_use]
pub fn lines(count: usize) -> String {
    if count == 1 { t!("1 line").to_owned() } else { t!("{count} lines", count) }
}

/// How many mistakes a text has.
#[must_use]
pub fn mistakes(count: usize) -> String {
    match count {
        0 => t!("No errors.").to_owned(),
        1 => t!("1 error.").to_owned(),
        count => t!("{count} errors.", count),
    }
}

/// Where a mistake is.
#[must_use]
pub fn mistake_at(mistake: &ScriptError) -> String {
    t!("Line {line}, column {column}", line = mistake.line, column = mistake.error.column)
}

/// What is wrong there, and what would fit, if that is not a long list.
#[must_use]
pub fn mistake(mistake: &ScriptError) -> String {
    let found = match &mistake.error.found {
        FoundText::End => t!("the line ends").to_owned(),
        FoundText::Text(text) => format!("“{text}”"),
    };
    match (mistake.error.nearest(), mistake.error.expected) {
        (Some(nearest), _) => t!("{found}: did you mean {nearest}?", found, nearest),
        (None, Expected::End) => t!("{found}: the line should end here.", found),
        (None, fits) if is_long(fits) => t!("{found}: something else is expected here.", found),
        (None, expected) => t!("{found}: expected {fits}.", found, fits = fits(expected)),
    }
}

/// A length of time that is perhaps not as long as it was meant.
#[must_use]
pub fn unitless(length: &ScriptError) -> String {
    let found = match &length.error.found {
        FoundText::End => "",
        FoundText::Text(text) => text,
    };
    t!("“{found}” has no unit, so it is in microseconds. For milliseconds write {found}ms.", found)
}

/// All that would fit, where that is a long list.
#[must_use]
pub fn all_that_fits(mistake: &ScriptError) -> Option<String> {
    let fits = mistake.error.expected;
    (mistake.error.nearest().is_some() || is_long(fits)).then(|| errors::fits(fits))
}

pub const ALL_THAT_FITS: Label = label!("possible here");

fn is_long(fits: Expected) -> bool {
    matches!(fits, Expected::OneOf(words) if words.len() > 6)
}

/// The same in a few words, beside the line.
#[must_use]
pub fn mistake_in_short(mistake: &ScriptError) -> String {
    match (mistake.error.nearest(), mistake.error.expected) {
        (Some(nearest), _) => format!("{nearest}?"),
        (None, fits) if is_long(fits) => "?".to_owned(),
        (None, expected) => format!("{}?", fits(expected)),
    }
}

/// How far a script has come.
#[must_use]
pub fn script_progress(line: usize, all: usize) -> String {
    t!("Line {line} of {all}", line = (line + 1).min(all), all)
}

/// How many expectations have been met.
#[must_use]
pub fn met((met, all): (usize, usize)) -> String {
    match (met, all) {
        (_, 0) => String::new(),
        (met, all) if met == all => t!("all {all} expectations met", all),
        (met, all) => t!("{met} of {all} expectations met", met, all),
    }
}

/// A script is at its end.
#[must_use]
pub fn script_done((_, expectations): (usize, usize), at: Micros) -> String {
    let at = super::units::seconds(at.0);
    match expectations {
        0 => t!("End of the script, at {at}.", at),
        1 => t!("End of the script, at {at}. Everything happened as expected.", at),
        all => t!("End of the script, at {at}. All {all} expectations are met.", at, all),
    }
}

/// A script that was left.
pub const SCRIPT_LEFT: Label = label!("The script was stopped here. The run can continue without it.");
/// A script that has been stopped by a broken promise.
pub const SCRIPT_BROKEN: Label = label!("A safety property is violated. The script is paused.");

/// The title over a failure.
#[must_use]
pub fn failed_at(failure: &Failure) -> String {
    t!("Line {line} failed at {at}", line = failure.line, at = super::units::seconds(failure.place.at.0))
}

/// Why a line could not be done, or did not hold.
#[must_use]
pub fn failure(failure: &Failure) -> String {
    let why = &failure.why;
    // Somebody who has waited for a moment only has perhaps meant another unit.
    let unit = if why.is_perhaps_unitless() {
        t!(" A duration without a unit is in microseconds: for 2 seconds write 2s.")
    } else {
        ""
    };
    why_failed(why) + &likely_cause(failure) + unit
}

/// Who crashes a leader at once leaves entries that only some have.
const ELECTABLE: Label = label!(
    " A server is elected only if its log is as up-to-date as those of a majority. Elect another one, or wait before the leader \
     crashes, until all have its entries."
);

/// What perhaps explains a failure.
fn likely_cause(Failure { why, cause, .. }: &Failure) -> String {
    let cause = match cause.as_deref() {
        Some(Cause::StillFollows { server, leader }) => {
            return t!(
                " {server} ignores pre-votes, because it still follows {leader}. It does so until its own election timer runs out, and \
                 a frozen timer never does.",
                server,
                leader
            );
        }
        Some(Cause::TimerRestarted { line, server, from }) => t!(
            " Line {line} set {server}'s timer, but then a message from {from} restarted it. Messages in flight still arrive after a \
             crash: wait for them before you set a timer.",
            line,
            server,
            from
        ),
        Some(Cause::HeartbeatTaken { line, nth }) => t!(
            " Line {line} took a heartbeat. The entries were sent after it: to take them instead, add nth={nth} to that line.",
            line,
            nth
        ),
        None => String::new(),
    };
    if matches!(why, WhyFailed::TooLate { step: Step::Elect { .. }, .. }) {
        return ELECTABLE.say().to_owned() + &cause;
    }
    cause
}

fn why_failed(why: &WhyFailed) -> String {
    match why {
        WhyFailed::Unmet { condition, observed } => {
            t!("Expected: {condition}. Found: {observed}.", condition, observed = list(observed))
        }
        WhyFailed::TooLate { step: Step::Wait(Wait::Until { condition, within }), observed } => {
            t!(
                "Waited {within} for: {condition}. Found: {observed}.",
                within = super::units::seconds(within.0),
                condition,
                observed = list(observed)
            )
        }
        WhyFailed::TooLate { step, observed } => {
            let instead = if observed.is_empty() {
                String::new()
            } else {
                t!(" Found: {observed}.", observed = list(observed))
            };
            t!("This did not happen in time: {step}.{instead}", step, instead)
        }
        WhyFailed::NoSuchMessage { name, in_flight } => {
            t!(
                "No message in flight matches {name}. In flight: {in_flight}.",
                name,
                in_flight = joined(in_flight, MOST_NAMED)
            )
        }
        WhyFailed::Action(error) => refused(error),
        WhyFailed::NoRoom => t!("The browser’s storage has no space for this disk.").to_owned(),
        WhyFailed::Misplaced(place) => {
            t!("The run never reaches {place}: something earlier was changed.", place)
        }
        WhyFailed::NothingHappens => {
            t!("No more events will happen, so there is nothing to wait for.").to_owned()
        }
        WhyFailed::Setup(error) => {
            t!("The settings are not valid: {error}.", error = errors::setup_error(error))
        }
    }
}

fn list(observed: &[Condition]) -> String {
    joined(observed, observed.len())
}

fn joined(things: &[impl Display], most: usize) -> String {
    let shown: Vec<String> = things.iter().take(most).map(ToString::to_string).collect();
    match (shown.is_empty(), things.len() - shown.len()) {
        (true, _) => t!("nothing").to_owned(),
        (false, 0) => shown.join(JOINED.say()),
        (false, left) => t!("{shown}; and {left} more", shown = shown.join(JOINED.say()), left),
    }
}

// What the examples show.

pub const FIRST_ELECTION: Label = label!("The first election");
pub const SPLIT_VOTE: Label = label!("A split vote");
/// §5.4.1.
pub const LOG_COMPARISON: Label = label!("Which log is more up-to-date (§5.4.1)");
/// Figure 7.
pub const FIGURE_7: Label = label!("Figure 7: six followers");
/// Figure 8.
pub const FIGURE_8: Label = label!("Figure 8");
/// Figure 8 without its rule.
pub const FIGURE_8_BROKEN: Label = label!("Figure 8 without its rule");
pub const MINORITY: Label = label!("A leader in a minority");
/// A server that comes back.
pub const DISRUPTION: Label = label!("A disruptive server");
/// A read of a leader that is none any more.
pub const OLD_READ: Label = label!("Reading from an old leader (§8)");
/// A command that is repeated.
pub const COUNTED_TWICE: Label = label!("A command that runs twice (§8)");
pub const FORGOTTEN_VOTE: Label = label!("A server with a wiped disk votes twice");
/// A disk that lies.
pub const LYING_DISK: Label = label!("A disk with fake fsync");

// A script that the address brings.

/// It cannot be run.
pub const UNSCRIPTED: Label = label!("The script in the address cannot be run");

#[must_use]
pub fn script_elsewhere(url: &str) -> String {
    t!(
        "{url} is on another host. Put the script on the host of this page, or write it into the address.",
        url
    )
}

/// It did not arrive.
#[must_use]
pub fn script_not_fetched(url: &str, said: &str) -> String {
    t!("{url} could not be loaded ({said}). Check the address, and that the file exists.", url, said)
}

/// It is too long.
#[must_use]
pub fn script_too_long(most: usize) -> String {
    t!("The script is longer than {most} characters.", most)
}
