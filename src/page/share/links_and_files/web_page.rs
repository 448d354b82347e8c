//! *Save as a web page*: the whole web app in one HTML file, with a lesson, challenge or run inside.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::dom::{single_file, site_file};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::ShareMsg;
use crate::page::common::widgets::download;
use raftglass_text::share::web_page as text;
use raftglass_view::share::saved_page::PageContent;
use wasm_bindgen_futures::spawn_local;
use yew::{Callback, Html, html};

/// The state of the last attempt to save a page.
#[derive(Default)]
pub enum Saving {
    #[default]
    Idle,
    Packing,
    /// The message that says where the page was saved, or why it was not.
    Finished(Result<String, String>),
}

impl Saving {
    /// Packs a page and downloads it, unless one is being packed. A run's page is named after `seed`.
    pub fn start(
        &mut self,
        content: Option<PageContent>,
        title: Option<String>,
        seed: u64,
        on: &Callback<Msg>,
    ) {
        if site_file::lacks_npm_packages() {
            *self = Saving::Finished(Err(text::NO_NPM_PACKAGES.to_string()));
            return;
        }
        if matches!(std::mem::replace(self, Saving::Packing), Saving::Packing) {
            return;
        }
        let on = on.clone();
        spawn_local(async move {
            let name =
                content.as_ref().map_or("raftglass.html".to_owned(), |content| file_name(content, seed));
            let message = single_file::pack(content.as_ref(), title.as_ref())
                .await
                .map_err(|cause| text::not_packed(&cause))
                .map(|page| {
                    let message = text::packed(&name);
                    download::save(File { name, content: Content::Text(page.into(), "text/html") }, &on);
                    message
                });
            on.emit(ShareMsg::PageSaved(message).into());
        });
    }

    /// Removes the message about the last page.
    pub fn clear(&mut self) {
        if let Saving::Finished(_) = self {
            *self = Saving::Idle;
        }
    }

    pub fn view(&self) -> Html {
        let (class, message) = match self {
            Saving::Idle => ("hint said", String::new()),
            Saving::Packing => ("hint said", text::PACKING.to_string()),
            Saving::Finished(Ok(message)) => ("hint said", message.clone()),
            Saving::Finished(Err(message)) => ("hint said long", message.clone()),
        };
        html! { <p {class} role="status">{ message }</p> }
    }
}

fn file_name(content: &PageContent, seed: u64) -> String {
    match content {
        PageContent::Query(query) => format!("{}.html", query.replace(['=', '*'], "-")),
        PageContent::Script { name, .. } => format!("{name}.html"),
        PageContent::Run(_) => format!("raftglass-{seed}.html"),
    }
}
