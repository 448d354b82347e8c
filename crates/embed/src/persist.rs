//! Where the disks of a run are kept.

use super::named::named;

named! {
    /// Where the disks are kept: what a reload of the page, or of the page that it is embedded in, finds again.
    pub enum Persist listed in ALL {
        /// Nowhere: a reload begins anew.
        None = "none",
        /// In the browser's sessionStorage, until the tab is closed.
        Session = "session",
        /// In the browser's localStorage, under the name that `id` gives.
        Named = "named",
    }
}
