//! Highlights a violation's servers and log entries with CSS classes, which keeps the drawings of the cluster
//! and the logs independent of violations.

use raftglass_raft::{Index, ServerId};
use raftglass_view::panels::safety::Highlight;
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element};

/// CSS class of the server that violated a property.
const VIOLATOR_CLASS: &str = "accused";
/// CSS class of a server that conflicts with the violating server.
const WITNESS_CLASS: &str = "witness";

/// Removes the highlights of a safety violation from all servers and log entries, then sets the given one.
pub fn set(highlight: Option<Highlight>) {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
    for class in [VIOLATOR_CLASS, WITNESS_CLASS] {
        for element in select_all(&document, &format!(".{class}")) {
            element.class_list().remove_1(class).ok();
        }
    }
    let Some(highlight) = highlight else { return };
    let mark = |server: Option<ServerId>, element: Option<Element>| {
        if let Some((server, element)) = server.filter(|server| highlight.includes(*server)).zip(element) {
            element
                .class_list()
                .add_1(if server == highlight.server { VIOLATOR_CLASS } else { WITNESS_CLASS })
                .ok();
        }
    };
    for button in select_all(&document, "[data-server]") {
        mark(
            button.get_attribute("data-server").and_then(|name| parse_server_id(&name)),
            button.closest(".server").ok().flatten(),
        );
    }
    if highlight.index != Index::ZERO {
        let entry = format!("[data-index=\"{}\"]", highlight.index.0);
        for (row, number) in select_all(&document, ".log-row").into_iter().zip(1..) {
            mark(ServerId::new(number), row.query_selector(&entry).ok().flatten());
        }
    }
}

fn parse_server_id(name: &str) -> Option<ServerId> {
    ServerId::new(name.strip_prefix('S')?.parse().ok()?)
}

fn select_all(document: &Document, selector: &str) -> Vec<Element> {
    let Ok(nodes) = document.query_selector_all(selector) else { return Vec::new() };
    (0..nodes.length()).filter_map(|index| nodes.item(index)?.dyn_into().ok()).collect()
}
