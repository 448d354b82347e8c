//! Generates questions about how often a command is applied, summed over all servers. lastApplied is volatile
//! (Figure 2), so a server that restarts applies its log again.

use super::misconception::Misconception;
use super::narrated_events::{Story, StoryEvent};
use super::question::{Answer, Answers, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{expect, random_server};
use super::scene::Scene;
use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_script::script::{Comparison, Fact, Number};
use raftglass_sim::Generator;

/// Data of a question about how often a command is applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Applied {
    /// Command that the question is about.
    pub command: String,
    /// Servers that apply the command, each with the number of times that it does.
    pub by: Vec<(ServerId, usize)>,
}

/// Makes one attempt to generate a question about how often a command is applied. Returns `None` if the
/// random sequence of events is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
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
    let Story { scenario, events } = story;
    let restarts = events.iter().filter(|event| matches!(event, StoryEvent::Restarts(_))).count();
    let elections = events.iter().filter(|event| matches!(event, StoryEvent::Elected { .. })).count();
    let suits_level = match name.level {
        Level::Easy => true,
        Level::Medium => restarts > 0,
        Level::Hard => elections > 1 && (restarts > 0 || name.seed.version() == 1),
    };
    let (entry, command) =
        scenario.proposed().get(rng.below(scenario.proposed().len() as u64) as usize)?.clone();
    let applied = || scenario.cluster.applied().iter().filter(|(_, applied)| *applied == entry);
    let right = applied().count() as u64;
    let servers: ServerSet = applied().map(|(server, _)| *server).collect();
    let by = |server: ServerId| (server, applied().filter(|(other, _)| *other == server).count());
    let prompt = Applied { command, by: servers.iter().map(by).collect() };
    if !suits_level || events.len() > 11 || name.level == Level::Medium && right == servers.len() as u64 {
        return None;
    }
    let wrong_answers = [
        (Misconception::NeverAppliedAgain, servers.len() as u64),
        (Misconception::AppliedByAll, members.len() as u64),
        (Misconception::AppliedByLeader, 1),
    ];
    let mistakes =
        wrong_answers.map(|(misconception, number)| (misconception, Answer::Number(number))).to_vec();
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
