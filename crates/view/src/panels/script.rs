//! View models of the script panel: the editor, and the listing of a record or a playing script.

pub mod editing;

/// The geometry of the listing of a record or a script.
pub mod listing {
    pub use crate::kit::rows::Rows as Lines;

    /// The height of a line in CSS pixels.
    pub const LINE: f64 = 20.0;
}
