//! The texts of a playable figure. A sentence mentions terms, votes or logs only if the figure shows them.

use crate::common::servers::server_list;
use crate::stage::actions;
use crate::{Label, Sentence};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use raftglass_script::script::{Concept, FigureRule, ServerRole};

pub const SHOW_ME: Label = label!("Show me");
pub const TRY_IT: Label = label!("Try it yourself");
/// Follows a goal that the solution has reached, for screen readers.
pub const SHOWN: Label = label!("shown by the solution");
pub const SOLUTION_PLAYS: Label = label!("The solution is playing. Wait for its end, or try it yourself.");
pub const DEAD_END: Label = label!("This goal can no longer be reached.");
pub const NO_MESSAGE: Label = label!("No such message is in flight.");
pub const TOO_FEW_SERVERS: Label = label!("No server would be left for one of this button's actions.");
pub const READ: Label = label!("Read x");
pub const RESTART: Label = label!("Restart one");
pub const SPLIT: Label = label!("Split the network");
pub const HEAL: Label = label!("Heal the network");

/// Returns the label of the button that writes `value`.
pub fn write(value: &str) -> String {
    t!("Write x = {value}", value)
}

/// Lists a figure's buttons, for its storyboard.
pub fn buttons(labels: &[String]) -> String {
    t!("Buttons: {labels}", labels = labels.join(" · "))
}

pub fn voted_for(candidate: ServerId) -> String {
    t!("voted for {candidate}", candidate)
}

/// Describes a log entry for screen readers. `is_committed` is what its server knows.
pub fn log_entry(index: Index, command: &str, term: Option<Term>, is_committed: bool) -> String {
    let entry = t!("{command} at index {index}", command, index);
    let term = term.map(crate::term_badge);
    let mut facts = vec![entry.as_str()];
    facts.extend(term.as_deref());
    facts.extend(is_committed.then(|| crate::COMMITTED.as_str()));
    crate::stage::disk::list(&facts)
}

pub fn log(server: ServerId, entries: &[String]) -> String {
    let entries = if entries.is_empty() { crate::EMPTY.to_string() } else { entries.join("; ") };
    t!("Log of {server}: {entries}", server, entries)
}

/// Joins the sentences about an outcome, and about the reason why the cluster is stuck.
pub fn with_cause(outcome: &str, cause: &str) -> String {
    t!("{outcome} {cause}", outcome, cause)
}

/// Extends a sentence about one server to others.
pub fn with_other_servers(sentence: &str, servers: ServerSet) -> String {
    t!("{sentence} The same goes for {servers}.", sentence, servers = server_list(servers))
}

/// Extends a sentence about one link to others.
pub fn with_other_links(sentence: &str, count: usize) -> String {
    t!("{sentence} The same goes for {count} more.", sentence, count)
}

/// Tells that a link is cut in both directions.
pub fn link_is_cut(one: ServerId, other: ServerId) -> String {
    t!("The link between {one} and {other} is cut.", one, other)
}

/// Tells that a link is healed in both directions.
pub fn link_works(one: ServerId, other: ServerId) -> String {
    t!("The link between {one} and {other} works again.", one, other)
}

pub fn already_leads(server: ServerId) -> String {
    t!("{server} already leads.", server)
}

/// Says why no server can be chosen for a role.
pub fn no_server(role: ServerRole) -> &'static str {
    match role {
        ServerRole::Leader => t!("There is no leader now."),
        ServerRole::Outdated => t!("There is no second leader now."),
        ServerRole::Stopped => actions::ALL_RUNNING.as_str(),
        _ => t!("No follower is left."),
    }
}

pub(crate) fn expected(rule: FigureRule) -> String {
    let fixed = match rule {
        FigureRule::Label => {
            t!("a label in double quotes, or one of write, read, crash, restart and partition alone")
        }
        FigureRule::UniqueLabel => t!("a label that no other button has"),
        FigureRule::Limit => {
            return t!(
                "at most {buttons} buttons, with {actions} actions each",
                buttons = FigureRule::MAX_BUTTONS,
                actions = FigureRule::MAX_ACTIONS
            );
        }
        FigureRule::KnownButton => {
            t!("the label of a button line above, or its action if it has none, as in “press crash”")
        }
        FigureRule::OnlyPresses => {
            t!("press, wait or expect: other lines belong above the buttons and goals")
        }
        FigureRule::SolutionLast => t!("this line above the solution's first press or wait"),
        FigureRule::NoLesson => t!("another line: this one has no effect in a script with buttons"),
        FigureRule::HasButton => t!("a button line in this script"),
        FigureRule::RingOrLogs => {
            t!("either ring or logs, or “show diagram” to draw lanes over time in place of both")
        }
        FigureRule::TermsOrCommands => {
            t!("either terms or commands: an entry must show one, and bare terms hide commands")
        }
        FigureRule::HidesRing => t!("the line “hide ring” in this script, which makes room for electable"),
        FigureRule::DiagramOrLogs => t!("either “hide ring” or “show diagram”: each replaces the ring"),
        FigureRule::WatchesDiagram => {
            t!("a script without “show diagram”: remove that item to use buttons or goals")
        }
    };
    fixed.to_owned()
}

