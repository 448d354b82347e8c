//! The tab bar of a dock. The two docks hold the panels beside and below the cluster.

use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_embed::{Dock, Layout, Panel};
use raftglass_text as text;
use yew::{Callback, Html, html};

/// The tab bar of a dock (the panel area beside or below the cluster), with one tab for each of its panels.
#[derive(PartialEq)]
pub struct Tabs {
    pub layout: Layout,
    pub dock: Dock,
    /// Whether the bar ends with the button that opens the *Panels* dialog.
    pub arranges: bool,
    pub on: Callback<Msg>,
}

impl Part for Tabs {
    fn view(&self) -> Html {
        let Tabs { layout, dock, arranges, on } = self;
        let tab = |panel: Panel| {
            // The logs are on the stage. Bringing them to the front closes the dock's open panel.
            if panel == Panel::Logs {
                return html! {
                    <button type="button" class="quiet bare close-panel" data-panel={panel.name()}
                        aria-label={text::CLOSE_PANEL} title={text::CLOSE_PANEL}
                        onclick={on_click(on, Msg::ShowPanel(panel))}>{ icons::icon(icons::CLOSE) }</button>
                };
            }
            let front = layout.front(*dock) == Some(panel);
            html! {
                <button type="button" class="tab" aria-pressed={if front { "true" } else { "false" }}
                    data-panel={panel.name()} onclick={on_click(on, Msg::ShowPanel(panel))}>
                    { panel.title() }
                </button>
            }
        };
        html! {
            <nav class="tabs" aria-label={if *dock == Dock::Side { text::DOCK_SIDE } else { text::DOCK_BOTTOM }}>
                { for layout.panels(*dock).map(tab) }
                if *arranges {
                    { icon_button("quiet bare choose-panels", text::PANELS, icons::MORE, None, on, Msg::Dialog(Some(Dialog::Panels))) }
                }
            </nav>
        }
    }
}
