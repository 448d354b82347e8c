//! The values of the `theme` URL parameter.

use raftglass_script::named;

named! {
    /// The color theme of the page.
    #[derive(Default)]
    pub enum Theme listed in ALL {
        /// Dark on light.
        Light = "light",
        /// Light on dark.
        Dark = "dark",
        /// Follows the system preference.
        #[default]
        Auto = "auto",
    }
}
