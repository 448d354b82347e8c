//! The headers of the logs: the heading, and each row's name, term and vote.

use super::Props;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::memoized_component::on_click;
use crate::page::common::widgets::shapes::shapes;
use raftglass_text::{self as text, stage::disk};
use raftglass_view::common::shape::Shape;
use raftglass_view::common::views::{ServerView, term_colour};
use raftglass_view::stage::server_shape::CYLINDER;
use yew::{Html, html};

/// Renders the heading with `field` at its end, and the column of names. A trace does not show the disks.
pub fn view(props: &Props, field: Option<Html>) -> Html {
    let has_disks = props.servers.iter().all(|view| view.disk.is_some());
    let has_unsaved = props.logs.iter().any(|log| !log.unsaved().is_empty())
        || props.servers.iter().any(|view| view.disk.is_some_and(|disk| !disk.has_vote));
    // A healthy disk saves so quickly that the key would blink.
    let has_lagging_disk = props.servers.iter().any(|view| view.disk.is_some_and(|disk| disk.lags()));
    let has_key = has_lagging_disk || has_unsaved && props.is_paused;
    let detail = match &props.quorum {
        Some(quorum) => span(
            "log-count",
            &text::stage::service::with_colon(&quorum.entry.index.to_string(), &quorum.short_summary()),
        ),
        None if props.survives_reload => span("", &disk::SURVIVES_RELOAD),
        None => span("", &disk::SURVIVES),
    };
    let heading = if has_disks { disk::ON_DISK } else { text::LOGS };
    html! {
        <>
            <div class="heading">
                if has_disks {
                    <svg viewBox="-11 -12 22 24" aria-hidden="true">{ shapes(&[Shape::path("disk", CYLINDER)]) }</svg>
                }
                <b>{ heading }</b>
                { has_disks.then_some(detail) }
                { has_key.then(|| span("unsaved-key", &disk::UNSAVED)) }
                { field }
            </div>
            <div class="log-names">
                <div class="log-head" data-heading={heading} aria-hidden="true">
                    if has_disks {
                        { span("disk-term", &disk::TERM) }{ span("disk-vote", &disk::VOTE) }
                    }
                </div>
                { for props.servers.iter().map(|view| row_header(view, props)) }
            </div>
        </>
    }
}

fn row_header(view: &ServerView, Props { selected, names, on, marks_unsaved, .. }: &Props) -> Html {
    let selected = if *selected == Some(view.id) { " selected" } else { "" };
    let faults = view.disk.map(|disk| disk::list(&disk.faults())).filter(|faults| !faults.is_empty());
    let faulty = if faults.is_some() { " faulty" } else { "" };
    let class = format!("log-name {} term-{}{selected}{faulty}", view.class(), term_colour(view.term));
    let is_marked = *marks_unsaved || faults.is_some();
    let (selection, name) = match view.disk {
        Some(_) => (Selection::Disk(view.id), disk::title(view.id)),
        None => (Selection::Server(view.id), text::inspect(view.id)),
    };
    html! {
        <div {class} title={faults.clone()} onclick={on_click(on, Msg::Select(selection))}>
            <button type="button" tabindex="-1" aria-label={names.substitute(name)}>
                { names.substitute(view.id.to_string()) }
            </button>
            if let Some([(term, has_term), (vote, has_vote)]) = view.term_and_vote() {
                { span(if has_term || !is_marked { "disk-term" } else { "disk-term unsaved" }, &term) }
                { span(if has_vote || !is_marked { "disk-vote" } else { "disk-vote unsaved" }, &vote) }
            }
            { faults.map(|faults| span("disk-fault", &faults)) }
        </div>
    }
}

fn span(class: &'static str, text: &str) -> Html {
    html! { <span {class}>{ text }</span> }
}
