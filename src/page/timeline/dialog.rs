//! The branches dialog: jumps to notable events of each kind, zoom buttons, the tree of branches, and their
//! comparison.

use super::comparison::{self, BranchComparison};
use super::strip::legend_icon;
use super::{Timeline, labels};
use crate::page::common::chunks::fetched_with;
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::site_file;
use crate::page::common::message::Msg;
use crate::page::common::message::notice::Notice;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::{Button, close_button};
use crate::page::common::widgets::dialog;
use crate::page::common::widgets::memoized_component::{on_click, on_event};
use raftglass_sim::{Branch, BranchId, Micros, Place};
use raftglass_text::{self, Label, timeline as text};
use raftglass_view::timeline::{BranchNode, TimelineKind, TreeLine, beside, tree};
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::{AttrValue, Callback, Html, KeyboardEvent, MouseEvent, NodeRef, TargetCast as _, html};

type Draw = fn(&BranchesDialog, &BranchComparison, NodeRef, &Callback<Msg>) -> Html;

fetched_with!(dialogs, fetch_view() -> Draw { draw });

thread_local! {
    /// The dialog's view, once its chunk is loaded.
    static VIEW: Cell<Option<Draw>> = const { Cell::new(None) };
}

#[derive(Default)]
pub struct BranchesDialog {
    /// For each kind of timeline marker (election, crash, …): the count, whether there is one before the
    /// playhead, and whether there is one after it.
    kinds: Vec<(TimelineKind, usize, bool, bool)>,
    zoomed: bool,
    branches: Vec<BranchRow>,
    pub renaming: Option<BranchId>,
    pub deleting: Option<BranchId>,
    /// The input of the branch that is being renamed.
    field: NodeRef,
}

struct BranchRow {
    id: BranchId,
    name: AttrValue,
    depth: usize,
    /// Text that names the branch's origin and its end time.
    description: String,
    /// Label that states whether the branch is active and saved.
    status: Label,
    active: bool,
    viewed: bool,
}

impl Timeline {
    pub(super) fn set_dialog_open(&mut self, run: &mut RunState, open: bool) {
        if open && VIEW.get().is_none() {
            return spawn_local(load_and_open(run.on.clone()));
        }
        self.dialog = open.then(BranchesDialog::default);
        if open {
            self.begin_comparison(run);
        } else {
            dialog::close();
            self.comparison = BranchComparison::default();
        }
    }

    pub(super) fn rename(&mut self, branch: BranchId, name: &str) {
        if let Some(travel) = self.access.travel_mut() {
            travel.rename(branch, name.trim());
        }
        self.edit_dialog(|dialog| dialog.renaming = None);
        // The comparison's sentences name the branches.
        self.compare_after(self.comparison.offset);
    }

    pub(super) fn edit_dialog(&mut self, change: impl FnOnce(&mut BranchesDialog)) {
        if let Some(dialog) = &mut self.dialog {
            change(dialog);
        }
    }

    pub(super) fn delete(&mut self, run: &mut RunState, branch: BranchId) {
        if let Some(travel) = self.access.travel_mut() {
            travel.delete(run.session, branch);
        }
        // Its button may lead to the deleted branch.
        self.notice = None;
        self.edit_dialog(|dialog| dialog.deleting = None);
        self.branches_changed(run, None);
        self.begin_comparison(run);
    }

    pub(super) fn update_dialog(&mut self, run: &mut RunState) {
        if self.dialog.is_none() {
            return;
        }
        let position = Place::of(run.session.world());
        let kinds = TimelineKind::ALL.into_iter().map(|kind| {
            let marks = self.marks(kind);
            let count = marks.iter().map(|mark| mark.count as usize).sum();
            (kind, count, beside(marks, position, false).is_some(), beside(marks, position, true).is_some())
        });
        let kinds = kinds.filter(|(_, count, ..)| *count > 0).collect();
        let (branches, zoomed) = (self.branch_rows(run), self.zoom.is_some());
        self.edit_dialog(|dialog| (dialog.kinds, dialog.branches, dialog.zoomed) = (kinds, branches, zoomed));
    }

