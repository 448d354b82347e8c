//! The values of the `persist` URL parameter.

use raftglass_script::named;

named! {
    /// The browser storage that keeps a run's disks across a reload of the page or its host page.
    pub enum Persist listed in ALL {
        /// No storage: a reload starts a new run.
        None = "none",
        /// In the browser's sessionStorage, until the tab is closed.
        Session = "session",
        /// In the browser's localStorage, under the name given by `id`.
        Named = "named",
    }
}
