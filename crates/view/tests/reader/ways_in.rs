//! A script shows the same at each step, however it is opened.
//!
//! The scripts are those of the manual and the fixtures, and seeded random ones. `RAFTGLASS_SCRIPTS=FOLDER` adds others.

use super::cases::{Case, Route, in_repository};
use super::tab::Tab;
use raftglass_embed::{Options, ScriptSource};
use raftglass_input::block_on;
use raftglass_run::share::{FromFile, SharedTask, from_file, script_from_file};
use raftglass_script::script::{self, Challenge, Line, Script};
use raftglass_sim::{Digest, Generator, World};
use raftglass_test_support::seeds;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::scene::{Phase, Scene};
use raftglass_view::learn::step::{StepContent, StepView};
use raftglass_view::share::picture::{ScriptView, printout, still_of_scene, still_of_step};
use raftglass_view::share::saved_page::PageContent;
use raftglass_view::share::storyboard::steps;
use std::fs;
use std::path::{Path, PathBuf};

const RANDOM_SCRIPTS: u64 = 60;
const SCORM: &str = "embed&persist=named&id=student&hide=links,exits";

/// The screen at one step.
#[derive(PartialEq, Debug)]
struct Screen {
    cluster: Digest,
    /// The kind of picture and its labels; `None` for the simulator.
    scene: Option<Scene>,
    /// The card, with the right answer to the previous question.
    card: Option<StepView>,
    goals: Vec<String>,
}

/// The screen and the cluster at each step.
#[derive(Default)]
struct Walk {
    screens: Vec<Screen>,
    worlds: Vec<World>,
}

fn open(script: Script, route: Route, query: &'static str) -> Tab {
    Tab::new(&Case { file: String::new(), route, query }, script)
}

fn dropped(text: &str) -> Tab {
    let Ok(FromFile::Script(script)) = from_file(text.as_bytes()) else { panic!("not a script") };
    open(script, Route::Dropped, "")
}

