//! Stored preferences: theme, speed and layout. An option in the URL takes precedence over the stored value.

use crate::page::browser;
use raftglass_embed::{Layout, Options, Speed, Theme};
use std::sync::Arc;

const PANELS_KEY: &str = "panels";
const THEME_KEY: &str = "theme";
const SPEED_KEY: &str = "speed";

/// Returns a stored preference. An embedded page neither reads nor writes preferences.
fn load(name: &str, options: &Options) -> Option<Arc<str>> {
    if options.embed { None } else { browser::preference(name) }
}

fn save(name: &str, value: &str, options: &Options) {
    if !options.embed {
        browser::set_preference(name, value);
    }
}

pub fn theme(options: &Options) -> Theme {
    let stored = || Theme::named(&load(THEME_KEY, options)?);
    options.theme.or_else(stored).unwrap_or_default()
}

pub fn save_theme(theme: Theme, options: &Options) {
    save(THEME_KEY, theme.name(), options);
}

pub fn speed(options: &Options) -> Speed {
    let stored = || Speed::from_millionths(load(SPEED_KEY, options)?.parse().ok()?);
    options.speed.or_else(stored).unwrap_or(Speed::START)
}

pub fn save_speed(speed: Speed, options: &Options) {
    save(SPEED_KEY, &speed.millionths().to_string(), options);
}

pub fn layout(options: &Options) -> Layout {
    let stored = || load(PANELS_KEY, options)?.parse().ok();
    options.panels.or_else(stored).unwrap_or_default()
}

pub fn save_layout(layout: &Layout, options: &Options) {
    save(PANELS_KEY, &layout.to_string(), options);
}
