//! The events panel: the event list, and above it the "Why" card that explains the current decision.
//!
//! Both show a loaded range (a window) of the viewed branch. Missing events are replayed when the user
//! scrolls to them.

mod card;
mod filter_bar;
mod list;
mod rows;

use crate::page::common::browser::PageSession;
use crate::page::common::message::panels::EventsMsg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::part;
use crate::page::panels::panel::{PanelContext, PanelState};
use crate::page::timeline::{Past, Timeline};
use card::WhyCard;
use list::EventList;
use raftglass_embed::Panel;
use raftglass_raft::ServerId;
use raftglass_sim::{BranchId, Journal, NotificationKind, World};
use raftglass_text::language;
use raftglass_view::common::keys::Command;
use raftglass_view::panels::events::why::Card;
use raftglass_view::panels::events::{EventLine, EventWindow, Filter, Occurrence, Side, about};
use rows::EventRows;
use std::rc::Rc;
use yew::{Callback, Html, html};

/// Maximum number of notifications by which the loaded range of rows may lag behind the run. Beyond that it
/// restarts at the current time instead of catching up.
const MAX_LAG: u64 = 4_000;

pub struct EventsPanel {
    list: EventWindow,
    decisions: EventWindow,
    branch: BranchId,
    newest_first: bool,
    kinds_open: bool,
    why_open: bool,
    /// The clicked row. Valid only while the run is at its event.
    selected_row: Option<Rc<EventLine>>,
    /// The decision that the user stepped to. Valid only while the run is at its event.
    selected_decision: Option<Rc<EventLine>>,
    /// A step to the next (`true`) or previous decision that waits for more events to be loaded.
    pending_step: Option<bool>,
    /// The end at which `list` has to load more rows.
    load_list: Option<Side>,
    /// The end at which `decisions` has to load more rows.
    load_decisions: Option<Side>,
    visible: bool,
    model: EventRows,
    servers: u8,
    card: Option<Rc<Card>>,
    /// The selected server, to which the decisions on the "Why" card are restricted.
    decider: Option<ServerId>,
    paused: bool,
}

impl EventsPanel {
    pub fn handle_message(&mut self, context: &mut PanelContext, msg: &EventsMsg) {
        let PanelContext { run, timeline, .. } = context;
        let mut change_filter = |change: &dyn Fn(&mut Filter)| {
            let mut filter = self.list.filter().clone();
            change(&mut filter);
            let journal = timeline.past(run.session).journal;
            self.list = EventWindow::at(journal, run.session.world().notification_count(), filter);
            self.model.generation += 1;
        };
        let mut seek = None;
        match msg {
            EventsMsg::ToggleKind(kind) => {
                change_filter(&|filter| filter.kinds = filter.kinds.toggled(*kind))
            }
            EventsMsg::FilterServer(server) => change_filter(&|filter| filter.server = *server),
            EventsMsg::FilterText(query) => change_filter(&|filter| filter.words.clone_from(query)),
            EventsMsg::ResetFilter => change_filter(&|filter| *filter = Filter::default()),
            EventsMsg::ReverseOrder => self.newest_first = !self.newest_first,
            EventsMsg::ToggleKindMenu => self.kinds_open = !self.kinds_open,
            EventsMsg::ToggleWhy => self.why_open = !self.why_open,
            EventsMsg::ReachedEnd(side) => self.load_list = Some(*side),
            EventsMsg::RevealCurrent => self.model.reveal += 1,
            EventsMsg::SelectRow(key) => seek = self.select_row(run, *key),
            EventsMsg::StepDecision { forward } => seek = self.step_decision(run, *forward, timeline),
        }
        if let Some(seek) = seek {
            timeline.handle_message(run, &seek);
        }
    }

    /// Handles the shortcuts for the previous and next decision of a server. Returns the timeline message
    /// that seeks to it, if any.
    pub fn handle_key(
        &mut self,
        run: &mut RunState,
        command: Command,
        timeline: &mut Timeline,
    ) -> Option<TimelineMsg> {
        let forward = match command {
            Command::PreviousDecision => false,
            Command::NextDecision => true,
            _ => return None,
        };
        if !self.visible {
            self.why_open = true;
            run.on.emit(Msg::ShowPanel(Panel::Events));
            self.refresh(run, timeline);
        }
        self.step_decision(run, forward, timeline)
    }

    /// Selects the server or message of the row with this key. Returns the timeline message that seeks to the
    /// row's event, or `None` if there is no such row.
    fn select_row(&mut self, run: &mut RunState, key: u64) -> Option<TimelineMsg> {
        let line = self.model.rows.get(self.model.index_of(key)?)?;
        *run.selection = match &line.occurrence {
            Occurrence::Happened(NotificationKind::Sent(trip)) => Selection::Message(trip.id),
            Occurrence::Happened(kind) => about(kind).0.map_or(*run.selection, Selection::Server),
            Occurrence::Broken(violation) => Selection::Server(violation.server),
        };
        self.selected_row = Some(line.clone());
        Some(TimelineMsg::SeekEvent(line.event))
    }

