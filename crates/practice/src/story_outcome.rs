//! Generates questions about the outcome of a story: which commands end up in the logs, and which server can
//! lead next (§5.1 to §5.4).

use super::misconception::Misconception;
use super::narrated_events::{Story, StoryEvent};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{Scenario, act, expect, random_server, step, timeouts, wait};
use super::scene::Scene;
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use raftglass_script::script::{
    Comparison, Condition, Fact, LogEntry, Number, ServerSelector, ServerStatus, Step,
};
use raftglass_sim::{Action, Generator, Micros};

/// Subject of a question about the outcome of a story (a sequence of elections, partitions and crashes).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AfterStory {
    /// Asks which commands are in all logs at the end.
    Logs,
    /// Asks which servers can become the next leader, and in which term at the earliest, after an isolated
    /// server rejoins.
    NextLeader {
        /// Leader before the isolated server rejoins.
        leader: ServerId,
        /// Server that rejoins and requests votes from all others.
        back: ServerId,
        /// Term of the rejoining server's RequestVote.
        term: Term,
    },
}

/// Makes one attempt to generate a question about the outcome of a sequence of events. Returns `None` if the
/// random events are unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    match name.level {
        Level::Easy => final_logs_question(name, minority_leader_story(rng)?),
        Level::Medium => final_logs_question(name, random_story(rng)?),
        Level::Hard => next_leader_question(name, rng),
    }
}

/// Builds a sequence of events in which a leader is partitioned into a minority and accepts commands there.
/// Returns `None` if the random choices are unsuitable.
fn minority_leader_story(rng: &mut Generator) -> Option<Story> {
    let mut story = Story::new(5);
    let members = story.scenario.cluster.members();
    let (first, next) = (random_server(members, rng)?, random_server(members, rng)?);
    story.elect(first);
    (0..rng.below(3)).for_each(|_| story.propose(first));
    let minority: ServerSet = [first, random_server(members, rng)?].into_iter().collect();
    if minority.contains(next) {
        return None;
    }
    story.partition(minority);
    (0..=rng.below(2)).for_each(|_| story.propose(first));
    if !story.elect(next) {
        return None;
    }
    story.propose(next);
    // Clients may still send commands to the old leader, so that neither the first nor the last command
    // always survives.
    (0..rng.below(3)).for_each(|_| story.propose(if rng.below(2) == 0 { first } else { next }));
    story.heal();
    Some(story)
}

/// Builds a sequence of random events that ends with all servers running and connected, and with a leader.
/// Returns `None` if an event is not possible or there are too many.
fn random_story(rng: &mut Generator) -> Option<Story> {
    let mut story = Story::new(5);
    let members = story.scenario.cluster.members();
    story.elect(random_server(members, rng)?);
    for _ in 0..4 + rng.below(3) {
        match rng.below(6) {
            0 => {
                let running =
                    members.iter().filter(|server| !story.crashed_servers().contains(*server)).collect();
                story.crash(story.random_leader(rng).or_else(|| random_server(running, rng))?);
            }
            1 => story.restart(random_server(story.crashed_servers(), rng)?),
            2 if !story.partition(story.random_subset(rng)?) => return None,
            2 => {}
            3 => {
                let server = random_server(members, rng)?;
                if story.crashed_servers().contains(server)
                    || story.scenario.cluster.is_leader(server)
                    || !story.elect(server)
                {
                    return None;
                }
            }
            _ => story.propose(story.random_leader(rng)?),
        }
    }
    for server in story.crashed_servers().iter() {
        story.restart(server);
    }
    if !story.scenario.cluster.is_fully_connected() {
        story.heal();
    }
    if story.random_leader(rng).is_none() && !story.elect(random_server(members, rng)?) {
        return None;
    }
    if rng.below(2) == 0 {
        story.propose(story.random_leader(rng)?);
    }
    (story.events.len() <= 11).then_some(story)
}

