//! A wrong answer to a client, and the requests that show why it is wrong, as bars over time.

use raftglass_node::kv::{ClientId, Command};
use raftglass_raft::{Index, ServerId};
use raftglass_sim::{Exchange, Micros, Server, World, WrongAnswer};
use raftglass_text::Sentence;
use raftglass_text::learn::introduction::CLIENT;
use raftglass_text::stage::service as text;
use std::rc::Rc;

/// Virtual time after which a wrong answer or a violation is no longer news.
pub(super) const NEWS_FOR: Micros = Micros::from_millis(1_000);

/// The view model of a wrong answer.
#[derive(Clone, PartialEq, Debug)]
pub struct WrongAnswerView {
    pub sentence: Rc<Sentence>,
    /// The requests in the order in which they were sent.
    pub bars: Vec<Bar>,
}

/// A request, from the moment it was sent until its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bar {
    /// The client's name, the command and the answer.
    pub label: String,
    /// The ends of the bar, in percent of the axis. The axis keeps the order of events, but not their distances.
    pub span: (usize, usize),
    /// The virtual times of the ends, for screen readers.
    pub interval: String,
    pub is_answered: bool,
    pub is_wrong: bool,
    pub is_read: bool,
    pub server: ServerId,
    /// The index of the request's log entry if that is known, and a server that still has the entry.
    pub entry: Option<(Index, Option<ServerId>)>,
}

/// Returns the latest wrong answer as long as it is news: for a while, and until the next action.
#[must_use]
pub fn current_wrong_answer(world: &World) -> Option<&WrongAnswer> {
    let wrong = world.check_client_history().wrong.last()?;
    let at = wrong.request.reply.as_ref()?.at;
    let has_acted_since = world.record().actions().last().is_some_and(|action| action.at > at);
    (world.now().since(at) < NEWS_FOR && !has_acted_since).then_some(wrong)
}

impl WrongAnswerView {
    #[must_use]
    pub fn new(wrong: &WrongAnswer, world: &World) -> WrongAnswerView {
        let mut exchanges: Vec<&Exchange> = Vec::new();
        for exchange in wrong.others.iter().chain(&wrong.before).chain([&wrong.request]) {
            exchanges.insert(exchanges.partition_point(|other| other.position < exchange.position), exchange);
        }
        let answered = |exchange: &Exchange| exchange.reply.as_ref().map(|reply| reply.position);
        let ends =
            || exchanges.iter().flat_map(|exchange| [Some(exchange.position), answered(exchange)]).flatten();
        let percent =
            |position: u64| 100 * ends().filter(|end| *end < position).count() / (ends().count() - 1);
        let bar = |exchange: &&Exchange| {
            let Exchange { client, command, reply, .. } = exchange;
            let (server, entry) =
                reply.as_ref().map_or((exchange.server, exchange.entry), |reply| (reply.server, reply.entry));
            let seconds = |at: Micros| raftglass_text::seconds(at.0);
            Bar {
                label: format!(
                    "{}: {command} → {}",
                    client_name(*client),
                    text::answer(reply.as_ref().map(|reply| &reply.answer))
                ),
                span: (percent(exchange.position), answered(exchange).map_or(100, percent)),
                interval: text::interval(
                    &seconds(exchange.sent),
                    reply.as_ref().map(|reply| seconds(reply.at)).as_deref(),
                ),
                is_answered: reply.is_some(),
                is_wrong: **exchange == wrong.request,
                server,
                is_read: matches!(command, Command::Get { .. }),
                entry: entry.map(|entry| {
                    let holds = |server: &&Server| server.log().contains(entry);
                    (
                        entry.index,
                        world.server(server).into_iter().chain(world.servers()).find(holds).map(Server::id),
                    )
                }),
            }
        };
        WrongAnswerView {
            sentence: Rc::new(text::wrong_answer(wrong)),
            bars: exchanges.iter().map(bar).collect(),
        }
    }
}

/// Returns the name of a client. One that proposes or reads directly has no ID.
pub(super) fn client_name(client: Option<ClientId>) -> String {
    client.map_or_else(|| CLIENT.to_string(), |client| client.to_string())
}
