//! Dismissible notifications at the top of the page, such as problems with the URL or the storage.

use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::buttons::{Button, icon_button};
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::Part;
use raftglass_text as text;
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, html};

/// Returns the button that opens the list of saved runs, where the user can make space.
pub fn delete_runs_button() -> Button {
    Button::new(text::DELETE_RUNS, Msg::Dialog(Some(Dialog::NewRun)))
}

#[derive(PartialEq)]
pub struct Notices {
    pub notices: Rc<[AttrValue]>,
    pub on: Callback<Msg>,
}

impl Part for Notices {
    fn view(&self) -> Html {
        let notice = |message: &AttrValue| {
            html! {
                <p class="notice" role="alert">
                    <span>{ message }</span>
                    if *message == text::OUTDATED.as_str() {
                        { Button::new(text::RELOAD, Msg::Reload).view(&self.on) }
                    } else if *message == text::LATER_NOT_FETCHED.as_str() {
                        { Button::new(text::TRY_AGAIN, Msg::LoadViews).view(&self.on) }
                    } else if message.starts_with(text::STORAGE_IS_FULL.as_str()) {
                        { delete_runs_button().view(&self.on) }
                    }
                    { icon_button("quiet bare", text::DISMISS, icons::CLOSE, None, &self.on, Msg::DismissNotice(message.clone())) }
                </p>
            }
        };
        html! { <>{ for self.notices.iter().map(notice) }</> }
    }
}
