//! The released paths of modules that have old names, or whose items now come from several crates.
//!
//! Only `lib.rs` imports this module, and `tests/released/names` checks it. New code uses the crates directly.

#[cfg(feature = "simulator")]
#[doc(hidden)]
pub mod browser;
#[cfg(feature = "simulator")]
#[doc(hidden)]
pub mod text;
#[cfg(feature = "simulator")]
#[doc(hidden)]
pub mod ui;

/// Re-exports a module of another crate, and adds the names that its items had in earlier releases.
///
/// The aliases are here because rustdoc ignores `#[doc(hidden)]` on another crate's `use`. Rustdoc gets the original
/// module, with its documentation.
macro_rules! reexport {
    ($(#[$docs:meta])* $name:ident = $($path:ident)::+; aliases { $($new:ident as $old:ident),* $(,)? } $($submodule:item)*) => {
        #[cfg(all(doc, not(document_aliases)))]
        #[doc(inline)]
        $(#[$docs])*
        pub use $($path)::+ as $name;

        #[cfg(any(not(doc), document_aliases))]
        #[doc = concat!("Re-exports `", stringify!($($path)::+), "`.")]
        pub mod $name {
            pub use $($path)::+::*;
            $(
                #[doc(hidden)]
                pub use self::$new as $old;
            )*
            $($submodule)*
        }
    };
}

reexport! {
    typed = raftglass_input;
    aliases { closing_quotes as closing, normalize_line_endings as plain_ends }
}
#[cfg(feature = "sim")]
reexport! {
    lab = raftglass_lab;
    aliases {
        AnswerError as Mistake, MAX_MESSAGES as MOST_MESSAGES, NoAnswer as Silence, ValueKind as Kind,
    }
    pub use super::sim::linearizability;
}
reexport! {
    kv = raftglass_node::kv;
    aliases { normalize as as_meant }
}
reexport! {
    node = raftglass_node::node;
    aliases { FollowerRead as ReadIndex, FollowerReadBody as ReadIndexBody }
    #[cfg(all(feature = "tcp", not(target_arch = "wasm32")))]
    reexport! {
        tcp = raftglass_node::node::tcp;
        aliases { ClientRequest as Asked, LineClient as Lines, NodeEvent as Seen }
    }
}
reexport! {
    store = raftglass_node::store;
    aliases { Checksum as Sum, FoundContent as Found }
}
reexport! {
    wire = raftglass_node::wire;
    aliases { FoundBytes as Found }
}
#[cfg(feature = "simulator")]
reexport! {
    practice = raftglass_practice;
    aliases {
        EvaluatedStatement as Stated, Evidence as Because, FilterError as Unwanted, IncomingMessage as Arrives,
        NextQuestion as Next, ParseSeriesError as Unreadable, Prompt as Asked, QuestionFilter as Wanted,
        QuestionGenerator as Making, ServerInScene as Seen, StoryEvent as Happens, WeakKind as Weak,
    }
}
reexport! {
    // docs.rs hosts each crate separately, so these definitions override the crate's relative links to its sources.
    #[cfg_attr(docsrs, doc = include_str!("docs_rs_links.md"))]
    raft = raftglass_raft;
    aliases { TimerReason as Why }
}
#[cfg(feature = "simulator")]
reexport! {
    script = raftglass_script::script;
    aliases {
        Blocker as Hindrance, ClientOutcome as Fate, CompletionContext as Surroundings,
        DEFAULT_WAIT_TIMEOUT as USUAL_WAIT, FoundText as Found, JudgedAnswer as Judged, NextStep as Next,
        OfferKind as Sort, PlayerState as PerformanceState, PlayerState as Standing, QuizQuestion as Asked,
        ScriptPlayer as Performance, ServerSelector as Who, ServerStatus as Being,
    }
}
#[cfg(feature = "simulator")]
reexport! {
    search = raftglass_script::search;
    aliases { BrokenRun as Found, SearchProgress as News, SearchRequest as Order, SearchTask as Work }
}
#[cfg(feature = "sim")]
reexport! {
    #[cfg_attr(docsrs, doc = include_str!("docs_rs_links.md"))]
    sim = raftglass_sim;
    aliases {
        ClientMessageBody as Says, LegOutcome as Fate, MessageSummary as Trip, Notification as Happening,
        NotificationKind as HappeningKind, NotificationKind as What, ReplayEnd as Until, ScheduledLoss as Doom,
    }
    reexport! {
        chaos = raftglass_sim::chaos;
        aliases { FaultInjector as Unrest, healing_actions as healing }
    }
    reexport! {
        linearizability = raftglass_sim::linearizability;
        aliases {}
        reexport! {
            register = raftglass_sim::linearizability::register;
            aliases { apply as done }
        }
    }
}
#[cfg(feature = "simulator")]
reexport! {
    trace = raftglass_trace;
    aliases {
        EventKind as What, FaultPlace as Shown, MAX_TRACE_BYTES as LARGEST, MAX_TRACE_LINES as MOST_LINES,
    }
}

/// An open run: its storage, history and branches, and its links and files.
#[cfg(feature = "simulator")]
pub mod run {
    pub use raftglass_run::*;

    #[doc(hidden)]
    pub use self::{
        AlwaysPermit as Alone, ImportMetadata as Arrival, MemoryOnlyReason as WhyMemory, OpenResult as How,
        Persistence as Keeping, saved_run as saved, student_result as result,
    };

    reexport! {
        share = raftglass_run::share;
        aliases {
            Export as Gathering, Import as Unwrapping, MAX_BRANCHES as MOST_BRANCHES, MAX_EVENTS as MOST_EVENTS,
            MAX_FILE_BYTES as LONGEST_FILE, MAX_LINK_BYTES as LONGEST_LINK, ScriptExecution as Performing,
            has_narration as speaks, performance_at as standing_at,
        }
    }
    reexport! {
        student_result = raftglass_run::student_result;
        aliases { is_continuation as goes_on }
    }
    reexport! {
        travel = raftglass_run::travel;
        aliases {
            BranchSwitch as Turn, Difference as Differs, HistoryRebuild as Boarding, RebuildError as BoardError,
            RoleKind as Title, StepResult as Passed,
        }
    }

    /// Checks result codes against the built-in lessons and challenges.
    pub mod lessons {
        pub use crate::lessons::*;
    }
}

/// The interface to a host page: URL parameters, messages, and typed views and events.
#[cfg(feature = "simulator")]
pub mod embed {
    pub use raftglass_embed::*;

    #[doc(hidden)]
    pub use self::{
        CallError as WhyNot, InvalidCall as Mistake, MAX_SEEK_TIME as LATEST, MAX_TEXT_BYTES as LONGEST_TEXT,
        ValueError as Because,
    };

    #[cfg(any(feature = "serde", test))]
    reexport! {
        event = raftglass_embed::event;
        aliases { EventMessage as Passing }
    }
    #[cfg(any(feature = "serde", test))]
    reexport! {
        view = raftglass_embed::view;
        aliases { MAX_SAFE_INTEGER as LARGEST, MessageLoss as Fate }
    }

    /// The JavaScript API, which `docs/reference/javascript-api.md` describes.
    #[cfg(any(feature = "api", test))]
    pub mod api {
        pub use crate::api::*;
    }
}
