//! The released paths of `raftglass::text`: the crate `raftglass-text`, and the names of earlier releases.

pub use self::{
    announcements as spoken, debug_dialog as debugging, display_width as letters, exam_solver as solving,
    faq as questions, html_escaping as markup, notification as happening, practice_ui as practising,
    set_language as speak, status_and_search_labels as finding, user_study_quiz as study,
};
pub use self::{palette as hand, palette_synonyms as other_words};
pub use raftglass_text::{
    common::html_escaping,
    embedding::scorm,
    learn::practice::log_markup,
    learn::{challenges, exam_solver, exams, introduction as first_minute, practice_ui},
    panels::{clients, diagram, events, rules, safety, scripts},
    search::faq,
    share::picture,
    stage::{actions, announcements},
    traces::{debug_dialog, player as run_player},
};
pub use raftglass_text::{earlier_names::*, *};

use raftglass_raft::{Decision, ServerId};
use raftglass_text::stage::actions::ActionText;
pub use raftglass_text::{
    CommandState as Standing, RESET_SETTINGS as AS_IT_BEGAN, Sentence as Told, changed_value as was_and_is,
    chaos_level_faults as dose_explained, link_button as deed_to_link, link_direction_button as deed_to_way,
    link_direction_state as way_is, message_button as deed_to_message, run_button as deed_to_run,
    slow_direction as slow_way, time_since_heard as heard_before,
};

pub mod course {
    pub use raftglass_text::{earlier_names::OR_EXPLORE, learn::course::*};
}

pub mod status_and_search_labels {
    pub use raftglass_text::learn::{challenge_title as challenge, lesson_title as lesson};
    pub use raftglass_text::search::palette::SETTINGS;
    pub use raftglass_text::stage::narration::*;
}

pub mod user_study_quiz {
    pub use raftglass_text::learn::practice::user_study_quiz::{prompt as asked, *};
}

pub mod tour {
    pub use raftglass_text::learn::introduction::{
        AGAIN as TOUR, BACK as TOUR_BACK, Moment as Sights, Moment as Stop, NEXT as TOUR_NEXT,
        SKIP as TOUR_END, SKIP as TOUR_SKIP, progress as tour_progress,
    };
}

macro_rules! deeds {
    ($($name:ident)+) => {
        /// The labels of [`actions`](raftglass_text::stage::actions).
        pub mod deeds {
            $(pub const $name: super::Label = raftglass_text::stage::actions::$name.label;)+
        }

        fn with_label(label: Label) -> Option<ActionText> {
            [$(actions::$name),+].into_iter().find(|text| text.label == label)
        }
    };
}

deeds! {
    PROPOSE TIME_OUT CRASH RESTART RELOAD DISCONNECT CONNECT FILL_DISK FREE_DISK WIPE REPAIR DROP HOLD RELEASE
    DUPLICATE PAUSE RESUME FREEZE THAW SET_TIMER FAIL_DISK SLOW_DISK QUICK_DISK LIE SYNC TRANSFER READ
}

/// Returns the name of the action with this label for `server`; see [`ActionText::name`].
#[must_use]
pub fn deed_to(label: Label, server: ServerId) -> String {
    with_label(label).map_or_else(|| format!("{label} {server}"), |text| text.name(server))
}

/// Returns the tooltip of the action with this label; see [`ActionText::tooltip`].
#[must_use]
pub fn deed_explained(label: Label) -> &'static str {
    with_label(label).map_or("", |text| text.tooltip.as_str())
}

/// Alias of [`LATER_NOT_FETCHED`](raftglass_text::LATER_NOT_FETCHED).
pub const NOT_FETCHED: Label = raftglass_text::LATER_NOT_FETCHED;

/// Calls [`decision`] for a decision that occurs in a cluster without faults, and returns `None` for any
/// other.
#[must_use]
pub fn usual_decision(server: ServerId, about: &Decision) -> Option<Sentence> {
    let rare = matches!(
        about,
        Decision::AskBeforeCampaign { .. }
            | Decision::GrantPreVote { .. }
            | Decision::LoseQuorum { .. }
            | Decision::HandOver { .. }
            | Decision::KeepLeadership { .. }
            | Decision::ServeRead { .. }
            | Decision::Truncate { .. }
            | Decision::RefuseEntries { .. }
            | Decision::BackUp { .. }
            | Decision::Ignore { .. }
    );
    (!rare).then(|| decision(server, about))
}

/// Does nothing, because all sentences are always available.
#[deprecated]
pub fn equip() {}

pub mod lessons {
    pub use raftglass_text::{earlier_names::LEARN_ABOUT, learn::lessons::*};

    #[deprecated = "called `why_wrong`"]
    pub fn needed(answer: &raftglass_script::script::JudgedAnswer) -> String {
        raftglass_text::learn::lessons::why_wrong(answer)
    }
}

pub mod palette {
    pub use raftglass_text::stage::{CRASH_THE_LEADER, CUT_THE_NETWORK, SEND_A_COMMAND};
    pub use raftglass_text::{earlier_names::*, embedding::presenter::*, search::palette::*, stage::menu::*};

    pub mod page_commands {
        pub use raftglass_text::embedding::{LANGUAGE as CHINESE, LANGUAGE as ENGLISH};
        pub use raftglass_text::search::palette::page_commands::*;
    }
}

pub mod palette_synonyms {
    pub use raftglass_text::search::synonyms::{INTRODUCTION as TOUR, *};
}

pub mod practice {
    pub use raftglass_text::learn::practice::{prompt as asked, *};

    use raftglass_practice::{Answer, Question};

    pub fn reason_for(question: &Question, _: &Answer) -> raftglass_text::Sentence {
        raftglass_text::learn::practice::reason(question)
    }
}

pub mod promises {
    pub use raftglass_text::panels::safety::{properties_hold as promises_hold, *};
}

pub mod timeline {
    pub use raftglass_text::timeline::{
        branch_button as branch_deed, role_differs as is_and_is, value_differs as one_and_other, *,
    };
}
