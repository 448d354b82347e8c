//! The timeline's view model, which needs no browser: the scale of its strip (the slider), marks, branches and their
//! differences.
//!
//! | to read | look into |
//! |---|---|
//! | moments and pixels | `window.rs` |
//! | what has happened, in bounded memory | `track.rs`, `marks.rs`, `spans.rs`, `role_history.rs`, `traffic.rs` |
//! | layout of marks and bands | `drawing.rs` |
//! | branches | `tree.rs` |
//! | two worlds side by side | `contrast.rs` |

mod contrast;
mod drawing;
mod marks;
mod role_history;
mod spans;
mod track;
mod traffic;
mod tree;
mod window;

pub use contrast::{Column, Row, rows};
pub use drawing::{Band, Glyph, Sign, bands, glyphs, ticks};
pub use marks::{Kind, Mark, MarkTarget, Marks, beside};
pub use role_history::{RoleHistory, State, Stretch, standing, turned};
pub use spans::{Span, Spans};
pub use track::{Track, Tracks};
pub use traffic::{Counts, HeartbeatDetector, Traffic};
pub use tree::{BranchNode, Lane, TreeLine, lanes, tree};
pub use window::Window;
