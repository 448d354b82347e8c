//! The selected event of a test: timeline, message diagram, event list, and the ring and logs just before it.

use super::lanes;
use crate::page::message::arrivals::TraceMsg;
use crate::page::message::{Msg, Selection};
use crate::page::panels::logs::Logs;
use crate::page::stage::ring::Stage;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::part::{on_click, on_event, part};
use raftglass_raft::ServerId;
use raftglass_text::{self as text, Sentence, traces as words};
use raftglass_trace::{Event, Judgement, Note, ServerState, Test, Trace, Verdict};
use raftglass_view::kit::geometry::{Point, Ring};
use raftglass_view::kit::names::Names;
use raftglass_view::shell::trace::{Moment, TestTimeline, is_listed, message_fields};
use std::ops::Range;
use std::rc::Rc;
use yew::{Callback, Html, NodeRef, classes, html};

/// How many events are listed before the selected one, and after it.
const ROWS: (usize, usize) = (7, 9);
/// For how many events before it and after it the servers' states are computed at once.
const CACHED: (usize, usize) = (20, 60);
/// The size of the ring's `viewBox`.
const STAGE: (f64, f64) = (520.0, 300.0);

pub struct MomentView {
    pub event: usize,
    /// Only the events of this server are listed.
    pub filter: Option<ServerId>,
    /// The events for which `states` has the servers' states.
    cached: Range<usize>,
    states: Vec<Vec<ServerState>>,
    stage: NodeRef,
    pub timeline: Rc<TestTimeline>,
}

impl MomentView {
    pub fn new(test: &Test, judgement: &Judgement, notes: Vec<Note>, event: usize) -> MomentView {
        let timeline = Rc::new(TestTimeline::new(test, judgement, notes));
        let stage = NodeRef::default();
        let mut view = MomentView { event, filter: None, cached: 0..0, states: Vec::new(), stage, timeline };
        view.select(test, event);
        view
    }

    pub fn select(&mut self, test: &Test, event: usize) {
        self.event = event;
        if !self.cached.contains(&event) {
            let end = event.saturating_add(CACHED.1).min(test.events.len());
            self.cached = event.saturating_sub(CACHED.0)..end;
            self.states = test.states_before(self.cached.clone());
        }
    }

    /// The next listed event, or the previous one.
    pub fn neighbour(&self, test: &Test, later: bool) -> Option<usize> {
        if later { self.after(test).next() } else { self.before(test).next() }
    }

    fn before<'a>(&'a self, test: &'a Test) -> impl Iterator<Item = usize> + 'a {
        (0..self.event).rev().filter(|number| self.lists(test, *number))
    }

    fn after<'a>(&'a self, test: &'a Test) -> impl Iterator<Item = usize> + 'a {
        (self.event + 1..test.events.len()).filter(|number| self.lists(test, *number))
    }

    fn lists(&self, test: &Test, number: usize) -> bool {
        test.events.get(number).is_some_and(|event| is_listed(event, self.filter))
    }

    /// `names` and `trace` must give the servers the same names.
    pub fn view(
        &self,
        trace: &Trace,
        names: &Names,
        test: &Test,
        judgement: &Judgement,
        on: &Callback<Msg>,
    ) -> Html {
        let Some(event) = test.events.get(self.event) else { return Html::default() };
        let labels = |tester| lanes::names(trace, &self.timeline, tester);
        let place = self.timeline.millis(test, self.event);
        let notes = self.timeline.notes_at(test, self.event);
        html! {
            <div class="around">
                <section class="around-test" aria-label={words::WHOLE_TEST}>
                    <h3>{ words::WHOLE_TEST }</h3>
                    <lanes::Timeline timeline={self.timeline.clone()} names={labels(self.timeline.has_notes())} {place} on={on.clone()} />
                    if !notes.is_empty() {
                        <p class="hint">{ words::tester_notes(&notes.join("; ")) }</p>
                    }
                </section>
                <section class="around-lanes" aria-label={words::MESSAGES}>
                    if let Some(diagram) = self.timeline.messages(test, judgement, self.event) {
                        { lanes::messages(diagram, labels(false), on) }
                    }
                    { lanes::legend() }
                </section>
                { self.list(trace, test, judgement, on) }
                { self.servers(trace, names, test, event, on) }
            </div>
        }
    }

    fn list(&self, trace: &Trace, test: &Test, judgement: &Judgement, on: &Callback<Msg>) -> Html {
        let mut numbers: Vec<usize> = self.before(test).take(ROWS.0).collect();
        numbers.reverse();
        numbers.extend([self.event].into_iter().chain(self.after(test).take(ROWS.1)));
        let step = |word, event: Option<usize>| Button {
            enabled: event.is_some(),
            ..Button::new(word, TraceMsg::SelectEvent(event.unwrap_or(self.event)).into())
        };
        let mut later = judgement.verdicts.iter().enumerate().skip(self.event + 1);
        let next_wrong = later.find(|(_, verdict)| is_wrong(verdict)).map(|(number, _)| number);
        let first = judgement.first.filter(|first| *first != self.event);
        html! {
            <section class="around-list" aria-label={words::WHAT_HAPPENED}>
                <h3>{ words::WHAT_HAPPENED }</h3>
                <div class="around-steps">
                    { step(words::EARLIER, self.neighbour(test, false)).view(on) }
                    { step(words::LATER, self.neighbour(test, true)).view(on) }
                    if judgement.first.is_some() {
                        { step(words::TO_FIRST_WRONG, first).view(on) }
                        { step(words::NEXT_WRONG, next_wrong).view(on) }
                    }
                </div>
                <ol>{ for numbers.into_iter().filter_map(|number| self.row(trace, test, judgement, number, on)) }</ol>
            </section>
        }
    }

