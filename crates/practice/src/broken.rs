//! What breaks first when a rule of the paper is changed, or when a server forgets what it must not (Figure 3)? The safety
//! check of the simulator says it, in a run that is told step by step.

use super::misconception::Misconception;
use super::name::{Kind, Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{one, step};
use super::scene::Scene;
use super::shuffle::shuffle;
use super::story::{Forgotten, Happens, Story};
use raftglass_raft::{Backtracking, CheckPrevLog, Options, Rules, ServerId, ServerSet, UpToDate};
use raftglass_script::script::{self, Condition, Fact, Line, Script, ServerSelector, ServerStatus, Step};
use raftglass_sim::{Generator, Invariant, Violation};

/// A rule that is changed, or that the paper leaves open.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Change {
    /// Servers vote for a candidate whatever its log.
    VoteForAnyLog,
    /// Servers vote for a candidate whose log is at least as long as theirs, whatever its terms.
    VoteForLongerLog,
    /// Followers take entries whatever the term of the one before them.
    TakeAnyEntries,
    /// Leaders commit entries of older terms by counting copies.
    CountOldEntries,
    /// votedFor is not saved.
    KeepVoteInMemory,
    /// nextIndex goes back by one entry at a time, as in Figure 2, not by a whole term.
    StepBackSlowly,
    /// A new leader sends an entry of its own at once.
    StartWithNoop,
}

impl Change {
    fn rules(self) -> Rules {
        let paper = Rules::default();
        match self {
            Change::VoteForAnyLog => Rules { up_to_date: UpToDate::Unchecked, ..paper },
            Change::VoteForLongerLog => Rules { up_to_date: UpToDate::LengthOnly, ..paper },
            Change::TakeAnyEntries => Rules { check_prev_log: CheckPrevLog::Never, ..paper },
            Change::CountOldEntries => Rules { commit_only_current_term: false, ..paper },
            Change::StepBackSlowly | Change::StartWithNoop | Change::KeepVoteInMemory => paper,
        }
    }

    fn options(self) -> Options {
        let paper = Options::default();
        match self {
            Change::StepBackSlowly => Options { backtracking: Backtracking::OneByOne, ..paper },
            Change::StartWithNoop => Options { noop_on_election: true, ..paper },
            _ => paper,
        }
    }

    /// Whether it makes a cluster slower or quicker, and nothing else.
    #[must_use]
    pub fn is_harmless(self) -> bool {
        matches!(self, Change::StepBackSlowly | Change::StartWithNoop)
    }
}

/// The properties of Figure 3.
pub(super) const PROPERTIES: [Invariant; 5] = [
    Invariant::ElectionSafety,
    Invariant::LeaderAppendOnly,
    Invariant::LogMatching,
    Invariant::LeaderCompleteness,
    Invariant::StateMachineSafety,
];

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    if name.kind == Kind::Lost { forgetful(name, rng) } else { changed(name, rng) }
}

fn changed(name: Name, rng: &mut Generator) -> Option<Question> {
    let changes: &[Change] = match (name.level, name.seed.version()) {
        (Level::Easy, _) => &[Change::VoteForAnyLog, Change::KeepVoteInMemory, Change::StepBackSlowly],
        (Level::Medium, 1) => &[Change::VoteForLongerLog, Change::KeepVoteInMemory, Change::StartWithNoop],
        (Level::Hard, 1) => &[Change::CountOldEntries, Change::TakeAnyEntries, Change::StepBackSlowly],
        (Level::Medium, _) => &[Change::VoteForLongerLog, Change::KeepVoteInMemory],
        (Level::Hard, _) => &[Change::CountOldEntries, Change::TakeAnyEntries],
    };
    // By the seed alone: what breaks nothing would be drawn sooner.
    let change = one_of(changes, &mut name.seed.chance("change", 0))?;
    let breaks = !change.is_harmless() && !is_spared(name);
    let mut story = Story::changed(5, change.options(), change.rules());
    let story = match change {
        Change::CountOldEntries => {
            figure_8(&mut story, breaks, rng)?;
            story
        }
        Change::VoteForAnyLog | Change::VoteForLongerLog => {
            let alone = if change == Change::VoteForAnyLog { 0 } else { 2 + rng.below(2) };
            outdated(&mut story, alone, breaks, rng)?;
            story
        }
        Change::TakeAnyEntries => {
            mismatched(&mut story, breaks, rng)?;
            story
        }
        Change::KeepVoteInMemory => forgets(Forgotten::Vote, breaks, rng)?,
        Change::StepBackSlowly | Change::StartWithNoop => {
            troubled(story, None, 6 + usize::from(name.level.number()), rng)?
        }
    };
    if breaks != story.scenario.cluster.is_suspicious() {
        return None;
    }
    question(name, story, |broken| Prompt::Changed(change, broken))
}

