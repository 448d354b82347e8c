//! Downloads: files that the page offers to save.
//!
//! A host page may forbid downloads from its iframe, and the browser does not report that to the frame. In
//! that case a dialog shows the file's content for the user to copy.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::message::tools::FileMsg;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::copy_field::CopyField;
use crate::page::common::widgets::dialog::dialog_header;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use raftglass_text as text;
use std::rc::Rc;
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url, Window, window};
use yew::{AttrValue, Callback, Html, html};

/// Time for which a download's object URL stays valid, in milliseconds. Safari asks the user before it reads
/// the file.
const OBJECT_URL_LIFETIME_MS: u32 = 60_000;

/// Starts a download, and opens the fallback dialog if the download may be blocked. Returns `None` if the
/// browser cannot create the file.
pub fn save(file: File, on: &Callback<Msg>) -> Option<()> {
    let window = window()?;
    let blob = match &file.content {
        Content::Text(text, mime_type) => {
            let options = BlobPropertyBag::new();
            options.set_type(mime_type);
            Blob::new_with_str_sequence_and_options(&Array::of1(&JsValue::from_str(text)), &options).ok()?
        }
        Content::Table(bytes, _) => binary_blob(bytes, "text/csv")?,
        Content::Archive(bytes, _) => binary_blob(bytes, "application/zip")?,
        Content::Picture(blob, _) => blob.clone(),
    };
    let url = Url::create_object_url_with_blob(&blob).ok()?;
    let link = window.document()?.create_element("a").ok()?.dyn_into::<HtmlAnchorElement>().ok()?;
    link.set_href(&url);
    link.set_download(&file.name);
    link.click();
    Timeout::new(OBJECT_URL_LIFETIME_MS, move || drop(Url::revoke_object_url(&url))).forget();
    if !downloads_allowed(window) {
        on.emit(FileMsg(Rc::new(file)).into());
        on.emit(Msg::Dialog(Some(Dialog::File)));
    }
    Some(())
}

fn binary_blob(bytes: &[u8], mime_type: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(mime_type);
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(bytes)), &options).ok()
}

/// Returns whether downloads are certainly allowed. They are blocked if this frame or an ancestor has a
/// sandbox without `allow-downloads`, which cannot be checked across origins.
pub fn downloads_allowed(mut window: Window) -> bool {
    loop {
        match window.parent() {
            Ok(Some(parent)) if parent != window => {
                let Ok(Some(frame)) = window.frame_element() else { return false };
                let sandbox = frame.get_attribute("sandbox");
                if sandbox.is_some_and(|allowed| !allowed.contains("allow-downloads")) {
                    return false;
                }
                window = parent;
            }
            top => return top.is_ok(),
        }
    }
}

/// The fallback dialog, with the content of a download that may be blocked.
#[derive(Default)]
pub struct DownloadFallback {
    file: Option<Rc<File>>,
}

impl DownloadFallback {
    pub fn set_file(&mut self, FileMsg(file): &FileMsg) {
        self.file = Some(file.clone());
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(file) = &self.file else { return Html::default() };
        html! {
            <div class="share doubted">
                { dialog_header(text::SAVE_FILE, on) }
                { match &file.content {
                    Content::Text(content, _) | Content::Table(_, content) => html! {
                        <>
                            <p>{ text::text_not_saved(&file.name) }</p>
                            <CopyField label={file.name.clone()} text={content} rows=8 copy={text::COPY_FILE} class="main"
                                copied={text::FILE_IS_COPIED} />
                        </>
                    },
                    Content::Archive(_, files) => html! {
                        <>
                            <p>{ text::archive_not_saved(&file.name) }</p>
                            { for files.iter().map(|(name, content)| archived_file(name, content)) }
                        </>
                    },
                    Content::Picture(_, data_url) => html! {
                        <>
                            <p>{ text::picture_not_saved(&file.name) }</p>
                            <img src={data_url} alt={file.name.clone()} />
                        </>
                    },
                } }
            </div>
        }
    }
}

/// Renders the name and the text of one file of a zip file.
fn archived_file(name: &str, content: &AttrValue) -> Html {
    html! {
        <div class="archived" role="group" aria-label={name.to_owned()}>
            <b>{ name }</b>
            <CopyField label={name.to_owned()} text={content} rows=3 copy={text::COPY_FILE} copied={text::FILE_IS_COPIED} />
        </div>
    }
}
