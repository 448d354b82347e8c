//! The buttons of a playable figure, such as `button "Crash a follower" crash follower`.

use super::keyword::{LineWord, Verb};
use super::line_error::{Expected, LineError};
use super::quote;
use super::reader::Reader;
use super::step::Step;
use crate::script::execution::bar::{next_command, two_groups};
use crate::script::execution::failure::WhyFailed;
use crate::script::execution::roles::{ServerRole, mention_roles};
use crate::script::tasks::figure::FigureRule;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, ActionError, World};
use std::fmt;

/// A `button` line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Button {
    label: Option<String>,
    operations: Vec<Operation>,
}

/// An action of the web app's bar, which needs neither arguments nor a label.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[doc(hidden)]
pub enum BarAction {
    /// Proposes the next value of `x` to the leader, once.
    Write,
    /// Reads `x` from the leader.
    Read,
    /// Crashes the leader.
    Crash,
    /// Restarts a stopped server.
    Restart,
    /// Leaves the leader in a minority, or heals a network that is cut.
    Partition,
}

/// The keywords, in the order of [`BarAction`].
const BAR_WORDS: &[&str] = &["write", "read", "crash", "restart", "partition"];

/// The words that can start an action after a label.
const OPERATION_WORDS: [&str; 1 + Verb::WORDS.len()] = {
    let mut words = ["write"; _];
    words.split_at_mut(1).1.copy_from_slice(Verb::WORDS);
    words
};

#[derive(Clone, PartialEq, Eq, Debug)]
enum Operation {
    Step(Step),
    Bar(BarAction),
    WriteTo(ServerId),
    WriteToRole(ServerRole),
}

impl Button {
    /// Returns the name by which `press` refers to the button: its label, or else its action.
    #[must_use]
    pub fn name(&self) -> &str {
        self.label.as_deref().or(self.unlabelled().map(BarAction::name)).unwrap_or_default()
    }

    /// Returns the button's action if the script leaves its label to the web app.
    #[doc(hidden)]
    #[must_use]
    pub fn unlabelled(&self) -> Option<BarAction> {
        match (&self.label, &self.operations[..]) {
            (None, [Operation::Bar(action)]) => Some(*action),
            _ => None,
        }
    }

    /// Returns the actions of a press in `world`. Each role is chosen after the actions before it.
    ///
    /// # Errors
    /// Returns the reason if any of the actions is not possible.
    pub fn actions(&self, world: &World) -> Result<Vec<Action>, WhyFailed> {
        let mut trial = world.clone();
        let mut actions = Vec::new();
        for operation in &self.operations {
            for action in operation.actions(&trial)? {
                trial.act(action.clone()).map_err(WhyFailed::Action)?;
                actions.push(action);
            }
        }
        Ok(actions)
    }

    /// Returns the button's actions that are not those of the bar.
    pub(crate) fn steps(&self) -> impl Iterator<Item = &Step> {
        self.operations.iter().filter_map(|operation| match operation {
            Operation::Step(step) => Some(step),
            _ => None,
        })
    }

    /// Fails if the button has an action that no state of the cluster allows.
    pub(crate) fn check(&self, world: &World) -> Result<(), ActionError> {
        for operation in &self.operations {
            if let Operation::Step(Step::ByRole(action)) = operation
                && let Some(server) = action.named_servers().iter().find(|id| world.server(*id).is_none())
            {
                return Err(ActionError::NoSuchServer { server });
            }
            let mut trial = world.clone();
            for action in operation.actions(world).unwrap_or_default() {
                if let Err(
                    error @ (ActionError::NoSuchServer { .. }
                    | ActionError::NotAPeer { .. }
                    | ActionError::CommandTooLong { .. }
                    | ActionError::OutOfBounds(_)),
                ) = trial.act(action)
                {
                    return Err(error);
                }
            }
        }
        Ok(())
    }

