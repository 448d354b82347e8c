//! The root component: the state that outlives a run, such as dialogs, notices, theme and keyboard.

mod course_offer;
pub mod dialogs;
pub mod empty_state;
pub mod header;
pub mod keyboard;
pub mod lazy;
mod lazy_loading;
pub mod lesson_tools;
mod lost_focus;
mod navigation;
pub mod notices;
mod notices_and_dialog;
mod open_requests;
pub mod open_run;
pub mod panel_tools;
pub mod stage_tools;
mod test_signals;
pub mod theme;
pub mod tools;
mod update;
mod write_page;

use super::common::widgets::loading::Loading;
use super::common::{languages, opening, preferences};
use super::share::dropped_and_pasted::Inbox;
use super::share::import;
use super::share::saved_runs::SavedRun;
use super::write_raft::Draw;
use crate::page::common::browser::{AnimationLoop, NextFrame, PageHideListener, failed_writes};
use crate::page::common::dom::{site_file, url};
use crate::page::common::message::notice::Notice;
use crate::page::common::message::open_request::{
    OpenRequest, OpenStepResult, Outcome, RunSource, Ticket, UrlChange,
};
use crate::page::common::message::{Dialog, Msg, SavedRunsStatus};
use crate::page::common::screen::Screen;
use crate::page::common::widgets::dialog;
use crate::page::common::widgets::memoized_component::part;
use course_offer::CourseOffer;
use empty_state::EmptyState;
use gloo_events::EventListener;
use lazy::Level;
use lost_focus::LostFocus;
use navigation::Navigation;
use notices::Notices;
use open_requests::PendingRequest;
use open_run::OpenRun;
use raftglass_embed::{Layout, Options, Speed};
use raftglass_text::{self as text, Catalogue, Language};
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use theme::Theme;
use web_sys::Element;
use write_page::WritePage;
use yew::{Callback, Component, Context, Html, NodeRef, classes, html};

/// Maximum number of notices about URL parameters.
const MAX_URL_NOTICES: usize = 20;

/// The root component. Owns the open run; all other components receive values from it and send it a [`Msg`].
pub struct App {
    options: Options,
    empty_state: EmptyState,
    run: Option<OpenRun>,
    /// The request to open a run that is in progress or has failed, if any.
    pending: Option<PendingRequest>,
    /// The source of cancellation tokens for requests to open a run. A new token cancels the previous
    /// request.
    ticket: Ticket,
    inbox: Inbox,
    /// Whether the animation loop requests another frame; shared with the loop.
    animating: Rc<Cell<bool>>,
    animation_loop: Option<AnimationLoop>,
    notices: Vec<Notice>,
    /// The notices about how the run was opened, which are removed when it closes.
    run_notices: Vec<Notice>,
    theme: Option<Theme>,
    _keyboard: Option<[EventListener; 2]>,
    _unload_listener: Option<PageHideListener>,
    /// Whether the web server has a newer version of the page.
    outdated: bool,
    /// Whether single-key shortcuts are enabled; shared with the keyboard listener.
    shortcuts_enabled: Rc<Cell<bool>>,
    /// The loading state of the lazily loaded views.
    loading: Loading,
    /// The highest level of the tools that is loaded or being fetched.
    requested_level: Level,
    /// A listener that retries loading the views on the host page's next call. Set after loading has failed.
    retry_listener: Option<EventListener>,
    /// Whether WebDriver controls the browser.
    automated: bool,
    /// The root element's `data-digest` attribute: the hash of the cluster's state, which browser tests read.
    digest: Option<String>,
    dialog: Option<Dialog>,
    /// Whether the dialog's content was loaded after it opened, so that it has to be reopened to get the
    /// focus.
    dialog_needs_reopen: bool,
    lost_focus: LostFocus,
    write_page: WritePage,
    course_offer: CourseOffer,
    navigation: Navigation,
    /// The fixed playback speed for the next run, or `None` for the automatic pace. Speed and panels carry
    /// over from one run to the next.
    speed: Option<Speed>,
    layout: Layout,
    panels_open: bool,
    /// The source of cancellation tokens for language changes, so that only the latest choice takes effect.
    language_ticket: Ticket,
    /// Whether the theme follows the element's page, because neither the URL nor the reader has chosen one.
    follows_host_theme: bool,
    /// The latest language of the element's page; `None` once the URL or the reader has chosen one.
    host_language: Option<Language>,
    /// The seed that the *New run* dialog suggests.
    suggested_seed: u64,
    saved_runs: Rc<[SavedRun]>,
    saved_runs_status: SavedRunsStatus,
    /// The *New run* dialog's fields for the number of servers and the seed.
    new_run_fields: (NodeRef, NodeRef),
    root: NodeRef,
    on: Callback<Msg>,
}

