//! The moves of a reader.

use raftglass_raft::ServerId;
use raftglass_sim::{Action, World};

/// One input. A move whose control is not on the screen does nothing. Numbers wrap around.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Move {
    Next,
    /// *Next*, and then time passes until the next step.
    NextAndWait,
    /// Reads to the end, choosing this answer to each question. In a challenge, repeats its solution.
    Finish(usize),
    Back,
    Return,
    Answer(usize),
    /// The action that a `!` line asks for.
    Obey,
    Act(Verb, usize),
    Frames(usize),
    PlayPause,
    Step,
    Undo,
    Redo,
    /// Seeks to this percentage of the branch.
    Seek(usize),
    Branch(usize),
    Hint,
    /// Opens the solution or the mistake, or returns from it.
    Demonstration,
    Language,
    Reload,
    Reset,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verb {
    Crash,
    Restart,
    TimeOut,
    Disconnect,
    Heal,
    Propose,
    Drop,
}

impl Move {
    pub fn random(below: &mut impl FnMut(usize) -> usize) -> Move {
        use Move::*;
        use Verb::*;
        let verbs = [Crash, Crash, Restart, TimeOut, Disconnect, Heal, Propose, Drop];
        let act = Act(verbs[below(verbs.len())], below(5));
        let number = below(4);
        let frames = Frames(1 + below(12));
        let moves = [
            Next,
            Next,
            NextAndWait,
            NextAndWait,
            NextAndWait,
            Finish(number),
            Back,
            Back,
            Return,
            Answer(number),
            Answer(number),
            Obey,
            act,
            act,
            act,
            act,
            frames,
            frames,
            PlayPause,
            Step,
            Undo,
            Redo,
            Seek(below(101)),
            Branch(number),
            Hint,
            Demonstration,
            Demonstration,
            Language,
            Reload,
            Reload,
            Reset,
        ];
        moves[below(moves.len())]
    }
}

impl Verb {
    /// Returns the action on the server or message with this zero-based number.
    pub fn action(self, number: usize, world: &World) -> Option<Action> {
        let server = ServerId::new((number % world.members().len()) as u8 + 1)?;
        Some(match self {
            Verb::Crash => Action::Crash { server },
            Verb::Restart => Action::Restart { server },
            Verb::TimeOut => Action::Timeout { server },
            Verb::Disconnect => Action::Disconnect { server },
            Verb::Heal => Action::HealAll,
            Verb::Propose => Action::Propose { server, command: "set x 9".into() },
            Verb::Drop => Action::Drop { message: world.in_flight().nth(number)?.id },
        })
    }
}
