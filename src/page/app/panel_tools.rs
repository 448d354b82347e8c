//! The tools of the lessons, extended by the panels and the dialogs.

use super::lesson_tools::LessonTools;
use super::tools::{RunEvent, Slot, Status, Tools, downcast};
use crate::page::common::message::imports::ImportMsg;
use crate::page::common::message::learn::ExamMsg;
use crate::page::common::message::panels::DiagramMsg;
use crate::page::common::message::tools::{GradesMsg, ShareMsg};
use crate::page::common::message::{Dialog, Msg, PanelsMsg, Selection, StageMsg, ToolMsg};
use crate::page::common::run_state::RunState;
use crate::page::common::tool_response::Response;
use crate::page::common::widgets::download::DownloadFallback;
use crate::page::embedding::dialog::EmbeddingTool;
use crate::page::embedding::host::Hosted as _;
use crate::page::panels::all::Panels;
use crate::page::panels::panel::PanelContext;
use crate::page::search::palette::PaletteTool;
use crate::page::share::grades::GradesDialog;
use crate::page::share::links_and_files::Share;
use crate::page::share::picture::PictureDialog;
use crate::page::share::storyboard::{self, StoryboardDialog};
use crate::page::stage::ring::Overlay;
use raftglass_sim::{Origin, World};
use raftglass_view::learn::resumption::rules_run_start;
use raftglass_view::learn::script_start::ScriptStart;
use raftglass_view::share::picture::ScriptView;
use raftglass_view::stage::geometry::Ring;
use std::rc::Rc;
use yew::{Callback, Html, classes, html};

pub struct PanelTools {
    lessons: LessonTools,
    panels: Panels,
    embedding: EmbeddingTool,
    share: Share,
    files: DownloadFallback,
    picture: Option<PictureDialog>,
    storyboard: Option<StoryboardDialog>,
    grades: Option<GradesDialog>,
    palette: PaletteTool,
}

/// Extends the tools of the lessons.
pub fn extend(
    lessons: Box<dyn Tools>,
    PanelContext { run, .. }: &mut PanelContext,
) -> Option<Box<dyn Tools>> {
    let lessons: LessonTools = downcast(lessons)?;
    let mut panels = Panels::new(run.session.world());
    if lessons.learning.player.is_some() {
        panels.script.show_script();
    }
    Some(Box::new(PanelTools {
        lessons,
        panels,
        embedding: EmbeddingTool::default(),
        share: Share::new(run),
        files: DownloadFallback::default(),
        picture: None,
        storyboard: None,
        grades: None,
        palette: PaletteTool::default(),
    }))
}

impl Tools for PanelTools {
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> Response {
        let PanelContext { run, timeline, safety } = context;
        match event {
            RunEvent::BeforeFrame(elapsed_ms) => {
                let moved = self.lessons.stage.presenter.advance(run, timeline, elapsed_ms)
                    || self.palette.advance(run, timeline, elapsed_ms);
                return self.lessons.drive(context, elapsed_ms, moved);
            }
            RunEvent::Typed(typed) => {
                let response = self.palette.run_typed(run, timeline, typed);
                safety.after_change(run);
                return response;
            }
            RunEvent::Key(command) => {
                if self.lessons.handle(context, event) == Response::Handled {
                    return Response::Handled;
                }
                let Some(seek) = self.panels.events.handle_key(context.run, command, context.timeline) else {
                    return Response::Proceed;
                };
                self.lessons.handle_stage_message(context, &StageMsg::Timeline(seek));
                return Response::Handled;
            }
            RunEvent::Message(ToolMsg::Panels(msg)) => return self.handle_message(context, msg),
            RunEvent::Changed => {
                self.refresh(context);
                return Response::Proceed;
            }
            RunEvent::Paint => self.panels.each(|_, state| state.paint(context)),
            RunEvent::LanguageChanged => {
                self.panels.each(|_, state| state.retranslate(context));
                self.share.retranslate(context.run);
            }
            RunEvent::Dialog(dialog) => self.prepare_dialog(context, dialog),
            _ => {}
        }
        self.lessons.handle(context, event)
    }

    fn status(&self) -> Status<'_> {
        let status = self.lessons.status();
        Status { sets_pace: status.sets_pace || self.panels.rules.is_exercise(), ..status }
    }

    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html {
        match slot {
            Slot::Panel(panel) => match self.panels.get(panel, &self.lessons.stage.network) {
                Some(state) => {
                    let class = classes!("tool", state.class());
                    html! { <div key={panel as u64} {class} tabindex="0">{ state.view(on) }</div> }
                }
                None => Html::default(),
            },
            Slot::Dialog(Dialog::Share) => self.share.view(on),
            Slot::Dialog(Dialog::Picture) => self.picture.iter().map(|dialog| dialog.view(on)).collect(),
            Slot::Dialog(Dialog::Storyboard) => {
                self.storyboard.iter().map(|dialog| dialog.view(on)).collect()
            }
            Slot::Dialog(Dialog::Grades) => self.grades.iter().map(|dialog| dialog.view(on)).collect(),
            Slot::Dialog(Dialog::File) => self.files.view(on),
            Slot::Dialog(Dialog::Embed) => self.embedding.view(on),
            Slot::Dialog(Dialog::Palette) => self.palette.view(on),
            Slot::SharedRun => self.share.banner(on),
            Slot::RulesCard => self.panels.rules.card(on),
            _ => self.lessons.view(slot, on),
        }
    }

    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay {
        self.lessons.overlay(ring, selection, on)
    }

    fn repeats_status(&self, origin: Origin, world: &World, ring: &Ring) -> bool {
        self.lessons.repeats_status(origin, world, ring)
    }

    fn lay_out_board(&mut self, width: f64, height: f64) -> Option<Ring> {
        self.lessons.lay_out_board(width, height)
    }
}

