//! Computes the answer with the Raft core, and compares each option with it.

use super::asks::{Query, statement};
use super::read::{Task, field, read_log};
use super::words::{self, says};
use crate::letter;
use raftglass_practice::{
    Elected, EvaluatedStatement, Evidence, Existence, IncomingMessage, Outcome, Possible, Prompt, Refusals,
    Scene, ServerInScene, Statement,
};
use raftglass_raft::{EntryId, Index, Message, ServerId, ServerSet, Term};
use raftglass_text::practice::{self as practice_text, sentences, terms};
use raftglass_text::{Sentence, solving as messages};
use raftglass_trace::Json;

/// What is right, before it is held against the options.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum RightAnswer {
    Servers(ServerSet),
    Entries(Vec<EntryId>),
    Number(u64),
    Outcome(Outcome),
    /// For each option, in their order.
    Each(Vec<bool>),
    Truth(bool),
}

/// The answer with its reason.
pub(super) struct Answer {
    pub(super) right: RightAnswer,
    pub(super) told: Sentence,
}

impl Answer {
    /// What is right, with the numbers that decide.
    fn of(right: RightAnswer, asked: &Prompt, scene: &Scene) -> Answer {
        let mut told = practice_text::why(asked, scene, &[]);
        let leader = match asked {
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
            told.sentence = sentences([told.sentence, messages::assumed_commit(leader, commit)]);
        }
        Answer { right, told }
    }

    fn stated(right: RightAnswer, all: Vec<EvaluatedStatement>, scene: &Scene) -> Answer {
        Answer::of(right, &Prompt::Statements(all), scene)
    }
}

/// Finds the answer. Where something is missing, the error names it.
pub(super) fn answer(task: &Task<'_>, asks: Query) -> Result<Answer, String> {
    let scene = &task.scene;
    let is_about_servers = !matches!(asks, Query::Possible | Query::Statements | Query::Timing(_));
    if scene.servers.is_empty() && is_about_servers {
        return Err(messages::no_field("servers"));
    }
    let gap = scene.servers.iter().find(|server| server.log.contains(&Term(0)));
    if let Some(server) = gap.filter(|_| asks != Query::Possible) {
        return Err(messages::unread_log(task.names.of(server.id)));
    }
    let is_yes_or_no = !task.options.is_empty()
        && task.options.iter().all(|option| words::yes_or_no(&option.text).is_some());
    if is_yes_or_no && is_about_servers {
        return truth(task, &asks);
    }
    let is_one_of_many = matches!(
        asks,
        Query::Voters { counts: false, .. }
            | Query::Winners
            | Query::Committed
            | Query::Committable
            | Query::Lost
    );
    if task.options.is_empty()
        && (is_one_of_many || asks == Query::Statements)
        && (task.stated_truth().is_some() || words::asks_for_truth(&task.question))
    {
        return truth(task, &asks);
    }
    match asks {
        Query::Voters { candidate, counts } => {
            let votes = scene.votes().into_iter().find(|(server, _)| *server == candidate);
            let (_, voters) = votes.ok_or_else(|| messages::no_field("candidate"))?;
            let elected = Elected { candidate: Some(candidate), votes: vec![(candidate, voters)] };
            let right =
                if counts { RightAnswer::Number(voters.len() as u64) } else { RightAnswer::Servers(voters) };
            Ok(Answer::of(right, &Prompt::Elected(elected), scene))
        }
        Query::Winners if says(&task.question, &["how many votes", "多少票", "几票"]) => {
            let (majority, all) = (scene.majority(), scene.servers.len());
            Ok(Answer {
                right: RightAnswer::Number(majority as u64),
                told: Sentence::new("§5.2", messages::majority(majority, all)),
            })
        }
        Query::Winners => {
            let votes = scene.votes();
            let among = task.among();
            let won = votes
                .iter()
                .filter(|(_, voters)| voters.len() >= scene.majority())
                .map(|(server, _)| *server);
            let winners = won.filter(|server| among.is_empty() || among.contains(*server)).collect();
            Ok(Answer::of(
                RightAnswer::Servers(winners),
                &Prompt::Elected(Elected { candidate: None, votes }),
                scene,
            ))
        }
        Query::CommitIndex(leader) => {
            let mut scene = scene.clone();
            let told =
                says(&task.question, &["commitindex was"]).then(|| words::after(&task.question, &["was"]));
            let known = field(task.object, &["commitIndexBefore"]).and_then(Json::as_u64).or(told.flatten());
            let leads = scene.servers.iter_mut().filter(|server| server.id == leader);
            leads.for_each(|server| server.commit = known.map(Index).or(server.commit));
            let (committed, index) = scene.committed(leader).ok_or_else(|| messages::no_field("term"))?;
            Ok(Answer::of(RightAnswer::Number(index.0), &Prompt::Committed(committed), &scene))
        }
        Query::Committed | Query::Committable | Query::Lost if words::counts_servers(&task.question) => {
            let (majority, all) = (scene.majority(), scene.servers.len());
            let fail = says(&task.question, &["fail", "crash", "toler", "崩溃"]);
            let right = if fail { all - majority } else { majority };
            Ok(Answer {
                right: RightAnswer::Number(right as u64),
                told: Sentence::new("§5.3", messages::majority(majority, all)),
            })
        }
        Query::Committed | Query::Committable | Query::Lost => entries(task, &asks),
        Query::Possible => possible(task),
        Query::Message(message) => replied(scene, message),
        Query::Refusals { leader, follower, backtracking, next_index } => {
            let both = scene
                .server(leader)
                .zip(scene.server(follower))
                .ok_or_else(|| messages::no_field("servers"))?;
            let refused = both.1.refuses(both.0, backtracking).ok_or_else(|| messages::no_field("leader"))?;
            let (agrees, first) = (both.0.agrees_with(both.1), both.0.last().index.next());
            let asked = Refusals { leader, follower, backtracking, agrees, next_index: first };
            let right = RightAnswer::Number(if next_index { refused.1.0 } else { refused.0 });
            Ok(Answer::of(right, &Prompt::Refusals(asked), scene))
        }
        Query::Timing(timing) => {
            let timing = timing.elect().ok_or_else(|| messages::no_field("timers"))?;
            let winner = timing.won.map(|(winner, _)| winner);
            let right = match timing.won {
                Some((_, after)) if timing.asks_when => RightAnswer::Number(after),
                _ => RightAnswer::Servers(winner.into_iter().collect()),
            };
            Ok(Answer::of(right, &Prompt::Timing(timing), scene))
        }
        Query::Statements => statements(task),
    }
}

