//! The player that shows one test of a trace on the ring, with its logs and its timeline.

mod controls;
mod inspector;
mod run;
mod timeline;

use crate::page::common::browser::{AnimationLoop, NextFrame};
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::dom::query::scroll_to;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::memoized_component::part;
use crate::page::common::widgets::shapes::shapes;
use crate::page::stage::logs::Logs;
use crate::page::stage::motion::Painter;
use crate::page::stage::reason::{self, Subjects};
use crate::page::stage::ring::Stage;
use raftglass_raft::ServerId;
use raftglass_sim::MessageId;
use raftglass_text::traces::player;
use raftglass_text::{self as text, Numbering, traces};
use raftglass_trace::{Judgement, Note, Trace};
use raftglass_view::stage::geometry::TIMER_GAP;
use raftglass_view::stage::lines_between_servers::px;
use raftglass_view::traces::{Frame, Playback, Position};
use run::{Run, layout_ring};
use std::cell::Cell;
use std::rc::Rc;
use timeline::Timeline;
use web_sys::Element;
use yew::{Callback, Component, Context, Html, NodeRef, Properties, classes, html};

/// Minimum interval between refreshes of the clock, the caption and the logs during playback, in milliseconds.
const REFRESH_MS: f64 = 120.0;
/// Minimum interval between two calls of [`Props::on_event`] during playback, in milliseconds.
const REPORT_MS: f64 = 500.0;
/// Normal playback speed, in millionths.
const NORMAL_SPEED: u32 = 1_000_000;
/// Size of the stage until it has been measured, in CSS pixels.
const INITIAL_STAGE_SIZE: (f64, f64) = (520.0, 300.0);

#[derive(Properties)]
pub struct Props {
    pub trace: Rc<Trace>,
    /// The index of the test in `trace`.
    pub test: usize,
    pub judgement: Rc<Judgement>,
    /// The test's animation. Without it, the player computes that of a program.
    #[prop_or_default]
    pub playback: Option<Rc<Playback>>,
    /// A trace whose server names are shown instead of those of `trace`.
    #[prop_or_default]
    pub names: Option<Rc<Trace>>,
    /// The lab tester's annotations, for the timeline.
    #[prop_or_default]
    pub notes: Option<Rc<[Note]>>,
    /// The index of an event. Whenever it changes, the player pauses just before that event.
    #[prop_or_default]
    pub event: Option<usize>,
    /// Receives the index of the next event, and whether playback continues, whenever the player has moved or paused.
    #[prop_or_default]
    pub on_event: Option<Callback<(usize, bool)>>,
    /// Receives the selected server whenever it changes.
    #[prop_or_default]
    pub on_server: Callback<Option<ServerId>>,
    /// Whether the run is shown beside its program. The player then leads to the cause of the first fault.
    #[prop_or_default]
    pub is_of_program: bool,
    /// Receives the name of the event whose handler took the wrong step, if that is known.
    #[prop_or_default]
    pub on_handler: Callback<&'static str>,
    /// The element that explains the wrong step. If it does not fit on the screen with the ring, it stays in sight instead.
    #[prop_or_default]
    pub explanation: NodeRef,
}

/// Never equal: a trace is too large to compare, and the player memoizes its parts.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

impl Props {
    fn naming(&self) -> &Rc<Trace> {
        self.names.as_ref().unwrap_or(&self.trace)
    }

    fn shows_same_run(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.trace, &other.trace)
            && Rc::ptr_eq(self.naming(), other.naming())
            && self.test == other.test
            && self.notes.as_ref().map(Rc::as_ptr) == other.notes.as_ref().map(Rc::as_ptr)
    }
}

#[derive(Clone, Copy)]
pub enum PlayerMsg {
    /// An animation frame, with the milliseconds since the previous one.
    Frame(f64),
    PlayPause,
    /// Steps to the next or the previous event, of one server if it is set.
    Step {
        forward: bool,
        server: Option<ServerId>,
    },
    /// Goes to a time in milliseconds from the start of the test.
    Seek(u64),
    /// Goes to a position, and selects a server if one is set.
    GoTo(Position, Option<ServerId>),
    /// Sets the speed, in millionths of the normal one.
    Speed(u32),
    /// Selects a server, or deselects it if it is selected.
    ToggleServer(ServerId),
    FollowMessage(MessageId),
    /// The stage's new width and height, in CSS pixels.
    Resized(f64, f64),
}

