//! The command palette as a tool: runs script lines in the open run, and offers the page's commands.

pub mod answer_search;
mod commands;
pub mod line_runner;
mod view;

use crate::page::common::message::Msg;
use crate::page::common::message::open_request::{OpenRequest, RunSource};
use crate::page::common::message::tools::PaletteMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::tool_response::Response;
use crate::page::timeline::Timeline;
use commands::PageCommand;
use line_runner::{LineRunner, LineState};
use raftglass_script::script::{CompletionContext, Line, Script, Step, Wait};
use raftglass_text::panels::scripts;
use raftglass_text::search::palette as text;
use raftglass_view::search::palette::CommandName;
use std::rc::Rc;
use view::PaletteView;
use yew::{AttrValue, Callback, Html, html};

#[derive(Default)]
pub struct PaletteTool {
    /// The servers and messages that completion offers; `None` while the palette is closed.
    completion_context: Option<Rc<CompletionContext>>,
    commands: Rc<[PageCommand]>,
    result: LineResult,
    /// The text and the runner of a line that needs virtual time to finish.
    running: Option<(String, LineRunner)>,
}

/// The result of the last script line that was run from the command palette.
#[derive(Clone, PartialEq, Default)]
pub struct LineResult {
    /// Number of lines run so far.
    pub number: u64,
    pub sentence: AttrValue,
    pub failed: bool,
}

fn names(commands: &[PageCommand]) -> Vec<CommandName> {
    commands.iter().map(|command| command.name_info.clone()).collect()
}

impl PaletteTool {
    /// Opens or closes the palette.
    pub fn open(&mut self, run: &RunState, open: bool, has_storyboard: bool) {
        if open && self.completion_context.is_none() {
            self.commands = commands::all(run, has_storyboard).into();
        }
        self.completion_context = open.then(|| Rc::new(CompletionContext::of(run.session.world())));
        self.result = LineResult { number: self.result.number, ..LineResult::default() };
    }

    /// Runs a text from the input field for client commands if it is a complete script line.
    pub fn run_typed(&mut self, run: &mut RunState, timeline: &mut Timeline, line: &str) -> Response {
        let is_script_line = Script::parse(line)
            .is_ok_and(|script| matches!(script.lines.first(), Some(Line::Setup(_) | Line::Step { .. })));
        if !is_script_line {
            return Response::Proceed;
        }
        self.result.failed = false;
        self.handle_message(run, timeline, &PaletteMsg::Run(line.to_owned()));
        if self.result.failed { Response::LineFailed } else { Response::Handled }
    }

    pub fn handle_message(
        &mut self,
        run: &mut RunState,
        timeline: &mut Timeline,
        PaletteMsg::Run(line): &PaletteMsg,
    ) {
        // Only complete lines arrive here, so a line that does not parse as a script is a client command.
        let Ok(script) = Script::parse(line) else {
            run.on.emit(Msg::Dialog(None));
            run.on.emit(Msg::Propose(line.clone()));
            return;
        };
        self.result.number += 1;
        if let Some(error) = Script::parse_typed(line).err().as_deref().and_then(<[_]>::first) {
            return self.refuse(run, scripts::mistake(error));
        }
        match script.lines.first() {
            Some(Line::Setup(_)) if !crate::page::common::message::exits::can_leave() => {
                self.refuse(run, raftglass_text::embedding::scorm::RUN_IS_FIXED.to_string());
            }
            Some(Line::Setup(header)) => {
                run.on.emit(OpenRequest::new(RunSource::New(Rc::new(header.setup.clone()))).into());
            }
            Some(Line::Step { .. }) => self.start_line(run, timeline, line, &script),
            _ => self.set_result(text::LINE_SAYS_NOTHING.to_string(), true),
        }
    }

    fn start_line(&mut self, run: &mut RunState, timeline: &mut Timeline, line: &str, script: &Script) {
        self.stop_line(run);
        let actions = |run: &RunState| run.session.world().record().actions().len();
        let before = actions(run);
        let is_condition = matches!(
            script.lines.first(),
            Some(Line::Step { step: Step::Expect(_) | Step::Wait(Wait::Until { .. }), .. })
        );
        let mut runner = LineRunner::new(script, run);
        match runner.start(run, timeline) {
            LineState::Failed(failure) if self.completion_context.is_none() => {
                self.refuse(run, text::line_failed(line, &scripts::failure(&failure)));
            }
            LineState::Failed(failure) => self.set_result(scripts::failure(&failure), true),
            // A line that only checks a condition keeps the palette open to show the result.
            LineState::Done if is_condition && actions(run) == before => {
                self.set_result(text::LINE_HOLDS.to_string(), false);
            }
            LineState::Done => run.on.emit(Msg::Dialog(None)),
            LineState::Running => {
                run.playback.playing = true;
                self.running = Some((line.to_owned(), runner));
                run.on.emit(Msg::Dialog(None));
            }
        }
    }

    /// Shows an error in the palette or, if that is closed, as a notice.
    fn refuse(&mut self, run: &RunState, reason: String) {
        if self.completion_context.is_none() {
            run.brief_notice(reason.clone());
        }
        self.set_result(reason, true);
    }

    fn set_result(&mut self, sentence: String, failed: bool) {
        (self.result.sentence, self.result.failed) = (sentence.into(), failed);
    }

    fn stop_line(&mut self, run: &mut RunState) {
        if let Some((_, runner)) = self.running.take() {
            run.playback.playing &= runner.was_playing();
        }
    }

    /// Advances the running script line by one frame. Returns `false` if there is none, or if something else
    /// has moved the run.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, elapsed_ms: f64) -> bool {
        let Some((line, runner)) = &mut self.running else { return false };
        match runner.advance(run, timeline, elapsed_ms) {
            Some(LineState::Running) => return true,
            Some(LineState::Failed(failure)) => {
                run.brief_notice(text::line_failed(line, &scripts::failure(&failure)));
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
        if let Some(completion_context) = &mut self.completion_context {
            *completion_context = Rc::new(CompletionContext::of(run.session.world()));
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(completion_context) = &self.completion_context else { return Html::default() };
        html! {
            <PaletteView around={completion_context.clone()} commands={self.commands.clone()} result={self.result.clone()} on={on.clone()} />
        }
    }
}
