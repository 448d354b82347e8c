//! The client that is drawn from the moment it sends a command until shortly after the outcome.

use raftglass_node::kv::RequestTag;
use raftglass_raft::{Payload, ServerId};
use raftglass_sim::{ClientRead, Journey, JourneyEnd, Micros, ReadResult, Request, RequestOutcome, World};
use raftglass_text::{self as text, CommandState};

/// Virtual time for which the client stays after the outcome: about one heartbeat interval.
const STAYS_FOR: Micros = Micros::from_millis(50);

/// Maximum width of the command, in characters.
const MAX_WIDTH: usize = 12;

/// The client of the latest command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientView {
    /// The server that has received the command.
    pub server: ServerId,
    /// The command, abbreviated as in the logs, after its serial number if it has one.
    pub command: String,
    pub state: CommandState,
}

impl ClientView {
    /// Returns the client of the latest command, or `None` if there is none or its outcome is no longer news.
    #[must_use]
    pub fn of(world: &World) -> Option<ClientView> {
        let (client, since) = ClientView::newest(world)?;
        since.is_none_or(|since| world.now().since(since) < STAYS_FOR).then_some(client)
    }

    /// Returns the client of the latest command or read, however long ago that was.
    #[must_use]
    pub fn latest(world: &World) -> Option<ClientView> {
        Some(ClientView::newest(world)?.0)
    }

    /// Returns the client that has sent last, and the time of its outcome if there is one.
    fn newest(world: &World) -> Option<(ClientView, Option<Micros>)> {
        let clients = [
            world
                .journeys()
                .next_back()
                .and_then(|journey| Some((journey.since, ClientView::of_journey(journey)?))),
            world.requests().last().map(|request| (request.at, ClientView::of_request(request))),
            world.reads().back().map(|read| (read.at, ClientView::of_read(read))),
        ];
        clients.into_iter().flatten().max_by_key(|(sent, _)| *sent).map(|(_, client)| client)
    }

    fn of_request(request: &Request) -> (ClientView, Option<Micros>) {
        let (state, since) = match request.outcome {
            RequestOutcome::Pending => (CommandState::Waiting, None),
            RequestOutcome::Answered { at, .. } => (CommandState::Done, Some(at)),
            RequestOutcome::Lost { at, .. } => (CommandState::Failed, Some(at)),
            RequestOutcome::Maybe { at, .. } => (CommandState::Unknown, Some(at)),
        };
        let command = match request.command.split_once(' ') {
            Some((tag, command)) if tag.parse::<RequestTag>().is_ok() => tagged(tag, command),
            _ => abbreviate(&request.command, MAX_WIDTH),
        };
        (ClientView { server: request.server, command, state }, since)
    }

    fn of_journey(journey: &Journey) -> Option<(ClientView, Option<Micros>)> {
        let (state, since) = match journey.end {
            None => (CommandState::Waiting, None),
            Some((at, JourneyEnd::Answered(_))) => (CommandState::Done, Some(at)),
            Some((at, JourneyEnd::GaveUp(_))) => (CommandState::Unknown, Some(at)),
        };
        let command = tagged(&journey.tag.to_string(), &journey.command);
        Some((ClientView { server: journey.legs.last()?.server, command, state }, since))
    }

    fn of_read(read: &ClientRead) -> (ClientView, Option<Micros>) {
        let (state, since) = match read.result {
            ReadResult::Pending => (CommandState::Waiting, None),
            ReadResult::Answered { at, .. } => (CommandState::Done, Some(at)),
            ReadResult::Lost { at } => (CommandState::Failed, Some(at)),
        };
        let command = match &read.result {
            ReadResult::Answered { value: Some(value), .. } => format!("{}? → {value}", read.key),
            _ => format!("get {}", read.key),
        };
        (ClientView { server: read.server, command: abbreviate(&command, MAX_WIDTH), state }, since)
    }
}

fn tagged(tag: &str, command: &str) -> String {
    format!("{tag} {}", abbreviate(command, MAX_WIDTH.saturating_sub(tag.len())))
}

/// Abbreviates a command as in the logs.
pub(crate) fn abbreviate(command: &str, max_width: usize) -> String {
    text::command_in_short(&Payload::Command(command.as_bytes().into()), max_width)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views;
    use raftglass_script::script::{Script, run};
    use raftglass_sim::{Action, Setup};

    #[test]
    fn client_waits_gets_its_reply_and_leaves() {
        let mut world = World::new(Setup::new(4, 5)).expect("a world");
        world.advance_to(Micros::from_millis(600));
        assert_eq!(ClientView::of(&world), None);
        let (server, _) = views::leader(&world).expect("a leader");
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it is accepted");
        let client = |state| Some(ClientView { server, command: "x=5".into(), state });
        assert_eq!(ClientView::of(&world), client(CommandState::Waiting));
        world.advance_to(Micros::from_millis(645));
        assert_eq!(ClientView::of(&world), client(CommandState::Done));
        world.advance_to(Micros::from_millis(700));
        assert_eq!(ClientView::of(&world), None);
    }

    #[test]
    fn retrying_and_reading_clients_are_drawn() {
        let start = "elect S1\nwait 50ms\nask c1 \"incr x\"\nwait 1s\n";
        for (more, command, state) in
            [("", "c1#1 x+1", CommandState::Done), ("read S1 \"x\"", "x?", CommandState::Waiting)]
        {
            let world = run(&Script::parse(&format!("{start}{more}")).expect("a script")).expect("a run");
            let client = ClientView::latest(&world).expect("a client");
            assert_eq!((client.server.number(), &*client.command, client.state), (1, command, state));
        }
    }
}
