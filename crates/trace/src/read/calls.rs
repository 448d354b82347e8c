//! Converts JSON objects to calls, using the field names and conventions of the traced implementation.

use super::commands::CommandSpellings;
use super::recent_entries::RecentEntries;
use super::server_ids::{NameStyle, ServerIds};
use crate::file_formats::json::{Field, Json};
use crate::infer_rpcs::call_fields::{
    args_of, flattened_fields, is_pre_vote, is_response, kind_of_args, loss_of, may_be_pre_vote,
    message_term, reply_of,
};
use crate::infer_rpcs::clock::CallTimes;
use crate::infer_rpcs::fields::roles::{ByRole, FieldNames, Role, roles};
use crate::infer_rpcs::fields::unclear::FieldProblems;
use crate::infer_rpcs::index_base::{IndexBase, is_null, number};
use crate::infer_rpcs::line_kind::set_field;
use crate::infer_rpcs::missing_senders::MissingSenders;
use crate::infer_rpcs::reply_indexes::ReplyIndexes;
use crate::infer_rpcs::rpc_and_field_names::{
    RpcKind, is_negated_result, kind_by_name, mentions, name_matches, rpc_kind,
};
use crate::infer_rpcs::rpc_kinds::{Rpc, identify};
use crate::infer_rpcs::survey::{Survey, counts_from_zero};
use crate::model::{Call, GuessedField, Misplaced, Outcome, Reply, Request};
use raftglass_raft::{Body, Command, Entry, EntryId, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// RPC name given to a RequestVote that is flagged as a pre-vote.
const PRE_VOTE: &str = "PreVote";
/// Maximum number of field names that are listed for an RPC that is not understood.
const MAX_LISTED_FIELDS: usize = 256;

/// The identifier of a run's current test, and the index numbering inferred for it.
#[derive(Default)]
pub(crate) struct TestNumbering(usize, IndexBase);

/// Parser for calls, with the conventions inferred so far for the traced implementation.
#[derive(Default)]
pub(crate) struct CallParser {
    /// Interpretation of each RPC that could be mapped to Figure 2. `None` before inference, when only
    /// the names of Figure 2 are recognized.
    rpcs: Option<BTreeMap<String, Rpc>>,
    /// Name of the first RPC that is named like a RequestVote.
    vote_rpc: Option<String>,
    /// The handled calls that lack only their sender.
    pub(crate) missing_senders: MissingSenders,
    /// For each `RpcKind`, whether the sender in the arguments has contradicted a line's field `from`.
    misnames_sender: [bool; 4],
    /// Whether a call cannot be parsed by the names of Figure 2 alone, so that the trace must be read again
    /// after field inference.
    pub(crate) needs_inference: bool,
    pub(crate) ids: ServerIds,
    /// Field names of each RPC that cannot be mapped to those of Figure 2, by RPC name.
    pub(crate) unknown: BTreeMap<String, Vec<String>>,
    /// The fields that keep calls from being parsed, by RPC name.
    pub(crate) problems: BTreeMap<String, FieldProblems>,
    /// The indexes that replies name.
    pub(crate) reply_indexes: ReplyIndexes,
    /// Whether a RequestVote or a reply mentions a commit index.
    pub(crate) shares_commit_index: bool,
    /// Whether the first entry has index 0 and `null` denotes an empty log.
    from_zero: bool,
    /// Index numbering inferred for the current test.
    index_base: IndexBase,
    /// Offset of the indexes at the last request of each test that has one, by the number of the test.
    offsets: BTreeMap<usize, i64>,
    /// Number of tests that have begun, in all runs.
    begun: usize,
    /// Number of the current test.
    tests: usize,
    /// The tests, as values of `tests`, that turned out to count from 0 after an index was converted.
    late_from_zero: BTreeSet<usize>,
    /// Styles (number or kind of text) of the receivers' names, from the field `at` of the trace's lines.
    pub(super) receiver_styles: BTreeSet<NameStyle>,
    /// Styles (number or kind of text) of the senders' names, from `candidateId` and `leaderId`.
    sender_styles: BTreeSet<NameStyle>,
    recent_entries: RecentEntries,
    pub(super) commands: CommandSpellings,
}

struct ParsedRequest {
    request: Request,
    misplaced: Option<Misplaced>,
    /// Whether the sender is unknown. `request` then has the receiver in its place.
    lacks_sender: bool,
}

impl CallParser {
    /// Creates a parser with the field names inferred from `survey`, the sampled values of all RPCs.
    pub(crate) fn from_survey(mut survey: Survey) -> CallParser {
        let rpcs = identify(&mut survey.rpcs, survey.has_pre_votes);
        let from_zero = survey.rpcs.iter().any(
            |(rpc, calls)| matches!(rpcs.get(rpc), Some(Rpc::Known(names)) if counts_from_zero(names, calls)),
        );
        CallParser {
            rpcs: Some(rpcs),
            from_zero,
            index_base: IndexBase::new(from_zero),
            ..CallParser::default()
        }
    }

    /// Returns whether receivers and senders are named in entirely different styles, so that they cannot be
    /// matched.
    pub(crate) fn mixes_names(&self) -> bool {
        !self.sender_styles.is_empty()
            && !self.receiver_styles.is_empty()
            && self.sender_styles.is_disjoint(&self.receiver_styles)
    }

    /// Resets the inferred index numbering, since the next test may come from another implementation.
    pub(crate) fn begin_test(&mut self) {
        self.begun += 1;
        self.tests = self.begun;
        self.index_base = IndexBase::new(self.from_zero || self.late_from_zero.contains(&self.tests));
    }

    /// Exchanges the state of the current test with `other`, to continue with another run.
    pub(crate) fn swap_test(&mut self, other: &mut TestNumbering) {
        std::mem::swap(&mut self.tests, &mut other.0);
        std::mem::swap(&mut self.index_base, &mut other.1);
    }

    /// Returns the sorted names of the RPCs that may be either RequestVote or a pre-vote.
    pub(crate) fn ambiguous_rpcs(&self) -> Vec<String> {
        let ambiguous = self.rpcs.iter().flatten().filter(|(_, rpc)| matches!(rpc, Rpc::Ambiguous));
        ambiguous.map(|(name, _)| name.clone()).collect()
    }

    /// Returns a parser for another pass over the trace, if this one has converted the indexes of a test in
    /// two different ways.
    pub(crate) fn with_corrected_numbering(&self) -> Option<CallParser> {
        (!self.late_from_zero.is_empty()).then(|| CallParser {
            rpcs: self.rpcs.clone(),
            from_zero: self.from_zero,
            index_base: IndexBase::new(self.from_zero || self.late_from_zero.contains(&0)),
            late_from_zero: self.late_from_zero.clone(),
            ..CallParser::default()
        })
    }

    /// Returns the offset that was added to the indexes of all tests, or 0 if the tests differ in it.
    pub(crate) fn common_offset(&self) -> i64 {
        let first = self.offsets.values().next().copied();
        first.filter(|first| self.offsets.values().all(|offset| offset == first)).unwrap_or(0)
    }

    /// Returns the field that is read as a snapshot's index, unless it is named as in the paper.
    pub(crate) fn inferred_snapshot_index(&self) -> Option<String> {
        let name = self.rpcs.iter().flatten().find_map(|(_, rpc)| match rpc {
            Rpc::Known(names) if names.kind == Some(RpcKind::Snapshot) => names.args.index.clone(),
            _ => None,
        });
        name.filter(|name| !mentions(name, &["includ"]))
    }

    /// Returns the guessed fields of all RPCs, at most one for each field of Figure 2.
    pub(crate) fn guessed_fields(&self) -> Vec<GuessedField> {
        let mut fields: Vec<GuessedField> = Vec::new();
        let guessed = self.rpcs.iter().flatten().flat_map(|(_, rpc)| match rpc {
            Rpc::Known(names) => names.guessed.as_slice(),
            _ => &[],
        });
        for field in guessed {
            if !fields
                .iter()
                .any(|known| (known.paper_name, known.meaning) == (field.paper_name, field.meaning))
            {
                fields.push(field.clone());
            }
        }
        fields
    }

    /// Parses a call. Returns `None` if `object` has no `rpc` name. A call whose request or reply is not
    /// understood becomes `Request::Other`.
    pub(crate) fn parse_call(&mut self, object: &Json<'_>, line: usize, times: CallTimes) -> Option<Call> {
        let name = object.get("rpc")?.as_str()?;
        let to =
            set_field(object, "at").or_else(|| set_field(object, "to")).and_then(|to| self.ids.server_id(to));
        let from = set_field(object, "from").and_then(|from| self.ids.server_id(from));
        let (args, reply_fields) = (flattened_fields(args_of(object)), flattened_fields(reply_of(object)));
        let (name, kind) = self.name_and_kind(name, &args, &reply_fields);
        // The index may also be inside a message that is embedded as text.
        let has_commit =
            |field: &Field<'_>| mentions(&field.name, &["commit"]) || mentions(field.raw, &["commit"]);
        self.shares_commit_index = self.shares_commit_index
            || reply_fields.iter().any(has_commit)
            || kind != Some(RpcKind::Append)
                && kind != Some(RpcKind::Snapshot)
                && args.iter().any(has_commit);
        if let Some(at) = set_field(object, "at") {
            self.receiver_styles.extend(NameStyle::of(at));
        }
        let request = to.zip(kind).and_then(|(to, kind)| self.parse_request(name, kind, &args, (from, to)));
        let lacks_sender = request.as_ref().is_some_and(|parsed| parsed.lacks_sender);
        let (request, misplaced) = request.map(|parsed| (parsed.request, parsed.misplaced)).unzip();
        let (request, outcome) = match loss_of(object).and_then(Json::as_str) {
            Some("reply") => (request, Outcome::ReplyLost),
            Some(_) => (request, Outcome::NotDelivered),
            None => {
                let is_readable = matches!(reply_of(object), None | Some(Json::Object(_) | Json::Null));
                let reply = kind
                    .filter(|kind| request.is_some() && (is_readable || *kind == RpcKind::Snapshot))
                    .and_then(|kind| self.parse_reply(name, kind, &reply_fields));
                let reply = reply.map(|reply| match &request {
                    // A bare heartbeat can be rejected only for its term, so derive success from the terms.
                    Some(Request::Message(message)) if self.is_bare_heartbeat(name, kind) => {
                        Reply { agreed: reply.term <= message.term, ..reply }
                    }
                    // An unset `reject` in a later term only announces that term.
                    Some(Request::Message(message))
                        if reply.term > message.term && self.is_negated_append(name) =>
                    {
                        Reply { agreed: false, ..reply }
                    }
                    // The only result of an InstallSnapshot is a later term.
                    Some(Request::Snapshot { term, .. }) => {
                        let field = reply_fields.iter().find(|field| name_matches(&field.name, "term"));
                        let later = unsigned(field).map(Term).filter(|later| later > term);
                        Reply { term: later.unwrap_or_default(), agreed: false }
                    }
                    _ => reply,
                });
                // An unparsable reply makes the whole call unparsed.
                (
                    request.filter(|_| reply.is_some()),
                    Outcome::Handled { end: times.end, reply: reply.unwrap_or_default() },
                )
            }
        };
        // After inference, only a call of an `Rpc::Mixed` can still lack a field.
        let lacks_field = self.rpcs.is_some() && std::mem::take(&mut self.needs_inference);
        let request = request.filter(|_| !lacks_field);
        let is_one_way_reply = || !matches!(outcome, Outcome::Handled { .. }) && is_response(name, &args);
        if (request.is_none() || lacks_sender)
            && !args.is_empty()
            && kind != Some(RpcKind::Stateless)
            && !is_one_way_reply()
        {
            if let Some(kind) = kind {
                let names = self.field_names(name).flatten();
                let reply = matches!(outcome, Outcome::Handled { .. }).then_some(&*reply_fields);
                let problems = self.problems.entry(name.to_owned()).or_default();
                problems.add_call(kind, names.as_deref(), from.is_some(), &args, reply);
            }
            let known = self.unknown.entry(name.to_owned()).or_default();
            for field in args.iter().chain(reply_fields.iter()) {
                if known.len() < MAX_LISTED_FIELDS && !known.iter().any(|name| *name == field.name) {
                    known.push(field.name.clone().into_owned());
                }
            }
        }
        let unparsed = || Request::Other { from, to, name: name.to_owned() };
        let request = request.unwrap_or_else(unparsed);
        let number = object.get("n").and_then(Json::as_u64);
        let delivered_after =
            object.get("delivered").and_then(Json::as_u64).filter(|_| outcome == Outcome::ReplyLost);
        let misplaced = misplaced.flatten();
        let call = Call { number, misplaced, delivered_after, ..Call::new(times.sent, request, outcome) };
        self.reply_indexes.add(
            line,
            &call,
            reply_of(object).unwrap_or(&Json::Null),
            "",
            self.index_base.offset(),
        );
        if !lacks_sender {
            return Some(call);
        }
        let incomplete = Call { request: unparsed(), misplaced: None, ..call };
        if call.handled().is_some() {
            self.missing_senders.0.insert((line, times.start), call);
        }
        Some(incomplete)
    }

    /// Returns the name under which a call of the RPC `name` is recorded, and its kind.
    fn name_and_kind<'n>(
        &mut self,
        name: &'n str,
        args: &[Field<'_>],
        reply: &[Field<'_>],
    ) -> (&'n str, Option<RpcKind>) {
        let named = kind_by_name(name);
        // A single call may omit fields or lack a reply, so the kind inferred from all calls comes first.
        let kind = named
            .or_else(|| self.field_names(name)??.kind)
            .or_else(|| kind_of_args(args))
            .or_else(|| rpc_kind(name, args.iter().chain(reply).map(|field| &*field.name)));
        match kind {
            Some(RpcKind::Vote) if is_pre_vote(args) => return (PRE_VOTE, Some(RpcKind::Stateless)),
            Some(kind) if kind != RpcKind::Stateless && is_response(name, args) => return (name, None),
            Some(kind) if self.rpcs.is_none() => {
                // Only a comparison with the other RPCs shows whether this one is ambiguous.
                self.needs_inference |= named.is_none()
                    || kind == RpcKind::Vote && self.vote_rpc.get_or_insert_with(|| name.to_owned()) != name;
            }
            _ => {}
        }
        (name, kind)
    }

    /// Returns whether `rpc` is an AppendEntries whose result is true for a rejection.
    fn is_negated_append(&self, rpc: &str) -> bool {
        self.field_names(rpc).flatten().is_some_and(|names| {
            names.kind == Some(RpcKind::Append)
                && names.reply.agreed.as_deref().is_some_and(is_negated_result)
        })
    }

    /// Returns the one of `fields` for each role (field of Figure 2), by the inferred `names` or else by the
    /// names of Figure 2. In the latter case, a missing field sets `needs_inference`.
    ///
    /// Callers treat a missing field as zero, because some serializers omit zeros.
    fn select_fields<'f, 'a>(
        &mut self,
        fields: &'f [Field<'a>],
        roles: &[Role],
        names: Option<&ByRole<String>>,
    ) -> ByRole<&'f Field<'a>> {
        let found = ByRole::from_fn(roles, &|role| match names {
            Some(names) => fields.iter().find(|field| Some(&*field.name) == names.get(role).as_deref()),
            None => fields.iter().find(|field| name_matches(&field.name, role.name)),
        });
        self.needs_inference |= names.is_none() && roles.iter().any(|role| found.get(role).is_none());
        found
    }

    /// Returns the inferred field names of `rpc`: `Some(None)` if those of Figure 2 apply, and `None` if the RPC
    /// is not understood.
    fn field_names(&self, rpc: &str) -> Option<Option<Rc<FieldNames>>> {
        match &self.rpcs {
            Some(rpcs) => match rpcs.get(rpc)? {
                Rpc::Known(names) => Some(Some(names.clone())),
                Rpc::Mixed => Some(None),
                Rpc::Ambiguous => None,
            },
            None => Some(None),
        }
    }

    /// Returns whether `rpc` is an AppendEntries-like RPC with neither `prevLogIndex` nor `entries`.
    fn is_bare_heartbeat(&self, rpc: &str, kind: Option<RpcKind>) -> bool {
        let lacks = |names: &FieldNames| names.args.index.is_none() && names.args.entries.is_none();
        kind == Some(RpcKind::Append) && self.field_names(rpc).flatten().is_some_and(|names| lacks(&names))
    }

    /// Parses a request, with its indexes as `Misplaced` if its entries do not follow `prevLogIndex`. Returns
    /// `None` if it cannot be mapped to Figure 2 or §7. `sender`, from the line's field `from`, overrides the
    /// sender in the arguments, which some implementations omit or fill in wrongly.
    fn parse_request(
        &mut self,
        rpc: &str,
        kind: RpcKind,
        args: &[Field<'_>],
        (sender, to): (Option<ServerId>, ServerId),
    ) -> Option<ParsedRequest> {
        if args.is_empty() || kind == RpcKind::Stateless || kind == RpcKind::Vote && may_be_pre_vote(args) {
            return None;
        }
        let names = self.field_names(rpc)?;
        let found = self.select_fields(args, roles(kind).0, names.as_deref().map(|names| &names.args));
        let ByRole { term, sender: from, index, log_term, entries, commit, .. } = found;
        // A RequestVote without arguments says nothing about how servers and entries are numbered.
        let is_empty = [term, from, index, log_term]
            .into_iter()
            .all(|field| field.is_some() && number(field) == Some(0));
        if kind == RpcKind::Vote && is_empty {
            let (from, body) =
                (sender.or(ServerId::new(1))?, Body::RequestVote { last_log: EntryId::default() });
            let request = Request::Message(Message { from, to, term: Term::ZERO, body });
            return Some(ParsedRequest { request, misplaced: None, lacks_sender: false });
        }
        let is_misnamed = self.misnames_sender[kind as usize];
        let from = match (sender, from) {
            (Some(_), from) => {
                self.misnames_sender[kind as usize] |=
                    from.is_some_and(|from| self.ids.known_server(&from.value) != sender);
                sender
            }
            _ if is_misnamed => None,
            (None, Some(from)) => {
                self.sender_styles.extend(NameStyle::of(&from.value));
                Some(self.ids.server_id(&from.value)?)
            }
            // A serializer that omits zeros also omits server 0.
            (None, None) => names
                .as_ref()?
                .args
                .sender
                .as_ref()
                .filter(|_| self.ids.names.is_empty())
                .and(ServerId::new(1)),
        };
        let (lacks_sender, from) = (from.is_none(), from.unwrap_or(to));
        // A null index leaves the index of the first entry open. Only inference over all calls can determine
        // it.
        self.needs_inference |= names.is_none() && is_null(index);
        let term = message_term(term, args)?;
        let last = self.index_base.entry_id(index, log_term)?;
        // Programs that count from 0 may also send index 0 for an empty log.
        if last.index.0 != 0 || self.index_base.offset() != 0 {
            self.offsets.insert(self.tests, self.index_base.offset());
        }
        if self.index_base.found_zero_late() {
            self.late_from_zero.insert(self.tests);
        }
        let mut misplaced = None;
        let message = |body| Request::Message(Message { from, to, term, body });
        let request = match kind {
            RpcKind::Append => {
                let carried = entries.map_or(Some(&[][..]), |entries| entry_list(&entries.value))?;
                let first_term = carried.first().and_then(|first| number(term_of(first, names.as_deref())));
                let entries;
                (entries, misplaced) =
                    self.index_base.new_entries(number(index)?, last.index, carried, first_term)?;
                let leader_commit = self.index_base.commit_index(commit, last, entries.is_empty())?;
                let entries = entries.iter().map(|entry| self.parse_entry(entry, names.as_deref()));
                let entries = entries.collect::<Option<_>>()?;
                let entries = self.recent_entries.share(entries);
                message(Body::AppendEntries { prev_log: last, entries, leader_commit })
            }
            RpcKind::Snapshot => Request::Snapshot { from, to, term, last },
            _ => {
                self.index_base.observe_candidate(last);
                message(Body::RequestVote { last_log: last })
            }
        };
        Some(ParsedRequest { request, misplaced, lacks_sender })
    }

    /// Parses a log entry; `None` if its term is invalid. A missing or null command is a no-op, and several
    /// command fields are joined with spaces.
    fn parse_entry(&mut self, entry: &Json<'_>, names: Option<&FieldNames>) -> Option<Entry> {
        let fields = entry.fields();
        let (term, commands): (_, Vec<&Field<'_>>) = match names {
            Some(names) => {
                let find_field = |name: &String| fields.iter().find(|field| field.name == *name);
                (
                    find_field(names.entry_term.as_ref()?),
                    names.command.iter().filter_map(find_field).collect(),
                )
            }
            None => {
                let find_field = |name| fields.iter().find(|field| name_matches(&field.name, name));
                self.needs_inference |= find_field("term").is_none() || find_field("command").is_none();
                (find_field("term"), find_field("command").into_iter().collect())
            }
        };
        let term = Term(unsigned(term)?);
        Some(match commands.as_slice() {
            [] => Entry::noop(term),
            [one] if one.value == Json::Null => Entry::noop(term),
            [one] => Entry::command(term, command(&self.commands.text_of(one))),
            all => Entry::command(
                term,
                command(&all.iter().map(|field| self.commands.text_of(field)).collect::<Vec<_>>().join(" ")),
            ),
        })
    }

    /// Parses a reply. Returns `None` if its term or result cannot be identified. Replies to snapshots are
    /// not read here and yield the default.
    fn parse_reply(&mut self, rpc: &str, kind: RpcKind, reply_fields: &[Field<'_>]) -> Option<Reply> {
        let names = self.field_names(rpc)?;
        let found =
            self.select_fields(reply_fields, roles(kind).1, names.as_deref().map(|names| &names.reply));
        if kind == RpcKind::Snapshot {
            return Some(Reply::default());
        }
        if names.as_ref().is_some_and(|names| names.reply.term.is_none()) {
            return None;
        }
        let term = message_term(found.term, reply_fields)?;
        // Without a result field only a bare heartbeat can be judged. If the RPC has such a field and this
        // reply omits it, it means `false`.
        if names.as_ref().is_some_and(|names| names.reply.agreed.is_none()) {
            return self.is_bare_heartbeat(rpc, Some(kind)).then_some(Reply { term, agreed: true });
        }
        let result = found.agreed.map_or(Some(false), |agreed| agreed.value.as_bool())?;
        let name = names.as_ref().and_then(|names| names.reply.agreed.as_deref());
        Some(Reply { term, agreed: result != name.is_some_and(is_negated_result) })
    }
}

/// Returns the entries of a request, or `None` if their form is not understood. `null`, `""` and `{}` are
/// empty lists.
fn entry_list<'f, 'a>(entries: &'f Json<'a>) -> Option<&'f [Json<'a>]> {
    match entries {
        Json::List(items) => Some(items),
        Json::Null => Some(&[]),
        Json::Text(text) if text.is_empty() => Some(&[]),
        Json::Object(fields) if fields.is_empty() => Some(&[]),
        _ => None,
    }
}

/// Returns the field that holds an entry's term.
fn term_of<'f, 'a>(entry: &'f Json<'a>, names: Option<&FieldNames>) -> Option<&'f Field<'a>> {
    let is_term = |field: &&Field<'_>| match names {
        Some(names) => names.entry_term.as_deref() == Some(&*field.name),
        None => name_matches(&field.name, "term"),
    };
    entry.fields().iter().find(is_term)
}

/// Returns a field as a non-negative integer. A missing or null field is 0.
fn unsigned(field: Option<&Field<'_>>) -> Option<u64> {
    number(field).and_then(|number| u64::try_from(number).ok())
}

pub(crate) fn command(raw: &str) -> Command {
    Command::from(raw.as_bytes())
}
