//! The action that a lesson's `!` line hands to the reader.

use crate::stage::actions::{Effect, Group, Subject, on, subject_of};
use raftglass_raft::{Payload, ServerId, ServerSet};
use raftglass_script::script::{Concept, Line, Step};
use raftglass_sim::{Action, MessageId, World};
use raftglass_text::command_in_short;
use raftglass_text::learn::lessons;
use raftglass_text::stage::actions;

/// Maximum width of a command on a button, in characters.
const MAX_COMMAND_WIDTH: usize = 20;

/// The part of the picture that the reader touches to perform an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    Server(ServerId),
    Message(MessageId),
    /// The servers to separate from the others with a line.
    Group(ServerSet),
    /// A button below the text, for an action that has no place in the picture.
    Button,
}

/// An action that waits for the reader.
#[derive(Clone, PartialEq, Debug)]
pub struct PromptedAction {
    pub action: Action,
    pub target: Target,
    /// The label of the action's button.
    pub label: String,
}

impl PromptedAction {
    /// Returns the action after the `!` line at index `prompt`, or `None` if the script only waits there.
    #[must_use]
    pub fn at(lines: &[Line], prompt: usize, world: &World) -> Option<PromptedAction> {
        let action = match lines.get(prompt + 1)? {
            Line::Step { step: Step::Act(action), .. } => action.clone(),
            Line::Step { step: Step::OnMessage(verb, name), .. } => verb.action(name.find(world)?),
            Line::Step { step: step @ (Step::ByRole(_) | Step::Link(..)), .. } => {
                step.actions(world).ok()?.into_iter().next()?
            }
            Line::Step { step: Step::Elect { server, .. }, .. } => Action::Timeout { server: *server },
            _ => return None,
        };
        let has_ring = !Concept::hidden_in(lines).contains(&Concept::Ring);
        let (target, label) = match control(&action, world) {
            _ if lines.iter().any(Line::shows_diagram) => (Target::Button, lessons::DO_IT.to_string()),
            // A partition can be drawn only on the ring.
            Some((target, label)) if has_ring || !matches!(target, Target::Group(_)) => (target, label),
            _ => (Target::Button, lessons::DO_IT.to_string()),
        };
        Some(PromptedAction { action, target, label })
    }

    /// Returns whether `action` has the same effect in a cluster of these `members`.
    #[must_use]
    pub fn is_done_by(&self, action: &Action, members: ServerSet) -> bool {
        let (Action::Partition { groups: expected }, Action::Partition { groups }) = (&self.action, action)
        else {
            return self.action == *action;
        };
        let joins = |groups: &[ServerSet], one, other| {
            groups.iter().all(|group| group.contains(one) == group.contains(other))
        };
        members
            .iter()
            .all(|one| members.iter().all(|other| joins(expected, one, other) == joins(groups, one, other)))
    }
}

/// Returns the target and the label of an action that can be performed in the picture.
fn control(action: &Action, world: &World) -> Option<(Target, String)> {
    match action {
        Action::Propose { server, command } => {
            let command = command_in_short(&Payload::Command(command.as_bytes().into()), MAX_COMMAND_WIDTH);
            Some((Target::Server(*server), lessons::send(&command)))
        }
        Action::Read { server, .. } => Some((Target::Server(*server), actions::READ.label.to_string())),
        Action::Partition { groups } if groups.len() <= 2 => {
            Some((Target::Group(*groups.first()?), String::new()))
        }
        _ => {
            let subject = subject_of(action)?;
            let target = match subject {
                Subject::Server(server) => Target::Server(server),
                Subject::Message(message) => Target::Message(message),
                _ => return None,
            };
            let (offers, effect) = (on(subject, world, &[]), Effect::Apply(vec![action.clone()]));
            let offer = offers.iter().find(|offer| offer.effect == effect && offer.group != Group::Form)?;
            Some((target, offer.text.label.to_string()))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Script, run};

    fn prompted(step: &str) -> Option<PromptedAction> {
        let world = run(&Script::parse("elect S1\nwait 1ms").expect("a script")).expect("a run");
        PromptedAction::at(&Script::parse(&format!("! Act.\n{step}")).expect("a script").lines, 0, &world)
    }

    #[test]
    fn each_action_has_a_target_and_a_label() {
        let server = |number| Target::Server(ServerId::new(number).expect("a server"));
        for (step, target, label) in [
            ("crash S1", server(1), "Crash"),
            ("elect S2", server(2), "Time out"),
            ("propose S1 \"set x 5\"", server(1), "Send x=5"),
            ("heal-all", Target::Button, "Do it"),
            ("crash S9", Target::Button, "Do it"),
        ] {
            let found = prompted(step).expect("an action");
            assert_eq!((found.target, &*found.label), (target, label), "{step}");
        }
        let drop = prompted("drop AppendEntries S1 S3").expect("an action");
        assert!(
            matches!((drop.action, drop.target), (Action::Drop { message }, Target::Message(id)) if id == message)
        );
        assert_eq!(prompted("wait 5ms"), None);
    }

    #[test]
    fn a_partition_may_list_its_groups_differently() {
        let expected = prompted("partition S1 S2 | S3 S4 S5").expect("an action");
        let is_done_by =
            |step| expected.is_done_by(&prompted(step).expect("an action").action, ServerSet::up_to(5));
        let steps = ["partition S3 S4 S5 | S1 S2", "partition S1 S2", "partition S1 | S2", "crash S1"];
        assert_eq!(steps.map(is_done_by), [true, true, false, false]);
    }
}
