//! The table of the page's commands in the command palette: name, shortcut, message and synonyms.

use crate::page::common::dom::single_file;
use crate::page::common::message::learn::{LearnMsg, LearnTab};
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::tools::PresenterMsg;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::run_state::RunState;
use crate::page::learn::introduction;
use raftglass_embed::{Panel, Theme};
use raftglass_practice::QuestionFilter;
use raftglass_text::embedding::{EMBED, presenter};
use raftglass_text::learn::introduction::AGAIN;
use raftglass_text::learn::lessons::{LEARN, LESSONS};
use raftglass_text::learn::{challenges, course, practice_ui};
use raftglass_text::panels::{clients, events, rules};
use raftglass_text::search::faq::QUESTIONS;
use raftglass_text::search::palette::page_commands as names;
use raftglass_text::search::{palette, palette as text, synonyms};
use raftglass_text::share::{picture, storyboard};
use raftglass_text::stage::{INSPECT, narration};
use raftglass_text::traces::debug_dialog::DEBUG;
use raftglass_text::write_raft::WRITE_RAFT;
use raftglass_text::{CHAOS, KEYS_TITLE, Label, Language, NEW_RUN, PAUSE, PLAY, SHARE_TITLE, STEP, timeline};
use raftglass_view::common::keys::Command;
use raftglass_view::embedding::presenter_keys::Press;
use raftglass_view::learn::course::Step;
use raftglass_view::search::palette::CommandName;
use raftglass_view::stage::actions;

pub struct PageCommand {
    pub name_info: CommandName,
    /// The shortcut as it is shown; empty if there is none.
    pub key: &'static str,
    pub msg: Msg,
}

impl PageCommand {
    fn synonyms(mut self, words: Label) -> PageCommand {
        self.name_info.synonyms = words.as_str();
        self
    }
}

fn command(name: impl ToString, key: &'static str, msg: impl Into<Msg>) -> PageCommand {
    PageCommand { name_info: CommandName::new(name.to_string()), key, msg: msg.into() }
}

fn learn(name_info: impl Into<CommandName>, msg: LearnMsg) -> PageCommand {
    PageCommand { name_info: name_info.into(), key: "", msg: msg.into() }
}

fn language_command(language: Language) -> PageCommand {
    command(text::speak_in(language), "", Msg::Language(language)).synonyms(match language {
        Language::English => synonyms::ENGLISH,
        Language::Chinese => synonyms::CHINESE,
    })
}

/// Returns the commands that show a short answer and, with `has_lessons`, those that open a lesson.
pub fn lessons_and_answers(has_lessons: bool) -> Vec<PageCommand> {
    let lessons = LESSONS
        .iter()
        .filter(|_| has_lessons)
        .map(|lesson| learn(lesson, LearnMsg::OpenStep(Step::Lesson(lesson))));
    lessons.chain(QUESTIONS.iter().map(|question| learn(question, LearnMsg::ShowAnswer(question)))).collect()
}

