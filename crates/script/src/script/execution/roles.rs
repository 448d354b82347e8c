//! Actions that choose their servers by role, such as `crash leader`.

use super::failure::WhyFailed;
use crate::script::syntax::line_error::{Expected, FoundText, LineError};
use crate::script::syntax::reader::{Reader, Word};
use crate::script::syntax::step::Step;
use raftglass_raft::{Raft, Role, ServerId, ServerSet};
use raftglass_sim::{ActionError, Server, World, facts};
use std::cell::RefCell;
use std::fmt;

/// A word that stands for a server in an action.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum ServerRole {
    /// `leader`: the leader with the highest term.
    Leader,
    /// `outdated`: another leader, which has not heard of that term. Or the only leader, if a majority has a
    /// later term.
    Outdated,
    /// `follower`: the follower with the highest number.
    Follower,
    /// `followers`: every follower.
    Followers,
    /// `stopped`: the stopped server with the lowest number.
    Stopped,
}

/// The words that can name a server in an action. The first ones are in the order of [`ServerRole`].
const SERVER_WORDS: &[&str] = &["leader", "outdated", "follower", "followers", "stopped", "S1"];

impl ServerRole {
    /// Returns the keyword in a script.
    #[must_use]
    pub fn name(self) -> &'static str {
        SERVER_WORDS[self as usize]
    }

    pub(crate) fn named(word: &str) -> Option<ServerRole> {
        let roles = [Self::Leader, Self::Outdated, Self::Follower, Self::Followers, Self::Stopped];
        roles.into_iter().find(|role| role.name().eq_ignore_ascii_case(word))
    }

    /// Returns the server that this role stands for, if the action names no other.
    #[doc(hidden)]
    #[must_use]
    pub fn holder(self, world: &World) -> Option<ServerId> {
        self.choose(world, ServerSet::EMPTY).ok()
    }

    /// Returns the server with this role that is not among `taken`.
    pub(crate) fn choose(self, world: &World, taken: ServerSet) -> Result<ServerId, WhyFailed> {
        let leader = facts::newest_leader(world).map(|(leader, _)| leader);
        let is_only_leader_outdated =
            facts::leaders(world).count() == 1 && facts::current_leader(world).is_none();
        let has_role = |server: &&Server| match (self, server.raft().map(Raft::role)) {
            (Self::Leader, _) => Some(server.id()) == leader,
            (Self::Outdated, Some(Role::Leader(_))) => Some(server.id()) != leader || is_only_leader_outdated,
            (Self::Follower | Self::Followers, Some(Role::Follower(_))) | (Self::Stopped, None) => true,
            _ => false,
        };
        let servers = world.servers().filter(has_role).map(Server::id).filter(|id| !taken.contains(*id));
        let chosen = if self == Self::Follower { servers.max() } else { servers.min() };
        chosen.ok_or(WhyFailed::NoServer(self))
    }
}

/// Lists the roles in the error for a word that is not a server.
pub(crate) fn mention_roles(error: LineError) -> LineError {
    let has_number = matches!(&error.found, FoundText::Text(word) if word.contains(char::is_numeric));
    if error.expected == Expected::Server && !has_number {
        return LineError { expected: Expected::OneOf(SERVER_WORDS), ..error };
    }
    error
}

/// An action whose servers are chosen when it runs.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ActionByRole {
    source: String,
    /// Each role with its byte offset in `source`.
    roles: Vec<(usize, ServerRole)>,
    /// The servers that the action names itself. No role chooses one of them.
    named: ServerSet,
    /// The action with S1 in place of each role.
    pub(crate) example: Step,
}

impl ActionByRole {
    /// Parses an action with `read`, accepting a role wherever that expects a server.
    pub(crate) fn read_with(
        reader: &mut Reader<'_>,
        read: fn(&mut Reader<'_>) -> Result<Step, LineError>,
    ) -> Result<Step, LineError> {
        let start = reader.peek().at;
        let servers = RefCell::new(Vec::new());
        let on_server = |word: Word<'_>, named: Option<ServerId>| {
            let role = ServerRole::named(word.text);
            servers.borrow_mut().push((word.at - start, role, named));
            // Any server can stand in for a role, since only the syntax is checked now.
            if role.is_some() { ServerId::new(1) } else { named }
        };
        let mut inner = reader.with_server_hook(&on_server);
        let step = read(&mut inner).map_err(mention_roles)?;
        let mut source = reader.take_until(inner.peek().at).to_owned();
        let servers = servers.borrow();
        let mut roles: Vec<_> = servers.iter().filter_map(|(at, role, _)| Some((*at, (*role)?))).collect();
        // The server of a `disk` line is read twice.
        roles.dedup();
        if roles.is_empty() {
            return Ok(step);
        }
        for (at, role) in &roles {
            source.replace_range(*at..at + role.name().len(), role.name());
        }
        let named = servers.iter().filter_map(|(_, _, named)| *named).collect();
        Ok(Step::ByRole(Box::new(ActionByRole { source, roles, named, example: step })))
    }

    /// Returns the action with servers in place of its roles. `followers` repeats it, except in a partition.
    pub(crate) fn resolve(&self, world: &World) -> Result<Vec<Step>, WhyFailed> {
        let mut lines = vec![String::new()];
        let mut taken = self.named;
        let mut copied = 0;
        for &(at, role) in &self.roles {
            let mut names = Vec::new();
            while let Ok(server) = role.choose(world, taken) {
                taken.insert(server);
                names.push(server.to_string());
                if role != ServerRole::Followers {
                    break;
                }
            }
            if names.is_empty() {
                return Err(match role.holder(world) {
                    // The role is not vacant, but the action has its holder already.
                    Some(server) if matches!(role, ServerRole::Leader | ServerRole::Outdated) => {
                        WhyFailed::Action(ActionError::NotAPeer { server })
                    }
                    _ => WhyFailed::NoServer(role),
                });
            }
            if self.source.starts_with("partition") {
                names = vec![names.join(" ")];
            }
            let between = &self.source[copied..at];
            lines = lines
                .iter()
                .flat_map(|line| names.iter().map(move |name| format!("{line}{between}{name}")))
                .collect();
            copied = at + role.name().len();
        }
        // `read_with` has accepted the same line with other servers.
        let parse = |line: String| Step::read(&mut Reader::new(&(line + &self.source[copied..]))).ok();
        Ok(lines.into_iter().filter_map(parse).collect())
    }

    pub(crate) fn named_servers(&self) -> ServerSet {
        self.named
    }
}

impl fmt::Display for ActionByRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.source)
    }
}
