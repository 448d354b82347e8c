//! The script panel's state and view: a tab for the run's record (its setup and actions), and one for the
//! editor or the playing script.

mod draft;
mod editor;
mod examples;
mod listing;

use crate::page::common::message::Msg;
use crate::page::common::message::exits::can_leave;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::panels::{ScriptMsg, ScriptTab};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::on_click;
use crate::page::panels::panel::{PanelContext, PanelState};
use editor::Editor;
use listing::{Listing, Source};
use raftglass_script::script::{PlayerState, Script};
use raftglass_sim::{Actions, Micros, Setup, World};
use raftglass_text::panels::scripts as text;
use raftglass_text::{Label, language};
use raftglass_view::learn::player::{Player, PlayerView};
use raftglass_view::learn::script_start::ScriptStart;
use std::rc::Rc;
use yew::{Callback, Html, html};

pub struct ScriptPanel {
    active_tab: ScriptTab,
    /// The script that is playing, or has played.
    played: Option<PlayerView>,
    /// Whether the editor is shown instead of the played script.
    editing: bool,
    /// Line on which the editor places its cursor (1-based).
    line: Option<usize>,
    record: Option<(Rc<Setup>, Actions)>,
}

impl ScriptPanel {
    pub fn show_script(&mut self) {
        self.active_tab = ScriptTab::Script;
    }

    /// Updates the progress shown for the playing script.
    pub fn update_progress(&mut self, player: Option<&Player>, now: Micros) {
        self.played = player.map(|player| player.view(now));
    }

    pub fn handle_message(&mut self, context: &mut PanelContext, msg: &ScriptMsg) {
        let run = &mut *context.run;
        match msg {
            ScriptMsg::Show(tab) => {
                self.active_tab = *tab;
                // A script that is still playing replaces the editor again.
                self.editing &= self.played.as_ref().is_none_or(PlayerView::is_over);
            }
            ScriptMsg::EditRecord => {
                let script = Script::of(run.session.world().record());
                draft::show(&script.to_string());
                (self.active_tab, self.editing, self.line) = (ScriptTab::Script, true, None);
            }
            ScriptMsg::Edit => {
                // The script may not come from the editor, such as one that *Rules* has found.
                if let Some(PlayerView { lines, .. }) = &self.played
                    && !Script::parse(&draft::text()).is_ok_and(|typed| typed.lines == **lines)
                {
                    draft::show(&Script { lines: lines.to_vec() }.to_string());
                }
                self.editing = true;
                self.line = self.played.as_ref().map(|played| played.line + 1);
            }
            ScriptMsg::Run { script, mode } => {
                let previous_run = run.session.run().cloned();
                let start =
                    ScriptStart { play_mode: *mode, ..ScriptStart::new(script.clone(), previous_run) };
                run.on.emit(start.into());
            }
        }
    }
}

impl PanelState for ScriptPanel {
    fn new(_: &World) -> ScriptPanel {
        // Loads the draft now, before another frame in this tab can store its own.
        draft::text();
        ScriptPanel { active_tab: ScriptTab::Record, played: None, editing: false, line: None, record: None }
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        if !visible {
            return;
        }
        let world = context.run.session.world();
        let actions = world.record().actions();
        match &mut self.record {
            Some((_, cached)) if cached.first_difference(actions).is_none() => {}
            Some((_, cached)) => *cached = actions.clone(),
            None => self.record = Some((Rc::new(world.setup().clone()), actions.clone())),
        }
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let tab = |label: Label, tab: ScriptTab| {
            html! {
                <button type="button" aria-pressed={(tab == self.active_tab).to_string()}
                    onclick={on_click(on, ScriptMsg::Show(tab).into())}>{ label }</button>
            }
        };
        let content = match (self.active_tab, &self.played) {
            (ScriptTab::Record, _) => record_view(self, on),
            (ScriptTab::Script, Some(played)) if !self.editing => player_view(played, on),
            // The editor would start another run.
            (ScriptTab::Script, _) if !can_leave() => record_view(self, on),
            (ScriptTab::Script, _) => {
                html! { <Editor line={self.line} language={language()} on={on.clone()} /> }
            }
        };
        html! {
            <section class="panel script">
                <div class="views" role="group" aria-label={text::SCRIPT_VIEWS}>
                    { tab(text::RECORD, ScriptTab::Record) }
                    { tab(text::SCRIPT, ScriptTab::Script) }
                </div>
                { content }
            </section>
        }
    }
}

fn record_view(panel: &ScriptPanel, on: &Callback<Msg>) -> Html {
    let Some((setup, actions)) = &panel.record else { return Html::default() };
    let lines = text::lines(actions.len() + 1);
    html! {
        <>
            <div class="bar">
                <p class="hint">{ lines }</p>
                { with_tooltip(text::EDIT_RECORD, text::EDIT_RECORD_EXPLAINED, ScriptMsg::EditRecord.into()).view(on) }
            </div>
            <p class="hint">{ text::RECORD_ABOUT }</p>
            <Listing source={Source::Record(setup.clone(), actions.clone())} label={text::RECORD_LINES.as_str()} />
        </>
    }
}

fn player_view(played: &PlayerView, on: &Callback<Msg>) -> Html {
    let PlayerView { lines, line, state, expectations: met, .. } = played;
    let (finished, failed) = (played.is_over(), matches!(state, PlayerState::Failed(_)));
    let current = (*state != PlayerState::Done).then_some(*line);
    let done = if *state == PlayerState::Done { lines.len() } else { *line };
    // A lesson's later lines would give away the answer.
    let shown = if played.hides_later_lines && !finished { lines.len().min(line + 1) } else { lines.len() };
    html! {
        <>
            <div class="bar">
                if finished {
                    { with_tooltip(text::EDIT, text::EDIT_EXPLAINED, ScriptMsg::Edit.into()).view(on) }
                } else {
                    { Button::new(text::NEXT_LINE, TaskMsg::NextLine.into()).view(on) }
                    { with_tooltip(text::STOP, text::STOP_EXPLAINED, TaskMsg::Stop.into()).view(on) }
                }
                if played.has_previous_run {
                    { with_tooltip(text::RUN_BEFORE, text::RUN_BEFORE_EXPLAINED, TaskMsg::OpenPreviousRun.into()).view(on) }
                }
            </div>
            <progress max={lines.len().to_string()} value={done.to_string()}
                aria-label={text::PROGRESS} />
            <p class="hint standing">
                <span>{ text::script_progress(*line, lines.len()) }</span>
                <span>{ text::met(*met) }</span>
            </p>
            <div class="card-place" aria-live="polite">{ result_card(played) }</div>
            <Listing source={Source::Script(lines.clone(), shown)} label={text::SCRIPT_LINES.as_str()} {current} {failed} />
        </>
    }
}

fn with_tooltip(label: Label, tooltip: Label, msg: Msg) -> Button {
    Button { tooltip: tooltip.as_str(), ..Button::new(label, msg) }
}

/// Renders the script's result, unless the card above the cluster shows it.
fn result_card(played: &PlayerView) -> Html {
    match played.state {
        PlayerState::AtViolation if !played.stopped => {
            html! { <p class="card bad">{ text::SCRIPT_BROKEN }</p> }
        }
        PlayerState::Done => {
            html! { <p class="card good">{ text::script_done(played.expectations, played.end) }</p> }
        }
        _ => Html::default(),
    }
}
