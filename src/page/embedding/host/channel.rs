//! The `postMessage` channel between this page and the host page that embeds it.
//!
//! Only messages from the host's own window are accepted. Replies contain no secrets, so they are posted to
//! any origin.

use super::ReadyEvent;
use crate::page::common::dom::js;
use crate::page::common::dom::url::{self, query};
use crate::page::common::message::Msg;
use crate::page::common::message::open_request::{OpenRequest, Outcome};
use crate::page::common::message::tools::HostMsg;
use crate::page::embedding::{scroll_key, slide_keys, touch};
use gloo_events::EventListener;
use js_sys::{JsString, Reflect};
use raftglass_embed::{self as embed, Call, InvalidCall, MAX_TEXT_BYTES, Method, VERSION, Value};
use raftglass_text::Language;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{MessageEvent, Window};
use yew::Callback;

/// Maximum number of queued calls. Calls queue up while no run is open.
const MAX_QUEUED_CALLS: usize = 1_000;

/// The connection to the host page. It lives as long as the page.
pub struct Channel {
    host: Window,
    /// The frame's id, for hosts with several frames.
    id: Option<String>,
    calls: RefCell<VecDeque<Call>>,
    /// The error that prevents any run from opening, as last sent to the host.
    pub open_error: RefCell<Option<Failure>>,
    /// The frame height that was last requested, in CSS pixels.
    pub height: Cell<Option<u32>>,
    /// Non-fatal errors in the URL that have not been sent yet.
    pub unsent_errors: RefCell<Vec<Failure>>,
    /// Callback from the latest call of `to_host`. It is replaced each time, because a closed run's callback
    /// drops its messages.
    on: RefCell<Callback<Msg>>,
}

/// An error for the host page's author.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Failure {
    pub message: String,
    /// Line of the error in the submitted script (1-based).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<usize>,
    /// Column of the error, in characters (1-based).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub column: Option<usize>,
}

impl Failure {
    /// Creates an error without a position.
    pub fn new(message: impl Into<String>) -> Failure {
        Failure { message: message.into(), line: None, column: None }
    }
}

thread_local! {
    static CHANNEL: RefCell<Option<Rc<Channel>>> = const { RefCell::new(None) };
}

/// Returns the channel to the host page, creating it on first use, and directs its messages to `on`.
///
/// Returns `None` outside an iframe, or without `embed` in the URL: such a frame shows the visitor's saved
/// runs, which its host must not read.
pub fn to_host(on: &Callback<Msg>) -> Option<Rc<Channel>> {
    CHANNEL.with_borrow_mut(|channel| {
        match &*channel {
            Some(channel) => drop(channel.on.replace(on.clone())),
            None => *channel = Channel::connect(on.clone()),
        }
        channel.clone()
    })
}

impl Channel {
    fn connect(on: Callback<Msg>) -> Option<Rc<Channel>> {
        let window = web_sys::window()?;
        let host = window.parent().ok()?.filter(|parent| *parent != window)?;
        let (options, problems) = url::parse();
        if !options.embed {
            return None;
        }
        let unsent_errors = problems.iter().map(|problem| Failure::new(problem.to_string())).collect();
        let channel = Rc::new(Channel {
            host,
            id: frame_id(),
            calls: RefCell::default(),
            open_error: RefCell::default(),
            height: Cell::default(),
            unsent_errors: RefCell::new(unsent_errors),
            on: RefCell::new(on),
        });
        let receiver = channel.clone();
        let receive = move |event: &MessageEvent| {
            if event.source().is_some_and(|source| *source == ***receiver.host) {
                receiver.receive(&event.data());
            }
        };
        take_buffered_messages(&window).iter().for_each(&receive);
        // The listener lives as long as the page.
        EventListener::new(&window, "message", move |event| event.dyn_ref().into_iter().for_each(&receive))
            .forget();
        let sender = channel.clone();
        slide_keys::listen(&window, move |key| sender.notify_element("key", key)).forget();
        let sender = channel.clone();
        scroll_key::listen(&window, move |direction| sender.notify_element("scroll", direction)).forget();
        touch::listen(&window);
        Some(channel)
    }

    /// Sends the element a notification. These are not part of the public protocol.
    pub fn notify_element(&self, kind: &str, value: &str) {
        self.send(&[("notification", kind.into()), ("value", value.into())]);
    }

    fn receive(&self, message: &JsValue) {
        if !message.is_object() {
            return;
        }
        match embed::read_call(|name| field(message, name)) {
            None => {
                let on = self.on.borrow().clone();
                read_notification(message).into_iter().for_each(|msg| on.emit(msg));
            }
            Some(Err(InvalidCall { number: call_id, why: error })) => {
                self.send_error(call_id, &Failure::new(error.to_string()));
            }
            Some(Ok(call)) if self.calls.borrow().len() >= MAX_QUEUED_CALLS => {
                let message = format!("too many pending calls (limit {MAX_QUEUED_CALLS})");
                self.send_error(call.number, &Failure::new(message));
            }
            Some(Ok(call)) => {
                let mut calls = self.calls.borrow_mut();
                if let Method::Cancel { which: cancelled_id } = call.method {
                    calls.retain(|call| call.number != cancelled_id);
                }
                calls.push_back(call);
                drop(calls);
                let on = self.on.borrow().clone();
                on.emit(HostMsg::Called.into());
            }
        }
    }

