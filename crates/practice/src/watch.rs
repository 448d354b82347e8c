//! What of a question can be seen in the cluster: its state while it is asked, and afterwards the run that shows what is right.

use super::question::{Answer, Answers, Prompt, Question};
use super::scenario::wait;
use super::timing::Timing;
use raftglass_script::script::{Line, Script, Step, Wait};
use raftglass_sim::{Action, Micros};

/// The run that shows why an answer is right or wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Demonstration {
    /// All of it.
    pub script: Script,
    /// So many lines lead to what is to be seen.
    pub from: usize,
}

impl Question {
    /// What happens next, of the first option where there are some.
    pub(super) fn next(&self) -> &[Line] {
        match &self.answers {
            Answers::Number { shows, .. } => shows,
            Answers::One(options) | Answers::All(options) => {
                options.first().map_or(&[], |option| &option.shows)
            }
        }
    }

    /// The lines that lead to what may be seen while the question is asked: those of [`before`](Question::before), unless they
    /// would give the answer away. Of a story it is the beginning, up to the first split or crash. Of logs that stand beside
    /// others it is those that the question shows, on servers that have just started.
    #[must_use]
    pub fn shown(&self) -> Vec<Line> {
        if let Prompt::Possible(possible) = &self.asked {
            let shown = possible.shown(&self.scene);
            return if shown.is_empty() { self.before.iter().take(1).cloned().collect() } else { shown };
        }
        if self.story.is_empty() {
            return self.before.clone();
        }
        let tells = |line: &Line| {
            let Line::Step { step: Step::Act(action), .. } = line else { return false };
            matches!(action, Action::Partition { .. } | Action::Crash { .. })
        };
        let begins = self.next().iter().position(tells).unwrap_or_default();
        self.before.iter().chain(self.next().iter().take(begins)).cloned().collect()
    }

    /// The option that its run shows to somebody who has answered this: the first that was judged wrongly, else the first right
    /// one. `None` where a number is asked for.
    #[must_use]
    pub fn shown_option(&self, answer: &Answer) -> Option<usize> {
        let wrong = (0..self.options().len()).find(|place| !self.judges_rightly(answer, *place));
        wrong.or_else(|| self.options().iter().position(|option| option.right))
    }

    /// Whether an answer takes an option for what it is.
    #[must_use]
    pub fn judges_rightly(&self, answer: &Answer, place: usize) -> bool {
        let chosen = matches!(answer, Answer::Chosen(places) if places.contains(&place));
        self.options().get(place).is_some_and(|option| option.right == chosen)
    }

    /// The run that shows whether an answer is right, from its beginning on. The moment that the question is about comes
    /// after the lines of [`before`](Question::before).
    #[must_use]
    pub fn watch(&self, answer: &Answer) -> Script {
        Script { lines: self.before.iter().chain(self.shows(answer)).cloned().collect() }
    }

    /// Whether there is such a run.
    #[must_use]
    pub fn is_shown(&self, answer: &Answer) -> bool {
        !self.shows(answer).is_empty()
    }

    fn shows(&self, answer: &Answer) -> &[Line] {
        let option = self.shown_option(answer).and_then(|place| self.options().get(place));
        option.map_or_else(|| self.next(), |option| &option.shows)
    }

    /// The same for somebody who watches: it begins shortly before what decides, and ends there.
    #[must_use]
    pub fn demonstrate(&self, answer: &Answer) -> Demonstration {
        let (before, mut shows) = (self.before.len(), self.shows(answer).to_vec());
        let skipped = match &self.asked {
            Prompt::Timing(timing) => {
                timing.cut(&mut shows);
                1
            }
            Prompt::Possible(_) | Prompt::Study => 0,
            _ if !self.story.is_empty() => 0,
            _ => old_terms(&shows),
        };
        let lines = self.before.iter().cloned().chain(shows).collect();
        Demonstration { script: Script { lines }, from: before + skipped }
    }
}

/// So many lines let a server start elections in terms in which others have voted already: the last try decides.
fn old_terms(lines: &[Line]) -> usize {
    let stands = |line: &Line| match line {
        Line::Step { step: Step::Act(Action::Timeout { server }), .. } => Some(*server),
        _ => None,
    };
    let first = lines.iter().position(|line| stands(line).is_some()).unwrap_or_default();
    let candidate = lines.get(first).and_then(stands);
    // Each try is an action and the time that it takes.
    let tries = lines.iter().skip(first).step_by(2).take_while(|line| stands(line) == candidate).count();
    if tries > 1 { first + 2 * (tries - 1) } else { 0 }
}

impl Timing {
    /// The first line waits for the end of an election. It becomes two: until shortly before the first timer runs out, and until
    /// it is decided.
    fn cut(&self, lines: &mut Vec<Line>) {
        const BEFORE: u64 = 15;
        const AFTER: u64 = 2;
        let Some(Line::Step { step: Step::Wait(Wait::Time(length)), .. }) = lines.first() else { return };
        let first = self.timers.iter().map(|(_, after)| *after).min().unwrap_or_default();
        let begins = Micros::from_millis(first.saturating_sub(BEFORE));
        let end = (*length).min(Micros::from_millis(self.decided() + AFTER));
        lines.splice(..1, [wait(begins), wait(end.since(begins))]);
    }
}
