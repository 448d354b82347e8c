//! The page's layout: header, notices, narration, the drawing of the cluster, panels, timeline and controls.

use super::OpenRun;
use crate::page::app::header::Header;
use crate::page::app::tools::Slot;
use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_press::target;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::opening;
use crate::page::common::widgets::loading::Loading;
use crate::page::common::widgets::memoized_component::{on_click, on_event, part};
use crate::page::lazy::Level;
use crate::page::panels::dock::resize_handle;
use crate::page::panels::dock::tabs::Tabs;
use crate::page::stage::command_input::CommandLine;
use crate::page::stage::controls::Controls;
use crate::page::stage::logs::Logs;
use crate::page::stage::narration::{Narration, warning};
use crate::page::stage::quick_actions::QuickActionBar;
use crate::page::stage::ring::Stage;
use raftglass_embed::{self as embed, Dock, Options, Panel};
use raftglass_raft::{Index, Term};
use raftglass_sim::{Notification, NotificationKind};
use raftglass_text as text;
use raftglass_text::panels::safety::not_raft;
use raftglass_view::common::quorum::Quorum;
use raftglass_view::common::server_names::Names;
use raftglass_view::stage::leadership::Leadership;
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

impl OpenRun {
    pub fn view(&self, notices: Html, dark: bool, options: &Options, loading: Loading) -> Html {
        let (snapshot, selected) = (&self.snapshot, self.selection.server());
        let on = || self.on.clone();
        let introduction = self.introduction.as_ref();
        // During the introduction, only the ring and one sentence are shown.
        let tools = self.tools.as_ref().filter(|_| introduction.is_none());
        let (setup, is_stage_only) = (self.world().setup(), self.is_stage_only());
        let scene = self.scene().filter(|_| is_stage_only);
        let forbidden = scene.and_then(|scene| scene.forbidden.clone());
        // In an iframe, *Inspect* only closes panels that the reader has opened.
        let has_inspect = !options.embed || self.panels_open && options.panels.is_none();
        let header = Header {
            reduced: scene.is_some() || options.embed && is_stage_only,
            modified: setup.rules.modified().then(|| not_raft(setup).into()),
            save_status: opening::save_status_label(&self.save_status),
            dark,
            introduction: introduction.map(|_| self.playback.playing),
            panels_open: (has_inspect && self.has_optional_panels()).then_some(self.panels_open),
            embedded: options.embed,
            full_page_url: (options.embed
                && !options.hide.has(embed::Part::Links)
                && !options.hide.has(embed::Part::Exits))
            .then(|| self.full_page_url(options))
            .filter(|url| !url.is_empty()),
            on: on(),
        };
        let stage = Stage {
            node_ref: self.stage.clone(),
            ring: self.ring.clone(),
            servers: snapshot.servers.clone(),
            selected,
            quorum: self.quorum(),
            overlay: tools.map(|tools| tools.overlay(&self.ring, self.selection, &self.on)),
            annotations: match introduction {
                Some(_) => self.view_client(),
                None if is_stage_only || self.scene().is_some() => self.slot(Slot::OnStage(&self.ring)),
                None => Html::default(),
            },
            names: Names::default(),
            on: on(),
        };
        let command_line = CommandLine {
            servers: self.server_count(),
            target: self.target,
            status: snapshot.command_status.clone(),
            field: self.command_field.clone(),
            on: on(),
        };
        let shows = |part| !options.hide.has(part);
        html! {
            <>
                if shows(embed::Part::Head) {
                    { part(header) }
                }
                <div class="notices">
                    { self.storage_banner() }
                    { self.slot(Slot::Banner(&self.timeline, &self.safety)) }
                    { for [Slot::SharedRun, Slot::TaskCard, Slot::RulesCard].map(|slot| self.slot(slot)) }
                    { notices }
                    // Wrap this in a permanent element, so that new notices are inserted before it.
                    <div>{ self.introduction_card().map(part).unwrap_or_default() }</div>
                </div>
                if shows(embed::Part::Narration) && scene.is_none() {
                    { match introduction {
                        Some(_) => html! {
                            <section class="narration" aria-label={text::NARRATION}><div>{ text::learn::introduction::PITCH }</div></section>
                        },
                        None => self.narration(),
                    } }
                }
                <main class={self.main_class()} onclick={self.on_background_click()}>
                    { part(stage) }
                    if is_stage_only {
                        <div class="stage-logs">{ self.logs() }</div>
                    } else {
                        { self.dock(Dock::Bottom, loading) }
                    }
                </main>
                if !is_stage_only {
                    { self.dock(Dock::Side, loading) }
                } else if forbidden.is_some() || scene.is_none() && shows(embed::Part::Controls) && shows(embed::Part::Command) {
                    { part(QuickActionBar { actions: snapshot.quick_actions.clone(), forbidden, on: on() }) }
                }
                if shows(embed::Part::Timeline) {
                    <section class="strip" aria-label={text::TIMELINE}>
                        { self.slot(Slot::Timeline(&self.timeline)) }
                    </section>
                }
                if shows(embed::Part::Controls) || shows(embed::Part::Command) {
                    <section class="deck" aria-label={text::CONTROLS}>
                        if shows(embed::Part::Controls) {
                            { part(Controls { playback: self.playback, can_be_automatic: !self.is_guided(), on: on() }) }
                        }
                        if shows(embed::Part::Command) {
                            { part(command_line) }
                        }
                    </section>
                }
                { tools.map(|tools| tools.view(Slot::TopLayer, &self.on)).unwrap_or_default() }
            </>
        }
    }

