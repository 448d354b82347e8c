//! Tests that sentences about a trace give indexes in the numbering of the traced program.

use raftglass_raft::{Command, Decision, EntryId, Index, ServerId, ServerSet, Term, VoteRefusal};
use raftglass_text::learn::exams;
use raftglass_text::{Numbering, traces};
use raftglass_trace::{Earlier, Fault, Reply, Trace};

/// The index of the first entry in each numbering that a trace can have.
const FIRST_INDEXES: [i64; 3] = [0, 1, 2];

const EMPTY: EntryId = EntryId { index: Index::ZERO, term: Term(0) };

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

fn entry(index: u64, term: u64) -> EntryId {
    EntryId { index: Index(index), term: Term(term) }
}

fn sentence(first_index: i64, fault: &Fault) -> String {
    let mut trace = Trace::default();
    trace.index_offset = 1 - first_index;
    traces::fault(&trace, fault, traces::Locator::Line).sentence
}

/// Asserts that the sentence contains `expected` in every numbering. `#1` to `#9` in `expected` stand for the
/// indexes of the first nine entries.
#[track_caller]
fn assert_says(fault: &Fault, expected: &str) {
    for first in FIRST_INDEXES {
        let expected = (1..=9).fold(expected.to_owned(), |text, position| {
            text.replace(&format!("#{position}"), &(first + position - 1).to_string())
        });
        let sentence = sentence(first, fault);
        assert!(sentence.contains(&expected), "“{expected}” is not in “{sentence}”");
        assert!(!sentence.contains("-1") && !sentence.contains("your program"), "{sentence}");
    }
}

fn wrong_reply(why: Decision, earlier: Option<Earlier>) -> Fault {
    let vote = matches!(why, Decision::GrantVote { .. } | Decision::RefuseVote { .. });
    let agreed = matches!(why, Decision::GrantVote { .. } | Decision::AcceptEntries { .. });
    let term = Term(7);
    let (said, right) = (Reply { term, agreed: !agreed }, Reply { term, agreed });
    Fault::Answer { server: id(1), asked_by: id(2), vote, term, said, right, why: Some(why), earlier }
}

#[test]
fn wrong_reply_to_append_entries() {
    let leader = id(2);
    let refuse =
        |mine, last| wrong_reply(Decision::RefuseEntries { leader, prev_log: entry(3, 6), mine, last }, None);
    assert_says(&refuse(None, entry(1, 5)), "does not have entry #3 yet, its log ends at index #1.");
    assert_says(&refuse(None, EMPTY), "does not have entry #3 yet, its log is empty.");
    assert_says(&refuse(Some(Term(5)), entry(4, 5)), "its entry #3 is from term 5,");
    let accept = |prev_log: EntryId, earlier| {
        let matched = prev_log.index;
        wrong_reply(Decision::AcceptEntries { leader, prev_log, matched, new_entries: 0 }, earlier)
    };
    assert_says(&accept(entry(1, 5), None), "contains the entry before the new ones (index #1, term 5).");
    assert_says(&accept(EMPTY, None), "its prevLogIndex is before the first entry");
    let earlier = Some(Earlier { line: 4, was_sender: false, is_only_named: false, loss: None });
    assert_says(&accept(entry(1, 5), earlier), "lacked the entry before the new ones (index #1, term 5).");
}

#[test]
fn wrong_vote() {
    let candidate = id(2);
    let grant = |mine, theirs| {
        wrong_reply(Decision::GrantVote { candidate, term: Term(7), mine, theirs, voted_for: None }, None)
    };
    let expected = "(ends at index #3, term 6) is more up-to-date than S0's (ends at index #1, term 5)";
    assert_says(&grant(entry(1, 5), entry(3, 6)), expected);
    assert_says(
        &grant(EMPTY, entry(1, 6)),
        "(ends at index #1, term 6) is more up-to-date than S0's (empty)",
    );
    let refuse = |mine, theirs| {
        wrong_reply(Decision::RefuseVote { candidate, because: VoteRefusal::NewerLog { mine, theirs } }, None)
    };
    assert_says(&refuse(entry(3, 6), entry(1, 5)), &expected.replace("S0", "S1"));
    assert_says(
        &refuse(entry(1, 6), EMPTY),
        "(ends at index #1, term 6) is more up-to-date than S1's (empty)",
    );
}

#[test]
fn wrong_last_entry_of_a_candidate() {
    let (server, earlier) = (id(1), None);
    let lost = |had, says| Fault::LostLog { server, had, says, earlier };
    let expected = "lastLogIndex #1 and lastLogTerm 5, but its log ended with entry #3 (term 6)";
    assert_says(&lost(entry(3, 6), entry(1, 5)), expected);
    assert_says(&lost(entry(1, 6), EMPTY), "of an empty log, but its log ended with entry #1 (term 6)");
    let invented = Fault::WrongLastEntry { server, had: EMPTY, says: entry(1, 5), earlier };
    assert_says(&invented, "lastLogIndex #1 and lastLogTerm 5, but its log was empty before.");
}

