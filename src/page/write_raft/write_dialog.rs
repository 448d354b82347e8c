//! The dialog of *Write Raft*: editor, buttons and test results.

use super::results::Results;
use super::testing::{TestJob, TestProgress, Testing};
use super::{Props, editor};
use crate::page::browser;
use crate::page::dom::file::{Content, File};
use crate::page::message::Msg;
use crate::page::message::arrivals::ArrivalMsg;
use crate::page::widgets::buttons::close_button;
use crate::page::widgets::download;
use raftglass_lab::ALL;
use raftglass_text::write_raft as words;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::{Callback, Component, Context, Event, Html, InputEvent, NodeRef, TargetCast as _, html};

/// The storage key of the program.
const STORAGE_KEY: &str = "my-raft";
const FILE: &str = "my_raft.js";

pub enum WriteMsg {
    Typed(String),
    /// Replaces the program, with a file's text or the template.
    Replace(String),
    /// Fetches the template.
    StartOver,
    /// The template has arrived; `before` is the program at the time of the request.
    Template {
        before: String,
        program: String,
    },
    Save,
    /// Runs all tests, or one.
    Run(Option<usize>),
    Stop,
    Progress(TestProgress),
    /// Opens the trace of a failed test.
    Show(usize),
}

pub struct WriteDialog {
    program: String,
    field: NodeRef,
    results: Results,
    testing: Option<Testing>,
}

impl Component for WriteDialog {
    type Message = WriteMsg;
    type Properties = Props;

    fn create(ctx: &Context<WriteDialog>) -> WriteDialog {
        editor::fetch();
        let kept = browser::preference(STORAGE_KEY).filter(|kept| !kept.trim().is_empty());
        if kept.is_none() {
            ctx.link().send_message(WriteMsg::StartOver);
        }
        WriteDialog {
            program: kept.map(|kept| kept.to_string()).unwrap_or_default(),
            field: NodeRef::default(),
            results: Results::default(),
            testing: None,
        }
    }

    fn update(&mut self, ctx: &Context<WriteDialog>, msg: WriteMsg) -> bool {
        let on = &ctx.props().on;
        match msg {
            WriteMsg::Typed(program) => {
                browser::set_preference(STORAGE_KEY, &program);
                self.program = program;
                // The line that was wrong is marked until something changes.
                return self.results.forget_line();
            }
            WriteMsg::Replace(program) => {
                if let Some(field) = self.field.cast::<HtmlTextAreaElement>() {
                    field.set_value(&program);
                    // The editor takes it from there, so that it can be undone.
                    Event::new("change").and_then(|event| field.dispatch_event(&event)).ok();
                }
                return self.update(ctx, WriteMsg::Typed(program));
            }
            WriteMsg::StartOver => {
                let (link, before) = (ctx.link().clone(), self.program.clone());
                spawn_local(async move {
                    if let Some(program) = editor::template().await {
                        link.send_message(WriteMsg::Template { before, program });
                    }
                });
                return false;
            }
            // Text that was typed in the meantime is not overwritten.
            WriteMsg::Template { before, program } if before == self.program => {
                return self.update(ctx, WriteMsg::Replace(program));
            }
            WriteMsg::Template { .. } => return false,
            WriteMsg::Save => {
                let content = Content::Text(self.program.clone().into(), "text/javascript");
                download::save(File { name: FILE.to_owned(), content }, on);
                return false;
            }
            WriteMsg::Run(only) => {
                let link = ctx.link().clone();
                self.testing = None;
                self.results.begin(only);
                let (language, seed, program) =
                    (ctx.props().language, self.results.seed(), self.program.clone());
                let tests = only.map_or_else(|| (0..ALL.len()).collect(), |only| vec![only]);
                let job = TestJob { language, seed, tests, program };
                self.testing =
                    Testing::begin(&job, move |progress| link.send_message(WriteMsg::Progress(progress)));
                if self.testing.is_none() {
                    self.results.update(TestProgress::NoWorker);
                }
            }
            WriteMsg::Stop => {
                self.testing = None;
                self.results.end();
            }
            WriteMsg::Progress(progress) => {
                let continues = self.testing.as_mut().is_some_and(|testing| testing.continues(&progress));
                self.results.update(progress);
                if !continues {
                    return self.update(ctx, WriteMsg::Stop);
                }
            }
            WriteMsg::Show(test) => {
                if let Some(trace) = self.results.trace(test) {
                    // The trace viewer covers this dialog until it is closed.
                    on.emit(ArrivalMsg::File(trace).into());
                }
                return false;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<WriteDialog>) -> Html {
        let (on, link) = (&ctx.props().on, ctx.link());
        let typed = link.batch_callback(|event: InputEvent| {
            let field = event.target_dyn_into::<HtmlTextAreaElement>()?;
            Some(WriteMsg::Typed(field.value()))
        });
        let (word, msg): (_, fn() -> WriteMsg) = match self.testing {
            Some(_) => (words::STOP, || WriteMsg::Stop),
            None => (words::RUN, || WriteMsg::Run(None)),
        };
        html! {
            <section class="writing" aria-labelledby="dialog-title">
                <header>
                    <h2 id="dialog-title">{ words::WRITE_RAFT }</h2>
                    <div class="share-file">
                        <button type="button" class="main" onclick={link.callback(move |_| msg())}>{ word }</button>
                        <label class="button">
                            { words::OPEN }<input type="file" accept=".js,.mjs,.txt,text/javascript" onchange={open(link)} />
                        </label>
                        <button type="button" onclick={link.callback(|_| WriteMsg::Save)}>{ words::SAVE }</button>
                        <button type="button" title={words::START_OVER_ABOUT} onclick={link.callback(|_| WriteMsg::StartOver)}>
                            { words::START_OVER }
                        </button>
                    </div>
                    { close_button(on, Msg::Dialog(None)) }
                </header>
                { editor::view(&self.program, &self.field, self.results.line(), typed) }
                { self.results.view(link) }
            </section>
        }
    }
}

/// The file input's handler: replaces the program with the file's text.
fn open(link: &yew::html::Scope<WriteDialog>) -> Callback<Event> {
    let link = link.clone();
    Callback::from(move |event: Event| {
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
        // The same file may be chosen again once it has changed.
        field.set_value("");
        let link = link.clone();
        spawn_local(async move {
            if let Some(text) = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string()) {
                link.send_message(WriteMsg::Replace(text));
            }
        });
    })
}
