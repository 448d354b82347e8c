//! Describes a position in words: the line below the ring, and a server's latest activity.

use super::cues::{Cue, CueKind, parties};
use super::frame::{Frame, rpc_name};
use super::trigger::{Trigger, field};
use crate::common::views::RoleView;
use crate::traces::message_fields_in;
use raftglass_raft::ServerId;
use raftglass_text::traces::player as text;
use raftglass_text::{Numbering, traces};
use raftglass_trace::{EventKind, Judgement, Request, Step};

/// Maximum number of cues that are searched for a notable one, which bounds the cost of a frame.
const MAX_SEARCHED_CUES: usize = 2_000;

/// The line that describes a position.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Caption {
    pub text: String,
    /// Whether the line is about the first wrong step.
    pub is_wrong: bool,
}

/// The latest event that a server has handled.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerActivity<'a> {
    /// Time in microseconds from the start of the test.
    pub time: u64,
    pub sentence: String,
    /// The program's event, answer and prints, if the trace records them.
    pub step: Option<&'a Step>,
    /// The fields of the call, if the trace records no steps.
    pub fields: Option<String>,
}

impl<'a> Frame<'a> {
    /// Describes the latest step. While `playing`, steps follow too quickly, so it is the latest notable one.
    /// Otherwise it has its number in the lab's story, if there is one.
    #[must_use]
    pub fn caption(&self, judgement: &Judgement, playing: bool) -> Caption {
        let caption = self.unnumbered_caption(judgement, playing);
        // Just before the wrong step, the caption is about that step.
        let position = self.playback.first_wrong().filter(|_| caption.is_wrong).unwrap_or(self.position);
        let time = self.playback.split_cues(position).0.iter().rfind(|cue| cue.is_stop).map(|cue| cue.time);
        let steps = self.test.report.iter().flat_map(|report| &report.steps);
        match steps.take_while(|(_, start)| Some(*start) <= time).last().filter(|_| !playing) {
            Some((number, _)) => Caption { text: text::in_step(*number, &caption.text), ..caption },
            None => caption,
        }
    }

    fn unnumbered_caption(&self, judgement: &Judgement, playing: bool) -> Caption {
        let Frame { playback, trace, test, position } = *self;
        let passed = playback.cues_until(position);
        let fault = judgement.fault().zip(playback.first_wrong());
        let text = match fault {
            Some((_, wrong)) if wrong == position && playback.is_of_program => {
                let stop = playback.cues[..passed].iter().rposition(|cue| cue.is_stop);
                let is_cause = playback.mistake.as_ref().is_some_and(|mistake| mistake.handler.is_some());
                text::mistake(&stop.map(|stop| self.describe(stop)).unwrap_or_default(), is_cause)
            }
            Some(((_, fault), wrong)) if wrong == position => {
                traces::fault(trace, fault, traces::Locator::Line).sentence
            }
            Some(((event, fault), wrong)) if wrong == position + 1 && playback.opening(test) == position => {
                text::next_is_wrong(&self.describe_event(event, true), fault.place())
            }
            _ => {
                let is_shown =
                    |cue: &usize| playback.cues[*cue].is_stop && (!playing || self.is_notable(*cue));
                let mut recent = (0..passed).rev().take(MAX_SEARCHED_CUES);
                let text = match recent.find(is_shown) {
                    _ if position >= playback.end() => text::ended(test.failed).to_string(),
                    _ if position <= playback.beginning(test) => text::BEGINS.to_string(),
                    Some(cue) => self.describe(cue),
                    None => raftglass_text::NOTHING_LATELY.to_string(),
                };
                return Caption { text, is_wrong: false };
            }
        };
        Caption { text, is_wrong: true }
    }

