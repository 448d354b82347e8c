//! Explains why each option of an exam question is right or wrong.

use super::answer_explanations::{
    can_win, entry_in_sentence, explain_election_result, explain_statement, explain_timer_reset, reason,
};
use super::formatting::{sentences, terms};
use super::log_comparisons::{explain_append, explain_flaw, explain_follower_commit, explain_vote};
use crate::common::servers::server_list;
use raftglass_practice::{
    AfterStory, Claim, Committed, Elected, IncomingMessage, Outcome, Possible, Prompt, Question, Scene,
    ServerInScene, StoryEvent, Timing,
};
use raftglass_raft::{Body, EntryId, ServerId, ServerSet, Term};

/// Explains why each option of an exam question is right or wrong, in order. Empty if the answer is a number.
pub fn reasons(question: &Question) -> Vec<String> {
    let scenes = question.story_scenes();
    let why = |claim: &Claim, right: bool| {
        let general_reason = || reason(question).sentence;
        match (&question.asked, claim) {
            (Prompt::Elected(elected), Claim::Server(server)) => {
                explain_votes(elected, &question.scene, *server)
            }
            (Prompt::Committed(committed), Claim::Entry(entry)) => {
                explain_entry_loss(committed, &question.scene, *entry)
            }
            (Prompt::Possible(possible), Claim::Log(log)) => explain_log(possible, &question.scene, log),
            (Prompt::Message(arrives), Claim::Outcome(outcome)) if !right => {
                explain_wrong_outcome(arrives, &question.scene, question, outcome)
                    .unwrap_or_else(general_reason)
            }
            (Prompt::Story(AfterStory::Logs), Claim::Command(command)) => {
                explain_command_outcome(&question.story, &scenes, command, right)
                    .unwrap_or_else(general_reason)
            }
            (
                Prompt::Story(AfterStory::NextLeader { back: rejoining, term, .. }),
                Claim::Leads { servers, term: claimed },
            ) if !right => explain_next_leader(&question.scene, (*rejoining, *term), *servers, *claimed)
                .unwrap_or_else(general_reason),
            (Prompt::Changed(_, broken) | Prompt::Forgotten(_, broken), Claim::Breaks(Some(property)))
                if !right =>
            {
                let promise = crate::panels::safety::promise(*property).0;
                match broken {
                    Some(_) => t!("Before that, this is not violated: {promise}", promise),
                    None => t!("This is not violated: {promise}", promise),
                }
            }
            (Prompt::Timing(timing), _) if right => explain_election_result(timing),
            (Prompt::Timing(timing), Claim::Server(server)) => {
                explain_timer_reset(timing, *server).unwrap_or_else(|| explain_lost_election(timing, *server))
            }
            (Prompt::Timing(timing), _) => {
                let reset = timing.timers.iter().find_map(|(server, _)| explain_timer_reset(timing, *server));
                reset.unwrap_or_else(general_reason)
            }
            (Prompt::Statements(all), Claim::That(statement)) => {
                let stated = all.iter().find(|stated| stated.statement == *statement);
                stated.map_or_else(String::new, |stated| explain_statement(stated, &question.scene))
            }
            _ => general_reason(),
        }
    };
    question.options().iter().map(|option| why(&option.claim, option.right)).collect()
}

/// Explains whether `server` votes for the question's candidate or, if the question has none, whether it can
/// win.
fn explain_votes(Elected { candidate, votes }: &Elected, scene: &Scene, server: ServerId) -> String {
    let votes_for =
        |candidate| votes.iter().find(|(server, _)| *server == candidate).map(|(_, votes)| *votes);
    if let Some(candidate) = candidate.and_then(|candidate| scene.server(candidate)) {
        let Some(voter) = scene.server(server) else { return String::new() };
        return if voter.id == candidate.id {
            t!("{server} votes for itself.", server)
        } else {
            explain_vote(voter, candidate)
        };
    }
    let voters = votes_for(server).unwrap_or_default();
    let refusing: ServerSet =
        scene.running().map(|other| other.id).filter(|id| !voters.contains(*id)).collect();
    vote_count(server, voters, refusing, scene.servers.len())
}

