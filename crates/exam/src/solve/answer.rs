//! Computes the answer with the Raft core, and compares each option with it.

use super::conditions::{server_id, server_value};
use super::parse::{AnswerOption, MAX_SERVERS, ParsedQuestion, parse_log};
use super::query::{Assertion, EntryClaim, Query, parse_entry, parse_statement};
use super::{grammar, text_parser};
use crate::letter;
use raftglass_practice::{
    Budget, Elected, EvaluatedStatement, Evidence, Existence, IncomingMessage, JudgeCache, Outcome, Possible,
    Prompt, Refusals, Scene, ServerInScene, Statement,
};
use raftglass_raft::{EntryId, Message, ServerId, ServerSet, Term};
use raftglass_text::Sentence;
use raftglass_text::learn::exam_solver as messages;
use raftglass_text::learn::practice::{self as practice_text, sentences, terms};

/// The computed answer, before it is compared with the options.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum RightAnswer {
    Servers(ServerSet),
    Entries(Vec<EntryId>),
    Number(u64),
    Outcome(Outcome),
    /// Whether each option is correct, in order.
    Each(Vec<bool>),
    Truth(bool),
}

/// A computed answer with its explanation.
pub(super) struct Answer {
    pub(super) right: RightAnswer,
    pub(super) explanation: Sentence,
}

impl Answer {
    /// Creates an answer whose explanation is derived from `prompt`. The explanation also states the leader's
    /// earlier commitIndex, if it had to be assumed.
    fn new(right: RightAnswer, prompt: &Prompt, scene: &Scene) -> Answer {
        let mut explanation = practice_text::why(prompt, scene, &[]);
        let leader = match prompt {
            Prompt::Committed(committed) => Some(committed.leader),
            Prompt::Statements(all) => all.iter().find_map(|stated| match stated.because {
                Evidence::CommitIndex(leader, _) => Some(leader),
                _ => None,
            }),
            _ => None,
        };
        if let Some((leader, commit)) =
            leader.and_then(|leader| Some((leader, scene.assumed_commit(leader)?)))
        {
            explanation.sentence =
                sentences([explanation.sentence, messages::assumed_commit(leader, commit)]);
        }
        Answer { right, explanation }
    }

    fn from_statements(right: RightAnswer, all: Vec<EvaluatedStatement>, scene: &Scene) -> Answer {
        Answer::new(right, &Prompt::Statements(all), scene)
    }
}

/// Computes the answer to `query`. The error names the information that the question lacks.
pub(super) fn answer(parsed: &ParsedQuestion<'_>, query: Query) -> Result<Answer, String> {
    let scene = &parsed.scene;
    let gap = scene.servers.iter().find(|server| server.log.contains(&Term(0)));
    if let Some(server) = gap.filter(|_| !matches!(query, Query::Possible { .. })) {
        return Err(messages::unread_log(parsed.names.name_of(server.id)));
    }
    let about_majority = |section, number: usize| Answer {
        right: RightAnswer::Number(number as u64),
        explanation: Sentence::new(section, messages::majority(scene.majority(), scene.servers.len())),
    };
    match query {
        Query::Voters { candidate, among, counts } => {
            let votes = scene.votes().into_iter().find(|(server, _)| *server == candidate);
            let (_, voters) = votes.ok_or_else(|| messages::no_field("candidate"))?;
            let elected = Elected { candidate: Some(candidate), votes: vec![(candidate, voters)] };
            let voters: ServerSet = voters.iter().filter(|voter| among.contains(*voter)).collect();
            let right =
                if counts { RightAnswer::Number(voters.len() as u64) } else { RightAnswer::Servers(voters) };
            Ok(Answer::new(right, &Prompt::Elected(elected), scene))
        }
        Query::Majority => Ok(about_majority("§5.2, §5.3", scene.majority())),
        Query::ToleratedFailures => Ok(about_majority("§5.3", scene.servers.len() - scene.majority())),
        Query::Winners { among } => {
            let votes = scene.votes();
            let won = votes
                .iter()
                .filter(|(_, voters)| voters.len() >= scene.majority())
                .map(|(server, _)| *server);
            let winners = won.filter(|server| among.contains(*server)).collect();
            Ok(Answer::new(
                RightAnswer::Servers(winners),
                &Prompt::Elected(Elected { candidate: None, votes }),
                scene,
            ))
        }
        Query::CommitIndex(leader) => {
            let (committed, index) = scene.committed(leader).ok_or_else(|| messages::no_field("term"))?;
            Ok(Answer::new(RightAnswer::Number(index.0), &Prompt::Committed(committed), scene))
        }
        Query::Entries { claim, negated, owner, counts } => {
            answer_entries(scene, claim, negated, owner, counts)
        }
        Query::Possible { each, size } => answer_possible_logs(parsed, each, size),
        Query::Whether(assertion) => {
            let (holds, stated) = judge(scene, assertion, &mut JudgeCache::default())
                .ok_or_else(|| messages::unread_question(&parsed.question))?;
            Ok(Answer::from_statements(RightAnswer::Truth(holds), vec![stated], scene))
        }
        Query::Message(message) => answer_message(scene, message),
        Query::Refusals { leader, follower, backtracking, next_index } => {
            let both = scene
                .server(leader)
                .zip(scene.server(follower))
                .ok_or_else(|| messages::no_field("servers"))?;
            let refused = both.1.refuses(both.0, backtracking).ok_or_else(|| messages::no_field("leader"))?;
            let (agrees, first) = (both.0.agrees_with(both.1), both.0.last().index.next());
            let prompt = Refusals { leader, follower, backtracking, agrees, next_index: first };
            let right = RightAnswer::Number(if next_index { refused.1.0 } else { refused.0 });
            Ok(Answer::new(right, &Prompt::Refusals(prompt), scene))
        }
        Query::Timing(timing) => {
            let timing = timing.elect().ok_or_else(|| messages::no_field("timers"))?;
            let winner = timing.won.map(|(winner, _)| winner);
            let right = match timing.won {
                Some((_, after)) if timing.asks_when => RightAnswer::Number(after),
                _ => RightAnswer::Servers(winner.into_iter().collect()),
            };
            Ok(Answer::new(right, &Prompt::Timing(timing), scene))
        }
        Query::Statements => answer_statements(parsed),
    }
}

