//! Finds the field in which replies to AppendEntries name the index that they acknowledge.
//!
//! Such an index only ever excuses a step, so a wrongly chosen field cannot cause a fault.

use super::event::{Call, EventKind, Outcome, Request, Test};
use super::json::Json;
use super::name_heuristics::{field_meaning, mentions};
use raftglass_raft::{Body, Index, Message};

/// Maximum number of numeric reply fields that are considered.
const MAX_FIELDS: usize = 32;
/// Maximum length of a field's name in bytes, including the names of the objects around it.
const MAX_NAME_BYTES: usize = 128;

/// Line number and send time, which identify a call.
type CallKey = (usize, u64);

/// The numeric fields of all replies to AppendEntries.
#[derive(Default)]
pub(super) struct ReplyIndexes {
    fields: Vec<ReplyField>,
    /// Whether a request has declared an entry committed.
    has_commit: bool,
}

#[derive(Default)]
struct ReplyField {
    name: String,
    /// Whether the name describes something else, such as a term or a conflict.
    is_excluded: bool,
    /// The values, in the numbering of Figure 2.
    values: Vec<(CallKey, i64)>,
    /// Highest value in a positive reply, as written in the trace.
    highest: Option<i64>,
    /// Number of positive replies to a request that ends with an entry.
    accepted: usize,
    /// Number of those in which the value is the index of that entry, and in which it is the next index.
    hits: [usize; 2],
}

impl ReplyIndexes {
    /// Records the fields of `reply`, whose names get `prefix`. `offset` converts indexes to those of Figure 2.
    pub(super) fn add(&mut self, line: usize, call: &Call, reply: &Json<'_>, prefix: &str, offset: i64) {
        let Request::Message(Message {
            body: Body::AppendEntries { prev_log, entries, leader_commit }, ..
        }) = &call.request
        else {
            return;
        };
        self.has_commit |= *leader_commit > Index::ZERO;
        let end = i64::try_from(prev_log.index.plus(entries.len()).0).unwrap_or(i64::MAX);
        for item in reply.fields().iter().filter(|item| prefix.len() + item.name.len() <= MAX_NAME_BYTES) {
            if !item.value.fields().is_empty() {
                self.add(line, call, &item.value, &[prefix, &item.name].concat(), offset);
            }
            let Some(raw) = item.value.as_i64() else { continue };
            let Some(field) = self.field(prefix, &item.name) else { continue };
            let value = raw.saturating_add(offset);
            field.values.push(((line, call.sent), value));
            if call.handled().is_some_and(|(_, reply)| reply.agreed) {
                field.highest = field.highest.max(Some(raw));
                if end > 0 {
                    field.accepted += 1;
                    field.hits[0] += usize::from(value == end);
                    field.hits[1] += usize::from(value.saturating_sub(1) == end);
                }
            }
        }
    }

    /// Returns the field of this name, unless it is excluded or exceeds `MAX_FIELDS`.
    fn field(&mut self, prefix: &str, name: &str) -> Option<&mut ReplyField> {
        let known = self.fields.iter().position(|field| field.name.strip_prefix(prefix) == Some(name));
        let position = known.unwrap_or(self.fields.len());
        if known.is_none() && position < MAX_FIELDS {
            let name = [prefix, name].concat();
            let others =
                ["term", "commit", "appl", "conflict", "reject", "hint", "first", "prev", "snap", "node"];
            let is_excluded = mentions(&name, &others) || name.starts_with(['x', 'X']) || name == "to";
            self.fields.push(ReplyField { name, is_excluded, ..ReplyField::default() });
        }
        self.fields.get_mut(position).filter(|field| !field.is_excluded)
    }

    /// Sets `Call::acknowledged` in `tests`. Of several indexes in a reply, the lowest counts.
    pub(super) fn assign(&self, tests: &mut [Test]) {
        let mut indexes: Vec<(CallKey, i64)> = Vec::new();
        for field in self.fields.iter().filter(|field| field.is_index(self.has_commit)) {
            let is_next = mentions(&field.name, &["next"]) || field.hits[1] > field.hits[0];
            indexes
                .extend(field.values.iter().map(|(key, value)| (*key, value.saturating_sub(is_next.into()))));
        }
        indexes.sort_unstable();
        for event in tests.iter_mut().flat_map(|test| &mut test.events) {
            let EventKind::Call(call) = &mut event.what else { continue };
            let key = (event.line, call.sent);
            let first = indexes.get(indexes.partition_point(|(other, _)| *other < key));
            if let Some((_, index)) = first.filter(|(other, _)| *other == key)
                && let Some((.., term)) = call.parties()
                && let Outcome::Handled { reply, .. } = &mut call.outcome
            {
                call.acknowledged = Some(Index(u64::try_from(*index).unwrap_or(0)));
                // A reply that acknowledges nothing in a later term only announces that term.
                reply.agreed &= *index > 0 || reply.term <= term;
            }
        }
    }
}

impl ReplyField {
    /// Returns whether the name or the values show an acknowledged index. `has_commit` is whether any entry
    /// was committed.
    fn is_index(&self, has_commit: bool) -> bool {
        let Some(highest) = self.highest else { return false };
        let words = ["index", "idx", "last", "next", "len", "pos", "offset", "durable", "stored", "persist"];
        // A field that stays 0 while entries are committed is only filled in for rejections.
        let is_named = mentions(&self.name, &["match", "acked"])
            || (mentions(&self.name, &words) || self.name.eq_ignore_ascii_case("ack"))
                && (highest > 0 || !has_commit);
        let hits = self.hits[0].max(self.hits[1]);
        // A server's number or a flag can equal a small index by chance.
        let is_evident =
            field_meaning(&self.name).is_none() || mentions(&self.name, &["log", "entr", "accept"]);
        is_named || is_evident && hits > 0 && hits * 2 >= self.accepted
    }
}
