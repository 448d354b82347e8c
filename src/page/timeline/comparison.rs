//! Compares two branches side by side, at their first difference and a little later.

use super::{Timeline, labels};
use crate::page::common::message::Msg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::{on_click, on_event};
use raftglass_run::travel::Difference;
use raftglass_sim::{BranchId, Compared, Comparison, Micros, Placed, ReplayEnd, World};
use raftglass_text::{self, Label, timeline as text};
use raftglass_view::common::views::term_colour;
use raftglass_view::timeline::{Column, ComparedEntry, Row, rows};
use web_sys::HtmlSelectElement;
use yew::{AttrValue, Callback, Event, Html, TargetCast as _, html};

#[derive(Default)]
pub struct BranchComparison {
    branches: Option<[BranchId; 2]>,
    /// The search for their first difference, while it runs.
    pub(super) search: Option<Comparison>,
    compared: Option<Compared>,
    /// Virtual time after the first difference at which the two branches are shown.
    pub(super) offset: Micros,
    differences: Option<Differences>,
}

struct Differences {
    sentences: Vec<String>,
    /// Description of the first difference between the servers of the two branches.
    first: String,
    at: [Micros; 2],
    rows: Vec<Row>,
}

/// The selectable offsets after two branches' first difference at which they are compared, in milliseconds of
/// virtual time.
const OFFSETS_MS: [u64; 4] = [0, 20, 100, 500];

/// Number of events compared in one slice of background work.
const EVENTS_PER_SLICE: u64 = 1_000;

impl Timeline {
    /// Starts comparing the same branches as before, or else the viewed one and its parent.
    pub(super) fn begin_comparison(&mut self, run: &mut RunState) {
        let Some(travel) = self.access.travel_mut() else { return };
        let (history, viewed) = (travel.history(), travel.viewed());
        let exists = |branch: &BranchId| history.branch(*branch).is_some();
        let parent = history.branch(viewed).and_then(|branch| Some(branch.parent()?.0)).filter(exists);
        let other = || history.branches().map(|branch| branch.id()).filter(|id| *id != viewed).last();
        let previous = self.comparison.branches.filter(|branches| branches.iter().all(exists));
        let branches = previous.or_else(|| Some([parent.or_else(other)?, viewed]));
        self.comparison = BranchComparison { branches, ..BranchComparison::default() };
        if let Some([one, other]) = branches {
            self.comparison.search = travel.compare(run.session, one, other);
        }
    }

    pub(super) fn set_compared_branch(&mut self, run: &mut RunState, side: usize, branch: BranchId) {
        if let Some(slot) = self.comparison.branches.as_mut().and_then(|branches| branches.get_mut(side)) {
            *slot = branch;
        }
        self.begin_comparison(run);
    }

    pub(super) fn advance_comparison(&mut self) {
        let Some(comparison) = &mut self.comparison.search else { return };
        match comparison.advance(EVENTS_PER_SLICE) {
            Ok(None) => {}
            Ok(Some(compared)) => {
                self.comparison.search = None;
                self.comparison.compared = Some(compared);
                self.compare_after(Micros::ZERO);
            }
            // Not expected: the branches of a history can always be replayed.
            Err(_) => self.comparison.search = None,
        }
    }

    /// Compares both branches at `offset` after their first difference.
    pub(super) fn compare_after(&mut self, offset: Micros) {
        let (Some(travel), Some(branches), Some(compared)) =
            (self.access.travel(), self.comparison.branches, &self.comparison.compared)
        else {
            return;
        };
        let from = compared.worlds.each_ref().map(World::now);
        let until = ReplayEnd::Time(from[0].min(from[1]).plus(offset));
        let world = |side: usize| match offset {
            Micros::ZERO => compared.worlds.get(side).cloned(),
            _ => travel.world_at(*branches.get(side)?, until),
        };
        let (Some(one), Some(other)) = (world(0), world(1)) else { return };
        let rows = rows(&one, &other);
        let names = branches.map(|branch| labels::branch_name(travel, branch));
        let sentences = match compared.done {
            None => vec![text::NO_DIFFERENCE.to_string()],
            Some(place) => {
                let diverging_action = |side: usize| {
                    let record = travel.history().branch(*branches.get(side)?)?.record();
                    let other = travel.history().branch(*branches.get(1 - side)?)?.record();
                    let number = record.actions().first_difference(other.actions())?;
                    let Placed { at, action, .. } = record.actions().get(number)?;
                    Some((text::action_name(action), Some(*at).filter(|at| *at > place.at)))
                };
                vec![
                    text::same_until(place.at),
                    text::then_in(&names[0], diverging_action(0)),
                    text::then_in(&names[1], diverging_action(1)),
                ]
            }
        };
        let first = labels::first_difference(&rows).unwrap_or_else(|| text::SERVERS_ALIKE.to_string());
        self.comparison.offset = offset;
        self.comparison.differences =
            Some(Differences { sentences, first, at: [one.now(), other.now()], rows });
    }
}