/// Returns an estimate, in steps of a [`Budget`], of the work for one election of each server in `scene`.
fn simulation_cost(scene: &Scene) -> usize {
    let entries: usize = scene.servers.iter().map(|server| server.log.len() + 10).sum();
    10 * scene.servers.len() * entries
}

fn spend(budget: &mut Budget, steps: usize) -> Result<(), String> {
    budget.spend(steps).ok_or_else(|| messages::GAVE_UP.to_string())
}

/// Returns whether an assertion is true, with the evaluation of its statement before any negation.
fn judge(scene: &Scene, assertion: Assertion, cache: &mut JudgeCache) -> Option<(bool, EvaluatedStatement)> {
    let (stated, negated) = match assertion {
        Assertion::Election { statement, negated } => (scene.judge_with(statement, cache)?, negated),
        Assertion::Entry { claim, entry, negated } => (evaluate(scene, claim, entry, cache)?, negated),
    };
    Some((stated.holds != negated, stated))
}

/// Evaluates a claim about an entry. If there is no leader, an entry counts as committed if it can no longer
/// be lost.
fn evaluate(
    scene: &Scene,
    claim: EntryClaim,
    entry: EntryId,
    cache: &mut JudgeCache,
) -> Option<EvaluatedStatement> {
    let statement = Statement::Committed(entry);
    match claim {
        EntryClaim::Lost => scene.judge_with(Statement::Lost(entry), cache),
        EntryClaim::Committed if scene.servers.iter().any(|server| server.leads) => {
            scene.judge_with(statement, cache)
        }
        EntryClaim::Committed => {
            let stated = scene.judge_with(Statement::Lost(entry), cache)?;
            Some(EvaluatedStatement { statement, holds: !stated.holds, ..stated })
        }
        EntryClaim::Committable => {
            let winner = scene.committed_by(entry);
            let because = winner.map_or(Evidence::NobodyWinsWith, Evidence::CanWinWith);
            Some(EvaluatedStatement { statement, holds: winner.is_some(), because })
        }
    }
}

