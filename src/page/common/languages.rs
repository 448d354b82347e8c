//! The page's language, and its menu. `visit.js` lists the preferred languages: from the URL, the stored choice, the
//! element's page and the browser. The first known one wins. Catalogues other than English are fetched on demand.

use crate::page::common::browser;
use crate::page::common::chunks::fetched_with;
use crate::page::common::dom::query::root;
use crate::page::common::message::Msg;
use crate::page::common::widgets::icons::{self, icon};
use raftglass_text::embedding::LANGUAGE;
use raftglass_text::{self as text, Catalogue, Language};
use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, TargetCast as _, html};

/// The name of the language preference, which `visit.js` also reads.
const PREFERENCE_KEY: &str = "language";

/// Defines `load`, and puts each language's catalogue of translations into its own WebAssembly chunk.
macro_rules! language_chunks {
    ($($language:ident $tag:literal $own_name:literal $module:ident,)+) => {
        $(
            fetched_with!($module, $module() -> Catalogue { text::$module::catalogue() });
        )+

        /// Fetches a language's catalogue of translations. Returns `Some(None)` for English,
        /// and `None` if the fetch fails.
        pub async fn load(language: Language) -> Option<Option<Catalogue>> {
            match language {
                Language::English => Some(None),
                $(Language::$language => $module().await.ok().map(Some),)+
            }
        }
    };
}
raftglass_text::translations!(language_chunks);

/// Returns the user's first preferred language that the page supports, or English.
pub fn preferred() -> Language {
    let tags = root().and_then(|root| root.get_attribute("data-languages")).unwrap_or_default();
    tags.split(' ').find_map(Language::of_tag).unwrap_or_default()
}

/// Switches the page to the language of this catalogue of translations, or to English for `None`.
pub fn activate(catalogue: Option<Catalogue>) {
    text::set_language(catalogue);
    if let Some(root) = root() {
        root.set_attribute("lang", text::language().tag()).ok();
    }
}

/// Stores the user's choice of language.
pub fn save_preference(language: Language) {
    browser::set_preference(PREFERENCE_KEY, language.tag());
}

/// Returns whether the user has chosen a language in the full page.
pub fn has_preference() -> bool {
    browser::preference(PREFERENCE_KEY).is_some()
}

/// Renders the language menu, which lists each language by its native name.
pub fn menu(on: &Callback<Msg>) -> Html {
    let current = text::language();
    let on = on.clone();
    let choose = move |event: Event| {
        let Some(menu) = event.target_dyn_into::<HtmlSelectElement>() else { return };
        let chosen = Language::of_tag(&menu.value());
        // Show the current language until the new catalogue has arrived, since the fetch may fail.
        menu.set_value(current.tag());
        // Let the next key act as a shortcut.
        menu.blur().ok();
        if let Some(language) = chosen {
            on.emit(Msg::Language(language));
        }
    };
    // An option that the user has picked ignores `selected`, so the key replaces it with a new element.
    let option = |language: Language| {
        let (tag, selected) = (language.tag(), language == current);
        html! { <option key={format!("{tag} {selected}")} value={tag} lang={tag} {selected}>{ language.own_name() }</option> }
    };
    html! {
        <span class="quiet language" title={LANGUAGE}>
            { icon(icons::LANGUAGE) }
            <select aria-label={LANGUAGE} onchange={choose}>{ for Language::ALL.map(option) }</select>
        </span>
    }
}
