//! The dialog “Embed in a page”.

pub mod presenter;
pub mod scorm;

use crate::Label;

pub const EMBED: Label = label!("Embed in a page");
pub const ABOUT: Label = label!("Choose what readers see, then paste the code into the HTML of your page.");
pub const WHAT: Label = label!("Content");
pub const CLUSTER: Label = label!("A new cluster");
pub const RUN: Label = label!("This run, from here");
pub const SCRIPT: Label = label!("This script, from the start");
/// Label of the choice whether an embedded page starts automatically or paused.
pub const BEGINS: Label = label!("Start");
pub const PLAYING: Label = label!("automatically");
pub const PAUSED: Label = label!("paused");
pub const COLOURS: Label = label!("Theme");
pub const AUTO: Label = label!("reader’s setting");
pub const LIGHT: Label = label!("light");
pub const DARK: Label = label!("dark");
pub const LANGUAGE: Label = label!("Language");
/// Label of the checkboxes that select which parts of the page an embedding shows.
pub const PARTS: Label = label!("Show");
pub const HEAD: Label = label!("Header");
pub const NARRATION: Label = label!("Narration");
pub const COMMAND: Label = label!("Command field");
pub const LINKS: Label = label!("Links to other lessons");
pub const EXITS: Label = label!("Navigation buttons");
/// Label of the choice where an embedded page saves its run: nowhere, in the tab or in the browser.
pub const DISKS: Label = label!("Save the run");
pub const FORGOTTEN: Label = label!("no");
pub const OF_THE_TAB: Label = label!("in the tab");
pub const OF_THE_BROWSER: Label = label!("in the browser");
/// Label of the field for the name under which the run is saved.
pub const ID: Label = label!("Name");
pub const SIZE: Label = label!("Size");
pub const WIDTH: Label = label!("Width in pixels; empty for full width");
pub const HEIGHT: Label = label!("Height in pixels");
pub const PREVIEW: Label = label!("Preview");
pub const NO_PREVIEW: Label = label!(
    "No preview: the content security policy of this page does not allow frames (frame-src 'self'). The \
     code still works."
);
pub const COPY_AS: Label = label!("Copy as");
pub const FRAME: Label = label!("iframe");
pub const ELEMENT: Label = label!("<raft-glass>");
pub const LINK: Label = label!("link");
pub const FRAME_ABOUT: Label = label!("One line of HTML for any site, learning platforms included.");
pub const ELEMENT_ABOUT: Label = label!(
    "For pages with JavaScript: it loads when scrolled into view, sets its own height, and your page can \
     control it."
);
pub const LINK_ABOUT: Label = label!("For places that do not allow frames.");
pub const COPY: Label = label!("Copy the code");
pub const COPIED: Label = label!("Code copied.");
pub const COPY_BY_HAND: Label =
    label!("This browser blocks clipboard access. The code is selected: press Ctrl+C, or ⌘C.");
/// The `title` attribute of the iframe in the generated embed code.
pub const TITLE: Label = label!("Raft cluster simulation");

/// States the length of the embed code, with a warning if it is `long`.
pub fn length(characters: usize, long: bool) -> String {
    if long {
        t!(
            "{characters} characters: some sites cut off URLs this long. Put the script in a file next to \
             this page and set script-url to that file.",
            characters
        )
    } else {
        t!("{characters} characters", characters)
    }
}