/// Answers [`Query::Entries`].
fn answer_entries(
    scene: &Scene,
    claim: EntryClaim,
    negated: bool,
    owner: Option<ServerId>,
    counts: bool,
) -> Result<Answer, String> {
    // The leader has every committed entry.
    let owner = owner.or(super::situation::leader(scene).filter(|_| claim == EntryClaim::Committed));
    let shown = scene.servers.iter().filter(|server| owner.is_none_or(|owner| owner == server.id));
    let mut all: Vec<EntryId> = shown.flat_map(ServerInScene::entries).collect();
    all.sort_unstable_by_key(|entry| (entry.index, entry.term));
    all.dedup();
    let cache = &mut JudgeCache::default();
    let stated: Option<Vec<EvaluatedStatement>> =
        all.iter().map(|entry| evaluate(scene, claim, *entry, cache)).collect();
    let stated = stated.filter(|stated| !stated.is_empty()).ok_or_else(|| messages::no_field("servers"))?;
    let right =
        all.iter().zip(&stated).filter(|(_, stated)| stated.holds != negated).map(|(entry, _)| *entry);
    let right: Vec<EntryId> = right.collect();
    let right = if counts {
        RightAnswer::Number(right.last().map_or(0, |entry| entry.index.0))
    } else {
        RightAnswer::Entries(right)
    };
    Ok(Answer::from_statements(right, stated, scene))
}

fn answer_message(scene: &Scene, message: Message) -> Result<Answer, String> {
    let server = scene.server(message.to).ok_or_else(|| messages::no_argument("to"))?;
    let outcome = server.answer(&message).ok_or_else(|| messages::IMPOSSIBLE_MESSAGE.to_string())?;
    let prompt = Prompt::Message(IncomingMessage { message, late: false });
    Ok(Answer::new(RightAnswer::Outcome(outcome), &prompt, scene))
}

/// Answers which logs can exist. Each option is a log or the name of a server with one. Without options, the
/// question is about the logs shown.
fn answer_possible_logs(
    parsed: &ParsedQuestion<'_>,
    each: bool,
    size: Option<u64>,
) -> Result<Answer, String> {
    let leader = parsed.scene.servers.iter().find(|server| server.leads).map(|server| server.id);
    let (mut context, budget) = (parsed.scene.clone(), &mut Budget::default());
    let mut logs: Vec<Vec<Term>> = Vec::new();
    let mut yes_or_no = false;
    for (position, option) in parsed.options.iter().enumerate() {
        let named = parsed.names.parse_set(&option.text).filter(|servers| servers.len() == 1);
        let named = named.and_then(|servers| servers.iter().next()).and_then(|id| parsed.scene.server(id));
        yes_or_no |= option.is_yes_or_no();
        if let Some(log) = text_parser::parse_log_text(&option.text) {
            logs.push(log);
        } else if let Some(server) = named {
            context.servers.retain(|other| other.id != server.id);
            logs.push(server.log.clone());
        } else if !yes_or_no {
            return Err(messages::unread_option(letter(position), &option.text));
        }
    }
    if each && (parsed.options.is_empty() || yes_or_no) {
        let leader = leader.filter(|_| !yes_or_no).ok_or_else(|| messages::no_field("options"))?;
        return answer_followers(parsed, leader, size, budget);
    }
    if (parsed.options.is_empty() || yes_or_no)
        && parsed.object.get("log").is_none()
        && context.servers.len() > 2
    {
        let shown = u8::try_from(context.servers.len()).unwrap_or(u8::MAX);
        if let Some(size) = size.filter(|size| *size != u64::from(shown)) {
            return Err(messages::other_size(size, shown));
        }
        return answer_whole_cluster(&context);
    }
    if parsed.options.is_empty() || yes_or_no {
        let alone = parsed.object.get("log").and_then(parse_log);
        let log = alone
            .or_else(|| context.servers.pop().map(|server| server.log))
            .ok_or_else(|| messages::no_field("log"))?;
        (logs, yes_or_no) = (vec![log], true);
    }
    let (mut right, mut flaws, mut reached) = (Vec::new(), Vec::new(), 0);
    // The logs shown must also be consistent with each other.
    let earlier = context.servers.iter().enumerate().map(|(position, server)| {
        let before = context.servers.iter().take(position).cloned().collect();
        (server.log.clone(), Scene { servers: before }.allows(&server.log))
    });
    let impossible = earlier.into_iter().find_map(|(log, existence)| match existence {
        Existence::Impossible(flaw) => Some((log, flaw)),
        _ => None,
    });
    for log in logs {
        let existence = match &impossible {
            Some((_, flaw)) if yes_or_no => Existence::Impossible(*flaw),
            Some((other, _)) => return Err(messages::impossible_state(&terms(other))),
            None => existence(&context, &log, size, budget)?,
        };
        match existence {
            Existence::Reached(servers) => reached = reached.max(servers),
            Existence::Impossible(flaw) => {
                let log = impossible.as_ref().map_or(log, |(other, _)| other.clone());
                flaws.push((log, flaw));
            }
            Existence::Unknown | Existence::Unreachable(_) => {
                return Err(messages::unknown_log(&terms(&log)));
            }
        }
        right.push(matches!(existence, Existence::Reached(_)));
    }
    let prompt = Prompt::Possible(Possible { leader, flaws });
    let right =
        if yes_or_no { RightAnswer::Truth(right.first() == Some(&true)) } else { RightAnswer::Each(right) };
    let mut answer = Answer::new(right, &prompt, &parsed.scene);
    if reached > 0 {
        let run = messages::reached(reached);
        let flaws = Some(answer.explanation.sentence).filter(|sentence| !sentence.is_empty());
        answer.explanation.sentence = sentences([run].into_iter().chain(flaws));
    }
    Ok(answer)
}

