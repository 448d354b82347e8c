//! Objects become calls between servers, in the words of the program under test.

use super::clock::When;
use super::counting::number;
use super::counting::{Counting, is_null};
use super::event::{Call, Misplaced, Outcome, Reply, Request};
use super::json::{Field, Json};
use super::names::{Kind, kind, same, says_pre_vote, says_refused};
use super::roles::{Names, Role, names, roles};
use super::survey::{Calls, Cell};
use raftglass_raft::{Body, Command, Entry, Message, ServerId, Term};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// What requests are called that only ask who would vote.
const PRE_VOTE: &str = "PreVote";

/// The calls of each RPC as they stand there, from which it is found out what their fields are.
#[derive(Default)]
pub(super) struct Survey {
    rpcs: BTreeMap<String, Calls>,
    /// How many tests have begun.
    pub(super) tests: usize,
}

impl Survey {
    pub(super) fn call(&mut self, object: &Json<'_>) {
        let Some(rpc) = object.get("rpc").and_then(Json::text) else { return };
        let (args, reply) = (fields(asked(object)), fields(answered(object)));
        if !args.is_empty() && !is_pre_vote(&args) {
            let at = object.field("at").map_or(Cell::Nothing, |at| Cell::of(&at.value, at.raw));
            let calls = self.rpcs.entry(rpc.to_owned()).or_default();
            let has_sender = object.get("from").is_some_and(|from| *from != Json::Null);
            calls.lacks_sender |= !has_sender && object.get("lost").is_none();
            calls.add(at, self.tests, &args, &reply);
        }
    }
}

/// What is known of the program under test.
#[derive(Default)]
pub(super) struct Program {
    /// What the fields of its RPCs are called, if that was found out; until then they have to have the names of Figure 2.
    rpcs: Option<BTreeMap<String, Rc<Names>>>,
    /// Some have other names.
    pub(super) is_unclear: bool,
    /// The servers that have names instead of small numbers.
    pub(super) names: BTreeMap<ServerId, String>,
    /// The names of the fields of each RPC that is not understood.
    pub(super) unknown: BTreeMap<String, Vec<String>>,
    /// Whether the first entry has index 0, because nothing before it is null.
    from_zero: bool,
    /// How it counts entries in the open test.
    counting: Counting,
    /// How servers are written where they answer, and where they ask.
    answer_as: BTreeSet<Manner>,
    ask_as: BTreeSet<Manner>,
}

/// How a server is written, so far as it shows that two names are not of one kind: as a small number, or with which signs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Manner {
    Number,
    Name(String),
}

impl Manner {
    fn of(server: &Json<'_>) -> Option<Manner> {
        let digits = |text: &str| text.chars().filter(|letter| !letter.is_alphanumeric()).collect();
        Some(match server.number() {
            Some(0..=63) => Manner::Number,
            Some(_) => Manner::Name(String::new()),
            None => Manner::Name(digits(server.text()?)),
        })
    }
}

impl Program {
    pub(super) fn of(survey: &Survey) -> Program {
        let understood = survey.rpcs.iter().filter_map(|(rpc, calls)| {
            let fields = calls.args.names.iter().chain(&calls.replies.names).map(String::as_str);
            Some((rpc.clone(), Rc::new(names(kind(rpc, fields)?, calls)?)))
        });
        let rpcs: BTreeMap<String, Rc<Names>> = understood.collect();
        let from_zero = rpcs
            .iter()
            .any(|(rpc, names)| survey.rpcs.get(rpc).is_some_and(|calls| counts_from_zero(names, calls)));
        Program { rpcs: Some(rpcs), from_zero, counting: Counting::new(from_zero), ..Program::default() }
    }

    /// Whether servers have other names where they answer than where they ask, so that nobody knows who is who.
    pub(super) fn mixes_names(&self) -> bool {
        !self.ask_as.is_empty() && !self.answer_as.is_empty() && self.ask_as.is_disjoint(&self.answer_as)
    }

    /// Another test may be another program's.
    pub(super) fn begin_test(&mut self) {
        self.counting = Counting::new(self.from_zero);
    }

