//! Finds the edits that somebody else has made to a stored disk, for example in the browser's developer tools.

use super::Mirror;
use raftglass_node::store::{STATE, Storage};
use raftglass_raft::ServerId;
use raftglass_sim::Action;

impl<S: Storage> Mirror<S> {
    pub(crate) fn storage(&self) -> &S {
        &self.storage
    }

    /// Returns the actions that repeat the edits to a server's stored disk. Each edit is returned once.
    pub(crate) fn take_edits(&mut self, server: ServerId) -> Vec<Action> {
        let prefix = self.run.cell_key(server, "");
        let stored = self.storage.keys();
        let mut keys: Vec<String> =
            stored.iter().filter_map(|key| Some(key.strip_prefix(&prefix)?.to_owned())).collect();
        let is_empty = keys.is_empty();
        keys.extend(self.written.keys().filter(|(owner, _)| *owner == server).map(|(_, key)| key.clone()));
        let mut edits = Vec::new();
        for key in keys {
            let value = self.storage.get(&self.run.cell_key(server, &key)).map(|value| value.to_string());
            let written = match value.clone() {
                Some(value) => self.written.insert((server, key.clone()), value),
                None => self.written.remove(&(server, key.clone())),
            };
            if written != value {
                edits.push(Action::SetCell { server, key, value });
            }
        }
        // A disk without cells would count as new. As when a run opens, an empty `state` marks it as lost.
        if is_empty && !edits.is_empty() {
            edits.push(Action::SetCell { server, key: STATE.to_owned(), value: Some(String::new()) });
        }
        edits
    }
}
