//! The replicated service on the ring: values, clients and the sides of a partition.

use super::reason::Subjects;
use super::ring::view_box;
use crate::page::common::widgets::memoized_component::{Part, part};
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::ServerSet;
use raftglass_sim::{Origin, World};
use raftglass_text::stage::{disk, service as text};
use raftglass_view::common::shape::Shape;
use raftglass_view::common::views::KvView;
use raftglass_view::stage::geometry::Ring;
use raftglass_view::stage::service::{
    DEFAULT_KEY, Drawing, Parts, ServiceView, ValueState, ValueView, WrongAnswerView, current_wrong_answer,
};
use std::rc::Rc;
use std::slice;
use yew::{Html, html};

#[derive(Default)]
pub struct Service {
    view: Option<Rc<ServiceView>>,
    /// The first pairs of each server, for screen readers.
    summaries: Rc<[Rc<str>]>,
    wrong_answer: Option<WrongAnswerView>,
}

impl Service {
    pub fn refresh(&mut self, world: &World, parts: Parts) {
        self.show(ServiceView::of(world, parts), world);
        self.wrong_answer = current_wrong_answer(world).map(|wrong| WrongAnswerView::new(wrong, world));
    }

    pub fn refresh_values(&mut self, world: &World) {
        if let Some(mut view) = self.view.as_deref().cloned() {
            view.refresh_values(world);
            self.show(view, world);
        }
    }

    fn show(&mut self, view: ServiceView, world: &World) {
        self.summaries = world.servers().map(|server| KvView::summary(server.kv()).into()).collect();
        self.view = Some(Rc::new(view));
    }

    pub fn wrong_answer(&self) -> Option<&WrongAnswerView> {
        self.wrong_answer.as_ref()
    }

    /// Returns the key whose values are shown.
    pub fn key(&self) -> &str {
        self.view.as_ref().map_or(DEFAULT_KEY, |view| &view.key)
    }

    pub fn repeats_status(&self, origin: Origin, world: &World, ring: &Ring) -> bool {
        self.view.as_ref().is_some_and(|view| view.repeats_status(origin, world, ring))
    }

    /// Renders the service, with the narration's marks.
    pub fn view(&self, ring: &Rc<Ring>, marked: Option<&Subjects>) -> Html {
        let mut reason = (marked.and_then(|marked| marked.reason.as_ref()))
            .map(|reason| reason.ring_marks(ring, ServerSet::up_to(ring.servers.len() as u8)))
            .unwrap_or_default();
        let Some(view) = self.view.clone() else { return Html::default() };
        let mut drawn = view.clone();
        if let Some(beat) = marked.and_then(|marked| marked.beat.as_ref()) {
            beat.retell(&mut Rc::make_mut(&mut drawn).values);
            reason.extend(beat.ring_marks(ring));
        }
        html! {
            <>
                if !ring.is_column() {
                    { part(Picture { view: drawn, ring: ring.clone(), reason }) }
                }
                { part(Description { view, summaries: self.summaries.clone() }) }
            </>
        }
    }
}

#[derive(PartialEq)]
struct Picture {
    view: Rc<ServiceView>,
    ring: Rc<Ring>,
    reason: Vec<Shape>,
}

impl Part for Picture {
    fn view(&self) -> Html {
        let Drawing { tints, values, labels, clients, has_note, .. } = Drawing::new(&self.view, &self.ring);
        // A client keeps its element, so that it moves to its next server.
        let client =
            |(key, shape): &(String, _)| html! { <g key={&**key}>{ shapes(slice::from_ref(shape)) }</g> };
        html! {
            <>
                if self.ring.heading > 0.0 && !has_note {
                    <p class="heading">
                        <b>{ disk::IN_MEMORY }</b><span>{ disk::ERASED }</span>
                    </p>
                }
                if !tints.is_empty() {
                    <svg class="side-tints" viewBox={view_box(&self.ring)} aria-hidden="true">{ shapes(&tints) }</svg>
                }
                <svg class="service" viewBox={view_box(&self.ring)} aria-hidden="true">
                    <g class="operands">{ shapes(&self.reason) }</g>
                    <g>{ shapes(&values) }</g>
                    <g>{ for clients.iter().map(client) }</g>
                    <g>{ shapes(&labels) }</g>
                </svg>
            </>
        }
    }
}

/// The text that screen readers get instead of the picture.
#[derive(PartialEq)]
struct Description {
    view: Rc<ServiceView>,
    summaries: Rc<[Rc<str>]>,
}

impl Part for Description {
    fn view(&self) -> Html {
        let value = |(value, summary): (&ValueView, &Rc<str>)| {
            html! {
                <li>
                    { format!("{}: ", value.server) }<span class="log-state">{ &**summary }</span>
                    if value.state == ValueState::Old {
                        { format!(" ({}: {})", text::OLD, value.label) }
                    }
                </li>
            }
        };
        let lines = self.view.description();
        html! {
            if !(self.view.values.is_empty() && lines.is_empty()) {
                <ul class="unseen" aria-label={text::SERVICE}>
                    { for self.view.values.iter().zip(self.summaries.iter()).map(value) }
                    { for lines.into_iter().map(|line| html! { <li>{ line }</li> }) }
                </ul>
            }
        }
    }
}
