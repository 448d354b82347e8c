//! The page's language, and its menu. `visit.js` lists the preferred languages: from the URL, the stored choice and the
//! browser. The first known one wins. Catalogues other than English are fetched on demand.

use crate::page::browser;
use crate::page::message::Msg;
use crate::page::widgets::icons::{self, icon};
use raftglass_text::embedding::LANGUAGE;
use raftglass_text::{self as text, Catalogue, Language};
use web_sys::{Element, HtmlSelectElement};
use yew::{Callback, Event, Html, TargetCast as _, html};

/// `visit.js` reads it, too.
const PREFERENCE_KEY: &str = "language";

/// The language to start with.
pub fn wanted() -> Language {
    let tags = root().and_then(|root| root.get_attribute("data-languages")).unwrap_or_default();
    tags.split(' ').find_map(Language::of_tag).unwrap_or_default()
}

/// Switches to the language of this catalogue; to English without one.
pub fn say(catalogue: Option<Catalogue>) {
    text::set_language(catalogue);
    if let Some(root) = root() {
        root.set_attribute("lang", text::language().tag()).ok();
    }
}

pub fn remember(language: Language) {
    browser::set_preference(PREFERENCE_KEY, language.tag());
}

fn root() -> Option<Element> {
    web_sys::window()?.document()?.document_element()
}

/// The menu of languages, by their own names.
pub fn menu(on: &Callback<Msg>) -> Html {
    let now = text::language();
    let on = on.clone();
    let choose = move |event: Event| {
        let Some(menu) = event.target_dyn_into::<HtmlSelectElement>() else { return };
        let chosen = Language::of_tag(&menu.value());
        // The fetch of its catalogue may fail.
        menu.set_value(now.tag());
        // The next key is meant for the cluster.
        menu.blur().ok();
        if let Some(language) = chosen {
            on.emit(Msg::Language(language));
        }
    };
    // An option that the user has picked ignores `selected`, so the key replaces it with a new element.
    let option = |language: Language| {
        let (tag, selected) = (language.tag(), language == now);
        html! { <option key={format!("{tag} {selected}")} value={tag} lang={tag} {selected}>{ language.own_name() }</option> }
    };
    html! {
        <span class="quiet language" title={LANGUAGE}>
            { icon(icons::LANGUAGE) }
            <select aria-label={LANGUAGE} onchange={choose}>{ for Language::ALL.map(option) }</select>
        </span>
    }
}

/// Puts each language's catalogue into a wasm chunk of its own.
macro_rules! fetched_apart {
    ($($language:ident $tag:literal $own_name:literal $module:ident,)+) => {
        $(
            browser::fetched_with!($module, $module() -> Catalogue { text::$module::catalogue() });
        )+

        /// The argument for [`say`]; `None` if the fetch has failed.
        pub async fn fetch(language: Language) -> Option<Option<Catalogue>> {
            match language {
                Language::English => Some(None),
                $(Language::$language => $module().await.ok().map(Some),)+
            }
        }
    };
}
raftglass_text::translations!(fetched_apart);
