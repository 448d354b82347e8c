//! The embed dialog: the choice of content, a preview, and the code to copy into a course page.

mod preview;

use crate::page::common::dom::single_file;
use crate::page::common::dom::url;
use crate::page::common::message::Msg;
use crate::page::common::message::tools::EmbedMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::copy_field::CopyField;
use crate::page::common::widgets::dialog::dialog_header;
use preview::Preview;
use raftglass_embed::{Options, ScriptSource};
use raftglass_text::{Label, embedding as text};
use raftglass_view::embedding::embed_code::{EmbeddedContent, Embedding, Form, Site, Source};
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(Default)]
pub struct EmbeddingTool {
    /// The current options; `None` while the dialog is closed.
    settings: Option<Rc<Embedding>>,
    /// Whether a task is open. It is embedded from its start, without a choice of content.
    is_task: bool,
}

impl EmbeddingTool {
    /// Opens or closes the dialog. `script` is the open task, or the script that produced the run.
    pub fn open(&mut self, run: &RunState, script: Option<ScriptSource>, open: bool) {
        self.is_task = run.task.is_some() && script.is_some();
        self.settings = open.then(|| {
            Rc::new(Embedding::new(Source::of(run.session.world()).made_by(script), Options::default()))
        });
    }

    pub fn handle_message(&mut self, EmbedMsg(settings): &EmbedMsg) {
        if let Some(current) = &mut self.settings {
            *current = settings.clone();
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let Some(settings) = &self.settings else { return Html::default() };
        let site = site();
        let address = format!("{}?{}", site.page, settings.preview());
        // The single file has no `embed.js` beside it, and makes no requests, not even for a preview.
        let is_single_file = single_file::is_active();
        // Web servers reject a long URL, also for the preview. The element passes its script in another way.
        let is_long = address.len() > raftglass_embed::MAX_URL_CHARS;
        let mut contents = vec![(EmbeddedContent::Cluster, text::CLUSTER), (EmbeddedContent::Run, text::RUN)];
        contents.extend(settings.source.has_script().then_some((EmbeddedContent::Script, text::SCRIPT)));
        let mut forms =
            vec![(Form::Frame, text::FRAME), (Form::Element, text::ELEMENT), (Form::Link, text::LINK)];
        forms.retain(|(form, _)| !is_single_file || *form != Form::Element);
        let hint = match settings.form {
            Form::Frame => text::FRAME_ABOUT,
            Form::Element => text::ELEMENT_ABOUT,
            Form::Link => text::LINK_ABOUT,
        };
        let choose_form = |form| Embedding { form, ..(**settings).clone() };
        html! {
            <section class="embedding" aria-labelledby="dialog-title">
                { dialog_header(text::EMBED, on) }
                if !is_single_file && !is_long {
                    <Preview address={address.clone()} language={raftglass_text::language()} />
                }
                <div class="embedding-code">
                    if !self.is_task {
                        { radio_group(text::WHAT, &contents, settings.what, &|what| with_content(settings, what), on) }
                    }
                    { radio_group(text::COPY_AS, &forms, settings.form, &choose_form, on) }
                    if url::is_local() {
                        <p class="bad">{ text::LOCAL_URL }</p>
                    } else {
                        <p class="hint">{ hint }</p>
                    }
                    if is_long && settings.form != Form::Element {
                        <p class="bad">{ text::length(address.len(), true) }</p>
                    }
                    <CopyField label={text::COPY_AS} text={settings.code(&site)} rows=4 copy={text::COPY} class="main"
                        copied={text::COPIED} />
                </div>
            </section>
        }
    }
}

/// Returns the settings for another content. Only a moment of a run starts paused, so that readers see it.
fn with_content(settings: &Embedding, what: EmbeddedContent) -> Embedding {
    let options = Options { paused: what == EmbeddedContent::Run, ..Options::default() };
    Embedding { what, options, ..settings.clone() }
}

/// Renders radio buttons. `choose` returns the settings that result from an option.
fn radio_group<T: Copy + PartialEq>(
    label: Label,
    options: &[(T, Label)],
    current: T,
    choose: &dyn Fn(T) -> Embedding,
    on: &Callback<Msg>,
) -> Html {
    let radios = options.iter().map(|&(value, caption)| {
        let chosen = Rc::new(choose(value));
        let onchange = on.reform(move |_| EmbedMsg(chosen.clone()).into());
        html! { <label><input type="radio" name={label} checked={value == current} {onchange} /><span>{ caption }</span></label> }
    });
    html! {
        <>
            <span aria-hidden="true">{ label }</span>
            <div class="choice" role="radiogroup" aria-label={label}>{ for radios }</div>
        </>
    }
}

/// Returns the URLs of this page and of `embed.js`, the script that embeds it as a custom element.
fn site() -> Site {
    let page = url::page_url();
    let folder = page.rsplit_once('/').map_or("", |(folder, _)| folder);
    Site { element: format!("{folder}/embed.js"), title: text::TITLE.to_string(), page }
}
