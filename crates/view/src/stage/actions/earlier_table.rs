//! The table of actions in the form that earlier releases exported.

use super::{Effect, Group, Offer, message_rows, server_rows};
use crate::common::keys::Command;
use raftglass_sim::{Action, MessageId, Server, World};
use raftglass_text::stage::actions::ActionText;

pub type ActionButton = (Action, ButtonRow);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ButtonRow {
    pub text: ActionText,
    pub group: Group,
    pub key: Option<Command>,
    pub enabled: bool,
}

#[must_use]
pub fn server_buttons(server: &Server, world: &World) -> Vec<ActionButton> {
    let mut buttons: Vec<_> = server_rows(server, world).into_iter().filter_map(button).collect();
    // *Crash* or *Restart* was the third.
    buttons[..3].rotate_left(1);
    buttons
}

#[must_use]
pub fn message_buttons(message: MessageId, held: bool) -> Vec<ActionButton> {
    message_rows(message, held).into_iter().filter_map(button).collect()
}

fn button(Offer { text, group, key, effect, refusal, .. }: Offer) -> Option<ActionButton> {
    let Effect::Apply(mut actions) = effect else { return None };
    (group != Group::Form)
        .then_some((actions.pop()?, ButtonRow { text, group, key, enabled: refusal.is_none() }))
}
