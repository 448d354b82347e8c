//! Navigation between the cluster and *Write Raft*, which has the URL parameter `write`.
//!
//! Once loaded, *Write Raft* stays mounted while it is hidden, so that it keeps its undo history and test
//! results.

use super::{App, AppMsg, spawn};
use crate::page::app::lazy;
use crate::page::app::theme::Theme;
use crate::page::common::dom::{single_file, site_file};
use crate::page::common::opening;
use crate::page::common::widgets::loading::Loading;
use crate::page::write_raft::{Draw, Props};
use raftglass_embed::Options;
use raftglass_text as text;
use yew::{Context, Html, html};

pub(super) struct WritePage {
    pub(super) shown: bool,
    /// Whether a host page has embedded *Write Raft* alone, without a cluster to return to.
    pub(super) standalone: bool,
    loading: Loading,
    draw: Option<Draw>,
}

impl WritePage {
    /// Takes `write` out of `options`, which then describe the cluster behind the page.
    pub(super) fn new(options: &mut Options) -> WritePage {
        let shown = std::mem::take(&mut options.write);
        WritePage { shown, standalone: shown && options.embed, loading: Loading::NotRequested, draw: None }
    }

    /// Returns whether its code is being fetched.
    pub(super) fn is_loading(&self) -> bool {
        self.draw.is_none() && self.loading == Loading::Fetching
    }
}

/// Returns the explanation if this copy of the web app does not include *Write Raft*.
fn why_unavailable() -> Option<text::Label> {
    if single_file::is_active() {
        Some(text::share::web_page::NO_WRITE_RAFT)
    } else if site_file::lacks_npm_packages() {
        Some(text::share::web_page::NO_NPM_PACKAGES)
    } else {
        None
    }
}

impl App {
    /// Shows *Write Raft* or the cluster, without changing the URL.
    pub(super) fn show_write_page(&mut self, ctx: &Context<App>, shown: bool) {
        self.write_page.shown = shown;
        if shown {
            self.show_dialog(ctx, None);
            self.load_views(ctx);
            self.cancel_entry_request();
        } else {
            self.follow_url(ctx);
        }
    }

    /// Hides *Write Raft* because the user has opened a run from there, such as a lesson.
    pub(super) fn leave_write_page(&mut self) {
        if std::mem::take(&mut self.write_page.shown) {
            self.set_write_url(false, false);
        }
    }

    /// Starts loading the code of *Write Raft* if it is needed.
    pub(super) fn load_write_page(&mut self, ctx: &Context<App>) {
        let page = &mut self.write_page;
        if page.shown
            && page.draw.is_none()
            && page.loading != Loading::Fetching
            && why_unavailable().is_none()
        {
            page.loading = Loading::Fetching;
            let on = self.on.clone();
            let load = async move {
                let draw = lazy::load_write_raft().await;
                if draw.is_none() {
                    opening::check_outdated(&on).await;
                }
                AppMsg::WritePageLoaded(draw)
            };
            spawn(ctx, Box::pin(load));
        }
    }

    pub(super) fn on_write_page_loaded(&mut self, draw: Option<Draw>) {
        self.write_page.draw = draw;
        if draw.is_none() {
            self.write_page.loading = Loading::Failed { outdated: self.outdated };
        }
    }

    /// Renders *Write Raft*, or a placeholder while its code is loading.
    pub(super) fn view_write_page(&self, notices: Html) -> Html {
        let WritePage { shown, standalone, loading, draw, .. } = self.write_page;
        let Some(draw) = draw else {
            return html! {
                if shown {
                    <main class="workbench unloaded">
                        <h1>{ text::write_raft::WRITE_RAFT }</h1>
                        if let Some(reason) = why_unavailable() {
                            <p>{ reason }</p>
                        } else {
                            { loading.view(&self.on) }
                        }
                        if !standalone {
                            { crate::page::write_raft::back_button(&self.on) }
                        }
                    </main>
                }
            };
        };
        draw(Props {
            shown,
            standalone,
            dark: self.theme.as_ref().is_some_and(Theme::is_dark),
            language: text::language(),
            notices,
            on: self.on.clone(),
        })
    }
}