/// Builds the question that asks which commands are in all logs after the events of `story`. Returns `None`
/// if the logs differ or the question would be unsuitable.
fn final_logs_question(name: Name, story: Story) -> Option<Question> {
    let Story { scenario, events } = story;
    let log = |server: ServerId| -> Option<Vec<LogEntry>> {
        let log = scenario.cluster.disk(server)?.log();
        Some(log.iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry)).collect())
    };
    let members = scenario.cluster.members();
    let last = log(members.iter().next()?)?;
    if members.iter().any(|server| log(server).as_ref() != Some(&last)) {
        return None;
    }
    let accepted: Vec<AcceptedCommand> = events.iter().filter_map(AcceptedCommand::of).collect();
    if !(3..=7).contains(&accepted.len()) {
        return None;
    }
    let is_in_logs = |command: &str| last.iter().any(|entry| entry.command.as_deref() == Some(command));
    let option = |AcceptedCommand { term, command, .. }: &AcceptedCommand| {
        let right = is_in_logs(command);
        let entry = LogEntry::new(*term, Some((*command).to_owned()));
        let selector = if right { ServerSelector::All } else { ServerSelector::None };
        let found = step(Step::Expect(Condition::Servers(selector, Fact::Has(entry))));
        let shows = scenario.lines.iter().skip(1).cloned().chain([found]).collect();
        Choice { claim: Claim::Command((*command).to_owned()), right, shows }
    };
    let options: Vec<Choice> = accepted.iter().map(option).collect();
    if options.iter().all(|option| option.right) {
        return None;
    }
    let chosen =
        |predicate: &dyn Fn(&AcceptedCommand) -> bool| Answer::chosen(accepted.iter().map(predicate));
    let first = accepted.first()?.leader;
    let latest = accepted.iter().map(|accepted| accepted.term).max()?;
    let mistakes = vec![
        (Misconception::TakenIsKept, chosen(&|_| true)),
        (Misconception::FirstLeaderWins, chosen(&|accepted| accepted.leader == first)),
        (Misconception::LastLeaderAlone, chosen(&|accepted| accepted.term == latest)),
    ];
    let before = scenario.lines.iter().take(1).cloned().collect();
    let (scene, answers) = (Scene { servers: Vec::new() }, Answers::All(options));
    Question { name, scene, story: events, asked: Prompt::Story(AfterStory::Logs), answers, mistakes, before }
        .validated()
}

/// A command that a leader accepted.
struct AcceptedCommand<'a> {
    leader: ServerId,
    term: Term,
    command: &'a str,
}

impl AcceptedCommand<'_> {
    fn of(event: &StoryEvent) -> Option<AcceptedCommand<'_>> {
        match event {
            StoryEvent::Takes { leader, term, command } => {
                Some(AcceptedCommand { leader: *leader, term: *term, command })
            }
            _ => None,
        }
    }
}

