//! Who can be elected (§5.2, §5.4.1)? Each server stands for election in a copy of the cluster, and the others' votes decide.

use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{Scenario, expect, one, stands, tries};
use super::scene::{Scene, ServerInScene};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_script::script::{Fact, Line};
use raftglass_sim::Generator;

/// Who votes for whom.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Elected {
    /// Whose voters are asked for; `None` if it is asked who can win.
    pub candidate: Option<ServerId>,
    /// The votes that each running server can get, its own included.
    pub votes: Vec<(ServerId, ServerSet)>,
}

/// A server that stands for election.
struct Candidacy {
    id: ServerId,
    votes: ServerSet,
    won: bool,
    tries: usize,
    /// What shows whether it wins.
    lines: Vec<Line>,
}

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    let servers = if name.level == Level::Hard && rng.below(2) == 0 { 7 } else { 5 };
    let mut scenario = Scenario::new(servers);
    scenario.run_elections(4 + rng.below(4), rng);
    let mut scene = scenario.scene();
    if !scene.is_varied() {
        return None;
    }
    let down: Vec<ServerId> = if name.level == Level::Hard {
        (0..2).filter_map(|_| one(scenario.cluster.members(), rng)).collect()
    } else {
        Vec::new()
    };
    // All have restarted: nobody leads, and nobody knows what is committed.
    for server in &mut scene.servers {
        (server.up, server.leads, server.commit) = (!down.contains(&server.id), false, None);
    }
    match name.level {
        Level::Easy => {
            let candidate = one(scenario.cluster.members(), rng)?;
            voters(name, scene, candidate, false)
        }
        Level::Medium | Level::Hard => winners(name, scene, false),
    }
}

/// Every running server stands for election, each in a cluster of its own. `None` if one of them wins in a term in which
/// others have voted before: it could get more votes than those.
fn all_stand(scene: &Scene) -> Option<Vec<Candidacy>> {
    let cluster = scene.cluster();
    let newest = scene.servers.iter().map(|server| server.term).max()?;
    let stand = |server: &ServerInScene| {
        let election = cluster.clone().campaign(server.id);
        let (votes, won, tries) = (election.votes, election.won, election.tries);
        let stood = Candidacy { id: server.id, votes, won, tries, lines: stands(server.id, election) };
        (election.term > newest).then_some(stood)
    };
    scene.running().map(stand).collect()
}

/// Which servers vote for a candidate? Of a state that was observed, it may be all.
pub(super) fn voters(name: Name, scene: Scene, candidate: ServerId, observed: bool) -> Option<Question> {
    let stood = all_stand(&scene)?.into_iter().find(|stood| stood.id == candidate)?;
    let mine = scene.server(candidate)?;
    if !observed && (stood.votes.len() < 2 || stood.votes.len() == scene.servers.len()) {
        return None;
    }
    let votes_if =
        |compare: &dyn Fn(&ServerInScene) -> bool| scene.set(|voter| voter.id == candidate || compare(voter));
    let beliefs = vec![
        (Misconception::LongerLog, votes_if(&|voter| mine.log.len() >= voter.log.len())),
        (Misconception::LastTermAlone, votes_if(&|voter| mine.last().term >= voter.last().term)),
        (Misconception::HighestTerm, votes_if(&|voter| mine.term >= voter.term)),
    ];
    let option = |server: &ServerInScene| {
        let right = stood.votes.contains(server.id);
        let vote = Fact::Vote(right.then_some(candidate));
        let shows = tries(candidate, stood.tries).chain([expect(server.id, vote)]).collect();
        Choice { claim: Claim::Server(server.id), right, shows }
    };
    let options = scene.running().map(option).collect();
    let asked = Elected { candidate: Some(candidate), votes: vec![(candidate, stood.votes)] };
    let question = question(name, scene, asked, options, beliefs);
    let mut question = if observed { question.deduplicated() } else { question.accepted()? };
    // Beside the others: this mistake can be made in every state.
    let others =
        question.options().iter().map(|option| option.right && option.claim != Claim::Server(candidate));
    question.mistakes.push((Misconception::OwnVoteForgotten, Answer::chosen(others)));
    Some(question)
}

/// Which servers can become the next leader? Of a state that was observed, it may be all.
pub(super) fn winners(name: Name, scene: Scene, observed: bool) -> Option<Question> {
    let stood = all_stand(&scene)?;
    let winners = stood.iter().filter(|stood| stood.won).count();
    let is_hard = name.level == Level::Hard;
    if !observed && (winners + 1 > stood.len() || !is_hard && winners < 2) {
        return None;
    }
    let running = scene.set(|server| server.up);
    let longest = scene.running().map(|server| server.log.len()).max();
    let newest = scene.running().map(ServerInScene::last).max();
    let highest = scene.running().map(|server| server.term).max();
    let with = |enough: usize| stood.iter().filter(|it| it.votes.len() >= enough).map(|it| it.id).collect();
    let mut beliefs = vec![
        (Misconception::LongerLog, scene.set(|it| it.up && Some(it.log.len()) == longest)),
        (Misconception::NewestLog, scene.set(|it| it.up && Some(it.last()) == newest)),
        (Misconception::HighestTerm, scene.set(|it| it.up && Some(it.term) == highest)),
    ];
    if is_hard {
        beliefs.insert(0, (Misconception::MajorityOfRunning, with(running.majority())));
    }
    let wrong = |place: usize| {
        let won: ServerSet = stood.iter().filter(|stood| stood.won).map(|stood| stood.id).collect();
        beliefs.get(place).is_some_and(|(_, believed)| *believed != won)
    };
    // The mistakes that a level is about.
    if !(observed || wrong(0) && wrong(1)) {
        return None;
    }
    let votes = stood.iter().map(|stood| (stood.id, stood.votes)).collect();
    let options = stood.into_iter().map(|stood| Choice {
        claim: Claim::Server(stood.id),
        right: stood.won,
        shows: stood.lines,
    });
    let options = options.collect();
    let question = question(name, scene, Elected { candidate: None, votes }, options, beliefs);
    if observed { Some(question.deduplicated()) } else { question.accepted() }
}

fn question(
    name: Name,
    scene: Scene,
    asked: Elected,
    options: Vec<Choice>,
    beliefs: Vec<(Misconception, ServerSet)>,
) -> Question {
    let chosen = |servers: ServerSet| {
        let is_in = |option: &Choice| matches!(option.claim, Claim::Server(id) if servers.contains(id));
        Answer::chosen(options.iter().map(is_in))
    };
    let mistakes = beliefs.into_iter().map(|(why, servers)| (why, chosen(servers))).collect();
    let before = scene.lines();
    let (asked, answers) = (Prompt::Elected(asked), Answers::All(options));
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before }
}
