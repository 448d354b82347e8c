//! Why each option of an exam question is right or wrong, with the numbers that decide.

use super::log_comparisons::{flaw, why_appended, why_commits, why_vote};
use super::phrases::{sentences, terms};
use super::reasons::{entry_in_sentence, reason, why_true};
use super::servers::server_list;
use raftglass_practice::{
    AfterStory, Claim, Committed, Elected, IncomingMessage, Outcome, Possible, Prompt, Question, Scene,
    ServerInScene, StoryEvent, Timing,
};
use raftglass_raft::{Body, EntryId, ServerId, ServerSet, Term};

/// One for each option, in their order; none where a number is asked for.
pub fn reasons(question: &Question) -> Vec<String> {
    let course = question.story_scenes();
    let why = |claim: &Claim, right: bool| {
        let whole = || reason(question).sentence;
        match (&question.asked, claim) {
            (Prompt::Elected(elected), Claim::Server(server)) => why_votes(elected, &question.scene, *server),
            (Prompt::Committed(committed), Claim::Entry(entry)) => {
                why_lost(committed, &question.scene, *entry)
            }
            (Prompt::Possible(possible), Claim::Log(log)) => why_possible(possible, &question.scene, log),
            (Prompt::Message(arrives), Claim::Outcome(outcome)) if !right => {
                why_other_outcome(arrives, &question.scene, question, outcome).unwrap_or_else(whole)
            }
            (Prompt::Story(AfterStory::Logs), Claim::Command(command)) => {
                why_kept(&question.story, &course, command, right).unwrap_or_else(whole)
            }
            (
                Prompt::Story(AfterStory::NextLeader { back, term, .. }),
                Claim::Leads { servers, term: claimed },
            ) if !right => {
                why_next(&question.scene, (*back, *term), *servers, *claimed).unwrap_or_else(whole)
            }
            (Prompt::Changed(_, broken) | Prompt::Forgotten(_, broken), Claim::Breaks(Some(property)))
                if !right =>
            {
                let promise = super::promises::promise(*property).0;
                match broken {
                    Some(_) => t!("Before that, this is not violated: {promise}", promise),
                    None => t!("This is not violated: {promise}", promise),
                }
            }
            (Prompt::Timing(timing), Claim::Server(server)) if !right => why_not_won(timing, *server),
            (Prompt::Statements(all), Claim::That(statement)) => {
                let stated = all.iter().find(|stated| stated.statement == *statement);
                stated.map_or_else(String::new, |stated| why_true(stated, &question.scene))
            }
            _ => whole(),
        }
    };
    question.options().iter().map(|option| why(&option.claim, option.right)).collect()
}

/// Whether a server votes for the candidate, or can win itself.
fn why_votes(Elected { candidate, votes }: &Elected, scene: &Scene, server: ServerId) -> String {
    let votes_for =
        |candidate| votes.iter().find(|(server, _)| *server == candidate).map(|(_, votes)| *votes);
    if let Some(candidate) = candidate.and_then(|candidate| scene.server(candidate)) {
        let Some(voter) = scene.server(server) else { return String::new() };
        return if voter.id == candidate.id {
            t!("{server} votes for itself.", server)
        } else {
            why_vote(voter, candidate)
        };
    }
    let voters = votes_for(server).unwrap_or_default();
    let refusing: ServerSet =
        scene.running().map(|other| other.id).filter(|id| !voters.contains(*id)).collect();
    vote_count(server, voters, refusing, scene.servers.len())
}

/// The votes that a server can get, of how many, and who refuses.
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

/// Who can be elected without an entry, or why nobody can.
fn why_lost(committed: &Committed, scene: &Scene, entry: EntryId) -> String {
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

/// What is wrong with a log, or how it goes with those that are shown.
fn why_possible(possible: &Possible, scene: &Scene, log: &[Term]) -> String {
    if let Some((log, found)) = possible.flaws.iter().find(|(flawed, _)| flawed == log) {
        return flaw(log, found);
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

/// What a server does otherwise than this outcome says, if it is one thing.
fn why_other_outcome(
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
            let vote = super::vote(*vote);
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
                (false, true) => why_appended(server, *prev_log, entries),
                (true, true) => why_commits(*leader_commit, prev_log.index.plus(entries.len())),
                _ => t!("{to} refuses, and keeps its log as it is: {log}.", to, log = terms(kept)),
            })
        }
        _ => None,
    }
}

/// How many servers had a command, and which leader has it in the end, or not.
fn why_kept(story: &[StoryEvent], course: &[Scene], command: &str, kept: bool) -> Option<String> {
    let taken = story
        .iter()
        .position(|event| matches!(event, StoryEvent::Takes { command: other, .. } if other == command))?;
    let StoryEvent::Takes { leader, .. } = story.get(taken)? else { return None };
    let entry = course.get(taken)?.server(*leader)?.last();
    let have = |scene: &Scene| -> ServerSet {
        scene.servers.iter().filter(|server| server.has(entry)).map(|server| server.id).collect()
    };
    let after = course.get(taken..)?;
    let all = after.first()?.servers.len();
    if kept {
        let committed = |scene: &&Scene| {
            scene.servers.iter().any(|server| server.has(entry) && server.commit >= Some(entry.index))
        };
        let on = have(after.iter().find(committed)?);
        return Some(t!(
            "{command} was committed when {servers} had it: {count} of {all}.",
            command,
            servers = server_list(on),
            count = on.len(),
            all
        ));
    }
    let most = after.iter().map(have).max_by_key(|on| on.len())?;
    let last = after.last()?.servers.iter().filter(|server| server.leads).max_by_key(|server| server.term)?;
    Some(t!(
        "{command} was never committed: at most {count} of {all} servers had it ({servers}). The last leader, {leader}, does not have it.",
        command,
        count = most.len(),
        all,
        servers = server_list(most),
        leader = last.id
    ))
}

/// Why these servers do not lead next in that term.
fn why_next(
    scene: &Scene,
    (back, term): (ServerId, Term),
    servers: ServerSet,
    claimed: Term,
) -> Option<String> {
    if claimed < term {
        return Some(t!("All servers are in term {term} by then. Nobody can win an older one.", term));
    }
    if claimed == term {
        let votes = scene.votes().into_iter().find(|(server, _)| *server == back)?.1;
        return Some(t!(
            "In term {term}, {back} gets only {count} of {all} votes.",
            term,
            back,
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

/// The votes that a server gets that does not win.
fn why_not_won(timing: &Timing, server: ServerId) -> String {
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
