//! A reader who goes from task to task of the course, returns in every way, and expects each to stay as they left it.

use super::cases::{Case, Route};
use super::checks::{Reader, Verdict, check};
use super::moves::Move;
use super::tab::{Browser, Tab};
use raftglass_sim::{Action, Placed};
use raftglass_test_support::seeds;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::{LESSONS, Lesson};
use raftglass_view::learn::course::{CourseStatus, Step};
use raftglass_view::learn::half_done::HalfDone;
use raftglass_view::learn::lesson_bookmark::{Bookmark, count_answers};
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::platform::Platform as _;
use raftglass_view::learn::progress::Progress;
use raftglass_view::learn::script_start::{ScriptStart, Task};
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};

const SEEDS: u64 = 60;
const VISITS: usize = 8;
const MAX_MOVES: usize = 12;

#[derive(Debug)]
struct TaskVisit {
    task: Step,
    way: Way,
    moves: Vec<Move>,
}

/// A way to open a task in a new tab.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Way {
    /// *Continue*, the task's row, or search.
    Learn,
    /// Its link, and then this button of the offer.
    LinkAndContinue,
    LinkAndStartAgain,
    /// Its link, whose offer the reader ignores.
    Link,
    Presenter,
}

const WAYS: [Way; 5] = [Way::Learn, Way::LinkAndContinue, Way::LinkAndStartAgain, Way::Link, Way::Presenter];

/// The browser's stored state, and the expected actions of the half-done challenge.
#[derive(Default)]
struct Kept {
    browser: Browser,
    runs_opened: u64,
    actions: Vec<Placed>,
}

#[test]
fn no_reader_loses_a_place_in_the_course() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(SEEDS), |seed| {
        let mut rng = Pcg64::seed_from_u64(seed);
        let mut below = |end: usize| rng.next_u32() as usize % end;
        // With few tasks, the reader returns to some.
        let mut tasks = [(); 3].map(|()| Step::Lesson(&LESSONS[below(LESSONS.len())]));
        tasks[0] = Step::Challenge(&CHALLENGES[below(CHALLENGES.len())]);
        let mut kept = Kept::default();
        let mut visits = Vec::new();
        for _ in 0..VISITS {
            let moves = (0..below(MAX_MOVES)).map(|_| Move::random(&mut below)).collect();
            let next = TaskVisit { task: tasks[below(tasks.len())], way: WAYS[below(WAYS.len())], moves };
            visits.push((next.task.name(), next.way, next.moves.clone()));
            if let Err(failure) = visit(&next, &mut kept) {
                panic!("{failure}\n  {visits:?}");
            }
        }
    });
}

/// Opens a task in a new tab of the browser, and checks that it shows stored work exactly if the way continues it.
fn open(task: Step, way: Way, kept: &Kept) -> Result<Reader, &'static str> {
    let file = match task {
        Step::Lesson(lesson) => lesson.path(),
        Step::Challenge(card) => card.path(),
        _ => unreachable!(),
    };
    let query = if way == Way::Presenter { "present" } else { "" };
    let mut reader = Reader::new(&Case { file: format!("www/{file}"), route: Route::BuiltIn, query });
    let tab = &mut reader.tab;
    (tab.browser.storage, tab.browser.preferences) =
        (kept.browser.storage.clone(), kept.browser.preferences.clone());
    tab.browser.progress.replace(kept.browser.progress());
    tab.runs_opened += kept.runs_opened;
    let place = half_done(&tab.browser, task);
    match &place {
        Some(HalfDone::Lesson(mark)) if way == Way::Learn => {
            tab.launch(ScriptStart::of_task(tab.script.clone(), Task::Lesson(mark.clone()), None).into());
        }
        Some(HalfDone::Attempt(attempt)) if way == Way::Learn => tab.continue_attempt(attempt),
        _ => {
            tab.reload();
            check(
                tab.learning.offer().is_some() == (place.is_some() && way != Way::Presenter),
                "the offer is wrong",
            )?;
            let mark = tab.learning.player.as_ref().and_then(|player| player.bookmark());
            check(mark.is_none_or(|mark| !mark.is_started()), "a link shows stored answers")?;
        }
    }
    match way {
        Way::LinkAndContinue if place.is_some() => tab.send(TaskMsg::Resume),
        Way::LinkAndStartAgain if place.is_some() => {
            tab.send(TaskMsg::Restart);
            check(half_done(&tab.browser, task).is_none(), "*Start again* keeps the place")?;
        }
        _ => {}
    }
    check(way == Way::Link || tab.learning.offer().is_none(), "the offer stays")?;
    match place.filter(|_| matches!(way, Way::Learn | Way::LinkAndContinue)) {
        Some(HalfDone::Lesson(mark)) => {
            let is_shown = |shown: Bookmark| shown.answers == mark.answers && shown.step >= mark.step;
            check(shown_place(&reader).is_some_and(is_shown), "a lesson does not continue with its answers")?;
        }
        Some(HalfDone::Attempt(_)) => check(actions(&reader.tab) == kept.actions, "an action is lost")?,
        None => {}
    }
    Ok(reader)
}

