//! Stored preferences: theme, speed and layout. An option in the URL wins over the stored one.

use crate::page::browser;
use raftglass_embed::{Layout, Options, Speed, Theme};
use std::sync::Arc;

const PANELS: &str = "panels";
const THEME: &str = "theme";
const SPEED: &str = "speed";

/// An embedded page neither reads nor writes preferences.
fn remembered(name: &str, options: &Options) -> Option<Arc<str>> {
    if options.embed { None } else { browser::preference(name) }
}

fn remember(name: &str, choice: &str, options: &Options) {
    if !options.embed {
        browser::set_preference(name, choice);
    }
}

pub fn theme(options: &Options) -> Theme {
    let before = || Theme::named(&remembered(THEME, options)?);
    options.theme.or_else(before).unwrap_or_default()
}

pub fn remember_theme(theme: Theme, options: &Options) {
    remember(THEME, theme.name(), options);
}

pub fn speed(options: &Options) -> Speed {
    let before = || Speed::from_millionths(remembered(SPEED, options)?.parse().ok()?);
    options.speed.or_else(before).unwrap_or(Speed::START)
}

pub fn remember_speed(speed: Speed, options: &Options) {
    remember(SPEED, &speed.millionths().to_string(), options);
}

pub fn layout(options: &Options) -> Layout {
    let before = || remembered(PANELS, options)?.parse().ok();
    options.panels.or_else(before).unwrap_or_default()
}

pub fn remember_layout(layout: &Layout, options: &Options) {
    remember(PANELS, &layout.to_string(), options);
}
