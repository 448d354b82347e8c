//! Whatever has come, made a run in slices.

use super::error::ShareError;
use super::performing::Performing;
use super::reading::FromFile;
use super::reopening::{Agreement, Reopened, ReopenedBranch, Reopening};
use super::view::View;

/// A shared run, or a script from a file, on its way to being open.
#[derive(Debug)]
pub struct Unwrapping(HowRead);

#[derive(Debug)]
enum HowRead {
    Replay(Box<Reopening>),
    Script(Box<Performing>),
}

impl Unwrapping {
    /// Begins.
    ///
    /// # Errors
    /// [`ShareError`], as [`Reopening::new`] and [`Performing::new`].
    pub fn new(what: FromFile) -> Result<Unwrapping, ShareError> {
        Ok(Unwrapping(match what {
            FromFile::Run(run) => HowRead::Replay(Box::new(Reopening::new(*run)?)),
            FromFile::Script(script) => HowRead::Script(Box::new(Performing::new(&script)?)),
        }))
    }

    /// Goes on by at most so many events; the run when it is open.
    ///
    /// # Errors
    /// [`ShareError`], as [`Reopening::advance`] and [`Performing::advance`].
    pub fn advance(self, max_events: u64) -> Result<Result<Reopened, Unwrapping>, ShareError> {
        Ok(match self.0 {
            HowRead::Replay(reopening) => {
                reopening.advance(max_events)?.map_err(|going| Unwrapping(HowRead::Replay(Box::new(going))))
            }
            HowRead::Script(performing) => match performing.advance(max_events)? {
                Ok(world) => {
                    let branch =
                        ReopenedBranch { name: String::new(), world, agreement: Agreement::NotStated };
                    Ok(Reopened { branches: vec![branch], shown: None, view: View::default() })
                }
                Err(going) => Err(Unwrapping(HowRead::Script(Box::new(going)))),
            },
        })
    }

    /// How much has been done, of how much: events, or lines of a script.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        match &self.0 {
            HowRead::Replay(reopening) => reopening.progress(),
            HowRead::Script(performing) => performing.progress(),
        }
    }
}
