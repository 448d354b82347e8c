//! The traces of other Rafts: what was found in a file, and what stands beside it on the page.

mod failed;
mod faults;
mod hangs;
mod places;
mod unjudged;

pub use failed::{OTHER_REASONS, why_failed};
use faults::short_command;
pub use faults::{fault, fault_here};
pub use hangs::hang;
pub use places::place_in_code;
pub use unjudged::not_judged;

use super::servers::server_list;
use super::units::grouped;
use crate::raft::{Body, Index, Message, ServerId, ServerSet, Term};
use crate::text::Label;
use crate::trace::{
    Call, Event, EventKind, Fault, LARGEST, MOST_LINES, Notes, OldVote, Outcome, Request, Source, Trace,
    Unreadable,
};

/// What came of a test in which nothing is wrong.
#[must_use]
pub fn nothing_wrong(events: usize, unsure: usize) -> String {
    let events = grouped(events as u64);
    match unsure {
        0 => t!("nothing wrong in {events} events", events),
        1 => t!("nothing wrong in {events} events; 1 reply cannot be judged from this trace", events),
        _ => t!(
            "nothing wrong in {events} events; {unsure} replies cannot be judged from this trace",
            events,
            unsure
        ),
    }
}

/// Only gzip is unpacked here.
pub const PACKED: Label = label!("this is a packed file. Unpack it first; only gzip is read as it is");

/// Lines that begin as a trace's and were not read.
#[must_use]
pub fn torn(lines: usize) -> String {
    if lines == 1 {
        t!("1 line is incomplete and was skipped").to_owned()
    } else {
        t!("{lines} lines are incomplete and were skipped", lines)
    }
}

/// Calls without a line.
#[must_use]
pub fn missing(calls: u64) -> String {
    if calls == 1 {
        t!("the line of 1 call is missing").to_owned()
    } else {
        t!("the lines of {calls} calls are missing", calls)
    }
}

/// Of a trace that has the number of entries only.
pub const LACKS_COMMANDS: Label =
    label!("the trace has only the number of entries, so their commands are not compared");

/// Why a file is not read.
#[must_use]
pub fn unreadable(why: Unreadable) -> String {
    match why {
        Unreadable::TooLarge => {
            t!(
                "it has more than {megabytes} MB, the most that a trace may have; run fewer tests at once (go test -run Figure8)",
                megabytes = LARGEST >> 20
            )
        }
        Unreadable::TooManyLines => {
            t!(
                "it has more than {lines} lines, the most that a trace may have",
                lines = grouped(MOST_LINES as u64)
            )
        }
        Unreadable::NoTrace => {
            t!(
                "it has no messages of a Raft: no line with {begin} and {rpc}, as the hook writes them, and no print \
                 that names a server. docs/debug.md says how to record a trace",
                begin = "\"t\":",
                rpc = "\"rpc\":"
            )
        }
    }
}

/// What a file has that comes with traces and is none.
#[must_use]
pub fn found(notes: &Notes) -> String {
    let lines = grouped(notes.notes.len() as u64);
    match notes.source {
        Source::Dslogs => t!("{lines} lines of a log in the format of dslogs", lines),
        Source::Prints if notes.notes.len() == 1 => t!("one printed line").to_owned(),
        Source::Prints => t!("{lines} printed lines", lines),
        Source::TesterPage => t!("the tester's checks, cuts and crashes: {lines}", lines),
    }
}

/// Why such a file is not judged.
#[must_use]
pub fn no_messages(notes: &Notes) -> String {
    t!(
        "it has {found}, but no messages between servers; docs/debug.md says how to record them",
        found = found(notes)
    )
}

/// Beside the way to a judgement.
pub const RECORD_MESSAGES: Label = label!(
    "Nothing here can be judged, because the messages between the servers are missing. A trace has them."
);
/// Beside the notes of the tester.
pub const LAY_UNDER: Label =
    label!("If you open the trace first and then this page, the tester's notes appear below the run.");
/// The trace that is open stays.
pub const OF_ANOTHER_RUN: Label = label!(
    "This page of the tester is of another run: no test of the open trace has the same cuts and crashes."
);
pub const TESTER: Label = label!("tester");

/// What the tester did at a moment.
#[must_use]
pub fn tester_notes(notes: &str) -> String {
    t!("The tester: {notes}", notes)
}

