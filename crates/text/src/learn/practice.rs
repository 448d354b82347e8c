//! The wording of exam questions and of their options.

pub(crate) mod answer_explanations;
pub(crate) mod assumptions;
pub(crate) mod formatting;
pub(crate) mod log_comparisons;
pub mod log_markup;
pub(crate) mod misconceptions;
pub(crate) mod option_feedback;
pub mod user_study_quiz;

use crate::Label;
pub use answer_explanations::{reason, why};
pub use assumptions::assumed;
use formatting::join_list;
pub use formatting::{cluster_size, sentences, terms};
use log_comparisons::log_with_gaps;
pub use misconceptions::misconception;
pub use option_feedback::reasons;
use raftglass_practice::{
    AfterStory, Answer, Applied, Claim, Committed, Elected, Forgotten, IncomingMessage, Level, Outcome,
    Possible, Prompt, Question, QuestionKind, Refusals, Statement, StoryEvent, Timing,
};
use raftglass_raft::{Body, EntryId, Message, ServerSet, Term};
use raftglass_script::script::{Condition, Fact, Line, LogEntry, ServerSelector, Step, Wait};
use raftglass_sim::Action;

/// Returns the title of a kind of exam question, such as “Who can be elected?”.
pub fn kind(kind: QuestionKind) -> Label {
    match kind {
        QuestionKind::Elected => label!("Who can be elected?"),
        QuestionKind::Committed => label!("What is committed?"),
        QuestionKind::Possible => label!("Can this log exist?"),
        QuestionKind::Message => label!("What does this message do?"),
        QuestionKind::Story => label!("How does this story end?"),
        QuestionKind::Rule => label!("What does a changed rule break?"),
        QuestionKind::Lost => label!("What breaks if a crash loses state?"),
        QuestionKind::Applied => label!("How often is it applied?"),
        QuestionKind::Timing => label!("Who wins this election?"),
        QuestionKind::Statements => label!("Which statements are true?"),
        QuestionKind::Study => user_study_quiz::TITLE,
    }
}

/// Returns the label of a difficulty level.
pub fn level(level: Level) -> Label {
    match level {
        Level::Easy => label!("Easy"),
        Level::Medium => label!("Medium"),
        Level::Hard => label!("Hard"),
    }
}

/// Returns the text that an exam question asks.
pub fn prompt(question: &Question) -> String {
    if let Some(number) = question.name.study() {
        return user_study_quiz::prompt(number).to_owned();
    }
    match &question.asked {
        Prompt::Elected(Elected { candidate: Some(candidate), .. }) => t!(
            "{candidate} starts an election in a term that is new to all servers. Whose votes does {candidate} get, its own included?",
            candidate
        ),
        Prompt::Elected(_) => t!("Which servers can become the next leader?").to_owned(),
        Prompt::Committed(Committed { leader, term, known: Some(known), .. }) => t!(
            "{leader} is the leader of term {term}. When it was elected, its commitIndex was {known}. What is its commitIndex now?",
            leader,
            term,
            known
        ),
        // The servers have restarted, so none is leader.
        Prompt::Committed(Committed { leader, .. })
            if question.scene.server(*leader).is_some_and(|server| !server.leads) =>
        {
            t!("Which entries of {leader}'s log can still be lost?", leader)
        }
        Prompt::Committed(Committed { leader, term, .. }) => t!(
            "{leader} is the leader of term {term}. Which entries of its log can still be lost?",
            leader,
            term
        ),
        Prompt::Possible(Possible { leader: Some(leader), .. }) => t!(
            "{leader} is the leader, and this is its log. Which of these logs can another server have at the same moment?",
            leader
        ),
        Prompt::Possible(_) if question.scene.servers.is_empty() => {
            t!("Which of these logs can a server have?").to_owned()
        }
        Prompt::Possible(_) => {
            t!("These are the logs of three servers. Which of the following can a fourth one have at the same moment?")
                .to_owned()
        }
        Prompt::Message(IncomingMessage { message, .. }) if question.is_vote_without_logs() => t!(
            "{to} receives a RequestVote from {from} with term {term}. What does {to} do?",
            to = message.to,
            from = message.from,
            term = message.term
        ),
        Prompt::Message(arrives) => arriving_message(arrives),
        Prompt::Refusals(Refusals { leader, follower, next_index, .. }) => t!(
            "{leader} has just been elected. Its nextIndex for {follower} is {next_index}. How many of its AppendEntries does {follower} refuse before it accepts one?",
            leader,
            follower,
            next_index
        ),
        Prompt::Story(AfterStory::Logs) => {
            t!("Which commands are in the logs of all servers in the end?").to_owned()
        }
        Prompt::Story(AfterStory::NextLeader { back: rejoining, term, .. }) => t!(
            "{back} was cut off and started elections by itself. Now the network is whole again, and {back}'s RequestVote of term {term} reaches all others. Who can lead next, and in which term at the earliest?",
            back = rejoining,
            term
        ),
        Prompt::Changed(..) | Prompt::Forgotten(..) => {
            t!("Which property of Figure 3 is the first to be violated in this story?").to_owned()
        }
        Prompt::Applied(Applied { command, .. }) => {
            t!("How many times is command {command} applied, counting all servers?", command)
        }
        Prompt::Timing(Timing { term, asks_when: true, .. }) => {
            t!("How many milliseconds after the crash does term {term} have a leader?", term)
        }
        Prompt::Timing(Timing { term, .. }) => t!("Which server becomes the leader of term {term}?", term),
        Prompt::Statements(_) => t!("Which of these statements are true?").to_owned(),
        Prompt::Study => String::new(),
    }
}

