//! The room that a script needs in the log view, found by playing it once.

use super::margin::Margin;
use super::{Board, heads, label};
use crate::common::views::{self, LogView};
use crate::learn::scene::Scene;
use crate::stage::logs::command_label;
use raftglass_raft::{Index, Role, Term};
use raftglass_script::script::{Concept, Detail, Line, PlayerState, Script, ScriptPlayer, Subject};
use raftglass_sim::{World, facts};

/// Maximum number of steps and texts in the dry run, which blocks the page. Logs that grow later are cropped.
const MAX_STEPS: usize = 5_000;
const MAX_TEXTS: usize = 100;

/// Number of characters to which a long command is shortened.
const MAX_LETTERS: usize = 8;

/// Number of newest entries that are measured after each step.
const SAMPLE_ENTRIES: u64 = 24;

/// The length in characters up to which a note fits into two lines beside the buttons.
const MAX_SHORT_NOTE: usize = 110;

/// Maximum number of lines of words under a narrow row.
pub const MAX_WORD_LINES: usize = 3;

/// The room that all steps of a script need together.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Plan {
    pub(super) rows: i32,
    pub(super) columns: u64,
    /// The width of the longest command in characters, or `None` if commands are hidden.
    pub(super) letters: Option<usize>,
    pub(super) has_terms: bool,
    /// The highest term of any entry.
    pub(super) last_term: Term,
    /// Whether any message is sent.
    pub(super) has_gutter: bool,
    /// Whether any step has labels under the cells.
    pub has_lane: bool,
    /// Whether any step has a reason, whose signs are below the last row.
    pub(super) has_signs: bool,
    /// Whether any row's head says "disconnected", its longest word.
    pub(super) has_disconnected: bool,
    /// Whether a reader adds entries, for which the table takes all free width.
    pub(super) is_open_ended: bool,
    /// The width of the widest label in the margin in ems, if it has one line and if it has two.
    pub(super) margin: [f64; 2],
    /// The width of the longest words under a narrow row in ems, if they have one, two or three lines.
    pub(super) words: [f64; MAX_WORD_LINES],
    pub text_room: TextRoom,
}

/// The contents for which the band below the table has room.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum TextRoom {
    /// A short note beside the buttons.
    #[default]
    Note,
    /// A long note, a question with its answers, or a reason.
    Question,
    /// Explained answers, prompts or goals.
    Task,
}

impl Plan {
    /// Returns the plan of a script, or `None` if it does not hide the ring.
    #[must_use]
    pub fn of(lines: &[Line]) -> Option<Plan> {
        let hidden = Concept::hidden_in(lines);
        if !hidden.contains(&Concept::Ring) {
            return None;
        }
        let script = Script { lines: lines.to_vec() };
        let mut world = script.world().ok()?;
        let mut plan = Plan {
            rows: world.members().len() as i32,
            columns: 1,
            letters: (!hidden.contains(&Concept::Commands)).then_some(1),
            has_terms: !hidden.contains(&Concept::Terms),
            text_room: TextRoom::of(lines),
            ..Plan::default()
        };
        plan.play(&script, &mut world);
        if lines.iter().any(Line::starts_attempt) {
            plan.make_room_for_reader(lines);
        }
        Some(plan)
    }

    /// Adds room once a reader has caused messages or entries that the script does not have.
    pub fn make_room_for_experiment(&mut self, world: &World) {
        self.make_room_for_messages(world);
        self.is_open_ended |= world.servers().any(|server| server.log().last_index().0 > self.columns);
    }

    fn make_room_for_messages(&mut self, world: &World) {
        self.has_gutter |= facts::running(world).any(|raft| !matches!(raft.role(), Role::Follower(_)));
    }

    fn play(&mut self, script: &Script, world: &mut World) {
        let (mut player, mut texts) = (ScriptPlayer::new(script), 0);
        for _ in 0..MAX_STEPS {
            if player.is_over() || texts == MAX_TEXTS {
                break;
            }
            player.resume();
            player.step(world);
            self.make_room_for_entries(world);
            self.make_room_for_messages(world);
            let line = match player.state() {
                PlayerState::AtNote(lines) => lines.start,
                PlayerState::AtQuestion { question: line, .. } | PlayerState::AtPrompt(line) => *line,
                _ => continue,
            };
            self.make_room_for_scene(world, &Scene::at(&script.lines, line, "", world));
            texts += 1;
        }
        self.make_room_for_scene(world, &Scene::at_end(script, world));
    }

    fn make_room_for_entries(&mut self, world: &World) {
        for log in world.servers().map(|server| server.log()) {
            let last = log.last_index();
            self.columns = self.columns.max(last.0);
            self.last_term = self.last_term.max(log.last().term);
            if let Some(letters) = &mut self.letters {
                let newest = log.iter_from(Index(last.0.saturating_sub(SAMPLE_ENTRIES).max(1)));
                *letters = newest
                    .map(|(_, entry)| command_label::letters(&entry.payload))
                    .fold(*letters, usize::max)
                    .min(MAX_LETTERS);
            }
        }
    }

    fn make_room_for_scene(&mut self, world: &World, scene: &Scene) {
        let board = Board::new(world, scene);
        let leader = views::newest_leader(world).map(|(leader, _)| leader);
        let logs: Vec<LogView> = world.servers().map(|server| LogView::new(server, world, leader)).collect();
        self.columns = self.columns.max(board.used_columns(&logs));
        self.make_room_for_margin(&board.margin);
        self.has_lane |= board.shows(Detail::CommitIndex) || board.shows(Detail::NextIndex);
        for view in views::on_the_ring(world).map(|view| scene.server(&view)) {
            self.has_disconnected |= heads::says_disconnected(&view, scene);
            let phrases = board.phrases_below(&view);
            for (width, lines) in self.words.iter_mut().zip(1..) {
                *width = width.max(label::wrapped_width(&phrases, lines));
            }
        }
        self.has_signs |= board.shows(Detail::Reason);
    }

    fn make_room_for_margin(&mut self, margin: &Margin) {
        for (width, has_two_lines) in self.margin.iter_mut().zip([false, true]) {
            *width = width.max(margin.width(has_two_lines));
        }
    }

    /// Adds room for the attempts at a challenge, which may differ from its solution.
    fn make_room_for_reader(&mut self, lines: &[Line]) {
        self.columns += 1;
        (self.has_gutter, self.has_signs, self.has_disconnected) = (true, true, true);
        self.is_open_ended = true;
        self.make_room_for_margin(&Margin::of_any_partition());
        // A playable figure has one sentence. Its buttons and goals are in the bar.
        if lines.iter().any(|line| matches!(line, Line::Button(_))) {
            self.text_room = TextRoom::Note;
        }
    }
}

impl TextRoom {
    /// Returns the room for the texts of all steps.
    #[must_use]
    pub fn of(lines: &[Line]) -> TextRoom {
        lines.iter().map(TextRoom::for_line).max().unwrap_or_default()
    }

    /// Returns the CSS class of the picture above the band.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            TextRoom::Note => "above-note",
            TextRoom::Question => "above-question",
            TextRoom::Task => "above-task",
        }
    }

    fn for_line(line: &Line) -> TextRoom {
        match line {
            Line::Prompt(_) | Line::Reason(_) | Line::Goal { .. } => TextRoom::Task,
            Line::Question(_) => TextRoom::Question,
            Line::Show(items) if items.contains(&Subject::Detail(Detail::Reason)) => TextRoom::Question,
            Line::Prose(note) if raftglass_text::display_width(note) > MAX_SHORT_NOTE => TextRoom::Question,
            _ => TextRoom::Note,
        }
    }
}