    /// What an object tells of a call.
    pub(super) fn call(&mut self, object: &Json<'_>, when: When) -> Option<Call> {
        let name = object.get("rpc")?.text()?;
        let to = object.get("at").or_else(|| object.get("to")).and_then(|to| self.server(to));
        let from = object.get("from").and_then(|from| self.server(from));
        let (args, said) = (fields(asked(object)), fields(answered(object)));
        // A request that was lost has no reply whose fields could say it.
        let surveyed = || self.rpcs.as_ref()?.get(name)?.kind;
        let (name, kind) =
            match kind(name, args.iter().chain(said.iter()).map(|field| &*field.name)).or_else(surveyed) {
                Some(Kind::Vote) if is_pre_vote(&args) => (PRE_VOTE, Some(Kind::Beside)),
                kind => (name, kind),
            };
        if let Some(at) = object.get("at") {
            self.answer_as.extend(Manner::of(at));
        }
        let request = to.zip(kind).and_then(|(to, kind)| self.request(name, kind, &args, (from, to)));
        let (request, misplaced) = request.unzip();
        let (request, outcome) = match object.get("lost").and_then(Json::text) {
            Some("reply") => (request, Outcome::ReplyLost),
            Some(_) => (request, Outcome::NotDelivered),
            None => {
                let reply = kind.filter(|_| request.is_some()).and_then(|kind| self.reply(name, kind, &said));
                let reply = reply.map(|reply| match &request {
                    // There is nothing in it to refuse but its term.
                    Some(Request::Message(message)) if self.is_sign_of_life(name, kind) => {
                        Reply { agreed: reply.term <= message.term, ..reply }
                    }
                    _ => reply,
                });
                // An answer that cannot be read tells no more than a request that cannot.
                (
                    request.filter(|_| reply.is_some()),
                    Outcome::Handled { end: when.ends, reply: reply.unwrap_or_default() },
                )
            }
        };
        if request.is_none() && !args.is_empty() && kind != Some(Kind::Beside) {
            let known = self.unknown.entry(name.to_owned()).or_default();
            for field in args.iter().chain(said.iter()) {
                if !known.iter().any(|name| *name == field.name) {
                    known.push(field.name.clone().into_owned());
                }
            }
        }
        let request = request.unwrap_or_else(|| Request::Other { from, to, name: name.to_owned() });
        let number = object.get("n").and_then(Json::count);
        Some(Call { number, sent: when.sent, request, misplaced: misplaced.flatten(), outcome })
    }

