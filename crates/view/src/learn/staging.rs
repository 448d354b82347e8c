//! Recognizes the actions with which a lesson or question stages its cluster. They are not part of its story.

use super::task::TaskKind;
use raftglass_sim::{Action, DialValue, Notification, NotificationKind};

impl TaskKind {
    /// Returns whether a script sets the task's timers. In a challenge, the learner does.
    #[must_use]
    pub fn is_staged(self) -> bool {
        matches!(self, TaskKind::Lesson | TaskKind::Question | TaskKind::StudyQuiz)
    }
}

/// Returns whether a notification only adjusts timers, as a script does to decide which server times out
/// next, and to restore normal timing at its end.
#[must_use]
pub fn is_staging(notification: &Notification) -> bool {
    let NotificationKind::Done(action) = &notification.what else { return false };
    matches!(
        **action,
        Action::SetTimer { .. }
            | Action::Freeze { .. }
            | Action::Thaw { .. }
            | Action::Turn { dial: DialValue::ElectionTimeout(_) | DialValue::Heartbeat(_) }
    )
}
