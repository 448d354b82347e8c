//! The learner model: the skill in each kind of question, and the misconceptions that are due for repetition.

use super::filter::QuestionFilter;
use super::misconception::Misconception;
use super::name::{Kind, Level};
use super::question::{Answer, Question};
use raftglass_sim::Generator;
use std::fmt;

/// How the last questions of somebody went. Remembered is what was misunderstood, not the question.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Learner {
    /// Those kinds of which something was asked.
    kinds: Vec<Skill>,
    back: Vec<Due>,
}

/// How questions of one kind went.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Skill {
    /// The kind.
    pub kind: Kind,
    /// How hard the next one is.
    pub level: Level,
    /// Whether the last answers were right, the newest last.
    pub last: Vec<bool>,
}

/// A misconception that comes back.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Due {
    why: Misconception,
    kind: Kind,
    level: Level,
    /// After so many other answers.
    after: u32,
    /// How many those were at first.
    gap: u32,
}

/// What the next question is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NextQuestion {
    /// Its kind.
    pub kind: Kind,
    /// How hard it is.
    pub level: Level,
    /// Somebody who believes this has to get it wrong.
    pub about: Option<Misconception>,
}

impl Skill {
    /// So many answers are remembered.
    pub const MOST: usize = 5;

    /// How many of them were right.
    #[must_use]
    pub fn right(&self) -> usize {
        self.last.iter().filter(|right| **right).count()
    }
}

impl Learner {
    /// A misconception comes back after so many other questions, and once more after so many if it is overcome by then.
    const GAPS: [u32; 2] = [3, 8];

    /// What was remembered; of words that say nothing today, nothing.
    #[must_use]
    pub fn read(text: &str) -> Learner {
        let mut learner = Learner::default();
        for word in text.split(' ') {
            let parts: Vec<&str> = word.split('~').collect();
            let level = |text: &str| text.parse().ok().and_then(Level::numbered);
            match parts[..] {
                [kind, hard, last] => {
                    let skill = Kind::named(kind).zip(level(hard)).map(|(kind, level)| {
                        let last = last.chars().map(|sign| sign == '1').take(Skill::MOST).collect();
                        Skill { kind, level, last }
                    });
                    learner.kinds.extend(skill.filter(|skill| learner.skill(skill.kind).is_none()));
                }
                [why, kind, hard, after, gap] => {
                    let due = || {
                        Some(Due {
                            why: Misconception::named(why)?,
                            kind: Kind::named(kind)?,
                            level: level(hard)?,
                            after: after.parse().ok()?,
                            gap: gap.parse().ok()?,
                        })
                    };
                    learner.back.extend(due().filter(|due| learner.back.iter().all(|it| it.why != due.why)));
                }
                _ => {}
            }
        }
        learner
    }

    /// Takes in what was answered elsewhere. Nothing that was answered here is lost.
    pub fn merge(&mut self, other: &Learner) {
        for skill in &other.kinds {
            match self.kinds.iter_mut().find(|known| known.kind == skill.kind) {
                Some(known) if known.last.len() < skill.last.len() => *known = skill.clone(),
                Some(_) => {}
                None => self.kinds.push(skill.clone()),
            }
        }
        for due in &other.back {
            if self.back.iter().all(|known| known.why != due.why) {
                self.back.push(*due);
            }
        }
    }

    /// How questions of a kind went; `None` if there were none.
    #[must_use]
    pub fn skill(&self, kind: Kind) -> Option<&Skill> {
        self.kinds.iter().find(|skill| skill.kind == kind)
    }

    /// The kind of which somebody is least sure; `None` while nothing was wrong.
    #[must_use]
    pub fn weakest(&self) -> Option<Kind> {
        let wrong = |skill: &&Skill| skill.last.len() - skill.right();
        let weakest = self.kinds.iter().rev().max_by_key(|skill| (wrong(skill), 3 - skill.level.number()));
        weakest.filter(|skill| wrong(skill) > 0).map(|skill| skill.kind)
    }

