//! Starting, freezing and rescheduling timers, and changing the timing and network settings.

use super::World;
use super::actions::DigestTag;
use crate::action::ActionError;
use crate::queue::{Event, EventKey};
use crate::server::Armed;
use crate::setup::{Dial, DialValue, check_range};
use crate::time::{Micros, Span};
use raftglass_raft::{ServerId, Timer};

const TIMERS: [Timer; 2] = [Timer::Election, Timer::Heartbeat];

impl World {
    pub(super) fn freeze(&mut self, id: ServerId) -> Result<(), ActionError> {
        let now = self.now;
        self.modify_server(id, DigestTag::Frozen, |server| {
            let before = server.frozen;
            server.frozen = before.or(Some(now));
            before.is_none()
        })?;
        for timer in TIMERS {
            if let Some(armed) = self.armed_mut(id, timer) {
                let key = armed.key;
                self.queue.cancel(key);
            }
        }
        Ok(())
    }

    pub(super) fn thaw(&mut self, id: ServerId) -> Result<(), ActionError> {
        let since = self.require_server(id)?.frozen.take().ok_or(ActionError::NothingToDo { server: id })?;
        self.digest_server_action(id, DigestTag::Thawed);
        let now = self.now;
        for timer in TIMERS {
            let Some(armed) = self.armed_mut(id, timer) else { continue };
            let frozen_for = now.since(since.max(armed.since));
            let (since, fires) = (armed.since.plus(frozen_for), armed.fires.plus(frozen_for).max(now));
            let armed = Armed { since, fires, ..*armed };
            self.arm(id, timer, armed);
        }
        Ok(())
    }

    pub(super) fn set_timer(&mut self, id: ServerId, after: Micros) -> Result<(), ActionError> {
        let timer = self.require_running(id)?.role_timer();
        check_range(Dial::ElectionTimeout, Span::always(after), Micros::ZERO)
            .map_err(ActionError::OutOfBounds)?;
        let armed = *self.armed_mut(id, timer).ok_or(ActionError::NothingToDo { server: id })?;
        self.queue.cancel(armed.key);
        self.digest_server_action(id, DigestTag::TimerSet).time(after);
        let now = self.now;
        self.arm(id, timer, Armed { since: now, fires: now.plus(after), ..armed });
        Ok(())
    }

    pub(super) fn set_dial(&mut self, dial: DialValue) -> Result<(), ActionError> {
        self.dials.set(dial).map_err(ActionError::OutOfBounds)?;
        let input = self.digest_state.input().tag(DigestTag::DialChanged as u8);
        match dial {
            DialValue::ElectionTimeout(span) => input.tag(0).span(span),
            DialValue::Heartbeat(length) => input.tag(1).time(length),
            DialValue::Latency(span) => input.tag(2).span(span),
            DialValue::Disk(span) => input.tag(3).span(span),
            DialValue::Loss(ppm) => input.tag(4).number(u64::from(ppm)),
            DialValue::Duplication(ppm) => input.tag(5).number(u64::from(ppm)),
        };
        Ok(())
    }

    /// Sets a timer, and schedules its expiry unless the server's timers are frozen.
    pub(super) fn arm(&mut self, id: ServerId, timer: Timer, armed: Armed) {
        let Some(server) = self.servers.get_mut(id.position()) else { return };
        let frozen = server.frozen.is_some();
        let Some(running) = server.running_mut() else { return };
        // Cancel an earlier expiry that a paused server has not processed yet.
        if let Some(deferred) = running.paused.as_mut() {
            deferred.retain(|event| *event != Event::Fire(id, timer));
        }
        let key =
            if frozen { EventKey::NONE } else { self.queue.schedule(armed.fires, Event::Fire(id, timer)) };
        *running.timer_mut(timer) = Some(Armed { key, ..armed });
    }

    fn armed_mut(&mut self, id: ServerId, timer: Timer) -> Option<&mut Armed> {
        self.server_mut(id)?.running_mut()?.timer_mut(timer).as_mut()
    }
}
