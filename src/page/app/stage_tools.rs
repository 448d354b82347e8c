//! The tools of the stage: the service, the timeline, cards, menus, partitions and presenter mode.

use super::tools::{RunEvent, Slot, Status, Tools};
use crate::page::common::browser;
use crate::page::common::dom::double_click;
use crate::page::common::message::panels::InvariantsMsg;
use crate::page::common::message::tools::PresenterMsg;
use crate::page::common::message::{Msg, Selection, StageMsg, ToolMsg};
use crate::page::common::tool_response::Response;
use crate::page::embedding::presenter::Presenter;
use crate::page::panels::dock::sizes::docks_are_beside_stage;
use crate::page::panels::network::NetworkPanel;
use crate::page::panels::panel::{PanelContext, PanelState as _};
use crate::page::panels::safety::{self, ViolationHighlight};
use crate::page::share::{links_and_files, run_cleanup};
use crate::page::stage::annotations::Annotations;
use crate::page::stage::announcements::LiveRegion;
use crate::page::stage::card::{self, SelectionCard};
use crate::page::stage::effects::Effects;
use crate::page::stage::menu::Menus;
use crate::page::stage::ring::Overlay;
use crate::page::stage::service::Service;
use gloo_events::EventListener;
use raftglass_embed::Panel;
use raftglass_script::script::Script;
use raftglass_sim::{Micros, Origin, World};
use raftglass_view::common::keys::Command;
use raftglass_view::learn::prompt::PromptedAction;
use raftglass_view::learn::scene::Scene;
use raftglass_view::stage::geometry::Ring;
use raftglass_view::stage::service::Parts;
use std::mem;
use std::rc::Rc;
use yew::{Callback, Html, html};

pub struct StageTools {
    /// The state of the Network panel, which also draws the links and partitions on the stage.
    pub network: NetworkPanel,
    pub presenter: Presenter,
    menus: Menus,
    card: SelectionCard,
    service: Service,
    annotations: Annotations,
    effects: Effects,
    violation: ViolationHighlight,
    pub live_region: LiveRegion,
    _double_click_guard: Option<[EventListener; 2]>,
}

/// Takes back the restart that reopening the run has caused, and shows the time `past`, if there is one.
pub fn discard_restart(PanelContext { run, timeline, .. }: &mut PanelContext, past: Option<Micros>) {
    timeline.discard_restart(run);
    if let Some(time) = past {
        timeline.seek_to_time(run, time);
    }
}

pub fn create(PanelContext { run, timeline, .. }: &mut PanelContext) -> Box<dyn Tools> {
    timeline.start_tracks(run);
    run.session.run().into_iter().for_each(run_cleanup::delete_disposable);
    Box::new(StageTools {
        network: NetworkPanel::new(run.session.world()),
        presenter: Presenter::new(run),
        menus: Menus::new(run.on),
        card: SelectionCard::default(),
        service: Service::default(),
        annotations: Annotations::default(),
        effects: Effects::default(),
        violation: ViolationHighlight::default(),
        live_region: LiveRegion::default(),
        _double_click_guard: double_click::guard(),
    })
}

impl Tools for StageTools {
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> Response {
        let PanelContext { run, timeline, safety } = context;
        match event {
            RunEvent::BeforeFrame(elapsed_ms) => {
                return Response::handled_if(self.presenter.advance(run, timeline, elapsed_ms));
            }
            RunEvent::AfterFrame(elapsed_ms) => {
                timeline.update_journal(run.session);
                self.live_region.advance(elapsed_ms);
                if run.session.world().is_too_large() && mem::take(&mut run.playback.playing) {
                    run.notice(raftglass_text::cli::too_many_bytes());
                }
            }
            RunEvent::Key(Command::Present) => {
                self.presenter.handle_message(run, timeline, false, PresenterMsg::Toggle);
                return Response::Handled;
            }
            RunEvent::Key(command) => timeline.handle_key(run, command),
            RunEvent::IntroductionEnded => self.annotations.end_introduction(run),
            RunEvent::Escape => {
                return Response::handled_if(self.network.cancel_drawing() || self.presenter.leave());
            }
            RunEvent::Message(ToolMsg::Stage(msg)) => return self.handle_message(context, msg),
            RunEvent::Changed => self.refresh(context, None, false),
            RunEvent::Applied => self.service.refresh_values(run.session.world()),
            RunEvent::Narrated(sentence) => {
                self.live_region.refresh(run, timeline.past(run.session).journal, sentence)
            }
            RunEvent::Paint => {
                timeline.paint(run);
                self.card.move_focus();
                self.effects.show(run);
                self.violation.paint(safety);
            }
            RunEvent::LanguageChanged => timeline.retranslate(),
            RunEvent::Reload => return reload_with_link(context, None),
            _ => {}
        }
        Response::Proceed
    }

