//! Attaches the script that produced a run to its link or file, so that the recipient sees its narration and
//! questions.
//!
//! Each script line becomes one directive, such as `//: script crash S1`. Older versions ignore these
//! directives.

use super::directives::DIRECTIVE_PREFIX;
use super::link::script_in_fragment;
use raftglass_input as typed;
use raftglass_script::script::{self, PlayerState, Script, ScriptPlayer};
use raftglass_sim::{Place, World};
use std::fmt::Write as _;

/// Keyword of the `//:` metadata line that holds one line of an attached script.
const SCRIPT_KEYWORD: &str = "script";

/// Maximum size of an attached script, in bytes. A larger one would make the link too long to send.
const MAX_SCRIPT_BYTES: usize = 100_000;

/// Maximum number of events replayed to restore an attached script's playback position, to keep opening a run
/// fast.
const MAX_REPLAY_EVENTS: u64 = 200_000;

/// Appends `script` to the text of a shared run, unless it is a plain run or longer than 100,000 bytes.
#[must_use]
pub fn with_script(mut text: String, script: Option<&Script>) -> String {
    let lines = script.filter(|script| script.is_for_readers()).map(Script::to_string).unwrap_or_default();
    if lines.len() <= MAX_SCRIPT_BYTES {
        attach(&mut text, &lines);
    }
    text
}

pub(super) fn attach(text: &mut String, script: &str) {
    for line in script.lines() {
        // Writing into a String cannot fail.
        let _ = writeln!(text, "{DIRECTIVE_PREFIX}{SCRIPT_KEYWORD} {line}");
    }
}

/// Extracts the attached script from a run file or from a file that contains a link. Returns `None` if there
/// is none.
#[must_use]
pub fn script_in_file(bytes: &[u8]) -> Option<Script> {
    let decoded = typed::decode(bytes).ok()?;
    script_in_text(&decoded)
        .or_else(|| script_in_text(&script::strip_paste_artifacts(&decoded)))
        .or_else(|| script_in_fragment(&decoded))
}

/// Extracts the attached script from the text of a shared run. Returns `None` if it is missing, invalid, or a
/// plain run.
#[must_use]
pub(super) fn script_in_text(text: &str) -> Option<Script> {
    let lines =
        text.lines().filter_map(|line| line.strip_prefix(DIRECTIVE_PREFIX)?.strip_prefix(SCRIPT_KEYWORD));
    let lines: Vec<&str> = lines.map(|line| line.strip_prefix(' ').unwrap_or(line)).collect();
    Script::parse(&lines.join("\n")).ok().filter(Script::is_for_readers)
}

/// Replays `script` until it reaches the state of `world`, and returns its playback state there: at the first
/// narration or question at that position, if any.
///
/// Returns `None` if `world` has diverged from the script or has more than 200,000 events.
#[must_use]
pub fn performance_at(script: &Script, world: &World) -> Option<ScriptPlayer> {
    if world.events() > MAX_REPLAY_EVENTS {
        return None;
    }
    let (end, action_count) = (Place::of(world), world.record().actions().len());
    let mut replayed = script.world().ok()?;
    let mut player = ScriptPlayer::new(script);
    let mut matched = None;
    loop {
        let before = (Place::of(&replayed), player.line());
        player.resume();
        player.watch(end.at, &mut replayed);
        if *player.state() == PlayerState::Done {
            replayed.advance_to(end.at);
        }
        let actions = replayed.record().actions().len();
        let at_narration = matches!(
            player.state(),
            PlayerState::AtNote(_) | PlayerState::AtQuestion { .. } | PlayerState::AtPrompt(_)
        );
        let has_arrived = actions == action_count && Place::of(&replayed) == end;
        // Lines such as `expect` leave the cluster unchanged, so the digests are compared only once.
        if has_arrived && matched.is_none() && replayed.digest() != world.digest() {
            return None;
        }
        if has_arrived {
            matched = Some(player.clone());
            if at_narration {
                return matched;
            }
        }
        // The last event may have satisfied the condition that a line waits for.
        let made_progress = at_narration || before != (Place::of(&replayed), player.line());
        if actions > action_count || !made_progress {
            return matched;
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
    fn attached_script_round_trips_without_changing_the_run() {
        let script = lesson();
        let run = SharedRun::of(script::run(&script).expect("the script finishes").record().clone());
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
    fn attached_script_reads_microseconds() {
        let script = Script::parse("elect S1\ntimer follower 2000\n> Soon.").expect("a script");
        let run = SharedRun::of(script::run(&script).expect("the script finishes").record().clone());
        assert!(script.to_string().contains("2000\n"));
        assert_eq!(script_in_fragment(&to_fragment_with(&run, Some(&script))), Some(script));
    }

    #[test]
    fn script_without_narration_is_not_attached() {
        let script = Script::parse("elect S1\ncrash S1").expect("a script");
        let run = SharedRun::of(script::run(&script).expect("the script finishes").record().clone());
        assert_eq!(to_fragment_with(&run, Some(&script)), to_fragment(&run));
    }

    #[test]
    fn restores_script_position_from_world() {
        let script = lesson();
        let mut world = script.world().expect("a world");
        let mut player = ScriptPlayer::new(&script);
        let mut pauses = 0;
        while !player.is_over() {
            player.resume();
            player.watch(Micros(u64::MAX), &mut world);
            let (PlayerState::AtNote(_) | PlayerState::AtQuestion { .. }) = player.state() else {
                continue;
            };
            pauses += 1;
            let restored = performance_at(&script, &world).expect("the script produced this world");
            // With several narration lines at one position, playback resumes at the first.
            assert!(
                restored.line() <= player.line() && restored.line() + 2 > player.line(),
                "{pauses}: {restored:?}"
            );
        }
        assert_eq!(pauses, 4);
        world.advance_to(world.now().plus(Micros::from_millis(50)));
        let finished =
            performance_at(&script, &world).expect("the world continued past the end of the script");
        assert_eq!(finished.state(), &PlayerState::Done);
        let mut other = script.world().expect("a world");
        other.advance_to(world.now());
        assert!(performance_at(&script, &other).is_none(), "the script did not produce this world");
    }

    /// A digest after each of these lines would hash 400 million messages.
    #[test]
    fn restores_position_after_many_lines_that_change_nothing() {
        let (heartbeats, expectations) = ("timeout S1\n".repeat(10_000), "expect leader\n".repeat(10_000));
        let script =
            Script::parse(&format!("raftglass servers=3\nelect S1\n{heartbeats}{expectations}> End."));
        let script = script.expect("a script");
        let world = script::run(&script).expect("the script finishes");
        let restored = performance_at(&script, &world).expect("the script produced this world");
        assert_eq!(restored.line(), script.lines.len() - 1);
    }

    #[test]
    fn restores_script_position_of_imported_run() {
        let script = lesson();
        let run = SharedRun::of(script::run(&script).expect("the script finishes").record().clone());
        let reopened = Reopening::new(run).and_then(Reopening::finish).expect("the run replays");
        assert!(performance_at(&script, &reopened.branches[0].world).is_some());
    }
}
