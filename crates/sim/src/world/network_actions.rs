//! Actions on the network: links, partitions and messages in flight.

use super::World;
use super::actions::DigestTag;
use crate::action::ActionError;
use crate::links::Direction;
use crate::message_summary::MessageId;
use crate::network::{InFlight, LossReason};
use crate::notification::NotificationKind;
use crate::queue::Event;
use crate::setup::{Dial, check_range};
use crate::time::{Micros, Span};
use raftglass_raft::{ServerId, ServerSet};

impl World {
    pub(super) fn cut_link(&mut self, direction: Direction) -> Result<(), ActionError> {
        self.validate_link(direction)?;
        if !self.network.links.set_cut(direction, true) {
            return Err(ActionError::AsBefore);
        }
        self.digest_state.input().tag(DigestTag::Cut as u8).direction(direction);
        self.lose_on_cut_links();
        Ok(())
    }

    pub(super) fn heal_link(&mut self, direction: Direction) -> Result<(), ActionError> {
        self.validate_link(direction)?;
        let links = &mut self.network.links;
        let (was_cut, was_slow) = (links.set_cut(direction, false), links.set_slow(direction, Span::NONE));
        if !was_cut && !was_slow {
            return Err(ActionError::AsBefore);
        }
        self.digest_state.input().tag(DigestTag::Healed as u8).direction(direction);
        Ok(())
    }

    pub(super) fn heal_all(&mut self) -> Result<(), ActionError> {
        let had_faults = self.network.links.heal_all();
        let disconnected = self.disconnected();
        if !had_faults && disconnected.is_empty() {
            return Err(ActionError::AsBefore);
        }
        self.digest_state.input().tag(DigestTag::HealedAll as u8);
        for id in disconnected.iter() {
            self.connect(id)?;
        }
        Ok(())
    }

    pub(super) fn partition(&mut self, groups: &[ServerSet]) -> Result<(), ActionError> {
        let members = self.members();
        for id in groups.iter().flat_map(|group| group.iter()) {
            self.require_server(id)?;
        }
        if !self.network.links.partition(members, groups) {
            return Err(ActionError::AsBefore);
        }
        self.digest_state.input().tag(DigestTag::Partitioned as u8).number(groups.len() as u64);
        for group in groups {
            self.digest_state.input().number(group.bits());
        }
        self.lose_on_cut_links();
        Ok(())
    }

    fn lose_on_cut_links(&mut self) {
        for message in self.network.on_cut_links() {
            self.remove_message(message, LossReason::Cut);
        }
    }

    pub(super) fn slow_link(&mut self, direction: Direction, extra: Span) -> Result<(), ActionError> {
        self.validate_link(direction)?;
        check_range(Dial::Latency, extra, Micros::ZERO).map_err(ActionError::OutOfBounds)?;
        if !self.network.links.set_slow(direction, extra) {
            return Err(ActionError::AsBefore);
        }
        self.digest_state.input().tag(DigestTag::SlowLink as u8).direction(direction).span(extra);
        Ok(())
    }

    fn validate_link(&mut self, (from, to): Direction) -> Result<(), ActionError> {
        self.require_server(from)?;
        self.require_server(to)?;
        if from == to { Err(ActionError::NotAPeer { server: to }) } else { Ok(()) }
    }

    pub(super) fn duplicate(&mut self, message: MessageId) -> Result<(), ActionError> {
        let flight = self.network.get(message).ok_or(ActionError::NoSuchMessage { message })?;
        let copied = flight.message.clone();
        self.digest_state.input().tag(DigestTag::Duplicated as u8).number(message.0);
        self.send_copy(copied);
        Ok(())
    }

    pub(super) fn hold(&mut self, message: MessageId) -> Result<(), ActionError> {
        let now = self.now;
        let flight = self.network.get_mut(message).ok_or(ActionError::NoSuchMessage { message })?;
        if flight.held.is_some() {
            return Err(ActionError::AsBefore);
        }
        flight.held = Some(now);
        let flight = flight.clone();
        self.cancel_delivery(&flight);
        self.digest_state.input().tag(DigestTag::Held as u8).number(message.0);
        Ok(())
    }

    pub(super) fn release(&mut self, message: MessageId) -> Result<(), ActionError> {
        let now = self.now;
        let flight = self.network.get_mut(message).ok_or(ActionError::NoSuchMessage { message })?;
        let since = flight.held.take().ok_or(ActionError::AsBefore)?;
        flight.delay(now.since(since));
        flight.key = self.queue.schedule(flight.ends().max(now), Event::Message(message));
        self.digest_state.input().tag(DigestTag::Released as u8).number(message.0);
        Ok(())
    }

    pub(super) fn drop_message(&mut self, message: MessageId) -> Result<(), ActionError> {
        let found = self.remove_message(message, LossReason::Dropped) || self.drop_client_message(message);
        if found { Ok(()) } else { Err(ActionError::NoSuchMessage { message }) }
    }

    /// Removes a message in flight, cancels its event and records its loss. Returns `false` if there is none
    /// with this ID.
    pub(super) fn remove_message(&mut self, message: MessageId, why: LossReason) -> bool {
        let Some(flight) = self.network.take(message) else { return false };
        self.cancel_delivery(&flight);
        self.report_loss(&flight, why);
        true
    }

    pub(super) fn disconnect(&mut self, id: ServerId) -> Result<(), ActionError> {
        self.require_server(id)?;
        if !self.network.disconnect(id) {
            return Err(ActionError::NothingToDo { server: id });
        }
        self.record_change(id, DigestTag::Disconnected, NotificationKind::Disconnected { server: id });
        for message in self.network.of_server(id) {
            self.remove_message(message, LossReason::Disconnected);
        }
        Ok(())
    }

    pub(super) fn connect(&mut self, id: ServerId) -> Result<(), ActionError> {
        self.require_server(id)?;
        if !self.network.connect(id) {
            return Err(ActionError::NothingToDo { server: id });
        }
        self.record_change(id, DigestTag::Connected, NotificationKind::Connected { server: id });
        Ok(())
    }

    /// Cancels a message's event, whether it is in the queue or deferred by a paused server.
    fn cancel_delivery(&mut self, flight: &InFlight) {
        self.queue.cancel(flight.key);
        let to = self.server_mut(flight.message.to).and_then(|server| server.running_mut());
        if let Some(waiting) = to.and_then(|running| running.paused.as_mut()) {
            waiting.retain(|event| *event != Event::Message(flight.id));
        }
    }
}
