//! The *Panels* dialog: docks each panel at the side or at the bottom, or hides it.

use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::memoized_component::Part;
use raftglass_embed::{Dock, Layout, Panel};
use raftglass_text::{self as text, Label};
use yew::{Callback, Event, Html, html};

/// The dialog in which the user places each panel beside or below the cluster, or hides it.
#[derive(PartialEq)]
pub struct PanelsDialog {
    pub layout: Layout,
    pub on: Callback<Msg>,
}

const PLACEMENTS: [(Option<Dock>, Label); 3] = [
    (Some(Dock::Side), text::PLACE_SIDE),
    (Some(Dock::Bottom), text::PLACE_BOTTOM),
    (None, text::PLACE_HIDDEN),
];

/// The logs are on the stage, whichever dock lists them.
const LOGS_PLACEMENTS: [(Option<Dock>, Label); 2] =
    [(Some(Dock::Bottom), text::PLACE_SHOWN), (None, text::PLACE_HIDDEN)];

impl Part for PanelsDialog {
    fn view(&self) -> Html {
        let PanelsDialog { layout, on } = self;
        html! {
            <div class="arranging">
                { dialog_header(text::PANELS, on) }
                <p class="hint">{ text::PANELS_ABOUT }</p>
                { for Panel::EVERY.iter().map(|panel| self.row(*panel)) }
                <footer>
                    { Button { enabled: *layout != Layout::default(), ..Button::new(text::PANELS_RESET, Msg::SetLayout(Layout::default())) }.view(on) }
                    { Button { class: "main", ..Button::new(text::DONE, Msg::Dialog(None)) }.view(on) }
                </footer>
            </div>
        }
    }
}

impl PanelsDialog {
    fn row(&self, panel: Panel) -> Html {
        let (placements, current) = match panel {
            Panel::Logs => (&LOGS_PLACEMENTS[..], self.layout.place(panel).and(Some(Dock::Bottom))),
            _ => (&PLACEMENTS[..], self.layout.place(panel)),
        };
        let radio_button = |&(dock, label): &(Option<Dock>, Label)| {
            let is_selected = current == dock;
            let (on, layout) = (self.on.clone(), self.layout.moving(panel, dock));
            let on_select = move |_: Event| on.emit(Msg::SetLayout(layout));
            html! {
                <label>
                    <input type="radio" name={panel.name()} checked={is_selected} onchange={on_select} />
                    <span>{ label }</span>
                </label>
            }
        };
        html! {
            <div class="placing" role="radiogroup" aria-label={panel.title()}>
                <div>
                    <h3>{ panel.title() }</h3>
                    <p class="hint">{ panel.about() }</p>
                </div>
                <div class="choice">{ for placements.iter().map(radio_button) }</div>
            </div>
        }
    }
}
