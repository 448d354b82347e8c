//! The page's layout: the header, the stage, the docks beside it, and the bar.

use super::OpenRun;
use crate::page::app::header::Header;
use crate::page::app::lazy::{self, Level};
use crate::page::app::tools::Slot;
use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_press::target;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::screen::Screen;
use crate::page::common::widgets::loading::Loading;
use crate::page::common::widgets::memoized_component::{on_event, part};
use crate::page::panels::dock::tabs::Tabs;
use crate::page::stage::action_bar::ActionBar;
use crate::page::stage::controls::Controls;
use crate::page::stage::last_command::LastCommand;
use crate::page::stage::logs::{self, Logs};
use crate::page::stage::narration::Marks;
use crate::page::stage::ring::Stage;
use raftglass_embed::{self as embed, Dock, Layout, Options, Panel};
use raftglass_raft::Index;
use raftglass_run::Persistence;
use raftglass_script::script::{Concept, Detail};
use raftglass_sim::Action;
use raftglass_text as text;
use raftglass_view::common::quorum::Quorum;
use raftglass_view::common::server_names::Names;
use raftglass_view::learn::scene::Scene;
use raftglass_view::learn::task::TaskKind;
use raftglass_view::stage::actions::{self, BarButton, Effect, Group};
use raftglass_view::stage::logs::command_before_reload;
use raftglass_view::stage::quick_actions::next_command;
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

impl OpenRun {
    pub fn view(
        &self,
        notices: Html,
        dark: bool,
        offers_course: bool,
        options: &Options,
        loading: Loading,
    ) -> Html {
        let shows = |part| !options.hide.has(part);
        let has_bar = !self.is_introducing();
        let is_playable = self.is_playable();
        let has_transport = !is_playable || self.panels_open;
        // The panels have a clock instead of these words.
        let stands_still = self.awaits_play && !self.playback.playing && !self.panels_open;
        let marks = self
            .narration
            .as_ref()
            .filter(|_| shows(embed::PagePart::Narration))
            .map(|narration| narration.marks());
        html! {
            <>
                if shows(embed::PagePart::Head) && (has_transport || !options.embed) {
                    { part(self.header(dark, offers_course, options)) }
                }
                <div class="notices">
                    { self.storage_banner() }
                    { self.slot(Slot::SharedRun) }
                    { notices }
                </div>
                <main class="scene-frame" onclick={self.on_background_click()}>
                    <div class="scene">
                        { part(self.ring(marks)) }
                        <div class="column">
                            <div class="texts">{ self.texts(shows(embed::PagePart::Narration)) }</div>
                            if self.shows_logs() && !self.hides_ring() {
                                <Logs ..self.logs(marks) />
                            }
                            if shows(embed::PagePart::Narration) {
                                <div class="reason-slot">{ marks.map(|marks| marks.words.clone()) }</div>
                            }
                            { self.card() }
                            { self.view_brief_notice() }
                        </div>
                    </div>
                </main>
                if self.shows_panels() {
                    { self.dock(Dock::Bottom, options, loading) }
                    { self.dock(Dock::Side, options, loading) }
                }
                if is_playable {
                    { self.slot(Slot::FigureBar) }
                } else if has_bar && shows(embed::PagePart::Command) {
                    { part(self.action_bar(shows(embed::PagePart::Controls))) }
                }
                if has_transport && shows(embed::PagePart::Controls) {
                    <section class="deck" aria-label={text::CONTROLS}>
                        { part(Controls { playback: self.playback, can_be_automatic: !self.is_guided(), stands_still, on: self.on.clone() }) }
                    </section>
                }
                if has_bar && has_transport && shows(embed::PagePart::Timeline) {
                    <section class="strip" aria-label={text::TIMELINE}>
                        { self.slot(Slot::Timeline(&self.timeline)) }
                    </section>
                }
                if has_bar {
                    { self.slot(Slot::TopLayer) }
                }
            </>
        }
    }

    /// Summarizes what [`OpenRun::view`] renders.
    pub fn screen(&self) -> Screen {
        Screen {
            panels: self.shows_panels().then_some(self.layout),
            is_challenge: self.is_in_challenge(),
            is_playable: self.is_playable(),
            has_servers: !self.ring.servers.is_empty(),
            has_card: self.reason().is_some() || self.tools_status().has_card,
            ..Screen::default()
        }
    }

    fn is_in_challenge(&self) -> bool {
        self.scene().is_some_and(|scene| !scene.is_lesson())
    }

    fn is_playable(&self) -> bool {
        self.scene().is_some_and(|scene| scene.is_playable)
    }

    /// Returns whether a lesson, a challenge or another task is open.
    fn is_in_task(&self) -> bool {
        self.scene().is_some() || self.task_kind().is_some()
    }

