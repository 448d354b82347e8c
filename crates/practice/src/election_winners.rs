//! Generates questions about which servers can be elected (§5.2, §5.4.1). Each server runs for election in
//! its own copy of the cluster.

use super::misconception::Misconception;
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{Scenario, campaign_lines, expect, random_server, timeouts};
use super::scene::{Scene, ServerInScene};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_script::script::{Fact, Line};
use raftglass_sim::Generator;

/// Data of a question about votes or about possible election winners.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Elected {
    /// Candidate whose voters the question asks for, or `None` if it asks which servers can win.
    pub candidate: Option<ServerId>,
    /// Candidates, each with the votes that it can get, including its own.
    pub votes: Vec<(ServerId, ServerSet)>,
}

/// Result of one server's election campaign.
struct Candidacy {
    id: ServerId,
    votes: ServerSet,
    won: bool,
    attempts: usize,
    /// Script lines that demonstrate whether the candidate wins.
    lines: Vec<Line>,
}

/// Makes one attempt to generate a question about votes or election winners. Returns `None` if the random
/// state is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    let servers = if name.level == Level::Hard && rng.below(2) == 0 { 7 } else { 5 };
    let mut scenario = Scenario::new(servers);
    scenario.run_elections(4 + rng.below(4), rng);
    let mut scene = scenario.scene();
    if !scene.is_varied() {
        return None;
    }
    let down: Vec<ServerId> = if name.level == Level::Hard {
        (0..2).filter_map(|_| random_server(scenario.cluster.members(), rng)).collect()
    } else {
        Vec::new()
    };
    // All servers have just restarted, so there is no leader and no commitIndex to show.
    for server in &mut scene.servers {
        (server.up, server.leads, server.commit) = (!down.contains(&server.id), false, None);
    }
    match name.level {
        Level::Easy => {
            let candidate = random_server(scenario.cluster.members(), rng)?;
            voters_question(name, scene, candidate, false)
        }
        Level::Medium | Level::Hard => winners_question(name, scene, false),
    }
}

/// Lets each running server stand for election in its own copy of the cluster. Returns `None` if a candidate
/// ends in a term that is already in use, because it might get more votes in a later term.
fn run_all_campaigns(scene: &Scene) -> Option<Vec<Candidacy>> {
    let cluster = scene.cluster();
    let newest = scene.servers.iter().map(|server| server.term).max()?;
    let run_campaign = |server: &ServerInScene| {
        let election = cluster.clone().campaign(server.id);
        let (votes, won, attempts) = (election.votes, election.won, election.attempts);
        let candidacy =
            Candidacy { id: server.id, votes, won, attempts, lines: campaign_lines(server.id, election) };
        (election.term > newest).then_some(candidacy)
    };
    scene.running().map(run_campaign).collect()
}

/// Builds the question that asks which servers vote for `candidate`, or returns `None` if the state is
/// unsuitable. If `from_trace` is set, states with a trivial answer are accepted too.
pub(super) fn voters_question(
    name: Name,
    scene: Scene,
    candidate: ServerId,
    from_trace: bool,
) -> Option<Question> {
    let candidacy = run_all_campaigns(&scene)?.into_iter().find(|candidacy| candidacy.id == candidate)?;
    let candidate_state = scene.server(candidate)?;
    if !from_trace && (candidacy.votes.len() < 2 || candidacy.votes.len() == scene.servers.len()) {
        return None;
    }
    let votes_if = |compare: &dyn Fn(&ServerInScene) -> bool| {
        scene.servers_where(|voter| voter.id == candidate || compare(voter))
    };
    let wrong_answers = vec![
        (Misconception::LongerLog, votes_if(&|voter| candidate_state.log.len() >= voter.log.len())),
        (Misconception::LastTermAlone, votes_if(&|voter| candidate_state.last().term >= voter.last().term)),
        (Misconception::HighestTerm, votes_if(&|voter| candidate_state.term >= voter.term)),
    ];
    let option = |server: &ServerInScene| {
        let right = candidacy.votes.contains(server.id);
        let vote = Fact::Vote(right.then_some(candidate));
        let shows = timeouts(candidate, candidacy.attempts).chain([expect(server.id, vote)]).collect();
        Choice { claim: Claim::Server(server.id), right, shows }
    };
    let options = scene.running().map(option).collect();
    let prompt = Elected { candidate: Some(candidate), votes: vec![(candidate, candidacy.votes)] };
    let question = build_question(name, scene, prompt, options, wrong_answers);
    let mut question = if from_trace { question.deduplicated() } else { question.validated()? };
    // Added after the check for enough misconceptions, because this one applies to every state.
    let others =
        question.options().iter().map(|option| option.right && option.claim != Claim::Server(candidate));
    question.mistakes.push((Misconception::OwnVoteForgotten, Answer::chosen(others)));
    Some(question)
}

