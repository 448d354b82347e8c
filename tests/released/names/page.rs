mod p0 { use raftglass::browser::{AnimationLoop, Area, Elsewhere, GoesOn, Leaving, Locked, Next, Opened, PageSession, Parcel, Request, Shelf, TabLock, UnreadableRun, WebStorage, Which, anew, cannot_answer, delete_run, go_ahead, is_outdated, last_here, lock, open, pause, prefer, preference, reload, runs, unwrap}; }
mod p1 { use raftglass::browser::random::{seed}; }
mod p2 { use raftglass::browser::rescue::{PANIC_EVENT, hand_out, install, watch}; }
mod p3 { use raftglass::ui::clients::{Way}; }
mod p4 { use raftglass::ui::diagram::{Place}; }
mod p5 { use raftglass::ui::events::{Line}; }
mod p6 { use raftglass::ui::kit::glyph::{Glyph}; }
mod p7 { use raftglass::ui::kit::keys::{Command, LIST, command, command_with_control, command_with_shift, meant}; }
mod p8 { use raftglass::ui::kit::knobs::{Knob, NotTaken, Unit, as_it_began}; }
mod p9 { use raftglass::ui::kit::leadership::{Leadership}; }
mod p10 { use raftglass::ui::kit::menu::{Area, GAP, MenuPlace, place}; }
mod p11 { use raftglass::ui::kit::names::{Names, Rename}; }
mod p12 { use raftglass::ui::kit::paper::{references}; }
mod p13 { use raftglass::ui::kit::quorum::{Holds, Quorum}; }
mod p14 { use raftglass::ui::kit::rows::{Rows, Sight}; }
mod p15 { use raftglass::ui::kit::shape::{Shape, escaped, lines_of}; }
mod p16 { use raftglass::ui::kit::views::{Cell, Changes, EntryDetail, EntryState, Expected, FollowerLine, KvView, LinkState, LinkView, LogView, Marks, MemoryAndDisk, MessageDetail, RoleView, SLOW, ServerDetail, ServerView, common_prefix, cut_off, hears, is_split_vote, latest_term, leader, on_the_ring, term_colour}; }
mod p17 { use raftglass::ui::kit::why::{Card, Compared}; }
mod p18 { use raftglass::ui::panels::clients::{Asked, Clients, Column, Copies, Copy, Counted, Pair, Path, Stop, WhyAsked}; }
mod p19 { use raftglass::ui::panels::diagram::{Arrow, Chart, Column, Drawing, DrawingArea, Drawn, End, Gatherer, Item, Key, Lane, Mark, Origin, Overview, Piece, Shown, Sight, Sign, Spot, State, Stretch, Targets, Thing, View, Weaver, all, beside, content, content_with, export, outline, summary, told}; }
mod p20 { use raftglass::ui::panels::events::{EventLine, Filter, Kinds, Side, Told, Window, about, sorted}; }
mod p21 { use raftglass::ui::panels::invariants::promises::{Broken, Pointer, Promises}; }
mod p22 { use raftglass::ui::panels::logs::cell::{GAP, class, shapes}; }
mod p23 { use raftglass::ui::panels::logs::walk::{beside}; }
mod p24 { use raftglass::ui::panels::logs::window::{COLUMN, Elements, Extent, Window, column}; }
mod p25 { use raftglass::ui::panels::network::partition::{Groups, Stroke, boundaries, other_side}; }
mod p26 { use raftglass::ui::panels::network::timing::{Compared, Hint, between_heartbeats, hints, time_to_elect}; }
mod p27 { use raftglass::ui::panels::rules::{Bar, Progress, SIZE, WIDTH, bars, export, svg}; }
mod p28 { use raftglass::ui::panels::rules::rules_panel::{RulesMsg, RulesPanel}; }
mod p29 { use raftglass::ui::panels::rules::worker::{Workers, serve}; }
mod p30 { use raftglass::ui::panels::script::editing::{Marked, Size, marked, selection}; }
mod p31 { use raftglass::ui::panels::script::learn::{Bookmark, Progress}; }
mod p32 { use raftglass::ui::panels::script::listing::{LINE}; }
mod p33 { use raftglass::ui::picture::{Cut, LONGEST, Picture, Refusal, picture}; }
mod p34 { use raftglass::ui::shell::dial::{LAST, beside, position_of, speed_at}; }
mod p35 { use raftglass::ui::shell::ear::{Ear, Sound}; }
mod p36 { use raftglass::ui::shell::embedding::{Embedding, Form, Site, Source, What}; }
mod p37 { use raftglass::ui::shell::first_minute::{FirstMinute, Pace}; }
mod p38 { use raftglass::ui::shell::first_things::{FirstThing, Tried, two_groups}; }
mod p39 { use raftglass::ui::shell::page::{Mounted, mount, mount_at}; }
mod p40 { use raftglass::ui::shell::palette::{Done, Named, Palette, Row, byte_at}; }
mod p41 { use raftglass::ui::shell::presenter::{Press, press}; }
mod p42 { use raftglass::ui::shell::spoken::{EVERY, Gathered, Speaker, Utterance}; }
mod p43 { use raftglass::ui::shell::trace::{Comparison, Course, Difference, Differs, Messages, Moment, Parting, Retry, asked, comparisons, is_listed, is_wrong}; }
mod p44 { use raftglass::ui::stage::geometry::{Caption, HALO, Point, Ring, TIMER_GAP}; }
mod p45 { use raftglass::ui::stage::lines::{following, links}; }
mod p46 { use raftglass::ui::stage::moving::{WHOLE, seen, share, timer, weight}; }
mod p47 { use raftglass::ui::stage::narration::{Diary, LATELY, Narrator, is_worth_telling, weightiest}; }
mod p48 { use raftglass::ui::stage::server_shape::{LIES, ServerShape, UNPLUGGED}; }
mod p49 { use raftglass::ui::timeline::{About, Band, Beats, Column, Counts, Glyph, Kind, Lane, Line, Mark, Marks, Row, Sign, Span, Spans, Standings, State, Stretch, Track, Tracks, Traffic, TreeLine, Twig, Window, bands, beside, glyphs, lanes, rows, standing, ticks, tree, turned}; }
mod p50 { use raftglass::ui::views::{Line, Standing, Way}; }
#[allow(dead_code)]
fn old_members(workers: &mut raftglass::ui::panels::rules::worker::Workers, goal: &raftglass::search::Goal) -> bool {
    workers.begin(goal, 1, |_, _, _| {});
    workers.hear(0)
}
