//! One script: done to its end, and what it expects and finds.

use super::host::{Host, LONGEST_SCRIPT, Unread};
use super::messages::{plain, unread};
use super::outcome::Outcome;
use raftglass_input as typed;
use raftglass_raft::ServerId;
use raftglass_run::share::{Agreement, FromFile, Reopening, ShareError, SharedRun, from_file, is_foreign};
use raftglass_script::script::{
    self, Condition, Failure, Line, Runner, Script, ScriptError, ServerSelector, Step, Wait, WhyFailed,
};
use raftglass_sim::{ActionError, Invariant, World};
use raftglass_text::{self as text, cli as words};
use std::mem;

/// So many mistakes of a file are told.
const MOST_MISTAKES: usize = 20;
/// A script in which more events happen is stopped: hours of a cluster without clients, a few seconds here.
pub(super) const MOST_EVENTS: u64 = 5_000_000;

/// Does the script of one of the files.
pub(super) fn check(file: &str, run: &Run, host: &mut dyn Host) -> Outcome {
    let name = if file == "-" { "<stdin>" } else { file };
    let mut check = Check { name, only_failures: run.only_failures, host, told: Vec::new() };
    let outcome = match check.host.read(file) {
        Ok(bytes) => check.all_of(&bytes),
        Err(why) => check.unread(&why),
    };
    // Mistakes go elsewhere, but a list of what came of each script has all of them.
    if outcome == Outcome::Mistaken && run.files.len() > 1 {
        check.tell(None, "error", &words::NOT_CHECKED);
    }
    outcome
}

/// What a script or a saved run holds; nothing once its mistakes are told.
pub(super) fn open(file: &str, host: &mut dyn Host) -> Option<FromFile> {
    let name = if file == "-" { "<stdin>" } else { file };
    let mut check = Check { name, only_failures: false, host, told: Vec::new() };
    match check.host.read(file) {
        Ok(bytes) => from_file(&bytes).map_err(|error| check.refused(&bytes, &error)).ok(),
        Err(why) => {
            check.unread(&why);
            None
        }
    }
}

struct Check<'a> {
    name: &'a str,
    only_failures: bool,
    host: &'a mut dyn Host,
    /// The invariants that have been told to be broken.
    told: Vec<Invariant>,
}

