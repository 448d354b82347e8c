//! Executes requests to open a run.
//!
//! One request is pending at a time. A later request cancels it, and the result of its fetch is ignored.

use super::course_offer::CourseOffer;
use super::{App, AppMsg, spawn};
use crate::page::app::empty_state::EmptyState;
use crate::page::app::lazy;
use crate::page::app::open_run::{OpenRun, introduction};
use crate::page::common::browser::{self, KeepReplaced, Opened, PageSession};
use crate::page::common::message::notice::Notice;
use crate::page::common::message::open_request::{
    Access, Fetching, OpenOptions, OpenRequest, OpenStepResult, Outcome, RunSource, Ticket, UrlChange,
};
use crate::page::common::message::{Msg, ScriptProblem};
use crate::page::common::opening::{self, OpenTarget};
use crate::page::common::run_state::Playback;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::loading;
use crate::page::common::widgets::loading::Loading;
use raftglass_run::OpenResult;
use raftglass_text::{self as text, Label};
use std::mem;
use wasm_bindgen_futures::spawn_local;
use yew::{Context, Html, html};

/// A request to open a run that has not completed yet.
pub(super) struct PendingRequest {
    pub(super) request: OpenRequest,
    ticket: Ticket,
    /// The progress of reading a link or file: the progress bar's label, the work done, and the total work.
    progress: Option<(Label, (u64, u64))>,
}

impl App {
    /// Starts opening a run. Cancels the pending request, whose sender gets [`Outcome::Replaced`].
    pub(super) fn submit_request(&mut self, ctx: &Context<App>, request: OpenRequest) {
        let pending = PendingRequest { request, ticket: self.ticket.next(), progress: None };
        if let Some(mut previous) = self.pending.replace(pending) {
            previous.request.options.report(Outcome::Replaced);
        }
        self.open_pending(ctx);
    }

    /// Starts the next asynchronous step of the pending request: a fetch, an import, or opening the run from
    /// storage.
    fn open_pending(&mut self, ctx: &Context<App>) {
        let Some(PendingRequest { request, ticket, .. }) = &mut self.pending else { return };
        let ticket = ticket.clone();
        let mut at = None;
        // Only a host page's request has a reply. Its `reset` replaces the stored run, and must not fill the
        // storage with copies.
        let keep =
            if request.options.reply.is_some() { KeepReplaced::Never } else { request.options.keep_replaced };
        let script = request.options.script.clone();
        let script = script.as_deref();
        let start = match request.source.clone() {
            RunSource::Cancel => return self.abort_request(ctx, &[]),
            RunSource::Fetched(fetch) => return await_step(ctx, ticket.clone(), fetch(ticket)),
            source @ (RunSource::Link | RunSource::File) => {
                request.options.autoplay = self.run.is_some() || !self.options.paused;
                let open = if matches!(source, RunSource::Link) {
                    self.inbox.open_link(ticket.clone())
                } else {
                    self.inbox.open_early_file(ticket.clone())
                };
                return await_step(ctx, ticket, open);
            }
            RunSource::Visit => {
                let options = &mut request.options;
                (options.autoplay, options.starts_introduction) =
                    (!self.options.paused, opening::is_plain_visit(&self.options));
                if self.options.script.is_some() {
                    return await_step(
                        ctx,
                        ticket,
                        lazy::load_url_script(self.options.clone(), self.on.clone()),
                    );
                }
                at = self.options.at;
                opening::for_visit(&self.options)
            }
            RunSource::UrlScript(setup) => opening::for_script(&self.options, (*setup).clone(), script),
            RunSource::New(setup) => opening::for_new_run(&self.options, (*setup).clone(), script, None),
            RunSource::Replace(run, setup) => {
                opening::for_new_run(&self.options, (*setup).clone(), script, Some(run))
            }
            RunSource::Continue(run, setup) => {
                opening::for_continued_task(&self.options, run, (*setup).clone())
            }
            RunSource::Own => opening::for_own_run(self.navigation.own_run.clone()),
            RunSource::Saved(run) => opening::for_saved_run(
                run,
                self.run.as_ref().map_or(opening::DEFAULT_SERVERS, OpenRun::server_count),
            ),
            RunSource::OtherTab(elsewhere, access) => OpenTarget::OtherTab(elsewhere, access),
            RunSource::FromDisks(run) => OpenTarget::FromDisks(run),
            RunSource::TooLong(run) => OpenTarget::TooLong(run),
        };
        let is_deleted = matches!(&request.source, RunSource::Saved(run) if !browser::run_exists(run));
        // A dialog that the URL requests stays open while the visit's first run opens.
        if !matches!(request.source, RunSource::Visit | RunSource::UrlScript(_)) {
            self.dialog = None;
        }
        // The URL changes first, because opening a run records it in the current history entry.
        let url = mem::replace(&mut request.options.url, UrlChange::Keep);
        self.change_url(url);
        self.close_run();
        if is_deleted {
            self.show_notice(text::DELETED_RUN_REPLACED.into());
        }
        let on_progress = ticket.progress_callback(text::OPENING, &self.on);
        let on = self.on.clone();
        await_step(
            ctx,
            ticket,
            Box::pin(async move {
                let opened = opening::open(start, at, keep, on_progress, on.clone()).await;
                if matches!(&opened, Opened::Ready(session) if introduction::was_left_before_power_cut(session))
                {
                    lazy::load(lazy::Level::Stage, &on).await;
                }
                OpenStepResult::Opened(opened)
            }),
        );
    }