    /// Returns the classes of the element around the ring and the logs. Empty logs take no room, unless a task
    /// is about them.
    fn main_class(&self) -> Option<&'static str> {
        let has_entries = self.scene().is_some_and(|scene| scene.logs_first)
            || self.snapshot.logs.iter().any(|view| view.last().index > Index::ZERO);
        self.is_stage_only().then_some(if has_entries { "scene has-entries" } else { "scene" })
    }

    /// Returns the handler of a click near the ring, which continues the introduction or closes a card.
    fn on_background_click(&self) -> Option<Callback<MouseEvent>> {
        if let Some(introduction) = &self.introduction {
            return introduction.continues_on_click().then(|| on_click(&self.on, Msg::IntroductionNext));
        }
        (self.is_stage_only() && self.selection != Selection::Nothing).then(|| {
            on_event(&self.on, |event: MouseEvent| {
                let is_background = target(&event)?.matches("main, .stage, .ring").ok()?;
                is_background.then_some(Msg::Select(Selection::Nothing))
            })
        })
    }

    fn narration(&self) -> Html {
        // The reasons for decisions are rendered by the tools.
        let event = self.narrator.current().filter(|_| self.tools.is_some());
        let decided = |event: &Notification| {
            matches!(event.what, NotificationKind::Decided { .. } | NotificationKind::VoteRefused { .. })
        };
        let reason = self.reason();
        let narration = Narration {
            text: self.snapshot.narration.clone(),
            warning: warning(Leadership::of(&self.snapshot.servers)),
            had_election: self.snapshot.term > Term::ZERO,
            reason_expanded: event.is_some_and(decided).then_some(reason.is_some()),
            on: self.on.clone(),
        };
        html! {
            <>
                { part(narration) }
                if let Some(event) = reason.and(event) {
                    <div class="reason"><div>{ self.slot(Slot::Reason(&event.what)) }</div></div>
                }
            </>
        }
    }

    /// Returns the URL for *Open full page*, which shows this cluster outside of its iframe.
    fn full_page_url(&self, options: &Options) -> AttrValue {
        if let Some(link) = host_settings::get("link") {
            return link.into();
        }
        let Options { script, seed, language, theme, .. } = options.clone();
        let cluster = Some(self.world().setup()).filter(|_| script.is_none());
        let (servers, seed) = (cluster.map(|setup| setup.servers), cluster.map(|setup| setup.seed).or(seed));
        format!("?{}", Options { servers, seed, script, language, theme, ..Options::default() }).into()
    }

    /// Renders a dock (the panel area beside or below the cluster), unless it has no panels.
    fn dock(&self, dock: Dock, loading: Loading) -> Html {
        let Some(front) = self.layout.front(dock) else { return Html::default() };
        let tabs = if self.is_introducing() {
            html! { <h2 class="dock-title">{ front.title() }</h2> }
        } else {
            part(Tabs { layout: self.layout, dock, on: self.on.clone() })
        };
        let class =
            format!("dock {} shows-{}", if dock == Dock::Side { "side" } else { "bottom" }, front.name());
        html! {
            <aside key={dock as u64} {class} aria-label={front.title()}>
                { resize_handle::resize_handle(self.layout, dock, &self.on) }
                { tabs }
                { self.panel(front, loading) }
            </aside>
        }
    }

    /// Renders the panel that is in front in a dock. Each panel has its own scroll position.
    fn panel(&self, panel: Panel, loading: Loading) -> Html {
        match panel {
            Panel::Logs => self.logs(),
            _ if self.is_introducing() => Html::default(),
            _ if self.level < Level::Panels => loading.panel(&self.on),
            _ => self.slot(Slot::Panel(panel)),
        }
    }

    /// Returns the replication status of the hovered log entry, or else of the selected one, or else of the
    /// introduction's command.
    fn quorum(&self) -> Option<Rc<Quorum>> {
        let chosen = match self.selection {
            Selection::Entry(server, index) => Some((server, index)),
            _ => None,
        };
        let (server, index) = self.hovered.or(chosen).or_else(|| self.introduced_entry())?;
        Quorum::of(&self.snapshot.logs, server, index).map(Rc::new)
    }

    fn logs(&self) -> Html {
        let snapshot = &self.snapshot;
        let below = self.layout.place(Panel::Logs) == Some(Dock::Bottom);
        let room = self.layout.size(Dock::Bottom).filter(|_| below);
        let marked: Rc<[_]> = self.scene().map(|scene| scene.entries[..].into()).unwrap_or_default();
        html! {
            <Logs key={Panel::Logs as u64} logs={snapshot.logs.clone()} states={snapshot.states.clone()}
                servers={snapshot.servers.clone()} selected={self.selection.server()} quorum={self.quorum()}
                {room} {marked} on_stage={self.is_stage_only()} in_task={self.scene().is_some()}
                language={text::language()} on={self.on.clone()} />
        }
    }
}
