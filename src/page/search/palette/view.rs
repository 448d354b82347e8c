//! The component of the command palette: a combobox with a status line.

use super::LineResult;
use super::commands::PageCommand;
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::query;
use crate::page::common::dom::{fetch, key_buffer};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::PaletteMsg;
use crate::page::common::widgets::buttons::close_button;
use crate::page::common::widgets::dialog;
use crate::page::common::widgets::icons::{self, icon};
use raftglass_script::script::{CompletionContext, Offer, OfferKind};
use raftglass_text::panels::scripts;
use raftglass_text::search::palette as text;
use raftglass_text::{Language, language};
use raftglass_view::search::palette::{KeyResult, Palette, Row, byte_at};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use yew::{
    Callback, Component, Context, Html, InputEvent, KeyboardEvent, MouseEvent, NodeRef, PointerEvent,
    Properties, TargetCast as _, html,
};

thread_local! {
    /// The lines that were run since the page was loaded.
    static HISTORY: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

#[derive(Properties)]
pub struct Props {
    /// The servers and messages that completion offers.
    pub around: Rc<CompletionContext>,
    pub commands: Rc<[PageCommand]>,
    pub result: LineResult,
    /// Whether there is no run to act on. The owner then closes the dialog after a command.
    #[prop_or_default]
    pub searches_only: bool,
    pub on: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.around == other.around
            && Rc::ptr_eq(&self.commands, &other.commands)
            && self.result == other.result
    }
}

pub struct PaletteView {
    palette: Palette,
    /// Results of script lines up to this sequence number are about earlier input, and are not shown.
    stale_result: u64,
    field: NodeRef,
    list: NodeRef,
}

pub enum PaletteViewMsg {
    /// The input's new text, and the cursor position in UTF-16 code units.
    Typed(String, usize),
    /// A key was pressed. Holds the `Palette` method that handles it.
    Key(fn(&mut Palette, &CompletionContext) -> KeyResult),
    RowClicked(usize),
    /// A file of questions for the search has been downloaded.
    Questions(String),
}

impl Component for PaletteView {
    type Message = PaletteViewMsg;
    type Properties = Props;