/// Checks whether another server can have `log` beside those in `context`. If `size` is given, fails unless
/// the log is impossible for any size or a run of exactly that many servers is found.
fn existence(
    context: &Scene,
    log: &[Term],
    size: Option<u64>,
    budget: &mut Budget,
) -> Result<Existence, String> {
    // The log is compared with the others entry by entry, and then replicated in a constructed run.
    spend(budget, simulation_cost(context) + (log.len() + 500).saturating_mul(log.len() + 1))?;
    let found = context.allows(log);
    let (Existence::Reached(servers), Some(size)) = (&found, size) else { return Ok(found) };
    // The remaining servers get empty logs, so they can vote for any candidate.
    let logs = context.servers.iter().map(|server| server.log.clone()).chain([log.to_vec()]);
    let ids = (1..=size.min(MAX_SERVERS as u64)).filter_map(server_id);
    let server = |(id, log)| ServerInScene {
        id,
        up: true,
        leads: false,
        term: Term(0),
        vote: None,
        log,
        commit: None,
    };
    let cluster = Scene { servers: ids.zip(logs.chain(std::iter::repeat(Vec::new()))).map(server).collect() };
    let fits = cluster.servers.len() as u64 == size && cluster.servers.len() > context.servers.len();
    match fits.then(|| cluster.cluster_existence_within(budget)) {
        Some(reached @ Existence::Reached(_)) => Ok(reached),
        Some(Existence::Unknown) => Err(messages::GAVE_UP.to_string()),
        _ => Err(messages::other_size(size, *servers)),
    }
}

/// Answers which of the servers shown can be followers of `leader`, judging each on its own.
fn answer_followers(
    parsed: &ParsedQuestion<'_>,
    leader: ServerId,
    size: Option<u64>,
    budget: &mut Budget,
) -> Result<Answer, String> {
    let (leads, others): (Vec<ServerInScene>, Vec<ServerInScene>) =
        parsed.scene.servers.iter().cloned().partition(|server| server.id == leader);
    let context = Scene { servers: leads };
    let (mut right, mut flaws) = (ServerSet::EMPTY, Vec::new());
    for server in others {
        match existence(&context, &server.log, size, budget)? {
            Existence::Reached(_) => drop(right.insert(server.id)),
            Existence::Impossible(flaw) => flaws.push((server.log, flaw)),
            Existence::Unknown | Existence::Unreachable(_) => {
                return Err(messages::unknown_log(&terms(&server.log)));
            }
        }
    }
    let prompt = Prompt::Possible(Possible { leader: Some(leader), flaws });
    Ok(Answer::new(RightAnswer::Servers(right), &prompt, &context))
}

/// Answers whether the logs in `scene` can be those of a whole cluster. Fails if the search is inconclusive.
fn answer_whole_cluster(scene: &Scene) -> Result<Answer, String> {
    let before = |position: usize| Scene { servers: scene.servers.iter().take(position).cloned().collect() };
    let flaw = scene.servers.iter().enumerate().find_map(|(position, server)| {
        match before(position).allows(&server.log) {
            Existence::Impossible(flaw) => Some((server.log.clone(), flaw)),
            _ => None,
        }
    });
    if let Some(flaw) = flaw {
        let prompt = Prompt::Possible(Possible { leader: None, flaws: vec![flaw] });
        return Ok(Answer::new(RightAnswer::Truth(false), &prompt, scene));
    }
    if let Some((server, commit)) = scene.uncommitted() {
        let explanation = Sentence::new("§5.4", messages::uncommitted(server, commit));
        return Ok(Answer { right: RightAnswer::Truth(false), explanation });
    }
    let (right, sentence) = match scene.cluster_existence() {
        Existence::Reached(servers) => (true, messages::reached(servers)),
        Existence::Unreachable(servers) => (false, messages::unreachable(servers)),
        _ => return Err(messages::GAVE_UP.to_string()),
    };
    Ok(Answer { right: RightAnswer::Truth(right), explanation: Sentence::new("§5.2, §5.4.1", sentence) })
}

