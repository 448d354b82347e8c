//! The component of an open context menu: its items, its position and its keys.

use super::listeners::listen_outside;
use super::{Group, Menu};
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::query::{find_all, focus, focused};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::MenuMsg;
use crate::page::common::widgets::buttons::Button;
use gloo_events::EventListener;
use raftglass_view::common::shape::one_decimal;
use raftglass_view::stage::menu_placement::{Area, place};
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, html};

#[derive(Properties)]
pub struct Props {
    pub menu: Rc<Menu>,
    pub on: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.menu, &other.menu)
    }
}

pub struct MenuView {
    root: NodeRef,
    _outside: Option<EventListener>,
}

impl Component for MenuView {
    /// Closes the menu, and then emits the message of the item that was chosen, if any.
    type Message = Option<Msg>;
    type Properties = Props;

    fn create(ctx: &Context<MenuView>) -> MenuView {
        MenuView { root: NodeRef::default(), _outside: listen_outside(&ctx.props().on) }
    }

    fn update(&mut self, ctx: &Context<MenuView>, chosen: Option<Msg>) -> bool {
        let Props { menu, on } = ctx.props();
        if let Some(opener) = &menu.anchor.opener {
            focus(opener);
        }
        on.emit(MenuMsg::Close.into());
        if let Some(msg) = chosen {
            on.emit(msg);
        }
        false
    }

    fn rendered(&mut self, ctx: &Context<MenuView>, _: bool) {
        self.position(ctx.props().menu.anchor.area);
        let inside = self.root.cast::<Element>().zip(focused());
        if !inside.is_some_and(|(root, focused)| root.contains(Some(&focused))) {
            move_focus(&self.root, "Home");
        }
    }

    fn view(&self, ctx: &Context<MenuView>) -> Html {
        let menu = &ctx.props().menu;
        html! {
            // The section makes the menu part of a landmark.
            <section class="menu-landmark" aria-label={menu.title.clone()}>
                <div class="menu" role="menu" tabindex="-1" aria-label={menu.title.clone()} ref={self.root.clone()}
                    onkeydown={self.on_key_down(ctx)}>
                    <p class="menu-title" aria-hidden="true">{ &menu.title }</p>
                    { for menu.groups.iter().map(|group| group_view(ctx, group)) }
                </div>
            </section>
        }
    }
}

impl MenuView {
    /// Returns the menu's key handler. It moves the focus immediately rather than at the next render, because
    /// Enter activates the item that is focused at that time.
    fn on_key_down(&self, ctx: &Context<MenuView>) -> Callback<KeyboardEvent> {
        let (root, link, menu) = (self.root.clone(), ctx.link().clone(), ctx.props().menu.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Some(press) = KeyPress::without_control(&event) else { return };
            match press.key.as_str() {
                // The browser presses the focused item.
                "Enter" | " " => return,
                "ArrowDown" | "ArrowUp" | "Home" | "End" => move_focus(&root, &press.key),
                "Escape" | "Tab" | "ContextMenu" => link.send_message(None),
                key if key.chars().count() == 1 && !press.repeat => {
                    if let Some(button) = menu.buttons().find(|button| button.key.eq_ignore_ascii_case(key)) {
                        link.send_message(Some(button.msg.clone()));
                    }
                }
                _ => return,
            }
            // No key reaches the page behind the menu.
            event.prevent_default();
        })
    }

    /// Positions the menu beside `anchor`, within the viewport.
    fn position(&self, anchor: Area) -> Option<()> {
        let (root, window) = (self.root.cast::<HtmlElement>()?, web_sys::window()?);
        let viewport = (window.inner_width().ok()?.as_f64()?, window.inner_height().ok()?.as_f64()?);
        let style = root.style();
        style.set_property("max-height", "none").ok();
        let size = (f64::from(root.offset_width()), f64::from(root.offset_height()));
        let place = place(anchor, size, viewport);
        for (name, length) in [("left", place.x), ("top", place.y), ("max-height", place.height)] {
            style.set_property(name, &format!("{}px", one_decimal(length))).ok();
        }
        root.set_attribute("data-placed", "").ok()
    }
}

fn group_view(ctx: &Context<MenuView>, group: &Group) -> Html {
    let item = |button: &Button| {
        let msg = button.msg.clone();
        // The style sheet draws the key, so that it is not part of the accessible name.
        let key = Some(button.key).filter(|key| !key.is_empty());
        html! {
            <button type="button" role="menuitem" tabindex="-1" aria-label={button.name.clone()} title={button.tooltip}
                aria-disabled={(!button.enabled).then_some("true")} data-key={key} aria-keyshortcuts={key}
                onclick={ctx.link().callback(move |_: MouseEvent| Some(msg.clone()))}>
                <span>{ &button.label }</span>
            </button>
        }
    };
    html! {
        <div role="group" aria-label={group.heading.clone()}>
            if let Some(heading) = &group.heading {
                <p class="menu-heading" aria-hidden="true">{ heading }</p>
            }
            { for group.buttons.iter().map(item) }
        </div>
    }
}

/// Moves the focus among the items as an arrow key, Home or End does. The arrows wrap around.
fn move_focus(root: &NodeRef, key: &str) {
    let items: Vec<Element> = root.cast().map(|root| find_all(&root, "button")).unwrap_or_default();
    let Some(last) = items.len().checked_sub(1) else { return };
    let current = items.iter().position(|item| Some(item) == focused().as_ref());
    let to = match (key, current) {
        ("ArrowDown", Some(current)) if current < last => current + 1,
        ("ArrowUp", Some(current)) if current > 0 => current - 1,
        ("ArrowDown" | "Home", _) => 0,
        _ => last,
    };
    items.get(to).inspect(|item| focus(item));
}
