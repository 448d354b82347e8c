//! The view model of a server's key-value store.

use raftglass_node::kv::KvStore;
use raftglass_raft::Index;
use raftglass_text as text;
use std::rc::Rc;

/// How many pairs the page shows of a server.
const SHOWN: usize = 50;

/// How many of them fit beside the logs.
const BRIEF: usize = 8;

#[derive(Clone, Debug)]
pub struct KvView {
    /// The cache key: the server's incarnation and lastApplied. The same entries make the same state.
    key: (u32, Index),
    /// The first `SHOWN` pairs, in the order of their keys.
    pub pairs: Rc<[(String, String)]>,
    /// The number of pairs in the store.
    pub count: usize,
    /// The first of them, in a line.
    pub summary: Rc<str>,
}

impl PartialEq for KvView {
    fn eq(&self, other: &KvView) -> bool {
        self.key == other.key
    }
}

impl KvView {
    /// `store` is `None` for a stopped server.
    #[must_use]
    pub fn new(incarnation: u32, store: Option<&KvStore>) -> KvView {
        let pairs: Rc<[(String, String)]> = store
            .into_iter()
            .flat_map(KvStore::pairs)
            .take(SHOWN)
            .map(|(key, value)| (key.to_string(), value.to_string()))
            .collect();
        KvView {
            key: KvView::key(incarnation, store),
            count: store.map_or(0, |store| store.pairs().len()),
            summary: text::pairs_in_short(pairs.iter().take(BRIEF)).into(),
            pairs,
        }
    }

    /// Whether it has applied more than the no-op of the first election.
    #[must_use]
    pub fn has_applied(&self) -> bool {
        self.count > 0 || self.key.1 > Index(1)
    }

    /// Whether the view is still up to date.
    #[must_use]
    pub fn is_of(&self, incarnation: u32, store: Option<&KvStore>) -> bool {
        self.key == KvView::key(incarnation, store)
    }

    fn key(incarnation: u32, store: Option<&KvStore>) -> (u32, Index) {
        // No running server has the incarnation 0.
        store.map_or((0, Index::ZERO), |store| (incarnation, store.last_applied()))
    }
}
