//! The views of sharing: the share dialog, and the banner of a run from a link or file.

use super::{BannerText, CopyResult, Ready};
use crate::page::arrivals::choose_file;
use crate::page::message::tools::ShareMsg;
use crate::page::message::{Dialog, Msg};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::dialog_header;
use raftglass_run::share::ShareError;
use raftglass_text as text;
use web_sys::HtmlInputElement;
use yew::{Callback, FocusEvent, Html, NodeRef, TargetCast as _, html};

/// Mail and chat programs cut links with more characters.
const LONG_LINK: usize = 8_000;

/// The progress bar, while the run is prepared.
pub fn gathering((done, all): (u64, u64), on: &Callback<Msg>) -> Html {
    html! {
        <div class="share">
            { dialog_header(text::SHARE_TITLE, on) }
            <p role="status">{ text::GATHERING }</p>
            <progress max={all.to_string()} value={done.to_string()} aria-label={text::GATHERING}></progress>
        </div>
    }
}

pub fn ready(ready: &Ready, field: &NodeRef, copied: Option<CopyResult>, on: &Callback<Msg>) -> Html {
    let Ready { run, link, too_large, .. } = ready;
    let length = link.chars().count();
    let long = length > LONG_LINK;
    let end = run.branches.first().map_or(0, |branch| branch.end.at.0);
    let (copy, save) = if long { ("", "main") } else { ("main", "") };
    let word = if copied == Some(CopyResult::Yes) { text::COPIED_LINK } else { text::COPY_LINK };
    let status = copied.map(|copied| match copied {
        CopyResult::Yes => text::LINK_IS_COPIED,
        CopyResult::ByHand => text::COPY_BY_HAND,
    });
    let select_all = |event: FocusEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            field.select();
        }
    };
    html! {
        <div class="share">
            { dialog_header(text::SHARE_TITLE, on) }
            <p>{ text::shares(end) }</p>
            if *too_large {
                <p class="hint long">{ text::share_error(&ShareError::TooLarge) }{ " " }{ text::DELETE_BRANCHES }</p>
            }
            <h3>{ text::LINK }</h3>
            <div class="share-link">
                <input ref={field} type="text" readonly=true value={link} aria-label={text::LINK}
                    aria-describedby="link-length" onfocus={select_all} />
                { Button { class: copy, ..Button::new(word, ShareMsg::Copy.into()) }.view(on) }
            </div>
            <p id="link-length" class={if long { "hint long" } else { "hint" }}>{ text::link_length(length, long) }</p>
            <p class="hint said" role="status">{ status }</p>
            <h3>{ text::FILE }</h3>
            <p class="hint">{ text::FILE_ABOUT }</p>
            <div class="share-file">
                { Button { class: save, ..Button::new(text::SAVE_FILE, ShareMsg::Save.into()) }.view(on) }
                { choose_file(text::OPEN_FILE, on) }
                { Button::new(text::debugging::DEBUG, Msg::Dialog(Some(Dialog::Debug))).view(on) }
            </div>
            <h3>{ text::picture::MOVING }</h3>
            <p class="hint">{ text::picture::ABOUT }</p>
            <div class="share-file">
                { Button::new(text::picture::MAKE, Msg::Dialog(Some(Dialog::Picture))).view(on) }
            </div>
            <h3>{ text::embedding::EMBED }</h3>
            <p class="hint">{ text::embedding::ABOUT }</p>
            <div class="share-file">
                { Button::new(text::embedding::EMBED, Msg::Dialog(Some(Dialog::Embed))).view(on) }
            </div>
        </div>
    }
}

pub fn banner(label: &BannerText, on: &Callback<Msg>) -> Html {
    let keep = Button { tooltip: text::KEEP_ABOUT.say(), ..Button::new(text::KEEP, ShareMsg::Keep.into()) };
    html! {
        <div class="notice arrived" role="status">
            <p>
                <span>{ label.sentence.clone() }</span>
                // Beside a difference, which the sentence names, there is nothing more to say.
                if !label.sentence.contains(&*label.replay) {
                    <span class="replay" aria-hidden="true">{ label.replay.clone() }</span>
                }
            </p>
            { keep.view(on) }
        </div>
    }
}
