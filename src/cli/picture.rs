//! `raftglass picture`: draws part of a run as an animated SVG.

use super::error_formatting::escape_control;
use super::host::Host;
use super::outcome::Outcome;
use super::parser::Values;
use super::run_script;
use raftglass_embed::Speed;
use raftglass_run::share::{FromFile, Reopening, ShareError, SharedRun};
use raftglass_script::script::{self, Failure, NextStep, Runner, Script};
use raftglass_sim::{Micros, ReplayEnd, World};
use raftglass_text::{self as text, cli as words, picture as labels};
use raftglass_view::picture::{self, Clip, Picture};

/// Arguments of `raftglass picture`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct PictureArgs {
    /// File of the script or saved run. `-` is standard input.
    file: String,
    from: Micros,
    /// Virtual time at which the picture ends. Default: the end of the run.
    to: Option<Micros>,
    speed: Speed,
    title: Option<String>,
    /// Output file, where `-` is standard output. Default: the input's name with the extension `.svg`.
    output: Option<String>,
}

impl PictureArgs {
    pub(super) fn parse(values: Values<'_>) -> Result<PictureArgs, String> {
        let time = |id| {
            let parse = |text| script::time(text).ok_or_else(|| labels::no_time(&format!("--{id}")));
            values.text(id).map(parse).transpose()
        };
        let speed = values.text("speed").map_or(Some(Speed::START), Speed::parse);
        Ok(PictureArgs {
            from: time("from")?.unwrap_or(Micros::ZERO),
            to: time("to")?,
            speed: speed.ok_or_else(|| labels::NO_SPEED.to_string())?,
            title: values.string("title"),
            output: values.string("output"),
            file: values.string("FILE").ok_or_else(|| labels::NO_SCRIPT.to_string())?,
        })
    }

    /// Draws the picture and writes it to the output file.
    pub(super) fn run(self, host: &mut dyn Host) -> Outcome {
        let name = if self.file == "-" { "<stdin>" } else { &self.file };
        let end = match run_script::open(&self.file, host) {
            None => return Outcome::Mistaken,
            Some(FromFile::Script(script)) => match self.play(&script) {
                Ok(world) => world,
                Err(failure) => {
                    let message = text::scripts::failure(&failure);
                    host.complain(&escape_control(&format!("{name}:{}: failed: {message}", failure.line)));
                    return Outcome::Failed;
                }
            },
            Some(FromFile::Run(shared)) => match replay(*shared) {
                Ok(world) => world,
                Err(error) => {
                    host.complain(&escape_control(&format!("{name}: error: {}", text::share_error(&error))));
                    return Outcome::Mistaken;
                }
            },
        };
        match self.draw(end).and_then(|picture| self.write(&picture, host)) {
            Ok(()) => Outcome::Passed,
            Err(message) => {
                host.complain(&escape_control(&format!("{name}: error: {message}")));
                Outcome::Mistaken
            }
        }
    }

    /// Runs a script up to the end time of the picture.
    fn play(&self, script: &Script) -> Result<World, Failure> {
        let mut world = script.world()?;
        let mut runner = Runner::new(script);
        let end = self.to.unwrap_or(Micros(u64::MAX));
        while world.events() < run_script::MAX_EVENTS {
            let next = runner.advance_within(end, &mut world)?;
            let at_end = world.now() >= end && world.next_event_at().is_none_or(|at| at > end);
            match next {
                NextStep::Done => break,
                NextStep::Pass(later) | NextStep::SetClock(later) if at_end && later > end => break,
                _ => {}
            }
        }
        Ok(world)
    }

    /// Draws an animated SVG of the run that led to the cluster state `end`, and extends the run if the
    /// picture ends later.
    fn draw(&self, mut end: World) -> Result<Picture, String> {
        let (from, to, speed) = (self.from, self.to.unwrap_or(end.now()), self.speed);
        let clip = Clip { from, to, speed, title: self.title.clone() };
        clip.frames().map_err(|error| error.message())?;
        let record = end.record().clone();
        let reached_end = end.now() >= to
            || record.advance_world(&mut end, ReplayEnd::Time(to), run_script::MAX_EVENTS) == Ok(true);
        if !reached_end {
            return Err(words::endless(run_script::MAX_EVENTS));
        }
        let start = World::new(end.setup().clone()).map_err(|error| error.to_string())?;
        picture::picture(start, &record, &clip).map_err(|error| error.message())
    }

    fn write(&self, picture: &Picture, host: &mut dyn Host) -> Result<(), String> {
        let file = match self.output.as_deref() {
            Some("-") => {
                host.say(picture.svg.trim_end());
                return Ok(());
            }
            Some(file) => file.to_owned(),
            None => format!("{}.svg", self.file_stem()),
        };
        host.write(&file, picture.svg.as_bytes()).map_err(|message| words::not_written(&file, &message))?;
        let size = labels::size(picture.svg.len(), picture.millis);
        host.say(&escape_control(&labels::written(&file, &size, &picture.title)));
        Ok(())
    }

    /// Returns the input's file name without directory and extension.
    fn file_stem(&self) -> &str {
        let name = self.file.rsplit(['/', '\\']).next().unwrap_or_default();
        match name.rsplit_once('.') {
            _ if name == "-" => "picture",
            Some((stem, _)) if !stem.is_empty() => stem,
            _ => name,
        }
    }
}

/// Replays the active branch of a saved run, and returns the simulated cluster at its end.
fn replay(mut shared: SharedRun) -> Result<World, ShareError> {
    shared.branches.truncate(1);
    let reopened = Reopening::new(shared)?.finish()?;
    reopened.branches.into_iter().next().map(|branch| branch.world).ok_or(ShareError::NoSetup)
}
