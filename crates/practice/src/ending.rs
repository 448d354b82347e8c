//! How does this story end: what is in the logs, and who can lead next (§5.1 to §5.4)?

use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{Scenario, act, expect, one, step, tries, wait};
use super::scene::Scene;
use super::story::{Happens, Story};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use raftglass_script::script::{
    Comparison, Condition, Fact, LogEntry, Number, ServerSelector, ServerStatus, Step,
};
use raftglass_sim::{Action, Generator, Micros};

/// What a story asks.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AfterStory {
    /// Which commands are in all logs?
    Logs,
    /// Who can lead next, and in which term at the earliest?
    NextLeader {
        /// The leader until now.
        leader: ServerId,
        /// Who is back, and asks all others for their votes.
        back: ServerId,
        /// The term of that request.
        term: Term,
    },
}

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    match name.level {
        Level::Easy => logs(name, two_sides(rng)?),
        Level::Medium => logs(name, trouble(rng)?),
        Level::Hard => next_leader(name, rng),
    }
}

/// A leader is cut off with a minority, and takes commands there.
fn two_sides(rng: &mut Generator) -> Option<Story> {
    let mut story = Story::new(5);
    let members = story.scenario.cluster.members();
    let (first, next) = (one(members, rng)?, one(members, rng)?);
    story.elect(first);
    (0..rng.below(3)).for_each(|_| story.take(first));
    let minority: ServerSet = [first, one(members, rng)?].into_iter().collect();
    if minority.contains(next) {
        return None;
    }
    story.split(minority);
    (0..=rng.below(2)).for_each(|_| story.take(first));
    if !story.elect(next) {
        return None;
    }
    story.take(next);
    // Clients may still send commands to the old leader, so that neither the first nor the last one always stays.
    (0..rng.below(3)).for_each(|_| story.take(if rng.below(2) == 0 { first } else { next }));
    story.heal();
    Some(story)
}

/// Anything may happen, in any order; at the end there is a leader that all hear, and it may take a command.
fn trouble(rng: &mut Generator) -> Option<Story> {
    let mut story = Story::new(5);
    let members = story.scenario.cluster.members();
    story.elect(one(members, rng)?);
    for _ in 0..4 + rng.below(3) {
        match rng.below(6) {
            0 => {
                let running = members.iter().filter(|server| !story.down().contains(*server)).collect();
                story.crash(story.leader(rng).or_else(|| one(running, rng))?);
            }
            1 => story.restart(one(story.down(), rng)?),
            2 if !story.split(story.some(rng)?) => return None,
            2 => {}
            3 => {
                let server = one(members, rng)?;
                if story.down().contains(server)
                    || story.scenario.cluster.leads(server)
                    || !story.elect(server)
                {
                    return None;
                }
            }
            _ => story.take(story.leader(rng)?),
        }
    }
    for server in story.down().iter() {
        story.restart(server);
    }
    if !story.scenario.cluster.is_whole() {
        story.heal();
    }
    if story.leader(rng).is_none() && !story.elect(one(members, rng)?) {
        return None;
    }
    if rng.below(2) == 0 {
        story.take(story.leader(rng)?);
    }
    (story.events.len() <= 11).then_some(story)
}

/// Which commands are in all logs in the end?
fn logs(name: Name, story: Story) -> Option<Question> {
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
    let taken: Vec<AcceptedCommand> = events.iter().filter_map(AcceptedCommand::of).collect();
    if !(3..=7).contains(&taken.len()) {
        return None;
    }
    let is_there = |command: &str| last.iter().any(|entry| entry.command.as_deref() == Some(command));
    let option = |AcceptedCommand { term, command, .. }: &AcceptedCommand| {
        let right = is_there(command);
        let entry = LogEntry { term: *term, command: Some((*command).to_owned()) };
        let who = if right { ServerSelector::All } else { ServerSelector::None };
        let found = step(Step::Expect(Condition::Servers(who, Fact::Has(entry))));
        let shows = scenario.lines.iter().skip(1).cloned().chain([found]).collect();
        Choice { claim: Claim::Command((*command).to_owned()), right, shows }
    };
    let options: Vec<Choice> = taken.iter().map(option).collect();
    if options.iter().all(|option| option.right) {
        return None;
    }
    let chosen = |is: &dyn Fn(&AcceptedCommand) -> bool| Answer::chosen(taken.iter().map(is));
    let first = taken.first()?.leader;
    let latest = taken.iter().map(|taken| taken.term).max()?;
    let mistakes = vec![
        (Misconception::TakenIsKept, chosen(&|_| true)),
        (Misconception::FirstLeaderWins, chosen(&|taken| taken.leader == first)),
        (Misconception::LastLeaderAlone, chosen(&|taken| taken.term == latest)),
    ];
    let before = scenario.lines.iter().take(1).cloned().collect();
    let (scene, answers) = (Scene { servers: Vec::new() }, Answers::All(options));
    Question { name, scene, story: events, asked: Prompt::Story(AfterStory::Logs), answers, mistakes, before }
        .accepted()
}

