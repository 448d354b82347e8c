// The public paths that `becd950` adds with the feature `page`.
mod m0 { use raftglass::browser::{AnimationLoop, Area, Elsewhere, GoesOn, ImportSource, Leaving, Locked, Next, NextFrame, Opened, PageSession, Parcel,
    ProgressCallback, Request, RunChoice, RunInOtherTab, RunSlot, Shelf, TabLock, UnreadableRun, WebStorage, Which, anew, cannot_answer, delete_run, drawn,
    early_file, fast_forward, forget_file, go_ahead, has_kept_file, import, is_outdated, keep_file, kept_file, last_here, lock, moment, note_use, open, pause,
    prefer, preference, random, reload, rescue, run_note, runs, set_preference, set_run_note, take_early_file, unwrap, used_last, worker}; }
mod m1 { use raftglass::browser::random::{seed}; }
mod m2 { use raftglass::browser::rescue::{PANIC_EVENT, hand_out, install, watch}; }
mod m3 { use raftglass::browser::worker::{Worker, order, tell_page}; }
mod m4 { use raftglass::embed::{event, view}; }
mod m5 { use raftglass::embed::event::{Event, EventKind, Fact, Facts, Passing, Watch}; }
mod m6 { use raftglass::embed::view::{AppendReplyView, BodyView, DurableView, EntryView, Fate, LARGEST, LinkView, LogView, MessageView, ProgressView, RoleName,
    ServerView, State, TimerView, View, ViolationView, WhyStopped, Window, millis}; }
mod m7 { use raftglass::ui::{page}; }
mod m8 { use raftglass::ui::panels::rules::{rules_panel, worker}; }
mod m9 { use raftglass::ui::panels::rules::rules_panel::{RulesMsg, RulesPanel}; }
mod m10 { use raftglass::ui::panels::rules::worker::{Workers, serve}; }
mod m11 { use raftglass::ui::shell::{page}; }
mod m12 { use raftglass::ui::shell::page::{Mounted, mount, mount_at}; }