/// A message for the root component: a [`Msg`] from a child, or the result of an asynchronous task.
pub enum AppMsg {
    Page(Msg),
    /// Loading the tools has succeeded or failed.
    ViewsLoaded(bool),
    /// The code of *Write Raft* has arrived; `None` if it could not be fetched.
    WritePageLoaded(Option<Draw>),
    /// The browser's *Back* or *Forward* has changed the URL.
    Navigated,
    /// An asynchronous step of opening a run has finished. It is ignored if the ticket was cancelled.
    OpenStepDone(Ticket, Box<OpenStepResult>),
    /// The result of polling the lock that another tab holds on the requested run: `true` if it was released.
    LockPolled(Ticket, bool),
    /// A language's catalogue (its translated texts) has been fetched: `Some(None)` for English, `None` if
    /// the fetch failed.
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
        let startup_source = import::startup_source();
        let (mut options, problems) = url::parse();
        let course_offer = CourseOffer::new(startup_source.is_none() && opening::is_plain_visit(&options));
        let write_page = WritePage::new(&mut options);
        let on = ctx.link().callback(AppMsg::Page);
        failed_writes::listen(on.reform(Msg::Notice));
        let on_outdated = on.clone();
        site_file::on_outdated(Callback::from(move |()| {
            on_outdated.emit(Msg::Outdated);
            on_outdated.emit(Msg::Notice(Notice::Outdated));
        }));
        let animating = Rc::new(Cell::new(false));
        let on_unload = on.clone();
        let shortcuts_enabled = Rc::new(Cell::new(true));
        let mut app = App {
            empty_state: EmptyState::default(),
            run: None,
            pending: None,
            ticket: Ticket::default(),
            inbox: Inbox::new(&on, lazy::open),
            animation_loop: new_animation_loop(&on, &animating),
            animating,
            notices: Vec::new(),
            run_notices: Vec::new(),
            theme: Theme::new(preferences::theme(&options)),
            _keyboard: window.map(|window| keyboard::listen(&window, on.clone(), shortcuts_enabled.clone())),
            _unload_listener: PageHideListener::new(move || on_unload.emit(Msg::Unload)),
            outdated: false,
            shortcuts_enabled,
            loading: Loading::default(),
            requested_level: Level::Nothing,
            retry_listener: None,
            automated: test_signals::is_automated(),
            digest: None,
            dialog: (options.learn && !write_page.shown).then_some(Dialog::Learn),
            dialog_needs_reopen: false,
            lost_focus: LostFocus::default(),
            write_page,
            course_offer,
            navigation: Navigation::new(ctx),
            speed: preferences::speed(&options),
            layout: preferences::layout(&options),
            panels_open: preferences::panels_open(&options),
            language_ticket: Ticket::default(),
            follows_host_theme: options.theme.is_none(),
            host_language: (options.language.is_none() && !languages::has_preference()).then(text::language),
            options,
            suggested_seed: opening::random_seed(),
            saved_runs: Rc::default(),
            saved_runs_status: SavedRunsStatus::Idle,
            new_run_fields: (NodeRef::default(), NodeRef::default()),
            root: NodeRef::default(),
            on,
        };
        for problem in problems.iter().take(MAX_URL_NOTICES) {
            app.show_notice(problem.to_string().into());
        }
        if languages::preferred() != text::language() {
            app.show_notice(text::LANGUAGE_NOT_FETCHED.into());
        }
        // A visit to *Write Raft* opens no run until the user goes to the cluster.
        if !app.write_page.shown {
            let source = startup_source.unwrap_or(RunSource::Visit);
            app.submit_request(ctx, OpenRequest::new(source).with_url(UrlChange::Keep));
        }
        if app.dialog.is_some() || app.write_page.shown {
            app.load_views(ctx);
        }
        app
    }

    fn update(&mut self, ctx: &Context<App>, msg: AppMsg) -> bool {
        self.lost_focus.before_update(self.dialog == Some(Dialog::NewRun));
        let changed = match msg {
            AppMsg::Page(msg) => self.handle_message(ctx, msg),
            AppMsg::ViewsLoaded(succeeded) => {
                self.on_views_loaded(succeeded);
                true
            }
            AppMsg::WritePageLoaded(draw) => {
                self.on_write_page_loaded(draw);
                true
            }
            AppMsg::Navigated => {
                self.show_write_page(ctx, url::options().write);
                true
            }
            AppMsg::OpenStepDone(ticket, result) if ticket.is_current() => {
                self.continue_request(ctx, *result);
                true
            }
            AppMsg::LockPolled(ticket, released) if ticket.is_current() => {
                self.on_lock_polled(ctx, released);
                false
            }
            AppMsg::Language(ticket, language, catalogue) if ticket.is_current() => {
                self.set_language(language, catalogue);
                true
            }
            AppMsg::OpenStepDone(..) | AppMsg::LockPolled(..) | AppMsg::Language(..) => false,
        };
        if changed {
            self.update_test_signals(false);
            self.load_more_views(ctx);
        }
        changed
    }

    fn rendered(&mut self, _: &Context<App>, _: bool) {
        let screen = self.run.as_ref().map(OpenRun::screen).unwrap_or_default();
        Screen { is_figure: self.options.embed, is_covered: self.write_page.shown, ..screen }.publish();
        let covered = self.inbox.covers_page();
        // Reopen the dialog, so that its newly loaded content gets the initial focus.
        if std::mem::take(&mut self.dialog_needs_reopen) {
            dialog::close();
        }
        if let Some(root) = self.root.cast::<Element>().filter(|_| covered || self.dialog.is_some()) {
            dialog::open(&root);
        }
        let Some(run) = &mut self.run else {
            self.update_test_signals(true);
            if let Some(views) = lazy::loaded().lessons.filter(|_| self.write_page.standalone) {
                return (views.handle_calls_while_writing)(&self.on);
            }
            let problem =
                lazy::loaded().lessons.and_then(|views| (views.handle_no_run)(&self.empty_state, &self.on));
            if let (Some(problem), Some(pending)) = (problem, &mut self.pending) {
                pending.request.options.report(Outcome::Failed(&problem));
            }
            return;
        };
        run.after_render(&self.root);
        self.lost_focus.after_render();
        let suspended = covered || self.write_page.shown;
        let playing = run.playback.playing && !suspended;
        self.update_test_signals(true);
        self.animating.set(playing);
        if let Some(frames) = self.animation_loop.as_ref().filter(|_| playing) {
            frames.wake();
        }
    }

    fn view(&self, _: &Context<App>) -> Html {
        let playback = self.run.as_ref().map(|run| run.playback);
        let playing = playback.is_some_and(|playback| playback.playing);
        let speed = playback.map(|playback| playback.speed).or(self.speed).unwrap_or(Speed::START);
        let covered = self.inbox.covers_page();
        let writing = self.write_page.shown;
        // The introduction's classes would also hide parts of a trace's player.
        let introduction = self.run.as_ref().and_then(OpenRun::introduction_class).filter(|_| !covered);
        let scene = self.run.as_ref().and_then(OpenRun::scene).map(|scene| scene.class());
        let with_panels = self.run.as_ref().is_some_and(OpenRun::shows_panels).then_some("with-panels");
        let notices = if covered || writing { self.page_notices() } else { self.notices.clone() };
        let notices = part(Notices { notices, on: self.on.clone() });
        let notices_if = |here: bool| if here { notices.clone() } else { Html::default() };
        let (above, write_page) =
            (notices_if(covered), self.view_write_page(notices_if(writing && !covered)));
        let notices = notices_if(!covered && !writing);
        let offers_course = self.course_offer == CourseOffer::Shown;
        let cluster_page = html! {
            <div
                ref={self.root.clone()}
                class={classes!("page", self.options.embed.then_some("figure"), with_panels, writing.then_some("behind"), introduction, scene)}
                data-playing={if playing { "true" } else { "false" }}
                data-speed={text::speed_number(speed.millionths())}
            >
                { match (&self.run, &self.pending) {
                    (Some(run), _) => {
                        let dark = self.theme.as_ref().is_some_and(Theme::is_dark);
                        run.view(notices, dark, offers_course, &self.options, self.loading)
                    },
                    (None, Some(pending)) => html! {
                        <>{ self.empty_state.view(&pending.request, offers_course, &self.on) }<div class="notices">{ notices }</div></>
                    },
                    (None, None) => Html::default(),
                } }
                { self.view_dialog() }
                { self.inbox.view(above) }
                { self.progress_bar() }
            </div>
        };
        html! { <>{ cluster_page }{ write_page }</> }
    }
}

/// Runs a future and sends its output to the app. The future is boxed because yew's `send_future` is compiled
/// once for each future type.
fn spawn<M: Into<AppMsg> + 'static>(ctx: &Context<App>, future: Pin<Box<dyn Future<Output = M>>>) {
    ctx.link().send_future(async move { future.await.into() });
}

/// Creates the animation loop, which emits `Msg::Frame` and continues while `animating` is set.
fn new_animation_loop(on: &Callback<Msg>, animating: &Rc<Cell<bool>>) -> Option<AnimationLoop> {
    let (on, animating) = (on.clone(), animating.clone());
    AnimationLoop::new(move |elapsed_ms| {
        on.emit(Msg::Frame(elapsed_ms));
        if animating.get() { NextFrame::Frame } else { NextFrame::Rest }
    })
}