/// The question is itself a statement.
fn truth(task: &Task<'_>, asks: &Query) -> Result<Answer, String> {
    if let (Query::Committable, Some(entry)) = (asks, words::entry(&task.question, &task.scene)) {
        let stated = committable(&task.scene, entry);
        return Ok(Answer::stated(RightAnswer::Truth(stated.holds), vec![stated], &task.scene));
    }
    let unread = || messages::unread_question(&task.question);
    // What comes before the question may name other servers.
    let read = statement(words::asked(&task.question), task).or_else(|| statement(&task.question, task));
    let (what, not) = read.ok_or_else(unread)?;
    let stated = judged(task, what).ok_or_else(unread)?;
    Ok(Answer::stated(RightAnswer::Truth(stated.holds != not), vec![stated], &task.scene))
}

/// Without a leader, committed is what can no longer be lost.
fn judged(task: &Task<'_>, statement: Statement) -> Option<EvaluatedStatement> {
    let scene = &task.scene;
    match statement {
        Statement::Committed(entry) if scene.servers.iter().all(|server| !server.leads) => {
            let stated = scene.judge(Statement::Lost(entry))?;
            Some(EvaluatedStatement { statement, holds: !stated.holds, ..stated })
        }
        _ => scene.judge(statement),
    }
}

/// Whether somebody who has an entry can be elected.
fn committable(scene: &Scene, entry: EntryId) -> EvaluatedStatement {
    let winner = scene.committed_by(entry);
    let because = winner.map_or(Evidence::NobodyWinsWith, Evidence::CanWinWith);
    EvaluatedStatement { statement: Statement::Committed(entry), holds: winner.is_some(), because }
}