    fn header(&self, dark: bool, offers_course: bool, options: &Options) -> Header {
        let in_task = self.is_in_task();
        let in_lesson = self.scene().is_some_and(Scene::is_lesson);
        // In an iframe, *Inspect* only closes panels that the reader has opened.
        let has_inspect = !options.embed || self.panels_open && options.panels.is_none();
        let has_link = !options.hide.has(embed::PagePart::Links) && !options.hide.has(embed::PagePart::Exits);
        Header {
            reduced: (in_task || options.embed) && !self.panels_open,
            // *Details* has the legend, and the introduction explains the picture itself.
            has_legend: !self.panels_open
                && !self.is_introducing()
                && (in_lesson || !in_task && !options.embed),
            modified: self.world().setup().rules.modified(),
            offers_course: offers_course && !in_task,
            is_saved: self.save_status == Persistence::Saved,
            task_title: self.scene().and_then(|scene| scene.title.clone()),
            dark,
            introduction: self.is_introducing().then_some(self.playback.playing),
            panels_open: (has_inspect && !self.is_introducing()).then_some(self.panels_open),
            embedded: options.embed,
            full_page_url: (options.embed && has_link)
                .then(|| self.full_page_url(options))
                .filter(|url| !url.is_empty()),
            on: self.on.clone(),
        }
    }

    fn ring(&self, marks: Option<&Marks>) -> Stage {
        let has_links = !self.is_introducing() && !self.ring.is_column();
        let tools = self.tools.as_ref().filter(|_| has_links);
        let board = if self.ring.is_column() {
            self.slot(Slot::Board(&self.logs(marks), marks))
        } else {
            Html::default()
        };
        Stage {
            node_ref: self.stage.clone(),
            ring: self.ring.clone(),
            servers: match self.scene() {
                Some(scene) => self.snapshot.servers.iter().map(|view| scene.server(view)).collect(),
                None => self.snapshot.servers.clone(),
            },
            selected: self.selection.server(),
            quorum: self.quorum().filter(|_| !self.is_introducing()),
            overlay: tools.map(|tools| tools.overlay(&self.ring, self.selection, &self.on)),
            annotations: html! { <>{ self.slot(Slot::OnStage(&self.ring, marks)) }{ board }</> },
            names: Names::default(),
            on: self.on.clone(),
        }
    }

    /// Renders the stage's text. A task's text replaces the narration, unless the panels are open.
    fn texts(&self, shows_narration: bool) -> Html {
        if let Some(card) = self.introduction_card() {
            return part(card);
        }
        // The card of a question reports the violation that its demonstration leads to.
        let is_question = matches!(self.task_kind(), Some(TaskKind::Question | TaskKind::StudyQuiz));
        html! {
            <>
                if !is_question {
                    { self.slot(Slot::Violation(&self.safety)) }
                }
                { for [Slot::TaskCard, Slot::RulesCard].map(|slot| self.slot(slot)) }
                if shows_narration && (self.scene().is_none_or(|scene| scene.is_narrated()) || self.panels_open && !self.is_playable()) {
                    { self.narration() }
                }
            </>
        }
    }

    fn card(&self) -> Html {
        match (self.reason(), &self.narration) {
            (Some(_), _) if self.wrong_answer().is_some() => self.slot(Slot::WrongAnswer),
            (Some(_), Some(narration)) => self.slot(Slot::Reason(&narration.explanations(self.world()))),
            _ => self.slot(Slot::Selection),
        }
    }

    /// Returns the bar's actions. The faults of a challenge need a chosen target, so they are in its cards.
    fn action_bar(&self, has_faults: bool) -> ActionBar {
        let in_challenge = self.is_in_challenge();
        let mut buttons = actions::bar_buttons(self.world(), &self.forbidden);
        buttons.retain(|BarButton { offer, .. }| {
            let is_offered = match &offer.effect {
                Effect::Apply(actions) => has_faults && (!in_challenge || actions[..] == [Action::HealAll]),
                Effect::Read(_) => self.scene().is_none(),
                Effect::Send(_) | Effect::TypeCommand(_) => true,
            };
            // With the panels, the field also takes script lines.
            let is_needed = self.panels_open && offer.effect == Effect::Send(None);
            is_offered && offer.group == Group::Main && (is_needed || !offer.is_forbidden())
        });
        ActionBar {
            buttons,
            example: next_command(self.world()).into(),
            servers: self.server_count(),
            target: self.target,
            status: self.snapshot.command_status.clone(),
            is_status_repeated: self.is_status_repeated(),
            field: self.command_field.clone(),
            on: self.on.clone(),
        }
    }

    fn is_status_repeated(&self) -> bool {
        let (LastCommand::Sent(origin), Some(tools)) = (&self.last_command, &self.tools) else {
            return false;
        };
        tools.repeats_status(*origin, self.world(), &self.ring)
    }

    /// Returns the handler of a click near the ring, which continues the introduction or closes a card.
    fn on_background_click(&self) -> Option<Callback<MouseEvent>> {
        if let Some(introduction) = &self.introduction {
            return introduction.continues_on_click().then(|| {
                on_event(&self.on, |event: MouseEvent| {
                    let control = target(&event)?.closest("button, a").ok()?;
                    control.is_none().then_some(Msg::IntroductionNext)
                })
            });
        }
        (!self.panels_open && self.selection != Selection::Nothing).then(|| {
            on_event(&self.on, |event: MouseEvent| {
                let is_background = target(&event)?.matches(".column, .stage, .ring").ok()?;
                is_background.then_some(Msg::Select(Selection::Nothing))
            })
        })
    }

