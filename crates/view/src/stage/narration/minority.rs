//! Explains once that a cut-off minority campaigns in vain, so that its elections do not take over the sentence.

use super::retained::{before, decision_of};
use super::stuck::server_in_election;
use super::{Narrator, Story, Topic, conclusion};
use raftglass_raft::{Decision, ServerId};
use raftglass_sim::facts::{self, Availability};
use raftglass_sim::{Notification, NotificationKind, World};
use raftglass_text::stage::statement::Statement;

impl Narrator {
    /// Ends the story of a cut-off server's election with the reason why it fails, and with the leader that works.
    pub(super) fn explain_minority(&mut self, world: &World) {
        let Some(story) = self.story() else { return };
        let is_explained = matches!(story.ending, Some(Statement::CannotWin { .. })) || self.names_cause();
        // If the next timeout has just ended the story, this takes the place of its plain ending.
        let is_due = if story.has_ended() { self.next.is_none() } else { !self.has_more_to_read() };
        if self.hides_causes || is_explained || !is_due {
            return;
        }
        if let Some(server) = cut_off_server(&story.notification, world) {
            self.tell_cannot_win(server, world);
        }
    }

    /// Replaces the sentence about a repeated campaign with the reason why it fails, if its server is cut off. A step
    /// or a jump cannot pass over such a campaign as playback does.
    pub(super) fn explain_repeated_campaign(&mut self, world: &World) {
        if !self.hides_causes
            && let Some(current) = &self.current
            && let Some(server) = repeating_candidate(&current.notification, world)
        {
            self.tell_cannot_win(server, world);
        }
    }

    fn tell_cannot_win(&mut self, server: ServerId, world: &World) {
        if let Some(ending) = conclusion::cannot_win(server, world)
            && let Some(story) = self.current.take()
        {
            self.tell(Story { ending: Some(ending), ..story });
            self.has_explained_minority = true;
        }
    }

    /// Returns whether a notification belongs to a cut-off minority's election, and needs no sentence.
    pub(super) fn is_minority_noise(&self, notification: &Notification, world: &World) -> bool {
        // A broken rule is worth its sentence on either side.
        if cut_off_server(notification, world).is_none()
            || Topic::of(notification, world) == Some(Topic::SkippedCheck)
        {
            return false;
        }
        // Until a leader works, the story is the majority's election, or the reason why there is none.
        if Availability::of(world).working_leader().is_none() {
            return true;
        }
        let mut told = self.current.iter().chain(&self.next);
        self.has_explained_minority || told.any(|story| cut_off_server(&story.notification, world).is_some())
    }
}

/// Returns the server whose part in an election a notification reports, if that server is cut off.
fn cut_off_server(notification: &Notification, world: &World) -> Option<ServerId> {
    server_in_election(notification, world).filter(|server| facts::is_cut_off(world, *server))
}

/// Returns the server that starts a campaign, if a notification reports that and the server has had no leader since
/// its previous campaign.
fn repeating_candidate(notification: &Notification, world: &World) -> Option<ServerId> {
    let NotificationKind::Decided { server, decision } = &notification.what else { return None };
    if !is_campaign(decision) {
        return None;
    }
    let has_repeated = before(world, notification)
        .filter_map(|earlier| decision_of(earlier, *server))
        .take_while(|earlier| {
            !matches!(earlier, Decision::AcceptLeader { .. } | Decision::BecomeLeader { .. })
        })
        .any(is_campaign);
    has_repeated.then_some(*server)
}

fn is_campaign(decision: &Decision) -> bool {
    matches!(decision, Decision::Campaign { .. } | Decision::AskBeforeCampaign { .. })
}
