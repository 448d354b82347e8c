//! The selected event of a test: the player, the message diagram and the event list.

use super::lanes;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::TraceMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::on_click;
use crate::page::traces::lane_drawing::lane_names;
use crate::page::traces::player::RunPlayer;
use raftglass_raft::ServerId;
use raftglass_text::{self as text, Numbering, Sentence, traces};
use raftglass_trace::{Judgement, Note, Test, Trace, Verdict};
use raftglass_view::traces::{Playback, TestTimeline, is_listed, message_fields_in};
use std::rc::Rc;
use yew::{Callback, Html, classes, html};

/// Number of events listed before and after the selected one.
const CONTEXT_ROWS: (usize, usize) = (7, 9);

/// The view of one selected event in a trace, with the surrounding events and the servers' states.
pub struct EventView {
    /// The index of the selected event.
    pub event: usize,
    /// Whether an event has been selected. Until then, the player chooses where it opens.
    is_selected: bool,
    /// The event at the center of the message diagram. It does not follow playback, because painting the diagram
    /// takes longer than a frame.
    diagram_event: usize,
    /// The server whose events are listed; `None` lists all.
    pub filter: Option<ServerId>,
    timeline: TestTimeline,
    notes: Rc<[Note]>,
}

impl EventView {
    pub fn new(test: &Test, judgement: &Judgement, notes: Vec<Note>) -> EventView {
        let timeline = TestTimeline::new(test, judgement, notes.clone());
        let event = judgement.first.unwrap_or_default();
        EventView {
            event,
            diagram_event: event,
            is_selected: false,
            filter: None,
            timeline,
            notes: notes.into(),
        }
    }

    pub fn select(&mut self, event: usize) {
        (self.event, self.diagram_event, self.is_selected) = (event, event, true);
    }

    /// Returns the index of the next listed event if `forward` is set, and otherwise of the previous one.
    pub fn neighbour(&self, test: &Test, forward: bool) -> Option<usize> {
        if forward { self.listed_after(test).next() } else { self.listed_before(test).next() }
    }

    fn listed_before<'a>(&'a self, test: &'a Test) -> impl Iterator<Item = usize> + 'a {
        (0..self.event).rev().filter(|index| self.is_visible(test, *index))
    }

    fn listed_after<'a>(&'a self, test: &'a Test) -> impl Iterator<Item = usize> + 'a {
        (self.event + 1..test.events.len()).filter(|index| self.is_visible(test, *index))
    }

    /// Returns whether the event with this index passes the filter.
    fn is_visible(&self, test: &Test, index: usize) -> bool {
        test.events.get(index).is_some_and(|event| is_listed(event, self.filter))
    }

    /// Renders the player for the test with the index `test`. `naming` is the trace that names the servers.
    pub fn view_player(
        &self,
        (trace, test): (&Rc<Trace>, usize),
        naming: &Rc<Trace>,
        judgement: &Rc<Judgement>,
        playback: Option<Rc<Playback>>,
        on: &Callback<Msg>,
    ) -> Html {
        let Some(event) = trace.tests.get(test).and_then(|test| test.events.get(self.event)) else {
            return Html::default();
        };
        let notes = self.timeline.notes_at(&trace.tests[test], self.event);
        html! {
            <div class="around-servers" aria-live="off">
                <h3>{ traces::servers_before(event.line) }</h3>
                <RunPlayer trace={trace.clone()} {test} judgement={judgement.clone()} {playback} names={naming.clone()}
                    notes={self.notes.clone()} event={self.is_selected.then_some(self.event)}
                    on_event={on.reform(|(event, playing)| if playing { TraceMsg::PassEvent(event) } else { TraceMsg::SelectEvent(event) }.into())}
                    on_server={on.reform(|server| TraceMsg::Filter(server).into())} />
                if self.timeline.has_notes() {
                    <p class="hint">{ (!notes.is_empty()).then(|| traces::tester_notes(&notes.join("; "))) }</p>
                }
            </div>
        }
    }