fn half_done(browser: &Browser, task: Step) -> Option<HalfDone> {
    HalfDone::of(browser, &browser.progress(), task)
}

/// Returns the actions of the open run's present, without the restarts of reloads.
fn actions(tab: &Tab) -> Vec<Placed> {
    let stored =
        raftglass_run::Saved::read_actions(&tab.browser.storage, tab.session.run().unwrap()).unwrap();
    stored.into_iter().filter(|placed| placed.action != Action::ReloadAll).collect()
}

/// Checks that the reader's actions make a challenge half done, unless another attempt is, and remembers them.
fn check_challenge(tab: &Tab, task: Step, was_half_done: bool, kept: &mut Kept) -> Verdict {
    let Some(view) = tab.learning.challenge().filter(|_| !tab.session.is_past()) else { return Ok(()) };
    let place = half_done(&tab.browser, task);
    let needs_place = was_half_done || view.judgement.actions > 0;
    let was_solved = view.loaded.card.is_some_and(|card| tab.browser.progress().solved_with(card).is_some());
    check(place.is_some() || !needs_place || was_solved, "a challenge has no place")?;
    if place.is_some_and(|place| place.is_in(&tab.browser, tab.session.run().unwrap())) {
        kept.actions = actions(tab);
    }
    Ok(())
}

fn visit(TaskVisit { task, way, moves }: &TaskVisit, kept: &mut Kept) -> Verdict {
    let before = kept.browser.progress();
    let lesson = if let Step::Lesson(lesson) = *task { Some(lesson) } else { None };
    let place = lesson.and_then(|lesson| before.left_at(lesson)).filter(|_| *way != Way::LinkAndStartAgain);
    let mut reader = open(*task, *way, kept)?;
    let was_half_done = half_done(&reader.tab.browser, *task).is_some();
    let tab = &mut reader.tab;
    let opened = tab.browser.progress.borrow().clone();
    check(keeps_places(&before, &opened, lesson), "opening a task loses another one's place")?;
    // A lesson that was left right after an answer plays on to the verdict.
    let is_kept = |place: &Bookmark| {
        opened.left_at(place.lesson).is_some_and(|now| now.answers == place.answers && now.step >= place.step)
    };
    check(place.is_none_or(is_kept), "opening a lesson loses its place")?;
    let keeps_next = next_task(&before) == next_task(&opened) || *way == Way::LinkAndStartAgain;
    check(keeps_next, "opening a task moves *Continue*")?;

    let is_only_attempt = place.is_none() || matches!(way, Way::Learn | Way::LinkAndContinue);
    let mut shown = shown_place(&reader);
    for next in moves {
        reader.make_unchecked(*next);
        let progress = &reader.tab.browser.progress();
        check_challenge(&reader.tab, *task, was_half_done, kept)?;
        let is_kept_or_passed = |place: &Bookmark| match progress.left_at(place.lesson) {
            Some(now) => {
                now == place
                    || now.step > place.step
                    || now.step == place.step && count_answers(&now.answers) > count_answers(&place.answers)
            }
            None => progress.is_done(place.lesson),
        };
        check(place.is_none_or(is_kept_or_passed), "another attempt sets a place back")?;
        check(keeps_places(&before, progress, lesson), "working on a task loses another one's place")?;
        if lesson.is_none() && task.index().is_none() {
            check(next_task(&before) == next_task(progress), "an optional challenge moves *Continue*")?;
        }
        let Some(mark) = shown_place(&reader).filter(|mark| !progress.is_done(mark.lesson)) else { continue };
        let is_paused = reader.tab.learning.player.as_ref().is_some_and(|player| player.is_paused());
        if is_only_attempt && mark.step > 1 {
            let stored = progress.left_at(mark.lesson);
            let has_answers = mark.answers.iter().any(|answer| *answer > 0);
            check(
                !has_answers || stored.is_some_and(|stored| stored.answers == mark.answers),
                "an answer is lost",
            )?;
            check(!is_paused || stored == Some(&mark), "the place is not the shown step")?;
        }
        // A reload may play on to the next step by itself.
        let has_worked = is_paused && shown.as_ref().is_some_and(|shown| shown.step < mark.step);
        if has_worked && !matches!(next, Move::Reload | Move::Language) {
            check(next_task(progress) == Some(*task), "*Continue* does not follow the reader's work")?;
        }
        shown = Some(mark);
    }
    reader.tab.close();
    kept.browser.progress.replace(reader.tab.browser.progress());
    kept.runs_opened = reader.tab.runs_opened;
    Ok(())
}

fn shown_place(reader: &Reader) -> Option<Bookmark> {
    reader.tab.learning.player.as_ref().filter(|player| !player.is_fast_forwarding())?.bookmark()
}

fn keeps_places(before: &Progress, after: &Progress, except: Option<&Lesson>) -> bool {
    let mut others = LESSONS.iter().filter(|lesson| Some(*lesson) != except);
    others.all(|lesson| before.left_at(lesson) == after.left_at(lesson))
}

fn next_task(progress: &Progress) -> Option<Step> {
    CourseStatus { progress: progress.clone(), ..CourseStatus::default() }.next()
}
