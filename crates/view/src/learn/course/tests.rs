use super::*;
use crate::learn::lesson_bookmark::Bookmark;
use crate::learn::progress::{Progress, ProgressLink, link_fragment};
use raftglass_practice::{Learner, Seed};
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::LESSONS;
use raftglass_text::learn::practice_ui;

/// Returns the status for the words of a release up to 0.10.0.
fn status(stored: &str) -> CourseStatus {
    ProgressLink::read(&format!("learned={}", stored.replace(' ', "."))).expect("a link").status
}

fn next(status: &CourseStatus) -> String {
    status.next().map(Step::name).unwrap_or_default()
}

fn lesson(name: &str) -> &'static Lesson {
    Lesson::named(name).expect("a lesson")
}

#[test]
fn lists_each_lesson_and_challenge_once() {
    let optional = CHAPTERS.iter().flat_map(Chapter::optional);
    let listed: Vec<Step> = steps().into_iter().chain(optional).collect();
    for task in LESSONS.iter().map(Step::Lesson).chain(CHALLENGES.iter().map(Step::Challenge)) {
        assert_eq!(listed.iter().filter(|step| **step == task).count(), 1, "{}", task.name());
    }
}

#[test]
fn steps_have_unique_names_and_ascending_numbers() {
    for step in steps() {
        assert_eq!(Step::named(&step.name()), Some(step));
    }
    let numbers: Vec<String> = steps().into_iter().map(Step::number).collect();
    assert!(numbers.is_sorted_by(|first, second| first < second), "{numbers:?}");
    assert_eq!((numbers[0].as_str(), Step::WriteRaft.number().as_str()), ("1.1", "7"));
}

#[test]
fn each_step_leads_to_the_following_one() {
    for pair in steps().windows(2) {
        assert_eq!(CourseStatus::default().after(Some(pair[0])), Some(pair[1]));
    }
}

#[test]
fn only_a_chapters_own_filter_is_its_step() {
    let step = |text: &str| Step::of_questions(text.parse().expect("a filter"));
    assert_eq!(step("timing-1*3"), Some(Step::Questions(&CHAPTERS[0])));
    assert_eq!(step("chapter-1"), step("timing-1*3"));
    assert_eq!(step("timing-1-71*3"), step("timing-1*3"));
    assert_eq!((step("timing"), step("")), (None, None));
}

#[test]
fn continues_behind_a_step_that_was_left_out() {
    let mut status = status("first-election");
    assert_eq!(next(&status), "split-vote");
    status.progress.work_on_lesson(Bookmark::at(lesson("split-vote"), 3));
    status.progress.solve(ChallengeCard::named("stale-vote").expect("a challenge"), 4);
    assert_eq!(next(&status), "one-entry");
    // Reading a finished lesson again does not move the position.
    status.progress.work_on_lesson(Bookmark::at(lesson("first-election"), 2));
    assert_eq!(next(&status), "one-entry");
}

#[test]
fn a_challenge_outside_the_current_chapter_does_not_move_the_position() {
    for card in CHALLENGES {
        let (mut newcomer, mut in_last_chapter) = (status(""), status("at-heartbeat"));
        newcomer.progress.solve(card, 3);
        in_last_chapter.progress.solve(card, 3);
        assert_eq!(
            [next(&newcomer), next(&in_last_chapter)],
            ["first-election", "heartbeat"],
            "{}",
            card.name
        );
    }
}

#[test]
fn a_second_attempt_takes_the_place_only_by_passing_it() {
    let mut progress = Progress::read("at-figure-8 place-figure-8@5-1-0-0");
    let mark = |text| Bookmark::read(text).expect("a bookmark");
    progress.work_on_lesson(mark("figure-8@2-0-0-0"));
    progress.open_lesson(mark("figure-8@4-2-0-0"));
    progress.work_on_lesson(mark("figure-8@4-2-0-0"));
    assert_eq!(progress.left_at(lesson("figure-8")), Some(&mark("figure-8@5-1-0-0")));
    progress.work_on_lesson(mark("figure-8@6-2-0-0"));
    assert_eq!(progress.left_at(lesson("figure-8")), Some(&mark("figure-8@6-2-0-0")));
}

#[test]
fn a_position_at_a_challenge_that_is_now_optional_continues_in_its_chapter() {
    let earlier = ["elect-s3", "two-replies", "old-entry", "lying-disk"];
    let numbers =
        earlier.map(|name| status(&format!("at-{name}")).next().map(Step::number).unwrap_or_default());
    assert_eq!(numbers, ["1.4", "2.4", "3.4", "4.6"]);
}

