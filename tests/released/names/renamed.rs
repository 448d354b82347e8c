// Methods and associated constants of `becd950` that have a better name now.
fn old_members<D: store::Directory, L: lab::Lines, S: store::Storage>(storage: &mut S) {
    let _ = raft::Matched::MOST;
    let _ = raft::Durable::name;
    let _ = raft::Write::name;
    let _ = kv::KvStore::newest;
    let _ = store::FoundContent::LONGEST;
    let _ = store::FileStore::<D>::on;
    let _ = store::LogFile::<D>::on;
    let _ = trace::Fault::shown;
    let _ = sim::Action::LONGEST_COMMAND;
    let _ = (sim::chaos::Fault::PROMISED, sim::chaos::Fault::BEYOND);
    let _ = sim::Journey::MOST_LEGS;
    let _ = sim::ClientSettings::MOST;
    let _ = (sim::Disk::truth, sim::Disk::safe, sim::Disk::extra);
    let _ = (sim::History::pass_by, sim::History::lead, sim::History::before, sim::History::before_happening);
    let _ = (sim::Journal::MOST, sim::Journal::reading);
    let _ = sim::Record::lead;
    let _ = (sim::Setup::LONGEST, sim::Setup::SHORTEST_TIMER);
    let _ = sim::World::happened;
    let _ = lab::Programs::<L>::greet;
    let _ = lab::maelstrom::Maelstrom::hear;
    let _ = script::Challenge::best_known;
    let _ = script::Attempt::hindered;
    let _ = script::FoundText::LONGEST;
    let _ = (script::Script::led_to, script::Script::MOST_MISTAKES);
    let _ = (script::Performance::standing, script::Performance::go_on);
    let _ = script::Runner::go_on_with;
    let _ = search::Search::USUAL;
    let _ = search::Breach::PATIENCE;
    let _ = search::SearchProgress::are_last;
    let _ = search::Question::USUAL;
    let _ = search::Trial::as_done;
    let _ = (practice::Question::course, practice::Question::takes, practice::Question::is_shown);
    let _ = practice::Skill::MOST;
    let _ = (practice::Series::MOST, practice::Series::USUAL, practice::Series::recalled);
    let _ = practice::Scene::is_whole_cluster;
    let _ = run::Lease::BEAT_MS;
    let _ = (run::Pace::LONGEST_FRAME_MS, run::Pace::FASTEST);
    let _ = run::Reserve::lay(storage);
    let _ = (run::Session::<S>::how, run::Session::<S>::condone, run::Session::<S>::broken,
        run::Session::<S>::keeping, run::Session::<S>::arrive_with, run::Session::<S>::take_arrival);
    let _ = run::RunId::is_drawn;
    let _ = (run::Travel::all::<S>, run::Travel::join);
    let _ = (exam::Exam::MOST_QUESTIONS, exam::Exam::MOST_VERSIONS);
    let _ = embed::Because::fits;
    let _ = ui::panels::diagram::Viewport::SHORTEST;
    let _ = ui::shell::first_minute::FirstMinute::tell;
    let _ = ui::shell::palette::Palette::is_no_line;
    let _ = ui::timeline::Marks::MOST;
    let _ = ui::timeline::Spans::MOST;
    let _ = ui::timeline::Traffic::MOST;
    let _ = ui::timeline::Window::SHORTEST;
}
fn old_node_members<H: node::Transport + node::Disk + node::Clock, S: node::Service, C>() {
    let _ = node::Node::<H, S, C>::sleep;
}
// The better names of renamed items.
mod n0 { use raftglass::typed::{closing_quotes, normalize_line_endings}; }
mod n1 { use raftglass::kv::{normalize}; }
mod n2 { use raftglass::node::tcp::{LineClient}; }
mod n3 { use raftglass::trace::{MAX_TRACE_BYTES, MAX_TRACE_LINES}; }
mod n4 { use raftglass::sim::chaos::{FaultInjector, healing_actions}; }
mod n5 { use raftglass::sim::{ClientMessageBody, LegOutcome, MessageSummary, ScheduledLoss}; }
mod n6 { use raftglass::lab::{AnswerError, MAX_MESSAGES, NoAnswer, ValueKind}; }
mod n7 { use raftglass::lab::linearizability::register::{apply}; }
mod n8 { use raftglass::script::{Blocker, ClientOutcome, CompletionContext, DEFAULT_WAIT_TIMEOUT, OfferKind, PlayerState, ScriptPlayer, ServerStatus}; }
mod n9 { use raftglass::search::{SearchRequest, SearchTask}; }
mod n10 { use raftglass::practice::{EvaluatedStatement, Evidence, IncomingMessage, ParseSeriesError, QuestionGenerator, StoryEvent, WeakKind}; }
mod n11 { use raftglass::run::{AlwaysPermit, ImportMetadata, MemoryOnlyReason, Persistence, student_result}; }
mod n12 { use raftglass::run::student_result::{is_continuation}; }
mod n13 { use raftglass::run::share::{Export, Import, MAX_BRANCHES, MAX_EVENTS, MAX_FILE_BYTES, MAX_LINK_BYTES, ScriptExecution, has_narration,
    performance_at}; }
