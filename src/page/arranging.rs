//! The *Panels* dialog: docks each panel at the side or at the bottom, or hides it.

use crate::page::message::Msg;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::dialog_header;
use crate::page::widgets::part::Part;
use raftglass_embed::{Dock, Layout, Panel};
use raftglass_text::{self as text, Label};
use yew::{Callback, Event, Html, html};

#[derive(PartialEq)]
pub struct Arranging {
    pub layout: Layout,
    pub on: Callback<Msg>,
}

const PLACES: [(Option<Dock>, Label); 3] = [
    (Some(Dock::Side), text::PLACE_SIDE),
    (Some(Dock::Bottom), text::PLACE_BOTTOM),
    (None, text::PLACE_HIDDEN),
];

impl Part for Arranging {
    fn view(&self) -> Html {
        let Arranging { layout, on } = self;
        html! {
            <div class="arranging">
                { dialog_header(text::PANELS, on) }
                <p class="hint">{ text::PANELS_ABOUT }</p>
                { for Panel::EVERY.iter().map(|panel| self.row(*panel)) }
                <footer>
                    { Button { enabled: *layout != Layout::default(), ..Button::new(text::PANELS_RESET, Msg::Arrange(Layout::default())) }.view(on) }
                    { Button { class: "main", ..Button::new(text::DONE, Msg::Dialog(None)) }.view(on) }
                </footer>
            </div>
        }
    }
}

impl Arranging {
    fn row(&self, panel: Panel) -> Html {
        let choice = |(place, word): (Option<Dock>, Label)| {
            let here = self.layout.place(panel) == place;
            let (on, layout) = (self.on.clone(), self.layout.moving(panel, place));
            let chosen = move |_: Event| on.emit(Msg::Arrange(layout));
            html! {
                <label>
                    <input type="radio" name={panel.name()} checked={here} onchange={chosen} />
                    <span>{ word }</span>
                </label>
            }
        };
        html! {
            <div class="placing" role="radiogroup" aria-label={panel.title()}>
                <div>
                    <h3>{ panel.title() }</h3>
                    <p class="hint">{ panel.about() }</p>
                </div>
                <div class="choice">{ for PLACES.map(choice) }</div>
            </div>
        }
    }
}