/// The outcome of a press so far.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    Leads(ServerId),
    NeedsLeader,
    NoMajority {
        running: usize,
        all: usize,
    },
    Sends {
        server: ServerId,
        command: String,
    },
    Committed {
        command: String,
    },
    /// The write is committed, but a follower has yet to apply it.
    Saved {
        server: ServerId,
        command: String,
    },
    Discarded {
        command: String,
    },
    Unanswered {
        server: ServerId,
        command: String,
    },
    ClientWaits,
    ClientAnswered(String),
    ClientUnanswered,
    FollowersCrashed {
        servers: ServerSet,
        running: usize,
        all: usize,
    },
    /// The leader is among these servers.
    LeaderCrashed(ServerSet),
    Restarted(ServerSet),
    CaughtUp(ServerSet),
    PowerCut,
    FakeFsync(ServerSet),
    Campaigns(ServerSet),
    SplitVote,
    NoWinner,
    Refused {
        voter: ServerId,
        candidate: ServerId,
    },
    Elected {
        server: ServerId,
        term: Term,
    },
    Reunited(ServerId),
    AwaitsRepair {
        leader: ServerId,
        servers: ServerSet,
    },
    Disconnected(ServerSet),
    Crashed(ServerSet),
    NotRunning(ServerId),
    /// These servers have asked for pre-votes.
    AsksFirst(ServerSet),
    Deposed(ServerId),
    LostQuorum(ServerId),
    Repaired(ServerId),
    Replaces {
        server: ServerId,
        index: Index,
        own: Term,
        theirs: Term,
    },
    AppliedTwice {
        server: ServerId,
        command: String,
    },
    /// The short form of `NoMajority`, which follows another sentence.
    TooFewRunning {
        running: usize,
    },
    TooManySuspended,
    NotConnected,
    TotalLoss,
    Paused(ServerId),
    ElectedWithoutEntry(ServerId),
    Unsafe,
}

