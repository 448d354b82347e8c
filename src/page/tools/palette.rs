//! The command palette as a tool: runs script lines in the open run, and offers the page's commands.

mod commands;
pub mod performing;
mod view;

use crate::page::context::RunState;
use crate::page::message::order::{Order, RunSource};
use crate::page::message::tools::PaletteMsg;
use crate::page::message::{Dialog, Msg};
use crate::page::timeline::Timeline;
use commands::PageCommand;
use performing::{LineState, RunningLines};
use raftglass_script::script::{CompletionContext, Line, Script};
use raftglass_text::{palette as text, scripts as words};
use raftglass_view::shell::palette::{CommandName, Palette};
use std::rc::Rc;
use view::PaletteView;
use yew::{AttrValue, Callback, Html, html};

#[derive(Default)]
pub struct PaletteTool {
    /// The servers and messages that completion offers; `None` while the palette is closed.
    around: Option<Rc<CompletionContext>>,
    commands: Rc<[PageCommand]>,
    initial_line: AttrValue,
    result: LineResult,
    /// A line that needs simulated time, and its text.
    running: Option<(String, RunningLines)>,
}

/// The result of the last line that was run.
#[derive(Clone, PartialEq, Default)]
pub struct LineResult {
    /// How many lines were run.
    pub number: u64,
    pub sentence: AttrValue,
    pub failed: bool,
}

fn names(commands: &[PageCommand]) -> Vec<CommandName> {
    commands.iter().map(|command| command.named.clone()).collect()
}

impl PaletteTool {
    pub fn open(&mut self, run: &RunState, open: bool) {
        if open && self.around.is_none() {
            self.commands = commands::all(run.playback.playing).into();
        }
        if !open {
            self.initial_line = AttrValue::default();
        }
        self.around = open.then(|| Rc::new(CompletionContext::of(run.session.world())));
        self.result = LineResult { number: self.result.number, ..LineResult::default() };
    }

    /// Runs a text from the command line, or opens the palette with its matches; `false` if it has none.
    pub fn find(&mut self, run: &mut RunState, timeline: &mut Timeline, line: &str) -> bool {
        let around = CompletionContext::of(run.session.world());
        let mut palette = Palette::new(&names(&commands::all(run.playback.playing)), Vec::new(), &around);
        palette.typed(line.to_owned(), line.len(), &around);
        if palette.is_whole() {
            self.react(run, timeline, &PaletteMsg::Run(line.to_owned()));
        } else if palette.has_found() {
            self.initial_line = line.to_owned().into();
            run.on.emit(Msg::Dialog(Some(Dialog::Palette)));
        }
        palette.has_found()
    }

    pub fn react(&mut self, run: &mut RunState, timeline: &mut Timeline, PaletteMsg::Run(line): &PaletteMsg) {
        // Only whole lines come here, so one that is no script is a client's command.
        let Ok(script) = Script::parse(line) else {
            run.on.emit(Msg::Dialog(None));
            run.on.emit(Msg::Propose(line.clone()));
            return;
        };
        self.result.number += 1;
        match script.lines.first() {
            Some(Line::Setup(header)) => {
                run.on.emit(Order::of(RunSource::New(Rc::new(header.setup.clone()))).into());
            }
            Some(Line::Step { .. }) => self.begin(run, timeline, line, &script),
            _ => self.set_result(text::LINE_SAYS_NOTHING.to_string(), true),
        }
    }

    fn begin(&mut self, run: &mut RunState, timeline: &mut Timeline, line: &str, script: &Script) {
        self.stop_line(run);
        let actions = |run: &RunState| run.session.world().record().actions().len();
        let before = actions(run);
        let mut performing = RunningLines::new(script, run);
        match performing.begin(run, timeline) {
            LineState::Failed(failure) if self.around.is_none() => {
                run.notice(text::line_failed(line, &words::failure(&failure)));
            }
            LineState::Failed(failure) => self.set_result(words::failure(&failure), true),
            // A line that only checks something keeps the palette open, for its answer.
            LineState::Done if actions(run) == before => self.set_result(text::LINE_HOLDS.to_string(), false),
            LineState::Done => run.on.emit(Msg::Dialog(None)),
            LineState::Going => {
                run.playback.playing = true;
                self.running = Some((line.to_owned(), performing));
                run.on.emit(Msg::Dialog(None));
            }
        }
    }

    fn set_result(&mut self, sentence: String, failed: bool) {
        (self.result.sentence, self.result.failed) = (sentence.into(), failed);
    }

    fn stop_line(&mut self, run: &mut RunState) {
        if let Some((_, performing)) = self.running.take() {
            run.playback.playing &= performing.played();
        }
    }

    /// Advances the running line by a frame; `false` if there is none.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, passed: f64) -> bool {
        let Some((line, performing)) = &mut self.running else { return false };
        match performing.advance(run, timeline, passed) {
            Some(LineState::Going) => return true,
            Some(LineState::Failed(failure)) => {
                run.notice(text::line_failed(line, &words::failure(&failure)));
            }
            Some(LineState::Done) => {}
            // Something else has moved the run.
            None => {
                self.running = None;
                return false;
            }
        }
        self.stop_line(run);
        true
    }

    pub fn refresh(&mut self, run: &RunState) {
        if let Some(known) = &mut self.around {
            *known = Rc::new(CompletionContext::of(run.session.world()));
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(around) = &self.around else { return Html::default() };
        html! {
            <PaletteView around={around.clone()} commands={self.commands.clone()} line={self.initial_line.clone()} result={self.result.clone()} on={on.clone()} />
        }
    }
}