/// Builds the question that asks which servers can become the next leader, or returns `None` if the state is
/// unsuitable. If `from_trace` is set, states with a trivial answer are accepted too.
pub(super) fn winners_question(name: Name, scene: Scene, from_trace: bool) -> Option<Question> {
    let candidacies = run_all_campaigns(&scene)?;
    let winners = candidacies.iter().filter(|candidacy| candidacy.won).count();
    let is_hard = name.level == Level::Hard;
    if !from_trace && (winners + 1 > candidacies.len() || !is_hard && winners < 2) {
        return None;
    }
    if !from_trace && !name.seed.allows(winners == if is_hard { 2 } else { 4 }) {
        return None;
    }
    let running = scene.servers_where(|server| server.up);
    let longest = scene.running().map(|server| server.log.len()).max();
    let newest = scene.running().map(ServerInScene::last).max();
    let highest = scene.running().map(|server| server.term).max();
    let with_votes = |min_votes: usize| {
        candidacies
            .iter()
            .filter(|candidacy| candidacy.votes.len() >= min_votes)
            .map(|candidacy| candidacy.id)
            .collect()
    };
    let mut wrong_answers = vec![
        (
            Misconception::LongerLog,
            scene.servers_where(|server| server.up && Some(server.log.len()) == longest),
        ),
        (Misconception::NewestLog, scene.servers_where(|server| server.up && Some(server.last()) == newest)),
        (Misconception::HighestTerm, scene.servers_where(|server| server.up && Some(server.term) == highest)),
    ];
    if is_hard {
        wrong_answers.insert(0, (Misconception::MajorityOfRunning, with_votes(running.majority())));
    }
    let wrong = |position: usize| {
        let won: ServerSet =
            candidacies.iter().filter(|candidacy| candidacy.won).map(|candidacy| candidacy.id).collect();
        wrong_answers.get(position).is_some_and(|(_, assumed)| *assumed != won)
    };
    // The first two misconceptions are the subject of this level, so both must give a wrong answer.
    if !(from_trace || wrong(0) && wrong(1)) {
        return None;
    }
    let votes = candidacies.iter().map(|candidacy| (candidacy.id, candidacy.votes)).collect();
    let options = candidacies.into_iter().map(|candidacy| Choice {
        claim: Claim::Server(candidacy.id),
        right: candidacy.won,
        shows: candidacy.lines,
    });
    let options = options.collect();
    let question = build_question(name, scene, Elected { candidate: None, votes }, options, wrong_answers);
    if from_trace { Some(question.deduplicated()) } else { question.validated() }
}

fn build_question(
    name: Name,
    scene: Scene,
    prompt: Elected,
    options: Vec<Choice>,
    wrong_answers: Vec<(Misconception, ServerSet)>,
) -> Question {
    let chosen = |servers: ServerSet| {
        let is_in = |option: &Choice| matches!(option.claim, Claim::Server(id) if servers.contains(id));
        Answer::chosen(options.iter().map(is_in))
    };
    let mistakes =
        wrong_answers.into_iter().map(|(misconception, servers)| (misconception, chosen(servers))).collect();
    let before = scene.lines();
    let (prompt, answers) = (Prompt::Elected(prompt), Answers::All(options));
    Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before }
}
