//! Computes the answer with the Raft core, and compares each option with it.

use super::parse::{ParsedQuestion, field, parse_log};
use super::query::{Query, parse_statement};
use super::text_parser::{self, contains_any};
use crate::letter;
use raftglass_practice::{
    Elected, EvaluatedStatement, Evidence, Existence, IncomingMessage, Outcome, Possible, Prompt, Refusals,
    Scene, ServerInScene, Statement,
};
use raftglass_raft::{EntryId, Index, Message, ServerId, ServerSet, Term};
use raftglass_text::practice::{self as practice_text, sentences, terms};
use raftglass_text::{Sentence, exam_solver as messages};
use raftglass_trace::Json;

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
    let is_about_servers = !matches!(query, Query::Possible | Query::Statements | Query::Timing(_));
    if scene.servers.is_empty() && is_about_servers {
        return Err(messages::no_field("servers"));
    }
    let gap = scene.servers.iter().find(|server| server.log.contains(&Term(0)));
    if let Some(server) = gap.filter(|_| query != Query::Possible) {
        return Err(messages::unread_log(parsed.names.name_of(server.id)));
    }
    let is_yes_or_no = !parsed.options.is_empty()
        && parsed.options.iter().all(|option| text_parser::yes_or_no(&option.text).is_some());
    if is_yes_or_no && is_about_servers {
        return answer_yes_no(parsed, &query);
    }
    let is_one_of_many = matches!(
        query,
        Query::Voters { counts: false, .. }
            | Query::Winners
            | Query::Committed
            | Query::Committable
            | Query::Lost
    );
    if parsed.options.is_empty()
        && (is_one_of_many || query == Query::Statements)
        && (parsed.stated_truth().is_some() || text_parser::is_yes_no_question(&parsed.question))
    {
        return answer_yes_no(parsed, &query);
    }
    match query {
        Query::Voters { candidate, counts } => {
            let votes = scene.votes().into_iter().find(|(server, _)| *server == candidate);
            let (_, voters) = votes.ok_or_else(|| messages::no_field("candidate"))?;
            let elected = Elected { candidate: Some(candidate), votes: vec![(candidate, voters)] };
            let right =
                if counts { RightAnswer::Number(voters.len() as u64) } else { RightAnswer::Servers(voters) };
            Ok(Answer::new(right, &Prompt::Elected(elected), scene))
        }
        Query::Winners if contains_any(&parsed.question, &["how many votes", "多少票", "几票"]) => {
            let (majority, all) = (scene.majority(), scene.servers.len());
            Ok(Answer {
                right: RightAnswer::Number(majority as u64),
                explanation: Sentence::new("§5.2", messages::majority(majority, all)),
            })
        }
        Query::Winners => {
            let votes = scene.votes();
            let among = parsed.restricted_to();
            let won = votes
                .iter()
                .filter(|(_, voters)| voters.len() >= scene.majority())
                .map(|(server, _)| *server);
            let winners = won.filter(|server| among.is_empty() || among.contains(*server)).collect();
            Ok(Answer::new(
                RightAnswer::Servers(winners),
                &Prompt::Elected(Elected { candidate: None, votes }),
                scene,
            ))
        }
        Query::CommitIndex(leader) => {
            let mut scene = scene.clone();
            let from_text = contains_any(&parsed.question, &["commitindex was"])
                .then(|| text_parser::number_after(&parsed.question, &["was"]));
            let known =
                field(parsed.object, &["commitIndexBefore"]).and_then(Json::as_u64).or(from_text.flatten());
            let leads = scene.servers.iter_mut().filter(|server| server.id == leader);
            leads.for_each(|server| server.commit = known.map(Index).or(server.commit));
            let (committed, index) = scene.committed(leader).ok_or_else(|| messages::no_field("term"))?;
            Ok(Answer::new(RightAnswer::Number(index.0), &Prompt::Committed(committed), &scene))
        }
        Query::Committed | Query::Committable | Query::Lost
            if text_parser::asks_for_server_count(&parsed.question) =>
        {
            let (majority, all) = (scene.majority(), scene.servers.len());
            let fail = contains_any(&parsed.question, &["fail", "crash", "toler", "崩溃"]);
            let right = if fail { all - majority } else { majority };
            Ok(Answer {
                right: RightAnswer::Number(right as u64),
                explanation: Sentence::new("§5.3", messages::majority(majority, all)),
            })
        }
        Query::Committed | Query::Committable | Query::Lost => answer_entries(parsed, &query),
        Query::Possible => answer_possible_logs(parsed),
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

/// Answers a yes/no question by parsing its text as a statement.
fn answer_yes_no(parsed: &ParsedQuestion<'_>, query: &Query) -> Result<Answer, String> {
    if let (Query::Committable, Some(entry)) =
        (query, text_parser::parse_entry(&parsed.question, &parsed.scene))
    {
        let stated = committable(&parsed.scene, entry);
        return Ok(Answer::from_statements(RightAnswer::Truth(stated.holds), vec![stated], &parsed.scene));
    }
    let unrecognized = || messages::unread_question(&parsed.question);
    // Try the question sentence first, because earlier sentences may name other servers.
    let read = parse_statement(text_parser::question_sentence(&parsed.question), parsed)
        .or_else(|| parse_statement(&parsed.question, parsed));
    let (claim, negated) = read.ok_or_else(unrecognized)?;
    let stated = evaluate(parsed, claim).ok_or_else(unrecognized)?;
    Ok(Answer::from_statements(RightAnswer::Truth(stated.holds != negated), vec![stated], &parsed.scene))
}

/// Evaluates a statement. If there is no leader, an entry counts as committed if it can no longer be lost.
fn evaluate(parsed: &ParsedQuestion<'_>, statement: Statement) -> Option<EvaluatedStatement> {
    let scene = &parsed.scene;
    match statement {
        Statement::Committed(entry) if scene.servers.iter().all(|server| !server.leads) => {
            let stated = scene.judge(Statement::Lost(entry))?;
            Some(EvaluatedStatement { statement, holds: !stated.holds, ..stated })
        }
        _ => scene.judge(statement),
    }
}

/// Evaluates whether a server that has `entry` can be elected and commit it.
fn committable(scene: &Scene, entry: EntryId) -> EvaluatedStatement {
    let winner = scene.committed_by(entry);
    let because = winner.map_or(Evidence::NobodyWinsWith, Evidence::CanWinWith);
    EvaluatedStatement { statement: Statement::Committed(entry), holds: winner.is_some(), because }
}

/// Answers which entries are committed, can still be committed, or can be lost, as `query` selects. Considers
/// the leader's log or, if there is no leader, all logs.
fn answer_entries(parsed: &ParsedQuestion<'_>, query: &Query) -> Result<Answer, String> {
    let scene = &parsed.scene;
    let leader = scene.servers.iter().find(|server| server.leads);
    let shown: Vec<_> =
        scene.servers.iter().filter(|server| leader.is_none_or(|leader| leader.id == server.id)).collect();
    let mut all: Vec<EntryId> = shown.iter().flat_map(|server| server.entries()).collect();
    all.sort_unstable_by_key(|entry| (entry.index, entry.term));
    all.dedup();
    let evaluate_entry = |entry: EntryId| match query {
        Query::Lost => evaluate(parsed, Statement::Lost(entry)),
        Query::Committable => Some(committable(scene, entry)),
        _ => evaluate(parsed, Statement::Committed(entry)),
    };
    let stated: Vec<EvaluatedStatement> = all.iter().filter_map(|entry| evaluate_entry(*entry)).collect();
    if stated.is_empty() {
        return Err(messages::no_field("servers"));
    }
    let right = all.iter().zip(&stated).filter(|(_, stated)| stated.holds).map(|(entry, _)| *entry);
    let right: Vec<EntryId> = right.collect();
    let is_last = contains_any(
        &parsed.question,
        &[
            "highest index",
            "last index",
            "highest entry",
            "how many entries",
            "up to which",
            "up to what",
            "how far",
            "最大索引",
        ],
    );
    let right = if is_last {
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
fn answer_possible_logs(parsed: &ParsedQuestion<'_>) -> Result<Answer, String> {
    let leader = parsed.scene.servers.iter().find(|server| server.leads).map(|server| server.id);
    let mut context = parsed.scene.clone();
    let mut logs: Vec<Vec<Term>> = Vec::new();
    let mut yes_or_no = false;
    for (position, option) in parsed.options.iter().enumerate() {
        let named = parsed.names.parse_set(&option.text).filter(|servers| servers.len() == 1);
        let named = named.and_then(|servers| servers.iter().next()).and_then(|id| parsed.scene.server(id));
        yes_or_no |= text_parser::yes_or_no(&option.text).is_some();
        if let Some(log) = text_parser::parse_log_text(&option.text) {
            logs.push(log);
        } else if let Some(server) = named {
            context.servers.retain(|other| other.id != server.id);
            logs.push(server.log.clone());
        } else if !yes_or_no {
            return Err(messages::unread_option(letter(position), &option.text));
        }
    }
    if let (true, Some(leader)) =
        (parsed.options.is_empty() && contains_any(&parsed.question, &["which", "哪"]), leader)
    {
        return answer_followers(parsed, leader);
    }
    if (parsed.options.is_empty() || yes_or_no)
        && parsed.object.get("log").is_none()
        && context.servers.len() > 2
    {
        return answer_whole_cluster(&context);
    }
    if parsed.options.is_empty() || yes_or_no {
        let alone = parsed
            .object
            .get("log")
            .and_then(parse_log)
            .or_else(|| text_parser::parse_log_text(&parsed.question));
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
            None => context.allows(&log),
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

/// Answers which of the servers shown can be followers of `leader`, judging each on its own.
fn answer_followers(parsed: &ParsedQuestion<'_>, leader: ServerId) -> Result<Answer, String> {
    let (leads, others): (Vec<ServerInScene>, Vec<ServerInScene>) =
        parsed.scene.servers.iter().cloned().partition(|server| server.id == leader);
    let context = Scene { servers: leads };
    let (mut right, mut flaws) = (ServerSet::EMPTY, Vec::new());
    for server in others {
        match context.allows(&server.log) {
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
        _ => {
            let logs: Vec<String> = scene.servers.iter().map(|server| terms(&server.log)).collect();
            return Err(messages::unknown_log(&logs.join(" | ")));
        }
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
    for (position, option) in parsed.options.iter().enumerate() {
        let unrecognized = || messages::unread_option(letter(position), &option.text);
        let (claim, negated) = parse_statement(&option.text, parsed).ok_or_else(unrecognized)?;
        let stated = evaluate(parsed, claim).ok_or_else(unrecognized)?;
        right.push(stated.holds != negated);
        all.push(stated);
    }
    Ok(Answer::from_statements(RightAnswer::Each(right), all, &parsed.scene))
}

/// Returns whether each option is correct. Fails if an option cannot be interpreted.
pub(super) fn mark_options(parsed: &ParsedQuestion<'_>, right: &RightAnswer) -> Result<Vec<bool>, String> {
    let read = |read: &dyn Fn(&str) -> Option<bool>| {
        let mark = |(position, option): (usize, &super::parse::AnswerOption)| {
            read(&option.text).ok_or_else(|| messages::unread_option(letter(position), &option.text))
        };
        parsed.options.iter().enumerate().map(mark).collect::<Result<Vec<bool>, String>>()
    };
    match right {
        RightAnswer::Each(right) => Ok(right.clone()),
        RightAnswer::Truth(truth) => read(&|text| Some(text_parser::yes_or_no(text)? == *truth)),
        RightAnswer::Number(number) => read(&|text| Some(text_parser::single_number(text)? == *number)),
        RightAnswer::Entries(entries) => {
            read(&|text| Some(entries.contains(&text_parser::parse_entry(text, &parsed.scene)?)))
        }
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

/// Returns whether everything that `text` states about a reply agrees with `outcome`, or `None` if it states
/// nothing recognizable.
pub(super) fn matches_outcome(text: &str, outcome: &Outcome, parsed: &ParsedQuestion<'_>) -> Option<bool> {
    if let (Some(yes), true) = (text_parser::yes_or_no(text), text.split_whitespace().count() == 1) {
        let (Outcome::Votes { grants: actual, .. } | Outcome::Appends { accepts: actual, .. }) = outcome;
        return Some(yes == *actual);
    }
    const NO: [&str; 8] = ["refus", "reject", "false", "fail", "denie", "not grant", "does not", "拒绝"];
    const YES: [&str; 8] = ["accept", "success", "true", "grant", "votes for", "yes", "接受", "投票"];
    let stated_success =
        if contains_any(text, &NO) { Some(false) } else { contains_any(text, &YES).then_some(true) };
    let number = |words: &[&str]| text_parser::number_after(text, words);
    let same = |stated: Option<u64>, actual: u64| stated.map(|stated| stated == actual);
    let all = match outcome {
        Outcome::Votes { grants, term, vote } => {
            let voted = text.to_lowercase().find("votedfor").and_then(|at| text.get(at..));
            let voted = voted.map(|text| parsed.names.find(text).first().copied() == *vote);
            vec![
                stated_success.map(|stated| stated == *grants),
                same(number(&["currentterm", "term"]), term.0),
                voted,
            ]
        }
        Outcome::Appends { accepts, log, commit } => {
            let stated = text_parser::numbers_after(text, &["log", "日志"])
                .map(|stated| stated.into_iter().eq(log.iter().map(|term| term.0)));
            vec![
                stated_success.map(|stated| stated == *accepts),
                stated,
                same(number(&["commitindex", "commit"]), commit.0),
            ]
        }
    };
    let all: Vec<bool> = all.into_iter().flatten().collect();
    (!all.is_empty()).then(|| all.iter().all(|agrees| *agrees))
}
