//! Opening a run: the pending order and its result.
//!
//! One order is pending at a time. A later order cancels it, and the result of its fetch is ignored.

use super::{App, AppMsg, spawn};
use crate::page::browser::{Area, Opened, PageSession};
use crate::page::empty_state::EmptyState;
use crate::page::message::order::{
    Access, Fetching, Order, OrderOptions, OrderResult, Outcome, RunSource, Ticket,
};
use crate::page::message::{Msg, ScriptProblem};
use crate::page::open_run::OpenRun;
use crate::page::opening::{self, Start};
use crate::page::widgets::buttons::Button;
use crate::page::{lazy, loading};
use raftglass_run::OpenResult;
use raftglass_text::{self as text, Label};
use yew::{AttrValue, Context, Html, html};

pub(super) struct PendingOrder {
    pub(super) order: Order,
    ticket: Ticket,
    /// The progress of reading a link or file: label, done and total.
    progress: Option<(Label, (u64, u64))>,
}

impl App {
    /// Replaces the pending order, whose sender gets [`Outcome::Replaced`].
    pub(super) fn order(&mut self, ctx: &Context<App>, order: Order) {
        let pending = PendingOrder { order, ticket: self.ticket.next(), progress: None };
        if let Some(mut before) = self.pending.replace(pending) {
            before.order.options.tell(Outcome::Replaced);
        }
        self.open_pending(ctx);
    }

    fn open_pending(&mut self, ctx: &Context<App>) {
        let Some(PendingOrder { order, ticket, .. }) = &mut self.pending else { return };
        let ticket = ticket.clone();
        let mut at = None;
        let start = match order.source.clone() {
            RunSource::Nothing => return self.open_nothing(ctx, &[]),
            RunSource::Fetched(fetch) => return await_order(ctx, ticket.clone(), fetch.begin(ticket)),
            what @ (RunSource::Link | RunSource::File) => {
                order.options.plays = self.run.is_some() || !self.options.paused;
                let open = if matches!(what, RunSource::Link) {
                    self.arrivals.link(ticket.clone())
                } else {
                    self.arrivals.file(ticket.clone())
                };
                return await_order(ctx, ticket, open);
            }
            RunSource::Visit => {
                let options = &mut order.options;
                (options.plays, options.introduces) =
                    (!self.options.paused, opening::is_plain(&self.options));
                if self.options.script.is_some() {
                    return await_order(ctx, ticket, lazy::addressed(self.options.clone(), self.on.clone()));
                }
                at = self.options.at;
                opening::first(&self.options)
            }
            RunSource::Own(setup) => opening::scripted(&self.options, (*setup).clone()),
            RunSource::New(setup) => {
                opening::new_run(&self.options, (*setup).clone(), order.options.script.is_some())
            }
            RunSource::Anew(run, setup) => {
                Start::Anew { run, area: Area::Local, setup: (*setup).clone(), own: false }
            }
            RunSource::Saved(run) => {
                opening::named(run, self.run.as_ref().map_or(opening::SERVERS, OpenRun::servers))
            }
            RunSource::Elsewhere(elsewhere, access) => Start::Elsewhere(elsewhere, access),
            RunSource::Disks(run) => Start::Disks(run),
        };
        // The dialog that an address asks for stays over what its visit begins with.
        if !matches!(order.source, RunSource::Visit | RunSource::Own(_)) {
            self.dialog = None;
        }
        self.close();
        let on_progress = ticket.progress_callback(text::OPENING, &self.on);
        await_order(
            ctx,
            ticket,
            Box::pin(async move { OrderResult::Opened(opening::open(start, at, on_progress).await) }),
        );
    }

    pub(super) fn continue_order(&mut self, ctx: &Context<App>, result: OrderResult) {
        match result {
            OrderResult::Order(next) => {
                if let Some(PendingOrder { order, progress, .. }) = &mut self.pending {
                    let reply = order.options.reply.take();
                    *order = next;
                    (order.options.reply, *progress) = (reply, None);
                }
                self.open_pending(ctx);
            }
            OrderResult::Opened(opened) => {
                self.opened(opened);
                self.load_soon(ctx);
                self.wait_for_other_tab(ctx);
            }
            OrderResult::Nothing(problems) => self.open_nothing(ctx, &problems),
            OrderResult::NotFetched if self.run.is_none() => {
                self.empty_state = EmptyState::NotFetched { outdated: self.outdated };
                self.pending.iter_mut().for_each(|pending| pending.progress = None);
                self.load(ctx);
            }
            OrderResult::NotFetched => {
                self.pending = None;
                self.not_fetched(text::LATER_NOT_FETCHED);
            }
        }
    }

