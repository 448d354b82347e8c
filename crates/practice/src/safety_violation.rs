//! Generates questions about which safety property (Figure 3) is violated first when a rule of the paper is
//! changed or a server loses state. The simulator's safety check determines the answer.

use super::misconception::Misconception;
use super::narrated_events::{Forgotten, Story, StoryEvent};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name, QuestionKind};
use super::scenario::{random_server, step};
use super::scene::Scene;
use raftglass_raft::{Backtracking, CheckPrevLog, Options, Rules, ServerId, ServerSet, UpToDate};
use raftglass_script::script::{self, Condition, Fact, Line, Script, ServerSelector, ServerStatus, Step};
use raftglass_sim::{Generator, Invariant, Violation};

/// A change to a rule of the paper, or a choice that the paper leaves open.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Change {
    /// Servers vote for a candidate regardless of its log.
    VoteForAnyLog,
    /// Servers vote for a candidate whose log is at least as long as theirs, regardless of its terms.
    VoteForLongerLog,
    /// Followers accept entries without checking the term of the preceding entry.
    TakeAnyEntries,
    /// Leaders commit entries of older terms by counting replicas.
    CountOldEntries,
    /// votedFor is not persisted.
    KeepVoteInMemory,
    /// Leaders decrement nextIndex by one entry at a time, as in Figure 2, instead of skipping a whole term.
    StepBackSlowly,
    /// A new leader immediately appends a no-op entry.
    StartWithNoop,
}

impl Change {
    fn rules(self) -> Rules {
        let defaults = Rules::default();
        match self {
            Change::VoteForAnyLog => Rules { up_to_date: UpToDate::Unchecked, ..defaults },
            Change::VoteForLongerLog => Rules { up_to_date: UpToDate::LengthOnly, ..defaults },
            Change::TakeAnyEntries => Rules { check_prev_log: CheckPrevLog::Never, ..defaults },
            Change::CountOldEntries => Rules { commit_only_current_term: false, ..defaults },
            Change::StepBackSlowly | Change::StartWithNoop | Change::KeepVoteInMemory => defaults,
        }
    }

    fn options(self) -> Options {
        let defaults = Options::default();
        match self {
            Change::StepBackSlowly => Options { backtracking: Backtracking::OneByOne, ..defaults },
            Change::StartWithNoop => Options { noop_on_election: true, ..defaults },
            _ => defaults,
        }
    }

    /// Returns whether the change affects only performance, not safety.
    #[must_use]
    pub fn is_harmless(self) -> bool {
        matches!(self, Change::StepBackSlowly | Change::StartWithNoop)
    }
}

/// The safety properties of Figure 3.
pub(super) const PROPERTIES: [Invariant; 5] = [
    Invariant::ElectionSafety,
    Invariant::LeaderAppendOnly,
    Invariant::LogMatching,
    Invariant::LeaderCompleteness,
    Invariant::StateMachineSafety,
];

/// Makes one attempt to generate a question about which safety property is violated first. Returns `None` if
/// the random sequence of events is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    if name.kind == QuestionKind::Lost {
        lost_state_question(name, rng)
    } else {
        changed_rule_question(name, rng)
    }
}

/// Departure from the paper that a question is about.
#[derive(PartialEq, Eq)]
enum Cause {
    Changed(Change),
    Forgotten(Forgotten),
}

impl Name {
    /// Returns whether both questions are about the same changed rule or lost state, without generating them.
    /// Keeping votedFor only in memory counts as losing it.
    #[must_use]
    pub fn has_cause_of(self, other: Name) -> bool {
        self.cause().is_some_and(|cause| other.cause() == Some(cause))
    }

    fn cause(self) -> Option<Cause> {
        match self.kind {
            QuestionKind::Rule => changed_rule(self).map(|change| match change {
                Change::KeepVoteInMemory => Cause::Forgotten(Forgotten::Vote),
                _ => Cause::Changed(change),
            }),
            QuestionKind::Lost => lost_state(self).map(Cause::Forgotten),
            _ => None,
        }
    }
}

/// Returns the changed rule of a question of the kind [`QuestionKind::Rule`].
fn changed_rule(name: Name) -> Option<Change> {
    let changes: &[Change] = match (name.level, name.seed.version()) {
        (Level::Easy, _) => &[Change::VoteForAnyLog, Change::KeepVoteInMemory, Change::StepBackSlowly],
        (Level::Medium, 1) => &[Change::VoteForLongerLog, Change::KeepVoteInMemory, Change::StartWithNoop],
        (Level::Hard, 1) => &[Change::CountOldEntries, Change::TakeAnyEntries, Change::StepBackSlowly],
        (Level::Medium, _) => &[Change::VoteForLongerLog, Change::KeepVoteInMemory],
        (Level::Hard, _) => &[Change::CountOldEntries, Change::TakeAnyEntries],
    };
    // Chosen by the seed, not per attempt: attempts with a harmless change succeed more often, which would
    // bias the choice.
    choose(changes, &mut name.seed.rng("change", 0))
}

