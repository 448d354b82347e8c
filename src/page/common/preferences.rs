//! Stored preferences: theme, speed and panels. An option in the URL takes precedence over the stored value.

use super::layout_repair::repaired;
use crate::page::common::browser;
use crate::page::common::browser::host_settings;
use raftglass_embed::{Layout, Options, Speed, Theme};
use std::sync::Arc;

const PANELS_KEY: &str = "panels";
const PANELS_OPEN_KEY: &str = "inspect";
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
    options.theme.or_else(stored).or_else(|| Theme::named(&host_settings::get("theme")?)).unwrap_or_default()
}

pub fn save_theme(theme: Theme, options: &Options) {
    save(THEME_KEY, theme.name(), options);
}

/// Returns the fixed speed, or `None` for the automatic pace.
pub fn speed(options: &Options) -> Option<Speed> {
    let stored = || Speed::from_millionths(load(SPEED_KEY, options)?.parse().ok()?);
    options.speed.or_else(stored)
}

pub fn save_speed(speed: Option<Speed>, options: &Options) {
    save(
        SPEED_KEY,
        &speed.map_or_else(|| "auto".to_owned(), |speed| speed.millionths().to_string()),
        options,
    );
}

pub fn layout(options: &Options) -> Layout {
    let stored = || load(PANELS_KEY, options)?.parse().ok();
    repaired(options.panels.or_else(stored).unwrap_or_default())
}

/// Returns whether the panels are open at the start. They are if the URL arranges the page, and for a layout
/// that was saved before the panels could be closed. An embedded page has them only if its URL names them.
pub fn panels_open(options: &Options) -> bool {
    let stored = || match load(PANELS_OPEN_KEY, options) {
        Some(open) => &*open == "true",
        None => load(PANELS_KEY, options).is_some(),
    };
    options.panels.is_some() || !options.embed && options.hide != Default::default() || stored()
}

pub fn save_panels(layout: &Layout, open: bool, options: &Options) {
    save(PANELS_OPEN_KEY, if open { "true" } else { "false" }, options);
    save(PANELS_KEY, &layout.to_string(), options);
}
