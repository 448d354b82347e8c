//! Short animations of moving data: an entry grows in a server's row, memory drains at a crash, and a restart
//! reads it back from the disk. This module only starts them; see `www/styles/stage/effects.css`.

use crate::page::common::dom::query::find;
use crate::page::common::run_state::RunState;
use crate::page::common::screen::Screen;
use crate::page::stage::logs::entry_element_id;
use gloo_timers::callback::Timeout;
use raftglass_raft::{Decision, Index, ServerId};
use raftglass_sim::{ClientStep, Micros, NotificationKind, World};
use web_sys::Element;

/// Real time after which every animation has ended, in milliseconds.
const DURATION_MS: u32 = 1_300;

/// Maximum age in virtual time of a crash or restart that is animated. After a reload, the run skips most of
/// an election timeout before this code is loaded.
const MAX_AGE: Micros = Micros::from_millis(400);

/// Maximum age in virtual time of an entry that is animated. Older ones were skipped by a seek.
const MAX_ENTRY_AGE: Micros = Micros::from_millis(5);

/// Maximum playback speed with animations, in millionths of real time.
const MAX_SPEED: u32 = 100_000;

/// Maximum number of animations in one frame: one for each server.
const MAX_PER_FRAME: usize = 9;

#[derive(Default)]
pub struct Effects {
    /// The number of notifications that have been handled.
    seen: u64,
}

impl Effects {
    /// Starts the animations for what has happened since the last call.
    pub fn show(&mut self, run: &RunState) {
        let world = run.session.world();
        let seen = self.seen;
        // The servers are rendered once the stage has been measured.
        if seen == world.notification_count() || seen == 0 && !Screen::current().has_servers {
            return;
        }
        self.seen = world.notification_count();
        if run.playback.playing && run.playback.speed.millionths() > MAX_SPEED {
            return;
        }
        let fresh = world.notable().rev().take_while(|notification| notification.number > seen);
        for notification in fresh.take(MAX_PER_FRAME) {
            let age = world.now().since(notification.at);
            match notification.what {
                _ if age > MAX_AGE => break,
                NotificationKind::Crashed { server }
                | NotificationKind::Started { server, incarnation: 2.., .. } => {
                    animate_memory(world, server);
                }
                NotificationKind::Reloaded => world.members().iter().for_each(|server| {
                    animate_memory(world, server);
                }),
                _ if age > MAX_ENTRY_AGE => {}
                NotificationKind::Proposed { server, entry, .. }
                | NotificationKind::Client { step: ClientStep::Taken { server, entry }, .. } => {
                    animate_entry(server, entry.index);
                }
                NotificationKind::Decided { server, decision: Decision::AcceptEntries { matched, .. } } => {
                    animate_entry(server, matched);
                }
                _ => {}
            }
        }
    }
}

/// Shows that a stopped server has lost its memory, or that a running one has read it from its disk.
fn animate_memory(world: &World, server: ServerId) -> Option<()> {
    let effect = if world.server(server)?.running().is_some() { "restart" } else { "crash" };
    animate(find(&format!("main [data-server={server}]"))?.closest(".server").ok()??, effect)
}

fn animate_entry(server: ServerId, index: Index) -> Option<()> {
    animate(find(&format!("main #{}", entry_element_id(server, index)))?, "append")
}

fn animate(element: Element, effect: &'static str) -> Option<()> {
    element.set_attribute("data-effect", effect).ok()?;
    Timeout::new(DURATION_MS, move || {
        if element.get_attribute("data-effect").as_deref() == Some(effect) {
            element.remove_attribute("data-effect").ok();
        }
    })
    .forget();
    Some(())
}
