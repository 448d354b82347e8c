//! The script editor: a textarea with line numbers, underlined parse errors, and a list of them.

use super::draft;
use super::examples::EXAMPLES;
use crate::page::common::browser::format_date_time;
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::query;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::ScriptMsg;
use raftglass_input as typed;
use raftglass_run::program::Version;
use raftglass_script::script::{self, Script, ScriptError};
use raftglass_text::panels::scripts as text;
use raftglass_text::write_raft::workbench;
use raftglass_text::{Language, language};
use raftglass_view::learn::script_start::PlayMode;
use raftglass_view::panels::script::editor_geometry::{self, ErrorMark, Size};
use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{HtmlDocument, HtmlSelectElement, HtmlTextAreaElement};
use yew::{
    Callback, Component, Context, Event, Html, InputEvent, KeyboardEvent, NodeRef, Properties,
    TargetCast as _, html,
};

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Line on which to place the cursor (1-based).
    pub line: Option<usize>,
    /// The page's language. A change re-renders the editor.
    pub language: Language,
    pub on: Callback<Msg>,
}

pub struct Editor {
    field: NodeRef,
    text: String,
    parsed: Result<Rc<Script>, Vec<ScriptError>>,
    /// Warnings about commands without an effect.
    warnings: Vec<ScriptError>,
    /// The earlier versions, as of the last time that their list could be opened.
    versions: Vec<Version>,
    /// Whether the editor is replacing the field's text itself, which causes input events too.
    is_inserting: Rc<Cell<bool>>,
}

pub enum EditorMsg {
    /// The field has changed.
    Input,
    /// Loads the entry with this index, among the examples and then the versions.
    Load(usize),
    ListVersions,
    /// The backup has been read, which may have changed the text.
    Recovered,
    /// Selects an error or a warning by its index in the list.
    SelectError(usize),
    Run(PlayMode),
}

impl Component for Editor {
    type Message = EditorMsg;
    type Properties = Props;

    fn create(ctx: &Context<Editor>) -> Editor {
        let (text, versions) = (draft::text(), draft::versions());
        draft::recover(ctx.link().callback(|()| EditorMsg::Recovered));
        let (parsed, warnings) = (parse(&text), script::warnings(&text));
        Editor { field: NodeRef::default(), text, parsed, warnings, versions, is_inserting: Rc::default() }
    }

    fn update(&mut self, ctx: &Context<Editor>, msg: EditorMsg) -> bool {
        let changes_view = !matches!(msg, EditorMsg::SelectError(_) | EditorMsg::Run(_));
        match msg {
            EditorMsg::Input => self.read_field(),
            EditorMsg::Load(number) => self.load(number),
            EditorMsg::ListVersions => self.versions = draft::versions(),
            EditorMsg::Recovered => {
                let text = draft::text();
                if let Some(field) = self.field().filter(|_| text != self.text) {
                    field.set_value(&text);
                }
                self.set_text(text);
                self.versions = draft::versions();
            }
            EditorMsg::SelectError(number) => self.select_error(number),
            EditorMsg::Run(mode) => match &self.parsed {
                Ok(script) => ctx.props().on.emit(ScriptMsg::Run { script: script.clone(), mode }.into()),
                Err(_) => self.select_error(0),
            },
        }
        changes_view
    }

    fn rendered(&mut self, ctx: &Context<Editor>, first: bool) {
        let Some(field) = self.field().filter(|_| first) else { return };
        field.set_value(&self.text);
        if let Some(line) = ctx.props().line {
            let before = self.text.split('\n').take(line.saturating_sub(1));
            self.select(before.map(|line| line.encode_utf16().count() + 1).sum::<usize>(), 0);
        }
    }

    fn view(&self, ctx: &Context<Editor>) -> Html {
        html! { <div class="editor">{ self.toolbar(ctx) }{ self.text_area(ctx) }{ self.error_list(ctx) }</div> }
    }
}

impl Editor {
    fn field(&self) -> Option<HtmlTextAreaElement> {
        self.field.cast()
    }

    /// Returns the parse errors, limited to the number that is shown.
    fn errors(&self) -> &[ScriptError] {
        let all = self.parsed.as_ref().err().map(Vec::as_slice).unwrap_or_default();
        all.get(..Script::MAX_REPORTED_ERRORS).unwrap_or(all)
    }

