//! Memoized components as plain values: a [`Part`] is rendered again only when it has changed. Also: event handlers.
//!
//! One component draws them all. yew compiles a component's whole life once for each component type, some five
//! kilobytes each, and all that most parts need of it is the comparison.

use crate::page::dom::key_press::{self, KeyPress, is_in, is_worked_by_keys};
use crate::page::message::Msg;
use raftglass_text::{self as text, Language};
use std::any::Any;
use std::rc::Rc;
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, Properties, html};

pub trait Part: PartialEq + 'static {
    fn view(&self) -> Html;
}

/// [`Part`] as a trait object.
pub trait AnyPart: Any {
    fn view(&self) -> Html;
    /// Whether `other` has the same type and is equal.
    fn same(&self, other: &dyn AnyPart) -> bool;
}

impl<P: Part> AnyPart for P {
    fn view(&self) -> Html {
        Part::view(self)
    }

    fn same(&self, other: &dyn AnyPart) -> bool {
        (other as &dyn Any).downcast_ref::<P>().is_some_and(|other| self == other)
    }
}

#[derive(Clone, Properties)]
struct Props {
    part: Rc<dyn AnyPart>,
    /// Another language renders it again.
    language: Language,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.language == other.language && self.part.same(&*other.part)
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

pub fn part(part: impl Part) -> Html {
    draw(Rc::new(part))
}

pub fn keyed_part(key: u64, part: impl Part) -> Html {
    let part: Rc<dyn AnyPart> = Rc::new(part);
    html! { <PartComponent {key} {part} language={text::language()} /> }
}

pub fn draw(part: Rc<dyn AnyPart>) -> Html {
    html! { <PartComponent {part} language={text::language()} /> }
}

/// What Enter in a field does. It takes no form for that: a frame sandboxed without `allow-forms` submits none.
pub fn on_enter(act: &Callback<()>) -> Callback<KeyboardEvent> {
    let act = act.clone();
    Callback::from(move |event: KeyboardEvent| {
        if KeyPress::of(&event).is_some_and(|press| press.key == "Enter" && !press.repeat) {
            act.emit(());
        }
    })
}

/// Enter and the space bar press what is drawn as a button.
pub fn on_press(on: &Callback<Msg>, msg: Msg) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some(press) = KeyPress::plain(&event) else { return };
        // The space bar on what is chosen already plays or pauses.
        let space = || {
            let target = key_press::target(&event).filter(is_worked_by_keys);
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

/// An event handler that sends a message, if `msg` returns one.
pub fn on_event<E, M: Into<Msg>>(on: &Callback<Msg>, msg: impl Fn(E) -> Option<M> + 'static) -> Callback<E> {
    let on = on.clone();
    Callback::from(move |event| {
        if let Some(msg) = msg(event) {
            on.emit(msg.into());
        }
    })
}
