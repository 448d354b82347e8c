//! Replaces references to lines of a trace with times, for readers who never see the trace's text.

use crate::common::units::seconds;
use raftglass_trace::Test;

/// Replaces each “in line 6” in a translated sentence about `test` with the time of that line's event since the
/// start of the test, as in “at 0.432 s”.
pub fn with_times(test: &Test, sentence: &str) -> String {
    let pattern = t!("in line {line}", line = '\0');
    let (before, after) = pattern.split_once('\0').unwrap_or_default();
    let start = test.events.first().map_or(0, |event| event.time);
    let replace = |piece: &str| {
        let (digits, rest) = piece.split_at(piece.bytes().take_while(u8::is_ascii_digit).count());
        let line: usize = digits.parse().ok()?;
        let event = test.events.iter().find(|event| event.line == line)?;
        Some(
            t!("at {moment}", moment = seconds(event.time.saturating_sub(start)))
                + rest.strip_prefix(after)?,
        )
    };
    let mut pieces = sentence.split(before);
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        text += &replace(piece).unwrap_or_else(|| [before, piece].concat());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{chinese, set_language};
    use raftglass_trace::Trace;

    #[test]
    fn replaces_known_lines_in_each_language() {
        let text = r#"{"t":1600000000000000,"event":"start","at":1}
            {"t":1600000000432000,"at":1,"rpc":"RequestVote","args":{"term":1,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true}}"#;
        let trace = Trace::read(text.as_bytes()).expect("a trace");
        let earlier_vote =
            |line: usize| with_times(&trace.tests[0], &t!("The earlier vote is in line {line}.", line));
        assert_eq!(
            [2, 9].map(earlier_vote),
            ["The earlier vote is at 0.432 s.", "The earlier vote is in line 9."]
        );
        set_language(Some(chinese::catalogue()));
        assert_eq!(earlier_vote(2), "之前的投票在 0.432 s 时。");
        set_language(None);
    }
}
