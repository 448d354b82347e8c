//! The root component: the state that outlives a run, such as dialogs, notices, theme and keyboard.

mod loading;
mod notices_and_dialog;
mod orders;
mod update;

use super::arrivals::inbox::Inbox;
use super::arrivals::{self};
use super::empty_state::EmptyState;
use super::lazy::{self, Views};
use super::loading::Loading;
use super::notices::Notices;
use super::open_run::OpenRun;
use super::runs::SavedRun;
use super::theme::Theme;
use super::{keyboard, languages, opening, remembered};
use crate::page::browser::{AnimationLoop, Leaving, NextFrame};
use crate::page::dom::address;
use crate::page::message::order::{Order, OrderResult, Outcome, RunSource, Ticket};
use crate::page::message::{Dialog, Msg};
use crate::page::widgets::dialog;
use crate::page::widgets::part::part;
use gloo_events::EventListener;
use orders::PendingOrder;
use raftglass_embed::{self as embed, Layout, Options, Speed};
use raftglass_text::{self as text, Catalogue, Language};
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use web_sys::Element;
use yew::{AttrValue, Callback, Component, Context, Html, NodeRef, classes, html};

/// Owns the open run. All other components get values of it, and send it a [`Msg`].
pub struct App {
    options: Options,
    empty_state: EmptyState,
    run: Option<OpenRun>,
    /// The order that is being opened, or has failed.
    pending: Option<PendingOrder>,
    ticket: Ticket,
    arrivals: Inbox,
    /// Whether the animation loop requests another frame; shared with the loop.
    animating: Rc<Cell<bool>>,
    frames: Option<AnimationLoop>,
    notices: Rc<[AttrValue]>,
    /// The notices about how the run was opened: they go with it.
    run_notices: Vec<AttrValue>,
    theme: Option<Theme>,
    _keyboard: Option<[EventListener; 2]>,
    _leaving: Option<Leaving>,
    /// Whether the web server has a newer version of the page.
    outdated: bool,
    keys_on: Rc<Cell<bool>>,
    loading: Loading,
    /// Set if the views failed to load: the host page's next call tries again.
    next_call: Option<EventListener>,
    /// The value of `data-digest`.
    digest: Option<String>,
    dialog: Option<Dialog>,
    /// Whether the dialog's content was loaded after it opened.
    dialog_filled: bool,
    /// Speed and layout carry over to the next run.
    speed: Speed,
    layout: Layout,
    /// Only the language that was chosen last takes effect.
    language: Ticket,
    /// The seed that the dialog for a new run suggests, and its fields.
    seed: u64,
    stored: Rc<[SavedRun]>,
    fields: (NodeRef, NodeRef),
    root: NodeRef,
    on: Callback<Msg>,
}

pub enum AppMsg {
    Page(Msg),
    /// `None` if they could not be fetched.
    Loaded(Option<Views>),
    OrderResult(Ticket, OrderResult),
    /// Whether the other tab has released the run of that order.
    Free(Ticket, bool),
    /// The catalogue of a language; the outer `None` if it could not be fetched.
    Language(Ticket, Language, Option<Option<Catalogue>>),
}

impl From<Msg> for AppMsg {
    fn from(msg: Msg) -> AppMsg {
        AppMsg::Page(msg)
    }
}

impl Component for App {
    type Message = AppMsg;
    type Properties = ();

    fn create(ctx: &Context<App>) -> App {
        let window = web_sys::window();
        let arrived = arrivals::arrived();
        let (options, problems) = embed::parse(&address::query());
        let on = ctx.link().callback(AppMsg::Page);
        let animating = Rc::new(Cell::new(false));
        let leaving = on.clone();
        let keys_on = Rc::new(Cell::new(true));
        let mut app = App {
            empty_state: EmptyState::default(),
            run: None,
            pending: None,
            ticket: Ticket::default(),
            arrivals: Inbox::new(&on),
            frames: frames(&on, &animating),
            animating,
            notices: problems.iter().map(|problem| AttrValue::from(problem.to_string())).collect(),
            run_notices: Vec::new(),
            theme: Theme::new(remembered::theme(&options)),
            _keyboard: window.map(|window| keyboard::listen(&window, on.clone(), keys_on.clone())),
            _leaving: Leaving::new(move || leaving.emit(Msg::Unload)),
            outdated: false,
            keys_on,
            loading: Loading::default(),
            next_call: None,
            digest: None,
            dialog: options.learn.then_some(Dialog::Learn),
            dialog_filled: false,
            speed: remembered::speed(&options),
            layout: remembered::layout(&options),
            language: Ticket::default(),
            options,
            seed: opening::another_seed(),
            stored: Rc::default(),
            fields: (NodeRef::default(), NodeRef::default()),
            root: NodeRef::default(),
            on,
        };
        if languages::wanted() != text::language() {
            app.notice(text::LANGUAGE_NOT_FETCHED.say());
        }
        app.order(ctx, Order::of(arrived.unwrap_or(RunSource::Visit)));
        if app.dialog.is_some() {
            app.load(ctx);
        }
        app
    }

