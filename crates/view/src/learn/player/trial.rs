//! Tries the reader's actions on a copy of the cluster, before a script continues with them.

use raftglass_script::script::{Line, PlayerState, ScriptPlayer, Step, Wait};
use raftglass_sim::{Action, World};
use std::collections::BTreeMap;

/// Maximum number of events, actions and lines that are played ahead, which blocks the page.
const MAX_STEPS: usize = 100_000;

struct Outcome {
    failed_line: Option<usize>,
    /// Whether each `answer … when` line is right.
    key: BTreeMap<usize, bool>,
    /// Whether the lines beyond [`MAX_STEPS`] could still fail or judge an answer.
    is_undecided: bool,
}

/// Returns whether the script can continue from `world` after `actions`. Refused actions are left out.
pub fn accepts(script: &ScriptPlayer, world: &World, actions: &[Action]) -> bool {
    let mut changed = world.clone();
    for action in actions {
        let _ = changed.act(action.clone());
    }
    let with = play_ahead(script.clone(), changed);
    let without = play_ahead(script.clone(), world.clone());
    match (with.failed_line, without.failed_line) {
        // A result code is checked against the key of the untouched script.
        (None, None) => !with.is_undecided && with.key == without.key,
        (Some(_), None) => false,
        (None, Some(_)) => true,
        // The script depends on its reader, and a later note may ask for the rest.
        (Some(with), Some(without)) => with >= without,
    }
}

fn play_ahead(mut script: ScriptPlayer, mut world: World) -> Outcome {
    let mut key = BTreeMap::new();
    script.resume();
    for _ in 0..MAX_STEPS {
        let is_running = script.run(1, &mut world);
        for answer in script.judged() {
            key.insert(answer.line, answer.right);
        }
        if !is_running {
            break;
        }
    }
    let failed_line = match script.state() {
        PlayerState::Failed(failure) => Some(failure.line),
        _ => None,
    };
    let is_undecided = !script.is_over() && script.lines().iter().skip(script.line()).any(depends_on_cluster);
    Outcome { failed_line, key, is_undecided }
}

fn depends_on_cluster(line: &Line) -> bool {
    match line {
        Line::Step { step, .. } => !matches!(step, Step::Wait(Wait::Time(_)) | Step::Mark(_)),
        _ => matches!(line, Line::Guess { .. }),
    }
}
