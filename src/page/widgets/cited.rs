//! References to the paper, as links to its pages.

use raftglass_view::kit::paper::references;
use yew::{Html, html};

/// A reference such as `§5.2`; nothing for an empty one.
pub fn cited(reference: &str) -> Html {
    let parts = references(reference).map(|(text, address)| match address {
        Some(address) => html! { <a href={address} target="_blank" rel="noreferrer">{ text }</a> },
        None => text.into(),
    });
    html! { <span class="section">{ for parts }</span> }
}
