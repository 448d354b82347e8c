//! A reader's position in the introduction, and its stored text form.

use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;
use raftglass_text::learn::introduction::Moment;
use std::fmt;

/// A position in the introduction, at which it continues after a reload.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    /// The run's number of actions. The bookmark is outdated if anything but one reload has added to them.
    pub actions: u64,
    /// The displayed virtual time, if *Back* has led to the past.
    pub past: Option<Micros>,
    /// The reader's answer: whether the command is lost when the leader crashes.
    pub guess: Option<bool>,
    /// The steps up to the shown one, with the virtual times at which they began.
    pub steps: Vec<(Moment, Micros)>,
}

impl Bookmark {
    /// Parses the text that `Display` writes. Returns `None` if it is malformed or has no step.
    #[must_use]
    pub fn read(text: &str) -> Option<Bookmark> {
        let mut numbers = text.split(' ').map(|number| number.parse::<u64>().ok());
        let actions = numbers.next()??;
        let past = Some(Micros(numbers.next()??)).filter(|time| *time > Micros::ZERO);
        let guess = match numbers.next()?? {
            0 => None,
            answer => Some(answer == 1),
        };
        let mut steps = Vec::new();
        while let Some(step) = numbers.next() {
            let moment = read_moment(step?, numbers.next()??, Term(numbers.next()??))?;
            steps.push((moment, Micros(numbers.next()??)));
        }
        (!steps.is_empty()).then_some(Bookmark { actions, past, guess, steps })
    }
}

impl fmt::Display for Bookmark {
    /// Writes numbers with spaces between them: the actions, the past time in microseconds, and the answer (1
    /// for "lost", 2 for "not lost"). Each step adds its number, server, term and start. An absent value is 0.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let answer: u64 = self.guess.map_or(0, |lost| if lost { 1 } else { 2 });
        write!(f, "{} {} {answer}", self.actions, self.past.map_or(0, |time| time.0))?;
        for (moment, start) in &self.steps {
            let (server, term) = match *moment {
                Moment::Election(server, term) => (server.number(), term.0),
                Moment::Ready(server)
                | Moment::Copies(server)
                | Moment::Committed(server)
                | Moment::Crashed(server)
                | Moment::Kept(server) => (server.number(), 0),
                _ => (0, 0),
            };
            write!(f, " {} {server} {term} {}", moment.step(), start.0)?;
        }
        Ok(())
    }
}

fn read_moment(step: u64, server: u64, term: Term) -> Option<Moment> {
    let server = ServerId::new(server.try_into().ok()?);
    Some(match step {
        1 => Moment::NoLeader,
        2 => Moment::Election(server?, term),
        3 => Moment::Ready(server?),
        4 => Moment::Copies(server?),
        5 => Moment::Committed(server?),
        6 => Moment::Crashed(server?),
        7 => Moment::Kept(server?),
        8 => Moment::Read,
        9 => Moment::PowerCut,
        10 => Moment::Restarted,
        11 => Moment::Rebuilt,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_step_and_answer_round_trips() {
        let step = |step| (read_moment(step, 4, Term(2)).expect("a step"), Micros(step * 1_000));
        let steps: Vec<_> = (1..=Moment::STEPS as u64).map(step).collect();
        for (guess, past) in [(None, None), (Some(true), Some(Micros(20_000))), (Some(false), None)] {
            let bookmark = Bookmark { actions: 3, past, guess, steps: steps.clone() };
            assert_eq!(Bookmark::read(&bookmark.to_string()), Some(bookmark));
        }
    }

    #[test]
    fn damaged_text_is_refused() {
        for text in [
            "",
            "3 20 0",
            "3 20 0 1 0 0",
            "3 20 0 12 0 0 5",
            "3 20 0 3 0 0 5",
            "3 20 0 3 300 0 5",
            "3 x 0 1 0 0 5",
        ] {
            assert_eq!(Bookmark::read(text), None, "{text}");
        }
    }
}
