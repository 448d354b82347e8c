//! The card beside the selected server, message, link or log entry. It stands in for the Details panel while
//! the panels are closed.

use crate::page::common::dom::key_press::is_in;
use crate::page::common::dom::query::{find, focus, focused};
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{Button, button_row};
use crate::page::panels::details::inspector::{InspectorContent, message_buttons, message_summary};
use crate::page::panels::details::{entry, faults, link, server};
use raftglass_embed::Panel;
use raftglass_script::script::print_action;
use raftglass_sim::{Action, World};
use raftglass_text::stage as text;
use raftglass_view::learn::prompt::{PromptedAction, Target};
use raftglass_view::learn::scene::Scene;
use raftglass_view::panels::details::ServerDetail;
use raftglass_view::stage::actions::Group;
use raftglass_view::stage::menu_placement::{Area, MenuPlace, place};
use web_sys::{Element, HtmlElement};
use yew::{Callback, Html, NodeRef, html};

/// The space on both sides of a card together, in CSS pixels.
const MARGINS: f64 = 16.0;

#[derive(Default)]
pub struct SelectionCard {
    selection: Selection,
    content: InspectorContent,
    node: NodeRef,
    /// The selection whose card was last placed, and its position.
    placed: Option<(Selection, MenuPlace)>,
}

impl SelectionCard {
    pub fn refresh(&mut self, world: &World, selection: Selection) {
        self.selection = selection;
        self.content = self.content.updated(world, selection).unwrap_or_default();
    }

    pub fn view(&self, scene: Option<&Scene>, prompted: Option<&PromptedAction>, on: &Callback<Msg>) -> Html {
        let prompted = prompted.filter(|prompted| match prompted.target {
            Target::Server(server) => self.selection == Selection::Server(server),
            Target::Message(message) => self.selection == Selection::Message(message),
            Target::Group(_) | Target::Button => false,
        });
        let prompt = prompted
            .map(|prompt| Button::new(prompt.label.clone(), Msg::Act(prompt.action.clone())).primary());
        let forbidden = scene.and_then(|scene| scene.forbidden.as_deref());
        let content = match &self.content {
            InspectorContent::Nothing => return Html::default(),
            InspectorContent::Server(detail, changes) => html! {
                <>
                    { server::header(&detail.view, on) }
                    { match (prompt, forbidden) {
                        (Some(prompt), _) => button_row("action-row", vec![prompt], on),
                        (None, Some(forbidden)) => challenge_actions(detail, forbidden, on),
                        (None, None) => main_actions(detail, on),
                    } }
                    { server::state_table(&detail.lines, changes) }
                </>
            },
            InspectorContent::Message(detail) => {
                let buttons = prompt.map_or_else(|| message_buttons(detail), |prompt| vec![prompt]);
                message_summary(detail, allowed(buttons, forbidden.unwrap_or_default()), on)
            }
            InspectorContent::Entry(detail) => entry::view(detail, on),
            InspectorContent::Link(view) => link::view(view, on),
        };
        let has_more = matches!(self.content, InspectorContent::Server(..) | InspectorContent::Message(_));
        html! {
            <section class="selection-card inspector" aria-label={text::CARD} tabindex="-1" ref={self.node.clone()}>
                { content }
                if has_more {
                    { Button { class: "quiet", ..Button::new(text::ALL_DETAILS, Msg::ShowPanel(Panel::Details)) }.view(on) }
                }
            </section>
        }
    }