/// Tries to generate a question about which safety property a changed rule of Raft violates first. Returns
/// `None` if the random events are unsuitable.
fn changed_rule_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let change = changed_rule(name)?;
    let violates = !change.is_harmless() && !avoids_violation(name);
    let mut story = Story::with_rules(5, change.options(), change.rules());
    let story = match change {
        Change::CountOldEntries => {
            figure_8_story(&mut story, violates, rng)?;
            story
        }
        Change::VoteForAnyLog | Change::VoteForLongerLog => {
            let isolated = if change == Change::VoteForAnyLog { 0 } else { 2 + rng.below(2) };
            outdated_leader_story(&mut story, (isolated, committed_commands(name)), violates, rng)?;
            story
        }
        // Random stories vary more than the others, so they would fill an exam that avoids repeats.
        Change::StepBackSlowly if name.seed.version() >= 3 => {
            outdated_leader_story(&mut story, (1, committed_commands(name)), false, rng)?;
            story
        }
        Change::TakeAnyEntries => {
            mismatched_logs_story(&mut story, violates, rng)?;
            story
        }
        Change::KeepVoteInMemory => lost_state_story(Forgotten::Vote, violates, rng)?,
        Change::StepBackSlowly | Change::StartWithNoop => {
            random_story(story, None, 6 + usize::from(name.level.number()), rng)?
        }
    };
    if violates != story.scenario.cluster.may_violate_safety() {
        return None;
    }
    build_question(name, story, |violation| Prompt::Changed(change, violation))
}

/// Returns the number of commands that the majority commits in [`outdated_leader_story`].
fn committed_commands(name: Name) -> u64 {
    1 + name.seed.variant("commands", 3).filter(|_| name.level == Level::Easy).unwrap_or(0)
}

/// Returns the lost state of a question of the kind [`QuestionKind::Lost`].
fn lost_state(name: Name) -> Option<Forgotten> {
    // Each level has several kinds of loss, so that the level does not reveal the answer. Hard questions
    // mostly lose the vote.
    let lost: &[Forgotten] = match (name.level, name.seed.version()) {
        (Level::Easy, _) => &[Forgotten::CommitIndex, Forgotten::LastEntry],
        (Level::Medium, 1) => &[Forgotten::CommitIndex, Forgotten::LastEntry, Forgotten::Vote],
        (Level::Hard, 1) => &[Forgotten::CommitIndex, Forgotten::LastEntry, Forgotten::Vote, Forgotten::Vote],
        (Level::Medium, _) => &[Forgotten::LastEntry, Forgotten::Vote],
        (Level::Hard, _) => &[Forgotten::LastEntry, Forgotten::Vote, Forgotten::Vote],
    };
    choose(lost, &mut name.seed.rng("lost", 0))
}

/// Tries to generate a question about which safety property is violated first after a server loses state in a
/// crash. Returns `None` if the random events are unsuitable.
fn lost_state_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let lost_state = lost_state(name)?;
    let violates = lost_state != Forgotten::CommitIndex && !avoids_violation(name);
    let story = match lost_state {
        Forgotten::CommitIndex if name.seed.version() < 3 => {
            random_story(Story::new(3), Some(lost_state), 6, rng)?
        }
        _ => lost_state_story(lost_state, violates, rng)?,
    };
    if violates != story.scenario.cluster.may_violate_safety() {
        return None;
    }
    build_question(name, story, |violation| Prompt::Forgotten(lost_state, violation))
}

/// Returns whether the question's events must avoid a safety violation, although its changed rule or lost
/// state could cause one. Without such questions, the change or loss alone would reveal the answer. Always
/// `false` for easy questions and in generator version 1.
fn avoids_violation(name: Name) -> bool {
    // A chapter's quiz asks only about the lost vote, which has two outcomes.
    let one_in = if name.kind == QuestionKind::Lost && name.seed.version() >= 3 { 2 } else { 3 };
    name.level != Level::Easy && name.seed.version() > 1 && name.seed.rng("spared", 0).below(one_in) == 0
}

fn choose<T: Copy>(all: &[T], rng: &mut Generator) -> Option<T> {
    all.get(rng.below(all.len() as u64) as usize).copied()
}