/// Plays a traced test. It fills its container, and opens paused: at the first wrong step, if there
/// is one.
pub struct RunPlayer {
    /// `None` if the trace has no such test.
    run: Option<Run>,
    /// Shared with the animation loop.
    playing: Rc<Cell<bool>>,
    speed: u32,
    animation: Option<AnimationLoop>,
    root: NodeRef,
    stage: NodeRef,
    stage_size: (f64, f64),
    size_observer: Option<SizeObserver>,
    /// Receives the messages of the ring and the logs.
    on_select: Callback<Msg>,
    on: Callback<PlayerMsg>,
    /// Whether to scroll to the inspector after the next render.
    reveals_inspector: bool,
    since_refresh_ms: f64,
    since_report_ms: f64,
}

impl Component for RunPlayer {
    type Message = PlayerMsg;
    type Properties = Props;

    fn create(ctx: &Context<RunPlayer>) -> RunPlayer {
        let (on, playing) = (ctx.link().callback(|msg: PlayerMsg| msg), Rc::new(Cell::new(false)));
        let (on_frame, on_select, is_playing) = (on.clone(), on.clone(), playing.clone());
        let mut player = RunPlayer {
            run: None,
            playing,
            speed: NORMAL_SPEED,
            animation: AnimationLoop::new(move |elapsed_ms| {
                on_frame.emit(PlayerMsg::Frame(elapsed_ms));
                if is_playing.get() { NextFrame::Frame } else { NextFrame::Rest }
            }),
            root: NodeRef::default(),
            stage: NodeRef::default(),
            stage_size: INITIAL_STAGE_SIZE,
            size_observer: None,
            // A trace is read-only, so all other messages are dropped.
            on_select: Callback::from(move |msg| match msg {
                Msg::Select(Selection::Server(server) | Selection::Entry(server, _)) => {
                    on_select.emit(PlayerMsg::ToggleServer(server));
                }
                Msg::Select(Selection::Message(id)) => on_select.emit(PlayerMsg::FollowMessage(id)),
                _ => {}
            }),
            on,
            reveals_inspector: false,
            since_refresh_ms: 0.0,
            since_report_ms: 0.0,
        };
        player.open(ctx.props());
        player
    }

    fn changed(&mut self, ctx: &Context<RunPlayer>, old: &Props) -> bool {
        let props = ctx.props();
        if !props.shows_same_run(old) {
            self.open(props);
        } else if let Some((run, event)) =
            self.run.as_mut().zip(props.event.filter(|_| props.event != old.event))
            && run.event.replace(event) != Some(event)
        {
            self.playing.set(false);
            run.position = run.playback.before_event(event);
            run.refresh();
        }
        true
    }

