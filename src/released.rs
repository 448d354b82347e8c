//! The old names of earlier releases, as aliases. Each module re-exports its part, hidden from the documentation. New code does
//! not use them; `tests/released/names` does. Old names of methods stay beside the new ones, as `#[deprecated]`.
#![allow(missing_docs, reason = "each is documented under its new name")]

/// `module = path { New as Old }` defines a module of aliases.
macro_rules! aliases {
    ($($(#[$only:meta])* $module:ident = $($path:ident)::+ { $($names:tt)* })+) => {$(
        $(#[$only])*
        pub mod $module {
            pub use crate::$($path)::+::{$($names)*};
        }
    )+};
}

aliases! {
    node = node { FollowerRead as ReadIndex, FollowerReadBody as ReadIndexBody }
    #[cfg(all(feature = "tcp", not(target_arch = "wasm32")))]
    tcp = node::tcp { ClientRequest as Asked, NodeEvent as Seen }
    wire = wire { FoundBytes as Found }
}

#[cfg(feature = "simulator")]
aliases! {
    page_commands = text::embedding { LANGUAGE as CHINESE, LANGUAGE as ENGLISH }
    practice = practice { NextQuestion as Next, Prompt as Asked, ServerInScene as Seen, QuestionFilter as Wanted, FilterError as Unwanted }
    promises_text = text::promises { properties_hold as promises_hold }
    run = run { OpenResult as How }
    search = search { BrokenRun as Found, SearchProgress as News }
    synonyms = text::palette_synonyms { INTRODUCTION as TOUR }
    timeline_text = text::timeline { branch_button as branch_deed, role_differs as is_and_is, value_differs as one_and_other }
    trace = trace { EventKind as What, FaultPlace as Shown }
    travel = run::travel { BranchSwitch as Turn, StepResult as Passed, Difference as Differs }
}

pub mod raft {
    // The variants of a type alias could not be imported.
    pub use crate::raft::TimerReason as Why;
    #[deprecated(note = "use `DurableId`")]
    pub type WriteName = crate::raft::DurableId;
}

pub mod kv {
    #[deprecated(note = "use `RequestTag`")]
    pub type Tag = crate::node::RequestTag;
}

pub mod store {
    // A type alias could not be called as `Sum(1)`.
    pub use crate::store::{Checksum as Sum, FoundContent as Found};
    #[deprecated(note = "use `KeyValues`")]
    pub type Cells = crate::store::KeyValues;
    #[cfg(not(target_arch = "wasm32"))]
    #[deprecated(note = "use `OsDirectory`")]
    pub type Folder = crate::store::OsDirectory;
}

#[cfg(feature = "sim")]
pub mod sim {
    pub use crate::sim::{HappeningKind as What, ReplayEnd as Until};
    #[deprecated = "a world can always do everything"]
    pub fn equip() {}
}

#[cfg(feature = "simulator")]
pub mod script {
    pub use crate::script::{
        FoundText as Found, JudgedAnswer as Judged, NextStep as Next, PerformanceState as Standing,
        QuizQuestion as Asked, ServerSelector as Who,
    };
    #[deprecated = "every action can always be printed"]
    pub fn equip() {}
}

#[cfg(feature = "simulator")]
pub mod lessons {
    #[deprecated = "called `why_wrong`"]
    pub fn needed(answer: &crate::script::JudgedAnswer) -> String {
        crate::text::lessons::why_wrong(answer)
    }
}

#[cfg(feature = "simulator")]
pub mod practice_text {
    use crate::practice::{Answer, Question};

    pub fn reason_for(question: &Question, _: &Answer) -> crate::text::Sentence {
        crate::text::practice::reason(question)
    }
}

#[cfg(feature = "simulator")]
pub mod timeline {
    pub use crate::sim::{Journal as Scout, Progress as Followed};
    pub use crate::ui::timeline::{
        BranchNode as Twig, HeartbeatDetector as Beats, MarkTarget as About, RoleHistory as Standings,
        TreeLine as Line,
    };
}

#[cfg(feature = "simulator")]
aliases! {
    clients = ui::panels::clients {
        ClientRequest as Asked, EntryFate as Counted, WhyAsked as Way, CommandPath as Path, Delivery as Stop,
        CommandEntries as Copies, KeyRow as Pair, CommandEntry as Copy,
    }
    diagram = ui::panels::diagram {
        DiagramItem as Thing, DiagramView as Shown, DrawingArea as Place, LanePiece as Piece, MergedItem as Drawn, OverviewMark as Spot, VisibleItems as Sight, tooltip as told, ChartBuilder as Gatherer,
        ChartCache as Weaver, MarkKind as Sign, HitTargets as Targets, Viewport as View,
    }
    ear = ui::shell::event_follower { EventFollower as Ear, FollowedEvent as Sound }
    editing = ui::panels::script::editing { ErrorMark as Marked, error_marks as marked }
    embedding = ui::kit::embedding { EmbeddedContent as What }
    events = ui::panels::events {
        EventLine as Line, Occurrence as Told, VisibleRows as Sight, EventWindow as Page, EventWindow as Reader, EventWindow as Window, classified as sorted,
    }
    first_things = ui::kit::first_things { Checklist as Tried }
    keys = ui::kit::keys { normalized_key as meant }
    knobs = ui::kit::knobs { reset_dials as as_it_began, InvalidNumber as NotTaken }
    log_window = ui::panels::logs::window { ColumnKeys as Elements }
    menu = ui::kit::menu { MenuPlace as Place }
    moving = ui::stage::moving { opacity as seen }
    narration = ui::stage::narration { RecentEvents as Diary }
    palette = ui::shell::palette { KeyResult as Done, CommandName as Named }
    picture = ui::picture { Clip as Cut }
    promises = ui::panels::invariants::promises {
        SafetyStatus as Promises, ViolatedProperty as Broken, Highlight as Pointer,
    }
    quorum = ui::kit::quorum { EntryPresence as Holds }
    rows = ui::kit::rows { VisibleRows as Sight }
    rules = ui::panels::rules {
        chart::{BAR_WIDTH as WIDTH, Bar, SIZE, bars, export, svg}, progress::Progress,
    }
    spoken = ui::shell::spoken { EventSummary as Gathered }
    timing = ui::panels::network::timing { TimeoutConflict as Compared, TimingWarning as Hint }
    views = ui::kit::views { LinkState as Way, MemoryAndDisk as Line, RoleView as Standing }
    shell = ui { kit::{embedding, first_things}, shell::event_follower as ear }
    stage = ui::kit { geometry }
    #[cfg(all(feature = "page", target_arch = "wasm32"))]
    browser = browser {
        ImportSource as Parcel, NextFrame as Next, ProgressCallback as GoesOn, RunChoice as Which,
        RunInOtherTab as Elsewhere, RunSlot as Shelf, fast_forward as go_ahead, import as unwrap,
        set_preference as prefer,
    }
}

#[cfg(feature = "simulator")]
pub mod ui {
    pub use crate::ui::kit::{
        embedding, first_things, geometry, glyph, keys, knobs, menu, quorum, views, why,
    };
    pub use crate::ui::panels::invariants::promises;
    pub use crate::ui::panels::logs::{walk as entry_walk, window as log_window};
    pub use crate::ui::panels::network::{partition, timing};
    pub use crate::ui::panels::script::{editing, listing};
    pub use crate::ui::panels::{clients, diagram, events};
    #[cfg(all(feature = "page", target_arch = "wasm32"))]
    pub use crate::ui::shell::page;
    pub use crate::ui::shell::{dial, event_follower as ear, palette, presenter, spoken};
    pub use crate::ui::stage::narration;
}

#[cfg(feature = "simulator")]
pub mod script_panel {
    aliases! { learn = ui { kit::bookmark::Bookmark, learn::progress::Progress } }
}

#[cfg(feature = "simulator")]
pub mod names {
    pub trait Rename {
        fn rename(&self, sentence: &str) -> String;
    }
}

#[cfg(feature = "simulator")]
pub mod trace_view {
    use crate::raft::{Index, ServerId, Term};
    use crate::trace::{Event, EventKind, Verdict};
    pub use crate::ui::shell::trace::{
        Divergence as Parting, MessageDiagram as Messages, ReplayScript as Retry, TestTimeline as Course,
    };

    pub struct Difference {
        pub at: u64,
        pub server: ServerId,
        pub differs: Differs,
    }

    pub enum Differs {
        Term(Term, Term),
        Vote(Term, ServerId, ServerId),
        Entry(Index, Term, Term),
        Commit(Index, Index),
    }

    pub fn is_wrong(verdict: &Verdict) -> bool {
        matches!(verdict, Verdict::Wrong(_) | Verdict::Follows(_))
    }

    pub fn asked(event: &Event) -> Option<(ServerId, ServerId, Term)> {
        if let EventKind::Call(call) = &event.what { call.parties() } else { None }
    }
}

#[cfg(feature = "simulator")]
pub mod text {
    use crate::raft::{Decision, ServerId};
    use crate::text::actions::{self, ActionText};
    pub use crate::text::{
        CommandState as Standing, RESET_SETTINGS as AS_IT_BEGAN, Sentence as Told,
        changed_value as was_and_is, chaos_level_faults as dose_explained, link_button as deed_to_link,
        link_direction_button as deed_to_way, link_direction_state as way_is,
        message_button as deed_to_message, palette as hand, palette_synonyms as other_words,
        run_button as deed_to_run, slow_direction as slow_way, time_since_heard as heard_before,
    };
    use crate::text::{Label, Sentence, decision};

    aliases! {
        tour = text::first_minute {
            AGAIN as TOUR, BACK as TOUR_BACK, Moment as Sights, Moment as Stop, NEXT as TOUR_NEXT,
            SKIP as TOUR_END, SKIP as TOUR_SKIP, progress as tour_progress,
        }
    }

    macro_rules! deeds {
        ($($name:ident)+) => {
            /// The labels of [`actions`](crate::text::actions).
            pub mod deeds {
                $(pub const $name: super::Label = crate::text::actions::$name.label;)+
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

    /// [`ActionText::name`].
    #[must_use]
    pub fn deed_to(label: Label, server: ServerId) -> String {
        with_label(label).map_or_else(|| format!("{label} {server}"), |text| text.name(server))
    }

    /// [`ActionText::tooltip`].
    #[must_use]
    pub fn deed_explained(label: Label) -> &'static str {
        with_label(label).map_or("", |text| text.tooltip.say())
    }

    /// [`LATER_NOT_FETCHED`](crate::text::LATER_NOT_FETCHED).
    pub const NOT_FETCHED: Label = crate::text::LATER_NOT_FETCHED;

    /// [`decision`] for what a cluster decides that has had no faults; `None` for all else.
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

    /// Does nothing: every sentence is always there.
    #[deprecated]
    pub fn equip() {}
}