    /// Renders the message diagram and the event list. `naming` is the trace that names the servers.
    pub fn view_events(
        &self,
        naming: &Trace,
        test: &Test,
        judgement: &Judgement,
        on: &Callback<Msg>,
    ) -> Html {
        if test.events.is_empty() {
            return Html::default();
        }
        html! {
            <div class="around" aria-live="off">
                <section class={classes!("around-lanes", (self.diagram_event != self.event).then_some("is-behind"))} aria-label={traces::MESSAGES}>
                    if let Some(diagram) = self.timeline.messages(test, judgement, self.diagram_event) {
                        { lanes::messages(diagram, lane_names(naming, &self.timeline, false), on) }
                    }
                    { lanes::legend() }
                </section>
                { self.view_list(naming, test, judgement, on) }
            </div>
        }
    }

    fn view_list(&self, trace: &Trace, test: &Test, judgement: &Judgement, on: &Callback<Msg>) -> Html {
        let mut indexes: Vec<usize> = self.listed_before(test).take(CONTEXT_ROWS.0).collect();
        indexes.reverse();
        indexes.extend([self.event].into_iter().chain(self.listed_after(test).take(CONTEXT_ROWS.1)));
        let step = |label, event: Option<usize>| Button {
            enabled: event.is_some(),
            ..Button::new(label, TraceMsg::SelectEvent(event.unwrap_or(self.event)).into())
        };
        let next_wrong =
            (self.event + 1..test.events.len()).find(|index| self.timeline.is_error(judgement, *index));
        let first = judgement.first.filter(|first| *first != self.event);
        html! {
            <section class="around-list" aria-label={traces::WHAT_HAPPENED}>
                <h3>{ traces::WHAT_HAPPENED }</h3>
                <div class="around-steps">
                    { step(traces::EARLIER, self.neighbour(test, false)).view(on) }
                    { step(traces::LATER, self.neighbour(test, true)).view(on) }
                    if judgement.first.is_some() {
                        { step(traces::TO_FIRST_WRONG, first).view(on) }
                        { step(traces::NEXT_WRONG, next_wrong).view(on) }
                    }
                </div>
                <ol>{ for indexes.into_iter().filter_map(|index| self.view_row(trace, test, judgement, index, on)) }</ol>
            </section>
        }
    }

    fn view_row(
        &self,
        trace: &Trace,
        test: &Test,
        judgement: &Judgement,
        index: usize,
        on: &Callback<Msg>,
    ) -> Option<Html> {
        let event = test.events.get(index)?;
        let elapsed = self.timeline.millis(test, index).0 * 1_000;
        let (sentence, outcome) = traces::event(trace, event);
        let is_selected = index == self.event;
        let verdict = judgement.verdicts.get(index)?;
        let is_error = self.timeline.is_error(judgement, index);
        let wrong = is_error.then_some("is-wrong");
        Some(html! {
            <li key={index}>
                <button type="button" class={classes!(wrong)} aria-current={is_selected.then_some("true")}
                    onclick={on_click(on, TraceMsg::SelectEvent(index).into())}>
                    <time>{ text::seconds(elapsed) }</time>
                    <span>
                        { sentence }
                        if let Some(outcome) = outcome {
                            { ": " }<b>{ outcome }</b>
                        }
                        if let Some(fields) = message_fields_in(Numbering::of(trace), event).filter(|_| is_selected) {
                            <small>{ fields }</small>
                        }
                        { verdict_label(trace, verdict, is_error, is_selected) }
                    </span>
                    <small>{ event.line }</small>
                </button>
            </li>
        })
    }
}

/// Renders the verdict on an event in the event list.
fn verdict_label(trace: &Trace, verdict: &Verdict, is_error: bool, is_selected: bool) -> Html {
    match verdict {
        Verdict::Unsure => html! { <i>{ traces::CANNOT_TELL }</i> },
        Verdict::Wrong(_) if !is_error => html! { <i>{ traces::OUTDATED_TERM }</i> },
        Verdict::Wrong(_) if !is_selected => html! { <i>{ traces::WRONG }</i> },
        Verdict::Follows(fault) if is_selected => {
            let Sentence { sentence, section } = traces::fault(trace, fault, traces::Locator::Line);
            html! { <i>{ sentence }{ " " }{ section }</i> }
        }
        Verdict::Follows(fault) if fault.is_harmless() => html! { <i>{ traces::OUTDATED_TERM }</i> },
        Verdict::Follows(_) => html! { <i>{ traces::ALSO_WRONG }</i> },
        Verdict::None | Verdict::Right | Verdict::Wrong(_) => Html::default(),
    }
}