/// A server forgets something in a crash.
fn forgetful(name: Name, rng: &mut Generator) -> Option<Question> {
    // Each level has all of them, so that it does not tell the answer, and the hard ones mostly the vote.
    let lost: &[Forgotten] = match (name.level, name.seed.version()) {
        (Level::Easy, _) => &[Forgotten::CommitIndex, Forgotten::LastEntry],
        (Level::Medium, 1) => &[Forgotten::CommitIndex, Forgotten::LastEntry, Forgotten::Vote],
        (Level::Hard, 1) => &[Forgotten::CommitIndex, Forgotten::LastEntry, Forgotten::Vote, Forgotten::Vote],
        (Level::Medium, _) => &[Forgotten::LastEntry, Forgotten::Vote],
        (Level::Hard, _) => &[Forgotten::LastEntry, Forgotten::Vote, Forgotten::Vote],
    };
    let what = one_of(lost, &mut name.seed.chance("lost", 0))?;
    let breaks = what != Forgotten::CommitIndex && !is_spared(name);
    let story = match what {
        Forgotten::CommitIndex => troubled(Story::new(3), Some(what), 6, rng)?,
        Forgotten::LastEntry | Forgotten::Vote => forgets(what, breaks, rng)?,
    };
    if breaks != story.scenario.cluster.is_suspicious() {
        return None;
    }
    question(name, story, |broken| Prompt::Forgotten(what, broken))
}

/// Whether nothing breaks, though it could: else the change or the loss alone would tell the answer, whatever happens. Version 1
/// has easy ones only, in which they do.
fn is_spared(name: Name) -> bool {
    name.level != Level::Easy && name.seed.version() > 1 && name.seed.chance("spared", 0).below(3) == 0
}

fn one_of<T: Copy>(all: &[T], rng: &mut Generator) -> Option<T> {
    all.get(rng.below(all.len() as u64) as usize).copied()
}

/// Anything may happen until something is wrong, or for so many steps or a few more: where nothing breaks, the story is as long
/// as others.
fn troubled(
    mut story: Story,
    forgets: Option<Forgotten>,
    steps: usize,
    rng: &mut Generator,
) -> Option<Story> {
    const STEPS: usize = 11;
    let members = story.scenario.cluster.members();
    let enough = steps + rng.below(3) as usize;
    let mut forgot = false;
    story.elect(one(members, rng)?);
    while story.events.len() < STEPS && !story.scenario.cluster.is_suspicious() {
        let server = one(members, rng)?;
        match rng.below(5) {
            0 if forgets.is_some() && !forgot => {
                story.forget(server, forgets?)?;
                forgot = true;
            }
            0 | 1 => story.take(story.leader(rng)?),
            2 if !story.scenario.cluster.is_whole() && rng.below(2) == 0 => story.heal(),
            2 if !story.split(story.some(rng)?) => return None,
            2 => {}
            _ if story.scenario.cluster.leads(server) || !story.elect(server) => return None,
            _ => {}
        }
        if story.events.len() >= enough && !story.scenario.cluster.is_suspicious() {
            break;
        }
    }
    (forgot == forgets.is_some()).then_some(story)
}

/// Servers in any order, and groups of them by their places in it.
struct Roles(Vec<ServerId>);

impl Roles {
    fn of(story: &Story, rng: &mut Generator) -> Roles {
        let mut servers: Vec<ServerId> = story.scenario.cluster.members().iter().collect();
        shuffle(&mut servers, rng);
        Roles(servers)
    }

    fn one(&self, place: usize) -> Option<ServerId> {
        self.0.get(place).copied()
    }

    fn group(&self, places: &[usize]) -> ServerSet {
        places.iter().filter_map(|place| self.one(*place)).collect()
    }
}

/// Two leaders in turn with entries that few others have: Figure 8, with any servers in its places. Nothing breaks if the last
/// leader is one that the first has brought up to date.
fn figure_8(story: &mut Story, breaks: bool, rng: &mut Generator) -> Option<()> {
    let cast = Roles::of(story, rng);
    let (first, last) = (cast.one(0)?, cast.one(4)?);
    story.elect(first);
    story.take(first);
    story.split(cast.group(&[0, 1]));
    story.take(first);
    let went = story.elect(last) && story.split(cast.group(&[4]));
    story.take(last);
    let went = went && story.split(cast.group(&[0, 1, 2])) && story.elect(first);
    let (side, next) = if breaks { (&[2, 3, 4][..], last) } else { (&[0, 1, 2, 3][..], cast.one(2)?) };
    (went && story.split(cast.group(side)) && story.elect(next)).then_some(())
}

