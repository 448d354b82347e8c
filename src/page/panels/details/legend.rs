//! The legend: the symbols for roles, messages, log entries, and index markers such as commitIndex.

use crate::page::common::dom::query::find;
use crate::page::common::dom::url;
use crate::page::common::widgets::log_marks::{APPLIED, COMMIT, MATCH, Mark, NEXT};
use crate::page::common::widgets::memoized_component::Part;
use crate::page::common::widgets::shapes::shapes;
use raftglass_text::{self as text, Label};
use raftglass_view::stage::legend::{self, Item};
use yew::{Html, html};

#[derive(PartialEq)]
pub struct Legend;

impl Part for Legend {
    fn view(&self) -> Html {
        html! {
            // In an iframe, a panel that scrolls would catch the wheel of the page around it.
            <details class="panel legend" open={!url::options().embed}>
                <summary><h2>{ text::LEGEND }</h2></summary>
                { symbols(legend::sections()) }
            </details>
        }
    }
}

/// The legend in its dialog. It begins with the marks that the stage had when it opened, and then stays still.
#[derive(PartialEq)]
pub struct StageLegend;

impl Part for StageLegend {
    fn view(&self) -> Html {
        let mut sections = legend::sections();
        let mut shown = Vec::new();
        for (_, items) in &mut sections {
            let (on_stage, others): (Vec<_>, Vec<_>) = items.drain(..).partition(is_on_stage);
            shown.extend(on_stage);
            *items = others;
        }
        html! { <div class="legend">{ section((text::LEGEND_ON_STAGE, shown)) }{ symbols(sections) }</div> }
    }
}

fn is_on_stage(item: &Item) -> bool {
    find(&format!(".page > :is(main, .strip) {}", legend::selector(item))).is_some_and(|element| {
        let bounds = element.get_bounding_client_rect();
        bounds.width() + bounds.height() > 0.0
    })
}

fn symbols(sections: [(Label, Vec<Item>); 3]) -> Html {
    let mark = |mark: Mark| {
        html! { <li>{ mark.icon() }<span><b>{ mark.name }</b>{": "}{ mark.description }</span></li> }
    };
    html! {
        <>
            { for sections.into_iter().filter(|(_, items)| !items.is_empty()).map(section) }
            <h3>{ text::MARKS }</h3>
            <ul class="marks-told">{ for [COMMIT, APPLIED, MATCH, NEXT].into_iter().map(mark) }</ul>
        </>
    }
}

fn section((title, items): (Label, Vec<Item>)) -> Html {
    let row = |(mark, meaning): Item| {
        html! {
            <li>
                <svg class="sign" width="48" height="24" viewBox="-24 -12 48 24" aria-hidden="true">{ shapes(&[mark]) }</svg>
                <span>{ meaning }</span>
            </li>
        }
    };
    html! { <><h3>{ title }</h3><ul>{ for items.into_iter().map(row) }</ul></> }
}