    /// Handles the result of an asynchronous step of the pending request to open a run.
    pub(super) fn continue_request(&mut self, ctx: &Context<App>, result: OpenStepResult) {
        match result {
            OpenStepResult::Next(next) => {
                if let Some(PendingRequest { request, progress, .. }) = &mut self.pending {
                    let reply = request.options.reply.take();
                    *request = next;
                    (request.options.reply, *progress) = (reply, None);
                }
                self.open_pending(ctx);
            }
            OpenStepResult::Opened(opened) => {
                if matches!(&opened, Opened::Unreadable(run) if run.why().may_be_newer()) {
                    let on = self.on.clone();
                    spawn_local(async move { opening::check_outdated(&on).await });
                }
                self.on_opened(opened);
                self.load_views_after_paint(ctx);
                self.wait_for_other_tab(ctx);
            }
            OpenStepResult::Aborted(problems) => self.abort_request(ctx, &problems),
            OpenStepResult::NotFetched if self.run.is_none() => {
                self.empty_state = EmptyState::NotFetched { outdated: self.outdated };
                self.pending.iter_mut().for_each(|pending| pending.progress = None);
                self.load_views(ctx);
            }
            OpenStepResult::NotFetched => {
                self.pending = None;
                self.report_fetch_failure(Notice::NotFetched);
            }
        }
    }

    /// Ends the pending request without opening a run, and reports `problems`. The open run stays; if there
    /// is none, the page opens the run that a visit to its URL starts with.
    fn abort_request(&mut self, ctx: &Context<App>, problems: &[ScriptProblem]) {
        let is_visit =
            self.pending.as_ref().is_some_and(|pending| matches!(pending.request.source, RunSource::Visit));
        if self.run.is_none() && is_visit {
            self.empty_state = EmptyState::ScriptErrors(problems.to_vec());
            return;
        }
        problems.iter().for_each(|problem| self.show_notice(problem.message.clone().into()));
        if let (Some(PendingRequest { mut request, .. }), Some(problem)) =
            (self.pending.take(), problems.first())
        {
            request.options.report(Outcome::Failed(problem));
        }
        if self.run.is_none() && !self.write_page.shown {
            self.submit_request(ctx, OpenRequest::new(RunSource::Visit).with_url(UrlChange::Keep));
        }
    }

    /// Stops the replay that opens a run. The request stays, so that the user can try again.
    pub(super) fn stop_opening(&mut self) {
        if let (None, EmptyState::Opening { .. }) = (&self.run, &self.empty_state) {
            self.ticket.next();
            self.empty_state = EmptyState::Stopped;
        }
    }

    /// Updates the progress bar of opening a run. Returns `false` if the request with this ticket was
    /// cancelled.
    pub(super) fn update_progress(
        &mut self,
        ticket: &Ticket,
        label: Label,
        (done, total): (u64, u64),
    ) -> bool {
        let Some(pending) = self.pending.as_mut().filter(|_| ticket.is_current()) else { return false };
        match pending.request.source {
            RunSource::Link | RunSource::File | RunSource::Fetched(_) => {
                pending.progress = Some((label, (done, total)))
            }
            _ => self.empty_state = EmptyState::Opening { done, total },
        }
        true
    }

    /// Renders the progress bar that covers the page while a link or file is read, or a click waits for its
    /// tools.
    pub(super) fn progress_bar(&self) -> Html {
        let progress = self.pending.as_ref().and_then(|pending| pending.progress);
        let Some((label, done)) = progress else {
            let is_waiting =
                self.loading == Loading::Fetching && self.run.as_ref().is_some_and(OpenRun::has_deferred);
            return html! { if is_waiting { <div class="arriving">{ self.loading.view(&self.on) }</div> } };
        };
        html! {
            <div class="arriving">
                { loading::progress_bar(label, done) }
                { Button::new(text::STOP, OpenRequest::new(RunSource::Cancel).into()).view(&self.on) }
            </div>
        }
    }