    fn narration(&self) -> Html {
        match &self.narration {
            Some(narration) => {
                narration.view(&self.snapshot, self.wrong_answer(), self.reason().is_some(), &self.on)
            }
            // It keeps the sentence's space.
            None => html! { <div class="narration" /> },
        }
    }

    /// Returns the URL for *Open full page*, which shows this cluster outside of its iframe.
    fn full_page_url(&self, options: &Options) -> AttrValue {
        if let Some(link) = host_settings::get("link") {
            return link.into();
        }
        let Options { script, seed, language, theme, .. } = options.clone();
        let cluster = script.is_none().then_some(self.world().setup());
        let (servers, seed) = (cluster.map(|setup| setup.servers), cluster.map(|setup| setup.seed).or(seed));
        format!("?{}", Options { servers, seed, script, language, theme, ..Options::default() }).into()
    }

    /// Returns the dock with the button that arranges the panels. A figure that was given no side dock has none.
    fn arranging_dock(&self, options: &Options) -> Option<Dock> {
        let has_side = |layout: &Layout| layout.front(Dock::Side).is_some();
        match &options.panels {
            _ if has_side(&self.layout) => Some(Dock::Side),
            Some(given) if options.embed && !has_side(given) => None,
            _ => Some(Dock::Bottom),
        }
    }

    /// Renders a dock, unless it is empty. The logs are on the stage, so a dock with them in front is closed.
    fn dock(&self, dock: Dock, options: &Options, loading: Loading) -> Html {
        let arranges = self.arranging_dock(options) == Some(dock);
        let front = self.layout.front(dock);
        if front.is_none() && !arranges {
            return Html::default();
        }
        let open = front.filter(|panel| *panel != Panel::Logs);
        let side = if dock == Dock::Side { "side" } else { "bottom" };
        let class = format!("dock {side} shows-{}", open.map_or("logs", Panel::name));
        html! {
            <aside {class} aria-label={open.map_or(text::PANELS, Panel::title)}>
                if let (Some(panels), Some(_)) = (lazy::loaded().panels, open) {
                    { (panels.resize_handle)(self.layout, dock, &self.on) }
                }
                { part(Tabs { layout: self.layout, dock, arranges, on: self.on.clone() }) }
                { match open {
                    None => Html::default(),
                    Some(_) if self.level < Level::Panels => loading.panel(&self.on),
                    Some(panel) => self.slot(Slot::Panel(panel)),
                } }
            </aside>
        }
    }

    /// Returns the replication status of the hovered log entry, or else of the selected one.
    fn quorum(&self) -> Option<Rc<Quorum>> {
        let chosen = match self.selection {
            Selection::Entry(server, index) => Some((server, index)),
            _ => None,
        };
        let (server, index) = self.hovered.or(chosen)?;
        Quorum::of(&self.snapshot.logs, server, index).map(Rc::new)
    }

    /// Returns `false` if the layout leaves the logs out, or a task has no use for them.
    fn shows_logs(&self) -> bool {
        if self.scene().is_some_and(|scene| scene.hides(Concept::Logs)) {
            return false;
        }
        if self.shows_panels() {
            return self.layout.place(Panel::Logs).is_some();
        }
        // A task that is not about the disks gets the table with its first entry.
        let Some(scene) = self.scene() else { return true };
        scene.has_logs || self.snapshot.logs.iter().any(|log| log.last().index > Index::ZERO)
    }

    fn logs(&self, marks: Option<&Marks>) -> logs::Props {
        let (world, scene) = (self.world(), self.scene());
        // After a reload, a task is played again instead of being read from the disks.
        let survives_reload = self.save_status == Persistence::Saved && !self.is_in_task();
        // Without the panels, the user's last command stays in sight after a reload. Generated clients would soon send newer ones.
        let keeps_command = survives_reload && !self.shows_panels() && world.setup().clients.count == 0;
        let is_paused = !self.playback.playing;
        let marks_unsaved = is_paused || scene.is_some() || world.setup().rules.modified();
        logs::Props {
            logs: self.snapshot.logs.clone(),
            servers: self.snapshot.servers.clone(),
            at: if keeps_command { command_before_reload(world) } else { None },
            selected: self.selection.server(),
            quorum: self.quorum(),
            overlay: marks.and_then(|marks| marks.in_logs.clone()),
            marked: scene.map(|scene| scene.entries[..].into()).unwrap_or_default(),
            marks_unsaved,
            survives_reload,
            is_paused,
            has_legend: true,
            has_jump_field: self.shows_panels(),
            numbers_next_index: scene.is_some_and(|scene| scene.details.contains(&Detail::NextIndex)),
            hides_terms: scene.is_some_and(|scene| scene.hides(Concept::Terms)),
            hides_commands: scene.is_some_and(|scene| scene.hides(Concept::Commands)),
            min_length: scene.map_or(0, |scene| scene.prepared_length),
            fixed: None,
            names: Names::default(),
            language: text::language(),
            on: self.on.clone(),
        }
    }
}
