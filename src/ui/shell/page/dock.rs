//! The tab bar of a dock. The two docks hold the panels beside and below the cluster.

use crate::embed::{Dock, Layout, Panel};
use crate::text;
use crate::ui::kit::elements::buttons::picture_button;
use crate::ui::kit::elements::message::Dialog;
use crate::ui::kit::elements::part::{Part, on_click};
use crate::ui::kit::elements::{Msg, icons};
use yew::{Callback, Html, html};

#[derive(PartialEq)]
pub struct Tabs {
    pub layout: Layout,
    pub dock: Dock,
    pub on: Callback<Msg>,
}

impl Part for Tabs {
    fn view(&self) -> Html {
        let Tabs { layout, dock, on } = self;
        let tab = |panel: Panel| {
            let front = layout.front(*dock) == Some(panel);
            html! {
                <button type="button" class="tab" aria-pressed={if front { "true" } else { "false" }}
                    title={panel.title()} data-panel={panel.name()} onclick={on_click(on, Msg::Show(panel))}>
                    { icons::icon(panel.icon()) }<span>{ panel.title() }</span>
                </button>
            }
        };
        html! {
            <nav class="tabs" aria-label={if *dock == Dock::Side { text::DOCK_SIDE } else { text::DOCK_BOTTOM }}>
                { for layout.panels(*dock).map(tab) }
                if *dock == Dock::Side {
                    { picture_button("quiet bare choose-panels", text::PANELS, icons::MORE, None, on, Msg::Dialog(Some(Dialog::Panels))) }
                }
            </nav>
        }
    }
}
