//! The views of sharing: the share dialog, and the banner of a run from a link or file.

use super::{BannerText, CopyResult, Ready, Share};
use crate::page::common::dom::{single_file, url};
use crate::page::common::message::tools::ShareMsg;
use crate::page::common::message::{Dialog, Msg, exits};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::file_picker::file_picker;
use raftglass_run::share::ShareError;
use raftglass_text::share::{grading, picture, storyboard, web_page};
use raftglass_text::{self as text, Label};
use web_sys::HtmlInputElement;
use yew::{Callback, FocusEvent, Html, TargetCast as _, html};

/// Renders the share dialog with a progress bar, while the run is being exported.
pub fn progress_view(progress_bar: Html, on: &Callback<Msg>) -> Html {
    html! {
        <div class="share">
            { dialog_header(text::SHARE_TITLE, on) }
            { progress_bar }
        </div>
    }
}

/// Renders the share dialog with the finished link and file.
pub fn ready(share: &Share, ready: &Ready, on: &Callback<Msg>) -> Html {
    let (field, copied) = (&share.field, share.copied);
    let Ready { run, too_large, .. } = ready;
    let link = share.link(ready);
    let is_task_link = share.task_link.is_some() && !share.shares_attempt;
    let length = link.chars().count();
    let long = length > raftglass_embed::MAX_URL_CHARS;
    let end = run.branches.first().map_or(0, |branch| branch.end.at.0);
    let is_local = url::is_local();
    let (copy_class, page_class, save_class) = match (is_local, long) {
        (true, false) => ("", "main", ""),
        (_, true) => ("", "", "main"),
        (false, false) => ("main", "", ""),
    };
    let copy_label = if copied == Some(CopyResult::Copied) { text::COPIED_LINK } else { text::COPY_LINK };
    let status = copied.map(|copied| match copied {
        CopyResult::Copied => text::LINK_IS_COPIED,
        CopyResult::Selected => text::COPY_BY_HAND,
    });
    let select_all = |event: FocusEvent| event.target_dyn_into().iter().for_each(HtmlInputElement::select);
    let button =
        |label, about: Label, msg| Button { tooltip: about.as_str(), ..Button::new(label, msg) }.view(on);
    html! {
        <div class="share">
            { dialog_header(text::SHARE_TITLE, on) }
            if !is_local && share.task_link.is_none() {
                <p>{ text::shares(end) }</p>
            }
            if *too_large {
                <p class="hint long">{ text::share_error(&ShareError::TooLarge) }{ " " }{ text::DELETE_BRANCHES }</p>
            }
            <h3>{ text::LINK }</h3>
            <div class="share-link">
                <input ref={field} type="text" readonly=true value={link} aria-label={text::LINK}
                    aria-describedby="link-length" onfocus={select_all} />
                { Button { class: copy_class, ..Button::new(copy_label, ShareMsg::Copy.into()) }.view(on) }
            </div>
            <p id="link-length" class={if long { "hint long" } else { "hint" }}>
                { if is_task_link && !long { text::TASK_LINK_ABOUT.to_string() } else { text::link_length(length, long) } }
            </p>
            // The run of an exercise shows nothing of it.
            if share.task_link.is_some() && !share.is_exercise {
                <label class="check">
                    <input type="checkbox" checked={share.shares_attempt} onchange={on.reform(|_| ShareMsg::ToggleAttempt.into())} />
                    { text::SHARE_ATTEMPT }
                </label>
            }
            if is_local {
                <p class="hint long">{ text::embedding::LOCAL_URL }</p>
            }
            <p class="hint said" role="status">{ status }</p>
            <h3>{ text::FILE }</h3>
            <p class="hint">
                { if share.task.is_some() { web_page::WITH_TASK } else { web_page::WITH_RUN } }
                if share.has_storyboard {
                    { " " }{ storyboard::ABOUT }
                }
            </p>
            <div class="share-file">
                { Button { class: page_class, ..Button::new(web_page::SAVE, ShareMsg::SavePage.into()) }.view(on) }
                if share.has_storyboard {
                    { Button::new(storyboard::STORYBOARD, Msg::Dialog(Some(Dialog::Storyboard))).view(on) }
                }
                if share.can_grade {
                    { file_picker(grading::GRADE_CODES, on) }
                }
                if !single_file::is_active() {
                    { button(web_page::DOWNLOAD_APP, web_page::DOWNLOAD_APP_ABOUT, ShareMsg::SaveApp.into()) }
                }
            </div>
            { share.saving_page.view() }
            <p class="hint">{ text::FILE_ABOUT }</p>
            <div class="share-file">
                { Button { class: save_class, ..Button::new(text::SAVE_FILE, ShareMsg::Save.into()) }.view(on) }
                if exits::can_leave() {
                    { file_picker(text::OPEN_FILE, on) }
                }
            </div>
            <h3>{ picture::FOR_MATERIAL }</h3>
            <div class="share-file">
                { button(text::embedding::EMBED, text::embedding::ABOUT, Msg::Dialog(Some(Dialog::Embed))) }
                { button(picture::MAKE, picture::ABOUT, Msg::Dialog(Some(Dialog::Picture))) }
            </div>
        </div>
    }
}

pub fn banner(banner_text: &BannerText, on: &Callback<Msg>) -> Html {
    let keep = Button {
        tooltip: text::KEEP_ABOUT.as_str(),
        ..Button::new(text::KEEP, ShareMsg::SaveInBrowser.into())
    };
    html! {
        <div class="notice arrived" role="status">
            <p>
                <span>{ banner_text.sentence.clone() }</span>
                if let Some(replay) = &banner_text.replay {
                    <span class="replay" aria-hidden="true">{ replay }</span>
                }
            </p>
            { keep.view(on) }
        </div>
    }
}
