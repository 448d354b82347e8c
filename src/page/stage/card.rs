//! The card below the logs, which shows the selected server, disk, message, link or log entry, or the rule behind a
//! decision. The Details panel shows the same parts, and more.

pub mod disk;
pub mod entry;
pub mod forms;
pub mod link;
pub mod message;
pub mod selected;
pub mod server;
pub mod wrong_answer;

use crate::page::common::dom::key_press::is_in;
use crate::page::common::dom::query::{find, focus, focus_without_scrolling, focused, scroll_to};
use crate::page::common::message::{Msg, Selection};
use crate::page::common::run_state::RunState;
use crate::page::common::screen::Screen;
use crate::page::common::widgets::buttons::{Button, action_row, button_row, close_button};
use crate::page::common::widgets::why;
use raftglass_embed::Panel;
use raftglass_text::stage as text;
use raftglass_view::common::why::Card;
use raftglass_view::learn::prompt::{PromptedAction, Target};
use raftglass_view::stage::actions::Group;
use selected::{InspectorContent, Selected};
use web_sys::Element;
use yew::{Callback, Html, NodeRef, html};

#[derive(Default)]
pub struct SelectionCard {
    selection: Selection,
    selected: Selected,
    node: NodeRef,
    /// The selection whose card was last rendered.
    rendered: Option<Selection>,
}

impl SelectionCard {
    pub fn refresh(&mut self, run: &RunState, selection: Selection) {
        self.selection = selection;
        self.selected.refresh(run, selection);
    }

    pub fn is_open(&self) -> bool {
        !matches!(self.selected.content, InspectorContent::Nothing)
    }

    /// Renders the card. A lesson's `prompted` action replaces the others, and a challenge adds the rare ones.
    pub fn view(&self, in_challenge: bool, prompted: Option<&PromptedAction>, on: &Callback<Msg>) -> Html {
        let Selected { content, actions } = &self.selected;
        let prompted = prompted.filter(|prompted| match prompted.target {
            Target::Server(server) => self.selection == Selection::Server(server),
            Target::Message(message) => self.selection == Selection::Message(message),
            Target::Group(_) | Target::Button => false,
        });
        let main_actions = match prompted {
            Some(PromptedAction { label, action, .. }) => button_row(
                "action-row",
                vec![Button::new(label.clone(), Msg::Act(action.clone())).primary()],
                on,
            ),
            None => action_row(actions, &[Group::Main], on),
        };
        let content = match content {
            InspectorContent::Nothing => return Html::default(),
            InspectorContent::Server(detail, changes) => html! {
                <>
                    { server::header(&detail.view, on) }
                    { main_actions }
                    if in_challenge {
                        <details class="more">
                            <summary>{ raftglass_text::MORE }</summary>
                            if detail.leads() {
                                { forms::read(detail, actions, on) }
                            }
                            { action_row(actions, &[Group::More, Group::DiskFault, Group::DiskRepair], on) }
                        </details>
                    }
                    { server::state_table(&[&[detail.data()], &detail.lines[..]].concat(), changes) }
                </>
            },
            InspectorContent::Disk(contents, storage) => disk::view(contents, *storage, actions, on),
            InspectorContent::Message(detail) => message::view(detail, main_actions, on),
            InspectorContent::Entry(detail) => entry::view(detail, on),
            InspectorContent::Link(view) => link::view(view, actions, on),
        };
        html! {
            <section class="stage-card inspector" aria-label={text::CARD} tabindex="-1" ref={self.node.clone()}>
                { content }
                if !matches!(self.selection, Selection::Link(..) | Selection::Disk(_)) {
                    { Button { class: "quiet", ..Button::new(text::ALL_DETAILS, Msg::ShowPanel(Panel::Details)) }.view(on) }
                }
            </section>
        }
    }

    /// Scrolls a new card to its title. Moves the focus from a server or message into its new card, and back if the card closes with it.
    pub fn move_focus(&mut self) -> Option<()> {
        let Some(card) = self.node.cast::<Element>().filter(|card| card.is_connected()) else {
            let subject = on_stage(self.rendered.take()?)?;
            let button = subject.query_selector("[role=button]").ok()?.unwrap_or(subject);
            return (focused()?.tag_name() == "BODY").then(|| pass_focus_to(&button));
        };
        let before = self.rendered.replace(self.selection);
        if before == Some(self.selection) {
            return None;
        }
        card.set_scroll_top(0);
        let is_disk = matches!(self.selection, Selection::Disk(_));
        let comes_from_card = is_disk && before == self.selection.server().map(Selection::Server);
        if is_challenge_page() && !comes_from_card {
            // If both do not fit, the tapped server takes precedence.
            scroll_to(&card);
            on_stage(self.selection).inspect(scroll_to);
        }
        // The button that opens a disk has disappeared with the server's card.
        let has_lost_focus = is_disk && focused()?.tag_name() == "BODY";
        (has_lost_focus || is_in(&focused()?, ".stage")).then(|| pass_focus_to(&card))
    }
}

/// Returns the element that draws a server, message or link.
fn on_stage(selection: Selection) -> Option<Element> {
    find(&format!("main {}", selection.selector()?))
}

/// Returns whether a challenge has the whole page, which may then be longer than the window.
fn is_challenge_page() -> bool {
    let screen = Screen::current();
    screen.is_challenge && screen.panels.is_none() && !screen.is_figure
}

/// Moves the focus. In a challenge that must not scroll, because the ring could leave the window.
fn pass_focus_to(element: &Element) {
    if is_challenge_page() {
        focus_without_scrolling(element);
    } else {
        focus(element);
    }
}

/// Renders the card of *Why?*.
pub fn reason(cards: &[Card], on: &Callback<Msg>) -> Html {
    html! {
        <section class="stage-card reason" aria-label={text::narration::ASK_WHY} tabindex="0">
            { close_button(on, Msg::ToggleWhy) }
            <div class="why-card">{ for cards.iter().map(why::reason) }</div>
        </section>
    }
}
