//! The file format of a schedule.
//!
//! After a header such as `schedule servers 3 seed 337405`, each line has a step number and an [`Action`]:
//!
//! | Action | Meaning |
//! |---|---|
//! | `timer S1` | Fires the timer of S1 until S1 acts. |
//! | `command S1` | Gives S1 a command if it is leader. |
//! | `restart S1` | Crashes and restarts S1. |
//! | `request 4 S2` | Delivers the first request that step 4 sent to S2. `request 4 S2 1` delivers the second. |
//! | `reply 5` | Delivers the reply to the request that step 5 delivered. |
//! | `connect S1 S3` | Runs this majority until it applies a new command. Earlier messages stay in flight. |
//! | `catch-up S1 S3` | Runs this majority without a command, until its servers have applied what their leader has. |

use super::step::{Action, Address, Schedule, Step};
use raftglass_raft::{ServerId, ServerSet};
use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

/// The cluster sizes that a file may name.
const SERVERS: RangeInclusive<u8> = 1..=super::MAX_SERVERS;

/// The number of the first line of a schedule's file that is not understood, from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InvalidLine(pub usize);

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "schedule servers {} seed {}", self.servers, self.seed)?;
        for Step { number, action } in &self.steps {
            write!(f, "{number} ")?;
            match action {
                Action::Timer(server) => writeln!(f, "timer {server}"),
                Action::Command(server) => writeln!(f, "command {server}"),
                Action::Restart(server) => writeln!(f, "restart {server}"),
                Action::Deliver(Address::Request { step, to, position: 0 }) => {
                    writeln!(f, "request {step} {to}")
                }
                Action::Deliver(Address::Request { step, to, position }) => {
                    writeln!(f, "request {step} {to} {position}")
                }
                Action::Deliver(Address::Reply(step)) => writeln!(f, "reply {step}"),
                Action::Connect(servers) | Action::CatchUp(servers) => {
                    f.write_str(if let Action::Connect(_) = action { "connect" } else { "catch-up" })?;
                    servers.iter().try_for_each(|server| write!(f, " {server}"))?;
                    writeln!(f)
                }
            }?;
        }
        Ok(())
    }
}

impl FromStr for Schedule {
    type Err = InvalidLine;

    /// Parses a schedule. Blank lines are skipped, and step numbers must increase.
    fn from_str(text: &str) -> Result<Schedule, InvalidLine> {
        let words = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
        let mut lines = words.zip(1..).filter(|(words, _)| !words.is_empty());
        let (header, line) = lines.next().ok_or(InvalidLine(1))?;
        let mut schedule = parse_header(&header).ok_or(InvalidLine(line))?;
        for (words, line) in lines {
            let previous = schedule.steps.last().map_or(0, |step| step.number);
            let step = parse_step(&words, schedule.servers).filter(|step| step.number > previous);
            schedule.steps.push(step.ok_or(InvalidLine(line))?);
        }
        Ok(schedule)
    }
}

fn parse_header(words: &[&str]) -> Option<Schedule> {
    let ["schedule", "servers", servers, "seed", seed] = words else { return None };
    let servers = servers.parse().ok().filter(|servers| SERVERS.contains(servers))?;
    Some(Schedule { seed: seed.parse().ok()?, servers, steps: Vec::new() })
}

fn parse_step(words: &[&str], servers: u8) -> Option<Step> {
    let server =
        |word: &str| ServerId::new(word.strip_prefix('S')?.parse().ok().filter(|id| *id <= servers)?);
    let request = |step: &str, to: &str, position: &str| {
        Some(Address::Request { step: step.parse().ok()?, to: server(to)?, position: position.parse().ok()? })
    };
    let (number, words) = words.split_first()?;
    let action = match *words {
        ["timer", name] => Action::Timer(server(name)?),
        ["command", name] => Action::Command(server(name)?),
        ["restart", name] => Action::Restart(server(name)?),
        ["request", step, to] => Action::Deliver(request(step, to, "0")?),
        ["request", step, to, position] => Action::Deliver(request(step, to, position)?),
        ["reply", step] => Action::Deliver(Address::Reply(step.parse().ok()?)),
        [verb @ ("connect" | "catch-up"), ref names @ ..] => {
            let connected: ServerSet = names.iter().map(|name| server(name)).collect::<Option<_>>()?;
            let action = if verb == "connect" { Action::Connect } else { Action::CatchUp };
            (2 * connected.len() > usize::from(servers)).then_some(action(connected))?
        }
        _ => return None,
    };
    Some(Step { number: number.parse().ok()?, action })
}