#[test]
fn unsaved_or_changed_entry() {
    let (server, term, earlier_line) = (id(1), Term(7), 4);
    let unsaved = Fault::NotSaved { server, asked_by: id(2), term, entry: Some(entry(1, 5)) };
    assert_says(&unsaved, "accepts entry #1 (term 5)");
    assert_says(&Fault::ChangedEntry { server, entry: entry(1, 5), earlier_line }, "index #1 and term 5");
    let changed = Fault::ChangedTerm { server, index: Index(1), before: Term(5), says: term, earlier_line };
    assert_says(&changed, "entry #1 is from term 7");
}

#[test]
fn early_commit() {
    let commit = |known, why| Fault::NotCommitted { server: id(1), says: Index(3), known: Index(known), why };
    assert_says(&commit(1, None), "that entry #3 is committed.");
    assert_says(&commit(1, None), "confirmed more than entry #1.");
    assert_says(&commit(0, None), "no majority has confirmed any entry.");
    let stored_on = ServerSet::up_to(2);
    let why = Decision::WaitForOwnTerm { index: Index(3), term: Term(5), current: Term(7), stored_on };
    assert_says(&commit(0, Some(why)), "cannot commit entry #3 yet");
}

#[test]
fn misplaced_entries() {
    let misplaced = |prev, first| Fault::Misplaced { server: id(1), follower: id(2), prev, first };
    assert_says(&misplaced(4, Some(3)), "entry 3 with prevLogIndex 4.");
    for first in FIRST_INDEXES {
        let sentence = sentence(first, &misplaced(first - 2, None));
        assert!(sentence.contains(&format!("with prevLogIndex {},", first - 2)), "{sentence}");
        assert!(sentence.ends_with(&format!("is {first}, so nextIndex must never be less than {first}.")));
    }
}

#[test]
fn applied_indexes_stay_as_written() {
    let (server, command) = (id(1), Command::from(&b"x"[..]));
    let other =
        Fault::OtherCommand { server, index: 3, command: command.clone(), other: id(2), before: command };
    assert_says(&other, "at index 3,");
    let old = Fault::OldSnapshot { server, index: 3, applied: 5, earlier_line: 4 };
    assert_says(&old, "up to index 3, after it applied index 5");
    let early = |known| Fault::AppliedEarly { server, index: 3, known: Index(known) };
    assert_says(&early(0), "applies entry 3, but it cannot know that any entry is committed.");
    for (first, known) in [(0, 1), (1, 2), (2, 2)] {
        let expected =
            format!("S0 applies entry 3, but it can only know that entries up to {known} are committed.");
        assert_eq!(sentence(first, &early(2)), expected);
    }
}

/// A failed test of a program that counts from 0. It commits entries 0 and 1, but applies neither.
const NEVER_APPLIED: &str = r#"{"t":1,"event":"start","at":0}
{"t":2,"event":"start","at":1}
{"t":3,"event":"start","at":2}
{"t":10,"n":1,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":-1,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":20,"n":2,"at":1,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":-1,"PrevLogTerm":0,"Entries":[{"Term":1,"Command":7},{"Term":1,"Command":8}],"LeaderCommit":-1},"reply":{"Term":1,"Success":true}}
{"t":30,"n":3,"at":1,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":1,"PrevLogTerm":1,"Entries":[],"LeaderCommit":1},"reply":{"Term":1,"Success":true}}
{"t":2000000,"n":4,"at":2,"rpc":"InstallSnapshot","args":{"Term":1,"LeaderId":0,"LastIncludedIndex":-1,"LastIncludedTerm":0},"reply":{"Term":1}}
{"t":2000010,"n":5,"at":2,"rpc":"InstallSnapshot","args":{"Term":1,"LeaderId":0,"LastIncludedIndex":1,"LastIncludedTerm":1},"reply":{"Term":1}}"#;

#[test]
fn hint_and_events() {
    let mut trace = Trace::read(NEVER_APPLIED.as_bytes()).expect("a trace");
    trace.tests[0].failed = Some(true);
    let test = &trace.tests[0];
    let hints = traces::hints(&trace, test, &test.judge()).join(" ");
    assert!(hints.starts_with("Entry 0 is committed") && !hints.contains("your program"), "{hints}");
    let event = |number: usize| traces::event(&trace, &test.events[number]).0;
    assert_eq!(event(4), "S0 sends S1 entries 0 to 1 in term 1");
    assert_eq!(event(6), "S0 sends S2 an empty snapshot");
    assert_eq!(event(7), "S0 sends S2 a snapshot up to index 1");
}

#[test]
fn exam_questions_keep_the_numbering_of_their_logs() {
    let trace = Trace::read(NEVER_APPLIED.as_bytes()).expect("a trace");
    let line = exams::at_line(&trace, &trace.tests[0], &trace.tests[0].events[4]);
    assert!(line.contains("entries 1 to 2"), "{line}");
    let note = Numbering::of(&trace).note().expect("a note");
    assert!(note.ends_with("index 1 here is index 0 in your program."), "{note}");
    assert_eq!(Numbering::PAPER.note(), None);
}
