//! The values that the servers' circles have shown, for tests.

use super::BeatView;
use super::playing::Playing;
use crate::stage::service::{Parts, ServiceView, ValueState};
use raftglass_raft::ServerId;
use std::collections::BTreeMap;

#[derive(Default)]
pub struct ShownValues {
    /// The labels of each incarnation of each server, oldest first.
    labels: BTreeMap<(ServerId, u64), Vec<String>>,
    /// The cluster's version and the beat in the last frame.
    last_frame: (u64, Option<BeatView>),
}

impl ShownValues {
    /// Records a frame, and panics if a value has gone back without a crash. No two commands may write the same value.
    pub fn check(&mut self, playing: &Playing) {
        let frame = (playing.world.version(), playing.narrator.beat());
        if frame == self.last_frame {
            return;
        }
        let mut values = ServiceView::of(&playing.world, Parts::ALL).values;
        if let Some(beat) = &frame.1 {
            beat.retell(&mut values);
        }
        self.last_frame = frame;
        for (server, value) in playing.world.servers().zip(values) {
            let labels = self.labels.entry((server.id(), server.incarnation().into())).or_default();
            if value.state == ValueState::Empty || labels.last() == Some(&value.label) {
                continue;
            }
            let has_value = labels.last().is_some_and(|last| !last.ends_with(['?', '–']));
            let goes_back = has_value && (value.label.ends_with('?') || labels.contains(&value.label));
            assert!(!goes_back, "{value:?} after {labels:?}: {:#?}", playing.sentences);
            labels.push(value.label);
        }
    }
}
