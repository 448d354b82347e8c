//! The embed dialog's preview: the iframe as a course page would show it, scaled down.

use crate::page::common::dom::query::set_style;
use raftglass_text::{Language, embedding as text};
use raftglass_view::embedding::embed_code::Embedding;
use web_sys::HtmlElement;
use yew::{AttrValue, Component, Context, Html, NodeRef, Properties, html};

/// The likely width of a course page, in CSS pixels.
const WIDTH: f64 = 800.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub address: AttrValue,
    /// The page's language. A change re-renders the preview.
    pub language: Language,
}

pub struct Preview {
    container: NodeRef,
    frame: NodeRef,
    blocked: bool,
}

impl Component for Preview {
    /// Sent when the iframe has loaded: whether the browser blocked it.
    type Message = bool;
    type Properties = Props;

    fn create(_: &Context<Preview>) -> Preview {
        Preview { container: NodeRef::default(), frame: NodeRef::default(), blocked: false }
    }

    fn update(&mut self, _: &Context<Preview>, blocked: bool) -> bool {
        // The dialog may have been opened after it was rendered, so its width may be known only now.
        self.fit();
        std::mem::replace(&mut self.blocked, blocked) != blocked
    }

    fn view(&self, ctx: &Context<Preview>) -> Html {
        let address = &ctx.props().address;
        let frame = self.frame.clone();
        let onload = ctx.link().callback(move |_| is_blocked(&frame));
        html! {
            <section class="embedding-preview" aria-label={text::PREVIEW} ref={self.container.clone()}>
                // Keyed by URL, so that a new URL creates a new iframe instead of adding to the browser's
                // history.
                <iframe key={address.to_string()} ref={self.frame.clone()} src={address} title={text::PREVIEW} {onload} />
                if self.blocked {
                    <p class="hint" role="status">{ text::NO_PREVIEW }</p>
                }
            </section>
        }
    }

    fn rendered(&mut self, _: &Context<Preview>, _: bool) {
        self.fit();
    }
}

impl Preview {
    /// Sizes and scales the iframe, and gives the container the scaled height. Returns `None` if they are not
    /// laid out yet.
    fn fit(&self) -> Option<()> {
        let (container, frame) = (self.container.cast::<HtmlElement>()?, self.frame.cast::<HtmlElement>()?);
        let (width, height) = (WIDTH, f64::from(Embedding::HEIGHT));
        if container.client_width() == 0 {
            return None;
        }
        let scale = (f64::from(container.client_width()) / width).min(1.0);
        set_style(&container, "height", &format!("{:.0}px", height * scale));
        set_style(&frame, "width", &format!("{width}px"));
        set_style(&frame, "height", &format!("{height}px"));
        set_style(&frame, "transform", &format!("scale({scale:.4})"));
        Some(())
    }
}

/// Returns whether the iframe was blocked. A frame that the content security policy forbids has no document
/// that the page can read.
fn is_blocked(frame: &NodeRef) -> bool {
    let frame = frame.cast::<web_sys::HtmlIFrameElement>();
    frame.is_some_and(|frame| frame.content_document().is_none())
}
