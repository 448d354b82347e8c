//! Starts processes ahead of need, so that an idle processor loads a program while a test runs.

use super::parallel::lock;
use std::collections::VecDeque;
use std::ffi::OsString;
use std::sync::Mutex;

/// Maximum number of spare processes. Each holds three open files, and with Java some 40 MB.
const MAX_SPARES: usize = 3;

/// Processes that have had no event, oldest first, each with its command.
pub(super) struct Spares<P>(Mutex<VecDeque<(Vec<OsString>, P)>>);

impl<P> Spares<P> {
    pub(super) const fn new() -> Spares<P> {
        Spares(Mutex::new(VecDeque::new()))
    }

    /// Removes and returns the oldest spare process of `command`.
    pub(super) fn take(&self, command: &[OsString]) -> Option<P> {
        let mut spares = lock(&self.0);
        let position = spares.iter().position(|(other, _)| other == command)?;
        spares.remove(position).map(|(_, process)| process)
    }

    /// Drops all spare processes.
    pub(super) fn clear(&self) {
        lock(&self.0).clear();
    }

    /// Adds processes of `command` until there are enough, or `start` fails.
    pub(super) fn refill(&self, command: &[OsString], start: impl FnMut() -> Option<P>) {
        let mut spares = lock(&self.0);
        let missing = MAX_SPARES.saturating_sub(spares.len());
        spares.extend(std::iter::from_fn(start).take(missing).map(|process| (command.to_vec(), process)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_spare_is_used_once_and_only_for_its_command() {
        let (spares, command, mut ids) = (Spares::new(), [OsString::from("raft")], 1..);
        spares.refill(&command, || ids.next());
        assert_eq!((spares.take(&["other".into()]), spares.take(&command)), (None, Some(1)));
        spares.refill(&command, || ids.next());
        assert_eq!(std::iter::from_fn(|| spares.take(&command)).collect::<Vec<_>>(), [2, 3, 4]);
    }
}