    fn update(&mut self, ctx: &Context<RunPlayer>, msg: PlayerMsg) -> bool {
        let (props, Some(run)) = (ctx.props(), &mut self.run) else { return false };
        let was_selected = run.selected;
        let mut target = None;
        match msg {
            PlayerMsg::Frame(elapsed_ms) => return self.playing.get() && self.advance(props, elapsed_ms),
            PlayerMsg::PlayPause => {
                if !self.playing.replace(!self.playing.get()) {
                    if run.position >= run.playback.end() {
                        run.position = run.playback.beginning(run.frame(props).test);
                    }
                    self.animation.iter().for_each(AnimationLoop::wake);
                }
            }
            PlayerMsg::Step { forward, server } => {
                let limit = if forward && server.is_none() { run.playback.end() } else { run.position };
                target = Some(run.playback.step(run.position, forward, server).unwrap_or(limit));
            }
            PlayerMsg::Seek(millis) => target = Some(run.playback.position_at(millis.saturating_mul(1_000))),
            PlayerMsg::GoTo(position, server) => {
                (target, run.selected) = (Some(position), server.or(run.selected))
            }
            PlayerMsg::Speed(speed) => self.speed = speed,
            PlayerMsg::ToggleServer(server) => {
                run.selected = (was_selected != Some(server)).then_some(server)
            }
            PlayerMsg::FollowMessage(id) => (target, run.selected) = run.playback.destination(id).unzip(),
            // The stage has no size while it is hidden.
            PlayerMsg::Resized(width, _) if width < 1.0 => self.playing.set(false),
            PlayerMsg::Resized(width, height) => {
                self.stage_size = (width, height);
                run.ring = layout_ring(&run.playback, self.stage_size);
                return true;
            }
        }
        if let Some(position) = target {
            self.playing.set(false);
            run.position = position;
        }
        if run.selected != was_selected {
            // The inspector's buttons disappear, and the focus must not leave with them.
            let root = self.root.cast::<Element>().filter(|_| run.selected.is_none());
            if let Some(Ok(Some(focused))) = root.map(|root| root.query_selector(".player-inspector :focus"))
            {
                controls::focus_player(&focused);
            }
            self.reveals_inspector = run.selected.is_some();
            props.on_server.emit(run.selected);
        }
        if target.is_some() || matches!(msg, PlayerMsg::PlayPause) {
            run.report(props, self.playing.get());
        }
        run.refresh();
        true
    }

    fn rendered(&mut self, ctx: &Context<RunPlayer>, first_render: bool) {
        let Some(run) = &mut self.run else { return };
        if run.painter.is_none()
            && let (Some(window), Some(root), Some(stage)) =
                (web_sys::window(), self.root.cast::<Element>(), self.stage.cast::<Element>())
        {
            run.painter = Painter::new(&window, &root, run.playback.members.iter().copied());
            let on_resize = self.on.reform(|(width, height)| PlayerMsg::Resized(width, height));
            self.size_observer = SizeObserver::new(&stage, on_resize);
        }
        run.paint(ctx.props());
        if std::mem::take(&mut self.reveals_inspector) {
            reveal(&self.root, ".player-inspector");
        } else if first_render && run.playback.mistake_at(run.position).is_some() {
            reveal(&self.root, ".stage");
            reveal(&self.root, ".logs");
            ctx.props().explanation.cast::<Element>().inspect(scroll_to);
        }
    }

    fn view(&self, ctx: &Context<RunPlayer>) -> Html {
        let (props, Some(run)) = (ctx.props(), &self.run) else { return Html::default() };
        let (frame, playing) = (run.frame(props), self.playing.get());
        let caption = frame.caption(&props.judgement, playing);
        let stage = Stage {
            node_ref: self.stage.clone(),
            ring: run.ring.clone(),
            servers: run.servers.clone(),
            selected: run.selected,
            quorum: None,
            overlay: None,
            annotations: html! { <>{ server_mark(run) }{ reason_on_ring(run) }</> },
            names: run.names.clone(),
            on: self.on_select.clone(),
        };
        let millis = run.playback.time(run.position) / 1_000;
        html! {
            <section class="player" aria-label={player::PLAYER} tabindex="-1" ref={self.root.clone()}
                onkeydown={controls::on_key(&self.on, (run.playback.beginning(frame.test), run.playback.end()))}>
                <div class="scene-frame">
                    <div class="scene">
                        { part(stage) }
                        <div class="column">
                            <p class={classes!("player-caption", caption.is_wrong.then_some("is-wrong"))}
                                aria-live={if playing { "off" } else { "polite" }}>{ caption.text }</p>
                            if run.playback.has_entries() {
                                { self.view_logs(run, &frame) }
                            }
                            <div class="reason-slot">{ reason_words(run) }</div>
                            if run.playback.has_entries() {
                                { self.view_log_notes(run, &frame) }
                            }
                            { inspector::view(&frame, run.selected, &self.on) }
                        </div>
                    </div>
                </div>
                { controls::view(&frame, playing, self.speed, &self.on) }
                <Timeline timeline={run.timeline.clone()} naming={props.naming().clone()} {millis} on={self.on.clone()} />
            </section>
        }
    }
}

