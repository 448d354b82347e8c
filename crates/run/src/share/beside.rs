//! The script that has made a run, beside what is shared of the run: its notes and questions are for whoever opens it.
//!
//! Each of its lines is a note of its own, `//: script crash S1`. Pages that are older than these pass over them.

use super::link::script_in_fragment;
use super::notes::NOTE;
use raftglass_input as typed;
use raftglass_script::script::{self, Line, PlayerState, Script, ScriptPlayer};
use raftglass_sim::{Place, World};
use std::fmt::Write as _;

/// What a line of the script begins with.
const LINE: &str = "script";

/// The longest script that is brought along, in bytes: that of a longer one would make a link that nobody can send.
const LONGEST: usize = 100_000;

/// No script is played again up to where a run is, if that has more events: it would keep whoever opens it waiting.
const MOST_EVENTS: u64 = 200_000;

/// Whether a script says anything to its readers.
#[must_use]
pub fn speaks(script: &Script) -> bool {
    script.lines.iter().any(|line| matches!(line, Line::Prose(_) | Line::Question(_)))
}

/// The text of a shared run, with the script that has made it, if that says anything.
#[must_use]
pub fn with_script(mut text: String, script: Option<&Script>) -> String {
    let Some(script) = script.filter(|script| speaks(script)) else { return text };
    let lines = script.to_string();
    if lines.len() <= LONGEST {
        for line in lines.lines() {
            // Writing into a String cannot fail.
            let _ = writeln!(text, "{NOTE}{LINE} {line}");
        }
    }
    text
}

/// The script that has made the run in a file, if it was brought along.
#[must_use]
pub fn script_in_file(bytes: &[u8]) -> Option<Script> {
    let saved = typed::decode(bytes).ok()?;
    script_in(&saved)
        .or_else(|| script_in(&script::strip_paste_artifacts(&saved)))
        .or_else(|| script_in_fragment(&saved))
}

/// The script in the text of a shared run; `None` if there is none, or if it is none.
#[must_use]
pub(super) fn script_in(text: &str) -> Option<Script> {
    let lines = text.lines().filter_map(|line| line.strip_prefix(NOTE)?.strip_prefix(LINE));
    let lines: Vec<&str> = lines.map(|line| line.strip_prefix(' ').unwrap_or(line)).collect();
    Script::parse(&lines.join("\n")).ok().filter(speaks)
}

/// The script as it stands where it has brought this world: at what it says there, or at its end. `None` if the world has
/// gone on in another way, or too far.
#[must_use]
pub fn standing_at(script: &Script, world: &World) -> Option<ScriptPlayer> {
    if world.events() > MOST_EVENTS {
        return None;
    }
    let (end, done) = (Place::of(world), world.record().actions().len());
    let mut own = script.world().ok()?;
    let mut performance = ScriptPlayer::new(script);
    let mut there = None;
    loop {
        let before = (Place::of(&own), performance.line());
        performance.resume();
        performance.watch(end.at, &mut own);
        if *performance.state() == PlayerState::Done {
            own.advance_to(end.at);
        }
        let actions = own.record().actions().len();
        let speaks = matches!(performance.state(), PlayerState::Speaks(_) | PlayerState::Asks { .. });
        if actions == done && Place::of(&own) == end && own.digest() == world.digest() {
            there = Some(performance.clone());
            if speaks {
                return there;
            }
        }
        // What a line waits for may have come with the last event.
        let goes_on = speaks || before != (Place::of(&own), performance.line());
        if actions > done || !goes_on {
            return there;
        }
    }
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;
    use crate::share::{
        FromFile, Reopening, SharedRun, from_file, from_fragment, script_in_fragment, to_file, to_fragment,
        to_fragment_with,
    };
    use raftglass_sim::Micros;

    const LESSON: &str = "raftglass servers=3 seed=7
> Nobody leads.
elect S1
> S1 does.
? Who leads when it is gone?
+ S2 or S3
- S1
crash S1
wait 20ms
> The end.
";

    fn lesson() -> Script {
        Script::parse(LESSON).expect("a script")
    }

    #[test]
    fn a_link_and_a_file_bring_the_script_along_and_are_read_as_before() {
        let script = lesson();
        let run = SharedRun::of(script::run(&script).expect("it comes to its end").record().clone());
        let link = to_fragment_with(&run, Some(&script));
        assert_eq!(script_in_fragment(&link), Some(script.clone()));
        assert_eq!(from_fragment(&link), Some(Ok(run.clone())));
        assert_eq!(script_in_fragment(&to_fragment(&run)), None);
        let file = with_script(to_file(&run), Some(&script));
        assert_eq!(script_in_file(file.as_bytes()), Some(script.clone()));
        let utf_16: Vec<u8> = format!("\u{feff}{file}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(script_in_file(&utf_16), Some(script.clone()));
        assert_eq!(script_in_file(format!("Look at this: https://host/#{link}.").as_bytes()), Some(script));
        assert_eq!(from_file(file.as_bytes()), Ok(FromFile::Run(Box::new(run))));
    }

    #[test]
    fn a_script_without_a_word_to_its_readers_makes_no_link_longer() {
        let script = Script::parse("elect S1\ncrash S1").expect("a script");
        let run = SharedRun::of(script::run(&script).expect("it comes to its end").record().clone());
        assert_eq!(to_fragment_with(&run, Some(&script)), to_fragment(&run));
    }

    #[test]
    fn a_script_stands_again_where_it_was_left() {
        let script = lesson();
        let mut world = script.world().expect("a world");
        let mut performance = ScriptPlayer::new(&script);
        let mut said = 0;
        while !performance.is_over() {
            performance.resume();
            performance.watch(Micros(u64::MAX), &mut world);
            let (PlayerState::Speaks(_) | PlayerState::Asks { .. }) = performance.state() else {
                continue;
            };
            said += 1;
            let again = standing_at(&script, &world).expect("it has brought the run there");
            // Of what is said at one place it begins with the first.
            assert!(
                again.line() <= performance.line() && again.line() + 2 > performance.line(),
                "{said}: {again:?}"
            );
        }
        assert_eq!(said, 4);
        world.advance_to(world.now().plus(Micros::from_millis(50)));
        let over = standing_at(&script, &world).expect("it has gone on after its end");
        assert_eq!(over.state(), &PlayerState::Done);
        let mut other = script.world().expect("a world");
        other.advance_to(world.now());
        assert!(standing_at(&script, &other).is_none(), "it has nothing to do with this one");
    }

    #[test]
    fn a_run_that_was_shared_stands_where_its_script_does() {
        let script = lesson();
        let run = SharedRun::of(script::run(&script).expect("it comes to its end").record().clone());
        let reopened = Reopening::new(run).and_then(Reopening::finish).expect("it is opened");
        assert!(standing_at(&script, &reopened.branches[0].world).is_some());
    }
}