/// Which notes are in sight.
#[must_use]
pub fn notes_in_sight(first: usize, last: usize, all: usize) -> String {
    t!(
        "{first} to {last} of {all}",
        first = grouped(first as u64),
        last = grouped(last as u64),
        all = grouped(all as u64)
    )
}

/// What is said of a file on the page that nobody can read as anything.
pub const NOT_KNOWN: Label = label!(
    "This is neither a saved run nor a script, and has no messages or prints of a Raft. “Debug your own Raft” under Share shows how \
     to record a trace."
);

/// Why a trace is not read, as a sentence of its own.
#[must_use]
pub fn not_read(why: Unreadable) -> String {
    t!("This trace cannot be read: {why}.", why = unreadable(why))
}

/// A trace that the page shows once a test writes it.
#[must_use]
pub fn not_written_yet(file: &str) -> String {
    t!("There is nothing in {file} yet. It opens here once your test writes it.", file)
}

/// While a file is read and judged.
pub const READING: Label = label!("Reading the trace…");
pub const TESTS: Label = label!("Tests");
pub const BACK: Label = label!("Back to the cluster");
/// A test in which something is wrong.
pub const WRONG: Label = label!("wrong");
/// A test in which nothing is.
pub const NOT_WRONG: Label = label!("nothing wrong");
/// A test of which nothing can be said.
pub const NOT_JUDGED: Label = label!("not judged");
/// A sign at a server.
pub const CONNECTED_AGAIN: Label = label!("connected again");
/// A leader or candidate becomes a follower.
pub const STEPS_DOWN: Label = label!("steps down");
/// Above the first wrong event.
pub const FIRST_WRONG: Label = label!("First step that breaks Figure 2");
/// The same where all steps are right, but one should have come.
pub const STEP_MISSING: Label = label!("No step breaks Figure 2, but one is missing");
/// The side of the right answer.
pub const FIGURE_2_SAYS: Label = label!("Figure 2 says");
pub const CORRECT_FIRST: Label = label!("Fix this first: later errors are often a consequence of it.");

/// A test without a name.
#[must_use]
pub fn unnamed(number: usize) -> String {
    t!("Run {number}", number)
}

/// What the tester says of a test.
#[must_use]
pub fn result(failed: Option<bool>) -> Label {
    match failed {
        Some(true) => label!("test failed"),
        Some(false) => label!("test passed"),
        None => label!("test not finished"),
    }
}

/// The side of the answer that was given.
#[must_use]
pub fn said_by(server: ServerId) -> String {
    t!("{server} said", server)
}

/// Where an event stands.
#[must_use]
pub fn line_of(line: usize, file: &str) -> String {
    t!("line {line} of {file}", line, file)
}

/// What came of a trace: in how many tests something is wrong, and of how many nothing can be said.
#[must_use]
pub fn summary(tests: usize, wrong: usize, not_judged: usize) -> String {
    match (tests, wrong) {
        (1, 0) if not_judged > 0 => t!("1 test, which cannot be judged").to_owned(),
        (_, 0) if not_judged > 0 => {
            t!("{tests} tests, {not_judged} of which cannot be judged", tests, not_judged)
        }
        (1, 0) => t!("1 test, nothing wrong").to_owned(),
        (1, _) => t!("1 test, with an error").to_owned(),
        (_, 0) => t!("{tests} tests, nothing wrong", tests),
        _ => t!("{tests} tests, {wrong} with an error", tests, wrong),
    }
}

/// How many replies of a test with an error cannot be judged.
#[must_use]
pub fn unsure(replies: usize) -> String {
    if replies == 1 {
        t!("1 reply cannot be judged from this trace.").to_owned()
    } else {
        t!("{replies} replies cannot be judged from this trace.", replies)
    }
}

/// What came of a call.
fn outcome(call: &Call) -> Label {
    let is_vote = matches!(&call.request, Request::Message(Message { body: Body::RequestVote { .. }, .. }));
    match call.outcome {
        Outcome::Handled { reply, .. } => match (is_vote, reply.agreed) {
            (true, true) => label!("granted"),
            (true, false) => label!("refused"),
            (false, true) => label!("accepted"),
            (false, false) => label!("rejected"),
        },
        Outcome::NotDelivered => label!("lost"),
        Outcome::ReplyLost => label!("reply lost"),
    }
}