    /// The field of each role. One that is not there holds zero, and is left out where zeros are.
    fn pick<'f, 'a>(
        &mut self,
        fields: &'f [Field<'a>],
        roles: &[Role],
        names: Option<&[Option<String>]>,
    ) -> Vec<Option<&'f Field<'a>>> {
        let Some(names) = names else {
            let exact = |role: &Role| fields.iter().find(|field| same(&field.name, role.name));
            let found: Vec<_> = roles.iter().map(exact).collect();
            self.is_unclear |= found.iter().any(Option::is_none);
            return found;
        };
        names.iter().map(|name| fields.iter().find(|field| Some(&*field.name) == name.as_deref())).collect()
    }

    /// What the fields of an RPC are called; `None` if it is not understood.
    fn names(&self, rpc: &str) -> Option<Option<Rc<Names>>> {
        match &self.rpcs {
            Some(rpcs) => rpcs.get(rpc).cloned().map(Some),
            None => Some(None),
        }
    }

    /// Whether an RPC of leaders has neither entries nor the one before them, but only says that there is a leader.
    fn is_sign_of_life(&self, rpc: &str, kind: Option<Kind>) -> bool {
        let lacks =
            |names: &Names| [2, 4].iter().all(|role| names.args.get(*role).is_none_or(Option::is_none));
        kind == Some(Kind::Append) && self.names(rpc).flatten().is_some_and(|names| lacks(&names))
    }

    /// What is asked, and by whom, if the network tells that: some programs leave it out, or say it wrongly.
    fn request(
        &mut self,
        rpc: &str,
        kind: Kind,
        args: &[Field<'_>],
        (sender, to): (Option<ServerId>, ServerId),
    ) -> Option<(Request, Option<Misplaced>)> {
        if args.is_empty() || kind == Kind::Beside {
            return None;
        }
        let names = self.names(rpc)?;
        let found = self.pick(args, roles(kind).0, names.as_deref().map(|names| names.args.as_slice()));
        let &[term, from, index, entry_term, ..] = found.as_slice() else { return None };
        let from = match sender {
            Some(sender) => sender,
            None => match from {
                Some(from) => {
                    self.ask_as.extend(Manner::of(&from.value));
                    self.server(&from.value)?
                }
                // Where zeros are left out, so is server 0.
                None if self.names.is_empty() => {
                    names.as_ref()?.args.get(1)?.as_ref()?;
                    ServerId::new(1)?
                }
                None => return None,
            },
        };
        // Only all calls tell where the first entry is then.
        self.is_unclear |= names.is_none() && is_null(index);
        let term = Term(count(term)?);
        let last = self.counting.entry_id(index, entry_term)?;
        let mut misplaced = None;
        let body = match found.get(4..) {
            Some(&[entries, commit]) => {
                let carried = entries.map_or(Some(&[][..]), |entries| list(&entries.value))?;
                let first_term = carried.first().and_then(|first| number(term_of(first, names.as_deref())));
                let entries;
                (entries, misplaced) =
                    self.counting.new_entries(number(index)?, last.index, carried, first_term)?;
                let leader_commit = self.counting.committed(commit, last, entries.is_empty())?;
                let entries = entries.iter().map(|entry| self.entry(entry, names.as_deref()));
                let entries = entries.collect::<Option<_>>()?;
                Body::AppendEntries { prev_log: last, entries, leader_commit }
            }
            _ if kind == Kind::Snapshot => return Some((Request::Snapshot { from, to, term, last }, None)),
            _ => {
                self.counting.stands(last);
                Body::RequestVote { last_log: last }
            }
        };
        Some((Request::Message(Message { from, to, term, body }), misplaced))
    }

    fn entry(&mut self, entry: &Json<'_>, names: Option<&Names>) -> Option<Entry> {
        let fields = entry.fields();
        let (term, commands): (_, Vec<&Field<'_>>) = match names {
            Some(names) => {
                let called = |name: &String| fields.iter().find(|field| field.name == *name);
                (called(names.entry_term.as_ref()?), names.command.iter().filter_map(called).collect())
            }
            None => {
                let called = |name| fields.iter().find(|field| same(&field.name, name));
                self.is_unclear |= called("term").is_none() || called("command").is_none();
                (called("term"), called("command").into_iter().collect())
            }
        };
        let term = Term(count(term)?);
        Some(match commands.as_slice() {
            [] => Entry::noop(term),
            [one] if one.value == Json::Null => Entry::noop(term),
            [one] => Entry::command(term, command(one.raw)),
            all => Entry::command(
                term,
                command(&all.iter().map(|field| field.raw).collect::<Vec<_>>().join(" ")),
            ),
        })
    }

    fn reply(&mut self, rpc: &str, kind: Kind, said: &[Field<'_>]) -> Option<Reply> {
        let names = self.names(rpc)?;
        let found = self.pick(said, roles(kind).1, names.as_deref().map(|names| names.reply.as_slice()));
        if kind == Kind::Snapshot {
            return Some(Reply::default());
        }
        if names.as_ref().is_some_and(|names| names.reply.first().is_none_or(Option::is_none)) {
            return None;
        }
        let term = Term(count(found.first().copied().flatten())?);
        // What is neither yes nor no cannot be judged. Only where zeros are left out does nothing mean no.
        if names.as_ref().is_some_and(|names| names.reply.get(1).is_none_or(Option::is_none)) {
            return self.is_sign_of_life(rpc, Some(kind)).then_some(Reply { term, agreed: true });
        }
        let field = found.get(1).copied().flatten();
        let yes = field.map_or(Some(false), |agreed| agreed.value.yes())?;
        let name = names.as_ref().and_then(|names| names.reply.get(1)?.as_deref());
        Some(Reply { term, agreed: yes != name.is_some_and(says_refused) })
    }

    /// Small numbers are kept, so that S0 stays the first; names are given numbers from the top.
    pub(super) fn server(&mut self, name: &Json<'_>) -> Option<ServerId> {
        let digits = name.number().map(|number| number.to_string());
        let text = match name {
            Json::Number(_) | Json::Text(_) => digits.as_deref().or_else(|| name.text())?,
            _ => return None,
        };
        // The lab's network says "2", or "server-0-2" where there are groups.
        let number = text.strip_prefix("server-").and_then(|rest| rest.rsplit('-').next()).unwrap_or(text);
        if let Some(server) = number.parse().ok().and_then(|number: u8| ServerId::new(number.checked_add(1)?))
        {
            return Some(server);
        }
        if let Some((known, _)) = self.names.iter().find(|(_, name)| *name == text) {
            return Some(*known);
        }
        let server = ServerId::new(ServerId::MAX.checked_sub(u8::try_from(self.names.len()).ok()?)?)?;
        self.names.insert(server, text.to_owned());
        Some(server)
    }
}

/// Whether an entry stands at index 0, and nothing is null.
fn counts_from_zero(names: &Names, calls: &Calls) -> bool {
    let column = |role: usize| {
        let name = names.args.get(role)?.as_ref()?;
        calls.args.names.iter().position(|known| known == name)
    };
    let (Some(index), Some(term)) = (column(2), column(3)) else { return false };
    let is_first = |(index, term): (Cell, Cell)| index == Cell::Number(0) && term.number() > Some(0);
    calls.args.column(index).any(|cell| cell == Cell::Nothing)
        && calls.args.column(index).zip(calls.args.column(term)).any(is_first)
}

/// What was asked.
fn asked<'o, 'a>(call: &'o Json<'a>) -> Option<&'o Json<'a>> {
    ["args", "request", "req"].iter().find_map(|name| call.get(name))
}

/// What was answered.
fn answered<'o, 'a>(call: &'o Json<'a>) -> Option<&'o Json<'a>> {
    ["reply", "response", "resp"].iter().find_map(|name| call.get(name))
}

/// The entries of a request; `None` if they are in a form that is not understood.
fn list<'f, 'a>(entries: &'f Json<'a>) -> Option<&'f [Json<'a>]> {
    match entries {
        Json::List(items) => Some(items),
        Json::Null => Some(&[]),
        Json::Text(text) if text.is_empty() => Some(&[]),
        Json::Object(fields) if fields.is_empty() => Some(&[]),
        _ => None,
    }
}