    fn status(&self) -> Status<'_> {
        Status {
            shown_key: Some(self.service.key()),
            wrong_answer: self.service.wrong_answer().map(|wrong| &wrong.sentence),
            has_card: self.card.is_open(),
            ..Status::default()
        }
    }

    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html {
        self.view_with_scene(slot, None, None, on)
    }

    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay {
        self.network.overlay(ring, selection, on)
    }

    fn repeats_status(&self, origin: Origin, world: &World, ring: &Ring) -> bool {
        self.service.repeats_status(origin, world, ring)
    }
}

impl StageTools {
    pub fn view_with_scene(
        &self,
        slot: Slot,
        scene: Option<&Scene>,
        prompted: Option<&PromptedAction>,
        on: &Callback<Msg>,
    ) -> Html {
        match slot {
            Slot::Timeline(timeline) => timeline.view(on),
            Slot::TimelineNotice(timeline) => timeline.banner(on),
            Slot::Violation(safety) => safety::banner(safety, on),
            Slot::Selection => {
                self.card.view(scene.is_some_and(|scene| scene.forbidden.is_some()), prompted, on)
            }
            Slot::Reason(cards) => card::reason(cards, on),
            Slot::WrongAnswer => self
                .service
                .wrong_answer()
                .map(|wrong| card::wrong_answer::view(wrong, on))
                .unwrap_or_default(),
            Slot::OnStage(ring, marks) => html! {
                <>
                    { self.service.view(ring, marks.map(|marks| &marks.subjects)) }
                    { self.annotations.view(ring, scene, prompted, marks.and_then(|marks| marks.subjects.pointed)) }
                </>
            },
            Slot::TopLayer => html! {
                <>
                    { self.presenter.view(on) }
                    { self.menus.view(on) }
                    { self.live_region.view() }
                </>
            },
            _ => Html::default(),
        }
    }

    pub fn handle_message(&mut self, context: &mut PanelContext, msg: &StageMsg) -> Response {
        let PanelContext { run, timeline, safety } = context;
        match msg {
            StageMsg::Invariants(InvariantsMsg::Continue) => {
                safety.before_advance(run);
                run.playback.playing = true;
            }
            StageMsg::Timeline(msg) => timeline.handle_message(run, msg),
            StageMsg::Gesture(gesture) => self.network.handle_gesture(run, gesture),
            StageMsg::Presenter(msg) => self.presenter.handle_message(run, timeline, false, *msg),
            StageMsg::Menu(msg) => self.menus.handle_message(run, msg),
        }
        Response::Changed
    }

    /// Updates the view models. With `omits_staging`, the actions that set up a lesson are not announced.
    pub fn refresh(&mut self, context: &mut PanelContext, scene: Option<&Scene>, omits_staging: bool) {
        self.network.refresh(context, true);
        let PanelContext { run, timeline, .. } = context;
        timeline.update_view_models(run);
        self.menus.refresh(run);
        // The Details panel contains the card.
        let has_details = *run.panels_open && run.layout.in_sight(Panel::Details) && docks_are_beside_stage();
        self.card.refresh(run, if has_details { Selection::Nothing } else { *run.selection });
        self.annotations.refresh(run);
        self.live_region.omits_staging = omits_staging;
        let parts = match scene {
            None => Parts::ALL,
            Some(scene) if *run.panels_open => {
                Parts { hides_conclusions: scene.service.hides_conclusions, ..Parts::USED }
            }
            Some(scene) => scene.service.clone(),
        };
        self.service.refresh(run.session.world(), parts);
    }
}

/// Reloads the page with the run in its URL. An outdated page needs this, and cannot load more
/// code for it.
pub fn reload_with_link(
    PanelContext { run, timeline, .. }: &mut PanelContext,
    script: Option<&Script>,
) -> Response {
    browser::reload(
        links_and_files::link_fragment(run, &timeline.branch_heads(run.session), script).as_deref(),
    );
    Response::Handled
}