/// An event as a row of a list: what happened, and for a call what came of it. Servers are called as in the trace.
#[must_use]
pub fn event(trace: &Trace, event: &Event) -> (String, Option<Label>) {
    let (sentence, outcome) = match &event.what {
        EventKind::Call(call) => (request(&call.request), Some(outcome(call))),
        EventKind::Start(server) => (t!("{server} starts", server), None),
        EventKind::Crash(server) => (t!("{server} stops", server), None),
        EventKind::Connect(server) => (t!("{server} is connected", server), None),
        EventKind::Disconnect(server) => (t!("{server} is cut off", server), None),
        EventKind::Save(server) => (t!("{server} saves its state", server), None),
        EventKind::Apply { server, index, command } => (
            t!(
                "{server} applies {command} at index {index}",
                server,
                command = short_command(command),
                index
            ),
            None,
        ),
        EventKind::Late { .. } => (t!("a reply arrives late").to_owned(), None),
    };
    (trace.rename(&sentence), outcome)
}

fn request(request: &Request) -> String {
    match request {
        Request::Message(Message { from, to, term, body }) => match body {
            Body::AppendEntries { prev_log, entries, .. } => {
                let (first, last) = (prev_log.index.next(), prev_log.index.plus(entries.len()));
                match entries.len() {
                    0 => t!("{from} sends {to} a heartbeat of term {term}", from, to, term),
                    1 => t!("{from} sends {to} entry {first} in term {term}", from, to, first, term),
                    _ => t!(
                        "{from} sends {to} entries {first} to {last} in term {term}",
                        from,
                        to,
                        first,
                        last,
                        term
                    ),
                }
            }
            _ => t!("{from} asks {to} for its vote in term {term}", from, to, term),
        },
        Request::Snapshot { from, to, last, .. } => {
            t!("{from} sends {to} a snapshot up to index {last}", from, to, last = last.index)
        }
        Request::Other { name, .. } => name.clone(),
    }
}

/// Begins the same run on the page's own cluster.
pub const TRY_RIGHT: Label = label!("Run this on a correct Raft");
pub const TRY_RIGHT_EXPLAINED: Label = label!(
    "Starts a new run on this page with the crashes, cuts and commands of this test, and shows where the two differ first."
);
/// Above where they differ first.
pub const FIRST_DIFFERENCE: Label = label!("First difference from a correct Raft");
/// They do not.
pub const ALIKE: Label = label!("The terms, votes, logs and commit indexes of both runs are the same.");
/// Where the trace goes wrong, for readers of the page's own run.
#[must_use]
pub fn wrong_here(sentence: &str) -> String {
    t!("Here the trace differs from this run. In the trace: {sentence}", sentence)
}

/// The same, after what happens in the page's own run.
#[must_use]
pub fn right_and_wrong(right: &str, wrong: &str) -> String {
    t!("{right} In the trace: {wrong}", right, wrong)
}

/// What a right server does at this moment, where that can be said in a few words.
#[must_use]
pub fn right_here(trace: &Trace, fault: &Fault) -> Option<String> {
    let does = match fault {
        Fault::Answer { said, right, .. } if said.term != right.term => return None,
        Fault::Answer { server, asked_by, vote: true, right, .. } if right.agreed => {
            t!("In this run, {server} votes for {asked_by}.", server, asked_by)
        }
        Fault::Answer { server, asked_by, vote: true, .. } => {
            t!("In this run, {server} does not vote for {asked_by}.", server, asked_by)
        }
        Fault::Answer { server, asked_by, right, .. } if right.agreed => {
            t!("In this run, {server} accepts {asked_by}'s AppendEntries.", server, asked_by)
        }
        Fault::Answer { server, asked_by, .. } => {
            t!("In this run, {server} rejects {asked_by}'s AppendEntries.", server, asked_by)
        }
        Fault::NobodyLeads { quiet, .. } => {
            t!("In this run, {quiet} starts an election itself.", quiet)
        }
        _ => return None,
    };
    Some(trace.rename(&does))
}

