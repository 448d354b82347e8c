//! Context menus of servers, messages, links and log entries, with the same actions as the card.

mod listeners;
mod subject;
mod view;

use crate::page::common::message::Msg;
use crate::page::common::message::tools::{MenuAnchor, MenuMsg};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::Button;
use gloo_events::EventListener;
use std::rc::Rc;
use view::MenuView;
use yew::{Callback, Html, html};

pub struct Menu {
    anchor: MenuAnchor,
    title: String,
    groups: Vec<Group>,
}

pub struct Group {
    pub heading: Option<String>,
    pub buttons: Vec<Button>,
}

impl Menu {
    /// Builds the menu for `anchor`. Returns `None` if its subject no longer exists or has no action.
    fn new(anchor: &MenuAnchor, run: &RunState) -> Option<Rc<Menu>> {
        let (title, mut groups) = subject::title_and_buttons(anchor.subject, run)?;
        groups.retain(|group| !group.buttons.is_empty());
        (!groups.is_empty()).then(|| Rc::new(Menu { anchor: anchor.clone(), title, groups }))
    }

    fn buttons(&self) -> impl Iterator<Item = &Button> {
        self.groups.iter().flat_map(|group| &group.buttons)
    }

    fn labels(&self) -> impl Iterator<Item = &str> {
        self.buttons().flat_map(|button| [&*button.name, button.tooltip]).chain([&*self.title])
    }
}

pub struct Menus {
    open: Option<Rc<Menu>>,
    _listeners: Option<[EventListener; 6]>,
}

impl Menus {
    pub fn new(on: &Callback<Msg>) -> Menus {
        Menus { open: None, _listeners: listeners::listen(on) }
    }

    pub fn handle_message(&mut self, run: &mut RunState, msg: &MenuMsg) {
        match msg {
            MenuMsg::Close => self.open = None,
            MenuMsg::OpenAtSelection => {
                if let Some(anchor) = listeners::selection_anchor(*run.selection) {
                    self.open = Menu::new(&anchor, run);
                }
            }
            MenuMsg::Open(anchor) => {
                if self.open.as_ref().is_some_and(|open| open.anchor.subject == anchor.subject) {
                    return;
                }
                self.open = Menu::new(anchor, run);
                if self.open.is_some() {
                    run.on.emit(Msg::Select(anchor.subject));
                }
            }
        }
    }

    /// Rebuilds the open menu if its labels have changed.
    pub fn refresh(&mut self, run: &RunState) {
        let Some(open) = &self.open else { return };
        let updated = Menu::new(&open.anchor, run);
        if updated.as_ref().is_none_or(|updated| !updated.labels().eq(open.labels())) {
            self.open = updated;
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(menu) = &self.open else { return Html::default() };
        html! { <MenuView menu={menu.clone()} on={on.clone()} /> }
    }
}
