//! The page's header: title, save status, and the toolbar.

use crate::page::app::lazy::{self, Level};
use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_press::{is_in, target};
use crate::page::common::dom::url::shows_exits;
use crate::page::common::languages;
use crate::page::common::message::learn::LearnMsg;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::screen::Screen;
use crate::page::common::widgets::buttons::{Button, icon_button};
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use crate::page::stage::controls::play_pause_button;
use raftglass_text as text;
use raftglass_text::learn::course::{CONTINUE, CONTINUE_COURSE};
use raftglass_text::learn::introduction::SKIP;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

#[derive(PartialEq)]
pub struct Header {
    /// Whether the cluster's rules differ from Raft.
    pub modified: bool,
    /// Whether *Continue* is shown. With the panels, it takes the place of the theme's button.
    pub offers_course: bool,
    /// Whether the run is saved in the browser.
    pub is_saved: bool,
    /// Whether the toolbar is reduced: in a task or an iframe without the panels.
    pub reduced: bool,
    /// Whether a button opens the legend. With the panels, *Details* has it.
    pub has_legend: bool,
    /// The open task's title, which replaces the product's name on a phone. Screen readers get it from the card.
    pub task_title: Option<String>,
    pub dark: bool,
    /// Whether the run is playing during the introduction; `None` outside of the introduction.
    pub introduction: Option<bool>,
    /// Whether the panels are open; `None` hides *Inspect*.
    pub panels_open: Option<bool>,
    /// Whether the page is in another page's iframe.
    pub embedded: bool,
    /// The URL of the full page, for an iframe.
    pub full_page_url: Option<AttrValue>,
    pub on: Callback<Msg>,
}

/// Starts loading what the button under the pointer opens.
fn preload(event: MouseEvent) {
    match target(&event) {
        Some(target) if is_in(&target, ".learn-button") => lazy::preload(Level::Course),
        Some(target) if is_in(&target, "button") && !Screen::current().is_figure => {
            lazy::preload(Level::Panels)
        }
        _ => {}
    }
}

fn continue_button() -> Button {
    let button = Button::new(CONTINUE, LearnMsg::ContinueCourse.into());
    Button { name: CONTINUE_COURSE.into(), tooltip: CONTINUE_COURSE.as_str(), ..button }.primary()
}

impl Part for Header {
    fn view(&self) -> Html {
        let on = &self.on;
        let open = |dialog| Msg::Dialog(Some(dialog));
        let has_panels = self.panels_open == Some(true);
        let has_share = !self.reduced || !self.embedded;
        let (save_class, save_status) =
            if self.is_saved { ("keeping saved", text::SAVED_RUN) } else { ("keeping", text::UNSAVED_RUN) };
        // The element follows its page's theme and language. A SCORM package has no language to follow.
        let follows_page = host_settings::is_in_element();
        let is_package = host_settings::get("lang").is_some_and(|tag| tag.is_empty()) && !shows_exits();
        html! {
            <header class="head" onmouseover={preload}>
                <h1>{ text::NAME }</h1>
                if let Some(title) = &self.task_title {
                    <span class="task-title" aria-hidden="true" data-title={title.clone()} />
                }
                if self.offers_course {
                    { continue_button().view(on) }
                }
                if let Some(playing) = self.introduction {
                    { play_pause_button("quiet bare", playing, on) }
                    { Button::new(SKIP, Msg::EndIntroduction).view(on) }
                } else {
                    if self.modified {
                        <div class="modified" title={text::NOT_RAFT_ABOUT}>{ text::NOT_RAFT }</div>
                    }
                    <div class={save_class}>{ save_status }</div>
                    if let Some(full_page_url) = &self.full_page_url {
                        <a class="whole" href={full_page_url} target="_blank" rel="noopener">{ text::OPEN_FULL }</a>
                    }
                    if !self.embedded {
                        { icon_button("quiet learn-button", text::learn::lessons::LEARN, icons::LEARN, Some(text::learn::lessons::LEARN), on, open(Dialog::Learn)) }
                    }
                    if !self.reduced {
                        { icon_button("quiet", text::NEW_RUN, icons::NEW_RUN, Some(text::NEW_RUN), on, open(Dialog::NewRun)) }
                    }
                    if has_share {
                        { icon_button("quiet", text::SHARE, icons::SHARE, Some(text::SHARE), on, open(Dialog::Share)) }
                    }
                    if !self.reduced {
                        { icon_button("quiet bare", text::search::palette::PALETTE, icons::PALETTE, None, on, open(Dialog::Palette)) }
                    }
                }
                if !follows_page || is_package {
                    { languages::menu(on) }
                }
                if self.has_legend {
                    { icon_button("quiet bare", text::LEGEND, icons::LEGEND, None, on, open(Dialog::Legend)) }
                }
                if self.panels_open != Some(false) {
                    if !(follows_page || self.offers_course && has_panels) {
                        { icon_button("quiet bare", text::theme(self.dark), icons::THEME, None, on, Msg::Theme(None)) }
                    }
                    if self.introduction.is_none() && !self.reduced {
                        { icon_button("quiet bare keys-button", text::KEYS, icons::KEYS, None, on, open(Dialog::Help)) }
                    }
                }
                if let Some(open) = self.panels_open {
                    <button type="button" class="inspect" aria-pressed={if open { "true" } else { "false" }}
                        onclick={on_click(on, Msg::TogglePanels)}>{ text::stage::INSPECT }</button>
                }
            </header>
        }
    }
}