/// Extends `story` with random events until a safety violation is suspected or it has `steps` to `steps + 2`
/// events, so that its length does not reveal the answer. If `state_to_lose` is set, one server loses that
/// state. Returns `None` if a random event is not possible.
fn random_story(
    mut story: Story,
    state_to_lose: Option<Forgotten>,
    steps: usize,
    rng: &mut Generator,
) -> Option<Story> {
    const MAX_STEPS: usize = 11;
    let members = story.scenario.cluster.members();
    let min_events = steps + rng.below(3) as usize;
    let mut has_lost_state = false;
    story.elect(random_server(members, rng)?);
    while story.events.len() < MAX_STEPS && !story.scenario.cluster.may_violate_safety() {
        let server = random_server(members, rng)?;
        match rng.below(5) {
            0 if state_to_lose.is_some() && !has_lost_state => {
                story.lose_state(server, state_to_lose?)?;
                has_lost_state = true;
            }
            0 | 1 => story.propose(story.random_leader(rng)?),
            2 if !story.scenario.cluster.is_fully_connected() && rng.below(2) == 0 => story.heal(),
            2 if !story.partition(story.random_subset(rng)?) => return None,
            2 => {}
            _ if story.scenario.cluster.is_leader(server) || !story.elect(server) => return None,
            _ => {}
        }
        if story.events.len() >= min_events && !story.scenario.cluster.may_violate_safety() {
            break;
        }
    }
    (has_lost_state == state_to_lose.is_some()).then_some(story)
}

/// A random permutation of the servers, which assigns them to the numbered roles of a fixed sequence of
/// events.
struct Roles(Vec<ServerId>);

impl Roles {
    fn shuffled(story: &Story, rng: &mut Generator) -> Roles {
        let mut servers: Vec<ServerId> = story.scenario.cluster.members().iter().collect();
        rng.shuffle(&mut servers);
        Roles(servers)
    }

    fn server(&self, position: usize) -> Option<ServerId> {
        self.0.get(position).copied()
    }

    fn group(&self, positions: &[usize]) -> ServerSet {
        positions.iter().filter_map(|position| self.server(*position)).collect()
    }
}

/// Appends the events of Figure 8 to `story`: two successive leaders append entries that reach only a
/// minority. If `violates` is `false`, the last leader is a server that the first has brought up to date.
/// Returns `None` if an election or partition fails.
fn figure_8_story(story: &mut Story, violates: bool, rng: &mut Generator) -> Option<()> {
    let roles = Roles::shuffled(story, rng);
    let (first, last) = (roles.server(0)?, roles.server(4)?);
    story.elect(first);
    story.propose(first);
    story.partition(roles.group(&[0, 1]));
    story.propose(first);
    let succeeded = story.elect(last) && story.partition(roles.group(&[4]));
    story.propose(last);
    let succeeded = succeeded && story.partition(roles.group(&[0, 1, 2])) && story.elect(first);
    let (side, next) = if violates { (&[2, 3, 4][..], last) } else { (&[0, 1, 2, 3][..], roles.server(2)?) };
    (succeeded && story.partition(roles.group(side)) && story.elect(next)).then_some(())
}

/// Appends events to `story` in which a partitioned leader accepts `isolated_commands` commands while the
/// majority commits `committed_commands`, and is then elected again. If `violates` is `false`, an up-to-date server is elected
/// instead. Returns `None` if an election or partition fails.
fn outdated_leader_story(
    story: &mut Story,
    (isolated_commands, committed_commands): (u64, u64),
    violates: bool,
    rng: &mut Generator,
) -> Option<()> {
    let roles = Roles::shuffled(story, rng);
    let (first, next) = (roles.server(0)?, roles.server(2)?);
    story.elect(first);
    (0..rng.below(2)).for_each(|_| story.propose(first));
    story.partition(roles.group(&[0, 1]));
    (0..isolated_commands).for_each(|_| story.propose(first));
    let succeeded = story.elect(next);
    (0..committed_commands).for_each(|_| story.propose(next));
    let (side, last) = if violates { (&[0, 1, 3][..], first) } else { (&[1, 2, 3, 4][..], roles.server(3)?) };
    (succeeded && story.partition(roles.group(side)) && story.elect(last)).then_some(())
}

/// Appends events to `story` in which two leaders append equally many entries in different partitions, and a
/// third appends after those of the second. Every server has an entry at each prevLogIndex, so the answer
/// does not depend on how a missing entry is handled. If `violates` is `false`, the second leader first
/// brings the others up to date. Returns `None` if an election or partition fails.
fn mismatched_logs_story(story: &mut Story, violates: bool, rng: &mut Generator) -> Option<()> {
    let roles = Roles::shuffled(story, rng);
    let (first, second, last) = (roles.server(0)?, roles.server(2)?, roles.server(3)?);
    story.elect(first);
    (0..rng.below(2)).for_each(|_| story.propose(first));
    story.partition(roles.group(&[0, 1]));
    let isolated_commands = 1 + rng.below(2);
    (0..isolated_commands).for_each(|_| story.propose(first));
    let succeeded = story.elect(second) && story.partition(roles.group(&[2, 3]));
    (0..isolated_commands).for_each(|_| story.propose(second));
    let side = if violates { &[0, 1, 3][..] } else { &[0, 1, 2, 3][..] };
    let succeeded = succeeded && story.partition(roles.group(side)) && story.elect(last);
    story.propose(last);
    succeeded.then_some(())
}