mod n14 { use raftglass::run::travel::{HistoryRebuild, RebuildError, RoleKind}; }
mod n15 { use raftglass::embed::{CallError, InvalidCall, MAX_SEEK_TIME, MAX_TEXT_BYTES, ValueError}; }
mod n16 { use raftglass::cli::{MAX_SCRIPT_BYTES, ReadError}; }
// Methods, constants and variants of `ui` in `d56feac` that are aliases now.
fn old_ui_members() {
    let _ = ui::panels::script::learn::Progress::in_fragment;
    let _ = ui::panels::script::learn::Progress::to_fragment;
    let _ = ui::panels::script::learn::Progress::reach;
    let _ = ui::panels::clients::Clients::has_callers;
    let _ = ui::panels::diagram::Chart::standing;
    let _ = ui::panels::diagram::Gatherer::heard;
    let _ = ui::panels::diagram::Gatherer::listen;
    let _ = ui::panels::diagram::Weaver::forget;
    let _ = ui::panels::diagram::Weaver::work;
    let _ = ui::panels::diagram::Shown::thing;
    let _ = ui::panels::diagram::Shown::things;
    let _ = ui::panels::diagram::Shown::standing;
    let _ = ui::panels::diagram::Shown::lane;
    let _ = ui::panels::diagram::Targets::of_spots;
    let _ = ui::panels::diagram::Overview::spots;
    let _ = ui::panels::diagram::View::can_follow;
    let _ = ui::panels::events::Window::MOST;
    let _ = ui::panels::invariants::promises::Pointer::gravest;
    let _ = ui::panels::invariants::promises::Pointer::means;
    let _ = ui::panels::logs::window::Elements::number;
    let _ = ui::panels::network::partition::Groups::place;
    let _ = ui::panels::network::partition::Stroke::go;
    let _ = ui::panels::network::timing::Hint::hopeless;
    let _ = ui::panels::rules::Progress::of;
    let _ = ui::panels::rules::Progress::hear;
    let _ = ui::panels::rules::Progress::is_over;
    let _ = ui::picture::Refusal::told;
    let _ = ui::kit::keys::Command::EventBefore;
    let _ = ui::kit::keys::Command::MarkBefore;
    let _ = ui::kit::keys::Command::DecisionBefore;
    let _ = ui::kit::keys::Command::GoOn;
    let _ = ui::kit::knobs::NotTaken::said;
    let _ = ui::kit::knobs::Knob::said;
    let _ = ui::shell::first_things::Tried::look;
    let _ = ui::kit::views::LinkState::told;
    let _ = ui::shell::palette::Palette::look;
    let _ = ui::shell::trace::Course::timeline;
    let _ = ui::shell::trace::Course::noted_at;
    let _ = ui::stage::narration::Narrator::told;
    let _ = ui::stage::server_shape::ServerShape::more;
    let _ = ui::timeline::Marks::beside;
    let _ = ui::timeline::Spans::at;
    let _ = ui::timeline::Track::heard;
    let _ = ui::timeline::Track::standings;
    let _ = ui::timeline::Track::knows;
    let _ = ui::timeline::Track::branch_off;
    let _ = ui::timeline::Tracks::look;
}
fn more_old_members<S>() {
    let _ = ui::shell::trace::Difference::told;
    // Of `e872fd2`.
    let _ = (browser::share::Shipped::hash, browser::travel::Travel::can_undo::<S>, text::events::Kind::is_routine);
}