/// States how many votes a server can get, and which servers refuse.
fn vote_count(server: ServerId, voters: ServerSet, refusing: ServerSet, all: usize) -> String {
    let (count, majority) = (voters.len(), all / 2 + 1);
    if count >= majority {
        return t!(
            "{server} can get the votes of {voters}: {count} of {all}, a majority.",
            server,
            voters = server_list(voters),
            count,
            all
        );
    }
    let few =
        t!("{server} can get {count} of {all} votes, and needs {majority}.", server, count, all, majority);
    let refuse = match refusing.len() {
        0 => None,
        1 => Some(t!("{servers} has a more up-to-date log and refuses.", servers = server_list(refusing))),
        _ => Some(t!("{servers} have more up-to-date logs and refuse.", servers = server_list(refusing))),
    };
    sentences([few].into_iter().chain(refuse))
}

/// Names a server that can be elected without an entry, or explains why none can.
fn explain_entry_loss(committed: &Committed, scene: &Scene, entry: EntryId) -> String {
    let copies = committed.entries.iter().find(|copies| copies.entry == entry);
    if let Some(winner) = copies.and_then(|copies| copies.lost_to) {
        return t!(
            "{winner} does not have {entry} and can still win an election.",
            winner,
            entry = entry_in_sentence(entry)
        );
    }
    let lacking = scene.running().find(|server| !server.has(entry));
    let Some(lacking) = lacking else {
        return t!(
            "All servers have {entry}, and so has every later leader.",
            entry = entry_in_sentence(entry)
        );
    };
    let votes = scene.votes().into_iter().find(|(server, _)| *server == lacking.id);
    t!(
        "{server} does not have {entry}, and can get only {count} of {all} votes.",
        server = lacking.id,
        entry = entry_in_sentence(entry),
        count = votes.map_or(0, |(_, votes)| votes.len()),
        all = scene.servers.len()
    )
}

/// Explains why a log in an exam option is impossible, or how it is consistent with the logs that the
/// question shows.
fn explain_log(possible: &Possible, scene: &Scene, log: &[Term]) -> String {
    if let Some((log, found)) = possible.flaws.iter().find(|(flawed, _)| flawed == log) {
        return explain_flaw(log, found);
    }
    let common = |other: &&ServerInScene| {
        log.iter().zip(&other.log).take_while(|(mine, theirs)| mine == theirs).count()
    };
    let Some(other) = scene.servers.iter().max_by_key(common) else {
        let begins = [Term(0)];
        let terms = || begins.iter().chain(log);
        let skips = terms().zip(terms().skip(1)).any(|(term, next)| term.next() < *next);
        return if skips {
            t!("Its terms never decrease. In a missing term, nobody was elected, or the leader appended nothing.").to_owned()
        } else {
            t!("Its terms never decrease.").to_owned()
        };
    };
    let (common, server) = (common(&other), other.id);
    if common == log.len() {
        t!("It is the beginning of {server}'s log. The rest has not arrived yet.", server)
    } else if common == 0 {
        t!(
            "It differs from {server}'s log from the first entry on. Entries that are not committed may differ.",
            server
        )
    } else {
        t!(
            "Up to index {common}, it is the same as {server}'s log. After that they may differ, because not all entries are committed.",
            common,
            server
        )
    }
}

/// Explains why a server's state after a message is not `outcome`, a wrong exam option. Returns `None` if the
/// option's reply is wrong, too.
fn explain_wrong_outcome(
    IncomingMessage { message, .. }: &IncomingMessage,
    scene: &Scene,
    question: &Question,
    outcome: &Outcome,
) -> Option<String> {
    let right = question.options().iter().find(|option| option.right)?;
    let (to, server) = (message.to, scene.server(message.to)?);
    match (outcome, &right.claim) {
        (
            Outcome::Votes { grants, term, .. },
            Claim::Outcome(Outcome::Votes { grants: right, term: newer, vote }),
        ) => {
            if grants != right {
                return None;
            }
            if term != newer {
                return Some(t!(
                    "{to} adopts term {newer} from the message, whether it votes or not.",
                    to,
                    newer
                ));
            }
            let vote = crate::vote(*vote);
            Some(t!("In term {term}, {to}'s votedFor is {vote}.", term, to, vote))
        }
        (
            Outcome::Appends { accepts, log, .. },
            Claim::Outcome(Outcome::Appends { accepts: right, log: kept, .. }),
        ) => {
            let Body::AppendEntries { prev_log, entries, leader_commit } = &message.body else { return None };
            if accepts != right {
                return None;
            }
            Some(match (log == kept, accepts) {
                (false, true) => explain_append(server, *prev_log, entries),
                (true, true) => explain_follower_commit(*leader_commit, prev_log.index.plus(entries.len())),
                _ => t!("{to} refuses, and keeps its log as it is: {log}.", to, log = terms(kept)),
            })
        }
        _ => None,
    }
}

