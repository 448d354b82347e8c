//! Every text that a user reads, in English and in each translation (i18n).
//!
//! No other crate makes or contains sentences: a decision, an error or a state is
//! data until it comes here.
//!
//! This crate must never change a run or decide a verdict: it only turns data into sentences. It is not public API: new
//! items may change in any release. Released paths remain in `raftglass::text`.
//!
//! # A new sentence
//!
//! The English is written where the sentence is made, and is its key in the catalogue of every other language:
//!
//! * `pub const CLUSTER: Label = label!("Cluster");` for what never varies;
//! * `t!("{server} stops", server)` for what does: a `String`. The names after the sentence are those in its braces, in
//!   the order in which they first stand there; a value is a name that is in scope, or `name = expression`. Nothing but
//!   `{name}` stands in braces: numbers are formatted before.
//! * `t!("nobody")`, without names, is a `&'static str`.
//!
//! The translations are gettext PO files, such as `locales/zh-Hans.po`: `msgid "{server} stops"`, `msgstr "{server} 停止"`.
//! A translation may put the placeholders in any order. The build fails if a sentence is missing, empty, fuzzy or
//! translated twice, has other placeholders, or equals the English without the comment `# Same as English.` A test checks
//! that no translation is unused, and that every sentence goes through these macros.
//!
//! Whole sentences translate, pieces do not: `if one { t!("1 line") } else { t!("{count} lines", count) }`.
//!
//! # Which language
//!
//! One is current at a time, chosen with [`speak`]; [`Label`]s are looked up when they are read, sentences when they are
//! made. A sentence's index in the catalogue is computed at compile time, so a translation costs one array access.
//! The English is compiled in where it is used; the Chinese is reached only through [`chinese::catalogue`], so that the
//! page can load it lazily.
//!
//! Code that stores a sentence, rather than its data, has to make it again when the language changes: on the page, parts
//! are redrawn automatically, components take the [`Language`] as a property, and tools get a message.

#![warn(clippy::unwrap_used, clippy::expect_used)]
// The crate is not public API.
#![allow(missing_docs)]

#[macro_use]
mod label;

pub mod actions;
mod answers;
mod assumptions;
mod catalogue;
pub mod challenges;
pub mod cli;
pub mod clients;
mod commands;
pub mod debugging;
mod decisions;
pub mod diagram;
mod disks;
pub mod embedding;
mod entries;
mod errors;
pub mod events;
pub mod exams;
pub mod finding;
pub mod first_minute;
mod happenings;
#[cfg(all(feature = "yew", target_arch = "wasm32"))]
mod html;
mod inspector;
mod keys;
pub mod lab;
mod labels;
mod language;
mod legend;
pub mod lessons;
mod log_comparisons;
mod marking;
pub mod markup;
mod messages;
mod misconceptions;
mod network;
pub mod palette;
pub mod palette_synonyms;
mod panels;
mod phrases;
pub mod picture;
mod placeholders;
#[cfg(test)]
mod po;
pub mod practice;
pub mod practising;
mod problems;
pub mod promises;
pub mod questions;
mod reasons;
pub mod rules;
pub mod scripts;
mod servers;
mod share;
pub mod solving;
pub mod spoken;
pub mod study;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod timeline;
pub mod traces;
mod units;
mod violations;
mod votes;
mod why;
pub mod write_raft;
mod wrong_answers;

macro_rules! catalogues {
    ($($language:ident $tag:literal $own_name:literal $module:ident,)+) => {
        $(
            #[doc = concat!("The translations of `locales/", $tag, ".po`.")]
            pub mod $module {
                use crate::catalogue::{Catalogue, ENGLISH};

                static SENTENCES: [&str; ENGLISH.len()] = include!(concat!(env!("OUT_DIR"), "/", $tag, ".rs"));

                /// Returns all sentences in this language.
                pub fn catalogue() -> Catalogue {
                    Catalogue::new(crate::Language::$language, &SENTENCES)
                }
            }
        )+
    };
}
crate::translations!(catalogues);

pub use answers::{CommandState, no_command, no_leader, not_taken, request};
pub use catalogue::Catalogue;
pub use commands::{EMPTY, command, command_in_short, letters, pairs_in_short};
pub use decisions::{Sentence, decision};
pub use disks::corruption;
pub use entries::*;
pub use errors::refused;
pub use happenings::{happening, stored};
pub use inspector::*;
pub use keys::*;
pub use label::Label;
pub use labels::*;
pub use language::{Language, language, speak};
pub use legend::*;
pub use messages::*;
pub use network::*;
pub use panels::*;
pub use problems::*;
pub use servers::*;
pub use share::*;
pub use units::*;
pub use violations::*;
pub use why::*;