/// Builds a sequence of events in which one of three servers loses state that the other two rely on. If
/// `violates` is `false`, the state is commitIndex or a different server loses it, and no safety property is
/// violated. Returns `None` if a step fails.
fn lost_state_story(lost_state: Forgotten, violates: bool, rng: &mut Generator) -> Option<Story> {
    let mut story = Story::new(3);
    let roles = Roles::shuffled(&story, rng);
    let (first, second, last) = (roles.server(0)?, roles.server(1)?, roles.server(2)?);
    story.elect(random_server(story.scenario.cluster.members(), rng)?);
    for _ in 0..rng.below(3) {
        story.propose(story.random_leader(rng)?);
    }
    story.partition(roles.group(&[0, 1]));
    // The vote must be for a term that the third server has not seen.
    let leads = story.scenario.cluster.is_leader(first);
    if leads && lost_state == Forgotten::Vote || !leads && !story.elect(first) {
        return None;
    }
    if lost_state != Forgotten::Vote {
        story.propose(first);
    }
    let succeeded = story.partition(roles.group(&[1, 2]));
    story.lose_state(
        if violates || lost_state == Forgotten::CommitIndex { second } else { last },
        lost_state,
    )?;
    // The third server cannot win without the committed entry.
    let next = if lost_state != Forgotten::Vote && !violates { second } else { last };
    (succeeded && story.elect(next)).then_some(story)
}

/// Runs `lines` and returns the first violation of a Figure 3 property, if any. The outer `None` means that
/// the script failed.
fn first_violation(lines: &[Line]) -> Option<Option<Violation>> {
    let world = script::run(&Script { lines: lines.to_vec() }).ok()?;
    let mut violations = world.violations().iter();
    Some(violations.find(|violation| PROPERTIES.contains(&violation.invariant)).copied())
}

fn election_winner(event: &StoryEvent) -> Option<ServerId> {
    match event {
        StoryEvent::Elected { server, .. } => Some(*server),
        _ => None,
    }
}

/// Builds the question that asks which safety property the events of `story` violate first. Returns `None` if
/// they are too few or too many, or if the simulator disagrees on whether there is a violation.
fn build_question(
    name: Name,
    story: Story,
    prompt: impl FnOnce(Option<Violation>) -> Prompt,
) -> Option<Question> {
    let Story { scenario, events } = story;
    let first = first_violation(&scenario.lines)?;
    let right = first.map(|violation| violation.invariant);
    // The simulator must agree with the story's cluster on whether there is a violation.
    if right.is_none() == scenario.cluster.may_violate_safety() || !(4..=11).contains(&events.len()) {
        return None;
    }
    let mut claims: Vec<Option<Invariant>> = PROPERTIES.into_iter().map(Some).chain([None]).collect();
    // In the order of Figure 3, some positions would be correct more often than others.
    name.seed.rng("order", 0).shuffle(&mut claims);
    let condition = match (right, events.iter().rev().find_map(election_winner)) {
        (Some(invariant), _) => Condition::Violated(invariant, None),
        // Such a story still violates invariants that are not in Figure 3.
        (None, Some(last)) if avoids_violation(name) => {
            Condition::Servers(ServerSelector::One(last), Fact::Is(ServerStatus::Leader))
        }
        _ => Condition::InvariantsHold,
    };
    let mut shows: Vec<Line> = scenario.lines.iter().skip(1).cloned().collect();
    shows.push(step(Step::Expect(condition)));
    let option = |claim: &Option<Invariant>| Choice {
        claim: Claim::Breaks(*claim),
        right: *claim == right,
        shows: shows.clone(),
    };
    let answer_for = |claim| Answer::chosen(claims.iter().map(|other| *other == claim));
    let mistakes = vec![
        (Misconception::NothingBreaks, answer_for(None)),
        (Misconception::NamesTheDamage, answer_for(Some(Invariant::StateMachineSafety))),
        (Misconception::TwoLeaders, answer_for(Some(Invariant::ElectionSafety))),
    ];
    let answers = Answers::One(claims.iter().map(option).collect());
    let before = scenario.lines.iter().take(1).cloned().collect();
    let scene = Scene { servers: Vec::new() };
    Question { name, scene, story: events, asked: prompt(first), answers, mistakes, before }.validated()
}