    /// Steps to the next or previous decision and returns the timeline message that seeks to it. Returns
    /// `None` if there is none, or if it is not loaded yet, in which case the step is retried later.
    fn step_decision(
        &mut self,
        run: &mut RunState,
        forward: bool,
        timeline: &Timeline,
    ) -> Option<TimelineMsg> {
        let journal = timeline.past(run.session).journal;
        let current = self.shown_decision(run.session.world()).map_or(0, |line| line.number);
        let lines = self.decisions.lines();
        let index = if forward {
            Some(lines.partition_point(|line| line.number <= current))
        } else {
            lines.partition_point(|line| line.number < current).checked_sub(1)
        };
        let Some(line) = index.and_then(|index| lines.get(index)).cloned() else {
            let side = if forward { Side::Newer } else { Side::Older };
            if self.decisions.has_more(side, journal) {
                self.pending_step = Some(forward);
                self.load_decisions = Some(side);
            }
            return None;
        };
        self.selected_row = Some(line.clone());
        self.selected_decision = Some(line.clone());
        Some(TimelineMsg::SeekEvent(line.event))
    }

    /// Returns the decision for the "Why" card: the one that the user stepped to, or else the latest up to
    /// the current time.
    fn shown_decision(&self, world: &World) -> Option<&Rc<EventLine>> {
        let is_current = |line: &&Rc<EventLine>| line.event == world.events();
        self.selected_decision.as_ref().filter(is_current).or_else(|| {
            let now = world.notification_count();
            let lines = self.decisions.lines();
            lines.get(lines.partition_point(|line| line.number <= now).checked_sub(1)?)
        })
    }

    fn refresh(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        timeline.update_journal(run.session);
        let past = timeline.past(run.session);
        let now = run.session.world().notification_count();
        let decider = run.selection.server();
        if !self.visible || self.decider != decider {
            self.decider = decider;
            self.decisions = EventWindow::at(past.journal, now, Filter::decisions_of(decider));
        }
        if !self.visible {
            self.visible = true;
            self.list = EventWindow::at(past.journal, now, self.list.filter().clone());
            self.model.generation += 1;
        }
        self.sync_windows(run.session, past);
        self.load(run, timeline);
        self.paused = !run.playback.playing;
        let world = run.session.world();
        self.card = self.shown_decision(world).and_then(|line| match &line.occurrence {
            Occurrence::Happened(kind) => Card::of(kind).map(Rc::new),
            Occurrence::Broken(_) => None,
        });
        self.servers = world.setup().servers;
        self.model = EventRows::new(self, world, timeline.past(run.session));
    }

    /// Moves the loaded ranges of events and of decisions so that they are on the viewed branch and include
    /// the current time.
    fn sync_windows(&mut self, session: &PageSession, past: Past<'_>) {
        let other_branch = self.branch != past.branch;
        self.branch = past.branch;
        if other_branch {
            (self.selected_row, self.selected_decision) = (None, None);
        }
        let now = session.world().notification_count();
        let mut restarted = false;
        for (list, load) in
            [(&mut self.list, &mut self.load_list), (&mut self.decisions, &mut self.load_decisions)]
        {
            let far = now + 1 < list.from().number || now > list.to().number.saturating_add(MAX_LAG);
            while !far && now > list.to().number && list.grow(Side::Newer, past.journal) {}
            let missed = now > list.to().number;
            if other_branch || far || missed && session.is_past() {
                *list = EventWindow::at(past.journal, now, list.filter().clone());
                restarted = true;
            } else if missed {
                // The run advanced faster than the journal could record.
                *load = Some(Side::Newer);
            }
        }
        self.model.generation += u32::from(restarted);
        // Otherwise the list would show only the future.
        if self.list.lines().front().is_some_and(|first| first.number > now) {
            self.load_list.get_or_insert(Side::Older);
        }
        // The latest decision may be older than the window.
        if self.shown_decision(session.world()).is_none() {
            self.load_decisions.get_or_insert(Side::Older);
        }
    }

    /// Loads some of the events that the list and the "Why" card are missing: a few milliseconds of work.
    fn load(&mut self, run: &RunState, timeline: &mut Timeline) {
        let EventsPanel { list, decisions, load_list, load_decisions, .. } = self;
        for (list, load) in [(list, load_list), (decisions, load_decisions)] {
            let journal = timeline.past(run.session).journal;
            let Some(side) = load.take().filter(|side| list.has_more(*side, journal)) else { continue };
            if list.grow(side, journal) {
                timeline.request_work();
            } else {
                let missing = list.missing(side, journal);
                timeline.load_journal_slice(run.session, missing);
                *load = Some(side);
            }
        }
        if self.load_decisions.is_none()
            && let Some(forward) = self.pending_step.take()
        {
            run.on.emit(EventsMsg::StepDecision { forward }.into());
        }
    }
}

impl PanelState for EventsPanel {
    fn new(world: &World) -> EventsPanel {
        EventsPanel {
            list: EventWindow::at(&Journal::default(), 0, Filter::default()),
            decisions: EventWindow::at(&Journal::default(), 0, Filter::decisions_of(None)),
            branch: BranchId(1),
            newest_first: true,
            kinds_open: false,
            why_open: true,
            selected_row: None,
            selected_decision: None,
            pending_step: None,
            load_list: None,
            load_decisions: None,
            visible: false,
            model: EventRows::default(),
            servers: world.setup().servers,
            card: None,
            decider: None,
            paused: false,
        }
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        if visible {
            self.refresh(context.run, context.timeline);
        }
        self.visible = visible;
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let card = WhyCard {
            card: self.card.clone(),
            open: self.why_open,
            decider: self.decider,
            announce: self.paused,
            on: on.clone(),
        };
        html! {
            <div class="events"><div class="events-parts">
                { part(card) }
                { filter_bar::view(self, on) }
                <EventList model={self.model.clone()} language={language()} on={on.clone()} />
            </div></div>
        }
    }
}
