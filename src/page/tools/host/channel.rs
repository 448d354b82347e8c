//! `postMessage` between this page and the one in whose iframe it stands.
//!
//! Only what the host's own window sends is looked at. Nothing that is sent back is a secret, so it is sent to whatever
//! page is there.

use super::ReadyEvent;
use crate::page::dom::address::query;
use crate::page::message::Msg;
use crate::page::message::order::{Order, Outcome};
use crate::page::message::tools::HostMsg;
use gloo_events::EventListener;
use js_sys::{Object, Reflect};
use raftglass_embed::{self as embed, Call, InvalidCall, Method, VERSION, Value};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{MessageEvent, Window};
use yew::Callback;

/// How many calls wait at most while no run is open.
const WAITING: usize = 1_000;

/// Lives as long as the page.
pub struct Channel {
    host: Window,
    /// The frame's name, for hosts with several of them.
    id: Option<String>,
    calls: RefCell<VecDeque<Call>>,
    /// The error that keeps any run from opening, as it was sent to the host.
    pub closed: RefCell<Option<Failure>>,
    /// The height that was asked for last.
    pub height: Cell<Option<u32>>,
    /// Errors in the address that did not keep the run from opening, until they are sent.
    pub unsent_errors: RefCell<Vec<Failure>>,
    /// The latest caller's callback: that of a closed run drops its messages.
    on: RefCell<Callback<Msg>>,
}

/// An error for the host page's author.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Failure {
    pub message: String,
    /// The line of what was sent that is wrong, from 1 on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<usize>,
    /// Where in it, in characters from 1 on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub column: Option<usize>,
}

impl Failure {
    pub fn plain(message: impl Into<String>) -> Failure {
        Failure { message: message.into(), line: None, column: None }
    }
}

thread_local! {
    static CHANNEL: RefCell<Option<Rc<Channel>>> = const { RefCell::new(None) };
}

/// `None` outside of a frame, and without `embed`: such a frame shows the visitor's saved runs, which its host must not read.
pub fn to_host(on: &Callback<Msg>) -> Option<Rc<Channel>> {
    CHANNEL.with(|channel| {
        let mut channel = channel.borrow_mut();
        match &*channel {
            Some(channel) => drop(channel.on.replace(on.clone())),
            None => *channel = Channel::begin(on.clone()),
        }
        channel.clone()
    })
}

impl Channel {
    fn begin(on: Callback<Msg>) -> Option<Rc<Channel>> {
        let window = web_sys::window()?;
        let host = window.parent().ok()?.filter(|parent| *parent != window)?;
        let (options, problems) = embed::parse(&query());
        if !options.embed {
            return None;
        }
        let unsent_errors = problems.iter().map(|problem| Failure::plain(problem.to_string())).collect();
        let channel = Rc::new(Channel {
            host,
            id: name(),
            calls: RefCell::default(),
            closed: RefCell::default(),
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
        early(&window).iter().for_each(&receive);
        // It stays as long as the page does.
        EventListener::new(&window, "message", move |event| event.dyn_ref().into_iter().for_each(&receive))
            .forget();
        Some(channel)
    }

    fn receive(&self, message: &JsValue) {
        if !message.is_object() {
            return;
        }
        match embed::read_call(|name| field(message, name)) {
            None => {}
            Some(Err(InvalidCall { number, why })) => {
                self.refuse(number, &Failure::plain(why.to_string()));
            }
            Some(Ok(call)) if self.calls.borrow().len() >= WAITING => {
                self.refuse(call.number, &Failure::plain("too many pending calls"));
            }
            Some(Ok(call)) => {
                let mut calls = self.calls.borrow_mut();
                if let Method::Cancel { which } = call.method {
                    calls.retain(|call| call.number != which);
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

    /// The next call, if it is a `reset` with a script.
    pub fn next_reset(&self) -> Option<Call> {
        let mut calls = self.calls.borrow_mut();
        let resets =
            calls.front().is_some_and(|call| matches!(call.method, Method::Reset { script: Some(_) }));
        if resets { calls.pop_front() } else { None }
    }

    pub fn answer(&self, number: u64, result: &impl Serialize) {
        self.send(&[("call", call(number)), ("result", plain(result))]);
    }

    pub fn refuse(&self, number: u64, failure: &Failure) {
        self.send(&[("call", call(number)), ("error", plain(failure))]);
    }

    /// Makes the order answer this call, when its run is open or has failed.
    pub fn answered_with(self: &Rc<Channel>, number: u64, mut order: Order) -> Order {
        let channel = self.clone();
        order.options.reply = Some(Rc::new(move |outcome| match outcome {
            Outcome::Open(world) => channel.answer(number, &ReadyEvent::of(world)),
            Outcome::Replaced => channel.refuse(number, &Failure::plain("superseded by another reset")),
            Outcome::Failed(problem) => channel.refuse(number, &Failure::from(problem.clone())),
        }));
        order
    }

    pub fn emit(&self, event: &str, detail: &impl Serialize) {
        self.send(&[("event", JsValue::from_str(event)), ("detail", plain(detail))]);
    }

    /// Sends an `error` event that says that calls are still answered.
    pub fn emit_closed(&self, why: &Failure) {
        self.send(&[
            ("event", JsValue::from_str("error")),
            ("detail", plain(why)),
            ("answers", JsValue::TRUE),
        ]);
    }

    fn send(&self, fields: &[(&str, JsValue)]) {
        let version = [("raftglass", JsValue::from(VERSION))];
        let id = self.id.as_ref().map(|id| ("id", JsValue::from_str(id)));
        self.post(&object(version.iter().chain(&id).chain(fields)));
    }

    pub fn post(&self, message: &JsValue) {
        // A host that is gone hears nothing.
        self.host.post_message(message, "*").ok();
    }
}

/// The messages that `www/boot.js` buffered until now.
fn early(window: &Window) -> Vec<MessageEvent> {
    let name = JsValue::from_str("raftglassEarly");
    let kept = Reflect::get(window, &name).unwrap_or_default();
    // From now on it is heard here.
    Reflect::delete_property(window, &name).ok();
    let kept = kept.dyn_into::<js_sys::Array>().unwrap_or_default();
    kept.iter().filter_map(|event| event.dyn_into().ok()).collect()
}

/// The number of a call: below 2^53, as a host has sent it.
#[allow(clippy::cast_precision_loss)]
fn call(number: u64) -> JsValue {
    JsValue::from_f64(number as f64)
}

pub fn object<'a>(fields: impl IntoIterator<Item = &'a (&'a str, JsValue)>) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        // Nothing stands in the way of a field of a plain object.
        Reflect::set(&object, &JsValue::from_str(name), value).ok();
    }
    object.into()
}

/// Plain data: objects, lists, numbers and texts.
fn plain(value: &impl Serialize) -> JsValue {
    // All that is sent has a plain form.
    value.serialize(&Serializer::json_compatible()).unwrap_or(JsValue::NULL)
}

/// A field of a message. Messages are structured clones, so no getter runs.
fn field(message: &JsValue, name: &str) -> Value {
    let Ok(value) = Reflect::get(message, &JsValue::from_str(name)) else { return Value::Other };
    if value.is_undefined() {
        Value::Missing
    } else if let Some(number) = value.as_f64() {
        Value::Number(number)
    } else {
        value.as_string().map_or(Value::Other, Value::Text)
    }
}

/// The frame's name, as its address has it.
fn name() -> Option<String> {
    let id = web_sys::UrlSearchParams::new_with_str(&query()).ok()?.get("id")?;
    let fits = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    (!id.is_empty() && id.len() <= 40 && id.bytes().all(fits)).then_some(id)
}