#[test]
fn the_lessons_on_mistakes_lead_to_the_rules() {
    assert!(steps().ends_with(&[tasks(MISTAKE_LESSONS, &[]), FINAL_STEPS.to_vec()].concat()));
}

#[test]
fn skipping_visits_each_unfinished_step_and_wraps_around() {
    let mut status = status("first-election no-op@3");
    let mut visited = Vec::new();
    for _ in 0..=steps().len() {
        visited.push(next(&status));
        status.progress.move_to(status.after(status.next()).expect("another step"));
    }
    let unfinished = steps().into_iter().skip(1).map(Step::name);
    let expected: Vec<String> =
        ["no-op".into()].into_iter().chain(unfinished).chain(["split-vote".into()]).collect();
    assert_eq!(visited, expected);
}

#[test]
fn an_optional_lesson_returns_to_the_position() {
    let mut status = status("at-one-entry");
    status.progress.work_on_lesson(Bookmark::at(lesson("no-op"), 2));
    assert_eq!(next(&status), "no-op");
    status.progress.read_to_end(lesson("no-op"));
    assert_eq!(next(&status), "one-entry");
    assert_eq!(status.after(Some(Step::Lesson(lesson("no-op")))), status.next());
}

#[test]
fn counts_progress_of_earlier_releases() {
    let lab = "wrote-elections wrote-agreement wrote-persistence wrote-safety";
    let status =
        status(&format!("first-election elect-s3*2 {lab} figure-8@4-1-0 timing~2~01101 elected~1~0"));
    let finished = steps().into_iter().filter(|step| status.is_finished(*step)).map(Step::name);
    assert_eq!(finished.collect::<Vec<_>>(), ["first-election", "questions-timing", "write-raft"]);
    assert!(status.is_finished(CHAPTERS[0].optional()[2]), "elect-s3");
    assert_eq!(next(&status), "figure-8");
    assert_eq!(status.minutes_left(&CHAPTERS[0].steps()), 3 + 4 + 8);
}

#[test]
fn a_complete_course_has_no_next_step() {
    let lessons = LESSONS.iter().map(|lesson| lesson.name.to_owned());
    let challenges = CHALLENGES.iter().map(|card| format!("{}*1", card.name));
    let skills = QuestionKind::ALL.iter().map(|kind| format!("{}~1~000", kind.name()));
    let parts =
        ["rules", "elections", "agreement", "persistence", "safety"].map(|part| format!("wrote-{part}"));
    let status = status(&lessons.chain(challenges).chain(skills).chain(parts).collect::<Vec<_>>().join(" "));
    assert_eq!((status.next(), status.minutes_left(&steps())), (None, 0));
}

#[test]
fn position_rules_and_questions_travel_in_the_link() {
    let mut here = status("first-election timing~1~101");
    here.progress.finish_rules();
    let fragment = link_fragment(&here);
    assert_eq!(
        fragment,
        "learned=v1.at-rules.first-election.finished-questions-timing.wrote-rules.timing~1~101.end"
    );
    let link = ProgressLink::read(&fragment).expect("a link");
    let mut there = status("at-split-vote");
    there.merge(&link.status);
    assert_eq!((there, link.is_cut), (here, false));
}

/// Chapter 1 as release 0.3.0 stores it after only wrong answers.
const CHAPTER_1: &str = "first-election split-vote timing elect-s3*2 timing~1~000";
const LOW_SCORES: &str =
    "score-first-election-0-2 score-split-vote-1-2 score-timing-0-2 score-questions-timing-1-3";

#[test]
fn a_chapter_that_was_finished_in_a_release_stays_finished() {
    let is_finished =
        |stored: &str| CHAPTERS.each_ref().map(|chapter| status(stored).is_chapter_finished(chapter));
    let chapter_4 = "forgotten-vote saved-too-late counted-twice lying-disk*5 message~1~101";
    assert_eq!(is_finished(&format!("{CHAPTER_1} {chapter_4}")), [true, false, false, true, false]);
    assert_eq!(is_finished(&CHAPTER_1.replace("elect-s3*2", "")), [false; 5]);
    assert!(is_finished(&CHAPTER_1.replace("elect-s3", "stale-vote"))[0]);
}