    fn update(&mut self, ctx: &Context<App>, msg: AppMsg) -> bool {
        let changed = match msg {
            AppMsg::Page(msg) => self.react(ctx, msg),
            AppMsg::Loaded(views) => {
                self.loaded(views);
                true
            }
            AppMsg::OrderResult(ticket, result) if ticket.is_wanted() => {
                self.continue_order(ctx, result);
                true
            }
            AppMsg::Free(ticket, free) if ticket.is_wanted() => {
                self.free(ctx, free);
                false
            }
            AppMsg::Language(ticket, language, catalogue) if ticket.is_wanted() => {
                self.set_language(language, catalogue);
                true
            }
            AppMsg::OrderResult(..) | AppMsg::Free(..) | AppMsg::Language(..) => false,
        };
        if changed {
            self.set_digest(None);
        }
        changed
    }

    fn rendered(&mut self, _: &Context<App>, _: bool) {
        let covered = self.arrivals.covers();
        // It opens anew, so that the focus is where it is in one that opens at once.
        if std::mem::take(&mut self.dialog_filled) {
            dialog::close();
        }
        if let Some(root) = self.root.cast::<Element>().filter(|_| covered || self.dialog.is_some()) {
            dialog::open(&root);
        }
        let Some(run) = &mut self.run else {
            let problem = lazy::views().and_then(|views| (views.closed)(&self.empty_state, &self.on));
            if let (Some(problem), Some(pending)) = (problem, &mut self.pending) {
                pending.order.options.tell(Outcome::Failed(&problem));
            }
            return;
        };
        run.drawn(&self.root);
        let digest = run.digest();
        // A program that is tested needs the processor for itself.
        let rests = covered || self.dialog == Some(Dialog::WriteRaft);
        let playing = run.playback.playing && !rests;
        self.set_digest(digest);
        self.animating.set(playing);
        if let Some(frames) = self.frames.as_ref().filter(|_| playing) {
            frames.wake();
        }
    }

    fn view(&self, _: &Context<App>) -> Html {
        let playback = self.run.as_ref().map(|run| run.playback);
        let playing = playback.is_some_and(|playback| playback.playing);
        let introduction = self.run.as_ref().and_then(OpenRun::introduction_class);
        let speed = playback.map_or(self.speed, |playback| playback.speed);
        let Options { embed, panels, .. } = &self.options;
        let covered = self.arrivals.covers();
        let notices = if covered { self.page_notices() } else { self.notices.clone() };
        let notices = part(Notices { notices, on: self.on.clone() });
        let (above, notices) = if covered { (notices, Html::default()) } else { (Html::default(), notices) };
        html! {
            <div
                ref={self.root.clone()}
                class={classes!("page", embed.then_some("embed"), panels.is_some().then_some("with-panels"), introduction)}
                data-playing={if playing { "true" } else { "false" }}
                data-speed={text::speed_number(speed.millionths())}
            >
                { match (&self.run, &self.pending) {
                    (Some(run), _) => {
                        let dark = self.theme.as_ref().is_some_and(Theme::dark);
                        run.view(notices, dark, &self.options, self.loading)
                    },
                    (None, Some(ordered)) => html! {
                        <>{ self.empty_state.view(&ordered.order, &self.on) }<div class="notices">{ notices }</div></>
                    },
                    (None, None) => Html::default(),
                } }
                { self.dialogs() }
                { self.arrivals.view(above) }
                { self.progress_bar() }
            </div>
        }
    }
}

impl App {
    /// Sets `data-digest`. It is absent while a render is pending, so a test that finds it sees all of that state.
    fn set_digest(&mut self, digest: Option<String>) {
        let Some(root) = self.root.cast::<Element>().filter(|_| self.digest != digest) else { return };
        match &digest {
            Some(digest) => root.set_attribute("data-digest", digest).ok(),
            None => root.remove_attribute("data-digest").ok(),
        };
        self.digest = digest;
    }
}

/// Boxed, because yew compiles `send_future` once for each type of future.
fn spawn<M: Into<AppMsg> + 'static>(ctx: &Context<App>, what: Pin<Box<dyn Future<Output = M>>>) {
    ctx.link().send_future(async move { what.await.into() });
}

fn frames(on: &Callback<Msg>, animating: &Rc<Cell<bool>>) -> Option<AnimationLoop> {
    let (on, animating) = (on.clone(), animating.clone());
    AnimationLoop::new(move |passed| {
        on.emit(Msg::Frame(passed));
        if animating.get() { NextFrame::Frame } else { NextFrame::Rest }
    })
}
