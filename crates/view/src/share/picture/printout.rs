//! Chooses the title and the moment with which an embedded figure is printed.

use super::{play, seek, still, still_of_script};
use crate::common::views;
use raftglass_embed::{Options, PRACTICE, RULES, SCRIPT_END, ScriptSource};
use raftglass_script::script::Challenge;
use raftglass_sim::{Micros, Setup, World};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::{self as text, Language};

/// Maximum number of simulated events. The host page is blocked while they run.
const MAX_EVENTS: u64 = 200_000;
/// Time after the first election by which every server has committed the leader's first entry.
const AFTER_ELECTION: Micros = Micros::from_millis(90);

/// The printed form of an embedded figure.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Printout {
    /// Title of the lesson, challenge or script; may be empty.
    pub title: String,
    /// The still picture. `None` if the figure shows no cluster, or its run is too long to simulate.
    pub svg: Option<String>,
}

/// The reason why [`printout`] has no result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PrintError {
    /// The caller must supply the script file at this URL, which is relative to the web app.
    NeedsFile(String),
    /// The script cannot be parsed, or one of its lines fails.
    Invalid,
}

/// Draws the figure that a URL query describes, and sets the thread's language to the figure's. `file` is the
/// script file that an earlier call asked for.
///
/// # Errors
/// Returns a [`PrintError`] if the script is missing or invalid.
pub fn printout(query: &str, file: Option<&[u8]>) -> Result<Printout, PrintError> {
    let (options, _) = raftglass_embed::parse(query);
    text::set_language(options.language.and_then(Language::catalogue));
    let at = options.at.filter(|at| *at != SCRIPT_END);
    match &options.script {
        _ if options.write => Ok(Printout::default()),
        None => {
            let svg = plain_cluster(&options).map(|world| still(&world, None).svg);
            Ok(Printout { svg, ..Printout::default() })
        }
        Some(ScriptSource::Text(source)) => {
            draw_script(source.as_bytes(), at, None).ok_or(PrintError::Invalid)
        }
        Some(ScriptSource::Url(url)) if url == RULES || url.starts_with(PRACTICE) => Ok(Printout::default()),
        Some(ScriptSource::Url(url)) => {
            let lesson = Lesson::at(url).map(|lesson| (lesson.title.as_str(), lesson.path()));
            let challenge = ChallengeCard::at(url).map(|card| (card.title.as_str(), card.path()));
            let (title, path) = lesson.or(challenge).unzip();
            let file = file.ok_or_else(|| PrintError::NeedsFile(path.unwrap_or_else(|| url.clone())))?;
            draw_script(file, at, title).ok_or(PrintError::Invalid)
        }
    }
}

fn draw_script(source: &[u8], at: Option<Micros>, title: Option<&str>) -> Option<Printout> {
    let script = raftglass_run::share::script_from_file(source).ok()?;
    // A challenge ignores `at`, as in the web app. Its later lines are the solution.
    let start = Challenge::with_optional_goals(&script).map(|challenge| challenge.start());
    let at = at.filter(|_| start.is_none());
    let world = play(start.as_ref().unwrap_or(&script), at, MAX_EVENTS).ok()?;
    let world = seek(world, at, MAX_EVENTS);
    let title = title.or(script.title());
    let has_ended = at.is_none() && start.is_none();
    let svg = world.map(|world| still_of_script(&world, &script, has_ended, title.map(str::to_owned)).svg);
    Some(Printout { title: title.unwrap_or_default().to_owned(), svg })
}

/// Simulates a figure without a script. The default seed is fixed, so that all printouts are the same.
fn plain_cluster(options: &Options) -> Option<World> {
    let mut world = World::new(Setup::new(options.seed.unwrap_or(1), options.servers.unwrap_or(5))).ok()?;
    let at = options.at.or_else(|| {
        (0..MAX_EVENTS).find_map(|_| {
            world.step();
            views::newest_leader(&world).map(|_| world.now().plus(AFTER_ELECTION))
        })
    });
    seek(world, at, MAX_EVENTS)
}
