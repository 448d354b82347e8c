//! A monotonic real-time clock, for splitting work into slices that keep the page responsive.

/// Returns the real time since the page was loaded, in milliseconds.
pub fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}

/// Returns the time in milliseconds since the Unix epoch.
pub fn unix_ms() -> u64 {
    js_sys::Date::now() as u64
}
