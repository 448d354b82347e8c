//! Refers to an event of a trace by its line or, for readers who never see the trace's text, by its time.

use crate::common::units::seconds;
use raftglass_trace::Test;

/// The way in which sentences refer to the events of a trace.
#[derive(Clone, Copy)]
pub enum Locator<'a> {
    /// “in line 6”
    Line,
    /// “at 0.432 s”, since the start of this test
    Time(&'a Test),
}

impl Locator<'_> {
    /// Formats the time of the event in `line`. Returns `None` for [`Locator::Line`], or if there is no such event.
    pub(super) fn time_of(self, line: usize) -> Option<String> {
        let Locator::Time(test) = self else { return None };
        let event = test.events.iter().find(|event| event.line == line)?;
        Some(seconds(event.time.saturating_sub(test.events.first()?.time)))
    }

    /// Returns the words that locate the event in `line`.
    pub(crate) fn place(self, line: usize) -> String {
        match self.time_of(line) {
            Some(moment) => t!("at {moment}", moment),
            None => t!("in line {line}", line),
        }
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
        let earlier_vote =
            |locator: Locator, line| t!("The earlier vote is {place}.", place = locator.place(line));
        let by_time = Locator::Time(&trace.tests[0]);
        let timed = |line| earlier_vote(by_time, line);
        assert_eq!([2, 9].map(timed), ["The earlier vote is at 0.432 s.", "The earlier vote is in line 9."]);
        assert_eq!(earlier_vote(Locator::Line, 2), "The earlier vote is in line 2.");
        let last_save = crate::traces::unsaved_state::last_save(2, false, by_time);
        assert!(
            last_save.starts_with("Its saved state is still the one that it had at 0.432 s."),
            "{last_save}"
        );
        set_language(Some(chinese::catalogue()));
        assert_eq!(
            [timed(2), earlier_vote(Locator::Line, 2)],
            ["之前的投票在 0.432 s 时。", "之前的投票在第 2 行。"]
        );
        set_language(None);
    }
}
