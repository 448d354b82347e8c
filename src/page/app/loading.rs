//! Lazy loading of the views: when it starts, and what the page does if it fails.

use super::{App, AppMsg, spawn};
use crate::page::browser;
use crate::page::dom::typed_ahead;
use crate::page::lazy::{self, Views};
use crate::page::loading::Loading;
use crate::page::message::Msg;
use crate::page::open_run::OpenRun;
use gloo_events::EventListener;
use raftglass_text as text;
use yew::Context;

/// The ring is drawn once its room was measured: in the first frame, or some frames later on a busy machine.
const MOST_FRAMES: usize = 30;

fn has_ring() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|document| matches!(document.query_selector("[data-server]"), Ok(Some(_))))
}

impl App {
    /// Loads the views, unless they are there or on their way.
    pub(super) fn load(&mut self, ctx: &Context<App>) {
        if lazy::views().is_none() && self.loading != Loading::Fetching {
            self.loading = Loading::Fetching;
            let on = self.on.clone();
            spawn(ctx, Box::pin(async move { AppMsg::Loaded(lazy::load(&on).await) }));
        }
    }

    /// Loads them once the first picture stands; at once in a frame, which may be out of sight.
    pub(super) fn load_soon(&mut self, ctx: &Context<App>) {
        if self.options.embed || self.dialog.is_some() {
            return self.load(ctx);
        }
        let frames = if self.run.is_some() { MOST_FRAMES } else { 1 };
        spawn(
            ctx,
            Box::pin(async move {
                for _ in 0..frames {
                    browser::drawn().await;
                    if has_ring() {
                        break;
                    }
                }
                Msg::LoadViews
            }),
        );
    }

    pub(super) fn loaded(&mut self, views: Option<Views>) {
        let Some(views) = views else {
            self.loading = Loading::Missing { outdated: self.outdated };
            typed_ahead::take();
            if self.options.embed {
                self.refuse_calls();
            }
            return self.not_fetched(text::LATER_NOT_FETCHED);
        };
        self.next_call = None;
        self.dismiss(&text::LATER_NOT_FETCHED.say().into());
        if let Some(run) = &mut self.run {
            run.set_tools(views, None);
        }
        self.fill_dialog();
    }

    /// Refuses the host page's waiting calls. Its next call retries the load.
    fn refuse_calls(&mut self) {
        let why = if self.outdated { text::OUTDATED } else { text::LATER_NOT_FETCHED };
        browser::cannot_answer(&why.to_string());
        let on = self.on.clone();
        let again = match (&self.run, &self.pending) {
            (None, Some(pending)) => pending.order.again().into(),
            _ => Msg::LoadViews,
        };
        let Some(window) = web_sys::window() else { return };
        self.next_call = Some(EventListener::once(&window, "message", move |_| on.emit(again)));
    }

    /// Fills the dialog once both the run and the views are there.
    pub(super) fn fill_dialog(&mut self) {
        // At once: a run without this note is taken for one of an earlier version.
        self.run.as_ref().and_then(OpenRun::name).into_iter().for_each(browser::note_use);
        if lazy::views().is_some() {
            self.dialog_filled = self.dialog.is_some();
            self.prepare_dialog();
        }
    }
}
