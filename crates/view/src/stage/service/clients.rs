//! The clients that are drawn, from the moment they send a request until shortly after its outcome.

use super::shortened;
use super::values::read_key;
use super::wrong_answer::{client_name, current_wrong_answer};
use crate::stage::waiting;
use raftglass_node::kv::{Answer, Command, RequestTag};
use raftglass_raft::ServerId;
use raftglass_sim::{
    Action, ClientRead, Journey, JourneyEnd, LegOutcome, Micros, Origin, ReadResult, Request, RequestOutcome,
    World,
};
use raftglass_text::CommandState;
use raftglass_text::stage::service as text;
use std::cmp::Reverse;

/// Maximum number of clients that are drawn.
const MAX_CLIENTS: usize = 3;

/// Virtual time for which a client stays after its outcome: about two heartbeat intervals.
const STAYS_FOR: Micros = Micros::from_millis(120);

/// Virtual time for which a client stays after a reload has cut it off. The page skips the wait for an election.
const STAYS_AFTER_RELOAD: Micros = Micros::from_millis(500);

/// Maximum lengths of a shown command and answer, in characters.
const MAX_COMMAND: usize = 12;
const MAX_ANSWER: usize = 10;

/// Determines which clients are drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Clients {
    #[default]
    Hidden,
    /// Those that wait, or whose outcome is recent.
    Recent,
    /// Those that wait, and the one that has sent last, however long ago that was.
    Latest,
    /// Only those that wait.
    Waiting,
    /// Those that wait, and those that have got their outcome through or after an action at this time.
    Since(Micros),
}

/// A client with its request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientView {
    pub origin: Origin,
    /// The client's name, such as `c1` or `c1#3`, if it has one.
    pub name: Option<String>,
    pub command: String,
    /// The server that the client talks to.
    pub server: ServerId,
    pub state: CommandState,
    /// The outcome in a few words.
    pub outcome: String,
    /// The remaining time of a retrying client's attempt, in twelfths of its timeout.
    pub timer: Option<u8>,
    /// The time for which an answered client has waited.
    pub waited: Option<String>,
    /// Whether the outcome is a value that was read.
    pub has_read: bool,
    /// Whether no order of the clients' requests explains the answer.
    pub is_wrong: bool,
}

impl ClientView {
    /// Returns the name and the command, such as `c1: set x 5`.
    #[must_use]
    pub fn request(&self) -> String {
        text::with_colon(&self.name.clone().unwrap_or_else(|| client_name(None)), &self.command)
    }
}

/// A request that may be drawn.
#[derive(Clone, Copy)]
enum Source<'a> {
    Journey(&'a Journey),
    Proposal(&'a Request),
    Read(&'a ClientRead),
}

/// The claim of a request to one of the few places for clients. The smallest wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The text is about the request: it is a part of a wrong answer, or the one that a lesson's step shows.
    Discussed,
    /// The latest request, which has got its outcome since a figure's button was pressed.
    LatestOutcome,
    /// A request that was sent at this time, and still waits. The longest wait wins.
    Waiting(Micros),
    /// A request that has got its outcome at this time. The latest wins.
    Ended(Reverse<Micros>),
}

/// Decides which requests may be drawn, and ranks them.
struct Ranking<'a> {
    world: &'a World,
    clients: Clients,
    /// The request that was sent last.
    latest: Option<Origin>,
    /// The request that has got the current wrong answer, and those that prove it wrong.
    in_wrong_answer: Vec<Origin>,
}

/// Returns the clients to draw in the order in which they have sent, and the number of further waiting ones.
pub(super) fn of(world: &World, clients: Clients, marks_wrong: bool) -> (Vec<ClientView>, usize) {
    if clients == Clients::Hidden {
        return (Vec::new(), 0);
    }
    let ranking = Ranking::new(world, clients);
    let mut candidates: Vec<(Rank, Source)> =
        sources(world).filter_map(|source| Some((ranking.rank(source)?, source))).collect();

    let mut drawn: Vec<Source> = Vec::new();
    while drawn.len() < MAX_CLIENTS
        && let Some(best) = (0..candidates.len()).min_by_key(|number| candidates[*number].0)
    {
        let (_, source) = candidates.remove(best);
        drawn.insert(drawn.partition_point(|other| other.sent() <= source.sent()), source);
    }

    let without_place = candidates.iter().filter(|(_, source)| source.ended().is_none()).count();
    // Journeys are kept only for the latest commands, so a client can wait without one.
    let without_journey = world.clients().iter().filter(|client| client.call().is_some()).count()
        - world.journeys().filter(|journey| journey.end.is_none()).count();
    let views = drawn.into_iter().filter_map(|source| source.view(world, marks_wrong)).collect();
    (views, without_place + without_journey)
}

