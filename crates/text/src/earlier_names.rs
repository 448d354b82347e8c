//! Released names that the project no longer uses: texts that nothing shows, and renamed methods.

use crate::Label;
use crate::learn::introduction::Moment;

pub const TAGLINE: Label = label!("see inside Raft");
pub const FEED: Label = label!("What happened");
pub const RUNS: Label = label!("Runs");
pub const ANOTHER_SEED: Label = label!("Another seed");
pub const OR_EXPLORE: Label = label!("Or experiment with this cluster:");
pub const LEARN_ABOUT: Label =
    label!("Each lesson runs on a real cluster and asks you before something decisive happens.");
pub const LAST_ENTRY: Label = label!("last entry");
pub const TIMER: Label = label!("Timer");
pub const PALETTE_ABOUT: Label = label!("Search for answers and commands (Ctrl K)");
pub const FIRST_THINGS: Label = label!("First things to try");
pub const WATCH_COMMAND: Label = label!(
    "The leader appends it to its log and copies it to the others. Once a majority has it on disk, it is \
     committed, and its box is filled in."
);
pub const WATCH_CRASH: Label = label!(
    "Its heartbeats stop. The server whose timer (the arc) runs out first asks for votes, and usually \
     becomes the next leader."
);
pub const WATCH_CUT: Label = label!(
    "The old leader is left in a minority and can no longer commit. The majority elects a new leader in a \
     higher term. “Heal” reconnects them."
);
pub const TRIED: Label = label!("done");
pub const ALL_TRIED: Label =
    label!("Lessons, challenges and exam questions are under Learn. Ctrl K finds everything else.");

impl Label {
    #[doc(hidden)]
    pub fn say(self) -> &'static str {
        self.as_str()
    }
}

impl Moment {
    #[doc(hidden)]
    pub fn says(self) -> String {
        self.text()
    }
}
