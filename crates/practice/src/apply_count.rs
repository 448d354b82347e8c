//! Generates questions about how often a command is applied, summed over all servers. lastApplied is volatile
//! (Figure 2), so a server that restarts applies its log again. A command that a client sends again can be
//! committed twice (§8).

use super::misconception::Misconception;
use super::narrated_events::{Story, StoryEvent};
use super::question::{Answer, Answers, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{expect, random_server};
use super::scene::{Scene, ServerInScene};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};
use raftglass_script::script::{Comparison, Fact, Number};
use raftglass_sim::Generator;

/// Data of a question about how often a command is applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Applied {
    /// Command that the question is about.
    pub command: String,
    /// Servers that apply the command, each with the number of times that it does.
    pub by: Vec<(ServerId, usize)>,
    /// Servers whose logs lack the command at the end.
    pub lacking: ServerSet,
}

impl Applied {
    /// Counts how often each server has applied `command` during `story`.
    fn in_story(Story { scenario, .. }: &Story, command: &str) -> Applied {
        let has_command = |entry: EntryId| {
            scenario.proposed().iter().any(|(other, text)| *other == entry && text == command)
        };
        let count = |server: ServerId| {
            let applied = scenario.cluster.applied().iter();
            (server, applied.filter(|(by, entry)| *by == server && has_command(*entry)).count())
        };
        let by = scenario.cluster.members().iter().map(count).filter(|(_, count)| *count > 0).collect();
        let has_copy = |server: &ServerInScene| {
            scenario.proposed().iter().any(|(entry, text)| text == command && server.has(*entry))
        };
        let servers = scenario.scene().servers;
        let lacking = servers.iter().filter(|server| !has_copy(server)).map(|server| server.id).collect();
        Applied { command: command.to_owned(), by, lacking }
    }

    /// Returns whether a server applies the command more than once.
    #[must_use]
    pub fn is_repeated(&self) -> bool {
        self.by.iter().any(|(_, count)| *count > 1)
    }
}

impl Question {
    /// Returns the zero-based position of the event in which a client sends an earlier command again, if any.
    #[must_use]
    pub fn retry(&self) -> Option<usize> {
        let command = |position: usize| match self.story.get(position) {
            Some(StoryEvent::Takes { command, .. }) => Some(command),
            _ => None,
        };
        (0..self.story.len())
            .find(|at| command(*at).is_some() && (0..*at).any(|first| command(first) == command(*at)))
    }
}

/// Makes one attempt to generate a question about how often a command is applied. Returns `None` if the
/// random sequence of events is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    if name.level == Level::Medium && name.seed.variant("retry", 2) == Some(0) {
        return retry_question(name, rng);
    }
    let mut story = Story::new(if rng.below(2) == 0 { 3 } else { 5 });
    let members = story.scenario.cluster.members();
    story.elect(random_server(members, rng)?);
    let event_kinds = match name.level {
        // Adds partitions.
        Level::Easy => 4,
        // Adds restarts.
        Level::Medium => 5,
        // Adds leader changes.
        Level::Hard => 6,
    };
    for _ in 0..3 + rng.below(4) {
        match rng.below(event_kinds) {
            0 | 1 => story.propose(story.random_leader(rng)?),
            2 if !story.partition(story.random_subset(rng)?) => return None,
            2 => {}
            3 if story.scenario.cluster.is_fully_connected() => return None,
            3 => story.heal(),
            4 => {
                let server = random_server(members, rng)?;
                story.crash(server);
                story.restart(server);
            }
            _ => {
                let server = random_server(members, rng)?;
                if story.scenario.cluster.is_leader(server) || !story.elect(server) {
                    return None;
                }
            }
        }
    }
    let count = |is: fn(&StoryEvent) -> bool| story.events.iter().filter(|event| is(event)).count();
    let restarts = count(|event| matches!(event, StoryEvent::Restarts(_)));
    let elections = count(|event| matches!(event, StoryEvent::Elected { .. }));
    let proposed = story.scenario.proposed();
    let (_, command) = proposed.get(rng.below(proposed.len() as u64) as usize)?;
    let prompt = Applied::in_story(&story, command);
    let (is_applied, is_repeated) = (!prompt.by.is_empty(), prompt.is_repeated());
    let suits_level = match (name.level, name.seed.version()) {
        (Level::Easy, _) => name.seed.allows(is_applied),
        (Level::Medium, ..3) => restarts > 0 && is_repeated,
        (Level::Medium, _) => restarts > 0 && is_applied && name.seed.allows(is_repeated),
        (Level::Hard, 1) => elections > 1,
        (Level::Hard, _) => elections > 1 && restarts > 0 && name.seed.allows(is_repeated),
    };
    if !suits_level || story.events.len() > 11 {
        return None;
    }
    let first_mistake = (Misconception::NeverAppliedAgain, prompt.by.len());
    build_question(name, story, prompt, first_mistake)
}

/// Tries to generate a question in which a client sends its command again after a change of leader. Returns
/// `None` if the random events are unsuitable.
fn retry_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut story = Story::new(5);
    let members = story.scenario.cluster.members();
    let (first, next) = (random_server(members, rng)?, random_server(members, rng)?);
    let side =
        story.random_subset(rng).filter(|side| side.contains(first) && side.len() > 1 && next != first)?;
    story.elect(first);
    (0..rng.below(3)).for_each(|_| story.propose(first));
    story.partition(side);
    let command = story.scenario.next_command();
    story.propose(first);
    story.partition([first].into_iter().collect());
    story.elect(next).then_some(())?;
    (0..rng.below(2)).for_each(|_| story.propose(next));
    story.retry(next, command.clone());
    story.heal();
    let prompt =
        Some(Applied::in_story(&story, &command)).filter(|prompt| name.seed.allows(prompt.is_repeated()))?;
    build_question(name, story, prompt, (Misconception::TakenIsKept, 2 * members.len()))
}

/// Builds the question about the command of `prompt`. `first_mistake` is the wrong count that is typical of the
/// story.
fn build_question(
    name: Name,
    Story { scenario, events }: Story,
    prompt: Applied,
    first_mistake: (Misconception, usize),
) -> Option<Question> {
    let members = scenario.cluster.members();
    let right = prompt.by.iter().map(|(_, count)| *count as u64).sum();
    let wrong_answers =
        [first_mistake, (Misconception::AppliedByAll, members.len()), (Misconception::AppliedByLeader, 1)];
    let mistakes =
        wrong_answers.map(|(misconception, number)| (misconception, Answer::Number(number as u64))).to_vec();
    let last_applied = members.iter().filter_map(|server| {
        let applied: Index = scenario.cluster.raft(server)?.last_applied();
        Some(expect(server, Fact::Number(Number::Applied, Comparison::exactly(applied.0))))
    });
    let shows = scenario.lines.iter().skip(1).cloned().chain(last_applied).collect();
    let before = scenario.lines.iter().take(1).cloned().collect();
    let (scene, answers) = (Scene { servers: Vec::new() }, Answers::Number { right, shows });
    Question { name, scene, story: events, asked: Prompt::Applied(prompt), answers, mistakes, before }
        .validated()
}
