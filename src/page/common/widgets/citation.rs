//! References to the paper, as links to its pages.

use raftglass_view::common::paper_links::references;
use yew::{Html, html};

/// Renders a reference such as `§5.2` with links into the paper. An empty reference gives an empty `span`.
pub fn citation(reference: &str) -> Html {
    let parts = references(reference).map(|(text, url)| match url {
        Some(url) => html! { <a href={url} target="_blank" rel="noreferrer">{ text }</a> },
        None => text.into(),
    });
    html! { <span class="section">{ for parts }</span> }
}