/// Answers a question whose options are statements.
fn answer_statements(parsed: &ParsedQuestion<'_>) -> Result<Answer, String> {
    if parsed.options.is_empty() {
        return Err(messages::no_field("options"));
    }
    let mut all = Vec::new();
    let mut right = Vec::new();
    let cache = &mut JudgeCache::default();
    spend(&mut Budget::default(), parsed.options.len() * simulation_cost(&parsed.scene))?;
    for (position, option) in parsed.options.iter().enumerate() {
        let unrecognized = || messages::unread_option(letter(position), &option.text);
        let assertion = parse_statement(&option.text, parsed).ok_or_else(unrecognized)?;
        let (holds, stated) = judge(&parsed.scene, assertion, cache).ok_or_else(unrecognized)?;
        right.push(holds);
        all.push(stated);
    }
    Ok(Answer::from_statements(RightAnswer::Each(right), all, &parsed.scene))
}

/// Returns whether each option is correct. Fails if an option cannot be interpreted.
pub(super) fn mark_options(parsed: &ParsedQuestion<'_>, right: &RightAnswer) -> Result<Vec<bool>, String> {
    let read = |read: &dyn Fn(&str) -> Option<bool>| {
        let mark = |(position, option): (usize, &AnswerOption)| {
            read(&option.text).ok_or_else(|| messages::unread_option(letter(position), &option.text))
        };
        parsed.options.iter().enumerate().map(mark).collect::<Result<Vec<bool>, String>>()
    };
    match right {
        RightAnswer::Each(right) => Ok(right.clone()),
        RightAnswer::Truth(truth) => read(&|text| {
            Some(text_parser::yes_or_no(text).filter(|_| text_parser::is_one_word(text))? == *truth)
        }),
        RightAnswer::Number(number) => read(&|text| Some(grammar::read_number(text)? == *number)),
        RightAnswer::Entries(entries) => read(&|text| Some(entries.contains(&parse_entry(text, parsed)?))),
        RightAnswer::Outcome(outcome) => read(&|text| matches_outcome(text, outcome, parsed)),
        RightAnswer::Servers(servers) => {
            // Either each option is a single server, or each is a complete set of servers.
            let each = parsed
                .options
                .iter()
                .all(|option| parsed.names.parse_set(&option.text).is_some_and(|servers| servers.len() <= 1));
            read(&|text| {
                let named = parsed.names.parse_set(text)?;
                Some(match named.iter().next() {
                    Some(server) if each => servers.contains(server),
                    _ => named == *servers,
                })
            })
        }
    }
}

/// Returns whether everything that `text` states about a reply agrees with `outcome`, or `None` unless all
/// of it is understood.
pub(super) fn matches_outcome(text: &str, outcome: &Outcome, parsed: &ParsedQuestion<'_>) -> Option<bool> {
    let (Outcome::Votes { grants: success, .. } | Outcome::Appends { accepts: success, .. }) = outcome;
    if let Some(yes) = text_parser::yes_or_no(text).filter(|_| text_parser::is_one_word(text)) {
        return Some(yes == *success);
    }
    let stated = grammar::read_outcome(text, &parsed.names)?;
    let same = |name: &str, actual: u64| stated.number(name).is_none_or(|stated| stated == actual);
    // Every part is read, even after a mismatch, so that only unknown parts remain unused.
    let parts = match outcome {
        Outcome::Votes { term, vote, .. } => [
            same("granted", u64::from(*success)),
            same("term", term.0),
            same("vote", vote.map_or(0, server_value)),
        ],
        Outcome::Appends { log, commit, .. } => [
            stated.list("log").is_none_or(|stated| stated.iter().copied().eq(log.iter().map(|term| term.0))),
            same("emptyLog", u64::from(log.is_empty())),
            same("commit", commit.0),
        ],
    };
    let agrees = same("success", u64::from(*success)) && !parts.contains(&false);
    stated.all_used().is_ok().then_some(agrees)
}
