//! The layout of *Write Raft*: the editor on one side, and tabs with the tests and the reference on the other.

use super::editor::Mark;
use super::reference::Reference;
use super::source::Source;
use super::source_events::SourceMsg;
use super::tests_panel::TestsPanel;
use super::{Props, back_button, editor, source_controls, source_events, versions};
use crate::page::common::dom::query;
use crate::page::common::languages;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::part;
use gloo_events::EventListener;
use raftglass_text::write_raft::{self, workbench as labels};
use raftglass_text::{self as text, Label};
use raftglass_view::learn::progress::LabPart;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::{AttrValue, Callback, Component, Context, Html, InputEvent, NodeRef, html};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    /// The editor. It is a tab only in a narrow window; a wide one shows it beside the tests.
    Program,
    Tests,
    Figure2,
    Protocol,
    Versions,
}

impl Tab {
    const ALL: [Tab; 5] = [Tab::Program, Tab::Tests, Tab::Figure2, Tab::Protocol, Tab::Versions];

    /// Returns the name in the attribute `data-tab`, and the title.
    fn names(self) -> (&'static str, Label) {
        match self {
            Tab::Program => ("program", labels::PROGRAM),
            Tab::Tests => ("tests", text::traces::TESTS),
            Tab::Figure2 => ("figure", labels::FIGURE_2),
            Tab::Protocol => ("protocol", labels::PROTOCOL),
            Tab::Versions => ("versions", labels::VERSIONS),
        }
    }
}

pub enum WorkbenchMsg {
    Source(SourceMsg),
    ShowTab(Tab),
    /// Marks a place in the editor, or removes the mark.
    Mark(Option<Mark>),
}

pub struct Workbench {
    source: Rc<RefCell<Source>>,
    on_input: Callback<InputEvent>,
    on_source: Callback<SourceMsg>,
    on_mark: Callback<Option<Mark>>,
    on_run: Callback<()>,
    on_passed: Callback<(LabPart, AttrValue)>,
    /// The tab beside the editor; never `Tab::Program`.
    side: Tab,
    /// Whether a narrow window shows the editor instead of `side`.
    editor_in_front: bool,
    mark: Option<Mark>,
    root: NodeRef,
    /// Whether the page was shown at the last render.
    was_shown: bool,
    listeners: Vec<EventListener>,
}

impl Component for Workbench {
    type Message = WorkbenchMsg;
    type Properties = Props;

    fn create(ctx: &Context<Workbench>) -> Workbench {
        editor::load_script();
        let on_source = ctx.link().callback(WorkbenchMsg::Source);
        let source = Rc::new(RefCell::new(Source::open(&on_source)));
        let (edited, on) = (source.clone(), on_source.clone());
        // Save within the event: on a busy page, a message can wait until after a reload or a crash.
        let on_input = Callback::from(move |_| {
            // The source is borrowed while it sets the field itself.
            if let Ok(mut source) = edited.try_borrow_mut() {
                source.update(SourceMsg::Typed, &on);
                on.emit(SourceMsg::Typed);
            }
        });
        Workbench {
            source,
            on_input,
            on_passed: on_source.reform(|(part, program)| SourceMsg::Passed(part, program)),
            on_source,
            on_mark: ctx.link().callback(WorkbenchMsg::Mark),
            on_run: ctx.link().callback(|()| WorkbenchMsg::ShowTab(Tab::Tests)),
            side: Tab::Tests,
            editor_in_front: true,
            mark: None,
            root: NodeRef::default(),
            was_shown: false,
            listeners: Vec::new(),
        }
    }