/// Returns the events that an exam question narrates, such as elections and crashes, as one sentence each.
pub fn story(question: &Question) -> Vec<String> {
    let retry = question.retry();
    let step = |(position, event): (usize, &StoryEvent)| match event {
        StoryEvent::Takes { leader, command, .. } if Some(position) == retry => {
            t!(
                "The client has no reply and sends command {command} again. {leader} appends it.",
                command,
                leader
            )
        }
        _ => story_step(event),
    };
    question.story.iter().enumerate().map(step).collect()
}

fn story_step(event: &StoryEvent) -> String {
    match event {
        StoryEvent::Elected { server, term } => t!("{server} is elected in term {term}.", server, term),
        StoryEvent::Takes { leader, command, .. } => {
            t!("{leader} appends command {command} from a client.", leader, command)
        }
        StoryEvent::Splits { one, other } => {
            t!("The network splits into {one} and {other}.", one = group(*one), other = group(*other))
        }
        StoryEvent::Heals => t!("The network is healed.").to_owned(),
        StoryEvent::Crashes(server) => t!("{server} crashes.", server),
        StoryEvent::Restarts(server) => t!("{server} restarts.", server),
        StoryEvent::Forgets(server, Forgotten::Vote) => {
            t!("{server} crashes and restarts. Its votedFor is lost.", server)
        }
        StoryEvent::Forgets(server, Forgotten::LastEntry) => {
            t!("{server} crashes and restarts. The last entry of its log is lost.", server)
        }
        StoryEvent::Forgets(server, Forgotten::CommitIndex) => {
            t!("{server} crashes and restarts. Its commitIndex is lost.", server)
        }
    }
}

/// Formats a partition group in braces: `{S1, S2}`.
fn group(servers: ServerSet) -> String {
    format!("{{{}}}", join_list(servers.iter()))
}

/// Describes an arriving message with its arguments, and asks what the recipient does.
fn arriving_message(IncomingMessage { message, late }: &IncomingMessage) -> String {
    let Message { from, to, term, body } = message;
    match body {
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            let entries: Vec<Term> = entries.iter().map(|entry| entry.term).collect();
            let entries = if entries.is_empty() { t!("none").to_owned() } else { terms(&entries) };
            let (index, previous) = (prev_log.index, prev_log.term);
            let arrives = t!(
                "{to} receives this AppendEntries from {from}: term {term}, prevLogIndex {index}, prevLogTerm {previous}, terms of the entries: {entries}, leaderCommit {leader_commit}.",
                to,
                from,
                term,
                index,
                previous,
                entries,
                leader_commit
            );
            let copy = late.then(|| {
                t!("It is a copy that was delayed in the network: {to} received the original earlier.", to)
            });
            let asks = t!("What does {to} do?", to);
            sentences([arrives].into_iter().chain(copy).chain([asks]))
        }
        Body::RequestVote { last_log } => t!(
            "{to} receives this RequestVote from {from}: term {term}, lastLogIndex {index}, lastLogTerm {last}. What does {to} do?",
            to,
            from,
            term,
            index = last_log.index,
            last = last_log.term
        ),
        // No question uses other messages.
        _ => String::new(),
    }
}