pub fn view(comparison: &BranchComparison, branches: Vec<(BranchId, AttrValue)>, on: &Callback<Msg>) -> Html {
    let Some(sides) = comparison.branches else { return Html::default() };
    html! {
        <section class="tl-beside" aria-label={text::COMPARE}>
            <h3>{ text::COMPARE }</h3>
            // The key replaces the menus after a deletion. An option that the user has chosen ignores `selected`.
            <div key={branches.len()} class="tl-sides">
                { branch_select(0, sides[0], text::ONE_SIDE, &branches, on) }
                { branch_select(1, sides[1], text::OTHER_SIDE, &branches, on) }
            </div>
            { comparison.differences.as_ref().map_or_else(|| html! { <p class="hint" role="status">{ text::COMPARING }</p> }, |differences| differences_view(differences, comparison.offset, on)) }
        </section>
    }
}

fn branch_select(
    side: usize,
    selected: BranchId,
    name: Label,
    branches: &[(BranchId, AttrValue)],
    on: &Callback<Msg>,
) -> Html {
    let on_change = on_event(on, move |event: Event| {
        let number = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok()?;
        Some(TimelineMsg::CompareBranch(side, BranchId(number)))
    });
    html! {
        <select aria-label={name} onchange={on_change}>
            { for branches.iter().map(|(id, name)| html! {
                <option value={id.0.to_string()} selected={*id == selected}>{ name.clone() }</option>
            }) }
        </select>
    }
}

fn differences_view(differences: &Differences, offset: Micros, on: &Callback<Msg>) -> Html {
    let step = |millis: u64| {
        let time = Micros::from_millis(millis);
        html! {
            <button type="button" class="quiet" aria-pressed={if time == offset { "true" } else { "false" }}
                onclick={on_click(on, TimelineMsg::CompareAfter(time).into())}>{ text::later_by(time) }</button>
        }
    };
    html! {
        <>
            <p>{ differences.sentences.join(" ") }</p>
            <p class="tl-first" role="status">{ &differences.first }</p>
            <div class="tl-later" role="group" aria-label={text::LATER}>{ for OFFSETS_MS.into_iter().map(step) }</div>
            <table class="tl-compare">
                <thead><tr>
                    <th scope="col">{ text::SERVER }</th>
                    { for differences.at.iter().map(|at| html! { <th scope="col">{ raftglass_text::seconds(at.0) }</th> }) }
                </tr></thead>
                <tbody>{ for differences.rows.iter().map(row) }</tbody>
            </table>
        </>
    }
}

fn row(row: &Row) -> Html {
    let class = (!row.differs.is_empty()).then_some("tl-differs");
    html! {
        <tr {class}>
            <th scope="row">{ row.server.to_string() }</th>
            { for row.sides.iter().map(|side| html! { <td>{ column(side, &row.differs) }</td> }) }
        </tr>
    }
}

fn column(column: &Column, differs: &[Difference]) -> Html {
    let view = &column.view;
    let highlight = |matches_field: fn(&Difference) -> bool, content: Html| {
        if differs.iter().any(matches_field) {
            html! { <mark>{ content }</mark> }
        } else {
            content
        }
    };
    let badge = format!("badge {} term-{}", view.class(), term_colour(view.term));
    let role = html! { <span class={badge}>{ view.role() }</span> };
    let entry = |(position, ComparedEntry { id, command }): (usize, &ComparedEntry)| {
        let committed = if id.index <= view.commit_index { " committed" } else { "" };
        let precedes_gap =
            column.entries.get(position + 1).is_some_and(|next| next.id.index != id.index.next());
        html! {
            <>
                <span class={format!("tl-entry term-{}{committed}", term_colour(id.term))}>
                    { text::entry(*id) }
                    if let Some(command) = command { {" "}{ command } }
                </span>
                if precedes_gap { <span>{ "…" }</span> }
            </>
        }
    };
    let log = if column.entries.is_empty() {
        html! { <span class="hint">{ raftglass_text::EMPTY }</span> }
    } else {
        html! { <span class="tl-log">{ for column.entries.iter().enumerate().map(entry) }</span> }
    };
    html! {
        <div class="tl-column">
            { highlight(|differs| matches!(differs, Difference::Runs(..) | Difference::Role(..)), role) }
            { highlight(|differs| matches!(differs, Difference::Term(..)), html! { <span>{ text::term(view.term) }</span> }) }
            { highlight(|differs| matches!(differs, Difference::CommitIndex(..)), html! { <span>{ text::commit(view.commit_index) }</span> }) }
            { highlight(|differs| matches!(differs, Difference::Log { .. }), log) }
        </div>
    }
}