/// Returns all requests that the world still knows.
fn sources(world: &World) -> impl Iterator<Item = Source<'_>> {
    let journeys = world.journeys().map(|journey| Source::Journey(journey));
    let proposals = world.requests().iter().map(Source::Proposal);
    let reads = world.reads().iter().map(Source::Read);
    journeys.chain(proposals).chain(reads)
}

impl Ranking<'_> {
    fn new(world: &World, clients: Clients) -> Ranking<'_> {
        let exchanges = current_wrong_answer(world)
            .into_iter()
            .flat_map(|wrong| wrong.before.iter().chain([&wrong.request]));
        Ranking {
            world,
            clients,
            latest: sources(world).max_by_key(|source| source.sent()).map(Source::origin),
            in_wrong_answer: exchanges.map(|exchange| exchange.origin).collect(),
        }
    }

    /// Returns the rank of a request, or `None` if it is not drawn even if there is room.
    fn rank(&self, source: Source) -> Option<Rank> {
        if self.in_wrong_answer.contains(&source.origin()) {
            return if self.is_replaced(source) { None } else { Some(Rank::Discussed) };
        }
        let Some(ended) = source.ended() else { return Some(Rank::Waiting(source.sent())) };
        let is_latest = Some(source.origin()) == self.latest;
        match self.clients {
            Clients::Hidden | Clients::Waiting => None,
            Clients::Latest => is_latest.then_some(Rank::Discussed),
            Clients::Since(pressed_at) => {
                // An answer at the moment of the press is news only if the press sent the request. A failure always is.
                let is_ended_by_press =
                    ended == pressed_at && (source.sent() == pressed_at || source.answer().is_err());
                let is_new = ended > pressed_at || is_ended_by_press;
                if !is_new || self.is_replaced(source) {
                    return None;
                }
                Some(if is_latest { Rank::LatestOutcome } else { Rank::Ended(Reverse(ended)) })
            }
            Clients::Recent => {
                if !self.is_recent(ended) || self.is_replaced(source) {
                    return None;
                }
                Some(Rank::Ended(Reverse(ended)))
            }
        }
    }

    /// Returns whether an outcome at the time `ended` is still shown.
    fn is_recent(&self, ended: Micros) -> bool {
        let last_action = self.world.record().actions().last();
        let is_ended_by_reload =
            last_action.is_some_and(|last| matches!(last.action, Action::ReloadAll) && last.at == ended);
        self.world.now().since(ended) < if is_ended_by_reload { STAYS_AFTER_RELOAD } else { STAYS_FOR }
    }

    /// Returns whether the same client has sent a later request. A client is drawn with one request only.
    fn is_replaced(&self, source: Source) -> bool {
        let Origin::Client(tag) = source.origin() else { return false };
        self.world.journeys().any(|later| later.tag.client == tag.client && later.tag.serial > tag.serial)
    }
}