    fn read_field(&mut self) {
        let Some(field) = self.field() else { return };
        let text = self.normalize_line_breaks(field.value());
        self.set_text(text);
    }

    fn load(&mut self, number: usize) {
        if let Some((_, example)) = EXAMPLES.get(number) {
            draft::show(example);
        } else if let Some(version) = self.versions.get(number - EXAMPLES.len()) {
            draft::restore(version);
        }
        let text = draft::text();
        self.is_inserting.set(true);
        self.insert_undoably(&text);
        self.is_inserting.set(false);
        self.set_text(text);
        self.versions = draft::versions();
    }

    fn set_text(&mut self, text: String) {
        self.parsed = parse(&text);
        self.warnings = script::warnings(&text);
        self.text = text;
    }

    /// Turns line separators pasted from a word processor into newlines, in the field too.
    fn normalize_line_breaks(&self, text: String) -> String {
        let Cow::Owned(plain) = typed::normalize_line_endings(&text) else { return text };
        if let Some(field) = self.field() {
            let cursor = field.selection_end().ok().flatten().unwrap_or_default();
            field.set_value(&plain);
            field.set_selection_range(cursor, cursor).ok();
        }
        plain
    }

    /// Replaces the field's text as if it was typed, so that the browser's undo works.
    fn insert_undoably(&self, text: &str) {
        let Some(field) = self.field() else { return };
        field.focus().ok();
        field.select();
        let document = query::document().and_then(|document| document.dyn_into::<HtmlDocument>().ok());
        let inserted = document.is_some_and(|document| {
            document.exec_command_with_show_ui_and_value("insertText", false, text) == Ok(true)
        });
        if !inserted || field.value() != text {
            field.set_value(text);
        }
        self.select(0, 0);
    }

    fn select_error(&self, number: usize) {
        if let Some(error) = self.errors().iter().chain(&self.warnings).nth(number) {
            let (from, to) = editor_geometry::selection(&self.text, error);
            self.select(from, to - from);
        }
    }

    /// Selects `length` UTF-16 code units starting at `from`, and scrolls to them.
    fn select(&self, from: usize, length: usize) {
        let Some(field) = self.field() else { return };
        // No browser holds a text longer than `u32::MAX`.
        let units = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        // Blur and focus make the browser scroll to the cursor.
        field.blur().ok();
        field.set_selection_range(units(from), units(from + length)).ok();
        field.focus().ok();
    }

    fn toolbar(&self, ctx: &Context<Editor>) -> Html {
        let link = ctx.link();
        let run = |mode: PlayMode| link.callback(move |_| EditorMsg::Run(mode));
        let on_example = link.batch_callback(|event: Event| {
            let list: HtmlSelectElement = event.target_dyn_into()?;
            let chosen = list.value();
            list.set_value("");
            chosen.parse().ok().map(EditorMsg::Load)
        });
        let version_option = |(index, version): (usize, &Version)| {
            let time = format_date_time(version.time as f64, language().tag());
            html! {
                <option value={(EXAMPLES.len() + index).to_string()}>{ time }{" · "}{ workbench::version(version) }</option>
            }
        };
        html! {
            <div class="bar">
                <button type="button" class="main" title={text::WATCH_EXPLAINED} onclick={run(PlayMode::Watch)}>
                    { text::WATCH }
                </button>
                <button type="button" title={text::RUN_EXPLAINED} onclick={run(PlayMode::ToTheEnd)}>{ text::RUN }</button>
                <select aria-label={text::EXAMPLES} onchange={on_example} onfocus={link.callback(|_| EditorMsg::ListVersions)}>
                    <option value="" selected=true>{ text::EXAMPLES }</option>
                    { for EXAMPLES.iter().enumerate().map(|(number, (title, _))| html! {
                        <option value={number.to_string()}>{ *title }</option>
                    }) }
                    if !self.versions.is_empty() {
                        <optgroup label={workbench::VERSIONS}>{ for self.versions.iter().enumerate().map(version_option) }</optgroup>
                    }
                </select>
            </div>
        }
    }

