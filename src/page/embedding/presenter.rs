//! Presenter mode for lectures: a toolbar and keys that play from one notable event to the next, blank the
//! screen, or enter full screen.
//!
//! An attribute of the root element stores whether the mode is on, for the style sheets and for the next run.
//! The URL's `present` follows it, for a reload.

use crate::page::common::dom::key_press::{KeyPress, has_keyboard_focus, is_field, is_in, target};
use crate::page::common::dom::query::{document, root};
use crate::page::common::dom::{js, url};
use crate::page::common::message::Msg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::tools::PresenterMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::screen::Screen;
use crate::page::common::widgets::buttons::Button;
use crate::page::embedding::slide_keys;
use crate::page::timeline::Timeline;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use raftglass_run::Pace;
use raftglass_sim::Micros;
use raftglass_text::embedding::presenter;
use raftglass_text::timeline as text;
use raftglass_view::common::keys::Command;
use raftglass_view::embedding::presenter_history::PresenterHistory;
use raftglass_view::embedding::presenter_keys::{Press, press};
use raftglass_view::stage::narration::is_stop;
use raftglass_view::timeline::Position;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Document, Event};
use yew::{Callback, Html, html};

pub struct Presenter {
    enabled: bool,
    /// Whether the screen is blanked.
    blank: bool,
    /// The state of playing up to the next notable event, after *Next* was pressed; otherwise `None`.
    seeking: Option<Seeking>,
    history: PresenterHistory,
    /// The virtual time at which *Next* has given up its search.
    exhausted_at: Option<Micros>,
    seed: u64,
    page_keys: Rc<Cell<PageKeys>>,
    _keys: Option<EventListener>,
}

/// Whether Page Down and Page Up are handled while presenter mode is off.
#[derive(Clone, Copy, Default)]
struct PageKeys {
    down: bool,
    up: bool,
}

struct Seeking {
    start: Position,
    pace: Pace,
    last_notification: u64,
    end: Micros,
}

/// Maximum virtual time for which *Next* plays in search of a notable event.
const SEEK_LIMIT: Micros = Micros::from_millis(1_500);

const PRESENTING_ATTRIBUTE: &str = "data-presenting";

thread_local! {
    /// Whether the URL's `present` option has been applied. It counts only for the first run that the page
    /// opens.
    static URL_OPTION_APPLIED: Cell<bool> = const { Cell::new(false) };
    /// Whether presenter mode is on. It outlasts the open run.
    static IS_PRESENTING: Cell<bool> = const { Cell::new(false) };
}

impl Presenter {
    pub fn new(run: &RunState) -> Presenter {
        let is_requested = !URL_OPTION_APPLIED.replace(true) && url::options().present;
        // The run may belong to another history entry, whose URL is from before the mode has changed.
        set_presenting(is_requested || IS_PRESENTING.get());
        let page_keys = Rc::default();
        Presenter {
            exhausted_at: None,
            enabled: IS_PRESENTING.get(),
            blank: false,
            seeking: None,
            history: PresenterHistory::default(),
            seed: run.session.world().setup().seed,
            _keys: listen(run.on, Rc::clone(&page_keys)),
            page_keys,
        }
    }

    pub fn is_blank(&self) -> bool {
        self.blank
    }

    /// Returns whether presenter mode is on, and *Next* has not just failed to find a notable event.
    pub fn may_have_events(&self, run: &RunState) -> bool {
        self.enabled && self.exhausted_at != Some(run.session.now())
    }

    /// Returns whether presenter mode is on, and *Back* would undo a press of *Next*.
    pub fn can_undo(&self, run: &RunState) -> bool {
        self.enabled && (self.seeking.is_some() || self.history.can_undo(run.session.world()))
    }

    pub fn use_page_keys(&self, down: bool, up: bool) {
        self.page_keys.set(PageKeys { down, up });
    }

    /// Toggles presenter mode or handles one of its buttons. If a script is running (`scripted`), *Next*
    /// plays or pauses it.
    pub fn handle_message(
        &mut self,
        run: &mut RunState,
        timeline: &mut Timeline,
        scripted: bool,
        msg: PresenterMsg,
    ) {
        match msg {
            PresenterMsg::Toggle => self.set_enabled(!self.enabled),
            PresenterMsg::Press(Press::Leave) => self.set_enabled(false),
            // Any press ends the blank screen.
            PresenterMsg::Press(_) if self.blank => self.blank = false,
            PresenterMsg::Press(Press::Blank) => self.blank = true,
            PresenterMsg::Press(Press::FullScreen) => toggle_full_screen(),
            PresenterMsg::Press(Press::Next) if self.seeking.is_some() => self.stop(run),
            PresenterMsg::Press(Press::Next) if scripted => run.playback.playing = !run.playback.playing,
            PresenterMsg::Press(Press::Next) => self.seek(run),
            PresenterMsg::Press(Press::Back) => {
                self.stop(run);
                match self.history.undo(run.session.world()) {
                    Some(start) => timeline.visit(run, &start),
                    None => timeline.handle_key(run, Command::Back),
                }
            }
        }
    }

    fn set_enabled(&mut self, enabled: bool) {
        (self.enabled, self.blank, self.seeking) = (enabled, false, None);
        set_presenting(enabled);
        if !enabled {
            exit_full_screen();
        }
    }

    fn stop(&mut self, run: &mut RunState) {
        if let Some(seeking) = self.seeking.take() {
            self.history.record(seeking.start, run.session.world());
            run.playback.playing = false;
        }
    }