fn to_repeat(status: &CourseStatus) -> String {
    status.steps_to_repeat(&CHAPTERS[0]).into_iter().map(Step::number).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_chapter_is_marked_until_half_of_its_answers_are_right() {
    let mut status = status(&format!("{LOW_SCORES} {CHAPTER_1}"));
    assert_eq!((to_repeat(&status).as_str(), next(&status).as_str()), ("1.1 1.3 1.4", "stale-vote"));
    status.progress.record_score(lesson("timing"), 2, 2);
    status.progress.record_score(lesson("disruptive-server"), 3, 3);
    assert_eq!(to_repeat(&status), "1.1 1.4");
    status.progress.record_exam_score(&CHAPTERS[0], 2, 3);
    assert_eq!(to_repeat(&status), "");
    status.progress.record_score(lesson("timing"), 0, 2);
    assert_eq!(to_repeat(&status), "", "the best attempt counts");
}

#[test]
fn the_mark_needs_scores_and_finished_questions_but_no_challenge() {
    assert_eq!(to_repeat(&status(CHAPTER_1)), "");
    assert_eq!(to_repeat(&status("score-first-election-0-2 first-election")), "");
    let skipped = CHAPTER_1.replace("elect-s3*2", LOW_SCORES);
    assert_eq!(to_repeat(&status(&skipped)), "1.1 1.3 1.4");
}

#[test]
fn new_answers_finish_no_quiz_and_released_ones_still_do() {
    let question = Name { kind: QuestionKind::Timing, level: Level::Easy, seed: Seed::default() }.question();
    let quiz = Step::Questions(&CHAPTERS[0]);
    let answered = |stored: &str| {
        let mut before = status(stored);
        before.learner.answer(&question, &question.right());
        before.learner.answer(&question, &question.right());
        CourseStatus::read(&before.to_string())
    };
    let (mut open, released) = (answered("timing~1~00"), answered("timing~1~000"));
    assert_eq!((open.is_finished(quiz), released.is_finished(quiz)), (false, true));
    assert!(!status("open-questions-timing timing~1~000").is_finished(quiz));
    let scored = answered("score-questions-timing-1-3 timing~1~001");
    assert_eq!(
        (scored.is_finished(quiz), scored.progress.to_string().as_str()),
        (true, "score-questions-timing-1-3 ")
    );
    for (one, other, is_finished) in
        [(&open, &released, true), (&released, &open, true), (&status(""), &open, false)]
    {
        let mut merged = one.clone();
        merged.merge(other);
        assert_eq!(merged.is_finished(quiz), is_finished);
    }
    open.progress.record_exam_score(&CHAPTERS[0], 0, 3);
    assert!(open.is_finished(quiz));
}

#[test]
fn an_open_quiz_continues_as_it_began() {
    let filter = |series: &str, length| {
        CHAPTERS[3].quiz_begun_in(&series.parse().expect("a series"), length).map(|filter| filter.to_string())
    };
    assert_eq!(filter("lost-2-1~1,applied-2-1", 3).as_deref(), Some("chapter-4"));
    assert_eq!(filter("message-1-1~1,message-1-2", 3).as_deref(), Some("message-1*3"));
    assert_eq!((filter("lost-2-1", 10), filter("lost-2-1~1,lost-2-2", 3)), (None, None));
}

#[test]
fn quizzes_mix_kinds_and_ask_only_what_is_taught() {
    let mut taught = Vec::new();
    for chapter in &CHAPTERS {
        taught.extend(chapter.lessons);
        let Some(quiz) = chapter.questions().quiz else {
            assert_eq!(chapter.questions, None);
            continue;
        };
        let points = || (0..Quiz::LENGTH).map(|position| quiz.at(position));
        for topic in points().flat_map(Quiz::topics) {
            let lesson = practice_ui::lesson_on(*topic).expect("a lesson").name;
            assert!(taught.contains(&lesson), "chapter {}: {lesson}", chapter.number());
        }
        let mut rng = raftglass_sim::Generator::new(1, b"test", 0);
        let kinds: Vec<QuestionKind> =
            points().map(|quiz| Learner::default().next(quiz.into(), None, &mut rng).kind).collect();
        assert!(kinds.iter().any(|kind| *kind != kinds[0]), "{kinds:?}");
    }
}

#[test]
fn scores_travel_in_links_and_merge() {
    let remote =
        status("figure-8 figure-8-e score-figure-8-2-2 score-figure-8-e-0-2 score-questions-story-1-3");
    let fragment = link_fragment(&remote);
    let mut local = Progress::read("score-figure-8-0-2 score-figure-8-e-1-2");
    local.merge(&ProgressLink::read(&fragment).expect("a link").status.progress);
    assert_eq!(
        local.to_string(),
        "figure-8 figure-8-e score-figure-8-2-2 score-figure-8-e-1-2 score-questions-story-1-3 "
    );
}

#[test]
fn invalid_scores_are_skipped() {
    let words =
        "score- score-figure-8-1 score-x-1-2 score-timing-3-2 score-timing-0-0 score-timing-1-4294967295";
    assert_eq!(Progress::read(words), Progress::default());
}