/// They do, though no answer of the trace is wrong until then.
pub const ONLY_CHANCE: Label = label!(
    "Nothing in the trace is wrong up to here. The runs differ by chance, because the trace does not show everything, \
     such as the order of messages."
);
/// Back from the page's cluster to all of the trace.
pub const BACK_TO_TRACE: Label = label!("Back to the trace");
/// Leads from a question about the trace to the line that it is about.
pub const SHOW_LINE: Label = label!("Show the line");
/// From the trace to the questions about it.
pub const BACK_TO_QUESTIONS: Label = label!("Back to the questions");
/// Asks questions about the trace.
pub const ASK_ABOUT: Label = label!("Quiz me on this run");
pub const ASK_ABOUT_EXPLAINED: Label =
    label!("Five questions at moments of this trace, such as who could be elected then");

/// Which server of the page has another name in the trace.
#[must_use]
pub fn called(server: ServerId, name: &str) -> String {
    t!("{server} is {name} in the trace.", server, name)
}

/// What the run on the page's own cluster is, and which of its servers has another name in the trace.
#[must_use]
pub fn retried(other: Option<(ServerId, &str)>) -> String {
    match other {
        Some((server, name)) => t!(
            "The same election timers run out, and servers crash, are cut off and get commands as in the trace. {server} of the \
             cluster is {name} in the trace.",
            server,
            name
        ),
        None => t!(
            "The same election timers run out, and servers crash, are cut off and get commands as in the trace."
        )
        .to_owned(),
    }
}

/// A vote that a leader has counted in a later term.
#[must_use]
pub fn old_vote(trace: &Trace, vote: &OldVote) -> String {
    let OldVote { voter, candidate, term: old, current, .. } = *vote;
    trace.rename(&t!(
        "{candidate} has also counted {voter}'s vote of term {old}, which came when {candidate} was already in term {current}. A \
         vote counts only in its own term: ignore replies to requests of an earlier term.",
        candidate,
        voter,
        old,
        current
    ))
}
pub const SHOW_VOTE: Label = label!("Show this vote");

/// A server's currentTerm differs.
#[must_use]
pub fn differs_in_term(server: ServerId, one: Term, other: Term) -> String {
    t!(
        "In the trace, {server} is in term {one} now. In a correct Raft, it is in term {other}.",
        server,
        one,
        other
    )
}

/// A server's votedFor differs.
#[must_use]
pub fn differs_in_vote(server: ServerId, term: Term, one: ServerId, other: ServerId) -> String {
    t!(
        "In the trace, {server} votes for {one} in term {term}. In a correct Raft, it votes for {other}.",
        server,
        one,
        term,
        other
    )
}

/// The term of an entry differs.
#[must_use]
pub fn differs_in_entry(server: ServerId, index: Index, one: Term, other: Term) -> String {
    t!(
        "In the trace, entry {index} of {server} is from term {one}. In a correct Raft, it is from term {other}.",
        index,
        server,
        one,
        other
    )
}

/// What is committed differs.
#[must_use]
pub fn differs_in_commit(server: ServerId, one: Index, other: Index) -> String {
    t!(
        "In the trace, {server} treats entry {one} as committed. In a correct Raft, nothing after entry {other} is \
         committed yet.",
        server,
        one,
        other
    )
}

/// The line on which all of a test can be reached.
pub const WHOLE_TEST: Label = label!("The whole test");
pub const MESSAGES: Label = label!("Messages around this moment, in order");
/// The list of events.
pub const WHAT_HAPPENED: Label = label!("Around this moment");
/// To the event before.
pub const EARLIER: Label = label!("Earlier");
/// To the event after.
pub const LATER: Label = label!("Later");
/// To the next event that is wrong.
pub const NEXT_WRONG: Label = label!("Next wrong event");
/// Back to the first of them.
pub const TO_FIRST_WRONG: Label = label!("First wrong event");
/// An event that cannot be judged.
pub const CANNOT_TELL: Label = label!("cannot be judged");
/// A wrong event after the first one.
pub const ALSO_WRONG: Label = label!("wrong, perhaps as a consequence");

#[must_use]
pub fn servers_before(line: usize) -> String {
    t!("The servers just before line {line}", line)
}

#[must_use]
pub fn may_have_more(trace: &Trace, servers: ServerSet) -> String {
    trace.rename(&t!("The trace may not show all entries of {servers}.", servers = server_list(servers)))
}
