//! Refers to an event of a trace by its line or, for readers who never see the trace's text, by its time.

use crate::common::units::seconds;
use raftglass_trace::Test;
use std::cell::RefCell;

thread_local! {
    /// The line of each event, with its microseconds since the start of the test. Empty outside of [`with_times`].
    static TIMES: RefCell<Vec<(usize, u64)>> = const { RefCell::new(Vec::new()) };
}

/// Calls `describe`, whose sentences then refer to the events of `test` by their time since its start: “at 0.432 s”
/// instead of “in line 6”.
pub fn with_times<T>(test: Option<&Test>, describe: impl FnOnce() -> T) -> T {
    let events = test.map_or(&[][..], |test| &test.events);
    let start = events.first().map_or(0, |event| event.time);
    let before =
        TIMES.replace(events.iter().map(|event| (event.line, event.time.saturating_sub(start))).collect());
    let sentences = describe();
    TIMES.set(before);
    sentences
}

/// Formats the time of the event in `line`. Returns `None` outside of [`with_times`], or if there is no such event.
pub(super) fn time_of(line: usize) -> Option<String> {
    TIMES.with_borrow(|times| times.iter().find(|(known, _)| *known == line).map(|(_, time)| seconds(*time)))
}

/// Returns the words that locate the event in `line`.
pub(crate) fn place(line: usize) -> String {
    match time_of(line) {
        Some(moment) => t!("at {moment}", moment),
        None => t!("in line {line}", line),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{chinese, set_language};
    use raftglass_trace::Trace;

    #[test]
    fn known_lines_become_times_in_each_language() {
        let text = r#"{"t":1600000000000000,"event":"start","at":1}
            {"t":1600000000432000,"at":1,"rpc":"RequestVote","args":{"term":1,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true}}"#;
        let trace = Trace::read(text.as_bytes()).expect("a trace");
        let earlier_vote = |line: usize| t!("The earlier vote is {place}.", place = place(line));
        let timed = |line| with_times(trace.tests.first(), || earlier_vote(line));
        assert_eq!([2, 9].map(timed), ["The earlier vote is at 0.432 s.", "The earlier vote is in line 9."]);
        assert_eq!(earlier_vote(2), "The earlier vote is in line 2.");
        let last_save = with_times(trace.tests.first(), || crate::traces::unsaved_state::last_save(2, false));
        assert!(
            last_save.starts_with("Its saved state is still the one that it had at 0.432 s."),
            "{last_save}"
        );
        set_language(Some(chinese::catalogue()));
        assert_eq!([timed(2), earlier_vote(2)], ["之前的投票在 0.432 s 时。", "之前的投票在第 2 行。"]);
        set_language(None);
    }
}
