//! Sharing a run as a link, a file or a web page, and the banner of a run that was opened from one.

mod dialog;
mod web_page;

use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{PageSession, RunSlot};
use crate::page::common::dom::clipboard::{self, CopyResult};
use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::dom::url;
use crate::page::common::job::{Job, Progress, RunningJob};
use crate::page::common::message::tools::ShareMsg;
use crate::page::common::message::{Dialog, Msg, Selection};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::download;
use raftglass_embed::{Panel, Speed};
use raftglass_run::share::{
    Agreement, Export, Selected, SharedRun, SharedTask, View, to_file, to_fragment_with, to_plain_fragment,
    with_script,
};
use raftglass_run::{ImportMetadata, OpenResult};
use raftglass_script::script::Script;
use raftglass_sim::{Place, ReplayError, World};
use raftglass_text as text;
use raftglass_view::learn::learning::Learning;
use raftglass_view::learn::mode::has_single_run;
use raftglass_view::share::first_input::FirstInput;
use raftglass_view::share::saved_page::PageContent;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use web_page::Saving;
use yew::{AttrValue, Callback, Html, NodeRef};

#[derive(Default)]
pub struct Share {
    state: State,
    /// The script that produced the run, shared for its explanatory text and questions.
    script: Option<Script>,
    /// The open task, which a link and a saved web page contain instead of the run.
    task: Option<PageContent>,
    task_link: Option<AttrValue>,
    /// Whether the user has chosen the link to their own run of the task.
    shares_attempt: bool,
    saving_page: Saving,
    /// Whether the dialog offers the storyboard of a lesson or challenge.
    pub has_storyboard: bool,
    /// Whether the open task gives result codes.
    pub can_grade: bool,
    /// Whether the open task hides the cluster.
    pub is_exercise: bool,
    /// The title of the open task.
    pub title: Option<String>,
    field: NodeRef,
    copied: Option<CopyResult>,
    /// Whether the file is saved as soon as it is ready.
    downloads: bool,
    /// The banner of a shared run, shown until the run is saved.
    banner: Option<BannerText>,
    _link_in_url: Option<LinkInUrl>,
    /// The watch for the input that saves a shared run; `None` after it, and on a page with a single run.
    first_input: Option<FirstInput>,
    /// Whether saving a shared run makes its lesson a task of this tab.
    has_lesson: bool,
}

#[derive(Default)]
enum State {
    #[default]
    Idle,
    Exporting(RunningJob<Result<SharedRun, ReplayError>>),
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

impl Ready {
    fn save(&self, on: &Callback<Msg>) {
        let name = text::file_name(self.run.setup.seed);
        download::save(File { name, content: Content::Text(self.file.clone(), "text/plain") }, on);
    }
}

/// The banner of a run from a link or file.
struct BannerText {
    sentence: AttrValue,
    /// Text that states whether the replay matched the original, unless the sentence includes it.
    replay: Option<AttrValue>,
}

/// Guard for the link in the page's URL that opened the run. Dropping it removes the link from the URL, so
/// that a reload opens the run that is current by then.
struct LinkInUrl(String);

impl Drop for LinkInUrl {
    fn drop(&mut self) {
        if url::run_fragment().as_ref() == Some(&self.0) {
            url::replace_fragment("");
        }
    }
}

/// Number of events replayed between two looks at the clock: about ten milliseconds of work.
const EVENTS_PER_PAUSE: u64 = 10_000;

impl Share {
    pub fn new(run: &RunState) -> Share {
        let banner = banner_text(run.session);
        Share {
            _link_in_url: banner.as_ref().and_then(|_| url::run_fragment()).map(LinkInUrl),
            first_input: (banner.is_some() && !has_single_run(&url::options())).then(FirstInput::default),
            banner,
            ..Share::default()
        }
    }

    pub fn retranslate(&mut self, run: &RunState) {
        if self.banner.is_some() {
            self.banner = banner_text(run.session);
        }
    }

