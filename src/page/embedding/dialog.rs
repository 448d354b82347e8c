//! The embed dialog: options, a preview, and the code to copy into a course page.

mod fields;
mod preview;

use crate::page::common::message::Msg;
use crate::page::common::message::tools::EmbedMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::copy_field::CopyField;
use crate::page::common::widgets::dialog::dialog_header;
use fields::Fields;
use preview::Preview;
use raftglass_embed::{Layout, Options, ScriptSource};
use raftglass_text::embedding as text;
use raftglass_view::embedding::embed_code::{Embedding, Form, Site, Source};
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(Default)]
pub struct EmbeddingTool {
    /// The current options; `None` while the dialog is closed.
    settings: Option<Rc<Embedding>>,
}

/// URL length in characters above which some hosts truncate URLs.
const LONG_URL_CHARS: usize = 8_000;

impl EmbeddingTool {
    /// Opens or closes the dialog. `script` is the script that produced the run, if any.
    pub fn open(&mut self, run: &RunState, script: Option<ScriptSource>, open: bool) {
        self.settings = open.then(|| Rc::new(initial_settings(run, script)));
    }

    pub fn handle_message(&mut self, EmbedMsg(settings): &EmbedMsg) {
        if let Some(current) = &mut self.settings {
            *current = settings.clone();
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(settings) = &self.settings else { return Html::default() };
        let fields = Fields { settings, on };
        let address = format!("{}?{}", site().page, settings.preview());
        html! {
            <section class="embedding" aria-labelledby="dialog-title">
                { dialog_header(text::EMBED, on) }
                <p class="hint">{ text::ABOUT }</p>
                <div class="embedding-choices">{ fields.view() }</div>
                <Preview {address} width={settings.width} height={settings.height} language={raftglass_text::language()} />
                { code_view(&fields) }
            </section>
        }
    }
}

/// Renders the HTML or link to copy.
fn code_view(fields: &Fields) -> Html {
    let form = fields.settings.form;
    let code = fields.settings.code(&site());
    let length = code.chars().count();
    let long = length > LONG_URL_CHARS && form != Form::Element;
    let hint = match form {
        Form::Frame => text::FRAME_ABOUT,
        Form::Element => text::ELEMENT_ABOUT,
        Form::Link => text::LINK_ABOUT,
    };
    let forms = [(Form::Frame, text::FRAME), (Form::Element, text::ELEMENT), (Form::Link, text::LINK)];
    html! {
        <section class="embedding-code" aria-label={text::COPY_AS}>
            { fields.radio_group("embed-form", text::COPY_AS, &forms, form, |embedding, form| embedding.form = form) }
            <p class="hint">{ hint }</p>
            <CopyField label={text::COPY_AS} text={code} rows=4 copy={text::COPY} class="main" copied={text::COPIED}>
                <p class={if long { "hint long" } else { "hint" }}>{ text::length(length, long) }</p>
            </CopyField>
        </section>
    }
}

/// Returns the options that the dialog opens with: the run's current speed, pause state and layout.
fn initial_settings(run: &RunState, script: Option<ScriptSource>) -> Embedding {
    let options = Options {
        speed: run.playback.fixed_speed(),
        paused: !run.playback.playing,
        panels: Some(*run.layout).filter(|layout| *layout != Layout::default()),
        ..Options::default()
    };
    Embedding::new(Source::of(run.session.world()).made_by(script), options)
}

/// Returns the URLs of this page and of `embed.js`, the script that embeds it as a custom element.
fn site() -> Site {
    let location = web_sys::window().map(|window| window.location());
    let origin = location.as_ref().and_then(|location| location.origin().ok()).unwrap_or_default();
    let path = location.and_then(|location| location.pathname().ok()).unwrap_or_default();
    let folder = path.rfind('/').map_or("/", |end| &path[..=end]);
    Site {
        page: format!("{origin}{path}"),
        element: format!("{origin}{folder}embed.js"),
        title: text::TITLE.to_string(),
    }
}
