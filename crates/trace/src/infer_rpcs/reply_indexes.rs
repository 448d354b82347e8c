//! Finds the field in which replies to AppendEntries name the index that they acknowledge.
//!
//! Such an index only ever excuses a step, so a wrongly chosen field cannot cause a fault.

use super::rpc_and_field_names::{field_meaning, mentions};
use super::rpc_kinds::may_acknowledge;
use crate::file_formats::json::Json;
use crate::model::{Call, EventKind, Outcome, Request, Test};
use raftglass_raft::{Body, Index, Message};

/// Maximum number of numeric reply fields that are considered.
const MAX_FIELDS: usize = 32;
/// Maximum length of a field's name in bytes, including the names of the objects around it.
const MAX_NAME_BYTES: usize = 128;

/// Line number and send time, which identify a call.
type CallKey = (usize, u64);

/// The numeric fields of all replies to AppendEntries.
#[derive(Default)]
pub(crate) struct ReplyIndexes {
    fields: Vec<ReplyField>,
    /// Whether there is a request that is not in Figure 2, and may acknowledge entries.
    has_other_requests: bool,
}

#[derive(Default)]
struct ReplyField {
    name: String,
    /// Whether the name describes something else, such as a term or a conflict.
    is_excluded: bool,
    /// The values, in the numbering of Figure 2.
    values: Vec<(CallKey, i64)>,
    /// Highest value so far.
    highest: i64,
    /// Highest end of a request whose positive reply has the field.
    accepted_end: Option<i64>,
    /// Maximum of the value minus the end of the request, in the replies that raised `accepted_end`.
    lead_on_new_entries: Option<i64>,
    /// Maximum of `leaderCommit` minus `highest`, once an entry is committed.
    commit_lead: Option<i64>,
    /// Number of positive replies to a request that ends with an entry.
    accepted: usize,
    /// Number of those in which the value is the index of that entry, and in which it is the next index.
    hits: [usize; 2],
}

impl ReplyIndexes {
    /// Records the fields of `reply`, whose names get `prefix`. `offset` converts indexes to those of Figure 2.
    pub(crate) fn add(&mut self, line: usize, call: &Call, reply: &Json<'_>, prefix: &str, offset: i64) {
        let Request::Message(Message {
            body: Body::AppendEntries { prev_log, entries, leader_commit }, ..
        }) = &call.request
        else {
            self.has_other_requests = self.has_other_requests || may_acknowledge(call);
            return;
        };
        let commit = i64::try_from(leader_commit.0).unwrap_or(i64::MAX);
        for field in self.fields.iter_mut().filter(|_| commit > 0) {
            field.commit_lead = field.commit_lead.max(Some(commit - field.highest));
        }
        let end = i64::try_from(prev_log.index.plus(entries.len()).0).unwrap_or(i64::MAX);
        for item in reply.fields().iter().filter(|item| prefix.len() + item.name.len() <= MAX_NAME_BYTES) {
            if !item.value.fields().is_empty() {
                self.add(line, call, &item.value, &[prefix, &item.name].concat(), offset);
            }
            let Some(raw) = item.value.as_i64() else { continue };
            let Some(field) = self.field(prefix, &item.name) else { continue };
            let value = raw.saturating_add(offset);
            // No log has a negative length, so this is an unset hint for rejections.
            if value < 0 && !field.is_match_index() {
                continue;
            }
            field.values.push(((line, call.sent), value));
            field.highest = field.highest.max(value);
            if call.is_accepted() {
                if !entries.is_empty() && Some(end) > field.accepted_end {
                    field.lead_on_new_entries =
                        field.lead_on_new_entries.max(Some(value.saturating_sub(end)));
                }
                field.accepted_end = field.accepted_end.max(Some(end));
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
    pub(crate) fn assign(&self, tests: &mut [Test]) {
        let mut indexes: Vec<(CallKey, i64, bool)> = Vec::new();
        for field in self.fields.iter().filter(|field| field.is_index(self.has_other_requests)) {
            let (shift, is_match_index) = (field.shift(), field.is_match_index());
            indexes.extend(
                field.values.iter().map(|(key, value)| (*key, value.saturating_sub(shift), is_match_index)),
            );
        }
        indexes.sort_unstable();
        for event in tests.iter_mut().flat_map(|test| &mut test.events) {
            let EventKind::Call(call) = &mut event.what else { continue };
            let key = (event.line, call.sent);
            let first = indexes.get(indexes.partition_point(|(other, ..)| *other < key));
            if let Some((_, index, is_match_index)) = first.filter(|(other, ..)| *other == key)
                && let Some((.., term)) = call.parties()
                && let Outcome::Handled { reply, .. } = &mut call.outcome
            {
                call.acknowledged = Some(Index(u64::try_from(*index).unwrap_or(0)));
                // A reply that acknowledges nothing in a later term only announces that term.
                reply.agreed &= !is_match_index || *index > 0 || reply.term <= term;
            }
        }
    }
}

impl ReplyField {
    /// Returns whether the name alone shows an acknowledgement, as opposed to a hint for rejections.
    fn is_match_index(&self) -> bool {
        mentions(&self.name, &["match", "acked"])
    }

    /// Returns 1 if the field holds the index after the last entry, and otherwise 0.
    fn shift(&self) -> i64 {
        i64::from(mentions(&self.name, &["next"]) || self.hits[1] > self.hits[0])
    }

    /// Returns whether the name or the values show an acknowledged index.
    fn is_index(&self, has_other_requests: bool) -> bool {
        let words = ["index", "idx", "last", "next", "len", "pos", "offset", "durable", "stored", "persist"];
        let is_named = mentions(&self.name, &words) || self.name.eq_ignore_ascii_case("ack");
        let hits = self.hits[0].max(self.hits[1]);
        // A server's number or a flag can equal a small index by chance.
        let may_track =
            field_meaning(&self.name).is_none() || mentions(&self.name, &["log", "entr", "accept"]);
        let tracks_end = may_track && hits > 0 && hits * 2 >= self.accepted;
        // If the field never covers new entries and leaders commit beyond it, they rely on `success` alone.
        let is_hint = self.lead_on_new_entries < Some(self.shift())
            && self.commit_lead > Some(-self.shift())
            && !has_other_requests;
        self.accepted_end.is_some() && (self.is_match_index() || (is_named || tracks_end) && !is_hint)
    }
}
