//! The network panel's state: partitions, link faults, dials (settings such as latency and loss) and random
//! faults (chaos).

mod chaos;
mod dials;
mod groups;
mod link_drawing;
mod matrix;
mod overlay;

use crate::page::common::message::panels::NetworkMsg;
use crate::page::common::message::timeline::Gesture;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::opening::random_seed;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::part;
use crate::page::panels::panel::{PanelContext, PanelState};
use crate::page::stage::ring::Overlay;
use raftglass_raft::ServerSet;
use raftglass_sim::chaos::{FaultInjector, healing_actions};
use raftglass_sim::{Action, Dials, Micros, World};
use raftglass_view::common::views::{self, LinkState, LinkView};
use raftglass_view::panels::network::knobs::{self, Knob};
use raftglass_view::panels::network::partition::{Groups, Stroke};
use raftglass_view::stage::geometry::Ring;
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, html};

pub struct NetworkPanel {
    model: Rc<NetworkView>,
    stroke: Option<Stroke>,
    /// The servers that the planned partition, which is not applied yet, separates from the others.
    plan: ServerSet,
    /// The slider that is being dragged, and its value.
    preview: Option<(Knob, u64)>,
    /// Error message for the text last typed into a setting's field, if it was rejected.
    input_error: Option<(Knob, AttrValue)>,
    chaos: Option<FaultInjector>,
    chaos_seed: u64,
    /// The virtual time at the last update, to detect a seek backwards.
    last_time: Micros,
}

/// The panel's view model.
#[derive(PartialEq)]
struct NetworkView {
    members: ServerSet,
    links: Rc<[LinkView]>,
    groups: Groups,
    /// The servers that are cut off from all others.
    cut_off: ServerSet,
    has_leader: bool,
    dials: Dials,
    initial_dials: Dials,
    can_heal: bool,
}

impl NetworkView {
    fn of(world: &World) -> NetworkView {
        NetworkView {
            members: world.members(),
            links: LinkView::all(world).into(),
            groups: Groups::of(world),
            cut_off: views::cut_off(world),
            has_leader: views::newest_leader(world).is_some(),
            dials: world.dials().clone(),
            initial_dials: world.setup().dials.clone(),
            can_heal: !healing_actions(world).is_empty(),
        }
    }

    fn has_faulty_link(&self) -> bool {
        self.links.iter().any(|link| link.there != LinkState::Whole || link.back != LinkState::Whole)
    }
}

impl NetworkPanel {
    /// Advances the run by `elapsed_ms` of real time while injecting random faults. Returns `false`, without
    /// advancing, if random faults are off.
    pub fn advance(&mut self, run: &mut RunState, elapsed_ms: f64) -> bool {
        let Some(chaos) = &mut self.chaos else { return false };
        run.session.advance_with(chaos, elapsed_ms, run.playback.millionths());
        true
    }

    /// Steps to the next event or random fault. Returns `false`, without stepping, if random faults are off.
    pub fn step(&mut self, run: &mut RunState) -> bool {
        let Some(chaos) = &mut self.chaos else { return false };
        run.session.step_with(chaos);
        true
    }

    pub fn handle_message(&mut self, context: &mut PanelContext, msg: &NetworkMsg) {
        let (run, world) = (&*context.run, context.run.session.world());
        let unpartitioned = Groups::whole(world.members());
        self.input_error = None;
        match *msg {
            NetworkMsg::ToggleGroup(server) => {
                if !self.plan.remove(server) {
                    self.plan.insert(server);
                }
            }
            NetworkMsg::Split => {
                partition(run, &unpartitioned.split(std::mem::replace(&mut self.plan, ServerSet::EMPTY)));
            }
            NetworkMsg::IsolateLeader => {
                if let Some((leader, _)) = views::newest_leader(world) {
                    partition(run, &unpartitioned.moved(leader, None));
                }
            }
            NetworkMsg::CycleLink(from, to) => {
                emit_actions(run, LinkState::of(world, from, to).next(from, to))
            }
            NetworkMsg::PreviewDial(knob, value) => self.preview = Some((knob, value)),
            NetworkMsg::SetDial(knob, value) => self.set_dial(run, knob, value),
            NetworkMsg::TypeDial(knob, ref text) => match knob.typed(text, knob.most_beside(world.dials())) {
                Ok(value) => self.set_dial(run, knob, value),
                Err(error) => self.input_error = Some((knob, error.message(knob, text).into())),
            },
            NetworkMsg::ResetDials => {
                let dials = knobs::reset_dials(world.dials(), &world.setup().dials);
                emit_actions(run, dials.into_iter().map(|dial| Action::Turn { dial }).collect());
            }
            NetworkMsg::Chaos(level) => {
                self.chaos = level.map(|level| FaultInjector::new(self.chaos_seed, level, world.now()));
                self.last_time = world.now();
            }
            NetworkMsg::ChaosSeed(seed) => {
                self.chaos_seed = seed;
                self.chaos =
                    self.chaos.as_ref().map(|chaos| FaultInjector::new(seed, chaos.dose(), world.now()));
            }
            NetworkMsg::HealEverything => emit_actions(run, healing_actions(world)),
        }
    }