/// Returns the text of an answer option.
pub fn claim(claim: &Claim) -> String {
    match claim {
        Claim::Server(server) => server.to_string(),
        Claim::Entry(entry) => self::entry(*entry),
        Claim::Nobody => t!("No server").to_owned(),
        Claim::That(statement) => statement_text(*statement),
        Claim::Study { number, place } => user_study_quiz::answer(*number, *place).to_owned(),
        Claim::Log(log) => log_with_gaps(log),
        Claim::Outcome(outcome) => self::outcome(outcome),
        Claim::Command(command) => command.clone(),
        Claim::Breaks(Some(invariant)) => crate::invariant_name(*invariant).to_owned(),
        Claim::Breaks(None) => t!("No property").to_owned(),
        Claim::Leads { servers, term } => {
            t!("in term {term}: {servers}", term, servers = join_list(servers.iter()))
        }
    }
}

/// Describes the end of the simulated run that demonstrates an exam answer. Returns `None` if the options
/// already state it.
pub fn shown(question: &Question, answer: &Answer) -> Option<String> {
    let lines = question.watch(answer).lines;
    let last_proposer = lines.iter().rev().find_map(|line| match line {
        Line::Step { step: Step::Act(Action::Propose { server, .. }), .. } => Some(*server),
        _ => None,
    });
    let Line::Step { step, .. } = lines.last()? else { return None };
    match (&question.asked, step) {
        (
            Prompt::Possible(_),
            Step::Expect(Condition::Servers(ServerSelector::One(server), Fact::Log(log))),
        ) => {
            let log: Vec<Term> = log.iter().map(|entry| entry.term).collect();
            Some(t!("In this run, {server} has the log {log}.", server, log = terms(&log)))
        }
        (
            Prompt::Committed(Committed { known: Some(_), .. }),
            Step::Wait(Wait::Until { condition: Condition::Servers(selector, fact), .. }),
        ) => match (selector, fact) {
            (ServerSelector::None, Fact::Has(LogEntry { term, command: Some(command), .. })) => Some(t!(
                "{winner} is elected without command {command} of term {term}, and its own entry replaces it. So that was not committed.",
                winner = last_proposer?,
                command,
                term
            )),
            (ServerSelector::One(leader), Fact::Number(..)) => Some(t!(
                "{leader} appends an entry of its own term. A majority stores it, and this commits all entries before it, too.",
                leader
            )),
            _ => None,
        },
        _ => None,
    }
}

/// Formats a log entry as an answer option.
pub fn entry(entry: EntryId) -> String {
    t!("entry {index}, from term {term}", index = entry.index, term = entry.term)
}

fn statement_text(statement: Statement) -> String {
    match statement {
        Statement::Votes { voter, candidate } => {
            t!("If {candidate} starts an election in a new term, {voter} votes for it.", candidate, voter)
        }
        Statement::Wins { server, without: None } => t!("{server} can become the next leader.", server),
        Statement::Wins { server, without: Some(crashed) } => {
            t!("If {crashed} crashes, {server} can become the next leader.", crashed, server)
        }
        Statement::Committed(EntryId { index, term }) => {
            t!("Entry {index}, from term {term}, is committed.", index, term)
        }
        Statement::Lost(EntryId { index, term }) => {
            t!("Entry {index}, from term {term}, can still be lost.", index, term)
        }
    }
}

/// Describes a server's reaction to a message, as an answer option.
pub fn outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Votes { grants: true, term, vote } => {
            t!("It grants its vote. currentTerm: {term}, votedFor: {vote}", term, vote = crate::vote(*vote))
        }
        Outcome::Votes { term, vote, .. } => {
            t!("It refuses. currentTerm: {term}, votedFor: {vote}", term, vote = crate::vote(*vote))
        }
        Outcome::Appends { accepts: true, log, commit } => {
            t!("It accepts. Log: {log}, commitIndex: {commit}", log = format_log(log), commit)
        }
        Outcome::Appends { log, commit, .. } => {
            t!("It refuses. Log: {log}, commitIndex: {commit}", log = format_log(log), commit)
        }
    }
}

fn format_log(log: &[Term]) -> String {
    if log.is_empty() { t!("none").to_owned() } else { terms(log) }
}