    fn create(ctx: &Context<PaletteView>) -> PaletteView {
        let Props { around: completion_context, commands, result, searches_only, .. } = ctx.props();
        let history = if *searches_only { Vec::new() } else { HISTORY.with_borrow(Vec::clone) };
        let mut palette = Palette::new(&super::names(commands), history, completion_context);
        palette.offers_new_run = crate::page::common::message::exits::can_leave();
        palette.searches_only = *searches_only;
        palette.refresh(completion_context);
        fetch_questions(ctx);
        PaletteView {
            palette,
            stale_result: result.number,
            field: NodeRef::default(),
            list: NodeRef::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<PaletteView>, _: &Props) -> bool {
        self.palette.refresh(&ctx.props().around);
        true
    }

    fn update(&mut self, ctx: &Context<PaletteView>, msg: PaletteViewMsg) -> bool {
        let Props { around: completion_context, commands, result, on, .. } = ctx.props();
        let key_result = match msg {
            PaletteViewMsg::Typed(line, _) if line == self.palette.line().0 => return false,
            PaletteViewMsg::Typed(line, units) => {
                let cursor = byte_at(&line, units);
                self.palette.typed(line, cursor, completion_context);
                self.stale_result = result.number;
                KeyResult::Nothing
            }
            PaletteViewMsg::Key(handle) => handle(&mut self.palette, completion_context),
            PaletteViewMsg::RowClicked(row) => self.palette.take(row, completion_context),
            PaletteViewMsg::Questions(file) => {
                self.palette.add_questions(&file, completion_context);
                KeyResult::Nothing
            }
        };
        match key_result {
            KeyResult::Nothing => {}
            KeyResult::Changed => self.write_input(),
            KeyResult::Run(line) => {
                HISTORY.set(self.palette.history().to_vec());
                self.stale_result = result.number;
                on.emit(PaletteMsg::Run(line).into());
            }
            KeyResult::Page(number) => {
                if !self.palette.searches_only {
                    on.emit(Msg::Dialog(None));
                }
                if let Some(command) = commands.get(number) {
                    on.emit(command.msg.clone());
                }
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<PaletteView>, first: bool) {
        if first {
            self.take_over_typing(ctx);
        }
        let list = self.list.cast::<Element>();
        let active = list.and_then(|list| list.query_selector("[aria-selected=true]").ok().flatten());
        if let Some(active) = active {
            query::scroll_to(&active);
        }
    }

    fn view(&self, ctx: &Context<PaletteView>) -> Html {
        let active = self.palette.active().map(|row| format!("pal-{row}"));
        html! {
            <div class="pal">
                <h2 id="dialog-title" class="unseen">{ text::PALETTE }</h2>
                <div class="pal-line">
                    { icon(icons::PALETTE) }
                    <input type="text" ref={self.field.clone()} role="combobox" aria-label={text::PALETTE_LINE}
                        aria-autocomplete="list" aria-expanded="true" aria-controls="pal-list"
                        aria-activedescendant={active} aria-describedby="pal-said" placeholder={if self.palette.searches_only { text::PALETTE } else { text::PALETTE_HINT }}
                        maxlength="400" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                        oninput={ctx.link().callback(on_input)} onkeydown={ctx.link().batch_callback(on_key_down)} />
                    { close_button(&ctx.props().on, Msg::Dialog(None)) }
                </div>
                { self.status(ctx) }
                <ul id="pal-list" role="listbox" aria-label={text::PALETTE_LIST} ref={self.list.clone()}>
                    { for self.palette.rows().iter().enumerate().map(|(index, row)| self.row(ctx, index, row)) }
                </ul>
                <p class="pal-keys" aria-hidden="true">
                    { for text::PALETTE_KEYS.iter().map(|(key, action)| html! {
                        <span><kbd>{ *key }</kbd>{ *action }</span>
                    }) }
                </p>
            </div>
        }
    }
}

impl PaletteView {
    /// Moves the keys typed so far into the input element, and focuses it. Yew may let the browser handle keys
    /// between two calls of a component, so this has to happen in one.
    fn take_over_typing(&mut self, ctx: &Context<PaletteView>) {
        let root = self.field.cast::<Element>().and_then(|field| field.closest("body").ok()?);
        root.iter().for_each(dialog::open);
        let line = key_buffer::take();
        if !line.is_empty() {
            let end = line.len();
            self.palette.typed(line, end, &ctx.props().around);
            ctx.link().send_message(PaletteViewMsg::Key(|_, _| KeyResult::Nothing));
        }
        self.write_input();
    }

    /// Writes the palette's line and cursor to the input element, and focuses it.
    fn write_input(&self) {
        let Some(field) = self.field.cast::<HtmlInputElement>() else { return };
        let (line, cursor) = self.palette.line();
        field.set_value(line);
        let units = line.get(..cursor).unwrap_or(line).encode_utf16().count();
        let units = u32::try_from(units).unwrap_or(u32::MAX);
        field.set_selection_range(units, units).ok();
        query::focus(&field);
    }

    /// Renders the status line: the line's result, its parse error, or a hint about Enter.
    fn status(&self, ctx: &Context<PaletteView>) -> Html {
        let result = &ctx.props().result;
        let fresh = result.number > self.stale_result;
        let (class, sentence) = match self.palette.error() {
            _ if fresh && result.failed => ("pal-said failed", result.sentence.to_string()),
            _ if fresh && !result.sentence.is_empty() => ("pal-said holds", result.sentence.to_string()),
            Some(_) if self.palette.is_search_query() => {
                ("pal-said failed", text::nothing_found(self.palette.line().0.trim()))
            }
            Some(error) => ("pal-said failed", text::in_column(error.error.column, &scripts::mistake(error))),
            None if self.palette.is_weak() => ("pal-said weak", text::WEAK_MATCH.to_string()),
            None if self.palette.is_whole() => ("pal-said", text::PALETTE_WHOLE.to_string()),
            None if self.palette.searches_only && self.palette.rows().is_empty() => {
                ("pal-said failed", text::nothing_found(self.palette.line().0.trim()))
            }
            None if self.palette.searches_only && self.palette.line().0.is_empty() => {
                ("pal-said", text::SEARCH_EMPTY.to_string())
            }
            None if self.palette.line().0.is_empty() => ("pal-said", text::PALETTE_EMPTY.to_string()),
            None => ("pal-said", text::PALETTE_MORE.to_string()),
        };
        html! {
            <>
                { self.highlighted_error() }
                <p id="pal-said" {class} role="status">{ sentence }</p>
            </>
        }
    }

    /// Renders the line with the erroneous word highlighted.
    fn highlighted_error(&self) -> Html {
        let error = self.palette.error().filter(|_| !self.palette.is_search_query());
        let Some(error) = error else { return Html::default() };
        let (line, column) = (self.palette.line().0, error.error.column);
        let before: String = line.chars().take(column - 1).collect();
        let wrong: String = line.chars().skip(column - 1).collect();
        let end = wrong.find(' ').unwrap_or(wrong.len());
        let (wrong, after) = wrong.split_at(end);
        let wrong = if wrong.is_empty() { " " } else { wrong };
        html! { <p class="pal-marked" aria-hidden="true">{ before }<mark>{ wrong }</mark>{ after }</p> }
    }

    fn row(&self, ctx: &Context<PaletteView>, index: usize, row: &Row) -> Html {
        let (class, name, about, key) = match row {
            Row::Offer(completion) => ("pal-word", &*completion.text, description(completion), ""),
            Row::Page(number) => match ctx.props().commands.get(*number) {
                Some(PageCommand { name_info: named, key, .. }) => {
                    ("pal-page", &*named.name, &*named.about, *key)
                }
                None => return Html::default(),
            },
        };
        let is_active = self.palette.active() == Some(index);
        let keep_focus = Callback::from(|event: PointerEvent| event.prevent_default());
        html! {
            <li id={format!("pal-{index}")} role="option" aria-selected={if is_active { "true" } else { "false" }}
                onpointerdown={keep_focus} onclick={ctx.link().callback(move |_: MouseEvent| PaletteViewMsg::RowClicked(index))}>
                <span {class}>{ name }</span>
                if !key.is_empty() {
                    <kbd>{ key }</kbd>
                }
                if !about.is_empty() {
                    <span class="pal-about">{ about }</span>
                }
            </li>
        }
    }
}

/// Downloads the questions in the page's language, and in English, whose terms students use in any language.
/// Without them, the search uses only the answers' own texts.
fn fetch_questions(ctx: &Context<PaletteView>) {
    for wanted in Language::ALL.into_iter().filter(|known| [Language::English, language()].contains(known)) {
        let url = format!("questions/{}.txt", wanted.tag());
        ctx.link().send_future_batch(async move { fetch::text(&url).await.map(PaletteViewMsg::Questions) });
    }
}

fn description(completion: &Offer) -> &'static str {
    match completion.sort {
        OfferKind::Command(word) => text::command_explained(word).unwrap_or_default(),
        OfferKind::Word(word) => text::word_explained(word),
        OfferKind::Setting(name) => text::setting_explained(name),
        OfferKind::Server(_) => text::A_SERVER.as_str(),
        OfferKind::Message => text::ON_ITS_WAY.as_str(),
        OfferKind::Value => text::FOR_EXAMPLE.as_str(),
    }
}

fn on_input(event: InputEvent) -> PaletteViewMsg {
    let field = event.target_dyn_into::<HtmlInputElement>();
    let line = field.as_ref().map(HtmlInputElement::value).unwrap_or_default();
    let cursor = field.and_then(|field| field.selection_start().ok().flatten());
    let end = line.encode_utf16().count();
    PaletteViewMsg::Typed(line, cursor.map_or(end, |cursor| cursor as usize))
}

fn on_key_down(event: KeyboardEvent) -> Option<PaletteViewMsg> {
    let press = KeyPress::without_control(&event)?;
    let key = match press.key.as_str() {
        "ArrowUp" => Palette::up,
        "ArrowDown" => Palette::down,
        "Enter" if !press.repeat => Palette::enter,
        "Tab" if !press.shift => Palette::tab,
        _ => return None,
    };
    event.prevent_default();
    Some(PaletteViewMsg::Key(key))
}
