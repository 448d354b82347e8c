//! A read-only text field with a copy button and its status.

use crate::page::common::dom::clipboard::{self, CopyResult};
use raftglass_text::{self as text, Label, Language, embedding};
use yew::{AttrValue, Component, Context, Html, MouseEvent, NodeRef, Properties, html};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub label: AttrValue,
    pub text: AttrValue,
    pub rows: u8,
    /// The button's label.
    pub copy: Label,
    /// The status after copying.
    pub copied: Label,
    /// The button's CSS class.
    #[prop_or_default]
    pub class: &'static str,
    #[prop_or_else(text::language)]
    pub language: Language,
}

pub struct CopyField {
    field: NodeRef,
    copied: Option<CopyResult>,
}

impl Component for CopyField {
    type Message = CopyResult;
    type Properties = Props;

    fn create(_: &Context<CopyField>) -> CopyField {
        CopyField { field: NodeRef::default(), copied: None }
    }

    fn changed(&mut self, ctx: &Context<CopyField>, before: &Props) -> bool {
        self.copied = self.copied.filter(|_| before.text == ctx.props().text);
        true
    }

    fn update(&mut self, _: &Context<CopyField>, copied: CopyResult) -> bool {
        self.copied = Some(copied);
        true
    }

    fn view(&self, ctx: &Context<CopyField>) -> Html {
        let Props { label, text, rows, copy, copied, class, .. } = ctx.props();
        let (link, field, text_to_copy) = (ctx.link().clone(), self.field.clone(), text.clone());
        let on_copy = move |_: MouseEvent| {
            let link = link.clone();
            clipboard::copy(&text_to_copy, &field, move |result| link.send_message(result));
        };
        let status = self
            .copied
            .map(|result| if result == CopyResult::Copied { *copied } else { embedding::COPY_BY_HAND });
        html! {
            <div class="copy-field">
                <textarea ref={self.field.clone()} readonly=true spellcheck="false" rows={rows.to_string()} value={text}
                    aria-label={label} />
                <footer>
                    <p class="hint said" role="status">{ status }</p>
                    <button type="button" class={*class} onclick={on_copy}>{ *copy }</button>
                </footer>
            </div>
        }
    }
}