    fn branch_rows(&self, run: &RunState) -> Vec<BranchRow> {
        let Some(travel) = self.access.travel() else { return Vec::new() };
        let history = travel.history();
        let to_node =
            |branch: &Branch| BranchNode { id: branch.id(), parent: branch.parent().map(|(id, _)| id) };
        let nodes: Vec<BranchNode> = history.branches().map(to_node).collect();
        let to_row = |to_row: TreeLine| {
            let branch = history.branch(to_row.id)?;
            let end = travel.head(run.session, to_row.id).map_or(Micros::ZERO, |head| head.now());
            let origin = branch.parent().filter(|(parent, _)| history.branch(*parent).is_some());
            let parent = origin.map(|(parent, _)| labels::branch_name(travel, parent));
            let active = to_row.id == travel.active();
            Some(BranchRow {
                id: to_row.id,
                name: labels::branch_name(travel, to_row.id).into(),
                depth: to_row.depth,
                description: text::leaves(
                    parent.as_deref(),
                    origin.map_or(Micros::ZERO, |(_, node_ref)| node_ref.at),
                    end,
                ),
                status: match (active, travel.is_saved(run.session, to_row.id)) {
                    (true, true) => text::ACTIVE,
                    (true, false) => text::ACTIVE_UNSAVED,
                    (false, true) => text::SAVED_BRANCH,
                    (false, false) => text::IN_MEMORY_BRANCH,
                },
                active,
                viewed: to_row.id == travel.viewed(),
            })
        };
        tree(&nodes).into_iter().filter_map(to_row).collect()
    }
}

async fn load_and_open(on: Callback<Msg>) {
    VIEW.set(fetch_view().await.ok());
    if VIEW.get().is_some() {
        on.emit(TimelineMsg::BranchesDialog(true).into());
    } else {
        site_file::report_failure();
        on.emit(Msg::Notice(Notice::NotFetched));
    }
}

pub fn view(
    dialog: &BranchesDialog,
    comparison: &BranchComparison,
    node_ref: NodeRef,
    on: &Callback<Msg>,
) -> Html {
    VIEW.get().map(|draw| draw(dialog, comparison, node_ref, on)).unwrap_or_default()
}

fn draw(
    dialog: &BranchesDialog,
    comparison: &BranchComparison,
    node_ref: NodeRef,
    on: &Callback<Msg>,
) -> Html {
    html! {
        <dialog class="dialog tl-dialog" aria-labelledby="places-title" tabindex="-1" ref={node_ref}
            onclose={dialog::on_close(on, || TimelineMsg::BranchesDialog(false).into())}>
            <header>
                <h2 id="places-title">{ text::BRANCHES_TITLE }</h2>
                { close_button(on, TimelineMsg::BranchesDialog(false).into()) }
            </header>
            <section aria-label={text::JUMP}>
                <h3>{ text::JUMP }</h3>
                <ul class="tl-jumps">{ for dialog.kinds.iter().map(|kind| jump_row(kind, on)) }</ul>
                <div class="tl-zoom" role="group" aria-label={text::SHOWN_PART}>
                    { Button::new(text::ZOOM_IN, TimelineMsg::Zoom { percent: 50, x: None }.into()).view(on) }
                    { Button { enabled: dialog.zoomed, ..Button::new(text::ZOOM_OUT, TimelineMsg::Zoom { percent: 200, x: None }.into()) }.view(on) }
                    { Button { enabled: dialog.zoomed, ..Button::new(text::ZOOM_ALL, TimelineMsg::ZoomAll.into()) }.view(on) }
                </div>
            </section>
            <section aria-label={text::BRANCH_TREE}>
                <h3>{ text::BRANCH_TREE }</h3>
                <p class="hint">{ text::BRANCHES_ABOUT }</p>
                <ul class="tl-tree">{ for dialog.branches.iter().map(|line| branch_item(line, dialog, on)) }</ul>
            </section>
            if dialog.branches.len() > 1 {
                { comparison::view(comparison, dialog.branches.iter().map(|line| (line.id, line.name.clone())).collect(), on) }
            }
        </dialog>
    }
}