/// A leader that is cut off takes so many commands while the others commit one, and is elected again. Nothing breaks if one of
/// the others is elected.
fn outdated(story: &mut Story, alone: u64, breaks: bool, rng: &mut Generator) -> Option<()> {
    let cast = Roles::of(story, rng);
    let (first, next) = (cast.one(0)?, cast.one(2)?);
    story.elect(first);
    (0..rng.below(2)).for_each(|_| story.take(first));
    story.split(cast.group(&[0, 1]));
    (0..alone).for_each(|_| story.take(first));
    let went = story.elect(next);
    story.take(next);
    let (side, last) = if breaks { (&[0, 1, 3][..], first) } else { (&[1, 2, 3, 4][..], cast.one(3)?) };
    (went && story.split(cast.group(side)) && story.elect(last)).then_some(())
}

/// Two leaders write equally many entries on two sides, and a third one goes on after those of the second. Each server has some
/// entry at each prevLogIndex, so that nobody has to guess what it does without one. Nothing breaks if the second one has brought the
/// others up to date before.
fn mismatched(story: &mut Story, breaks: bool, rng: &mut Generator) -> Option<()> {
    let cast = Roles::of(story, rng);
    let (first, second, last) = (cast.one(0)?, cast.one(2)?, cast.one(3)?);
    story.elect(first);
    (0..rng.below(2)).for_each(|_| story.take(first));
    story.split(cast.group(&[0, 1]));
    let alone = 1 + rng.below(2);
    (0..alone).for_each(|_| story.take(first));
    let went = story.elect(second) && story.split(cast.group(&[2, 3]));
    (0..alone).for_each(|_| story.take(second));
    let side = if breaks { &[0, 1, 3][..] } else { &[0, 1, 2, 3][..] };
    let went = went && story.split(cast.group(side)) && story.elect(last);
    story.take(last);
    went.then_some(())
}

/// One of three servers forgets what the other two rely on. Nothing breaks if it is another one that forgets.
fn forgets(what: Forgotten, breaks: bool, rng: &mut Generator) -> Option<Story> {
    let mut story = Story::new(3);
    let cast = Roles::of(&story, rng);
    let (first, second, last) = (cast.one(0)?, cast.one(1)?, cast.one(2)?);
    story.elect(one(story.scenario.cluster.members(), rng)?);
    for _ in 0..rng.below(3) {
        story.take(story.leader(rng)?);
    }
    story.split(cast.group(&[0, 1]));
    // The vote counts in a term that the last of them has not seen.
    let leads = story.scenario.cluster.leads(first);
    if leads && what == Forgotten::Vote || !leads && !story.elect(first) {
        return None;
    }
    if what == Forgotten::LastEntry {
        story.take(first);
    }
    let went = story.split(cast.group(&[1, 2]));
    story.forget(if breaks { second } else { last }, what)?;
    // Without the committed entry, the last one would not win.
    let next = if what == Forgotten::LastEntry && !breaks { second } else { last };
    (went && story.elect(next)).then_some(story)
}

/// How a run first violates one of the properties.
fn first_broken(lines: &[Line]) -> Option<Option<Violation>> {
    let world = script::run(&Script { lines: lines.to_vec() }).ok()?;
    let mut broken = world.violations().iter();
    Some(broken.find(|violation| PROPERTIES.contains(&violation.invariant)).copied())
}

fn elected(event: &Happens) -> Option<ServerId> {
    match event {
        Happens::Elected { server, .. } => Some(*server),
        _ => None,
    }
}

fn question(name: Name, story: Story, asked: impl FnOnce(Option<Violation>) -> Prompt) -> Option<Question> {
    let Story { scenario, events } = story;
    let broken = first_broken(&scenario.lines)?;
    let right = broken.map(|violation| violation.invariant);
    // What goes wrong is what the story is about.
    if right.is_none() == scenario.cluster.is_suspicious() || !(4..=11).contains(&events.len()) {
        return None;
    }
    let mut claims: Vec<Option<Invariant>> = PROPERTIES.into_iter().map(Some).chain([None]).collect();
    // In the order of Figure 3, some places would be right more often than others.
    shuffle(&mut claims, &mut name.seed.chance("order", 0));
    let condition = match (right, events.iter().rev().find_map(elected)) {
        (Some(invariant), _) => Condition::Violated(invariant, None),
        // Smaller rules than those of Figure 3 are violated there.
        (None, Some(last)) if is_spared(name) => {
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
    let place = |claim| Answer::chosen(claims.iter().map(|other| *other == claim));
    let mistakes = vec![
        (Misconception::NothingBreaks, place(None)),
        (Misconception::NamesTheDamage, place(Some(Invariant::StateMachineSafety))),
        (Misconception::TwoLeaders, place(Some(Invariant::ElectionSafety))),
    ];
    let answers = Answers::One(claims.iter().map(option).collect());
    let before = scenario.lines.iter().take(1).cloned().collect();
    let scene = Scene { servers: Vec::new() };
    Question { name, scene, story: events, asked: asked(broken), answers, mistakes, before }.accepted()
}