/// A command that a leader took.
struct AcceptedCommand<'a> {
    leader: ServerId,
    term: Term,
    command: &'a str,
}

impl AcceptedCommand<'_> {
    fn of(event: &Happens) -> Option<AcceptedCommand<'_>> {
        match event {
            Happens::Takes { leader, term, command } => {
                Some(AcceptedCommand { leader: *leader, term: *term, command })
            }
            _ => None,
        }
    }
}

/// A server that was cut off is back, and asks all others for their votes in a high term. So all are in that term when it is
/// asked who can lead next, and nobody can win an earlier one.
fn next_leader(name: Name, rng: &mut Generator) -> Option<Question> {
    let servers = 3 + 2 * rng.below(2) as u8;
    let mut scenario = Scenario::new(servers);
    let members = scenario.cluster.members();
    let (leader, back) = (one(members, rng)?, one(members, rng)?);
    if leader == back || !scenario.campaign(leader).won {
        return None;
    }
    (0..=rng.below(2)).for_each(|_| scenario.propose(leader));
    scenario.connect(members.iter().filter(|server| *server != back).collect());
    if rng.below(2) == 0 {
        scenario.propose(leader);
    }
    let behind = one(members, rng).filter(|server| *server != leader && servers == 5);
    if let Some(behind) = behind {
        scenario.connect(members.iter().filter(|server| ![back, behind].contains(server)).collect());
    }
    (0..=rng.below(2)).for_each(|_| scenario.propose(leader));
    scenario.connect([back].into_iter().collect());
    for _ in 0..2 + rng.below(6) {
        scenario.time_out(back);
    }
    let (old, high) = (scenario.term(leader), scenario.term(back).next());
    let mut scene = scenario.scene();
    scene.servers.iter_mut().for_each(|server| server.commit = None);

    let mut next = scenario.clone();
    next.lines.clear();
    next.connect(members);
    next.cluster.time_out(back);
    next.lines.extend([act(Action::Timeout { server: back }), wait(Micros::from_millis(60))]);
    if next.cluster.leads(back) || members.iter().any(|server| next.term(server) != high) {
        return None;
    }
    let stood = members.iter().map(|server| {
        let mut cluster = next.cluster.clone();
        (
            server,
            cluster.campaign(server),
            cluster.raft(server).map(raftglass_raft::Raft::term).unwrap_or_default(),
        )
    });
    let won: Vec<_> = stood.filter(|(_, election, _)| election.won).collect();
    let (first, election, term) = *won.iter().min_by_key(|(_, election, term)| (*term, election.tries))?;
    let winners: ServerSet = won.iter().map(|(server, _, _)| *server).collect();
    // The old leader's last messages may still bring somebody up to date, or not: who can win must not depend on it.
    let by_logs = scene.votes().into_iter().filter(|(_, votes)| votes.len() >= scene.majority());
    if !by_logs.map(|(server, _)| server).eq(winners.iter()) {
        return None;
    }
    next.lines.extend(tries(first, election.tries));
    next.lines.extend([
        expect(first, Fact::Is(ServerStatus::Leader)),
        expect(first, Fact::Number(Number::Term, Comparison::exactly(term.0))),
    ]);
    let only = |server: ServerId| [server].into_iter().collect::<ServerSet>();
    let beliefs = [
        (Misconception::HighestTerm, (only(back), high)),
        (Misconception::LeaderStays, (only(leader), old)),
        (Misconception::TermIsForgotten, (winners, old.next())),
        (Misconception::LongerLog, (members, high.next())),
    ];
    let right = (winners, term);
    let mut all = vec![right];
    for (_, belief) in beliefs {
        if !all.contains(&belief) {
            all.push(belief);
        }
    }
    super::shuffle::shuffle(&mut all, rng);
    let place = |belief| all.iter().position(|other| *other == belief);
    let mistakes =
        beliefs.into_iter().filter_map(|(why, belief)| Some((why, Answer::Chosen(vec![place(belief)?]))));
    let mistakes = mistakes.collect();
    let option = |(servers, term): &(ServerSet, Term)| Choice {
        claim: Claim::Leads { servers: *servers, term: *term },
        right: (*servers, *term) == right,
        shows: next.lines.clone(),
    };
    let answers = Answers::One(all.iter().map(option).collect());
    let asked = Prompt::Story(AfterStory::NextLeader { leader, back, term: high });
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before: scenario.lines }.accepted()
}
