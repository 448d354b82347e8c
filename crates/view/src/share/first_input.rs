//! Detects the reader's first answer or action in a shared run, which saves that run.

use crate::learn::learning::Learning;
use crate::learn::player::Player;
use raftglass_node::store::Storage;
use raftglass_run::Session;
use raftglass_sim::Actions;

#[derive(Default)]
pub struct FirstInput {
    /// The run's actions at the last check; `None` while a script adds its own.
    actions: Option<Actions>,
}

impl FirstInput {
    /// Returns whether the reader has answered or acted. Call it after each change to the run.
    pub fn has_occurred(&mut self, session: &Session<impl Storage>, learning: &Learning) -> bool {
        let player = learning.player.as_ref();
        if player.is_some_and(Player::has_reader_input) {
            return true;
        }
        if session.is_past() || player.is_some_and(|player| !player.is_over()) {
            return false;
        }
        let actions = session.world().record().actions();
        self.actions.replace(actions.clone()).is_some_and(|before| before.first_difference(actions).is_some())
    }
}