impl Check<'_> {
    fn unread(&mut self, why: &Unread) -> Outcome {
        self.mistaken(&unread(why, words::too_long(LONGEST_SCRIPT)))
    }

    fn all_of(&mut self, bytes: &[u8]) -> Outcome {
        match from_file(bytes) {
            Ok(FromFile::Script(script)) => {
                self.point_out_units(bytes);
                self.script(&script)
            }
            Ok(FromFile::Run(run)) => self.saved(*run),
            Err(error) => self.refused(bytes, &error),
        }
    }

    fn refused(&mut self, bytes: &[u8], error: &ShareError) -> Outcome {
        match error {
            ShareError::Line(error) => self.mistakes(std::slice::from_ref(error)),
            ShareError::Script(_) if !self.name.ends_with(".raft") && is_foreign(bytes) => {
                self.mistaken(&words::FOREIGN)
            }
            ShareError::Script(errors) => self.mistakes(errors),
            ShareError::Empty | ShareError::OnlyComments => self.mistaken(&words::EMPTY),
            error => self.mistaken(&text::share_error(error)),
        }
    }

    /// Tells of lengths of time that are perhaps not as long as they were meant.
    fn point_out_units(&mut self, bytes: &[u8]) {
        let Some(text) = typed::decode(bytes).ok().filter(|_| !self.only_failures) else { return };
        for length in script::unitless(&text).iter().take(MOST_MISTAKES) {
            let place = format!("{}:{}:{}", self.name, length.line, length.error.column);
            self.host.complain(&plain(&format!("{place}: note: {}", text::scripts::unitless(length))));
        }
    }

    /// A saved run expects to become again what it was.
    fn saved(&mut self, mut run: SharedRun) -> Outcome {
        run.branches.truncate(1);
        let reopened = match Reopening::new(run).and_then(Reopening::finish) {
            Ok(reopened) => reopened,
            Err(error) => return self.mistaken(&text::share_error(&error)),
        };
        let Some(branch) = reopened.branches.first() else { return Outcome::Mistaken };
        let holds = self.violations(&branch.world, None, false);
        let agreement = text::share_agreement(&branch.agreement);
        match branch.agreement {
            Agreement::NotStated => self.end(holds, None, (0, 0)),
            Agreement::Same => {
                self.detail(None, "ok", &agreement);
                self.end(holds, None, (1, 1))
            }
            Agreement::Other { .. } => {
                self.tell(None, "failed", &agreement);
                self.end(holds, None, (0, 1))
            }
        }
    }

    fn script(&mut self, script: &Script) -> Outcome {
        if !script.lines.iter().any(|line| matches!(line, Line::Setup(_) | Line::Step { .. })) {
            return self.mistaken(&words::EMPTY);
        }
        let mut world = match script.world() {
            Ok(world) => world,
            Err(failure) => return self.impossible(script, &failure),
        };
        let mut runner = Runner::new(script);
        let expected = expectations(&script.lines);
        let announced = script.lines.iter().any(awaits_violation);
        let (mut done, mut met, mut holds) = (0, 0, true);
        loop {
            let next = runner.advance(&mut world);
            for (number, line) in script.lines.iter().enumerate().take(runner.line()).skip(done) {
                if let Line::Step { step: Step::Expect(condition), .. } = line {
                    self.detail(Some(number + 1), "ok", &condition.to_string());
                    met += 1;
                }
            }
            done = runner.line();
            holds &= self.violations(&world, Some(done + 1), announced);
            match next {
                Ok(true) if world.events() > MOST_EVENTS => {
                    self.tell(Some(done + 1), "failed", &words::endless(MOST_EVENTS));
                    return self.end(holds, Some(done + 1), (met, expected));
                }
                Ok(true) => {}
                Ok(false) => {
                    let reached = self.goals(&script.lines);
                    return self.end(holds, None, (met + reached, expected));
                }
                Err(failure) if nobody(&failure).is_some() => return self.impossible(script, &failure),
                Err(failure) => {
                    self.tell(Some(failure.line), "failed", &text::scripts::failure(&failure));
                    return self.end(holds, Some(done + 1), (met, expected));
                }
            }
        }
    }

    /// Tells of the goals, which have all been reached at the end; says how many there are.
    fn goals(&mut self, lines: &[Line]) -> usize {
        let goals = lines.iter().enumerate().filter_map(|(number, line)| match line {
            Line::Goal { when, .. } => Some((number + 1, when)),
            _ => None,
        });
        goals.map(|(line, when)| self.detail(Some(line), "ok", &when.to_string())).count()
    }

    /// Tells of each invariant that is broken since the last time; whether there is none, or the script has announced it.
    fn violations(&mut self, world: &World, line: Option<usize>, announced: bool) -> bool {
        for violation in world.violations() {
            if self.told.contains(&violation.invariant) {
                continue;
            }
            self.told.push(violation.invariant);
            let text::Sentence { sentence, section } = text::violation(violation);
            let sentence = format!("{sentence} ({section})");
            if announced {
                self.detail(line, "note", &sentence);
            } else {
                self.tell(line, "failed", &sentence);
            }
        }
        announced || self.told.is_empty()
    }

    /// Says what came of it: whether Raft holds, at which line it stopped, and how many expectations of all are met.
    fn end(&mut self, holds: bool, stopped: Option<usize>, (met, all): (usize, usize)) -> Outcome {
        let passed = holds && stopped.is_none() && met == all;
        self.tell(None, if passed { "ok" } else { "failed" }, &words::verdict(holds, stopped, (met, all)));
        if passed { Outcome::Passed } else { Outcome::Failed }
    }

    fn detail(&mut self, line: Option<usize>, verdict: &str, what: &str) {
        if !self.only_failures {
            self.tell(line, verdict, what);
        }
    }

    fn tell(&mut self, line: Option<usize>, verdict: &str, what: &str) {
        let place = line.map_or_else(|| self.name.to_owned(), |line| format!("{}:{line}", self.name));
        self.host.say(&plain(&format!("{place}: {verdict}: {what}")));
    }

    /// The file is no script, and it is not said where.
    fn mistaken(&mut self, why: &str) -> Outcome {
        self.host.complain(&plain(&format!("{}: error: {why}", self.name)));
        Outcome::Mistaken
    }

    /// Tells the first mistakes: a file that is something else has one in each line.
    fn mistakes(&mut self, errors: &[ScriptError]) -> Outcome {
        let mut listed = false;
        for error in errors.iter().take(MOST_MISTAKES) {
            let mut what = text::scripts::mistake(error);
            let fits = text::scripts::all_that_fits(error).filter(|_| error.error.nearest().is_none());
            if let Some(fits) = fits.filter(|_| !mem::replace(&mut listed, true)) {
                what = format!("{what} ({}: {fits})", text::scripts::ALL_THAT_FITS);
            }
            let place = format!("{}:{}:{}", self.name, error.line, error.error.column);
            self.host.complain(&plain(&format!("{place}: error: {what}")));
        }
        if errors.len() > MOST_MISTAKES {
            self.mistaken(&text::scripts::mistakes(errors.len()));
        }
        Outcome::Mistaken
    }

    /// A line can be read, but there is no such cluster or no such server in it.
    fn impossible(&mut self, script: &Script, failure: &Failure) -> Outcome {
        let line = if failure.line == 0 { script.setup_line() } else { failure.line };
        let why = match nobody(failure) {
            Some(server) => text::refused(&ActionError::NoSuchServer { server }),
            None => text::scripts::failure(failure),
        };
        self.host.complain(&plain(&format!("{}:{line}:1: error: {why}", self.name)));
        Outcome::Mistaken
    }
}

fn expectations(lines: &[Line]) -> usize {
    let expects = |line: &&Line| matches!(line, Line::Goal { .. } | Line::Step { step: Step::Expect(_), .. });
    lines.iter().filter(expects).count()
}

/// Whether a line says that Raft is going to be broken.
fn awaits_violation(line: &Line) -> bool {
    let condition = match line {
        Line::Goal { when, .. } => when,
        Line::Step { step: Step::Expect(condition) | Step::Wait(Wait::Until { condition, .. }), .. } => {
            condition
        }
        _ => return false,
    };
    match condition {
        Condition::And(all) => all.iter().any(|one| matches!(one, Condition::Violated(..))),
        one => matches!(one, Condition::Violated(..)),
    }
}

/// The server that a line names and that is not there.
fn nobody(failure: &Failure) -> Option<ServerId> {
    let (condition, observed) = match &failure.why {
        WhyFailed::Action(ActionError::NoSuchServer { server }) => return Some(*server),
        WhyFailed::Unmet { condition, observed } => (condition, observed),
        WhyFailed::TooLate { step: Step::Wait(Wait::Until { condition, .. }), observed } => {
            (condition, observed)
        }
        _ => return None,
    };
    match condition {
        Condition::Servers(ServerSelector::One(server), _) if observed.is_empty() => Some(*server),
        _ => None,
    }
}

/// Scripts to do.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Run {
    /// At least one; `-` is standard input.
    pub(super) files: Vec<String>,
    /// Expectations that are met are not told.
    pub(super) only_failures: bool,
}