impl RunPlayer {
    fn open(&mut self, props: &Props) {
        self.playing.set(false);
        self.run = Run::new(props, self.stage_size);
        if let Some(run) = &mut self.run {
            run.refresh();
            props.on_server.emit(None);
            if let Some(handler) = run.playback.faulty_handler(run.frame(props).test) {
                props.on_handler.emit(handler);
            }
            if props.event.is_none() {
                run.report(props, self.playing.get());
            }
        }
    }

    /// Plays one animation frame. Returns whether to render again.
    fn advance(&mut self, props: &Props, elapsed_ms: f64) -> bool {
        let Some(run) = &mut self.run else { return false };
        let wrong = run.playback.first_wrong().filter(|wrong| *wrong > run.position);
        let limit = wrong.unwrap_or(run.playback.end());
        run.position = limit.min(run.position + (elapsed_ms * f64::from(self.speed) / 1_000.0) as u64);
        let stops = run.position == limit;
        self.playing.set(!stops);
        self.since_refresh_ms += elapsed_ms;
        self.since_report_ms += elapsed_ms;
        if stops || self.since_report_ms >= REPORT_MS {
            self.since_report_ms = 0.0;
            run.report(props, self.playing.get());
        }
        if run.refresh_servers() || stops || self.since_refresh_ms >= REFRESH_MS {
            self.since_refresh_ms = 0.0;
            run.refresh();
            return true;
        }
        run.paint(props);
        false
    }

    fn view_logs(&self, run: &Run, frame: &Frame) -> Html {
        let reason = run.playback.reason_at(run.position);
        let mistake = run.playback.mistake_at(run.position).filter(|_| reason.is_none());
        let marked: Rc<[_]> = mistake.map(|mistake| mistake.cells[..].into()).unwrap_or_default();
        let overlay = Subjects { reason: reason.cloned().map(Rc::new), ..Subjects::default() }.overlay();
        html! {
            <Logs logs={run.logs.views.clone()} servers={run.servers.clone()} {marked} {overlay}
                selected={run.selected} quorum={None} at={frame.visible_index(self.playing.get())}
                language={text::language()} names={run.names.clone()} on={self.on_select.clone()} />
        }
    }

    fn view_log_notes(&self, run: &Run, frame: &Frame) -> Html {
        let incomplete =
            Some(run.logs.may_have_more).filter(|servers| !servers.is_empty() && !self.playing.get());
        html! {
            <p class="hint">
                { Numbering::of(frame.trace).note() }{ " " }
                { incomplete.map(|servers| traces::may_have_more(frame.trace, servers)) }
            </p>
        }
    }
}

/// Renders a circle around the server that takes the wrong step, while that step is shown.
fn server_mark(run: &Run) -> Option<Html> {
    let server = run.playback.mistake_at(run.position)?.server;
    let centre = run.ring.servers.get(run.playback.members.iter().position(|member| *member == server)?)?;
    let [cx, cy, r] =
        [centre.x, centre.y, run.ring.radius + TIMER_GAP + 4.0].map(|length| px(length).to_string());
    Some(html! {
        <svg class="highlights" aria-hidden="true">
            <circle class="highlight" data-highlight={run.names.substitute(server.to_string())} {cx} {cy} {r} />
        </svg>
    })
}

/// Renders the operands of the wrong step that are not in the logs, while that step is shown.
fn reason_on_ring(run: &Run) -> Option<Html> {
    let members = run.playback.members.iter().copied().collect();
    let marks = run.playback.reason_at(run.position)?.ring_marks(&run.ring, members);
    Some(html! { <svg class="service operands" aria-hidden="true">{ shapes(&marks) }</svg> })
}

fn reason_words(run: &Run) -> Option<Html> {
    let members = run.playback.members.iter().copied().collect();
    Some(reason::words(run.playback.reason_at(run.position)?, members, &run.names))
}

/// Scrolls a part of the player into view. In a small window it may be out of sight.
fn reveal(player: &NodeRef, selector: &str) {
    if let Some(Ok(Some(part))) = player.cast::<Element>().map(|root| root.query_selector(selector)) {
        scroll_to(&part);
    }
}