/// Whether a request for votes only asks who would vote, which changes nothing: some programs use one RPC for both.
fn is_pre_vote(args: &[Field<'_>]) -> bool {
    args.iter().any(|field| says_pre_vote(&field.name) && field.value.yes() == Some(true))
}

/// The fields of a struct. Those of a struct in it come after it, as if they were its own: `LastLog` with `Index` is
/// `LastLogIndex`, too.
fn fields<'f, 'a>(object: Option<&'f Json<'a>>) -> Cow<'f, [Field<'a>]> {
    let own = object.map(Json::fields).unwrap_or_default();
    let has_tuples = |field: &Field<'_>| matches!(field.value.items().first(), Some(Json::List(_)));
    let has_wrappers = |field: &Field<'_>| field.value.items().first().and_then(unwrapped).is_some();
    if own.iter().all(|field| field.value.fields().is_empty() && !has_tuples(field) && !has_wrappers(field)) {
        return Cow::Borrowed(own);
    }
    let mut fields = Vec::new();
    for field in own {
        if has_tuples(field) {
            let items = items(field.raw).into_iter().map(|(item, raw)| match item {
                Json::List(_) => Json::Object(tuple(raw)),
                item => item,
            });
            fields.push(Field { value: Json::List(items.collect()), ..field.clone() });
            continue;
        }
        if has_wrappers(field) {
            let items = field.value.items().iter().map(|item| unwrapped(item).unwrap_or(item).clone());
            fields.push(Field { value: Json::List(items.collect()), ..field.clone() });
            continue;
        }
        let mut inner = field.value.fields().iter();
        // Some send the entries together with the index of the first one.
        if same(&field.name, "entries")
            && let Some(list) = inner.find(|inner| matches!(inner.value, Json::List(_)))
        {
            fields.push(Field { name: field.name.clone(), ..list.clone() });
            continue;
        }
        fields.push(field.clone());
        for inner in field.value.fields() {
            fields.push(Field { name: format!("{}{}", field.name, inner.name).into(), ..inner.clone() });
        }
    }
    Cow::Owned(fields)
}

/// The entry inside of an object that only adds its type, as some serializers write it. An object with a number of its own is the entry
/// itself, whatever its command holds.
fn unwrapped<'f, 'a>(wrapper: &'f Json<'a>) -> Option<&'f Json<'a>> {
    let values = || wrapper.fields().iter().map(|field| &field.value);
    let entry = values().find(|value| value.fields().iter().any(|field| same(&field.name, "term")))?;
    values().all(|value| value.number().is_none()).then_some(entry)
}

/// The fields of a struct that is written as a list, as many languages write tuples. Their places are their names.
fn tuple(raw: &str) -> Vec<Field<'_>> {
    let fields = items(raw).into_iter().zip(0..);
    fields.map(|((value, raw), place)| Field { name: place.to_string().into(), value, raw }).collect()
}

/// The items of a list, each as it stands there, too.
fn items(raw: &str) -> Vec<(Json<'_>, &str)> {
    let mut items = Vec::new();
    let mut rest = raw.trim_start().strip_prefix('[');
    while let Some((value, length)) = rest.and_then(Json::read) {
        let (raw, after) = rest.unwrap_or_default().split_at(length);
        items.push((value, raw.trim()));
        rest = after.trim_start().strip_prefix(',');
    }
    items
}

/// The field that holds an entry's term.
fn term_of<'f, 'a>(entry: &'f Json<'a>, names: Option<&Names>) -> Option<&'f Field<'a>> {
    let is_it = |field: &&Field<'_>| match names {
        Some(names) => names.entry_term.as_deref() == Some(&*field.name),
        None => same(&field.name, "term"),
    };
    entry.fields().iter().find(is_it)
}

fn count(field: Option<&Field<'_>>) -> Option<u64> {
    number(field).and_then(|number| u64::try_from(number).ok())
}

pub(super) fn command(raw: &str) -> Command {
    Command::from(raw.as_bytes())
}