    /// Starts preparing the link and the file for `branches`, each a name and its latest cluster state. The
    /// first is the viewed one.
    pub fn begin(
        &mut self,
        run: &RunState,
        branches: &[(&str, &World)],
        script: Option<Script>,
        task: Option<PageContent>,
    ) {
        self.copied = None;
        self.saving_page.clear();
        let task_link = task.as_ref().and_then(PageContent::task_link);
        self.task_link = task_link.map(|link| format!("{}{link}", url::page_url()).into());
        (self.script, self.task, self.shares_attempt) = (script, task, false);
        match start_export(run, branches) {
            Some(Ok(export)) => {
                let job = Job::new(|progress| replay(export, progress));
                self.state = State::Exporting(job.start(run.on.reform(|()| ShareMsg::Progressed.into())));
                self.finish_export(run.on);
            }
            Some(Err(error)) => run.notice(error.to_string()),
            None => {}
        }
    }

    fn link<'a>(&'a self, ready: &'a Ready) -> &'a AttrValue {
        self.task_link.as_ref().filter(|_| !self.shares_attempt).unwrap_or(&ready.link)
    }

    /// Builds the link and the file, if the export has ended.
    fn finish_export(&mut self, on: &Callback<Msg>) {
        let State::Exporting(job) = &self.state else { return };
        let Some(exported) = job.take_result() else { return };
        self.state = match exported {
            Ok(run) => {
                let link = format!("{}#{}", url::page_url(), to_fragment_with(&run, self.script.as_ref()));
                let file = with_script(to_file(&run), self.script.as_ref());
                let too_large = run.has_too_many_actions() || run.is_too_large(&file);
                State::Ready(Box::new(Ready { run, link: link.into(), file: file.into(), too_large }))
            }
            Err(error) => {
                on.emit(Msg::Notice(error.to_string().into()));
                State::Idle
            }
        };
        if let State::Ready(ready) = &self.state
            && std::mem::take(&mut self.downloads)
        {
            // Otherwise the dialog stays, with its warning.
            if !ready.too_large {
                on.emit(Msg::Dialog(None));
            }
            ready.save(on);
        }
    }

    /// Cancels a requested download, because the dialog has closed.
    pub fn close(&mut self) {
        self.downloads = false;
    }

    pub fn handle_message(&mut self, run: &mut RunState, msg: &ShareMsg) {
        match (msg, &self.state) {
            (ShareMsg::Progressed, _) => self.finish_export(run.on),
            (ShareMsg::Copy, State::Ready(ready)) => {
                let on = run.on.clone();
                clipboard::copy(self.link(ready), &self.field, move |result| {
                    on.emit(ShareMsg::Copied(result).into())
                });
            }
            (ShareMsg::Save, State::Ready(ready)) => ready.save(run.on),
            (ShareMsg::SavePage, State::Ready(ready)) => {
                let content = self.task.clone().unwrap_or_else(|| PageContent::Run(ready.file.to_string()));
                self.saving_page.start(Some(content), self.title.clone(), ready.run.setup.seed, run.on);
            }
            (ShareMsg::SaveApp, _) => self.saving_page.start(None, None, 0, run.on),
            (ShareMsg::PageSaved(result), _) => self.saving_page = Saving::Finished(result.clone()),
            (ShareMsg::Download, _) => {
                self.downloads = true;
                run.on.emit(Msg::Dialog(Some(Dialog::Share)));
            }
            (ShareMsg::Copied(copied), _) => self.copied = Some(*copied),
            (ShareMsg::ToggleAttempt, _) => (self.shares_attempt, self.copied) = (!self.shares_attempt, None),
            (ShareMsg::SaveInBrowser, _) => {
                self.first_input = None;
                let (on, is_of_task) = (run.on.clone(), self.has_lesson);
                spawn_local(async move {
                    let slot = RunSlot::new(is_of_task).await;
                    on.emit(ShareMsg::RunSlot(Cell::new(Some(slot))).into());
                });
            }
            (ShareMsg::RunSlot(slot), _) => {
                let Some(slot) = slot.take() else { return };
                match slot.map_or_else(Some, |slot| slot.keep(run.session)) {
                    Some(error) => run.notice(text::not_kept(&error)),
                    None => self._link_in_url = None,
                }
            }
            (ShareMsg::Copy | ShareMsg::Save | ShareMsg::SavePage, _) => {}
        }
    }

