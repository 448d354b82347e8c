//! The released paths of `raftglass::ui`: the crate `raftglass-view`, the entry points of the page, and the names of earlier
//! releases. A module that is defined here shadows the one of the same name that a glob imports.

pub use self::kit::{
    self as shared_models, embedding, first_things, geometry, keys, knobs, menu, message_icons as glyph,
    quorum, views, why,
};
pub use self::panels::invariants::promises;
pub use self::panels::logs::{keyboard_navigation as entry_walk, window as log_window};
pub use self::panels::network::{partition, timing};
pub use self::panels::script::{editing, listing};
pub use self::panels::{clients, diagram, events};
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub use self::shell::page;
pub use self::shell::{event_follower as ear, palette, presenter, speed_slider as dial, spoken};
pub use self::stage::narration;
pub use raftglass_view::*;

pub mod kit {
    pub use self::{
        first_things as onboarding, lesson_bookmark as bookmark, menu as menu_placement,
        message_icons as glyph,
    };
    pub use raftglass_view::common::{paper_links as paper, *};
    pub use raftglass_view::earlier_names::leadership;
    pub use raftglass_view::stage::{actions, geometry, message_icons};
    pub use raftglass_view::{embedding::presenter_keys, learn::lesson_bookmark};

    pub mod embedding {
        pub use raftglass_view::embedding::embed_code::{EmbeddedContent as What, *};
    }

    pub mod first_things {
        pub use raftglass_view::earlier_names::onboarding::{Checklist as Tried, *};
    }

    pub mod keys {
        pub use raftglass_view::common::keys::{normalized_key as meant, *};
    }

    pub mod knobs {
        pub use raftglass_view::panels::network::knobs::{
            InvalidNumber as NotTaken, reset_dials as as_it_began, *,
        };
    }

    pub mod menu {
        pub use raftglass_view::stage::menu_placement::{MenuPlace as Place, *};
    }

    pub mod quorum {
        pub use raftglass_view::common::quorum::{EntryPresence as Holds, *};
    }

    pub mod rows {
        pub use raftglass_view::common::virtual_scrolling::{VisibleRows as Sight, *};
    }

    pub mod views {
        pub use raftglass_view::common::views::{LinkState as Way, RoleView as Standing, *};
        pub use raftglass_view::panels::details::MemoryAndDisk as Line;
        pub use raftglass_view::panels::details::*;
    }

    pub mod names {
        pub use raftglass_view::common::server_names::*;

        pub trait Rename {
            fn rename(&self, sentence: &str) -> String;
        }
    }
}

pub mod learn {
    pub use raftglass_view::{learn::*, write_raft::*};
}

pub mod panels {
    pub mod clients {
        pub use raftglass_view::panels::clients::{
            ClientRequest as Asked, CommandEntries as Copies, CommandEntry as Copy, CommandPath as Path,
            Delivery as Stop, EntryFate as Counted, KeyRow as Pair, WhyAsked as Way, *,
        };
    }

    pub mod diagram {
        pub use raftglass_view::panels::diagram::{
            ChartBuilder as Gatherer, ChartCache as Weaver, DiagramItem as Thing, DiagramView as Shown,
            DrawingArea as Place, HitTargets as Targets, LanePiece as Piece, MarkKind as Sign,
            MergedItem as Drawn, OverviewMark as Spot, Viewport as View, VisibleItems as Sight,
            tooltip as told, *,
        };
    }

    pub mod events {
        pub use raftglass_view::panels::events::{
            EventLine as Line, EventWindow as Page, EventWindow as Reader, EventWindow as Window,
            Occurrence as Told, VisibleRows as Sight, classified as sorted, *,
        };
    }

    pub mod invariants {
        pub use self::promises as safety_status;

        pub mod promises {
            pub use raftglass_view::panels::safety::{
                Highlight as Pointer, SafetyStatus as Promises, ViolatedProperty as Broken, *,
            };
        }
    }

    pub mod logs {
        pub use raftglass_view::stage::logs::*;

        pub mod window {
            pub use raftglass_view::stage::logs::window::{ColumnKeys as Elements, *};
        }
    }

    pub mod network {
        pub use raftglass_view::panels::network::*;

        pub mod timing {
            pub use raftglass_view::panels::network::timing::{
                TimeoutConflict as Compared, TimingWarning as Hint, *,
            };
        }
    }

    pub mod rules {
        pub use raftglass_view::panels::rules::{
            search_progress::Progress,
            survey_histogram::{BAR_WIDTH as WIDTH, Bar, SIZE, bars, export, svg},
            *,
        };

        #[cfg(all(feature = "page", target_arch = "wasm32"))]
        pub use crate::page::panels::rules::{rules_panel, worker};
    }

    pub mod script {
        pub use raftglass_view::panels::script::*;

        pub mod editing {
            pub use raftglass_view::panels::script::editor_geometry::{
                ErrorMark as Marked, error_marks as marked, *,
            };
        }

        pub mod learn {
            pub use raftglass_view::learn::lesson_bookmark::Bookmark;
            pub use raftglass_view::learn::progress::Progress;
        }
    }
}

pub mod picture {
    pub use raftglass_view::share::picture::{Clip as Cut, *};
}

pub mod shell {
    pub use self::{event_follower as ear, event_follower as host_page_events, speed_slider as dial};
    pub use super::kit::{embedding, first_things};
    pub use raftglass_view::{
        embedding::presenter, learn::introduction as first_minute, stage::speed_slider,
    };

    pub mod event_follower {
        pub use raftglass_view::embedding::host_page_events::{
            EventFollower as Ear, FollowedEvent as Sound, *,
        };
    }

    #[cfg(all(feature = "page", target_arch = "wasm32"))]
    pub mod page {
        pub use crate::page::{Mounted, mount, mount_at};
    }

    pub mod palette {
        pub use raftglass_view::search::palette::{CommandName as Named, KeyResult as Done, *};
    }

    pub mod spoken {
        pub use raftglass_view::stage::announcements::{EventSummary as Gathered, *};
    }

    pub mod trace {
        pub use raftglass_view::traces::*;

        use raftglass_raft::{Index, ServerId, Term};
        use raftglass_trace::{Event, EventKind, Verdict};
        pub use raftglass_view::traces::{
            Divergence as Parting, MessageDiagram as Messages, ReplayScript as Retry, TestTimeline as Course,
        };

        pub struct Difference {
            pub at: u64,
            pub server: ServerId,
            pub differs: Differs,
        }

        impl Difference {
            pub fn told(&self) -> String {
                use raftglass_text::traces as text;
                match self.differs {
                    Differs::Term(one, other) => text::differs_in_term(self.server, one, other),
                    Differs::Vote(term, one, other) => text::differs_in_vote(self.server, term, one, other),
                    Differs::Entry(index, one, other) => {
                        text::differs_in_entry(self.server, index, one, other)
                    }
                    Differs::Commit(one, other) => text::differs_in_commit(self.server, one, other),
                }
            }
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
}

pub mod stage {
    pub use raftglass_view::stage::*;

    pub use raftglass_view::stage::geometry;

    pub mod moving {
        pub use raftglass_view::stage::moving::{opacity as seen, *};
    }

    pub mod narration {
        pub use raftglass_view::stage::narration::{RecentEvents as Diary, *};
    }
}

pub mod timeline {
    pub use raftglass_view::timeline::*;

    pub use raftglass_sim::{Journal as Scout, Progress as Followed};
    pub use raftglass_view::timeline::{
        BranchNode as Twig, HeartbeatDetector as Beats, MarkTarget as About, RoleHistory as Standings,
        TreeLine as Line,
    };
}
