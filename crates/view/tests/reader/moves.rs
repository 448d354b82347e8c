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
    /// A button of a playable figure, even a disabled one.
    Press(usize),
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
    /// Changes the key with this number in the developer tools, and then moves on.
    Storage(Edit, usize),
    /// Changes a key while the page is closed, and opens it again.
    Revisit(Edit, usize),
    /// *Save again*, after the storage was cleared.
    SaveAgain,
}

/// A change to the browser's storage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Edit {
    Delete,
    /// Deletes all keys of the same disk, or all blocks of the record.
    DeleteFolder,
    Damage,
    Clear,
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

impl Move {
    /// Returns a move in a playable figure. With the panels, it also has the controls of any challenge.
    pub fn in_figure(below: &mut impl FnMut(usize) -> usize, has_panels: bool) -> Move {
        match below(if has_panels { 24 } else { 16 }) {
            0..=6 => Move::Press(below(3)),
            7..=11 => Move::Frames(1 + below(20)),
            12 | 13 => Move::Demonstration,
            14 | 15 => [Move::PlayPause, Move::Language, Move::Reload, Move::Reset][below(4)],
            _ => Move::random(below),
        }
    }

    /// Returns a press of one of eight buttons, or a short or long wait.
    pub fn press_or_wait(below: &mut impl FnMut(usize) -> usize) -> Move {
        match below(5) {
            0 => Move::Frames(1),
            1 => Move::Frames(1 + below(25)),
            _ => Move::Press(below(8)),
        }
    }

    /// Like [`Move::random`], for a reader who also experiments with the storage.
    pub fn random_with_storage(below: &mut impl FnMut(usize) -> usize) -> Move {
        let edit = [Edit::Delete, Edit::Delete, Edit::DeleteFolder, Edit::Damage, Edit::Clear][below(5)];
        match below(16) {
            0..=2 => Move::Storage(edit, below(100)),
            3 => Move::Revisit(edit, below(100)),
            4 => Move::SaveAgain,
            5 => Move::Reload,
            _ => Move::random(below),
        }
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