fn jump_row((kind, count, before, after): &(TimelineKind, usize, bool, bool), on: &Callback<Msg>) -> Html {
    let button = |forward: bool, label: Label, enabled: bool| {
        let msg = TimelineMsg::Jump { kind: Some(*kind), forward }.into();
        Button { name: text::go_to(*kind, forward).into(), class: "bare", enabled, ..Button::new(label, msg) }
            .view(on)
    };
    html! {
        <li key={*kind as usize}>
            { legend_icon(*kind) }
            <span>{ text::mark_kinds(*kind) }</span>
            <span class="hint">{ raftglass_text::grouped(*count as u64) }</span>
            { button(false, text::MARK_BEFORE, *before) }
            { button(true, text::MARK_AFTER, *after) }
        </li>
    }
}

fn branch_item(line: &BranchRow, dialog: &BranchesDialog, on: &Callback<Msg>) -> Html {
    let class = if line.viewed { "tl-line-of viewed" } else { "tl-line-of" };
    let actions = if dialog.renaming == Some(line.id) {
        name_field(line, dialog, on)
    } else if dialog.deleting == Some(line.id) {
        confirm_delete(line, on)
    } else {
        buttons(line, on)
    };
    html! {
        <li key={line.id.0} class={format!("{class} depth-{}", line.depth.min(6))} aria-current={line.viewed.then_some("true")}>
            <div key="about" class="tl-about">
                <strong>{ line.name.clone() }</strong>
                <span class="hint">{ &line.description }</span>
                <span class="tl-standing">{ line.status }</span>
            </div>
            { actions }
        </li>
    }
}

fn buttons(line: &BranchRow, on: &Callback<Msg>) -> Html {
    let button = |label: Label, enabled: bool, msg: TimelineMsg| {
        let name = text::branch_button(label, &line.name).into();
        Button { name, enabled, ..Button::new(label, msg.into()) }.view(on)
    };
    html! {
        <div key="buttons" class="tl-actions">
            { button(text::OPEN_BRANCH, !line.active || !line.viewed, TimelineMsg::Activate(line.id)) }
            { button(text::RENAME, true, TimelineMsg::Rename(Some(line.id))) }
            { button(text::DELETE, !line.active, TimelineMsg::Delete(Some(line.id))) }
        </div>
    }
}

fn name_field(line: &BranchRow, dialog: &BranchesDialog, on: &Callback<Msg>) -> Html {
    let (id, field) = (line.id, dialog.field.clone());
    let on_key = on_event(on, move |event: KeyboardEvent| {
        match KeyPress::without_control(&event).filter(|press| !press.repeat)?.key.as_str() {
            "Enter" => Some(TimelineMsg::SaveName(id, event.target_dyn_into::<HtmlInputElement>()?.value())),
            "Escape" => {
                // Cancels the renaming, and keeps the dialog open.
                event.prevent_default();
                Some(TimelineMsg::Rename(None))
            }
            _ => None,
        }
    });
    let on_save = on_event(on, move |_: MouseEvent| {
        Some(TimelineMsg::SaveName(id, field.cast::<HtmlInputElement>()?.value()))
    });
    html! {
        <div key="name" class="tl-actions">
            <input type="text" maxlength="40" ref={dialog.field.clone()} ~defaultValue={line.name.to_string()} aria-label={text::BRANCH_NAME} onkeydown={on_key} />
            <button type="button" class="main" onclick={on_save}>{ text::SAVE_NAME }</button>
            <button type="button" onclick={on_click(on, TimelineMsg::Rename(None).into())}>{ raftglass_text::CANCEL }</button>
        </div>
    }
}

fn confirm_delete(line: &BranchRow, on: &Callback<Msg>) -> Html {
    html! {
        <div key="question" class="tl-actions" role="alert">
            <span>{ text::delete_branch(&line.name) }</span>
            <button type="button" class="main" aria-label={text::branch_button(text::DELETE, &line.name)}
                onclick={on_click(on, TimelineMsg::ConfirmDelete(line.id).into())}>{ text::DELETE }</button>
            <button type="button" onclick={on_click(on, TimelineMsg::Delete(None).into())}>{ text::KEEP }</button>
        </div>
    }
}
