//! The languages, and the current one.

use super::catalogue::Catalogue;
use std::cell::Cell;

/// Passes the languages other than English to another macro, a line each: the variant of [`Language`], the
/// BCP 47 tag, which names the file in `locales/`, the native name, and the module for the catalogue.
#[macro_export]
macro_rules! translations {
    ($then:ident) => {
        $then! {
            Chinese "zh-Hans" "简体中文" chinese,
        }
    };
}

macro_rules! languages {
    ($($language:ident $tag:literal $own_name:literal $module:ident,)+) => {
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
        pub enum Language {
            /// Needs no catalogue.
            #[default]
            English,
            $(#[doc = concat!("The language of [`", stringify!($module), "`](super::", stringify!($module), ").")] $language,)+
        }

        impl Language {
            pub const ALL: [Language; 1 + [$($tag),+].len()] = [Language::English, $(Language::$language),+];

            /// For the attribute `lang` (BCP 47): `en` or `zh-Hans`.
            pub const fn tag(self) -> &'static str {
                match self {
                    Language::English => "en",
                    $(Language::$language => $tag,)+
                }
            }

            pub const fn own_name(self) -> &'static str {
                match self {
                    Language::English => "English",
                    $(Language::$language => $own_name,)+
                }
            }

            /// The translations, for [`speak`]. The page loads them lazily.
            pub fn catalogue(self) -> Option<Catalogue> {
                match self {
                    Language::English => None,
                    $(Language::$language => Some(super::$module::catalogue()),)+
                }
            }
        }
    };
}
translations!(languages);

impl Language {
    /// Goes by the first part of the tag: `zh-CN` is Chinese, `en-GB` English.
    pub fn of_tag(tag: &str) -> Option<Language> {
        let first = tag.split('-').next()?.to_ascii_lowercase();
        Language::ALL.into_iter().find(|language| language.tag().split('-').next() == Some(&*first))
    }
}

thread_local! {
    // The page has one thread, and each test has its own.
    static CURRENT: Cell<Option<Catalogue>> = const { Cell::new(None) };
}

/// Switches to the language of a catalogue; `None` is English.
pub fn speak(catalogue: Option<Catalogue>) {
    CURRENT.set(catalogue);
}

/// The current language.
pub fn language() -> Language {
    CURRENT.get().map_or(Language::English, Catalogue::language)
}

/// The translation at an index of the current catalogue; `None` in English.
pub(super) fn translated(place: u16) -> Option<&'static str> {
    CURRENT.get()?.sentence(place)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn languages_are_known_by_the_first_part_of_a_tag() {
        for (tag, language) in [
            ("en", Some(Language::English)),
            ("en-GB", Some(Language::English)),
            ("EN", Some(Language::English)),
            ("zh", Some(Language::Chinese)),
            ("zh-CN", Some(Language::Chinese)),
            ("zh-Hans-SG", Some(Language::Chinese)),
            ("zhx", None),
            ("de", None),
            ("", None),
        ] {
            assert_eq!(Language::of_tag(tag), language, "{tag}");
        }
    }
}
