//! The test that the player shows, with the view models of its current position.

use super::Props;
use crate::page::stage::motion::{PaintInput, Painter};
use raftglass_raft::{Index, ServerId};
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::ServerView;
use raftglass_view::stage::geometry::Ring;
use raftglass_view::traces::{self as model, Frame, Playback, Position, TestTimeline};
use std::rc::Rc;

/// The state that belongs to the test that is shown.
pub struct Run {
    pub playback: Rc<Playback>,
    pub timeline: Rc<TestTimeline>,
    pub names: Names,
    pub ring: Rc<Ring>,
    pub painter: Option<Painter>,
    pub position: Position,
    pub selected: Option<ServerId>,
    pub servers: Rc<[ServerView]>,
    pub logs: model::Logs,
    /// The event that was last received in [`Props::event`] or sent to [`Props::on_event`].
    pub event: Option<usize>,
}

/// Lays out the ring for a stage of this size in CSS pixels.
pub fn layout_ring(playback: &Playback, (width, height): (f64, f64)) -> Rc<Ring> {
    Rc::new(Ring::new(playback.members.len(), width, height))
}

impl Run {
    pub fn new(props: &Props, size: (f64, f64)) -> Option<Run> {
        let test = props.trace.tests.get(props.test)?;
        let playback =
            props.playback.clone().unwrap_or_else(|| Rc::new(Playback::of_program(test, &props.judgement)));
        let notes = props.notes.as_deref().unwrap_or_default().to_vec();
        let naming = props.naming().clone();
        Some(Run {
            timeline: Rc::new(TestTimeline::with_roles(
                test,
                &props.judgement,
                notes,
                playback.reported_roles(),
            )),
            names: Names::new(Rc::new(move |sentence| naming.rename(sentence))),
            ring: layout_ring(&playback, size),
            painter: None,
            position: props
                .event
                .map_or_else(|| playback.opening(test), |event| playback.before_event(event)),
            selected: None,
            servers: Rc::default(),
            logs: model::Logs::default(),
            event: props.event,
            playback,
        })
    }

    pub fn frame<'a>(&'a self, props: &'a Props) -> Frame<'a> {
        let test = &props.trace.tests[props.test];
        Frame { playback: &self.playback, trace: props.naming(), test, position: self.position }
    }

    /// Updates `servers`, and returns whether they have changed.
    pub fn refresh_servers(&mut self) -> bool {
        let servers = self.playback.servers(self.position);
        // The ring does not show the indexes, which change far more often than the rest.
        let drawn =
            |view: &ServerView| ServerView { commit_index: Index::ZERO, last: Default::default(), ..*view };
        let changed = !servers.iter().map(drawn).eq(self.servers.iter().map(drawn));
        self.servers = servers.into();
        changed
    }

    pub fn refresh(&mut self) {
        self.refresh_servers();
        self.logs = self.playback.logs(self.position);
    }

    /// Sends the next event to [`Props::on_event`], unless playback continues and the event is the same.
    pub fn report(&mut self, props: &Props, playing: bool) {
        if let Some(on_event) = &props.on_event
            && let Some(event) = self.playback.next_event(self.frame(props).test, self.position)
            && (self.event.replace(event) != Some(event) || !playing)
        {
            on_event.emit((event, playing));
        }
    }

    pub fn paint(&mut self, props: &Props) {
        let Some(mut painter) = self.painter.take() else { return };
        let motion = &self.frame(props);
        painter.paint(&PaintInput {
            motion,
            ring: &self.ring,
            selected: None,
            marked: &[],
            hides_commands: false,
            update_clock: true,
        });
        self.painter = Some(painter);
    }
}
