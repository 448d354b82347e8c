//! Servers that are programs, in any language: each event is a line of JSON, and so is the answer. `docs/lab.md` has the protocol.

use super::answer::{Answer, Mistake};
use super::servers::{Actions, Call, Event, Servers};
use super::verdict::{Failure, Verdict};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Generator, Micros};
use raftglass_trace::quoted;
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Carries lines to the programs of the servers, and their answers back.
pub trait Lines {
    /// Starts the program of a server, which does not run.
    ///
    /// # Errors
    /// Why there is none.
    fn start(&mut self, server: ServerId) -> Result<(), Silence>;

    /// Gives a line to the program of a server, and waits for the line that it answers.
    ///
    /// # Errors
    /// Why there is none.
    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, Silence>;

    /// Ends the program of a server.
    fn stop(&mut self, server: ServerId);

    /// What the program of a server has printed last besides its answers, such as the reason why it has ended.
    fn printed(&mut self, _server: ServerId) -> String {
        String::new()
    }
}

/// Why a program gives no answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Silence {
    /// It cannot be started, for this reason in the system's words.
    NotStarted(String),
    /// It says nothing for so many seconds.
    Slow(u64),
    /// It has begun a line, and does not end it for so many seconds.
    HalfALine(String, u64),
    /// It has printed this, though it was not asked again.
    Unasked(String),
    /// It has ended, in this way in the system's words.
    Ended(String),
    /// It has taken more than so many megabytes of memory.
    Memory(u64),
    /// Its answer is longer than so many megabytes.
    Length(u64),
    /// All answers together have taken longer than so many seconds.
    Patience(u64),
}

/// What is wrong with a program, and where.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramFailure {
    /// Whose program it is.
    pub server: ServerId,
    /// When it has happened, in virtual time.
    pub time: Micros,
    /// The line that the program was given.
    pub given: String,
    /// What it has answered.
    pub fault: ProgramFault,
    /// What it has printed last besides its answers.
    pub printed: String,
}

/// What is wrong with the answer of a program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProgramFault {
    /// There is none.
    Silence(Silence),
    /// It is not what it should be: the answer, and its mistake.
    Mistake(String, Mistake),
}

/// Programs as servers of the lab.
pub struct Programs<L> {
    lines: L,
    members: ServerSet,
    chance: Generator,
    servers: Vec<Server>,
    has_disk: bool,
}

#[derive(Default)]
struct Server {
    /// What it has saved: names, and values as it has written them.
    disk: BTreeMap<String, String>,
    /// The number of the timer that it waits for.
    timer: Option<u64>,
    timers: u64,
}

impl<L: Lines> Programs<L> {
    /// So many servers that have never run; the seed is that of the chance that they are given.
    pub fn new(lines: L, seed: u64, servers: u8) -> Programs<L> {
        Programs {
            lines,
            members: ServerSet::up_to(servers),
            chance: Generator::new(seed, b"programs", 0),
            servers: (0..servers).map(|_| Server::default()).collect(),
            has_disk: true,
        }
    }

    /// Starts one server, to see whether its program answers at all. Returns whether it can be given back what it has saved.
    ///
    /// # Errors
    /// What is wrong with the program.
    pub fn greet(mut self) -> Verdict<bool> {
        if let Some(first) = self.members.iter().next() {
            self.handle(first, Micros::ZERO, Event::Start, &mut Actions::default())?;
        }
        Ok(self.has_disk)
    }

    /// The line that tells a program what has happened.
    fn line(&mut self, id: ServerId, now: Micros, event: &Event<'_>) -> String {
        let (millis, chance) = (now.0 / 1000, self.chance.below(1_000_000));
        let kind = match event {
            Event::Start => "start",
            Event::Timer(_) => "timer",
            Event::Request(_) => "request",
            Event::Reply(..) => "reply",
            Event::Command(_) => "command",
        };
        let mut line = format!("{{\"event\":\"{kind}\",\"time\":{millis},\"random\":0.{chance:06}");
        // Writing into a string cannot fail.
        let _ = match event {
            Event::Start => {
                let others = self.members.iter().filter(|other| *other != id);
                let peers = others.map(|other| other.number().to_string()).collect::<Vec<_>>().join(",");
                let kept = self.servers[id.position()].disk.iter();
                let kept = kept.map(|(name, value)| format!("{}:{value}", quoted(name)));
                let disk = kept.collect::<Vec<_>>().join(",");
                write!(line, ",\"id\":{},\"peers\":[{peers}],\"disk\":{{{disk}}}", id.number())
            }
            Event::Timer(_) => Ok(()),
            Event::Request(call) => {
                write!(line, ",\"from\":{},{}", call.from().number(), text(call.message()))
            }
            Event::Reply(call, reply) => {
                write!(line, ",\"from\":{},{},{}", call.to().number(), text(call.message()), text(reply))
            }
            Event::Command(command) => write!(line, ",\"command\":{}", quoted(command)),
        };
        line + "}"
    }