    pub fn next_call(&self) -> Option<Call> {
        self.calls.borrow_mut().pop_front()
    }

    /// Removes and returns the next queued call if it is a `reset` with a script; otherwise returns `None`.
    pub fn next_reset(&self) -> Option<Call> {
        let mut calls = self.calls.borrow_mut();
        let is_reset =
            calls.front().is_some_and(|call| matches!(call.method, Method::Reset { script: Some(_) }));
        if is_reset { calls.pop_front() } else { None }
    }

    pub fn send_result(&self, call_id: u64, result: &impl Serialize) {
        self.send(&[("call", (call_id as f64).into()), ("result", to_js(result))]);
    }

    /// Sends the error of a failed call.
    pub fn send_error(&self, call_id: u64, failure: &Failure) {
        self.send(&[("call", (call_id as f64).into()), ("error", to_js(failure))]);
    }

    /// Returns `request`, set up to reply to the host page's call `call_id` once its run has opened, failed
    /// to open or been superseded.
    pub fn with_reply(self: &Rc<Channel>, call_id: u64, mut request: OpenRequest) -> OpenRequest {
        let channel = self.clone();
        request.options.reply = Some(Rc::new(move |outcome| match outcome {
            Outcome::Open(world) => channel.send_result(call_id, &ReadyEvent::of(world)),
            Outcome::Replaced => channel.send_error(call_id, &Failure::new("superseded by another reset")),
            Outcome::Failed(problem) => channel.send_error(call_id, &Failure::from(problem.clone())),
        }));
        request
    }

    /// Sends an event to the host page.
    pub fn emit(&self, event: &str, detail: &impl Serialize) {
        self.send(&[("event", JsValue::from_str(event)), ("detail", to_js(detail))]);
    }

    /// Sends the host page an `error` event because no run can be opened, with a flag that indicates that
    /// calls are still answered.
    pub fn emit_open_error(&self, error: &Failure) {
        self.send(&[("event", "error".into()), ("detail", to_js(error)), ("answers", JsValue::TRUE)]);
    }

    fn send(&self, fields: &[(&str, JsValue)]) {
        let mut envelope = vec![("raftglass", JsValue::from(VERSION))];
        envelope.extend(self.id.as_ref().map(|id| ("id", id.into())));
        self.post(&js::object(&[&envelope, fields].concat()));
    }

    pub fn post(&self, message: &JsValue) {
        // Ignore errors: the host may be gone.
        self.host.post_message(message, "*").ok();
    }
}

/// Parses a notification from the element. Returns `None` for any other message.
fn read_notification(message: &JsValue) -> Option<Msg> {
    let text = |name| match field(message, name) {
        Value::Text(text) => Some(text),
        _ => None,
    };
    match text("notification")?.as_str() {
        "page" => {
            Some(Msg::FollowHost(embed::Theme::named(&text("theme")?)?, Language::of_tag(&text("lang")?)))
        }
        "key" => Some(HostMsg::SlideKey(slide_keys::named(&text("key")?)?).into()),
        _ => None,
    }
}

/// Takes the messages that `www/boot.js` has buffered so far.
fn take_buffered_messages(window: &Window) -> Vec<MessageEvent> {
    let name = JsValue::from_str("raftglassEarly");
    let buffered = Reflect::get(window, &name).unwrap_or_default();
    // Stop the buffering: the channel's own listener takes over.
    Reflect::delete_property(window, &name).ok();
    let buffered = buffered.dyn_into::<js_sys::Array>().unwrap_or_default();
    buffered.iter().filter_map(|event| event.dyn_into().ok()).collect()
}

/// Serializes `value` to JSON-compatible JavaScript data.
fn to_js(value: &impl Serialize) -> JsValue {
    // All values that are sent can be serialized.
    value.serialize(&Serializer::json_compatible()).unwrap_or(JsValue::NULL)
}

/// Reads a field of a message. Messages are structured clones, so no getter runs.
fn field(message: &JsValue, name: &str) -> Value {
    let Ok(value) = Reflect::get(message, &JsValue::from_str(name)) else { return Value::Other };
    if value.is_undefined() {
        Value::Missing
    } else if let Some(number) = value.as_f64() {
        Value::Number(number)
    } else {
        // Copy one character more than the limit, which shows that the text is longer. WebAssembly memory
        // never shrinks.
        let text = value.dyn_ref::<JsString>().map(|text| text.slice(0, MAX_TEXT_BYTES as u32 + 1));
        text.map_or(Value::Other, |text| Value::Text(text.into()))
    }
}

/// Returns the `id` parameter of the URL, if it is a valid frame id.
fn frame_id() -> Option<String> {
    let id = web_sys::UrlSearchParams::new_with_str(&query()).ok()?.get("id")?;
    let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    (!id.is_empty() && id.len() <= 40 && id.bytes().all(is_allowed)).then_some(id)
}