    fn update(&mut self, _: &Context<Workbench>, msg: WorkbenchMsg) -> bool {
        match msg {
            WorkbenchMsg::Source(msg) => {
                self.editor_in_front |= matches!(msg, SourceMsg::Restore(_));
                self.source.borrow_mut().update(msg, &self.on_source);
            }
            WorkbenchMsg::ShowTab(Tab::Program) => self.editor_in_front = true,
            WorkbenchMsg::ShowTab(tab) => (self.side, self.editor_in_front) = (tab, false),
            WorkbenchMsg::Mark(mark) if mark == self.mark => return false,
            WorkbenchMsg::Mark(mark) => self.mark = mark,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Workbench>, first: bool) {
        let Some(root) = self.root.cast::<HtmlElement>() else { return };
        if first {
            self.source.borrow_mut().update_field();
            self.listeners = source_events::listen(&root, &self.on_source);
        }
        let shown = ctx.props().shown;
        if std::mem::replace(&mut self.was_shown, shown) != shown && shown {
            // The user may have freed storage by deleting runs.
            self.on_source.emit(SourceMsg::Sync);
            // A frame must not take the focus from its host page.
            if !ctx.props().standalone {
                root.focus().ok();
            }
        }
        let title = if shown {
            format!("{} – {}", write_raft::WRITE_RAFT, text::NAME)
        } else {
            text::NAME.to_string()
        };
        if let Some(document) = query::document().filter(|page| page.title() != title) {
            document.set_title(&title);
        }
    }

    fn view(&self, ctx: &Context<Workbench>) -> Html {
        let Props { shown, standalone, dark, language, notices, on } = ctx.props();
        let source = self.source.borrow();
        let program = source.program.text().to_string();
        let versions = match self.side {
            Tab::Versions => versions::view(&source, &self.on_source),
            _ => Html::default(),
        };
        html! {
            <main ref={self.root.clone()} class="workbench" tabindex="-1" hidden={!shown} aria-labelledby="workbench-title"
                data-front={if self.editor_in_front { "program" } else { "side" }}>
                <header>
                    if !standalone {
                        { back_button(on) }
                    }
                    <h1 id="workbench-title">{ write_raft::WRITE_RAFT }</h1>
                    if !standalone {
                        { icon_button("quiet bare", text::learn::lessons::LEARN, icons::LEARN, None, on, Msg::Dialog(Some(Dialog::Learn))) }
                    }
                    { languages::menu(on) }
                    { icon_button("quiet bare", text::theme(*dark), icons::THEME, None, on, Msg::Theme(None)) }
                </header>
                <div class="workbench-notices">
                    { source_controls::notices(&source, &self.on_source) }
                    { notices.clone() }
                </div>
                <nav class="tabs" aria-label={write_raft::WRITE_RAFT}>{ for Tab::ALL.map(|tab| self.tab_button(ctx, tab)) }</nav>
                <div class="workbench-program">
                    { source_controls::toolbar(&source, &self.on_source) }
                    { editor::view(&source.field, self.mark.as_ref(), self.on_input.clone()) }
                </div>
                { self.pane(Tab::Tests, html! {
                    <>
                        <h2 class="unseen">{ text::traces::TESTS }</h2>
                        <TestsPanel {program} language={*language} on_mark={&self.on_mark} on_run={&self.on_run}
                            on_passed={&self.on_passed} />
                    </>
                }) }
                { self.pane(Tab::Figure2, part(Reference::Figure2)) }
                { self.pane(Tab::Protocol, part(Reference::Protocol)) }
                { self.pane(Tab::Versions, versions) }
            </main>
        }
    }
}

impl Workbench {
    /// Renders a tab's button. The tab beside the editor has a second one for narrow windows, where it is not
    /// pressed while the editor is in front; the style sheet shows one of the two.
    fn tab_button(&self, ctx: &Context<Workbench>, tab: Tab) -> Html {
        let (name, title) = tab.names();
        let button = |width: &'static str, pressed: bool| {
            html! {
                <button type="button" class={format!("tab {width}")} data-tab={name} aria-pressed={if pressed { "true" } else { "false" }}
                    onclick={ctx.link().callback(move |_| WorkbenchMsg::ShowTab(tab))}>{ title }</button>
            }
        };
        let in_front = if self.editor_in_front { Tab::Program } else { self.side };
        html! {
            <>
                if tab != Tab::Program {
                    { button("if-wide", tab == self.side) }
                }
                { button("if-narrow", tab == in_front) }
            </>
        }
    }

    /// Renders a tab's content. It stays mounted, so that it keeps its state and scroll position.
    fn pane(&self, tab: Tab, content: Html) -> Html {
        let (name, title) = tab.names();
        html! {
            <section class="workbench-pane" data-tab={name} aria-label={title} hidden={tab != self.side}
                tabindex={matches!(tab, Tab::Figure2 | Tab::Protocol).then_some("0")}>{ content }</section>
        }
    }
}