    /// Does what an answer says.
    fn carry_out(
        &mut self,
        id: ServerId,
        event: &Event<'_>,
        answer: &str,
        actions: &mut Actions,
    ) -> Result<(), Mistake> {
        let answer = Answer::read(answer)?;
        for (number, message) in answer.send {
            let to = self.members.iter().find(|to| *to != id && u64::from(to.number()) == number);
            actions.requests.push((to.ok_or(Mistake::NoServer(number))?, message.into_bytes()));
        }
        match (event, answer.reply) {
            // It does not want to reply.
            (_, Some("null")) => {}
            (Event::Request(call), Some(reply)) => {
                actions.replies.push((Call::clone(call), format!("\"reply\":{reply}").into_bytes()));
            }
            (Event::Request(_), None) => return Err(Mistake::NoReply),
            (_, Some(_)) => return Err(Mistake::ReplyToNobody),
            (_, None) => {}
        }
        self.has_disk = answer.disk.unwrap_or(self.has_disk);
        let server = &mut self.servers[id.position()];
        actions.saved = !answer.save.is_empty();
        for (name, value) in answer.save {
            if value == "null" {
                server.disk.remove(&name);
            } else {
                server.disk.insert(name, value.to_owned());
            }
        }
        if let Some(timer) = answer.timer {
            server.timers += 1;
            server.timer = timer.map(|_| server.timers);
            actions.wake.extend(timer.map(|after| (after, server.timers)));
        }
        actions.applied = answer.apply;
        actions.term = answer.term.unwrap_or(actions.term);
        actions.leads = answer.leader.unwrap_or(actions.leads);
        if let Event::Command(_) = event {
            if actions.leads && answer.index.is_none() {
                return Err(Mistake::NoIndex);
            }
            actions.taken = answer.index.filter(|_| actions.leads);
        }
        Ok(())
    }
}

impl<L: Lines> Servers for Programs<L> {
    fn handle(&mut self, id: ServerId, now: Micros, event: Event<'_>, actions: &mut Actions) -> Verdict {
        match event {
            // Only leaders take commands.
            Event::Command(_) if !actions.leads => return Ok(()),
            // It has set another one since.
            Event::Timer(number) if self.servers[id.position()].timer != Some(number) => return Ok(()),
            Event::Timer(_) | Event::Start => self.servers[id.position()].timer = None,
            _ => {}
        }
        let given = self.line(id, now, &event);
        let started = if let Event::Start = event { self.lines.start(id) } else { Ok(()) };
        let fault = match started.and_then(|()| self.lines.ask(id, &given)) {
            Err(silence) => ProgramFault::Silence(silence),
            Ok(answer) => match self.carry_out(id, &event, &answer, actions) {
                Ok(()) => return Ok(()),
                Err(mistake) => ProgramFault::Mistake(answer, mistake),
            },
        };
        let printed = self.lines.printed(id);
        Err(Failure::Program(Box::new(ProgramFailure { server: id, time: now, given, fault, printed })))
    }

    fn stop(&mut self, id: ServerId) {
        self.lines.stop(id);
    }
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::super::suite::ALL;
    use super::super::verdict::Counted;
    use super::*;

    /// Programs that ask each other something as soon as they have a reply.
    struct Restless;

    impl Lines for Restless {
        fn start(&mut self, _: ServerId) -> Result<(), Silence> {
            Ok(())
        }

        fn ask(&mut self, server: ServerId, line: &str) -> Result<String, Silence> {
            let other = if server.number() == 2 { 3 } else { 2 };
            Ok(match line.split('"').nth(3) {
                Some("start") => r#"{"timer":1}"#.to_owned(),
                Some("request") => r#"{"reply":{}}"#.to_owned(),
                _ => format!(r#"{{"send":[{{"to":{other},"rpc":"Hello","args":{{}}}}]}}"#),
            })
        }

        fn stop(&mut self, _: ServerId) {}
    }

    #[test]
    fn servers_that_repeat_themselves_without_waiting_come_to_an_end() {
        let (report, _) = ALL[0].run_with_trace(1, Box::new(Programs::new(Restless, 1, 3)), false);
        assert!(
            matches!(report.verdict, Err(Failure::TooMuch { what: Counted::Requests, .. })),
            "{report:?}"
        );
    }
}