    fn text_area(&self, ctx: &Context<Editor>) -> Html {
        let Size { lines, columns } = Size::of(&self.text);
        let marks = editor_geometry::error_marks(&self.text, self.errors());
        // Include the hints in the width, so that they can be scrolled into view.
        let columns = marks.iter().map(ErrorMark::columns).fold(columns, usize::max);
        let link = ctx.link();
        let is_inserting = self.is_inserting.clone();
        // Save within the event: on a busy page, a message can wait until after a reload or a crash.
        let on_input = link.batch_callback(move |event: InputEvent| {
            if is_inserting.get() {
                return None;
            }
            let field: HtmlTextAreaElement = event.target_dyn_into()?;
            draft::edit(&typed::normalize_line_endings(&field.value()));
            Some(EditorMsg::Input)
        });
        let on_key = link.batch_callback(|event: KeyboardEvent| {
            let press = KeyPress::from_event(&event)?;
            (press.key == "Enter" && press.control && !press.repeat).then(|| {
                event.prevent_default();
                EditorMsg::Run(if press.shift { PlayMode::ToTheEnd } else { PlayMode::Watch })
            })
        });
        let invalid = !self.errors().is_empty();
        html! {
            <div class="sheet">
                { self.gutter(lines) }
                <div class="paper">
                    <pre class="marks" aria-hidden="true">{ for marks.into_iter().map(error_mark) }</pre>
                    <textarea id="script-text" ref={self.field.clone()} rows={lines.to_string()} cols={(columns + 2).to_string()}
                        aria-label={text::SCRIPT_TEXT} aria-describedby="script-mistakes"
                        aria-invalid={invalid.to_string()} placeholder={text::LANGUAGE}
                        spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" wrap="off"
                        oninput={on_input} onkeydown={on_key} />
                </div>
            </div>
        }
    }

    /// Renders the line numbers, in bold for lines with errors.
    fn gutter(&self, lines: usize) -> Html {
        let mut parts: Vec<Html> = Vec::new();
        let mut plain = String::new();
        let mut errors = self.errors().iter().peekable();
        for number in 1..=lines {
            if errors.next_if(|error| error.line == number).is_some() {
                parts.push(std::mem::take(&mut plain).into());
                parts.push(html! { <b>{ number }</b> });
            } else {
                plain.push_str(&number.to_string());
            }
            plain.push('\n');
        }
        parts.push(plain.into());
        // A label, so that a click focuses the textarea.
        html! { <label class="numbers" for="script-text" aria-hidden="true">{ for parts }</label> }
    }

    fn error_list(&self, ctx: &Context<Editor>) -> Html {
        let errors = self.errors();
        let count = self.parsed.as_ref().err().map_or(0, Vec::len);
        let location = |number: usize, error: &ScriptError| {
            html! {
                <button type="button" class="quiet" onclick={ctx.link().callback(move |_| EditorMsg::SelectError(number))}>
                    { text::mistake_at(error) }
                </button>
            }
        };
        let warning_item = |(number, warning): (usize, &ScriptError)| {
            html! { <li key={number}>{ location(errors.len() + number, warning) }{ text::warning(warning) }</li> }
        };
        let item = |(number, error): (usize, &ScriptError)| {
            html! {
                <li key={number}>
                    { location(number, error) }
                    { text::mistake(error) }
                    if let Some(expected) = text::all_that_fits(error) {
                        <details><summary>{ text::ALL_THAT_FITS }</summary>{ expected }</details>
                    }
                </li>
            }
        };
        html! {
            <div class="mistakes" id="script-mistakes">
                <p role="status">{ if self.text.trim().is_empty() { String::new() } else { text::mistakes(count) } }</p>
                if !errors.is_empty() {
                    <ol aria-label={text::MISTAKES}>{ for errors.iter().enumerate().map(item) }</ol>
                }
                if !self.warnings.is_empty() {
                    <ul aria-label={text::UNITS}>{ for self.warnings.iter().take(Script::MAX_REPORTED_ERRORS).enumerate().map(warning_item) }</ul>
                }
            </div>
        }
    }
}

/// Renders a line of the layer behind the textarea, in which only the error's mark and hint are visible.
fn error_mark(mark: ErrorMark) -> Html {
    html! { <>{ mark.before }<mark>{ mark.wrong }</mark>{ mark.rest }<i>{ mark.hint }</i></> }
}

fn parse(text: &str) -> Result<Rc<Script>, Vec<ScriptError>> {
    Script::parse_typed(text).map(Rc::new)
}
