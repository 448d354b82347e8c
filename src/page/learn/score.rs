//! Renders a task's score and result code.

use crate::page::common::dom::url;
use crate::page::common::widgets::copy_field::CopyField;
use raftglass_text::learn::lessons as text;
use raftglass_view::learn::score::Score;
use web_sys::{FocusEvent, HtmlInputElement};
use yew::{Html, TargetCast as _, html};

pub fn view_points(score: &Score) -> Html {
    html! { <p>{ text::questions_right(score.points, score.of) }</p> }
}

pub fn view(score: &Score) -> Html {
    let is_assignment = url::saved_task().is_some();
    let select_all = |event: FocusEvent| event.target_dyn_into().iter().for_each(HtmlInputElement::select);
    html! {
        <>
        if score.actions.is_none() { { view_points(score) } }
        <details class="result-code" open={is_assignment}>
            <summary>{ text::RESULT_CODE }</summary>
            <p>{ text::RESULT_CODE_ABOUT }</p>
            if is_assignment {
                <CopyField label={text::RESULT_CODE} text={score.code.clone()} rows=1 copy={text::COPY_CODE}
                    copied={text::CODE_IS_COPIED} class="main" />
            } else {
                <input readonly=true value={score.code.clone()} aria-label={text::RESULT_CODE} onfocus={select_all} />
            }
        </details>
        </>
    }
}