    fn row(
        &self,
        trace: &Trace,
        test: &Test,
        judgement: &Judgement,
        number: usize,
        on: &Callback<Msg>,
    ) -> Option<Html> {
        let event = test.events.get(number)?;
        let since = event.time.saturating_sub(test.events.first()?.time);
        let (sentence, outcome) = words::event(trace, event);
        let here = number == self.event;
        let verdict = judgement.verdicts.get(number)?;
        let wrong = is_wrong(verdict).then_some("is-wrong");
        Some(html! {
            <li key={number}>
                <button type="button" class={classes!(wrong)} aria-current={here.then_some("true")}
                    onclick={on_click(on, TraceMsg::SelectEvent(number).into())}>
                    <time>{ text::seconds(since) }</time>
                    <span>
                        { sentence }
                        if let Some(outcome) = outcome {
                            { ": " }<b>{ outcome }</b>
                        }
                        if let Some(fields) = message_fields(event).filter(|_| here) {
                            <small>{ fields }</small>
                        }
                        { verdict_label(trace, verdict, here) }
                    </span>
                    <small>{ event.line }</small>
                </button>
            </li>
        })
    }

    fn servers(&self, trace: &Trace, names: &Names, test: &Test, event: &Event, on: &Callback<Msg>) -> Html {
        let states = self.event.checked_sub(self.cached.start).and_then(|place| self.states.get(place));
        let Some(states) = states else { return Html::default() };
        let moment = Moment::before(test, self.event, states);
        let ring = Rc::new(Ring::new(moment.servers.len(), STAGE.0, STAGE.1));
        let on = servers_only(on);
        let stage = Stage {
            place: self.stage.clone(),
            ring: ring.clone(),
            servers: moment.servers.clone(),
            selected: self.filter,
            quorum: None,
            overlay: None,
            corner: Html::default(),
            names: names.clone(),
            on: on.clone(),
        };
        html! {
            <section class="around-servers" aria-label={words::servers_before(event.line)}>
                <h3>{ words::servers_before(event.line) }</h3>
                <div class="around-ring">{ part(stage) }{ arrow(&ring, &moment, event) }</div>
                <Logs logs={moment.logs.clone()} states={Rc::default()} servers={moment.servers.clone()}
                    selected={self.filter} quorum={None} room={None} at={moment.compared} language={text::language()} names={names.clone()} {on} />
                if !moment.may_have_more.is_empty() {
                    <p class="hint">{ words::may_have_more(trace, moment.may_have_more) }</p>
                }
            </section>
        }
    }
}

fn is_wrong(verdict: &Verdict) -> bool {
    matches!(verdict, Verdict::Wrong(_) | Verdict::Follows(_))
}

/// `here` is set for the selected row.
fn verdict_label(trace: &Trace, verdict: &Verdict, here: bool) -> Html {
    match verdict {
        Verdict::Unsure => html! { <i>{ words::CANNOT_TELL }</i> },
        Verdict::Wrong(_) if !here => html! { <i>{ words::WRONG }</i> },
        Verdict::Follows(fault) if here => {
            let Sentence { sentence, section } = words::fault(trace, fault);
            html! { <i>{ sentence }{ " " }{ section }</i> }
        }
        Verdict::Follows(_) => html! { <i>{ words::ALSO_WRONG }</i> },
        Verdict::None | Verdict::Right | Verdict::Wrong(_) => Html::default(),
    }
}

/// A trace is read-only: selecting a server toggles the filter, and all other messages are dropped.
fn servers_only(on: &Callback<Msg>) -> Callback<Msg> {
    on_event(on, |msg| match msg {
        Msg::Select(Selection::Server(server) | Selection::Entry(server, _)) => {
            Some(TraceMsg::ToggleFilter(server))
        }
        _ => None,
    })
}

/// The arrow on the ring from the sender of a call to its receiver.
fn arrow(ring: &Ring, moment: &Moment, event: &Event) -> Html {
    let place = |server: ServerId| {
        let position = moment.servers.iter().position(|view| view.id == server)?;
        ring.servers.get(position).copied()
    };
    let ends = event
        .call()
        .and_then(|call| call.parties())
        .and_then(|(from, to, _)| Some((place(from)?, place(to)?)));
    let Some((from, to)) = ends.filter(|(from, to)| from != to) else { return Html::default() };
    let length = (to.x - from.x).hypot(to.y - from.y);
    let at = |distance: f64| Point {
        x: from.x + (to.x - from.x) * distance / length,
        y: from.y + (to.y - from.y) * distance / length,
    };
    let (begin, end) = (at(ring.radius + 10.0), at(length - ring.radius - 10.0));
    let turn = (to.y - from.y).atan2(to.x - from.x).to_degrees() as i32;
    let px = |length: f64| length.round() as i32;
    html! {
        <svg class="around-asked" viewBox={format!("0 0 {} {}", px(ring.width), px(ring.height))} aria-hidden="true">
            <path d={format!("M{} {}L{} {}", px(begin.x), px(begin.y), px(end.x), px(end.y))} />
            <path d="M0 0-12-6V6Z" transform={format!("translate({} {}) rotate({turn})", px(end.x), px(end.y))} />
        </svg>
    }
}
