//! Sharing a run as a link or a file, and the banner of a run that was opened from one.

mod dialog;

use crate::page::arrivals;
use crate::page::browser::{PageSession, RunSlot, pause};
use crate::page::context::RunState;
use crate::page::dom::address;
use crate::page::dom::clipboard::{self, CopyResult};
use crate::page::dom::file::{Content, File};
use crate::page::message::take_once::TakeOnce;
use crate::page::message::tools::ShareMsg;
use crate::page::message::{Msg, Selection};
use crate::page::widgets::download;
use raftglass_embed::{Layout, Panel, Speed};
use raftglass_run::share::{Export, Selected, SharedRun, View, to_file, to_fragment_with, with_script};
use raftglass_run::{ImportMetadata, OpenResult};
use raftglass_script::script::Script;
use raftglass_sim::{Place, ReplayError, World};
use raftglass_text as text;
use wasm_bindgen_futures::spawn_local;
use web_sys::window;
use yew::{AttrValue, Callback, Html, NodeRef};

#[derive(Default)]
pub struct Share {
    state: State,
    /// The script that has made the run, for its notes and questions.
    script: Option<Script>,
    field: NodeRef,
    copied: Option<CopyResult>,
    /// Shown until the run is kept.
    banner: Option<BannerText>,
    _link_in_url: Option<LinkInUrl>,
}

#[derive(Default)]
enum State {
    #[default]
    Nothing,
    Gathering(Box<Export>),
    Ready(Box<Ready>),
}

struct Ready {
    run: SharedRun,
    link: AttrValue,
    /// The text of the file.
    file: AttrValue,
    /// Whether the page would refuse to open the file.
    too_large: bool,
}

/// The banner of a run from a link or file.
struct BannerText {
    sentence: AttrValue,
    /// Whether its replay matched the original.
    replay: AttrValue,
}

/// The link in the page's URL that opened the run. Dropping it takes it out of the URL, so that a reload opens the run that is
/// open then.
struct LinkInUrl(String);

impl Drop for LinkInUrl {
    fn drop(&mut self) {
        let Some(window) = window().filter(|_| arrivals::link().as_ref() == Some(&self.0)) else { return };
        let location = window.location();
        if let (Ok(path), Ok(query), Ok(history)) = (location.pathname(), location.search(), window.history())
        {
            let url = format!("{path}{query}");
            // Where that is not allowed, the link stays in the URL.
            history.replace_state_with_url(&history.state().unwrap_or_default(), "", Some(&url)).ok();
        }
    }
}

/// Events that are replayed before the browser gets a turn: some ten milliseconds' worth.
const SLICE: u64 = 10_000;

impl Share {
    pub fn new(run: &RunState) -> Share {
        let banner = banner_text(run.session);
        Share {
            _link_in_url: banner.as_ref().and_then(|_| arrivals::link()).map(LinkInUrl),
            banner,
            ..Share::default()
        }
    }

    pub fn retranslate(&mut self, run: &RunState) {
        if self.banner.is_some() {
            self.banner = banner_text(run.session);
        }
    }

    /// Starts to prepare the link and the file for these branches. The first is the one that is viewed.
    pub fn begin(&mut self, run: &RunState, branches: &[(&str, &World)], script: Option<Script>) {
        self.copied = None;
        self.script = script;
        match gathering(run, branches) {
            Some(Ok(gathering)) => self.gather(gathering, run.on),
            Some(Err(error)) => run.notice(error.to_string()),
            None => {}
        }
    }

    fn gather(&mut self, mut gathering: Export, on: &Callback<Msg>) {
        self.state = match gathering.advance(SLICE) {
            Ok(false) => {
                let on = on.clone();
                spawn_local(async move {
                    pause().await;
                    on.emit(ShareMsg::GatherMore.into());
                });
                State::Gathering(Box::new(gathering))
            }
            Ok(true) => {
                let run = gathering.into_run();
                let link =
                    format!("{}#{}", address::page(), to_fragment_with(&run, self.script.as_ref())).into();
                let file = with_script(to_file(&run), self.script.as_ref());
                let too_large = run.is_too_large(&file);
                State::Ready(Box::new(Ready { run, link, file: file.into(), too_large }))
            }
            Err(error) => {
                on.emit(Msg::Notice(error.to_string()));
                State::Nothing
            }
        };
    }