/// Returns all page commands.
pub fn all(run: &RunState, has_storyboard: bool) -> Vec<PageCommand> {
    let key = |name: Label, key: &'static str, shortcut: Command| command(name, key, Msg::Command(shortcut));
    let dialog = |name: Label, key, dialog| command(name, key, Msg::Dialog(Some(dialog)));
    let section = |name: Label, panel, selector| command(name, "", Msg::ShowSection(panel, selector));
    let back = TimelineMsg::Jump { kind: None, forward: false };
    let forward = TimelineMsg::Jump { kind: None, forward: true };
    let mut all = vec![
        command(if run.playback.playing { PAUSE } else { PLAY }, "Space", Msg::PlayPause),
        command(narration::STEP_ON, ".", Msg::StepToNarration),
        command(STEP, "Shift →", Msg::Step),
        key(timeline::STEP_BACK, "Shift ←", Command::PreviousEvent).synonyms(synonyms::PAST),
        section(palette::SETTINGS, Panel::Network, ".panel.knobs").synonyms(synonyms::SETTINGS),
        key(names::FASTER, "+", Command::Faster).synonyms(synonyms::SPEED),
        key(names::SLOWER, "−", Command::Slower).synonyms(synonyms::SPEED),
        command(names::UNDO, "Ctrl Z", TimelineMsg::Undo),
        command(timeline::REDO, "Ctrl Shift Z", TimelineMsg::Redo),
        command(names::NEXT_MARK, "L", forward),
        command(names::MARK_BEFORE, "J", back),
        key(events::NEXT_DECISION, ">", Command::NextDecision),
        key(events::DECISION_BEFORE, "<", Command::PreviousDecision),
        command(timeline::BACK_TO_NOW, "End", TimelineMsg::Now),
        command(timeline::BRANCHES_TITLE, "", TimelineMsg::BranchesDialog(true)).synonyms(synonyms::PAST),
        key(names::LEADER, "0", Command::SelectLeader),
        key(names::COMMAND_LINE, "/", Command::CommandLine),
        dialog(NEW_RUN, "N", Dialog::NewRun).synonyms(synonyms::NEW_RUN),
        dialog(SHARE_TITLE, "", Dialog::Share).synonyms(synonyms::SHARE),
        dialog(picture::MAKE, "", Dialog::Picture).synonyms(picture::SYNONYMS),
        dialog(EMBED, "", Dialog::Embed).synonyms(synonyms::EMBED),
        command(names::LIGHT, "", Msg::Theme(Some(Theme::Light))),
        command(names::DARK, "", Msg::Theme(Some(Theme::Dark))),
        command(names::AUTO, "", Msg::Theme(Some(Theme::Auto))),
        dialog(LEARN, "", Dialog::Learn).synonyms(synonyms::LEARN),
        dialog(DEBUG, "", Dialog::Debug).synonyms(synonyms::DEBUG),
        command(WRITE_RAFT, "", Msg::WriteRaft(true)).synonyms(synonyms::WRITE_RAFT),
        command(challenges::TITLE, "", LearnMsg::ShowTab(LearnTab::Challenges)),
        command(practice_ui::TITLE, "", LearnMsg::Practise(QuestionFilter::default()))
            .synonyms(synonyms::PRACTICE),
        command(practice_ui::PRINT, "", LearnMsg::ShowTab(LearnTab::Practice)).synonyms(synonyms::PRINT),
        command(AGAIN, "", introduction::restart_msg()).synonyms(synonyms::INTRODUCTION),
        key(presenter::PRESENTER, "P", Command::Present),
        command(presenter::FULL_SCREEN, "", PresenterMsg::Press(Press::FullScreen))
            .synonyms(synonyms::FULL_SCREEN),
        dialog(KEYS_TITLE, "?", Dialog::Help).synonyms(synonyms::KEYS),
        command(INSPECT, "", Msg::TogglePanels),
        section(CHAOS, Panel::Network, ".panel.chaos").synonyms(synonyms::CHAOS),
        section(rules::QUESTIONS, Panel::Rules, ".rules-questions").synonyms(synonyms::MANY_RUNS),
        section(clients::DUPLICATES, Panel::Clients, ".duplicates"),
    ];
    let on_cluster = actions::on_cluster(run.session.world(), run.forbidden);
    all.splice(4..4, on_cluster.iter().map(|offer| command(&offer.name, "", offer)));
    all.extend(Language::ALL.map(language_command));
    all.extend(lessons_and_answers(true));
    all.extend(Panel::EVERY.map(|panel| {
        let shown = command(text::show_panel(&panel.title()), "", Msg::ShowPanel(panel));
        match panel {
            Panel::Promises => shown.synonyms(synonyms::SAFETY),
            Panel::Logs => shown.synonyms(synonyms::LOGS),
            Panel::Clients => shown.synonyms(synonyms::CLIENTS),
            Panel::Diagram => shown.synonyms(synonyms::DIAGRAM),
            _ => shown,
        }
    }));
    if !single_file::is_active() {
        all.push(command(course::ARTICLE, "", LearnMsg::ShowTab(LearnTab::Lessons)));
    }
    if has_storyboard {
        all.push(dialog(storyboard::STORYBOARD, "", Dialog::Storyboard).synonyms(storyboard::SYNONYMS));
    }
    all.push(dialog(names::PANELS, "", Dialog::Panels).synonyms(synonyms::PANELS));
    all.retain(|command| !crate::page::common::message::exits::is_disabled(&command.msg));
    all
}