    /// Somebody has answered a question.
    pub fn answer(&mut self, question: &Question, answer: &Answer) {
        let (kind, level) = (question.name.kind, question.name.level);
        if kind == Kind::Study {
            return;
        }
        let right = question.is_right(answer);
        self.back.iter_mut().for_each(|due| due.after = due.after.saturating_sub(1));
        if right {
            // Whoever believed it would have answered otherwise.
            let told =
                |due: &Due| due.kind == kind && question.mistakes.iter().any(|(why, _)| *why == due.why);
            self.back.retain_mut(|due| {
                let [first, again] = Learner::GAPS;
                let stays = !told(due) || due.gap == first;
                if told(due) {
                    (due.after, due.gap) = (again, again);
                }
                stays
            });
        } else if let Some(why) = question.misconception(answer) {
            let [gap, _] = Learner::GAPS;
            self.back.retain(|due| due.why != why);
            self.back.push(Due { why, kind, level, after: gap, gap });
        }
        self.practised(kind, level, right);
    }

    fn practised(&mut self, kind: Kind, level: Level, right: bool) {
        let place = self.kinds.iter().position(|skill| skill.kind == kind).unwrap_or_else(|| {
            self.kinds.push(Skill { kind, level, last: Vec::new() });
            self.kinds.len() - 1
        });
        let Some(skill) = self.kinds.get_mut(place) else { return };
        skill.last.push(right);
        if skill.last.len() > Skill::MOST {
            skill.last.remove(0);
        }
        // Two of the same in a row: it was too easy, or too hard.
        let twice = skill.last.iter().rev().take(2).filter(|before| **before == right).count() == 2;
        let number = level.number();
        let next = match (twice, right) {
            (true, true) => Level::numbered(number + 1),
            (true, false) => Level::numbered(number - 1),
            _ => None,
        };
        skill.level = next.unwrap_or(level);
    }

    /// What the next question is about: first each kind once, in the order in which they are best learned; then a misconception
    /// whose time has come, or a kind, most often one of which somebody is less sure. The kind of the question before it,
    /// `last`, comes twice in a row only if no other is wanted.
    #[must_use]
    pub fn next(&self, wanted: QuestionFilter, last: Option<Kind>, rng: &mut Generator) -> NextQuestion {
        let fits = |kind: Kind| wanted.kind.is_none_or(|wanted| wanted == kind);
        let level = |level: Level| wanted.level.unwrap_or(level);
        let others = || Kind::ALL.iter().copied().filter(|kind| fits(*kind) && Some(*kind) != last);
        let new = others().find(|kind| self.skill(*kind).is_none());
        let comes = |kind: Kind| fits(kind) && (Some(kind) != last || wanted.kind.is_some());
        let due = self.back.iter().find(|due| due.after == 0 && comes(due.kind) && new.is_none());
        if let Some(due) = due {
            return NextQuestion { kind: due.kind, level: level(due.level), about: Some(due.why) };
        }
        let weight =
            |kind: Kind| 1 + self.skill(kind).map_or(0, |skill| skill.last.len() - skill.right()) as u64;
        let mut place = rng.below(others().map(weight).sum());
        let drawn = others().find(|kind| {
            let here = place < weight(*kind);
            place = place.saturating_sub(weight(*kind));
            here
        });
        let kind = new.or(drawn).or(wanted.kind).unwrap_or(Kind::Elected);
        NextQuestion {
            kind,
            level: level(self.skill(kind).map_or(Level::Easy, |skill| skill.level)),
            about: None,
        }
    }
}

impl fmt::Display for Learner {
    /// `elected~2~11010 longer-log~elected~1~3~3`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut space = "";
        for Skill { kind, level, last } in &self.kinds {
            let last: String = last.iter().map(|right| if *right { '1' } else { '0' }).collect();
            write!(f, "{space}{}~{}~{last}", kind.name(), level.number())?;
            space = " ";
        }
        for Due { why, kind, level, after, gap } in &self.back {
            write!(f, "{space}{}~{}~{}~{after}~{gap}", why.name(), kind.name(), level.number())?;
            space = " ";
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Name, Seed};

    fn question(kind: Kind, seed: u64) -> Question {
        Name { kind, level: Level::Easy, seed: Seed::new(seed).unwrap_or_default() }.question()
    }

    /// What somebody answers who is mistaken.
    fn mistaken(question: &Question) -> (Misconception, Answer) {
        question.mistakes.first().cloned().unwrap_or_else(|| panic!("{} has mistakes", question.name))
    }

