//! How often is a command applied, by all servers together? lastApplied is volatile (Figure 2): a server that restarts applies
//! its log again.

use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Prompt, Question};
use super::scenario::{expect, one};
use super::scene::Scene;
use super::story::{Happens, Story};
use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_script::script::{Comparison, Fact, Number};
use raftglass_sim::Generator;

/// A command, and who applies it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Applied {
    /// The command.
    pub command: String,
    /// The servers that apply it, and how often each does.
    pub by: Vec<(ServerId, usize)>,
}

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut story = Story::new(if rng.below(2) == 0 { 3 } else { 5 });
    let members = story.scenario.cluster.members();
    story.elect(one(members, rng)?);
    let kinds = match name.level {
        // Somebody is cut off.
        Level::Easy => 4,
        // Somebody restarts.
        Level::Medium => 5,
        // Leaders change.
        Level::Hard => 6,
    };
    for _ in 0..3 + rng.below(4) {
        match rng.below(kinds) {
            0 | 1 => story.take(story.leader(rng)?),
            2 if !story.split(story.some(rng)?) => return None,
            2 => {}
            3 if story.scenario.cluster.is_whole() => return None,
            3 => story.heal(),
            4 => {
                let server = one(members, rng)?;
                story.crash(server);
                story.restart(server);
            }
            _ => {
                let server = one(members, rng)?;
                if story.scenario.cluster.leads(server) || !story.elect(server) {
                    return None;
                }
            }
        }
    }
    let Story { scenario, events } = story;
    let restarts = events.iter().filter(|event| matches!(event, Happens::Restarts(_))).count();
    let changes = events.iter().filter(|event| matches!(event, Happens::Elected { .. })).count();
    let is_fit = match name.level {
        Level::Easy => true,
        Level::Medium => restarts > 0,
        Level::Hard => changes > 1 && (restarts > 0 || name.seed.version() == 1),
    };
    let (entry, command) =
        scenario.proposed().get(rng.below(scenario.proposed().len() as u64) as usize)?.clone();
    let applied = || scenario.cluster.applied().iter().filter(|(_, applied)| *applied == entry);
    let right = applied().count() as u64;
    let servers: ServerSet = applied().map(|(server, _)| *server).collect();
    let by = |server: ServerId| (server, applied().filter(|(other, _)| *other == server).count());
    let asked = Applied { command, by: servers.iter().map(by).collect() };
    if !is_fit || events.len() > 11 || name.level == Level::Medium && right == servers.len() as u64 {
        return None;
    }
    let beliefs = [
        (Misconception::NeverAppliedAgain, servers.len() as u64),
        (Misconception::AppliedByAll, members.len() as u64),
        (Misconception::AppliedByLeader, 1),
    ];
    let mistakes = beliefs.map(|(why, number)| (why, Answer::Number(number))).to_vec();
    let last_applied = members.iter().filter_map(|server| {
        let applied: Index = scenario.cluster.raft(server)?.last_applied();
        Some(expect(server, Fact::Number(Number::Applied, Comparison::exactly(applied.0))))
    });
    let shows = scenario.lines.iter().skip(1).cloned().chain(last_applied).collect();
    let before = scenario.lines.iter().take(1).cloned().collect();
    let (scene, answers) = (Scene { servers: Vec::new() }, Answers::Number { right, shows });
    Question { name, scene, story: events, asked: Prompt::Applied(asked), answers, mistakes, before }
        .accepted()
}
