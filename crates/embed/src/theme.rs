//! Light, dark, or as the system has it.

use super::named::named;

named! {
    /// The colours of the page.
    #[derive(Default)]
    pub enum Theme listed in ALL {
        /// Dark on light.
        Light = "light",
        /// Light on dark.
        Dark = "dark",
        /// What the system prefers.
        #[default]
        Auto = "auto",
    }
}
