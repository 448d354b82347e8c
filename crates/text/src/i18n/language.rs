//! The supported languages and the current language.

use super::catalogue::Catalogue;
use std::cell::Cell;

/// Invokes another macro with the languages other than English. Each line has the [`Language`] variant, the
/// BCP 47 tag (which names the file in `locales/`), the native name, and the catalogue's module.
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
            /// The source language, which needs no catalogue.
            #[default]
            English,
            $(#[doc = concat!("The language of [`", stringify!($module), "`](crate::", stringify!($module), ").")] $language,)+
        }

        impl Language {
            pub const ALL: [Language; 1 + [$($tag),+].len()] = [Language::English, $(Language::$language),+];

            /// Returns the BCP 47 tag for the `lang` attribute: `en` or `zh-Hans`.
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

            /// Returns the table of translations for [`set_language`], or `None` for English. The page loads
            /// these tables lazily.
            pub fn catalogue(self) -> Option<Catalogue> {
                match self {
                    Language::English => None,
                    $(Language::$language => Some(crate::$module::catalogue()),)+
                }
            }
        }
    };
}
translations!(languages);

impl Language {
    /// Returns the language of a BCP 47 tag by its primary subtag (`zh-CN` is Chinese), or `None` if it is
    /// not supported.
    pub fn of_tag(tag: &str) -> Option<Language> {
        let first = tag.split('-').next()?.to_ascii_lowercase();
        Language::ALL.into_iter().find(|language| language.tag().split('-').next() == Some(&*first))
    }
}

thread_local! {
    // The page has one thread, and each test has its own.
    static CURRENT: Cell<Option<Catalogue>> = const { Cell::new(None) };
}

/// Sets the current thread's language to that of `catalogue`, a table of translations. `None` selects
/// English.
pub fn set_language(catalogue: Option<Catalogue>) {
    CURRENT.set(catalogue);
}

/// Calls `create` with English as the current language.
pub fn in_english<T>(create: impl FnOnce() -> T) -> T {
    let catalogue = CURRENT.take();
    let texts = create();
    CURRENT.set(catalogue);
    texts
}

/// Returns the current language.
pub fn language() -> Language {
    CURRENT.get().map_or(Language::English, Catalogue::language)
}

/// Returns the translation of sentence number `index` in the current language, or `None` in English.
pub(crate) fn translated(index: u16) -> Option<&'static str> {
    CURRENT.get()?.sentence(index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_language_by_primary_subtag() {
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
