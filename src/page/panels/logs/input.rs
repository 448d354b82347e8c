//! Input of the logs: hover and click on entries, keys, and the field that jumps to an index.

use super::Change;
use crate::page::dom::key_press::{self, KeyPress, is_worked_by_keys};
use crate::page::message::{Msg, Selection};
use crate::page::widgets::part::on_enter;
use raftglass_raft::{Index, ServerId};
use raftglass_text as text;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlInputElement};
use yew::{Callback, Html, KeyboardEvent, MouseEvent, NodeRef, TargetCast as _, html};

pub fn on_mouse_over(event: MouseEvent) -> Msg {
    Msg::Hover(entry_at(event.target_dyn_into()))
}

pub fn on_mouse_out(event: MouseEvent) -> Msg {
    Msg::Hover(entry_at(event.related_target().and_then(|next| next.dyn_into().ok())))
}

pub fn on_click(event: MouseEvent) -> Option<Msg> {
    let (server, index) = entry_at(event.target_dyn_into())?;
    Some(Msg::Select(Selection::Entry(server, index)))
}

pub fn on_key(event: KeyboardEvent) -> Option<Change> {
    let key = KeyPress::plain(&event)?.key;
    let handled = match key.as_str() {
        "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" | "Home" | "End" | "Enter" => true,
        // After a click the space bar plays and pauses.
        " " => key_press::target(&event).is_some_and(|at| is_worked_by_keys(&at)),
        _ => false,
    };
    handled.then(|| {
        event.prevent_default();
        Change::Key(key)
    })
}

/// The id of an entry's element, for `aria-activedescendant`.
pub fn element_id(server: ServerId, index: Index) -> String {
    format!("entry-{server}-{index}")
}

/// The entry that an element of the logs is part of.
fn entry_at(element: Option<Element>) -> Option<(ServerId, Index)> {
    let entry = element?.closest("[data-index]").ok()??;
    let row = entry.closest("[data-log]").ok()??.get_attribute("data-log")?;
    let server = row.strip_prefix('S')?.parse().ok().and_then(ServerId::new)?;
    Some((server, Index(entry.get_attribute("data-index")?.parse().ok()?)))
}

pub fn jump_field(go: Callback<u64>) -> Html {
    let field = NodeRef::default();
    let typed = field.clone();
    let jump = Callback::from(move |()| {
        let field = typed.cast::<HtmlInputElement>();
        if let Some(index) = field.and_then(|field| field.value().trim().parse().ok()) {
            go.emit(index);
        }
    });
    html! {
        <input class="log-jump" ref={field} type="text" inputmode="numeric" autocomplete="off" aria-label={text::JUMP}
            title={text::JUMP} placeholder={text::JUMP_HINT} onkeydown={on_enter(&jump)} />
    }
}