impl PanelTools {
    fn handle_message(&mut self, context: &mut PanelContext, msg: &PanelsMsg) -> Response {
        if let PanelsMsg::Diagram(DiagramMsg::Hover(point)) = msg {
            self.panels.diagram.point(context.run, context.timeline, *point);
            return Response::Proceed;
        }
        self.lessons.notify_host(context);
        match msg {
            PanelsMsg::Diagram(msg) => self.panels.diagram.handle_message(context, msg),
            PanelsMsg::Events(msg) => self.panels.events.handle_message(context, msg),
            PanelsMsg::Network(msg) => self.lessons.stage.network.handle_message(context, msg),
            PanelsMsg::Rules(msg) => {
                self.panels.rules.react(context, msg);
                self.watch_counterexample(context.run);
            }
            PanelsMsg::Script(msg) => self.panels.script.handle_message(context, msg),
            // Save the run up to its head, whichever moment is shown.
            PanelsMsg::Share(msg @ ShareMsg::RunSlot(_)) => {
                context.timeline.at_head(context.run, |run| self.share.handle_message(run, msg));
            }
            PanelsMsg::Share(msg) => self.share.handle_message(context.run, msg),
            PanelsMsg::Exam(ExamMsg::Save) => self.lessons.learn_dialog.printable_exam.start(context.run.on),
            PanelsMsg::Exam(ExamMsg::Progressed) => {
                self.lessons.learn_dialog.printable_exam.save_if_ready(context.run.on)
            }
            PanelsMsg::File(msg) => self.files.set_file(msg),
            PanelsMsg::Picture(msg) => {
                if let Some(dialog) = &mut self.picture {
                    dialog.handle_message(context.run, context.timeline, msg);
                }
            }
            PanelsMsg::Storyboard(msg) => {
                self.storyboard.iter_mut().for_each(|dialog| dialog.handle_message(msg, context.run.on));
            }
            PanelsMsg::Grades(msg) => self.handle_grades_message(msg, context.run.on),
            PanelsMsg::Embedding(msg) => self.embedding.handle_message(msg),
            PanelsMsg::Palette(msg) => {
                self.palette.handle_message(context.run, context.timeline, msg);
                context.safety.after_change(context.run);
            }
        }
        Response::Changed
    }

    fn handle_grades_message(&mut self, msg: &GradesMsg, on: &Callback<Msg>) {
        if let GradesMsg::Open(table) = msg {
            let (learning, table) = (&self.lessons.learning, table.take());
            self.grades = table
                .zip(learning.assignment())
                .map(|(table, assignment)| GradesDialog::new(table, assignment, learning.title()));
            on.emit(match self.grades {
                Some(_) => Msg::Dialog(Some(Dialog::Grades)),
                None => ImportMsg::Notice(raftglass_text::share::grading::NO_TASK.to_string()).into(),
            });
        }
        if let Some(dialog) = &mut self.grades {
            dialog.handle_message(msg, on);
        }
    }

    /// Opens the counterexample that the Rules panel has found, if the user wants to watch it.
    fn watch_counterexample(&mut self, run: &RunState) {
        if let Some((script, breach)) = self.panels.rules.take_script() {
            let start = rules_run_start(script, breach, run.session.run().cloned());
            let shows_panel = !self.panels.rules.is_exercise();
            run.on.emit(ScriptStart { shows_panel, ..start }.into());
        }
    }

    fn refresh(&mut self, context: &mut PanelContext) {
        self.lessons.refresh(context);
        let (player, session) = (self.lessons.learning.player.as_ref(), &context.run.session);
        self.panels.script.update_progress(player, session.now());
        self.panels.rules.follow_player(player, session.has_new_violations());
        self.lessons.refresh_stage(context);
        // Hidden panels skip their work.
        let (layout, shows_panels) = (*context.run.layout, *context.run.panels_open);
        self.panels.each(|panel, state| state.refresh(context, shows_panels && layout.in_sight(panel)));
        self.share.refresh(context.run, &mut self.lessons.learning);
        self.palette.refresh(context.run);
    }

    fn prepare_dialog(
        &mut self,
        PanelContext { run, timeline, .. }: &mut PanelContext,
        dialog: Option<Dialog>,
    ) {
        let learning = &self.lessons.learning;
        let task = dialog.and_then(|_| storyboard::offered_script(learning));
        self.share.has_storyboard = task.is_some();
        self.grades.take_if(|_| dialog != Some(Dialog::Grades));
        if dialog == Some(Dialog::Share) {
            (self.share.title, self.share.can_grade) = (learning.title(), learning.assignment().is_some());
            self.share.is_exercise = self.lessons.card.keys(learning).hides_cluster();
            self.share.begin(
                run,
                &timeline.branch_heads(run.session),
                learning.script(),
                learning.page_content(),
            );
        } else {
            self.share.close();
        }
        self.embedding.open(run, learning.script_source(), dialog == Some(Dialog::Embed));
        self.picture = (dialog == Some(Dialog::Picture)).then(|| {
            let view = match (self.lessons.board.plan(), learning.scene().and(learning.lines())) {
                (Some(plan), _) => ScriptView::Logs(plan),
                (None, lines) => ScriptView::of(lines.unwrap_or_default()),
            };
            PictureDialog::new(run, learning.scene(), view, task.is_some())
        });
        self.palette.open(run, dialog == Some(Dialog::Palette), task.is_some());
        self.storyboard = task
            .filter(|_| dialog == Some(Dialog::Storyboard))
            .map(|task| StoryboardDialog::new(task, run.on));
    }
}
