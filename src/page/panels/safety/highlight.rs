//! Highlights a violation's servers and log entries with CSS classes, which keeps the drawings of the cluster
//! and the logs independent of violations.

use crate::page::common::dom::query::{find_all, root};
use crate::page::common::message::parse_server;
use raftglass_raft::{Index, ServerId};
use raftglass_view::panels::safety::Highlight;
use web_sys::Element;

/// CSS class of the server that violated a property.
const VIOLATOR_CLASS: &str = "accused";
/// CSS class of a server that conflicts with the violating server.
const WITNESS_CLASS: &str = "witness";

/// Removes the highlights of a safety violation from all servers and log entries, then sets the given one.
pub fn set(highlight: Option<Highlight>) {
    let Some(root) = root() else { return };
    for class in [VIOLATOR_CLASS, WITNESS_CLASS] {
        for element in find_all::<Element>(&root, &format!(".{class}")) {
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
    for button in find_all::<Element>(&root, "[data-server]") {
        mark(
            button.get_attribute("data-server").and_then(|name| parse_server(&name)),
            button.closest(".server").ok().flatten(),
        );
    }
    if highlight.index != Index::ZERO {
        let entry = format!("[data-index=\"{}\"]", highlight.index.0);
        for (row, number) in find_all::<Element>(&root, ".log-row").into_iter().zip(1..) {
            mark(ServerId::new(number), row.query_selector(&entry).ok().flatten());
        }
    }
}
