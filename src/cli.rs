//! The program `raftglass` in a terminal: does scripts and says what they expect and find, judges traces of other Rafts,
//! looks for runs that break, draws moving pictures, and serves the page. It also checks what students have reached in lessons and challenges, and
//! packs these for learning platforms.
//!
//! There are two of it, the one that cargo installs (`terminal.rs`) and the command of the npm package (`node.rs`, with
//! `www/api/cli.js`). What they are told and what they answer is the same: a [`Host`] reads and prints for it.

mod arguments;
mod check;
mod exam;
mod host;
mod lab;
mod listed;
mod messages;
mod outcome;
mod picture;
mod result;
#[cfg(any(feature = "api", feature = "serve"))]
mod scorm;
mod search;
mod site;
mod trace;

#[cfg(all(target_arch = "wasm32", feature = "api"))]
mod node;
#[cfg(all(not(target_arch = "wasm32"), feature = "serve"))]
mod server;
#[cfg(not(target_arch = "wasm32"))]
mod terminal;

pub use host::{Host, LONGEST_SCRIPT, Unread};
pub use outcome::Outcome;
pub use site::{file_of, headers, ports, trace_fragment, trace_headers};
#[cfg(not(target_arch = "wasm32"))]
pub use terminal::main;

use arguments::Request;
use check::Run;
use raftglass_text::cli as text;

/// Does what the words after the program's name say.
pub fn run(arguments: &[String], host: &mut dyn Host) -> Outcome {
    match Request::parse(arguments) {
        Ok(Request::Help) => host.say(text::HELP.trim_end()),
        Ok(Request::Version) => host.say(concat!("raftglass ", env!("CARGO_PKG_VERSION"))),
        Ok(Request::Run(run)) => return check_all(&run, host),
        Ok(Request::Check(check)) => return trace::check(&check, host),
        Ok(Request::Result(codes)) => return result::check(&codes, host),
        #[cfg(any(feature = "api", feature = "serve"))]
        Ok(Request::Scorm(package)) => return scorm::make(&package, host),
        #[cfg(not(any(feature = "api", feature = "serve")))]
        Ok(Request::Scorm(_)) => {
            host.complain(&text::NO_PAGE);
            return Outcome::Mistaken;
        }
        Ok(Request::Exam(exam)) => return exam.carry_out(host),
        Ok(Request::Picture(picture)) => return picture.carry_out(host),
        Ok(Request::Search(search)) => return search.run(host),
        Ok(Request::Lab(lab)) => return lab.carry_out(host),
        Ok(Request::Serve(port)) => {
            return host.serve(port).unwrap_or_else(|| {
                host.complain(&text::NO_PAGE);
                Outcome::Mistaken
            });
        }
        Err(mistake) => {
            host.complain(&mistake);
            return Outcome::Mistaken;
        }
    }
    Outcome::Passed
}

/// Does each script, and sums up where there are several. The outcome is the worst of theirs.
fn check_all(run: &Run, host: &mut dyn Host) -> Outcome {
    let outcomes: Vec<Outcome> = run.files.iter().map(|file| check::check(file, run, host)).collect();
    if outcomes.len() > 1 {
        let count = |wanted| outcomes.iter().filter(|outcome| **outcome == wanted).count();
        let counts = [Outcome::Passed, Outcome::Failed, Outcome::Mistaken].map(count);
        host.say(&text::summary(outcomes.len(), counts));
    }
    outcomes.into_iter().max().unwrap_or(Outcome::Passed)
}
