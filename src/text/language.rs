//! The languages, and the one that is in force.

use super::catalogue::Catalogue;
use std::cell::Cell;

/// The languages beside English, a line each: its name here, its tag (BCP 47), what it is called by those who speak it, and
/// the module of this room that has its catalogue. Gives the lines to another macro.
macro_rules! translations {
    ($then:ident) => {
        $then! {
            Chinese "zh-Hans" "简体中文" chinese,
        }
    };
}
pub(crate) use translations;

macro_rules! languages {
    ($($language:ident $tag:literal $own_name:literal $module:ident,)+) => {
        /// A language that everything can be said in.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
        pub enum Language {
            /// English, which is in the program.
            #[default]
            English,
            $(#[doc = concat!("The language of [`", stringify!($module), "`](super::", stringify!($module), ").")] $language,)+
        }

        impl Language {
            pub const ALL: [Language; 1 + [$($tag),+].len()] = [Language::English, $(Language::$language),+];

            /// What a document in the language has as its `lang` (BCP 47): `en` or `zh-Hans`.
            #[must_use]
            pub const fn tag(self) -> &'static str {
                match self {
                    Language::English => "en",
                    $(Language::$language => $tag,)+
                }
            }

            /// What the language is called by those who speak it.
            #[must_use]
            pub const fn own_name(self) -> &'static str {
                match self {
                    Language::English => "English",
                    $(Language::$language => $own_name,)+
                }
            }

            /// Its sentences, to be given to [`speak`]. The page fetches them apart.
            #[must_use]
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
    /// The language of such a tag, by its first part: `zh-CN` is Chinese, `en-GB` English.
    #[must_use]
    pub fn of_tag(tag: &str) -> Option<Language> {
        let first = tag.split('-').next()?.to_ascii_lowercase();
        Language::ALL.into_iter().find(|language| language.tag().split('-').next() == Some(&*first))
    }
}

thread_local! {
    // A page has one thread; of tests, each has one of its own.
    static CURRENT: Cell<Option<Catalogue>> = const { Cell::new(None) };
}

/// Says everything in the language of a catalogue from now on, or in English.
pub fn speak(catalogue: Option<Catalogue>) {
    CURRENT.set(catalogue);
}

/// The language that is in force.
#[must_use]
pub fn language() -> Language {
    CURRENT.get().map_or(Language::English, Catalogue::language)
}

/// What stands at a place of the catalogue that is in force.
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