/// Opens `text` in every other way. The link and the saved page come from a reader who has finished.
fn other_ways(text: &str, sender: &Tab) -> [(&'static str, Tab); 7] {
    let hosted = || script_from_file(text.as_bytes()).unwrap();
    let content = sender.learning.page_content().expect("Share offers no task");
    let linked = SharedTask::from_fragment(&content.task_link().unwrap()).unwrap().script;
    let PageContent::Script { text: saved, .. } = content else { panic!("{content:?}") };
    [
        ("src", open(hosted(), Route::Linked, "embed")),
        ("inline", open(hosted(), Route::Inline, "embed")),
        ("script=", open(Script::parse(text).unwrap(), Route::Inline, "")),
        ("script-url=", open(hosted(), Route::Linked, "")),
        ("Share", open(linked, Route::Dropped, "")),
        ("saved page", open(Script::parse(&saved).unwrap(), Route::Linked, "")),
        ("SCORM", open(hosted(), Route::Linked, SCORM)),
    ]
}

impl Walk {
    /// Reads to the end, choosing each first answer. In a challenge, that is its start and its solution.
    fn of(tab: &mut Tab) -> Walk {
        let mut walk = Walk::default();
        if tab.learning.challenge().is_some() {
            walk.record(tab);
            if tab.learning.playable().is_some() {
                return walk;
            }
            tab.send(TaskMsg::Solution);
        }
        loop {
            while tab.playing && tab.learning.running_player().is_some() {
                tab.frame();
            }
            walk.record(tab);
            match tab.learning.shown_step().map(|step| step.content.clone()) {
                Some(StepContent::Question { answers, .. }) if !answers.is_empty() => {
                    tab.send(TaskMsg::Choose(answers[0].0));
                }
                _ if tab.learning.running_player().is_none() => return walk,
                _ => tab.send(TaskMsg::Continue),
            }
        }
    }

    fn record(&mut self, tab: &Tab) {
        self.worlds.push(tab.world().clone());
        let goals = tab.learning.challenge().into_iter().flat_map(|view| &view.loaded.challenge.goals);
        // A result code has the name of the file, which an inline script lacks.
        let without_code = |mut step: StepView| {
            step.score.iter_mut().for_each(|score| score.code.clear());
            step
        };
        self.screens.push(Screen {
            cluster: tab.world().digest(),
            scene: tab.learning.scene().cloned(),
            card: tab.learning.shown_step().cloned().map(without_code),
            goals: goals.map(|goal| goal.text.clone()).collect(),
        });
    }

    /// Returns the still picture of a screen, as *Share* draws it.
    fn still(&self, index: usize, script: &Script, title: Option<String>) -> String {
        let Screen { scene, card, .. } = &self.screens[index];
        let mut scene = Scene { title, phase: Phase::Free, ..scene.clone().expect("the simulator is shown") };
        // Only the page points at the message that the reader is to click.
        if let Some(card) = card.as_ref().filter(|card| card.prompt.is_some()) {
            scene.messages = Scene::at(&script.lines, card.line, "", &self.worlds[index]).messages;
        }
        let view = ScriptView::of(&script.lines);
        // Otherwise every way would fall back to the ring, and still be equal.
        assert!(
            !matches!(&view, ScriptView::Time(story) if !story.contains(&self.worlds[index])),
            "{script}"
        );
        still_of_scene(&self.worlds[index], &scene, &view).svg
    }

    /// Returns the index of a step's first screen. After a verdict, a note comes alone before it is joined by its prompt.
    fn screen_of(&self, number: usize) -> usize {
        let card =
            |index: usize| self.screens.get(index).and_then(|screen| screen.card.clone()).unwrap_or_default();
        let is_step = |index: &usize| card(*index).step.is_some_and(|step| step.0 == number);
        let Some(first) = (0..self.screens.len()).find(is_step) else { return self.screens.len() - 1 };
        let is_lone_note =
            matches!(card(first).content, StepContent::Note(_)) && card(first).prompt.is_none();
        let is_joined_next =
            card(first + 1).prompt.is_some() && card(first + 1).content == card(first).content;
        first + usize::from(is_lone_note && is_joined_next)
    }
}

/// Returns the first way in that differs from a dropped file.
fn compare(text: &str) -> Result<(), String> {
    let check = |holds: bool, failure: String| if holds { Ok(()) } else { Err(failure) };
    let script = Script::parse(text).unwrap();
    let mut sender = dropped(text);
    let walk = Walk::of(&mut sender);
    let last = walk.screens.len() - 1;
    let challenge = Challenge::with_optional_goals(&script);
    if !challenge.as_ref().is_some_and(Challenge::is_playable) {
        let left = script::run(&script).unwrap().digest();
        check(walk.screens[last].cluster == left, "the last step is not as the script left it".into())?;
    }
    for (way, mut tab) in other_ways(text, &sender) {
        let other = Walk::of(&mut tab);
        for (step, pair) in walk.screens.iter().zip(&other.screens).enumerate() {
            check(pair.0 == pair.1, format!("{way}, screen {step}: {pair:#?}"))?;
        }
        check(other.screens.len() == walk.screens.len(), format!("{way} has other steps"))?;
    }

    let query =
        Options { script: Some(ScriptSource::Text(text.to_owned())), ..Options::default() }.to_string();
    let printed = printout(&query, None).unwrap().svg.unwrap();
    let shown =
        walk.still(if challenge.is_some() { 0 } else { last }, &script, script.title().map(str::to_owned));
    check(printed == shown, "print differs".into())?;
    if challenge.is_none() {
        let steps = block_on(steps::of(&script, usize::MAX, &mut async |_, _| {})).unwrap();
        check(!steps.is_empty(), "the storyboard is empty".into())?;
        for step in steps.iter().filter(|step| !step.lines.is_empty() || step.prompt.is_none()) {
            let shown = walk.still(walk.screen_of(step.number), &script, None);
            check(step.svg == shown, format!("step {} of the storyboard differs", step.number))?;
            let still = still_of_step(&script, step.number, None, u64::MAX).unwrap();
            check(still.svg == shown, format!("the still of step {} differs", step.number))?;
        }
    }
    Ok(())
}

fn files_in(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && !path.ends_with("zh") {
            files.extend(files_in(&path, extension));
        } else if path.extension().is_some_and(|found| found == extension) {
            files.push(path);
        }
    }
    files.sort();
    files
}

