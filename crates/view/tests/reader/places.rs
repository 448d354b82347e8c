//! A reader who goes from task to task of the course, and expects each lesson to stay as they left it.

use super::cases::{Case, Route};
use super::checks::{Reader, Verdict, check};
use super::moves::Move;
use raftglass_test_support::seeds;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::{LESSONS, Lesson};
use raftglass_view::learn::course::{CourseStatus, Step};
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::progress::Progress;
use raftglass_view::learn::script_start::{ScriptStart, Task};
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};

const SEEDS: u64 = 60;
const VISITS: usize = 6;
const MAX_MOVES: usize = 12;

#[derive(Debug)]
struct TaskVisit {
    task: Step,
    /// Whether a started lesson opens at its place, as with *Continue*.
    resumes: bool,
    moves: Vec<Move>,
}

#[test]
fn no_reader_loses_a_place_in_the_course() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(SEEDS), |seed| {
        let mut rng = Pcg64::seed_from_u64(seed);
        let mut below = |end: usize| rng.next_u32() as usize % end;
        // With few tasks, the reader returns to some.
        let mut tasks = [(); 4].map(|()| Step::Lesson(&LESSONS[below(LESSONS.len())]));
        tasks[0] = Step::Challenge(&CHALLENGES[below(CHALLENGES.len())]);
        let mut progress = Progress::default();
        let mut visits = Vec::new();
        for _ in 0..VISITS {
            let moves = (0..below(MAX_MOVES)).map(|_| Move::random(&mut below)).collect();
            let next = TaskVisit { task: tasks[below(tasks.len())], resumes: below(2) == 0, moves };
            visits.push((next.task.name(), next.resumes, next.moves.clone()));
            if let Err(failure) = visit(&next, &mut progress) {
                panic!("{failure}\n  {visits:?}");
            }
        }
    });
}

fn visit(TaskVisit { task, resumes, moves }: &TaskVisit, progress: &mut Progress) -> Verdict {
    let before = progress.clone();
    let (file, lesson) = match *task {
        Step::Lesson(lesson) => (lesson.path(), Some(lesson)),
        Step::Challenge(card) => (card.path(), None),
        _ => unreachable!(),
    };
    let mut reader = Reader::new(&Case { file: format!("www/{file}"), route: Route::BuiltIn, query: "" });
    let tab = &mut reader.tab;
    tab.browser.progress.replace(before.clone());
    let place = lesson.and_then(|lesson| before.left_at(lesson));
    match place.filter(|_| *resumes) {
        Some(mark) => {
            tab.launch(ScriptStart::of_task(tab.script.clone(), Task::Lesson(mark.clone()), None).into())
        }
        None => tab.reload(),
    }
    let opened = tab.browser.progress.borrow().clone();
    check(keeps_places(&before, &opened, lesson), "opening a task loses another one's place")?;
    // A lesson that was left right after an answer plays on to the verdict.
    let is_kept = |place: &Bookmark| {
        opened.left_at(place.lesson).is_some_and(|now| now.answers == place.answers && now.step >= place.step)
    };
    check(place.is_none_or(is_kept), "opening a lesson loses its place")?;
    check(next_task(&before) == next_task(&opened), "opening a task moves *Continue*")?;

    let is_only_attempt = place.is_none() || *resumes;
    let mut shown = shown_place(&reader);
    for next in moves {
        reader.make_unchecked(*next);
        progress.clone_from(&reader.tab.browser.progress.borrow());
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