impl Source<'_> {
    fn origin(self) -> Origin {
        match self {
            Source::Journey(journey) => Origin::Client(journey.tag),
            Source::Proposal(request) => Origin::Proposal(request.id),
            Source::Read(read) => Origin::Read(read.id),
        }
    }

    fn sent(self) -> Micros {
        match self {
            Source::Journey(journey) => journey.since,
            Source::Proposal(request) => request.at,
            Source::Read(read) => read.at,
        }
    }

    fn ended(self) -> Option<Micros> {
        match self {
            Source::Journey(journey) => journey.end.as_ref().map(|(at, _)| *at),
            Source::Proposal(request) => match request.outcome {
                RequestOutcome::Pending => None,
                RequestOutcome::Answered { at, .. }
                | RequestOutcome::Lost { at, .. }
                | RequestOutcome::Maybe { at, .. } => Some(at),
            },
            Source::Read(read) => match read.result {
                ReadResult::Pending => None,
                ReadResult::Answered { at, .. } | ReadResult::Lost { at } => Some(at),
            },
        }
    }

    /// Returns the client's name, its command and its current server.
    fn request(self) -> Option<(Option<String>, String, ServerId)> {
        Some(match self {
            Source::Journey(journey @ Journey { tag, command, .. }) => {
                (Some(tag.client.to_string()), command.clone(), journey.current_leg()?.server)
            }
            Source::Proposal(Request { command, server, .. }) => match command.split_once(' ') {
                Some((tag, command)) if tag.parse::<RequestTag>().is_ok() => {
                    (Some(tag.to_owned()), command.to_owned(), *server)
                }
                _ => (None, command.clone(), *server),
            },
            Source::Read(read) => (None, Command::Get { key: read.key.clone() }.to_string(), read.server),
        })
    }

    /// Returns the answer, or else the state of a request without one.
    fn answer(self) -> Result<Answer, CommandState> {
        match self {
            Source::Journey(journey) => match &journey.end {
                None => Err(CommandState::Waiting),
                Some((_, JourneyEnd::Answered(answer))) => Ok(answer.clone()),
                Some((_, JourneyEnd::GaveUp(_))) => Err(CommandState::Unknown),
            },
            Source::Proposal(request) => match &request.outcome {
                RequestOutcome::Pending => Err(CommandState::Waiting),
                RequestOutcome::Answered { answer, .. } => Ok(answer.clone()),
                RequestOutcome::Lost { .. } => Err(CommandState::Failed),
                RequestOutcome::Maybe { .. } => Err(CommandState::Unknown),
            },
            Source::Read(read) => match &read.result {
                ReadResult::Pending => Err(CommandState::Waiting),
                ReadResult::Answered { value, .. } => {
                    Ok(value.clone().map_or(Answer::NotFound, Answer::Value))
                }
                ReadResult::Lost { .. } => Err(CommandState::Failed),
            },
        }
    }

    /// Returns the client as it is drawn. With `marks_wrong`, an answer that the history contradicts is marked.
    fn view(self, world: &World, marks_wrong: bool) -> Option<ClientView> {
        let (name, command, server) = self.request()?;
        let (answer, origin) = (self.answer(), self.origin());
        let has_read = answer.is_ok() && read_key(&command).is_some();
        let is_wrong = marks_wrong
            && answer.is_ok()
            && world.check_client_history().wrong.iter().any(|wrong| wrong.request.origin == origin);
        let outcome = match &answer {
            Ok(answer) => answer_in_words(answer, has_read),
            Err(state) => self.state_in_words(*state, server),
        };
        Some(ClientView {
            origin,
            name,
            command: shortened(&command, MAX_COMMAND),
            server,
            state: match answer {
                // A newer request has overtaken it, and it may or may not have been executed before.
                Ok(Answer::Stale { .. }) => CommandState::Unknown,
                Ok(_) => CommandState::Done,
                Err(state) => state,
            },
            outcome: if is_wrong { text::marked_wrong(&outcome) } else { outcome },
            timer: self.timer(world),
            waited: match self.ended() {
                Some(at) if answer.is_ok() && !is_wrong => Some(text::waited(at.since(self.sent()))),
                _ => None,
            },
            has_read,
            is_wrong,
        })
    }

    /// Describes a request to `server` that has no answer.
    fn state_in_words(self, state: CommandState, server: ServerId) -> String {
        match state {
            CommandState::Waiting if self.is_redirected() => text::WILL_RETRY.to_string(),
            CommandState::Waiting => text::waiting_for(server),
            CommandState::Unknown => text::UNKNOWN.to_string(),
            _ if matches!(self, Source::Read(_)) => text::answer(None),
            // A write fails only if another entry is committed at its index.
            _ => text::OVERWRITTEN.to_string(),
        }
    }

    /// Returns whether the client has been sent to another server, and has not asked that one yet.
    fn is_redirected(self) -> bool {
        let Source::Journey(journey) = self else { return false };
        journey.legs.last().is_some_and(|leg| leg.heard && matches!(leg.fate, LegOutcome::Redirected { .. }))
    }

    /// Returns the remaining time of a retrying client's attempt, in twelfths of its timeout.
    fn timer(self, world: &World) -> Option<u8> {
        let Source::Journey(Journey { tag, end: None, .. }) = self else { return None };
        let remaining = waiting::deadline(world, tag.client)?.since(world.now());
        let timeout = world.setup().clients.patience.0.max(1);
        Some((12 * remaining.0).div_ceil(timeout) as u8)
    }
}

/// Describes an answer in a few words. `has_read` is whether it answers a read.
fn answer_in_words(answer: &Answer, has_read: bool) -> String {
    match answer {
        Answer::Value(value) if has_read => text::value_read(Some(&shortened(value, MAX_ANSWER))),
        Answer::Value(value) => text::with_colon(&text::DONE, &shortened(value, MAX_ANSWER)),
        Answer::NotFound => text::value_read(None),
        // The paper's figures have commands that are only letters.
        Answer::Ok | Answer::Invalid(_) => text::DONE.to_string(),
        Answer::Stale { .. } => text::UNKNOWN.to_string(),
        _ => text::NOT_CHANGED.to_string(),
    }
}