/// Builds the question that asks for the next leader after an isolated server rejoins and requests votes in a
/// high term. All servers adopt that term, so none can win an earlier one.
fn next_leader_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let servers = 3 + 2 * rng.below(2) as u8;
    let mut scenario = Scenario::new(servers);
    let members = scenario.cluster.members();
    let (leader, rejoining) = (random_server(members, rng)?, random_server(members, rng)?);
    if leader == rejoining || !scenario.campaign(leader).won {
        return None;
    }
    (0..=rng.below(2)).for_each(|_| scenario.propose(leader));
    scenario.connect(members.iter().filter(|server| *server != rejoining).collect());
    // The rejoining server wins if only a minority gets entries that it lacks.
    let wins = name.seed.variant("wins", 2) == Some(0);
    if rng.below(2) == 0 && !wins {
        scenario.propose(leader);
    }
    let other = random_server(members, rng).filter(|server| *server != leader && servers == 5);
    if wins {
        scenario.connect([leader].into_iter().chain(other.filter(|other| *other != rejoining)).collect());
    } else if let Some(behind) = other {
        scenario.connect(members.iter().filter(|server| ![rejoining, behind].contains(server)).collect());
    }
    (0..=rng.below(2)).for_each(|_| scenario.propose(leader));
    scenario.connect([rejoining].into_iter().collect());
    for _ in 0..2 + rng.below(6) {
        scenario.time_out(rejoining);
    }
    let (old, high) = (scenario.term(leader), scenario.term(rejoining).next());
    let mut scene = scenario.scene();
    scene.servers.iter_mut().for_each(|server| server.commit = None);

    let mut next = scenario.clone();
    next.lines.clear();
    next.connect(members);
    next.cluster.time_out(rejoining);
    next.lines.extend([act(Action::Timeout { server: rejoining }), wait(Micros::from_millis(60))]);
    if next.cluster.is_leader(rejoining) != wins || members.iter().any(|server| next.term(server) != high) {
        return None;
    }
    let only = |server: ServerId| [server].into_iter().collect::<ServerSet>();
    let (first, right, mistake) = if wins {
        let newest = scene.server(leader)?.last();
        let newest = scene.servers_where(|server| server.last() == newest);
        (rejoining, (only(rejoining), high), (Misconception::NewestLog, (newest, high.next())))
    } else {
        let (first, right) = elect_earliest(&mut next, &scene)?;
        (first, right, (Misconception::HighestTerm, (only(rejoining), high)))
    };
    next.lines.extend([
        expect(first, Fact::Is(ServerStatus::Leader)),
        expect(first, Fact::Number(Number::Term, Comparison::exactly(right.1.0))),
    ]);
    let wrong_answers = [
        mistake,
        (Misconception::LeaderStays, (only(leader), old)),
        (Misconception::TermIsForgotten, (right.0, old.next())),
    ];
    let mut choices = vec![right];
    // No listed misconception leads to the last option, in which any server can win.
    for answer in wrong_answers.iter().map(|(_, answer)| *answer).chain([(members, high.next())]) {
        if !choices.contains(&answer) {
            choices.push(answer);
        }
    }
    rng.shuffle(&mut choices);
    let position_of = |answer| choices.iter().position(|other| *other == answer);
    let mistakes = wrong_answers.into_iter().filter_map(|(misconception, answer)| {
        Some((misconception, Answer::Chosen(vec![position_of(answer)?])))
    });
    let mistakes = mistakes.collect();
    let option = |(servers, term): &(ServerSet, Term)| Choice {
        claim: Claim::Leads { servers: *servers, term: *term },
        right: (*servers, *term) == right,
        shows: next.lines.clone(),
    };
    let answers = Answers::One(choices.iter().map(option).collect());
    let prompt = Prompt::Story(AfterStory::NextLeader { leader, back: rejoining, term: high });
    Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before: scenario.lines }
        .validated()
}

/// Appends the earliest possible election to the script of `next`. Returns its winner, then all servers that can
/// win and the election's term. Returns `None` if the logs in `scene` do not determine them.
fn elect_earliest(next: &mut Scenario, scene: &Scene) -> Option<(ServerId, (ServerSet, Term))> {
    let campaigns = next.cluster.members().iter().map(|server| {
        let mut cluster = next.cluster.clone();
        (
            server,
            cluster.campaign(server),
            cluster.raft(server).map(raftglass_raft::Raft::term).unwrap_or_default(),
        )
    });
    let won: Vec<_> = campaigns.filter(|(_, election, _)| election.won).collect();
    let (first, election, term) = *won.iter().min_by_key(|(_, election, term)| (*term, election.attempts))?;
    let winners: ServerSet = won.iter().map(|(server, _, _)| *server).collect();
    // The answer must not depend on whether the old leader's last messages bring a follower up to date.
    let by_logs = scene.votes().into_iter().filter(|(_, votes)| votes.len() >= scene.majority());
    if !by_logs.map(|(server, _)| server).eq(winners.iter()) {
        return None;
    }
    next.lines.extend(timeouts(first, election.attempts));
    Some((first, (winners, term)))
}