    /// Parses the rest of a `button` line.
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Button, LineError> {
        let first = reader.peek();
        let no_label = |reader: &Reader<'_>| reader.error(first, Expected::Figure(FigureRule::Label));
        if !first.text.starts_with(quote::is_opening) {
            reader.note_expected(Expected::OneOf(BAR_WORDS));
            let action = BarAction::named(reader.word().text).filter(|_| reader.at_end());
            let action = action.ok_or_else(|| no_label(reader))?;
            return Ok(Button { label: None, operations: vec![Operation::Bar(action)] });
        }
        let label = reader.quoted()?;
        if label.trim().is_empty() {
            return Err(no_label(reader));
        }
        let mut operations = Vec::new();
        loop {
            operations.push(Operation::read(reader)?);
            reader.note_expected(Expected::Word("and"));
            if reader.at_end() {
                return Ok(Button { label: Some(label), operations });
            }
            if operations.len() == FigureRule::MAX_ACTIONS {
                return Err(reader.error(reader.peek(), Expected::Figure(FigureRule::Limit)));
            }
            reader.expect("and")?;
        }
    }
}

impl BarAction {
    fn name(self) -> &'static str {
        BAR_WORDS[self as usize]
    }

    fn named(word: &str) -> Option<BarAction> {
        let actions = [Self::Write, Self::Read, Self::Crash, Self::Restart, Self::Partition];
        actions.into_iter().find(|action| action.name() == word)
    }

    fn action(self, world: &World) -> Result<Action, WhyFailed> {
        let choose = |role: ServerRole| role.choose(world, ServerSet::EMPTY);
        Ok(match self {
            Self::Write => write(choose(ServerRole::Leader)?, world),
            Self::Read => Action::Read { server: choose(ServerRole::Leader)?, key: "x".to_owned() },
            Self::Crash => Action::Crash { server: choose(ServerRole::Leader)? },
            Self::Restart => Action::Restart { server: choose(ServerRole::Stopped)? },
            Self::Partition if is_cut(world) => Action::HealAll,
            Self::Partition => {
                choose(ServerRole::Leader)?;
                two_groups(world).ok_or(WhyFailed::NoServer(ServerRole::Follower))?
            }
        })
    }
}

fn is_cut(world: &World) -> bool {
    let members = world.members();
    !world.disconnected().is_empty()
        || members.iter().any(|from| members.iter().any(|to| world.cut(from, to)))
}

fn write(server: ServerId, world: &World) -> Action {
    Action::Propose { server, command: next_command(world) }
}

impl Operation {
    fn read(reader: &mut Reader<'_>) -> Result<Operation, LineError> {
        let mut ahead = *reader;
        let verb = ahead.word();
        let argument = ahead.peek().text;
        if let Some(action) = BarAction::named(verb.text)
            && (argument.is_empty() || argument.eq_ignore_ascii_case("and"))
        {
            *reader = ahead;
            return Ok(Operation::Bar(action));
        }
        if Verb::WORDS.contains(&verb.text) {
            return Step::read(reader).map(Operation::Step);
        }
        if verb.text != BarAction::Write.name() {
            return Err(reader.error(verb, Expected::OneOf(&OPERATION_WORDS)));
        }
        *reader = ahead;
        let Some(role) = ServerRole::named(argument) else {
            return reader.server().map(Operation::WriteTo).map_err(mention_roles);
        };
        reader.word();
        Ok(Operation::WriteToRole(role))
    }

    fn actions(&self, world: &World) -> Result<Vec<Action>, WhyFailed> {
        match self {
            Operation::Step(step) => step.actions(world),
            Operation::Bar(action) => Ok(vec![action.action(world)?]),
            Operation::WriteTo(server) => Ok(vec![write(*server, world)]),
            Operation::WriteToRole(role) => Ok(vec![write(role.choose(world, ServerSet::EMPTY)?, world)]),
        }
    }
}

impl fmt::Display for Button {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut start = LineWord::Button.to_string();
        if let Some(label) = &self.label {
            start.push(' ');
            start.push_str(&quote::quoted(label));
        }
        let operations: Vec<String> = self.operations.iter().map(Operation::to_string).collect();
        write!(f, "{start} {}", operations.join(" and "))
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operation::Step(step) => step.fmt(f),
            Operation::Bar(action) => f.write_str(action.name()),
            Operation::WriteTo(server) => write!(f, "write {server}"),
            Operation::WriteToRole(role) => write!(f, "write {}", role.name()),
        }
    }
}