    /// Starts playing up to the next notable event.
    fn seek(&mut self, run: &mut RunState) {
        let last_notification = run.session.world().notification_count();
        run.session.ignore_past_violations();
        let end = run.session.now().plus(SEEK_LIMIT);
        let start = Position::of(run.session.world());
        self.seeking = Some(Seeking { start, pace: Pace::default(), last_notification, end });
        run.playback.playing = true;
    }

    /// Advances by one frame, but not past the next notable event. Returns `false`, without advancing, unless
    /// *Next* is in progress.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, elapsed_ms: f64) -> bool {
        let Some(seeking) = &mut self.seeking else { return false };
        let time = seeking.pace.pass(elapsed_ms, run.playback.millionths());
        let moment = run.session.now().plus(time);
        while run.session.world().next_event_at().is_some_and(|at| at <= moment) {
            timeline.advance_one_event(run);
            let world = run.session.world();
            let notable =
                world.since(seeking.last_notification).any(|notification| is_stop(notification, world));
            seeking.last_notification = world.notification_count();
            if notable || run.session.has_new_violations() {
                self.stop(run);
                return true;
            }
        }
        timeline.advance_to(run, moment);
        if moment >= seeking.end {
            self.stop(run);
            self.exhausted_at = Some(run.session.now());
            run.brief_notice(presenter::NOTHING_TO_TELL);
        }
        true
    }

    /// Leaves presenter mode. Returns `false` if it was not on.
    pub fn leave(&mut self) -> bool {
        let was_on = self.enabled;
        if was_on {
            self.set_enabled(false);
        }
        was_on
    }

    /// Renders the toolbar, and the cover of the blank screen.
    pub fn view(&self, on: &Callback<Msg>) -> Html {
        if !self.enabled {
            return Html::default();
        }
        let button = |label, key, command| {
            Button { tooltip: key, ..Button::new(label, PresenterMsg::Press(command).into()) }.view(on)
        };
        let next = if self.seeking.is_some() { presenter::PRESENT_STOP } else { presenter::PRESENT_NEXT };
        html! {
            <>
                <section class="presenter" aria-label={presenter::PRESENTER}>
                    { button(presenter::PRESENT_BACK, "PageUp", Press::Back) }
                    { Button { class: "main", tooltip: "PageDown", ..Button::new(next, PresenterMsg::Press(Press::Next).into()) }.view(on) }
                    <p>{ presenter::seed(self.seed) }</p>
                    { Button::new(text::NOW, TimelineMsg::Now.into()).view(on) }
                    { button(presenter::FULL_SCREEN, "F5", Press::FullScreen) }
                    { button(presenter::LEAVE_PRESENTER, "Esc", Press::Leave) }
                </section>
                if self.blank {
                    <div class="blank" aria-hidden="true"></div>
                }
            </>
        }
    }
}

fn set_presenting(enabled: bool) {
    IS_PRESENTING.set(enabled);
    if let Some(root) = root() {
        root.toggle_attribute_with_force(PRESENTING_ATTRIBUTE, enabled).ok();
    }
    if url::options().present != enabled {
        url::set_switch("present", enabled);
    }
}

fn toggle_full_screen() {
    if !exit_full_screen() {
        request_full_screen();
    }
}

/// Requests full screen. Has no effect if the browser does not support or allow it.
fn request_full_screen() -> Option<()> {
    let promise: js_sys::Promise = js::call(&root()?.into(), "requestFullscreen", &[])?.dyn_into().ok()?;
    spawn_local(async move { drop(JsFuture::from(promise).await) });
    Some(())
}

/// Exits full screen. Returns `false` if the page was not in full screen.
fn exit_full_screen() -> bool {
    let document = document().filter(|document| document.fullscreen_element().is_some());
    document.inspect(Document::exit_fullscreen).is_some()
}

/// Listens for presenter keys in the capture phase, before the page's other shortcuts.
fn listen(on: &Callback<Msg>, page_keys: Rc<Cell<PageKeys>>) -> Option<EventListener> {
    let (window, on) = (web_sys::window()?, on.clone());
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    Some(EventListener::new_with_options(&window, "keydown", options, move |event| {
        let Some(pressed) = KeyPress::without_control(event) else { return };
        if let Some(command) = command_for_key(event, &pressed, page_keys.get()) {
            event.prevent_default();
            event.stop_propagation();
            if !pressed.repeat {
                on.emit(PresenterMsg::Press(command).into());
            }
        }
    }))
}

/// Returns the presenter command for a key press, or `None` if the key is not in use, or if the slides or the
/// focused control need it.
fn command_for_key(event: &Event, pressed: &KeyPress, page_keys: PageKeys) -> Option<Press> {
    let command = press(&pressed.key).filter(|_| slide_keys::of_event(event).is_none())?;
    let target = target(event);
    let within = |selector: &str| target.as_ref().is_some_and(|target| is_in(target, selector));
    let steps_lesson = pressed.key == "PageDown" && page_keys.down || pressed.key == "PageUp" && page_keys.up;
    if !IS_PRESENTING.get() && (!steps_lesson || within(".dock, .strip") || Screen::current().is_covered) {
        return None;
    }
    // Enter activates a button, and arrow keys move sliders and the timeline.
    let used_by_control = match pressed.key.as_str() {
        "Enter" => within("button, a, [role=button]") && target.as_ref().is_some_and(has_keyboard_focus),
        key if key.starts_with("Arrow") => within("input, [role=slider]"),
        _ => false,
    };
    let field = target.as_ref().is_some_and(is_field);
    (!used_by_control && !field && !within("dialog[open], .menu, .workbench")).then_some(command)
}