    fn set_dial(&mut self, run: &RunState, knob: Knob, value: u64) {
        let dials = run.session.world().dials();
        self.preview = None;
        if value != knob.value(dials) {
            emit_actions(run, vec![Action::Turn { dial: knob.turned(dials, value) }]);
        }
    }

    /// Discards the line being drawn and the planned partition. Returns `false` if there
    /// was nothing to cancel.
    pub fn cancel_drawing(&mut self) -> bool {
        let was_active = self.stroke.is_some() || !self.plan.is_empty();
        (self.stroke, self.plan) = (None, ServerSet::EMPTY);
        was_active
    }

    /// Handles a pointer drag across the cluster, which draws a partition or moves a server to another group.
    pub fn handle_gesture(&mut self, run: &RunState, gesture: &Gesture) {
        match gesture {
            Gesture::Begin(ring, at, drags) => self.stroke = Some(Stroke::new(ring.clone(), *at, *drags)),
            Gesture::Move(at) => {
                if let Some(stroke) = &mut self.stroke {
                    stroke.move_to(*at);
                }
            }
            Gesture::End => {
                let Some(stroke) = self.stroke.take() else { return };
                if let Some(groups) = stroke.groups(&self.model.groups) {
                    partition(run, &groups);
                }
            }
            Gesture::Cancel => self.stroke = None,
        }
    }

    /// Returns the links and partitions that this panel draws over the cluster.
    pub fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay {
        let model = &self.model;
        let planned = match &self.stroke {
            Some(stroke) => stroke.groups(&model.groups),
            None => (!self.plan.is_empty()).then(|| Groups::whole(model.members).split(self.plan)),
        };
        Overlay {
            links: Rc::new(link_drawing::Links {
                ring: ring.clone(),
                links: model.links.clone(),
                groups: model.groups.drawn(model.cut_off),
                cut_off: model.cut_off,
                selected: match selection {
                    Selection::Link(one, other) => Some((one, other)),
                    _ => None,
                },
                on: on.clone(),
            }),
            cover: Rc::new(overlay::PartitionOverlay {
                ring: ring.clone(),
                model: model.clone(),
                stroke: self.stroke.clone(),
                planned: planned.filter(|planned| !planned.is_whole() || !model.groups.is_whole()),
            }),
        }
    }
}

impl PanelState for NetworkPanel {
    fn new(world: &World) -> NetworkPanel {
        NetworkPanel {
            model: Rc::new(NetworkView::of(world)),
            stroke: None,
            plan: ServerSet::EMPTY,
            preview: None,
            input_error: None,
            chaos: None,
            chaos_seed: random_seed(),
            last_time: world.now(),
        }
    }

    fn refresh(&mut self, context: &mut PanelContext, _: bool) {
        let world = context.run.session.world();
        // A seek backwards turns chaos off: it would start another branch.
        if world.now() < self.last_time {
            self.chaos = None;
        }
        self.last_time = world.now();
        self.model = Rc::new(NetworkView::of(world));
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let (model, level) = (&self.model, self.chaos.as_ref().map(FaultInjector::dose));
        html! {
            <>
                { part(groups::GroupsPart { model: model.clone(), plan: self.plan, on: on.clone() }) }
                { part(matrix::Matrix { model: model.clone(), on: on.clone() }) }
                { part(dials::DialsPart {
                    model: model.clone(),
                    preview: self.preview,
                    input_error: self.input_error.clone(),
                    on: on.clone(),
                }) }
                { part(chaos::ChaosPart { level, seed: self.chaos_seed, can_heal: model.can_heal, on: on.clone() }) }
            </>
        }
    }
}

/// Sends `actions` to the run, unless there are none.
fn emit_actions(run: &RunState, actions: Vec<Action>) {
    if !actions.is_empty() {
        run.on.emit(Msg::ActAll(actions.into()));
    }
}

/// Partitions the network into `groups`, unless it is already partitioned that way.
fn partition(run: &RunState, groups: &Groups) {
    let world = run.session.world();
    if Groups::of(world) != *groups {
        emit_actions(run, groups.actions(world));
    }
}
