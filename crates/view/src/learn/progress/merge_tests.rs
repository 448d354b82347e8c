//! Seeded properties of storing progress, and of merging it through a link.

use super::{ProgressLink, link_fragment};
use crate::learn::course::{CHAPTERS, CourseStatus, Step, steps};
use crate::learn::lesson_bookmark::Bookmark;
use raftglass_practice::{Level, Name, Question, QuestionKind, Seed};
use raftglass_sim::Generator;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::{LESSONS, Lesson};

const SEEDS: u64 = 300;
const KINDS: [QuestionKind; 2] = [QuestionKind::Timing, QuestionKind::Elected];

struct Student {
    rng: Generator,
    questions: [Question; 2],
}

impl Student {
    fn below(&mut self, end: usize) -> usize {
        self.rng.below(end as u64) as usize
    }

    /// Returns `status` after some random work. Few lessons are used, so that two sides often share one.
    fn work(&mut self, mut status: CourseStatus) -> CourseStatus {
        for _ in 0..self.below(30) {
            let lesson = &LESSONS[self.below(8)];
            let mark =
                Bookmark { lesson, step: 1 + self.below(6), answers: vec![self.below(3), self.below(2)] };
            let progress = &mut status.progress;
            match self.below(12) {
                0 | 1 => progress.work_on_lesson(mark),
                2 => progress.discard_place(lesson),
                3 => progress.open_lesson(mark),
                4 => {
                    progress.record_score(lesson, self.below(3), 2);
                    progress.read_to_end(lesson);
                }
                5 => progress.solve(&CHALLENGES[self.below(CHALLENGES.len())], 1 + self.below(5)),
                6 => progress.move_to(steps()[self.below(10)]),
                7 => progress.record_exam_score(&CHAPTERS[self.below(4)], self.below(4), 3),
                _ => {
                    let (kind, is_right) = (self.below(2), self.below(2) == 0);
                    let question = &self.questions[kind];
                    status.learner.answer(
                        question,
                        &if is_right { question.right() } else { question.mistakes[0].1.clone() },
                    );
                }
            }
        }
        status
    }
}

/// Calls `check` with two browsers that have a common past, which may be empty.
fn for_each_pair(mut check: impl FnMut(&mut Student, CourseStatus, CourseStatus)) {
    let questions = KINDS.map(|kind| Name { kind, level: Level::Easy, seed: Seed::default() }.question());
    for seed in 0..SEEDS {
        println!("seed {seed}");
        let mut student = Student { rng: Generator::new(seed, b"merge", 0), questions: questions.clone() };
        let common =
            if seed % 2 == 0 { student.work(CourseStatus::default()) } else { CourseStatus::default() };
        let (local, remote) = (student.work(common.clone()), student.work(common));
        check(&mut student, local, remote);
    }
}

fn stored(status: &CourseStatus) -> CourseStatus {
    CourseStatus::read(&status.to_string())
}

/// Returns what `local` stores after it has opened the link of `remote`.
fn merged(local: &CourseStatus, remote: &CourseStatus) -> CourseStatus {
    let link = ProgressLink::read(&link_fragment(remote)).expect("a link");
    assert!(!link.is_cut);
    let mut merged = local.clone();
    merged.merge(&link.status);
    stored(&merged)
}

/// Returns how far a lesson has come, as a value that can be compared.
fn reach(status: &CourseStatus, lesson: &Lesson) -> (bool, usize) {
    (status.progress.is_done(lesson), status.progress.left_at(lesson).map_or(0, |mark| mark.step))
}

#[test]
fn storing_changes_nothing() {
    for_each_pair(|_, local, _| assert_eq!(stored(&local), local));
}

#[test]
fn merging_twice_changes_nothing() {
    for_each_pair(|_, local, remote| {
        let once = merged(&local, &remote);
        assert_eq!(merged(&once, &remote), once);
    });
}

#[test]
fn merging_keeps_the_best_of_both_sides() {
    let optional = CHAPTERS.iter().flat_map(|chapter| chapter.optional());
    let tasks: Vec<Step> = steps().into_iter().chain(optional).collect();
    for_each_pair(|_, local, remote| {
        let both = merged(&local, &remote);
        let (sides, progress) = ([&local, &remote], &both.progress);
        for task in &tasks {
            assert_eq!(both.is_finished(*task), sides.iter().any(|side| side.is_finished(*task)));
            let right = |status: &CourseStatus| status.progress.score(*task).map(|score| score.right);
            assert_eq!(right(&both), right(&local).max(right(&remote)));
        }
        for lesson in LESSONS {
            assert_eq!(reach(&both, lesson), reach(&local, lesson).max(reach(&remote, lesson)));
            assert!(sides.iter().any(|side| side.progress.left_at(lesson) == progress.left_at(lesson)));
        }
        for card in CHALLENGES {
            assert_eq!(
                progress.solved_with(card),
                sides.iter().filter_map(|side| side.progress.solved_with(card)).min()
            );
        }
        for kind in KINDS {
            let level = |status: &CourseStatus| status.learner.skill(kind).map(|skill| skill.level.number());
            assert_eq!(level(&both), level(&local).max(level(&remote)));
        }
        let position = |status: &CourseStatus| status.progress.position().and_then(Step::index);
        assert_eq!(position(&both), position(&local).max(position(&remote)));
    });
}

#[test]
fn results_of_the_other_browser_come_back() {
    for_each_pair(|student, laptop, _| {
        let phone = merged(&CourseStatus::default(), &laptop);
        assert_eq!(phone, laptop);
        let phone = student.work(phone);
        let laptop = merged(&laptop, &phone);
        for kind in KINDS {
            let answers = |status: &CourseStatus| status.learner.skill(kind).map(|skill| skill.last.clone());
            assert_eq!(answers(&laptop), answers(&phone));
        }
    });
}

#[test]
fn ties_keep_the_local_side() {
    let local = CourseStatus::read("at-timing place-timing@3-1-0 place-no-op@2-0-0 latest-timing");
    let remote = CourseStatus::read("at-timing place-timing@3-2-0 place-no-op@2-0-0 latest-no-op");
    assert_eq!(merged(&local, &remote), local);
}