    /// Keeps the rendered card beside its subject. The focus moves from the subject into a new card, and back
    /// when the card closes.
    pub fn place(&mut self) -> Option<()> {
        let Some(card) = self.node.cast::<HtmlElement>().filter(|card| card.is_connected()) else {
            let (closed, _) = self.placed.take()?;
            let subject = subject(closed)?;
            let button = subject.query_selector("[role=button]").ok()?.unwrap_or(subject);
            return is_in(&focused()?, "body").then(|| focus(&button));
        };
        let is_new = self.placed.is_none_or(|(placed, _)| placed != self.selection);
        let stage = bounds(&find("main > .stage")?);
        let target = match (subject(self.selection), self.selection) {
            // A link is a long line. Its middle is enough.
            (Some(link), Selection::Link(..)) => {
                let Area { x, y, width, height } = bounds(&link);
                Area { x: x + width / 2.0 - stage.x, y: y + height / 2.0 - stage.y, width: 0.0, height: 0.0 }
            }
            (Some(subject), _) => {
                let area = bounds(&subject);
                Area { x: area.x - stage.x, y: area.y - stage.y, ..area }
            }
            // A message has arrived since it was selected.
            (None, _) if !is_new => return None,
            // The card of a log entry is at the edge next to the logs.
            (None, _) => Area { x: stage.width, y: stage.height / 6.0, width: 0.0, height: 0.0 },
        };
        let size = (f64::from(card.offset_width()), f64::from(card.scroll_height() + 2));
        // Cover more than the ring only if the card does not fit beside its subject there.
        let room = (target.x).max(stage.width - target.x - target.width);
        let fits = room >= size.0 + MARGINS && stage.height >= size.1 + MARGINS;
        let area = if fits { stage } else { bounds(&find(".page")?) };
        let target = Area { x: target.x + stage.x - area.x, y: target.y + stage.y - area.y, ..target };
        let within = place(target, size, (area.width, stage.y + stage.height - area.y));
        let at = MenuPlace { x: within.x + area.x, y: within.y + area.y, ..within };
        if self.placed.replace((self.selection, at)) != Some((self.selection, at)) {
            for (name, length) in [("--left", at.x), ("--top", at.y), ("--height", at.height)] {
                card.style().set_property(name, &format!("{length:.0}px")).ok();
            }
        }
        (is_new && is_in(&focused()?, ".stage")).then(|| focus(&card))
    }
}

fn subject(selection: Selection) -> Option<Element> {
    find(&format!("main {}", selection.selector()?))
}

fn bounds(element: &Element) -> Area {
    let bounds = element.get_bounding_client_rect();
    Area { x: bounds.x(), y: bounds.y(), width: bounds.width(), height: bounds.height() }
}

/// Removes the buttons of the actions whose first word is `forbidden`.
fn allowed(mut buttons: Vec<Button>, forbidden: &[&str]) -> Vec<Button> {
    buttons.retain(|button| match &button.msg {
        Msg::Act(action) => {
            print_action(action).split(' ').next().is_none_or(|word| !forbidden.contains(&word))
        }
        Msg::FocusCommandLine(_) => !forbidden.contains(&"propose"),
        _ => true,
    });
    buttons
}

/// Renders all actions on a server that a challenge allows.
fn challenge_actions(detail: &ServerDetail, forbidden: &[&str], on: &Callback<Msg>) -> Html {
    let server = detail.view.id;
    let row = |buttons| button_row("action-row", allowed(buttons, forbidden), on);
    let leads = detail.running() && !detail.view.paused && detail.leads();
    html! {
        <>
            { row(faults::main_buttons(server, detail.running(), &detail.buttons)) }
            <details class="more">
                <summary>{ raftglass_text::MORE }</summary>
                if leads && !forbidden.contains(&"read") {
                    { faults::read_form(detail, true, on) }
                }
                { row(faults::buttons(server, &detail.buttons, &[Group::More, Group::DiskFault, Group::DiskRepair])) }
            </details>
        </>
    }
}

/// Renders a server's main actions, with *Crash* or *Restart* first.
fn main_actions(detail: &ServerDetail, on: &Callback<Msg>) -> Html {
    let mut buttons = faults::main_buttons(detail.view.id, detail.running(), &detail.buttons);
    // One row has room for three. The others are in the Details panel and the context menu.
    buttons.retain(|button| match button.msg {
        Msg::FocusCommandLine(_) => detail.leads(),
        Msg::Act(Action::Timeout { .. }) => button.enabled && !detail.leads(),
        Msg::Act(Action::Reload { .. }) => false,
        _ => true,
    });
    let comes_first =
        |button: &Button| matches!(button.msg, Msg::Act(Action::Crash { .. } | Action::Restart { .. }));
    let first = buttons.iter().position(comes_first).map(|first| buttons.remove(first));
    // The first button is outside the list, so that it keeps the focus when it becomes its opposite.
    html! {
        <div class="action-row">
            { first.map(|button| button.view(on)).unwrap_or_default() }
            <>{ for buttons.into_iter().map(|button| button.view(on)) }</>
        </div>
    }
}
