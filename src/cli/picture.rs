//! A part of a run as a moving picture.

use super::check;
use super::host::Host;
use super::messages::plain;
use super::outcome::Outcome;
use raftglass_embed::Speed;
use raftglass_run::share::{FromFile, Reopening, ShareError, SharedRun};
use raftglass_script::script::{self, Failure, NextStep, Runner, Script};
use raftglass_sim::{Micros, ReplayEnd, World};
use raftglass_text::{self as text, cli as words, picture as labels};
use raftglass_view::picture::{self, Clip, Picture};

/// A picture that is wanted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Order {
    /// A script or a saved run; `-` is standard input.
    file: String,
    from: Micros,
    /// The end of the script if it is not named.
    to: Option<Micros>,
    speed: Speed,
    title: Option<String>,
    /// `-` is standard output.
    output: Option<String>,
}

impl Order {
    pub(super) fn parse(words: &[&str]) -> Result<Order, String> {
        let mut order = Order {
            file: String::new(),
            from: Micros::ZERO,
            to: None,
            speed: Speed::START,
            title: None,
            output: None,
        };
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let mut value =
                || words.next().map(|word| (*word).to_owned()).ok_or_else(|| labels::no_value(word));
            let time = |text: String| script::time(&text).ok_or_else(|| labels::no_time(word));
            match *word {
                "--from" => order.from = value().and_then(time)?,
                "--to" => order.to = Some(value().and_then(time)?),
                "--speed" => {
                    order.speed = Speed::parse(&value()?).ok_or_else(|| labels::NO_SPEED.to_string())?;
                }
                "--title" => order.title = Some(value()?),
                "-o" | "--output" => order.output = Some(value()?),
                other if other.len() > 1 && other.starts_with('-') => return Err(words::no_option(other)),
                file if order.file.is_empty() => file.clone_into(&mut order.file),
                _ => return Err(labels::ONE_SCRIPT.to_string()),
            }
        }
        if order.file.is_empty() { Err(labels::NO_SCRIPT.to_string()) } else { Ok(order) }
    }

    /// Draws it, and writes it into its file.
    pub(super) fn carry_out(self, host: &mut dyn Host) -> Outcome {
        let name = if self.file == "-" { "<stdin>" } else { &self.file };
        let end = match check::open(&self.file, host) {
            None => return Outcome::Mistaken,
            Some(FromFile::Script(script)) => match self.play(&script) {
                Ok(world) => world,
                Err(failure) => {
                    let why = text::scripts::failure(&failure);
                    host.complain(&plain(&format!("{name}:{}: failed: {why}", failure.line)));
                    return Outcome::Failed;
                }
            },
            Some(FromFile::Run(run)) => match again(*run) {
                Ok(world) => world,
                Err(error) => {
                    host.complain(&plain(&format!("{name}: error: {}", text::share_error(&error))));
                    return Outcome::Mistaken;
                }
            },
        };
        match self.draw(end).and_then(|picture| self.write(&picture, host)) {
            Ok(()) => Outcome::Passed,
            Err(why) => {
                host.complain(&plain(&format!("{name}: error: {why}")));
                Outcome::Mistaken
            }
        }
    }

    /// Does a script as far as the picture goes.
    fn play(&self, script: &Script) -> Result<World, Failure> {
        let mut world = script.world()?;
        let mut runner = Runner::new(script);
        let end = self.to.unwrap_or(Micros(u64::MAX));
        while world.events() < check::MOST_EVENTS {
            let next = runner.advance_within(end, &mut world)?;
            let over = world.now() >= end && world.next_event_at().is_none_or(|at| at > end);
            match next {
                NextStep::Done => break,
                NextStep::Pass(later) | NextStep::SetClock(later) if over && later > end => break,
                _ => {}
            }
        }
        Ok(world)
    }

    /// Draws the run of a world, which may go on beyond its end.
    fn draw(&self, mut end: World) -> Result<Picture, String> {
        let (from, to, speed) = (self.from, self.to.unwrap_or(end.now()), self.speed);
        let cut = Clip { from, to, speed, title: self.title.clone() };
        cut.frames().map_err(|refusal| refusal.message())?;
        let record = end.record().clone();
        let there = end.now() >= to
            || record.advance_world(&mut end, ReplayEnd::Time(to), check::MOST_EVENTS) == Ok(true);
        if !there {
            return Err(words::endless(check::MOST_EVENTS));
        }
        let begin = World::new(end.setup().clone()).map_err(|error| error.to_string())?;
        picture::picture(begin, &record, &cut).map_err(|refusal| refusal.message())
    }

    fn write(&self, picture: &Picture, host: &mut dyn Host) -> Result<(), String> {
        let file = match self.output.as_deref() {
            Some("-") => {
                host.say(picture.svg.trim_end());
                return Ok(());
            }
            Some(file) => file.to_owned(),
            None => format!("{}.svg", self.name()),
        };
        host.write(&file, picture.svg.as_bytes()).map_err(|why| words::not_written(&file, &why))?;
        let size = labels::size(picture.svg.len(), picture.millis);
        host.say(&plain(&labels::written(&file, &size, &picture.title)));
        Ok(())
    }

    /// The name of the script, without its folder and its ending.
    fn name(&self) -> &str {
        let name = self.file.rsplit(['/', '\\']).next().unwrap_or_default();
        match name.rsplit_once('.') {
            _ if name == "-" => "picture",
            Some((stem, _)) if !stem.is_empty() => stem,
            _ => name,
        }
    }
}

/// A saved run, replayed.
fn again(mut run: SharedRun) -> Result<World, ShareError> {
    run.branches.truncate(1);
    let reopened = Reopening::new(run)?.finish()?;
    reopened.branches.into_iter().next().map(|branch| branch.world).ok_or(ShareError::NoSetup)
}