/// Explains why a command was kept or lost, by how many servers had it. `scenes` are the servers' states
/// after each event of `story`.
fn explain_command_outcome(
    story: &[StoryEvent],
    scenes: &[Scene],
    command: &str,
    kept: bool,
) -> Option<String> {
    let appended_at = story
        .iter()
        .position(|event| matches!(event, StoryEvent::Takes { command: other, .. } if other == command))?;
    let StoryEvent::Takes { leader, .. } = story.get(appended_at)? else { return None };
    let entry = scenes.get(appended_at)?.server(*leader)?.last();
    let holders = |scene: &Scene| -> ServerSet {
        scene.servers.iter().filter(|server| server.has(entry)).map(|server| server.id).collect()
    };
    let after = scenes.get(appended_at..)?;
    let all = after.first()?.servers.len();
    if kept {
        let committed = |scene: &&Scene| {
            scene.servers.iter().any(|server| server.has(entry) && server.commit >= Some(entry.index))
        };
        let on = holders(after.iter().find(committed)?);
        return Some(t!(
            "{command} was committed when {servers} had it: {count} of {all}.",
            command,
            servers = server_list(on),
            count = on.len(),
            all
        ));
    }
    let max_holders = after.iter().map(holders).max_by_key(|on| on.len())?;
    let last = after.last()?.servers.iter().filter(|server| server.leads).max_by_key(|server| server.term)?;
    Some(t!(
        "{command} was never committed: at most {count} of {all} servers had it ({servers}). The last leader, {leader}, does not have it.",
        command,
        count = max_holders.len(),
        all,
        servers = server_list(max_holders),
        leader = last.id
    ))
}

/// Explains why an exam option is wrong that names `servers` as the possible next leaders in the term
/// `claimed`, after a server rejoins with a higher `term`. Returns `None` if the general reason says it.
fn explain_next_leader(
    scene: &Scene,
    (rejoining, term): (ServerId, Term),
    servers: ServerSet,
    claimed: Term,
) -> Option<String> {
    if claimed < term {
        return Some(t!("All servers are in term {term} by then. Nobody can win an older one.", term));
    }
    if can_win(scene, rejoining) {
        return None;
    }
    if claimed == term {
        let votes = scene.votes().into_iter().find(|(server, _)| *server == rejoining)?.1;
        return Some(t!(
            "In term {term}, {back} gets only {count} of {all} votes.",
            term,
            back = rejoining,
            count = votes.len(),
            all = scene.servers.len()
        ));
    }
    let all = scene.servers.len();
    let votes = scene.votes().into_iter();
    let (server, voters) =
        votes.into_iter().find(|(server, votes)| servers.contains(*server) != (votes.len() > all / 2))?;
    let refusing = scene.running().map(|other| other.id).filter(|id| !voters.contains(*id)).collect();
    Some(vote_count(server, voters, refusing, all))
}

/// States the votes of a server that loses the election.
fn explain_lost_election(timing: &Timing, server: ServerId) -> String {
    let voters = timing.votes.iter().find(|(candidate, _)| *candidate == server).map(|(_, voters)| *voters);
    let all = timing.members().len();
    t!(
        "{server} gets {count} of {all} votes, and needs {majority}.",
        server,
        count = voters.unwrap_or_default().len(),
        all,
        majority = all / 2 + 1
    )
}