    pub fn refresh(&mut self, run: &RunState, learning: &mut Learning) {
        self.banner = banner_text(run.session);
        if self.first_input.take_if(|input| input.has_occurred(run.session, learning)).is_some() {
            run.on.emit(ShareMsg::SaveInBrowser.into());
        }
        let lesson = learning.shared_lesson().filter(|_| !has_single_run(&learning.options));
        self.has_lesson = lesson.is_some();
        if let Some(lesson) = lesson.filter(|_| run.session.run().is_some()) {
            // A reload finds the lesson's script there.
            url::replace_fragment(&format!("#{}", SharedTask::unnamed(&lesson.script).to_fragment()));
            learning.adopt_shared_lesson(&Browser, run.session.run());
        }
    }

    pub fn banner(&self, on: &Callback<Msg>) -> Html {
        self.banner.as_ref().map_or_else(Html::default, |banner| dialog::banner(banner, on))
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        match &self.state {
            State::Idle => Html::default(),
            State::Exporting(job) => dialog::progress_view(job.view(text::GATHERING), on),
            State::Ready(ready) => dialog::ready(self, ready, on),
        }
    }
}

fn start_export(run: &RunState, branches: &[(&str, &World)]) -> Option<Result<Export, ReplayError>> {
    let shown = run.session.is_past().then(|| Place::of(run.session.world()));
    let (active, others) = branches.split_first()?;
    Some(Export::new(*active, others.iter().copied(), shown, current_view(run)))
}

async fn replay(mut export: Export, progress: Progress) -> Result<SharedRun, ReplayError> {
    while !export.advance(EVENTS_PER_PAUSE)? {
        let (done, total) = export.progress();
        progress.pause(done as usize, total as usize).await;
    }
    Ok(export.into_run())
}

/// Returns the URL fragment of a link to `branches`, computed without yielding, or `None` if they cannot be
/// replayed. Each branch is a name and its latest cluster state; the first is the viewed one.
pub fn link_fragment(run: &RunState, branches: &[(&str, &World)], script: Option<&Script>) -> Option<String> {
    let mut export = start_export(run, branches)?.ok()?;
    while !export.advance(u64::MAX).ok()? {}
    Some(to_plain_fragment(&export.into_run(), script))
}

fn banner_text(session: &PageSession) -> Option<BannerText> {
    let OpenResult::Shared(agreement) = session.open_result() else { return None };
    let replay = match agreement {
        Agreement::Same | Agreement::NotStated => Some(text::share_agreement(agreement).into()),
        Agreement::Other { .. } => None,
    };
    session.can_be_kept().then(|| BannerText { sentence: text::arrived(agreement).into(), replay })
}

fn current_view(run: &RunState) -> View {
    let selected = match *run.selection {
        Selection::Nothing | Selection::Link(..) => None,
        Selection::Server(server) | Selection::Disk(server) | Selection::Entry(server, _) => {
            Some(Selected::Server(server))
        }
        Selection::Message(message) => Some(Selected::Message(message)),
    };
    View {
        selected,
        tab: None,
        panels: run.panels_open.then(|| run.layout.to_string()),
        speed: run.playback.fixed_speed().map(Speed::millionths),
        playing: run.playback.playing,
        done: run.session.is_past().then(|| run.session.world().record().actions().len()),
    }
}

/// Restores the sender's selection, speed and layout. A run that was shared at a past moment stays paused
/// until that moment is shown.
pub fn restore_shared_view(ImportMetadata { view, shown, .. }: &ImportMetadata, run: &mut RunState) {
    *run.selection = match view.selected {
        None => Selection::Nothing,
        Some(Selected::Server(server)) => Selection::Server(server),
        Some(Selected::Message(message)) => Selection::Message(message),
    };
    run.playback.playing = view.playing && shown.is_none();
    if let Some(speed) = view.speed.and_then(Speed::from_millionths) {
        run.playback.set_speed(Some(speed));
    }
    if let Some(layout) = view.panels.as_deref().and_then(|text| text.parse().ok()) {
        run.open_panels(layout);
    }
    if let Some(panel) = view.tab.as_deref().and_then(Panel::named) {
        run.open_panels(run.layout.with(panel));
    }
}
