//! The clients that are drawn, from the moment they send a request until shortly after its outcome.

use super::shortened;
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

/// Returns the clients to draw in the order in which they have sent, and the number of further waiting ones.
pub(super) fn of(world: &World, clients: Clients, marks_wrong: bool) -> (Vec<ClientView>, usize) {
    if clients == Clients::Hidden {
        return (Vec::new(), 0);
    }
    let sources = || {
        let journeys = world.journeys().map(|journey| Source::Journey(journey));
        journeys
            .chain(world.requests().iter().map(Source::Proposal))
            .chain(world.reads().iter().map(Source::Read))
    };
    let latest = sources().max_by_key(|source| source.sent()).map(Source::origin);
    let involved =
        current_wrong_answer(world).into_iter().flat_map(|wrong| wrong.before.iter().chain([&wrong.request]));
    let involved: Vec<Origin> = involved.map(|exchange| exchange.origin).collect();
    // A client is drawn with one request only.
    let is_replaced = |source: Source| {
        let Origin::Client(tag) = source.origin() else { return false };
        world.journeys().any(|later| later.tag.client == tag.client && later.tag.serial > tag.serial)
    };
    let reload = world.record().actions().last().filter(|last| last.action == Action::ReloadAll);
    let reloaded_at = reload.map(|reload| reload.at);
    let rank = |source: Source| match source.ended() {
        _ if involved.contains(&source.origin()) => (!is_replaced(source)).then_some((0, 0)),
        None => Some((1, source.sent().0)),
        Some(_) if clients == Clients::Waiting => None,
        Some(_) if clients == Clients::Latest => (Some(source.origin()) == latest).then_some((0, 0)),
        Some(at) => {
            if let Clients::Since(start) = clients {
                // An action can end a request without an answer, but it answers only its own.
                let is_new =
                    at > start || at == start && (source.sent() == start || source.answer().is_err());
                let priority = if Some(source.origin()) == latest { 0 } else { 2 };
                return (is_new && !is_replaced(source)).then_some((priority, u64::MAX - at.0));
            }
            let stays_for = if reloaded_at == Some(at) { STAYS_AFTER_RELOAD } else { STAYS_FOR };
            (world.now().since(at) < stays_for && !is_replaced(source)).then(|| (2, u64::MAX - at.0))
        }
    };
    let mut drawn: Vec<Source> = Vec::new();
    let mut ranked: Vec<((u8, u64), Source)> =
        sources().filter_map(|source| Some((rank(source)?, source))).collect();
    while let Some(best) =
        (0..ranked.len()).min_by_key(|number| ranked[*number].0).filter(|_| drawn.len() < MAX_CLIENTS)
    {
        let (_, source) = ranked.remove(best);
        drawn.insert(drawn.partition_point(|other| other.sent() <= source.sent()), source);
    }
    // Journeys are kept only for the latest commands.
    let without_journey = world.clients().iter().filter(|client| client.call().is_some()).count()
        - world.journeys().filter(|journey| journey.end.is_none()).count();
    let more = ranked.iter().filter(|(_, source)| source.ended().is_none()).count() + without_journey;
    (drawn.into_iter().filter_map(|source| source.view(world, marks_wrong)).collect(), more)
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

    fn view(self, world: &World, marks_wrong: bool) -> Option<ClientView> {
        let ((name, command, server), answer, origin) = (self.request()?, self.answer(), self.origin());
        let is_redirected = matches!(self, Source::Journey(Journey { legs, end: None, .. })
            if legs.last().is_some_and(|leg| leg.heard && matches!(leg.fate, LegOutcome::Redirected { .. })));
        let has_read = answer.is_ok() && matches!(command.parse(), Ok(Command::Get { .. }));
        let outcome = match &answer {
            Ok(Answer::Value(value)) if has_read => text::value_read(Some(&shortened(value, MAX_ANSWER))),
            Ok(Answer::NotFound) => text::value_read(None),
            Ok(Answer::Value(value)) => text::with_colon(&text::DONE, &shortened(value, MAX_ANSWER)),
            // The paper's figures have commands that are only letters.
            Ok(Answer::Ok | Answer::Invalid(_)) => text::DONE.to_string(),
            Err(CommandState::Waiting) if is_redirected => text::WILL_RETRY.to_string(),
            Err(CommandState::Waiting) => text::waiting_for(server),
            Ok(Answer::Stale { .. }) | Err(CommandState::Unknown) => text::UNKNOWN.to_string(),
            // The leader may also have crashed.
            Err(_) if matches!(self, Source::Read(_)) => text::answer(None),
            Ok(_) => text::NOT_CHANGED.to_string(),
            Err(_) => text::REFUSED.to_string(),
        };
        let is_wrong = marks_wrong
            && answer.is_ok()
            && world.check_client_history().wrong.iter().any(|wrong| wrong.request.origin == origin);
        let deadline = match origin {
            Origin::Client(tag) if self.ended().is_none() => waiting::deadline(world, tag.client),
            _ => None,
        };
        let patience = world.setup().clients.patience.0.max(1);
        Some(ClientView {
            timer: deadline.map(|deadline| (12 * deadline.since(world.now()).0).div_ceil(patience) as u8),
            waited: self
                .ended()
                .filter(|_| answer.is_ok() && !is_wrong)
                .map(|at| text::waited(at.since(self.sent()))),
            origin,
            name,
            command: shortened(&command, MAX_COMMAND),
            server,
            state: match answer {
                Ok(Answer::Stale { .. }) => CommandState::Unknown,
                Ok(_) => CommandState::Done,
                Err(state) => state,
            },
            outcome: if is_wrong { text::marked_wrong(&outcome) } else { outcome },
            has_read,
            is_wrong,
        })
    }
}
