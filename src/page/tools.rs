//! The tools of a run: panels, dialogs, scripts and the host page. They are loaded after the first picture.

mod embedding;
mod first_things;
mod host;
mod in_sight;
mod menu;
mod palette;
mod picture;
mod presenter;
mod share;
mod spoken;
pub mod toolbox;

pub use host::{closed, complain};
pub use share::restore_shared_view;

use crate::page::message::{Dialog, Msg, Selection, ToolMsg};
use crate::page::panels::panel::PanelContext;
use crate::page::safety_stop::SafetyStop;
use crate::page::stage::ring::Overlay;
use crate::page::timeline::Timeline;
use raftglass_embed::Panel;
use raftglass_sim::HappeningKind;
use raftglass_view::kit::geometry::Ring;
use raftglass_view::kit::keys::Command;
use std::rc::Rc;
use yew::{Callback, Html};

/// Keeps the code of the [`toolbox`] out of the first program: a direct call would bring it along.
pub trait Tools {
    /// Returns the answer that [`RunEvent`] describes, else `false`.
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> bool;

    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html;

    /// The links and the partition line on the stage.
    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay;
}

#[derive(Clone, Copy)]
pub enum RunEvent<'a> {
    /// So many milliseconds are about to pass. `true` if a script, the presenter or the host page has let them pass.
    BeforeFrame(f64),
    AfterFrame(f64),
    /// The run is about to go to its next event. `true` if a script has taken that step.
    BeforeStep,
    /// `true` if a script waits for its reader.
    AfterStep,
    /// The command line has a text that is no client's command. `true` if the palette knows it.
    Typed(&'a str),
    /// `true` if a tool has taken the key.
    Key(Command),
    /// `true` if a mode has ended.
    Escape,
    /// `true` if the page has to be drawn again.
    Message(&'a ToolMsg),
    /// The world may have changed.
    Changed,
    /// An animation frame without a render.
    Paint,
    LanguageChanged,
    /// A dialog opens, or none is open.
    Dialog(Option<Dialog>),
    /// The page is to be loaded again, and the run is not saved. `true` if that is done, with the run as a link.
    Reload,
}

/// A place on the page that the tools fill.
#[derive(Clone, Copy)]
pub enum Slot<'a> {
    Panel(Panel),
    Dialog(Dialog),
    Timeline(&'a Timeline),
    /// Above the cluster: a violation, a shared run, the past, the card of a lesson.
    Banner(&'a Timeline, &'a SafetyStop),
    /// The rule behind a decision.
    Reason(&'a HappeningKind),
    /// The first things to try.
    Invitation,
    /// Over the whole page: context menu and presenter.
    Layer,
}

/// Lets so many milliseconds pass; a violated safety property stops the run.
pub fn advance(
    context: &mut PanelContext,
    passed: f64,
    mut notify: impl FnMut(&mut PanelContext, RunEvent) -> bool,
) {
    context.safety.before_time(context.run);
    if !notify(context, RunEvent::BeforeFrame(passed)) {
        context.timeline.advance(context.run, passed, false);
    }
    context.safety.after_change(context.run);
    notify(context, RunEvent::AfterFrame(passed));
}

/// Goes to the next event; `false` if the run stops there.
pub fn step(context: &mut PanelContext, mut notify: impl FnMut(&mut PanelContext, RunEvent) -> bool) -> bool {
    context.safety.before_time(context.run);
    if !notify(context, RunEvent::BeforeStep) {
        context.timeline.step(context.run);
    }
    context.safety.after_change(context.run);
    !context.run.session.has_new_violations() && !notify(context, RunEvent::AfterStep)
}