impl Outcome {
    /// Returns the sentence for a figure that leaves out the `hidden` concepts.
    pub fn sentence(&self, hidden: &[Concept]) -> Sentence {
        let shows = |concept| !hidden.contains(&concept);
        let sentence = match self {
            Outcome::Leads(server) => t!("{server} is the leader.", server),
            Outcome::NeedsLeader => t!("The cluster needs a new leader.").to_owned(),
            Outcome::NoMajority { running: 0, .. } => {
                t!("No server is running, so no client gets an answer.").to_owned()
            }
            Outcome::NoMajority { running, all } => {
                t!("With {running} of {all} servers, there is no majority.", running, all)
            }
            Outcome::Sends { server, command } => {
                t!("{server} sends {command} to the others.", server, command)
            }
            Outcome::Committed { command } if shows(Concept::Logs) => {
                t!("A majority has confirmed {command}, so it is committed.", command)
            }
            Outcome::Committed { command } => {
                t!("Most servers have confirmed {command}, so the write is done.", command)
            }
            Outcome::Saved { server, command } => {
                t!("Most servers have saved {command}, so {server} will spread the news.", command, server)
            }
            Outcome::Discarded { command } => {
                t!("{command} was never committed, and is now discarded.", command)
            }
            Outcome::Unanswered { server, command } => {
                t!(
                    "{server} stopped before it answered, so {command} may or may not survive.",
                    server,
                    command
                )
            }
            Outcome::ClientWaits => t!("The client waits for an answer.").to_owned(),
            Outcome::ClientAnswered(answer) => t!("The client has its answer: {answer}.", answer),
            Outcome::ClientUnanswered => t!("The client gets no answer.").to_owned(),
            Outcome::FollowersCrashed { servers, running, all } => t!(
                "{servers} crashed, but {running} of {all} servers are still a majority.",
                servers = server_list(*servers),
                running,
                all
            ),
            Outcome::LeaderCrashed(servers) => {
                t!("{server} crashed, and the others need a new leader.", server = server_list(*servers))
            }
            Outcome::Restarted(servers) => t!("{servers} restarted.", servers = server_list(*servers)),
            Outcome::CaughtUp(servers) => {
                t!("{servers} restarted, and caught up with the leader.", servers = server_list(*servers))
            }
            Outcome::PowerCut => t!("The power failed, and the servers start again.").to_owned(),
            Outcome::FakeFsync(servers) => t!(
                "On {servers}, new writes now stay in a cache that a crash erases.",
                servers = server_list(*servers)
            ),
            Outcome::Campaigns(servers) => {
                t!("{servers} started an election.", servers = server_list(*servers))
            }
            Outcome::SplitVote if shows(Concept::Votes) => {
                t!("The vote is split: no candidate gets a majority, so they must try again.").to_owned()
            }
            Outcome::SplitVote => t!("No candidate gets a majority, so they must try again.").to_owned(),
            Outcome::NoWinner => t!("No candidate has won in time, so the election starts again.").to_owned(),
            Outcome::Refused { voter, candidate } if shows(Concept::Votes) && shows(Concept::Logs) => {
                t!("{voter} refuses to vote for {candidate}, whose log is behind its own.", voter, candidate)
            }
            Outcome::Refused { voter, candidate } => {
                t!("{voter} rejects {candidate}, which is behind it.", voter, candidate)
            }
            Outcome::Elected { server, term } if shows(Concept::Terms) => {
                t!("{server} wins the election, and leads term {term}.", server, term)
            }
            Outcome::Elected { server, .. } => t!("{server} is the new leader.", server),
            Outcome::Reunited(leader) => t!("All running servers follow {leader}, and agree again.", leader),
            Outcome::AwaitsRepair { leader, servers } => t!(
                "{leader} leads. Its next write will repair {servers}.",
                leader,
                servers = server_list(*servers)
            ),
            Outcome::Disconnected(servers) if servers.len() == 1 => {
                t!("{server} is cut off from the others.", server = server_list(*servers))
            }
            Outcome::Disconnected(servers) => {
                t!("{servers} are cut off from the others.", servers = server_list(*servers))
            }
            Outcome::Crashed(servers) => t!("{servers} crashed.", servers = server_list(*servers)),
            Outcome::NotRunning(server) => t!("{server} is not running: its storage has failed.", server),
            Outcome::AsksFirst(servers) => {
                t!("{servers} asked whether an election could succeed.", servers = server_list(*servers))
            }
            Outcome::Deposed(server) => t!("{server} learns of a later election, and steps down.", server),
            Outcome::LostQuorum(server) => {
                t!("{server} has not heard from a majority, and steps down.", server)
            }
            Outcome::Repaired(server) => {
                t!("{server} deletes what conflicts, and takes the leader's writes.", server)
            }
            Outcome::Replaces { server, index, own, theirs } => t!(
                "{server} replaces its entry {index}, from term {own}, with the leader's from term {theirs}.",
                server,
                index,
                own,
                theirs
            ),
            Outcome::AppliedTwice { server, command } => t!(
                "{server} applies {command} a second time, because the client sent it again.",
                server,
                command
            ),
            Outcome::TooFewRunning { running: 0 } => t!("No server is running.").to_owned(),
            Outcome::TooFewRunning { .. } => t!("No majority is running.").to_owned(),
            Outcome::TooManySuspended => t!("Too many servers are suspended.").to_owned(),
            Outcome::NotConnected => t!("No majority is connected.").to_owned(),
            Outcome::TotalLoss => t!("Every message is lost, so no new write succeeds.").to_owned(),
            Outcome::Paused(server) => t!("{server} is suspended.", server),
            Outcome::ElectedWithoutEntry(server) => {
                t!("{server} was elected although it lacks a committed entry.", server)
            }
            Outcome::Unsafe => t!("One of Raft's safety properties is violated.").to_owned(),
        };
        let section = match self {
            Outcome::Campaigns(_) | Outcome::SplitVote | Outcome::NoWinner | Outcome::Elected { .. } => {
                "§5.2"
            }
            Outcome::Sends { .. }
            | Outcome::Committed { .. }
            | Outcome::Saved { .. }
            | Outcome::Discarded { .. }
            | Outcome::Replaces { .. } => "§5.3",
            Outcome::Refused { .. } => "§5.4.1",
            Outcome::AppliedTwice { .. } => "§8",
            _ => "",
        };
        Sentence::new(section, sentence)
    }
}
