//! Memoized components as plain values, and helpers for event handlers. A [`Part`] is re-rendered only when
//! it has changed.
//!
//! A single yew component renders all parts. yew compiles the whole lifecycle once for each component type,
//! about five kilobytes each, and most parts need only the comparison.

use crate::page::common::dom::key_press::{self, KeyPress, has_keyboard_focus, is_in};
use crate::page::common::message::Msg;
use raftglass_text::{self as text, Language};
use std::any::Any;
use std::rc::Rc;
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, Properties, html};

/// A view that is re-rendered only when its value or the language changes.
pub trait Part: PartialEq + 'static {
    fn view(&self) -> Html;
}

/// A memoized view ([`Part`]) as a trait object.
pub trait AnyPart: Any {
    fn view(&self) -> Html;
    /// Returns whether `other` has the same type and is equal.
    fn dyn_eq(&self, other: &dyn AnyPart) -> bool;
}

impl<P: Part> AnyPart for P {
    fn view(&self) -> Html {
        Part::view(self)
    }

    fn dyn_eq(&self, other: &dyn AnyPart) -> bool {
        (other as &dyn Any).downcast_ref::<P>().is_some_and(|other| self == other)
    }
}

#[derive(Clone, Properties)]
struct Props {
    part: Rc<dyn AnyPart>,
    /// The page's language. A change re-renders the part.
    language: Language,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.language == other.language && self.part.dyn_eq(&*other.part)
    }
}

struct PartComponent;

impl Component for PartComponent {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<PartComponent>) -> PartComponent {
        PartComponent
    }

    fn view(&self, ctx: &Context<PartComponent>) -> Html {
        ctx.props().part.view()
    }
}

/// Renders a view that is memoized: it is re-rendered only when its value or the language changes.
pub fn part(part: impl Part) -> Html {
    dyn_part(Rc::new(part))
}

/// Renders a memoized view with a key, for use in lists.
pub fn keyed_part(key: u64, part: impl Part) -> Html {
    let part: Rc<dyn AnyPart> = Rc::new(part);
    html! { <PartComponent {key} {part} language={text::language()} /> }
}

/// Renders a memoized view that is given as a trait object.
pub fn dyn_part(part: Rc<dyn AnyPart>) -> Html {
    html! { <PartComponent {part} language={text::language()} /> }
}

/// Returns a key handler that calls `action` on Enter. It replaces a form, because an iframe sandboxed
/// without `allow-forms` cannot submit one.
pub fn on_enter(action: &Callback<()>) -> Callback<KeyboardEvent> {
    let action = action.clone();
    Callback::from(move |event: KeyboardEvent| {
        if KeyPress::from_event(&event).is_some_and(|press| press.key == "Enter" && !press.repeat) {
            action.emit(());
        }
    })
}

/// Returns a key handler that sends `msg` on Enter or the space bar, for elements with the role of a button.
pub fn on_press(on: &Callback<Msg>, msg: Msg) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some(press) = KeyPress::without_control(&event) else { return };
        // On an element that is already selected, leave the space bar to play and pause.
        let space = || {
            let target = key_press::target(&event).filter(has_keyboard_focus);
            target.is_some_and(|target| !is_in(&target, "[aria-pressed=true]"))
        };
        if press.key == "Enter" && !press.repeat || press.key == " " && space() {
            event.prevent_default();
            on.emit(msg.clone());
        }
    })
}

pub fn on_click(on: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    on.reform(move |_| msg.clone())
}

/// Returns an event handler that sends the message that `msg` returns, if any.
pub fn on_event<E, M: Into<Msg>>(on: &Callback<Msg>, msg: impl Fn(E) -> Option<M> + 'static) -> Callback<E> {
    let on = on.clone();
    Callback::from(move |event| {
        if let Some(msg) = msg(event) {
            on.emit(msg.into());
        }
    })
}