/// Compares the ways in for each of these named texts that is a complete script for readers.
fn compare_all(texts: Vec<(String, String)>, min_count: usize) {
    let is_for_readers =
        |line: &Line| line.is_text() || matches!(line, Line::Hide(_) | Line::Show(_) | Line::Button(_));
    let (mut count, mut failures) = (0, Vec::new());
    for (name, text) in texts {
        let Ok(script) = Script::parse_typed(&text) else { continue };
        if script.lines.iter().any(is_for_readers) && script::run(&script).is_ok() {
            count += 1;
            failures.extend(compare(&text).err().map(|failure| format!("{name}: {failure}")));
        }
    }
    assert!(count >= min_count, "only {count} scripts");
    assert!(failures.is_empty(), "{} of {count} scripts differ:\n{}", failures.len(), failures.join("\n"));
}

fn scripts_in(folders: impl IntoIterator<Item = PathBuf>) -> Vec<(String, String)> {
    let files = folders.into_iter().flat_map(|folder| files_in(&folder, "raft"));
    files.filter_map(|file| Some((file.display().to_string(), fs::read_to_string(file).ok()?))).collect()
}

#[test]
fn the_scripts_of_the_manual_mean_the_same() {
    let mut texts = Vec::new();
    for page in files_in(&in_repository("docs"), "md").into_iter().chain([in_repository("README.md")]) {
        let manual = fs::read_to_string(&page).unwrap();
        for (start, end) in [("```raftglass\n", "```"), ("<script type=\"text/raft\">\n", "</script>")] {
            let blocks = manual.split(start).skip(1).filter_map(|rest| rest.split(end).next());
            texts.extend(blocks.map(|block| (format!("{}\n{block}", page.display()), block.to_owned())));
        }
    }
    compare_all(texts, 8);
}

#[test]
fn the_fixtures_mean_the_same() {
    let folders = ["tests/fixtures/scripts", "tests/page/fixtures", "tests/released", "crates/view/tests"];
    let others = std::env::var_os("RAFTGLASS_SCRIPTS").map(PathBuf::from);
    compare_all(scripts_in(folders.map(in_repository).into_iter().chain(others)), 80);
}

#[test]
fn the_scripts_of_the_site_mean_the_same() {
    compare_all(scripts_in([in_repository("www")]), 70);
}

/// Returns a figure or lesson that may end with any kind of line, and with faults.
fn random_script(seed: u64) -> String {
    let mut random = Generator::new(seed, b"script", 0);
    let mut pick = |choices: &[&'static str]| choices[random.below(choices.len() as u64) as usize];
    let mut lines = vec![
        pick(&["", "// A title"]),
        pick(&["raftglass servers=5", "raftglass servers=5 noop=off election-timeout=60..60s heartbeat=60s"]),
        pick(&["", "", "hide terms", "hide ring", "hide ring commands", "show diagram"]),
        "elect S1",
    ];
    let texts: &[&str] = match pick(&["drawing", "notes", "lesson", "lesson"]) {
        "drawing" => &[""],
        "notes" => &["> Look at S2.", "> One.\n> Two, on S3."],
        _ => &[
            "> Look at S2.",
            "? Why?",
            "? Does S2 lead?\n- Yes\n+ No",
            "? Is S1 up?\nanswer \"Yes\" when S1 leader\nanswer \"No\" when S1 stopped\nwait 1ms",
            "> S1 waits.\n! Send a command.\npropose S1 \"set y 2\"",
        ],
    };
    for fault in ["crash S5", "disconnect S4", "slow S1 S2 5..9ms"] {
        lines.push(pick(&["", fault, fault, "propose S1 \"set x 1\""]));
        lines.push(pick(&["", "wait 8ms", "wait 40ms"]));
        lines.push(pick(&["", "show votes", "show reason S3", "show entry any 1 values", "show next-index"]));
        lines.push(pick(texts));
    }
    lines.push(pick(&["", "", "expect S1 leader", "wait 5ms", "show commit-index", "crash S2\nshow S2"]));
    lines.join("\n").trim_end().to_owned()
}

#[test]
fn random_scripts_mean_the_same() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(RANDOM_SCRIPTS), |seed| {
        let text = random_script(seed);
        let script = Script::parse(&text).unwrap();
        script::run(&script).unwrap();
        if script.is_for_readers() {
            compare(&text).unwrap_or_else(|failure| panic!("{failure}\n{text}"));
        }
    });
}