    /// Returns the latest event that a server has handled, or `None` if there has been none. Just before a
    /// program's mistake, returns that step, as the caption does.
    #[must_use]
    pub fn activity(&self, server: ServerId) -> Option<ServerActivity<'a>> {
        let Frame { playback, test, .. } = *self;
        let mistake = playback.mistake_at(self.position);
        let (before, _) = playback.split_cues(mistake.map_or(self.position, |mistake| mistake.position));
        let index = before.iter().rposition(|cue| cue.is_stop && cue.server == Some(server))?;
        let step = self.group(index).find_map(|cue| match cue.kind {
            CueKind::Step(step) => test.steps.get(step),
            _ => None,
        });
        let event = before[index].kind.event().map(|event| &test.events[event]);
        let fields = event.and_then(|event| message_fields_in(Numbering::of(self.trace), event));
        Some(ServerActivity {
            time: playback.elapsed(before[index].time),
            sentence: self.describe(index),
            step,
            fields,
        })
    }

    /// Returns whether the trace has the program's timers, answers and prints at this position.
    #[must_use]
    pub fn has_steps(&self) -> bool {
        let is_before = |end| self.playback.time(self.position) < self.playback.elapsed(end);
        !self.test.steps.is_empty() && self.test.steps_end.is_none_or(is_before)
    }

    /// Returns the stop with this index and its consequences.
    fn group(&self, stop: usize) -> impl Iterator<Item = &'a Cue> {
        let cues = &self.playback.cues[stop..];
        cues.iter().take_while(|cue| cue.position == cues[0].position)
    }

    /// Returns whether a stop is more than the routine of heartbeats, replies and timers that do nothing.
    fn is_notable(&self, stop: usize) -> bool {
        self.group(stop).any(|cue| {
            let kind = cue.kind.event().map(|event| &self.test.events[event].what);
            cue.is_notable
                || match kind {
                    Some(EventKind::Call(call)) => {
                        !matches!(&call.request, Request::Message(message) if message.is_heartbeat())
                    }
                    Some(_) => true,
                    // In a run without messages, nothing else happens.
                    None => self.playback.flights.is_empty(),
                }
        })
    }

    /// Describes the stop with this index, and the change of role or term that it causes.
    fn describe(&self, stop: usize) -> String {
        let cue = &self.playback.cues[stop];
        let handled = self.group(stop).find(|cue| matches!(cue.kind, CueKind::Handled(_)));
        let sentence = match handled.unwrap_or(cue).kind {
            CueKind::Step(step) => self.describe_step(&self.test.steps[step]),
            CueKind::Sent(event) => self.describe_event(event, false),
            CueKind::Event(event) | CueKind::Handled(event) => self.describe_event(event, true),
            CueKind::Landed | CueKind::End => String::new(),
        };
        text::sentence(&sentence, self.describe_effect(stop).as_deref())
    }

    fn describe_event(&self, event: usize, with_outcome: bool) -> String {
        let event = &self.test.events[event];
        if let Some(call) = event.call().filter(|call| call.parties().is_none())
            && let (Some(from), Some(to)) = parties(call)
        {
            return text::sends(self.trace, from, to, rpc_name(call));
        }
        let is_handled = event.call().is_some_and(|call| call.handled().is_some());
        match traces::event(self.trace, event) {
            (sentence, Some(outcome)) if with_outcome || !is_handled => {
                text::with_outcome(&sentence, outcome)
            }
            (sentence, _) => sentence,
        }
    }

    fn describe_step(&self, step: &Step) -> String {
        let text =
            |key| field(step, key).and_then(|value| Some(value.as_str()?.to_owned())).unwrap_or_default();
        let (trace, server) = (self.trace, step.server);
        match Trigger::of(step) {
            Trigger::Start => text::starts(trace, server),
            Trigger::Timer => text::timer_fires(trace, server),
            Trigger::Command => text::gets_command(trace, server, &text("\"command\":")),
            Trigger::Request(from) => text::sends(trace, from, server, &text("\"rpc\":")),
            Trigger::Reply(from) => text::gets_reply(trace, server, from, &text("\"rpc\":")),
            Trigger::Unknown => trace.name_of(server),
        }
    }

    /// Describes the most important effect of a stop on its server.
    fn describe_effect(&self, stop: usize) -> Option<String> {
        let Frame { playback, trace, test, .. } = *self;
        let cue = &playback.cues[stop];
        let member = playback.members.iter().position(|member| Some(*member) == cue.server)?;
        let [before, after] =
            [cue.position - 1, cue.position].map(|at| playback.histories.at(member, at).view);
        let (server, term) = (after.id, after.term);
        let has_changed = (before.class(), before.term) != (after.class(), term);
        let effect = match (before.standing, after.standing) {
            (RoleView::Stopped, _) | (_, RoleView::Stopped) => None,
            _ if !has_changed => None,
            (_, RoleView::Leader) => Some(text::becomes_leader(trace, server, term)),
            (_, RoleView::Candidate { .. }) => Some(text::becomes_candidate(trace, server, term)),
            (RoleView::Leader, RoleView::Follower) => Some(text::steps_down(trace, server, term)),
            (RoleView::Unknown, _) | (_, RoleView::Unknown) if before.term >= term => None,
            _ => (before.term != term).then(|| text::moves_to_term(trace, server, term)),
        };
        let consequence = |cue: &Cue| match &test.events[cue.kind.event()?].what {
            EventKind::Apply { index, .. } => Some(text::applies(trace, server, *index)),
            EventKind::Call(call) if matches!(cue.kind, CueKind::Sent(_)) => match &call.request {
                Request::Message(message) if message.is_heartbeat() => {
                    Some(text::sends_heartbeats(trace, server))
                }
                _ => Some(text::sends_requests(trace, server, rpc_name(call))),
            },
            _ => None,
        };
        let is_step = matches!(cue.kind, CueKind::Step(_));
        effect.or_else(|| self.group(stop).filter(|_| is_step).filter_map(consequence).last())
    }
}
