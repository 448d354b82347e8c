//! Presenter mode.

use crate::Label;

pub const PRESENTER: Label = label!("Presenter mode");
pub const PRESENT_NEXT: Label = label!("Next step");
pub const PRESENT_STOP: Label = label!("Stop here");
pub const PRESENT_BACK: Label = label!("Previous step");
pub const FULL_SCREEN: Label = label!("Full screen");
pub const LEAVE_PRESENTER: Label = label!("Exit presenter mode");
pub const NOTHING_TO_TELL: Label = label!("Nothing important happens for a while.");
pub const KEY_PRESENTER: Label = label!("presenter mode: large type, few controls");
pub const KEY_PRESENT: Label = label!(
    "in presenter mode, also with a remote control: next step, previous step, blank screen, full screen, \
     exit"
);

/// Formats the seed for presenter mode.
pub fn seed(seed: u64) -> String {
    t!("seed {seed}", seed)
}
