//! The dialog “Debug your own Raft”: how to record a trace, and how to open it.

use crate::Label;

pub const DEBUG: Label = label!("Debug your own Raft");
pub const DEBUG_ABOUT: Label = label!(
    "Does a test of your Raft lab (MIT 6.5840 or similar) fail? This page reads the messages between your servers and shows the \
     first one that breaks Figure 2 of the paper."
);
pub const DEBUG_IN_SHORT: Label = label!("Shows the first error in the messages of a failing lab test.");
pub const OTHER_LANGUAGES: Label = label!(
    "For a Raft in Python or any other language, the command raftglass lab runs a port of these tests. The manual's \
     tutorial “Test your Raft” shows how."
);
pub const OPEN_EXAMPLE: Label = label!("Open an example");
pub const OPEN_TRACE: Label = label!("Open a trace…");
pub const RECORD: Label = label!("Record a trace of your lab");
pub const RECORD_ABOUT: Label = label!(
    "Run these commands in the folder that contains 6.5840. The second one adds a removable hook to the lab, \
     and prints the third one as your lab needs it."
);
pub const THEN_OPEN: Label = label!(
    "Then open /tmp/trace here: choose it, drop it on the page, or paste its lines. It stays in your browser."
);