    pub fn react(&mut self, run: &mut RunState, msg: &ShareMsg) {
        match (msg, &self.state) {
            // A dialog that was opened twice gets more of these than it needs.
            (ShareMsg::GatherMore, State::Gathering(_)) => {
                if let State::Gathering(gathering) = std::mem::take(&mut self.state) {
                    self.gather(*gathering, run.on);
                }
            }
            (ShareMsg::Copy, State::Ready(ready)) => {
                let on = run.on.clone();
                clipboard::copy(&ready.link, &self.field, move |how| on.emit(ShareMsg::Copied(how).into()));
            }
            (ShareMsg::Save, State::Ready(ready)) => {
                let name = text::file_name(ready.run.setup.seed);
                let content = Content::Text(ready.file.clone(), "text/plain");
                download::save(File { name, content }, run.on);
            }
            (ShareMsg::Copied(copied), _) => self.copied = Some(*copied),
            (ShareMsg::Keep, _) => {
                let on = run.on.clone();
                spawn_local(async move {
                    let shelf = RunSlot::new().await;
                    on.emit(ShareMsg::RunSlot(TakeOnce::new(shelf)).into());
                });
            }
            (ShareMsg::RunSlot(shelf), _) => {
                let Some(shelf) = shelf.take() else { return };
                match shelf.map_or_else(Some, |shelf| shelf.keep(run.session)) {
                    Some(error) => run.notice(text::not_kept(&error)),
                    None => self._link_in_url = None,
                }
            }
            (ShareMsg::GatherMore | ShareMsg::Copy | ShareMsg::Save, _) => {}
        }
    }

    pub fn refresh(&mut self, run: &RunState) {
        self.banner = banner_text(run.session);
    }

    pub fn banner(&self, on: &Callback<Msg>) -> Html {
        self.banner.as_ref().map_or_else(Html::default, |banner| dialog::banner(banner, on))
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        match &self.state {
            State::Nothing => Html::default(),
            State::Gathering(gathering) => dialog::gathering(gathering.progress(), on),
            State::Ready(ready) => dialog::ready(ready, &self.field, self.copied, on),
        }
    }
}

fn gathering(run: &RunState, branches: &[(&str, &World)]) -> Option<Result<Export, ReplayError>> {
    let shown = run.session.is_past().then(|| Place::of(run.session.world()));
    let (active, others) = branches.split_first()?;
    Some(Export::new(*active, others.iter().copied(), shown, current_view(run)))
}

/// The fragment of a link to these branches, made in one go. The first is the one that is viewed.
pub fn link(run: &RunState, branches: &[(&str, &World)], script: Option<&Script>) -> Option<String> {
    let mut gathering = gathering(run, branches)?.ok()?;
    while !gathering.advance(u64::MAX).ok()? {}
    Some(to_fragment_with(&gathering.into_run(), script))
}

fn banner_text(session: &PageSession) -> Option<BannerText> {
    let OpenResult::Shared(agreement) = session.open_result() else { return None };
    session.can_be_kept().then(|| BannerText {
        sentence: text::arrived(agreement).into(),
        replay: text::share_agreement(agreement).into(),
    })
}

fn current_view(run: &RunState) -> View {
    let selected = match *run.selection {
        Selection::Nothing | Selection::Link(..) => None,
        Selection::Server(server) | Selection::Entry(server, _) => Some(Selected::Server(server)),
        Selection::Message(message) => Some(Selected::Message(message)),
    };
    View {
        selected,
        tab: None,
        panels: Some(*run.layout)
            .filter(|layout| *layout != Layout::default())
            .map(|layout| layout.to_string()),
        speed: Some(run.playback.speed.millionths()),
        playing: run.playback.playing,
        done: run.session.is_past().then(|| run.session.world().record().actions().len()),
    }
}

/// Restores the sender's selection, speed and layout. A run that was shared in its past stays paused until that is shown.
pub fn restore_shared_view(ImportMetadata { view, shown, .. }: &ImportMetadata, run: &mut RunState) {
    *run.selection = match view.selected {
        None => Selection::Nothing,
        Some(Selected::Server(server)) => Selection::Server(server),
        Some(Selected::Message(message)) => Selection::Message(message),
    };
    run.playback.playing = view.playing && shown.is_none();
    if let Some(speed) = view.speed.and_then(Speed::from_millionths) {
        run.playback.speed = speed;
    }
    if let Some(layout) = view.panels.as_deref().and_then(|text| text.parse().ok()) {
        *run.layout = layout;
    }
    if let Some(panel) = view.tab.as_deref().and_then(Panel::named) {
        *run.layout = run.layout.with(panel);
    }
}
