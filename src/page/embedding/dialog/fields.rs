//! The form fields of the embed dialog.

use crate::page::common::message::Msg;
use crate::page::common::message::tools::EmbedMsg;
use crate::page::common::widgets::memoized_component::on_event;
use raftglass_embed::{Dock, Layout, Panel, Part, Persist, Theme};
use raftglass_run::RunId;
use raftglass_text::{self as text, Label, Language, embedding};
use raftglass_view::embedding::embed_code::{EmbeddedContent, Embedding};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::{AttrValue, Callback, Event, Html, TargetCast as _, html};

/// Renders form fields that show `settings` and emit a changed copy of it.
pub struct Fields<'a> {
    pub settings: &'a Rc<Embedding>,
    pub on: &'a Callback<Msg>,
}

/// Function that parses the text of an input into an `Embedding`. Returns `None` if the text is invalid.
type ParseInto = fn(&mut Embedding, &str) -> Option<()>;

impl Fields<'_> {
    pub fn view(&self) -> Html {
        let Embedding { source, what: content, options, .. } = &**self.settings;
        let mut contents =
            vec![(EmbeddedContent::Cluster, embedding::CLUSTER), (EmbeddedContent::Run, embedding::RUN)];
        if source.has_script() {
            contents.push((EmbeddedContent::Script, embedding::SCRIPT));
        }
        let starts = [(false, embedding::PLAYING), (true, embedding::PAUSED)];
        let themes = [
            (None, embedding::AUTO),
            (Some(Theme::Light), embedding::LIGHT),
            (Some(Theme::Dark), embedding::DARK),
        ];
        let mut languages = vec![(None, embedding::AUTO.as_str())];
        languages.extend(Language::ALL.map(|language| (Some(language), language.own_name())));
        let storages = [
            (Persist::None, embedding::FORGOTTEN),
            (Persist::Session, embedding::OF_THE_TAB),
            (Persist::Named, embedding::OF_THE_BROWSER),
        ];
        let persist = options.persist.unwrap_or(Persist::None);
        html! {
            <>
                { self.radio_group("embed-what", embedding::WHAT, &contents, *content, |embedding, content| embedding.what = content) }
                { self.radio_group("embed-begins", embedding::BEGINS, &starts, options.paused, |embedding, paused| embedding.options.paused = paused) }
                { self.radio_group("embed-theme", embedding::COLOURS, &themes, options.theme, |embedding, theme| embedding.options.theme = theme) }
                { self.radio_group("embed-language", embedding::LANGUAGE, &languages, options.language, |embedding, language| embedding.options.language = language) }
                { self.radio_group("embed-persist", embedding::DISKS, &storages, persist, set_persist) }
                if persist != Persist::None {
                    { self.id_field() }
                }
                { checkbox_group(embedding::PARTS, &Part::EVERY.map(|part| self.part(part))) }
                { checkbox_group(text::PANELS, &Panel::EVERY.map(|panel| self.panel(panel))) }
                { self.size_fields() }
            </>
        }
    }

    pub fn radio_group<T: Copy + PartialEq>(
        &self,
        name: &'static str,
        label: Label,
        options: &[(T, impl Copy + Into<AttrValue>)],
        current: T,
        set: fn(&mut Embedding, T),
    ) -> Html {
        let radios = options.iter().map(|&(value, caption)| html! {
            <label>
                <input type="radio" {name} checked={value == current} onchange={self.on_change(&|embedding| set(embedding, value))} />
                <span>{ Into::<AttrValue>::into(caption) }</span>
            </label>
        });
        row(label, html! { <div class="choice" role="radiogroup" aria-label={label}>{ for radios }</div> })
    }

    fn checkbox(&self, label: Label, checked: bool, toggle: &dyn Fn(&mut Embedding)) -> Html {
        html! {
            <label class="check"><input type="checkbox" {checked} onchange={self.on_change(toggle)} />{ label }</label>
        }
    }

    fn part(&self, part: Part) -> Html {
        let label = match part {
            Part::Head => embedding::HEAD,
            Part::Narration => embedding::NARRATION,
            Part::Timeline => text::TIMELINE,
            Part::Controls => text::CONTROLS,
            Part::Command => embedding::COMMAND,
            Part::Links => embedding::LINKS,
            Part::Exits => embedding::EXITS,
        };
        let hide = self.settings.options.hide;
        self.checkbox(label, !hide.has(part), &|embedding| embedding.options.hide = hide.toggled(part))
    }

    fn panel(&self, panel: Panel) -> Html {
        let layout = self.settings.options.panels.unwrap_or_default();
        let shown = layout.place(panel).is_some();
        let default_dock = Layout::default().place(panel).or(Some(Dock::Side));
        let toggled = layout.moving(panel, if shown { None } else { default_dock });
        let panels = Some(toggled).filter(|layout| *layout != Layout::default());
        self.checkbox(panel.title(), shown, &|embedding| embedding.options.panels = panels)
    }

    fn id_field(&self) -> Html {
        let value = self.settings.options.id.as_ref().map(ToString::to_string).unwrap_or_default();
        let onchange =
            self.on_text_change(|embedding, text| RunId::new(text).map(|id| embedding.options.id = Some(id)));
        let input = html! {
            <input type="text" class="embed-id" pattern="[a-z0-9\\-]{1,40}" required=true maxlength="40" {value}
                title={text::FITS_ID} aria-label={embedding::ID} {onchange} />
        };
        row(embedding::ID, input)
    }

    fn size_fields(&self) -> Html {
        let (min, max) = Embedding::SIDE;
        let input = |name: Label, pixels: Option<u32>, required: bool, parse: ParseInto| {
            let value = pixels.map(|pixels| pixels.to_string()).unwrap_or_default();
            html! {
                <input type="number" inputmode="numeric" min={min.to_string()} max={max.to_string()} {required} {value}
                    placeholder="100%" title={name} aria-label={name} onchange={self.on_text_change(parse)} />
            }
        };
        let width = input(embedding::WIDTH, self.settings.width, false, |embedding, text| {
            embedding.width = if text.is_empty() { None } else { Some(parse_pixels(text)?) };
            Some(())
        });
        let height = input(embedding::HEIGHT, Some(self.settings.height), true, |embedding, text| {
            parse_pixels(text).map(|pixels| embedding.height = pixels)
        });
        row(
            embedding::SIZE,
            html! { <div class="sides">{ width }<span aria-hidden="true">{ "×" }</span>{ height }</div> },
        )
    }

    fn on_change(&self, change: &dyn Fn(&mut Embedding)) -> Callback<Event> {
        let mut changed = self.settings.clone();
        change(Rc::make_mut(&mut changed));
        self.on.reform(move |_| EmbedMsg(changed.clone()).into())
    }

    /// Returns a handler that applies the input's text with `parse`. Invalid text changes nothing and is
    /// reported by the browser.
    fn on_text_change(&self, parse: ParseInto) -> Callback<Event> {
        let settings = self.settings.clone();
        on_event(self.on, move |event: Event| {
            let input =
                event.target_dyn_into::<HtmlInputElement>().filter(HtmlInputElement::report_validity)?;
            let mut changed = settings.clone();
            parse(Rc::make_mut(&mut changed), &input.value())?;
            Some(EmbedMsg(changed))
        })
    }
}

fn row(label: Label, fields: Html) -> Html {
    html! { <div class="embedding-row"><span aria-hidden="true">{ label }</span>{ fields }</div> }
}

fn checkbox_group(label: Label, checkboxes: &[Html]) -> Html {
    row(
        label,
        html! { <div class="checks" role="group" aria-label={label}>{ for checkboxes.iter().cloned() }</div> },
    )
}

/// Sets the persistence mode. Persistent disks need an id to be stored under, so a default is supplied.
fn set_persist(Embedding { options, .. }: &mut Embedding, persist: Persist) {
    options.persist = Some(persist);
    options.id = options.id.take().or_else(|| RunId::new("my-cluster")).filter(|_| persist != Persist::None);
}

fn parse_pixels(text: &str) -> Option<u32> {
    let (min, max) = Embedding::SIDE;
    text.parse().ok().filter(|pixels| (min..=max).contains(pixels))
}