    /// Somebody who has answered a question of each kind.
    fn practised() -> Learner {
        let each: Vec<String> = Kind::ALL.iter().map(|kind| format!("{}~1~1", kind.name())).collect();
        Learner::read(&each.join(" "))
    }

    /// A mistake in the second question is no reason to ask the same kind again before the others.
    #[test]
    fn mistakes_wait_for_the_kinds_that_are_new_and_do_not_come_twice_in_a_row() {
        let (mut learner, mut rng, mut last) = (Learner::default(), Generator::new(3, b"test", 0), None);
        let mut asked_kinds = Vec::new();
        for number in 0..30 {
            let next = learner.next(QuestionFilter::default(), last, &mut rng);
            assert_ne!(Some(next.kind), last, "question {number}");
            let asked = question(next.kind, 3);
            learner.answer(&asked, &mistaken(&asked).1);
            asked_kinds.push(next.kind);
            last = Some(next.kind);
        }
        assert_eq!(asked_kinds[..Kind::ALL.len()], *Kind::ALL);
    }

    #[test]
    fn a_misconception_comes_back_until_it_is_overcome_twice() {
        let mut learner = practised();
        let mut rng = Generator::new(1, b"test", 0);
        let asked = question(Kind::Committed, 5);
        let (why, answer) = mistaken(&asked);
        learner.answer(&asked, &answer);
        let other = question(Kind::Elected, 1);
        let mut until_it_comes_back = |learner: &mut Learner| {
            let mut others = 0;
            while others < 20 && learner.next(QuestionFilter::default(), None, &mut rng).about != Some(why) {
                learner.answer(&other, &other.right());
                others += 1;
            }
            others
        };
        assert_eq!(until_it_comes_back(&mut learner), 3);
        learner.answer(&asked, &asked.right());
        assert_eq!(until_it_comes_back(&mut learner), 8);
        learner.answer(&asked, &asked.right());
        assert_eq!(until_it_comes_back(&mut learner), 20, "it was overcome");
    }

    #[test]
    fn each_kind_is_asked_once_before_any_comes_again() {
        let (mut learner, mut rng, mut last) = (Learner::default(), Generator::new(2, b"test", 0), None);
        for kind in Kind::ALL {
            let next = learner.next(QuestionFilter::default(), last, &mut rng);
            assert_eq!((next.kind, next.level), (*kind, Level::Easy));
            let asked = question(*kind, 3);
            learner.answer(&asked, &asked.right());
            last = Some(*kind);
        }
        for _ in 0..50 {
            assert_ne!(Some(learner.next(QuestionFilter::default(), last, &mut rng).kind), last);
        }
        assert_eq!(learner.weakest(), None);
    }

    #[test]
    fn questions_get_harder_and_easier_with_the_answers() {
        let mut learner = Learner::default();
        let level = |learner: &Learner| learner.skill(Kind::Elected).map(|skill| skill.level);
        for expected in [Level::Easy, Level::Medium] {
            let asked = question(Kind::Elected, 7);
            learner.answer(&asked, &asked.right());
            assert_eq!(level(&learner), Some(expected));
        }
        let hard = Name { kind: Kind::Elected, level: Level::Hard, seed: Seed::default() }.question();
        for expected in [Level::Hard, Level::Medium] {
            learner.answer(&hard, &mistaken(&hard).1);
            assert_eq!(level(&learner), Some(expected));
        }
        assert_eq!(learner.weakest(), Some(Kind::Elected));
        assert_eq!(learner.skill(Kind::Elected).map(Skill::right), Some(2));
    }

    #[test]
    fn it_is_read_as_it_was_written_and_put_together() {
        let text = "elected~2~11010 committed~1~0 stored-is-committed~committed~1~2~3";
        let mut here = Learner::read(text);
        assert_eq!(here.to_string(), text);
        assert_eq!(
            Learner::read("elected~9~1 nothing~1~1 x ~ ~~ ~~~~ first-election elect-s3*2"),
            Learner::default()
        );
        here.merge(&Learner::read("elected~1~0 committed~1~011 rule~1~1 longer-log~elected~1~0~3"));
        assert_eq!(
            here.to_string(),
            "elected~2~11010 committed~1~011 rule~1~1 stored-is-committed~committed~1~2~3 longer-log~elected~1~0~3"
        );
    }
}
