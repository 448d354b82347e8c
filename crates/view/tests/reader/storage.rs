//! A reader who deletes, damages and clears keys between their other moves.

use super::cases::{Case, Route};
use super::checks::{Reader, Verdict, check};
use super::moves::{Edit, Move};
use raftglass_node::store::{KeyValues, Storage};
use raftglass_run::{MemoryOnlyReason, Persistence, RunId, Saved, Unreadable, read_cells};

/// Frames that are played after the last reload, to see that the run goes on.
const LAST_FRAMES: usize = 5;

struct Experimenter {
    reader: Reader,
    /// The headers and blocks of records that the page cannot restore: damaged ones, and those deleted while it was
    /// closed.
    broken: Vec<String>,
}

pub fn experiment(case: &Case, moves: &[Move]) -> Verdict {
    let mut experimenter = Experimenter { reader: Reader::new(case), broken: Vec::new() };
    for next in moves.iter().chain(&[Move::Reload, Move::Frames(LAST_FRAMES)]) {
        experimenter.make(*next)?;
    }
    Ok(())
}

impl Experimenter {
    fn make(&mut self, next: Move) -> Verdict {
        let tab = &mut self.reader.tab;
        let run = tab.session.run().cloned();
        match next {
            // The page notices nothing before the next move.
            Move::Storage(edit, number) => {
                run.iter().for_each(|run| self.edit(run, edit, number, edit == Edit::Damage));
                return Ok(());
            }
            Move::Revisit(edit, number) => {
                tab.close();
                run.iter().for_each(|run| self.edit(run, edit, number, true));
                self.reader.tab.reload();
            }
            Move::SaveAgain => {
                tab.refresh();
                if tab.session.persistence() == Persistence::Memory(MemoryOnlyReason::Erased) {
                    tab.navigate(|travel, session| {
                        travel.to_head(session);
                        session.resume_saving();
                    });
                    check(tab.session.persistence() == Persistence::Saved, "*Save again* does not save")?;
                }
            }
            Move::Reload => {
                tab.close();
                let is_cleared = tab.browser.storage.keys().is_empty();
                tab.reload();
                let has_script = tab.learning.script().is_some() || tab.learning.challenge().is_some();
                check(
                    !is_cleared || has_script || tab.case.route == Route::Free,
                    "the script does not start",
                )?;
            }
            // A lost disk or a lost position changes a task, so its other checks do not apply.
            _ => {
                self.reader.make_unchecked(next);
                self.reader.tab.refresh();
            }
        }
        for (run, why, storage) in std::mem::take(&mut self.reader.tab.unreadable) {
            check(self.has_broken(&run), "the page has stored a run that it cannot open")?;
            check(is_true(&why, &run, &storage), "the cause is not true")?;
            self.broken.retain(|key| !key.starts_with(&run.note_key("")));
        }
        self.check_saved()
    }

    fn edit(&mut self, run: &RunId, edit: Edit, number: usize, is_lasting: bool) {
        let mut storage = self.reader.tab.browser.storage.clone();
        let mut keys = storage.keys();
        if edit != Edit::Clear {
            keys.retain(|key| key.starts_with(&run.note_key("")));
            let Some(chosen) = keys.get(number % keys.len().max(1)).cloned() else { return };
            let folder = chosen.rsplit_once('/').unwrap().0;
            keys.retain(|key| *key == chosen || edit == Edit::DeleteFolder && key.starts_with(folder));
        }
        for key in keys {
            if edit == Edit::Damage {
                let mut text: Vec<char> = storage.get(&key).unwrap().chars().collect();
                text.insert(number * text.len() / 100, '~');
                storage.set(&key, &String::from_iter(text).into()).unwrap();
            } else {
                storage.remove(&key).unwrap();
            }
            if is_lasting && (key.ends_with("/header") || key.contains("/record/")) {
                self.broken.push(key.to_string());
            }
        }
    }

    fn has_broken(&self, run: &RunId) -> bool {
        self.broken.iter().any(|key| key.starts_with(&run.note_key("")))
    }

    /// Checks that a run which counts as saved has its record, and a key for each of its disks' keys.
    fn check_saved(&self) -> Verdict {
        let tab = &self.reader.tab;
        let Some(run) = tab.session.run().filter(|run| !self.has_broken(run)) else { return Ok(()) };
        check(matches!(Saved::read(&tab.browser.storage, run), Ok(Some(_))), "a saved run cannot be read")?;
        let stored = read_cells(&tab.browser.storage, run);
        let is_stored = tab.world().servers().all(|server| {
            server.disk().cells().iter().all(|(key, _)| stored.contains_key(&(server.id(), key.to_owned())))
        });
        check(is_stored || tab.session.is_past(), "a server has a disk that the storage lacks")
    }
}

fn is_true(why: &Unreadable, run: &RunId, storage: &KeyValues) -> bool {
    let is_damaged = |key: String| storage.get(&key).is_some_and(|text| text.contains('~'));
    let blocks = || (1..).map_while(|block| storage.get(&run.record_key(block)));
    match why {
        Unreadable::NoHeader => storage.get(&run.header_key()).is_none(),
        Unreadable::Header(_) => is_damaged(run.header_key()),
        Unreadable::Record { block, .. } => is_damaged(run.record_key(*block)),
        Unreadable::RecordShort { found, .. } => {
            blocks().map(|text| text.lines().count()).sum::<usize>() == *found
        }
        Unreadable::Impossible(_) => blocks().any(|text| text.contains('~')),
        Unreadable::TooLong { .. } => false,
    }
}