/// Each entry of any log is tried.
fn entries(task: &Task<'_>, asks: &Query) -> Result<Answer, String> {
    let scene = &task.scene;
    let leader = scene.servers.iter().find(|server| server.leads);
    let shown: Vec<_> =
        scene.servers.iter().filter(|server| leader.is_none_or(|leader| leader.id == server.id)).collect();
    let mut all: Vec<EntryId> = shown.iter().flat_map(|server| server.entries()).collect();
    all.sort_unstable_by_key(|entry| (entry.index, entry.term));
    all.dedup();
    let try_out = |entry: EntryId| match asks {
        Query::Lost => judged(task, Statement::Lost(entry)),
        Query::Committable => Some(committable(scene, entry)),
        _ => judged(task, Statement::Committed(entry)),
    };
    let stated: Vec<EvaluatedStatement> = all.iter().filter_map(|entry| try_out(*entry)).collect();
    if stated.is_empty() {
        return Err(messages::no_field("servers"));
    }
    let right = all.iter().zip(&stated).filter(|(_, stated)| stated.holds).map(|(entry, _)| *entry);
    let right: Vec<EntryId> = right.collect();
    let is_last = says(
        &task.question,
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
    Ok(Answer::stated(right, stated, scene))
}

fn replied(scene: &Scene, message: Message) -> Result<Answer, String> {
    let server = scene.server(message.to).ok_or_else(|| messages::no_argument("to"))?;
    let outcome = server.answer(&message).ok_or_else(|| messages::IMPOSSIBLE_MESSAGE.to_string())?;
    let asked = Prompt::Message(IncomingMessage { message, late: false });
    Ok(Answer::of(RightAnswer::Outcome(outcome), &asked, scene))
}

/// Each option is a log, or the name of a server that has one. Without options, it is about all logs that are shown.
fn possible(task: &Task<'_>) -> Result<Answer, String> {
    let leader = task.scene.servers.iter().find(|server| server.leads).map(|server| server.id);
    let mut beside = task.scene.clone();
    let mut logs: Vec<Vec<Term>> = Vec::new();
    let mut yes_or_no = false;
    for (place, option) in task.options.iter().enumerate() {
        let named = task.names.only(&option.text).filter(|servers| servers.len() == 1);
        let named = named.and_then(|servers| servers.iter().next()).and_then(|id| task.scene.server(id));
        yes_or_no |= words::yes_or_no(&option.text).is_some();
        if let Some(log) = words::log(&option.text) {
            logs.push(log);
        } else if let Some(server) = named {
            beside.servers.retain(|other| other.id != server.id);
            logs.push(server.log.clone());
        } else if !yes_or_no {
            return Err(messages::unread_option(letter(place), &option.text));
        }
    }
    if let (true, Some(leader)) = (task.options.is_empty() && says(&task.question, &["which", "哪"]), leader)
    {
        return followers(task, leader);
    }
    if (task.options.is_empty() || yes_or_no) && task.object.get("log").is_none() && beside.servers.len() > 2
    {
        return whole_cluster(&beside);
    }
    if task.options.is_empty() || yes_or_no {
        let alone = task.object.get("log").and_then(read_log).or_else(|| words::log(&task.question));
        let log = alone
            .or_else(|| beside.servers.pop().map(|server| server.log))
            .ok_or_else(|| messages::no_field("log"))?;
        (logs, yes_or_no) = (vec![log], true);
    }
    let (mut right, mut flaws, mut reached) = (Vec::new(), Vec::new(), 0);
    // Where the others are shown together, they have to fit each other, too.
    let earlier = beside.servers.iter().enumerate().map(|(place, server)| {
        let before = beside.servers.iter().take(place).cloned().collect();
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
            None => beside.allows(&log),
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
    let asked = Prompt::Possible(Possible { leader, flaws });
    let right =
        if yes_or_no { RightAnswer::Truth(right.first() == Some(&true)) } else { RightAnswer::Each(right) };
    let mut answer = Answer::of(right, &asked, &task.scene);
    if reached > 0 {
        let run = messages::reached(reached);
        let flaws = Some(answer.told.sentence).filter(|told| !told.is_empty());
        answer.told.sentence = sentences([run].into_iter().chain(flaws));
    }
    Ok(answer)
}

/// Which of the servers shown can be followers of the leader, each by itself?
fn followers(task: &Task<'_>, leader: ServerId) -> Result<Answer, String> {
    let (leads, others): (Vec<ServerInScene>, Vec<ServerInScene>) =
        task.scene.servers.iter().cloned().partition(|server| server.id == leader);
    let beside = Scene { servers: leads };
    let (mut right, mut flaws) = (ServerSet::EMPTY, Vec::new());
    for server in others {
        match beside.allows(&server.log) {
            Existence::Reached(_) => drop(right.insert(server.id)),
            Existence::Impossible(flaw) => flaws.push((server.log, flaw)),
            Existence::Unknown | Existence::Unreachable(_) => {
                return Err(messages::unknown_log(&terms(&server.log)));
            }
        }
    }
    let asked = Prompt::Possible(Possible { leader: Some(leader), flaws });
    Ok(Answer::of(RightAnswer::Servers(right), &asked, &beside))
}

/// Whether all servers of a cluster can have these logs.
fn whole_cluster(scene: &Scene) -> Result<Answer, String> {
    let before = |place: usize| Scene { servers: scene.servers.iter().take(place).cloned().collect() };
    let flaw = scene.servers.iter().enumerate().find_map(|(place, server)| {
        match before(place).allows(&server.log) {
            Existence::Impossible(flaw) => Some((server.log.clone(), flaw)),
            _ => None,
        }
    });
    if let Some(flaw) = flaw {
        let asked = Prompt::Possible(Possible { leader: None, flaws: vec![flaw] });
        return Ok(Answer::of(RightAnswer::Truth(false), &asked, scene));
    }
    if let Some((server, commit)) = scene.uncommitted() {
        let told = Sentence::new("§5.4", messages::uncommitted(server, commit));
        return Ok(Answer { right: RightAnswer::Truth(false), told });
    }
    let (right, sentence) = match scene.cluster_existence() {
        Existence::Reached(servers) => (true, messages::reached(servers)),
        Existence::Unreachable(servers) => (false, messages::unreachable(servers)),
        _ => {
            let logs: Vec<String> = scene.servers.iter().map(|server| terms(&server.log)).collect();
            return Err(messages::unknown_log(&logs.join(" | ")));
        }
    };
    Ok(Answer { right: RightAnswer::Truth(right), told: Sentence::new("§5.2, §5.4.1", sentence) })
}

/// Each option is a statement.
fn statements(task: &Task<'_>) -> Result<Answer, String> {
    if task.options.is_empty() {
        return Err(messages::no_field("options"));
    }
    let mut all = Vec::new();
    let mut right = Vec::new();
    for (place, option) in task.options.iter().enumerate() {
        let unread = || messages::unread_option(letter(place), &option.text);
        let (what, not) = statement(&option.text, task).ok_or_else(unread)?;
        let stated = judged(task, what).ok_or_else(unread)?;
        right.push(stated.holds != not);
        all.push(stated);
    }
    Ok(Answer::stated(RightAnswer::Each(right), all, &task.scene))
}

/// Whether each option is right.
pub(super) fn marked(task: &Task<'_>, right: &RightAnswer) -> Result<Vec<bool>, String> {
    let read = |read: &dyn Fn(&str) -> Option<bool>| {
        let mark = |(place, option): (usize, &super::read::AnswerOption)| {
            read(&option.text).ok_or_else(|| messages::unread_option(letter(place), &option.text))
        };
        task.options.iter().enumerate().map(mark).collect::<Result<Vec<bool>, String>>()
    };
    match right {
        RightAnswer::Each(right) => Ok(right.clone()),
        RightAnswer::Truth(truth) => read(&|text| Some(words::yes_or_no(text)? == *truth)),
        RightAnswer::Number(number) => read(&|text| Some(words::number(text)? == *number)),
        RightAnswer::Entries(entries) => {
            read(&|text| Some(entries.contains(&words::entry(text, &task.scene)?)))
        }
        RightAnswer::Outcome(outcome) => read(&|text| agrees(text, outcome, task)),
        RightAnswer::Servers(servers) => {
            // Each option is a server, or all that it takes.
            let each = task
                .options
                .iter()
                .all(|option| task.names.only(&option.text).is_some_and(|servers| servers.len() <= 1));
            read(&|text| {
                let named = task.names.only(text)?;
                Some(match named.iter().next() {
                    Some(server) if each => servers.contains(server),
                    _ => named == *servers,
                })
            })
        }
    }
}

/// Whether a text says what a server does, as far as it says anything of it.
pub(super) fn agrees(text: &str, outcome: &Outcome, task: &Task<'_>) -> Option<bool> {
    if let (Some(yes), true) = (words::yes_or_no(text), text.split_whitespace().count() == 1) {
        let (Outcome::Votes { grants: is, .. } | Outcome::Appends { accepts: is, .. }) = outcome;
        return Some(yes == *is);
    }
    const NO: [&str; 8] = ["refus", "reject", "false", "fail", "denie", "not grant", "does not", "拒绝"];
    const YES: [&str; 8] = ["accept", "success", "true", "grant", "votes for", "yes", "接受", "投票"];
    let says_so = if says(text, &NO) { Some(false) } else { says(text, &YES).then_some(true) };
    let number = |words: &[&str]| words::after(text, words);
    let same = |stated: Option<u64>, is: u64| stated.map(|stated| stated == is);
    let all = match outcome {
        Outcome::Votes { grants, term, vote } => {
            let voted = text.to_lowercase().find("votedfor").and_then(|at| text.get(at..));
            let voted = voted.map(|text| task.names.find(text).first().copied() == *vote);
            vec![says_so.map(|says| says == *grants), same(number(&["currentterm", "term"]), term.0), voted]
        }
        Outcome::Appends { accepts, log, commit } => {
            let stated = words::numbers_after(text, &["log", "日志"])
                .map(|stated| stated.into_iter().eq(log.iter().map(|term| term.0)));
            vec![
                says_so.map(|says| says == *accepts),
                stated,
                same(number(&["commitindex", "commit"]), commit.0),
            ]
        }
    };
    let all: Vec<bool> = all.into_iter().flatten().collect();
    (!all.is_empty()).then(|| all.iter().all(|agrees| *agrees))
}
