//! Dismissible notifications at the top of the page, such as problems with the URL or the storage.

use crate::text;
use crate::ui::kit::elements::buttons::{Button, picture_button};
use crate::ui::kit::elements::part::Part;
use crate::ui::kit::elements::{Msg, icons};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, html};

#[derive(PartialEq)]
pub struct Notices {
    pub notices: Rc<[AttrValue]>,
    pub on: Callback<Msg>,
}

impl Part for Notices {
    fn view(&self) -> Html {
        let notice = |sentence: &AttrValue| {
            html! {
                <p class="notice" role="alert">
                    <span>{ sentence }</span>
                    if *sentence == text::OUTDATED.say() {
                        { Button::new(text::RELOAD, Msg::Reload).view(&self.on) }
                    } else if *sentence == text::LATER_NOT_FETCHED.say() {
                        { Button::new(text::TRY_AGAIN, Msg::LoadViews).view(&self.on) }
                    }
                    { picture_button("quiet bare", text::DISMISS, icons::CLOSE, None, &self.on, Msg::Dismiss(sentence.clone())) }
                </p>
            }
        };
        html! { <>{ for self.notices.iter().map(notice) }</> }
    }
}
