//! Dismissible notifications at the top of the page, such as problems with the URL or the storage.

use crate::page::common::message::notice::Notice;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::buttons::{Button, icon_button};
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::Part;
use raftglass_text as text;
use yew::{Callback, Html, html};

/// Returns the button that opens the list of saved runs, where the user can make space.
pub fn delete_runs_button() -> Button {
    Button::new(text::DELETE_RUNS, Msg::Dialog(Some(Dialog::NewRun)))
}

#[derive(PartialEq)]
pub struct Notices {
    pub notices: Vec<Notice>,
    pub on: Callback<Msg>,
}

impl Part for Notices {
    fn view(&self) -> Html {
        let view = |notice: &Notice| {
            html! {
                <p class="notice" role="alert">
                    <span>{ notice.text() }</span>
                    { remedy(notice).map(|button| button.view(&self.on)).unwrap_or_default() }
                    { icon_button("quiet bare", text::DISMISS, icons::CLOSE, None, &self.on, Msg::DismissNotice(notice.clone())) }
                </p>
            }
        };
        html! { <>{ for self.notices.iter().map(view) }</> }
    }
}

/// Returns the button that solves a notice's problem, if there is one.
fn remedy(notice: &Notice) -> Option<Button> {
    match notice {
        Notice::Outdated => Some(Button::new(text::RELOAD, Msg::Reload)),
        Notice::NotFetched => Some(Button::new(text::TRY_AGAIN, Msg::LoadViews)),
        Notice::StorageFull(_) => Some(delete_runs_button()),
        Notice::UnreadableDisks(_) | Notice::Label(_) | Notice::Sentence(_) => None,
    }
}
