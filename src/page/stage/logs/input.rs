//! Input handling of the logs panel: hover and click on entries, keys, and the field that jumps to an index.

use super::LogsMsg;
use crate::page::common::dom::key_press::{self, KeyPress, has_keyboard_focus};
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::memoized_component::on_enter;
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

pub fn on_key(event: KeyboardEvent) -> Option<LogsMsg> {
    let key = KeyPress::without_control(&event)?.key;
    let handled = match key.as_str() {
        "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" | "Home" | "End" | "Enter" => true,
        // After a mouse click, leave the space bar to play and pause.
        " " => key_press::target(&event).is_some_and(|at| has_keyboard_focus(&at)),
        _ => false,
    };
    handled.then(|| {
        event.prevent_default();
        LogsMsg::Key(key)
    })
}

/// Returns the id of an entry's element, for `aria-activedescendant`.
pub fn element_id(server: ServerId, index: Index) -> String {
    format!("entry-{server}-{index}")
}

/// Returns the log entry that `element` belongs to.
fn entry_at(element: Option<Element>) -> Option<(ServerId, Index)> {
    let entry = element?.closest("[data-index]").ok()??;
    let row = entry.closest("[data-log]").ok()??.get_attribute("data-log")?;
    let server = row.strip_prefix('S')?.parse().ok().and_then(ServerId::new)?;
    Some((server, Index(entry.get_attribute("data-index")?.parse().ok()?)))
}

pub fn jump_field(on_jump: Callback<u64>) -> Html {
    let field = NodeRef::default();
    let field_ref = field.clone();
    let jump = Callback::from(move |()| {
        let field = field_ref.cast::<HtmlInputElement>();
        if let Some(index) = field.and_then(|field| field.value().trim().parse().ok()) {
            on_jump.emit(index);
        }
    });
    html! {
        <input class="log-jump" ref={field} type="text" inputmode="numeric" autocomplete="off" aria-label={text::JUMP}
            title={text::JUMP} placeholder={text::JUMP_HINT} onkeydown={on_enter(&jump)} />
    }
}
