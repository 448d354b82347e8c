//! The dialog that shows a lesson's storyboard, and saves or prints it.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::dom::{js, url};
use crate::page::common::job::{Job, Progress, RunningJob};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::StoryboardMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::on_event;
use crate::page::learn::dropped_lesson::MAX_CHECKED_EVENTS;
use gloo_events::EventListener;
use js_sys::{Array, Function, Reflect};
use raftglass_text::share::storyboard as text;
use raftglass_view::learn::learning::{Learning, TaskScript};
use raftglass_view::learn::visit::dropped_file;
use raftglass_view::share::storyboard::{Form, STYLE, Storyboard, storyboard_in_pieces};
use wasm_bindgen::JsCast as _;
use web_sys::{HtmlIFrameElement, HtmlInputElement, Window};
use yew::{AttrValue, Callback, Event, Html, NodeRef, TargetCast as _, html};

/// The state of the open dialog.
pub struct StoryboardDialog {
    task: TaskScript,
    form: Form,
    preview: Preview,
    frame: NodeRef,
    /// Closes the dialog on Escape, which the browser does not do while the preview has the focus.
    _escape_listener: Option<EventListener>,
}

enum Preview {
    Drawing(RunningJob<Preview>),
    /// The storyboard, and the document of its frame.
    Ready(Storyboard, AttrValue),
    /// The reason why there is no storyboard.
    Failed(String),
}

/// Returns the script of which a storyboard is offered. A figure and a page for students offer none, because it has
/// the keys.
pub fn offered_script(learning: &Learning) -> Option<TaskScript> {
    learning.task_script().filter(|_| !url::options().embed && url::shows_exits() && !url::is_handed_out())
}

impl Preview {
    /// Begins to draw a storyboard.
    fn new(task: &TaskScript, form: Form, on: &Callback<Msg>) -> Preview {
        let script = task.script.clone();
        let title = task.title.clone().unwrap_or_else(|| text::STORYBOARD.to_string());
        let job = Job::new(async move |progress: Progress| {
            let mut pause = async |done, total| progress.pause(done, total).await;
            match storyboard_in_pieces(&script, &title, form, MAX_CHECKED_EVENTS, &mut pause).await {
                Ok(storyboard) => {
                    let document = storyboard.unstyled_document().into();
                    Preview::Ready(storyboard, document)
                }
                Err(message) => Preview::Failed(message),
            }
        });
        Preview::Drawing(job.spawn(on.reform(|()| StoryboardMsg::Progressed.into())))
    }
}

impl StoryboardDialog {
    /// Creates the dialog. Only the author, who has dropped the file, sees the key without asking for it.
    pub fn new(task: TaskScript, on: &Callback<Msg>) -> StoryboardDialog {
        let form = if dropped_file(&url::options()).is_some() { Form::WithKey } else { Form::Handout };
        let preview = Preview::new(&task, form, on);
        StoryboardDialog { task, form, preview, frame: NodeRef::default(), _escape_listener: None }
    }

    pub fn handle_message(&mut self, msg: &StoryboardMsg, on: &Callback<Msg>) {
        let window = self.frame.cast::<HtmlIFrameElement>().and_then(|frame| frame.content_window());
        match (msg, &self.preview, window) {
            (StoryboardMsg::Form(form), ..) => {
                (self.form, self.preview) = (*form, Preview::new(&self.task, *form, on))
            }
            (StoryboardMsg::Progressed, Preview::Drawing(job), _) => {
                if let Some(finished) = job.take_result() {
                    self.preview = finished;
                }
            }
            (StoryboardMsg::Loaded, _, Some(window)) => {
                adopt_style(&window);
                let on = on.clone();
                self._escape_listener = Some(EventListener::new(&window, "keydown", move |event| {
                    // The event is of the frame's realm, so a cast to `KeyboardEvent` would fail.
                    if Reflect::get(event, &"key".into()).is_ok_and(|key| key == "Escape") {
                        on.emit(Msg::Dialog(None));
                    }
                }));
            }
            // A browser that refuses to print still saves the file.
            (StoryboardMsg::Print, _, Some(window)) => drop(window.print()),
            (StoryboardMsg::Save, Preview::Ready(storyboard, _), _) => {
                let name = self.form.file_name(self.task.name.as_deref().unwrap_or("lesson"));
                let content = Content::Text(storyboard.document().into(), "text/html");
                download::save(File { name, content }, on);
            }
            (
                StoryboardMsg::Progressed
                | StoryboardMsg::Loaded
                | StoryboardMsg::Print
                | StoryboardMsg::Save,
                ..,
            ) => {}
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let onchange = on_event(on, |event: Event| {
            let has_key = event.target_dyn_into::<HtmlInputElement>()?.checked();
            Some(StoryboardMsg::Form(if has_key { Form::WithKey } else { Form::Handout }))
        });
        let button = |label, msg: StoryboardMsg| {
            Button { enabled: matches!(self.preview, Preview::Ready(..)), ..Button::new(label, msg.into()) }
                .view(on)
        };
        html! {
            <div class="share storyboard">
                { dialog_header(text::STORYBOARD, on) }
                if !matches!(self.preview, Preview::Failed(_)) {
                    <div class="storyboard-options">
                        <label class="check">
                            <input type="checkbox" checked={self.form == Form::WithKey} {onchange} />{ text::WITH_KEY }
                        </label>
                        { button(text::PRINT, StoryboardMsg::Print) }
                        { button(raftglass_text::SAVE_FILE, StoryboardMsg::Save) }
                    </div>
                }
                { match &self.preview {
                    Preview::Drawing(job) => html! { <div>{ job.view(text::DRAWING) }</div> },
                    // Each form gets a new frame, because navigating one would add to the tab's history.
                    Preview::Ready(_, document) => html! {
                        <>{ for [html! {
                            <iframe key={self.form as u8} ref={&self.frame} title={text::STORYBOARD} srcdoc={document}
                                sandbox="allow-same-origin allow-modals"
                                onload={on.reform(|_| StoryboardMsg::Loaded.into())} />
                        }] }</>
                    },
                    Preview::Failed(message) => html! { <p role="alert">{ message }</p> },
                } }
            </div>
        }
    }
}

/// Adds the style sheet to the preview. The frame inherits the page's Content-Security-Policy, which forbids a
/// `<style>` element but allows a constructed sheet. Returns `None` if the browser does not support that.
fn adopt_style(window: &Window) -> Option<bool> {
    let constructor: Function = Reflect::get(window, &"CSSStyleSheet".into()).ok()?.unchecked_into();
    let sheet = Reflect::construct(&constructor, &Array::new()).ok()?;
    js::call(&sheet, "replaceSync", &[&STYLE.into()])?;
    let document = Reflect::get(window, &"document".into()).ok()?;
    Reflect::set(&document, &"adoptedStyleSheets".into(), &Array::of1(&sheet)).ok()
}
