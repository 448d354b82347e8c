//! The real time, for work that is done in slices so that the page stays alive.

/// The real time since the page began, in milliseconds.
pub fn clock() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}