    /// The open run stays. If there is none, the page falls back to a plain visit.
    fn open_nothing(&mut self, ctx: &Context<App>, problems: &[ScriptProblem]) {
        let visits =
            self.pending.as_ref().is_some_and(|pending| matches!(pending.order.source, RunSource::Visit));
        if self.run.is_none() && visits {
            self.empty_state = EmptyState::ScriptErrors(problems.to_vec());
            return;
        }
        problems.iter().for_each(|problem| self.notice(problem.sentence.clone()));
        if let (Some(PendingOrder { mut order, .. }), Some(problem)) = (self.pending.take(), problems.first())
        {
            order.options.tell(Outcome::Failed(problem));
        }
        if self.run.is_none() {
            self.order(ctx, Order::of(RunSource::Visit));
        }
    }

    /// Updates the progress bar; `false` if the order was cancelled.
    pub(super) fn progress(&mut self, ticket: &Ticket, doing: Label, (done, all): (u64, u64)) -> bool {
        let Some(pending) = self.pending.as_mut().filter(|_| ticket.is_wanted()) else { return false };
        match pending.order.source {
            RunSource::Link | RunSource::File | RunSource::Fetched(_) => {
                pending.progress = Some((doing, (done, all)))
            }
            _ => self.empty_state = EmptyState::Opening { done, all },
        }
        true
    }

    /// The progress bar over the page while a link or file is read.
    pub(super) fn progress_bar(&self) -> Html {
        let progress = self.pending.as_ref().and_then(|pending| pending.progress);
        let Some((doing, done)) = progress else { return Html::default() };
        html! {
            <div class="arriving">
                { loading::progress(doing, done) }
                { Button::new(text::STOP, Order::of(RunSource::Nothing).into()).view(&self.on) }
            </div>
        }
    }

    fn opened(&mut self, opened: Opened) {
        match opened {
            Opened::Ready(session) => self.set_run(*session),
            Opened::Elsewhere(elsewhere) => self.empty_state = EmptyState::Elsewhere(elsewhere),
            Opened::Unreadable(run) => self.empty_state = EmptyState::Unreadable(run),
            Opened::Impossible(error) => self.empty_state = EmptyState::Impossible(error),
            // Nobody wants to know.
            Opened::Stopped => {}
        }
    }

    /// Replaces the open run, and starts the order's script or introduction.
    fn set_run(&mut self, session: PageSession) {
        let Some(PendingOrder { order, .. }) = self.pending.take() else { return };
        let OrderOptions { plays, introduces, script, reply } = order.options;
        if self.run.is_some() {
            self.dialog = None;
        }
        self.close();
        let new = *session.open_result() == OpenResult::New;
        let script = script.filter(|_| new);
        // A script says itself when time passes.
        let (playing, introduces) = (plays && script.is_none(), introduces && new);
        let mut run = OpenRun::new(session, playing && !introduces, self.speed, self.layout, self.on.clone());
        if let Some(views) = lazy::views() {
            run.set_tools(views, script);
        }
        if introduces {
            run.introduce();
        }
        self.run_notices = run.opening_notices().map(AttrValue::from).collect();
        for notice in self.run_notices.clone() {
            self.notice(notice);
        }
        if let Some(reply) = reply {
            reply(Outcome::Open(run.world()));
        }
        self.run = Some(run);
        self.fill_dialog();
    }

    /// Saves and closes the open run. Speed and layout stay.
    fn close(&mut self) {
        if let Some(mut run) = self.run.take() {
            self.speed = run.playback.speed;
            self.layout = run.usual_layout();
            run.react(Msg::Unload);
            self.notices = self.page_notices();
            self.run_notices.clear();
        }
        self.animating.set(false);
        self.empty_state = EmptyState::default();
    }

    /// Waits until the other tab releases the run, and opens it then.
    pub(super) fn wait_for_other_tab(&self, ctx: &Context<App>) {
        if let (EmptyState::Elsewhere(elsewhere), Some(PendingOrder { ticket, .. })) =
            (&self.empty_state, &self.pending)
        {
            let (elsewhere, ticket) = (elsewhere.clone(), ticket.clone());
            spawn(ctx, Box::pin(async move { AppMsg::Free(ticket, elsewhere.is_free().await) }));
        }
    }

    pub(super) fn free(&mut self, ctx: &Context<App>, free: bool) {
        match (&self.empty_state, &self.pending) {
            (EmptyState::Elsewhere(elsewhere), Some(PendingOrder { order, .. })) if free => {
                let order = order.instead(RunSource::Elsewhere(elsewhere.clone(), Access::Itself));
                self.order(ctx, order);
            }
            _ => self.wait_for_other_tab(ctx),
        }
    }
}

fn await_order(ctx: &Context<App>, ticket: Ticket, fetching: Fetching) {
    spawn(ctx, Box::pin(async move { AppMsg::OrderResult(ticket, fetching.await) }));
}
