//! The inspector of a log entry: its command, when it was committed, and which servers store it.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{close_button, icon_button, server_button};
use raftglass_raft::{Index, ServerId};
use raftglass_sim::Milestone;
use raftglass_text::{self as text, Label};
use raftglass_view::common::quorum::EntryPresence;
use raftglass_view::common::views::term_colour;
use raftglass_view::panels::details::EntryDetail;
use yew::{Callback, Html, classes, html};

const LEFT_ARROW: &str = "M12.5 3.5 14 5l-5 5 5 5-1.5 1.5L6 10z";
const RIGHT_ARROW: &str = "M7.5 3.5 6 5l5 5-5 5 1.5 1.5L14 10z";

pub fn view(detail: &EntryDetail, on: &Callback<Msg>) -> Html {
    let quorum = &detail.quorum;
    let (server, index) = (quorum.server, quorum.entry.index);
    let not_committed =
        if quorum.superseded_at.is_some() { text::NEVER_COMMITTED } else { text::NOT_COMMITTED };
    let committed = detail.is_committed();
    let select_entry = |index: Index| Msg::Select(Selection::Entry(server, index));
    html! {
        <>
            <header>
                <h2>{ text::entry_heading(index) }</h2>
                <p class={format!("badge leader term-{}", term_colour(quorum.entry.term))}>
                    { text::term_badge(quorum.entry.term) }
                </p>
                { close_button(on, Msg::Select(Selection::Nothing)) }
            </header>
            <p class="entry-whole"><code>{ &detail.command }</code></p>
            <div class="entry-steps">
                if index > Index(1) {
                    { icon_button("quiet bare", text::ENTRY_BEFORE, LEFT_ARROW, None, on, select_entry(index.previous())) }
                }
                <span>{ text::entry_of(server) }</span>
                if index < detail.last {
                    { icon_button("quiet bare", text::NEXT_ENTRY, RIGHT_ARROW, None, on, select_entry(index.next())) }
                }
            </div>
            <p class={classes!("entry-quorum", committed.then_some("committed"))} role="status">
                { detail.summary() }
            </p>
            if detail.is_forgotten() {
                <p class="hint">{ text::FORGOTTEN }</p>
            }
            <dl class="entry-milestones">
                { milestone(text::PROPOSED, detail.proposed, text::NOT_PROPOSED, None, on) }
                { milestone(text::FIRST_COMMITTED, detail.committed, not_committed, detail.proposed, on) }
            </dl>
            if detail.conflicts {
                <p class="entry-conflicts">{ text::CONFLICTS }</p>
            }
            if let Some(request) = &detail.request {
                <p class="entry-request">{ request }</p>
            }
            { replica_list(text::ENTRY_HOLDERS, [EntryPresence::OnDisk, EntryPresence::InMemory], detail, on) }
            { replica_list(text::ENTRY_NON_HOLDERS, [EntryPresence::Another, EntryPresence::Nothing], detail, on) }
        </>
    }
}

/// Renders the servers on which the entry has one of `presences` under a heading, or nothing if there are none.
fn replica_list(
    heading: Label,
    presences: [EntryPresence; 2],
    detail: &EntryDetail,
    on: &Callback<Msg>,
) -> Html {
    let rows: Vec<Html> = detail
        .rows()
        .filter(|(_, presence, _)| presences.contains(presence))
        .map(|(server, presence, knows_committed)| replica_row(server, presence, knows_committed, on))
        .collect();
    html! {
        if !rows.is_empty() {
            <h3>{ heading }</h3>
            <ul class="entry-holders">{ for rows }</ul>
        }
    }
}

/// Renders which server proposed or committed the entry, when, and how long after `since`. Shows
/// `placeholder` if that has not happened (`reached` is `None`).
fn milestone(
    name: Label,
    reached: Option<Milestone>,
    placeholder: Label,
    since: Option<Milestone>,
    on: &Callback<Msg>,
) -> Html {
    let describe = |Milestone { at, by }: Milestone| {
        html! {
            <>
                { server_button(by, on) }
                <span>{ text::at_moment(at.0) }</span>
                if let Some(since) = since {
                    <span class="took">{ text::took(at.since(since.at).0) }</span>
                }
            </>
        }
    };
    html! {
        <div>
            <dt>{ name }</dt>
            <dd>{ reached.map_or_else(|| html! { placeholder.as_str() }, describe) }</dd>
        </div>
    }
}

/// Renders whether and how `server` stores the entry, and whether it has marked the entry as committed.
fn replica_row(server: ServerId, presence: EntryPresence, knows_committed: bool, on: &Callback<Msg>) -> Html {
    let (class, label) = match presence {
        EntryPresence::OnDisk => ("on-disk", text::LEGEND_ON_DISK),
        EntryPresence::InMemory => ("in-memory", text::IN_MEMORY),
        EntryPresence::Another => ("another", text::HAS_ANOTHER),
        EntryPresence::Nothing => ("nothing", text::HAS_NOTHING),
    };
    html! {
        <li class={class}>
            { server_button(server, on) }
            <span>{ label }</span>
            if knows_committed {
                <span class="knows">{ text::KNOWS_COMMITTED }</span>
            }
        </li>
    }
}