    /// Shows the run that was opened, or the reason why it could not be opened.
    fn on_opened(&mut self, opened: Opened) {
        match opened {
            Opened::Ready(session) => self.set_run(*session),
            Opened::Elsewhere(run) => {
                self.empty_state = EmptyState::OpenInOtherTab { run, is_figure: self.options.embed }
            }
            Opened::Unreadable(run) => self.empty_state = EmptyState::Unreadable(run),
            Opened::Impossible(error) => self.empty_state = EmptyState::InvalidSetup(error),
            // The request was cancelled, so there is nothing to report.
            Opened::Stopped => {}
        }
    }

    /// Replaces the open run with `session`, and starts the script or introduction that the pending request
    /// asks for.
    fn set_run(&mut self, session: PageSession) {
        let Some(PendingRequest { request, .. }) = self.pending.take() else { return };
        let OpenOptions { autoplay, starts_introduction, script, url, reply, .. } = request.options;
        // A link or file changes the URL only now that it has turned out to be a run.
        self.change_url(if matches!(request.source, RunSource::Link) { UrlChange::KeepLink } else { url });
        if self.run.is_some() {
            self.dialog = None;
        }
        // These runs can open without a click: on a visit, with the browser's history, or when a tab closes.
        if !matches!(
            request.source,
            RunSource::Visit | RunSource::UrlScript(_) | RunSource::Saved(_) | RunSource::OtherTab(..)
        ) {
            self.leave_write_page();
        }
        // *Continue* is offered only until the user opens another run.
        if !matches!(request.source, RunSource::Visit | RunSource::OtherTab(..)) {
            self.course_offer = CourseOffer::Hidden;
        }
        self.close_run();
        let is_new = *session.open_result() == OpenResult::New;
        let script = script.filter(|_| is_new || matches!(request.source, RunSource::Continue(..)));
        let is_reload = self.navigation.is_entry_run(session.run());
        self.navigation.on_opened(session.run(), script.as_ref().is_some_and(|start| start.task.is_some()));
        // A script controls playback itself.
        let playing = autoplay && script.is_none() && session.persistence() != opening::STORAGE_FULL;
        let resumes_introduction = starts_introduction || is_reload;
        let starts_introduction = starts_introduction && is_new;
        let playback = Playback::new(playing && !starts_introduction, self.speed);
        let mut run = OpenRun::new(session, playback, self.layout, self.panels_open, self.on.clone());
        run.is_embedded = self.options.embed;
        run.extend_tools(script);
        if starts_introduction {
            run.start_introduction();
        } else if matches!(request.source, RunSource::Visit) {
            run.resume_introduction(resumes_introduction);
        }
        for notice in run.opening_notices().into_iter().flatten() {
            self.run_notices.push(notice.clone());
            self.show_notice(notice);
        }
        if let Some(reply) = reply {
            reply(Outcome::Open(run.world()));
        }
        self.run = Some(run);
        self.fill_dialog();
    }

    /// Saves and closes the open run. Its speed and layout carry over to the next run.
    fn close_run(&mut self) {
        if let Some(mut run) = self.run.take() {
            self.speed = run.playback.fixed_speed();
            self.panels_open = run.panels_open;
            self.layout = run.layout;
            run.end_introduction();
            run.handle_message(Msg::Unload);
            self.notices = self.page_notices();
            self.run_notices.clear();
        }
        self.animating.set(false);
        self.empty_state = EmptyState::default();
    }

    /// Polls the lock of a run that another tab has open, and sends the result as `AppMsg::LockPolled`.
    pub(super) fn wait_for_other_tab(&self, ctx: &Context<App>) {
        if let (EmptyState::OpenInOtherTab { run: elsewhere, .. }, Some(PendingRequest { ticket, .. })) =
            (&self.empty_state, &self.pending)
        {
            let (elsewhere, ticket) = (elsewhere.clone(), ticket.clone());
            spawn(ctx, Box::pin(async move { AppMsg::LockPolled(ticket, elsewhere.is_free().await) }));
        }
    }

    /// Opens the run if the other tab has released it, and otherwise polls again.
    pub(super) fn on_lock_polled(&mut self, ctx: &Context<App>, released: bool) {
        match (&self.empty_state, &self.pending) {
            (EmptyState::OpenInOtherTab { run: elsewhere, .. }, Some(PendingRequest { request, .. }))
                if released =>
            {
                let request = request.with_source(RunSource::OtherTab(elsewhere.clone(), Access::Original));
                self.submit_request(ctx, request);
            }
            _ => self.wait_for_other_tab(ctx),
        }
    }
}

/// Awaits an asynchronous step of opening a run, and sends its result to the app.
fn await_step(ctx: &Context<App>, ticket: Ticket, fetching: Fetching) {
    spawn(ctx, Box::pin(async move { AppMsg::OpenStepDone(ticket, Box::new(fetching.await)) }));
}
