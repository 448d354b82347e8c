//! The inspector of a log entry: when it was committed, and which servers store it.

use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::server_button;
use crate::page::stage::card;
use raftglass_raft::ServerId;
use raftglass_sim::Milestone;
use raftglass_text::{self as text, Label};
use raftglass_view::common::quorum::EntryPresence;
use raftglass_view::panels::details::EntryDetail;
use yew::{Callback, Html, html};

pub fn view(detail: &EntryDetail, on: &Callback<Msg>) -> Html {
    let not_committed =
        if detail.quorum.superseded_at.is_some() { text::NEVER_COMMITTED } else { text::NOT_COMMITTED };
    html! {
        <>
            { card::entry::view(detail, on) }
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
