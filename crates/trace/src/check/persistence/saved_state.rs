//! Checks that the saved values contain the term, the vote and the entries on which a step depends.
//!
//! The trace does not say which saved value is which, so every [`Layout`] is tried. A step is wrong only if no
//! layout satisfies the whole test, and the step fails under those that fit the saves best. Those must have matched
//! a value that a server demonstrably held.

use super::dependent_steps::{Requirement, Requirements};
use super::disks::{Disk, Disks, Version};
use super::layouts::{Layout, Value};
use crate::facts::Facts;
use crate::model::{Check, Coverage, DependentStep, EventKind, Fault, SavedState, SkipReason};
use raftglass_raft::{Body, Index, ServerId, Term};

/// Maximum number of saves that are searched for one step.
const MAX_SAVES_SEARCHED: usize = 64;
/// Maximum number of layouts that are tried for one part of the state.
const MAX_LAYOUTS: usize = 128;

/// Finds the steps that depend on unsaved state. Returns each fault with its event index.
pub(crate) fn check(facts: &Facts<'_>, disks: &Disks<'_>, coverage: &mut Coverage) -> Vec<(usize, Fault)> {
    let saved = &facts.test.saved;
    let states = || saved.iter().filter_map(|(_, state)| state.as_ref());
    let most = |count: &dyn Fn(&SavedState) -> usize| states().map(count).max().unwrap_or(0);
    let (numbers, lists) = (most(&|state| state.numbers.len()), most(&|state| state.lists.len()));
    if numbers == 0 {
        let reason = match states().count() {
            _ if saved.iter().all(|(event, state)| {
                state.is_some() && matches!(facts.test.events[*event].what, EventKind::Start(_))
            }) =>
            {
                SkipReason::NoSavedState
            }
            readable if readable < saved.len() => SkipReason::UnreadableState,
            _ => SkipReason::UnknownLayout,
        };
        coverage.limit(Check::Persistence, reason, None);
        return Vec::new();
    }
    let required = Requirements::of(facts, disks);
    let mut checker =
        Checker { facts, disks, coverage, has_other_lists: lists > 1, terms: Vec::new(), faults: Vec::new() };

    let terms = checker.check_part(&required.terms, &Vec::from_iter((0..numbers).map(Layout::Term)), None);
    let mut layouts = Vec::new();
    for term in (0..numbers).filter(|term| terms.contains(&Layout::Term(*term))) {
        for vote in (0..numbers).filter(|vote| *vote != term) {
            layouts.extend([0, 1].map(|offset| Layout::Vote { term, vote, offset }));
            layouts.extend([false, true].map(|is_term| Layout::HasVoted { term, vote, is_term }));
        }
    }
    // Servers with names get their IDs from the top, and cannot be found among numbers.
    let has_names = ServerId::new(ServerId::MAX).is_some_and(|server| facts.members.contains(server));
    checker.check_part(&required.votes, if has_names { &[] } else { &layouts }, None);

    checker.terms = terms;
    let skips_dummy = !counts_dummy_entry(facts);
    let mut layouts = Vec::from_iter((lists > 1).then_some(Layout::SplitLog));
    for list in 0..lists {
        let fields = most(&|state| state.lists.get(list).map_or(0, |list| list.last.len())).max(1);
        layouts.extend((0..fields).map(|field| Layout::Log { list, field, skips_dummy }));
    }
    let may_be_compacted = facts.sends_snapshots || !facts.test.rules_out_snapshots;
    let excuse = (may_be_compacted.then_some(SkipReason::Snapshot))
        .or((!facts.starts_fresh).then_some(SkipReason::NoStart));
    checker.check_part(&required.entries, &layouts, excuse);

    // The first fault of an event is kept, and an entry or a vote says more than the term.
    checker.faults.reverse();
    checker.faults
}

/// Returns whether the indexes of requests count an entry of term 0.
fn counts_dummy_entry(facts: &Facts<'_>) -> bool {
    facts.test.messages().any(|(.., message)| match &message.body {
        Body::AppendEntries { prev_log, entries, .. } => {
            (prev_log.index, prev_log.term) == (Index(1), Term::ZERO)
                || entries.first().is_some_and(|entry| entry.term == Term::ZERO)
        }
        _ => false,
    })
}

/// The result of looking for a required value on a disk.
#[derive(Clone, Copy)]
enum Lookup<'a> {
    Saved,
    /// The value is missing, and this is the latest version of the disk.
    Missing(&'a Version<'a>),
    Unknown(SkipReason),
}

struct Checker<'a> {
    facts: &'a Facts<'a>,
    disks: &'a Disks<'a>,
    coverage: &'a mut Coverage,
    /// Whether the state has a list beside the log, which may hold any value.
    has_other_lists: bool,
    /// The layouts of the term, once they are known.
    terms: Vec<Layout>,
    faults: Vec<(usize, Fault)>,
}

impl<'a> Checker<'a> {
    /// Checks the term, the vote or the log, and returns the `layouts` that fit best. `excuse` is a reason why a
    /// missing value proves nothing.
    fn check_part(
        &mut self,
        required: &[Requirement],
        layouts: &[Layout],
        excuse: Option<SkipReason>,
    ) -> Vec<Layout> {
        let layouts = if layouts.len() > MAX_LAYOUTS { &[] } else { layouts };
        let mut values: Vec<(ServerId, Value)> = required.iter().map(|it| (it.server, it.value)).collect();
        // An entry of unknown term matches no save exactly.
        values.retain(|(_, (term, _))| *term > 0);
        values.sort_unstable();
        values.dedup();
        let fits: Vec<(bool, usize)> = layouts.iter().map(|layout| self.fit(*layout, &values)).collect();
        let best_fit @ (has_no_vote, matches) = fits.iter().copied().max().unwrap_or_default();
        let best: Vec<Layout> = layouts
            .iter()
            .zip(&fits)
            .filter(|(_, fit)| **fit == best_fit)
            .map(|(layout, _)| *layout)
            .collect();
        let holds = |layout: &Layout| {
            !required.iter().any(|it| matches!(self.lookup(*layout, it), Lookup::Missing(_)))
        };
        let mut holding: Vec<Layout> = layouts.iter().copied().filter(holds).collect();
        let fits_most = matches * 2 > values.len();
        // A server that votes only when its term rises need not save a vote at all.
        let may_lack_vote = best.iter().any(|layout| {
            matches!(layout, Layout::Vote { .. }) && !has_no_vote && (!fits_most || self.is_constant(*layout))
        });
        let is_confirmed = matches > 0 || best.iter().any(|layout| self.shows_empty_log(*layout));
        let is_ambiguous =
            !is_confirmed || !holding.is_empty() || may_lack_vote || self.has_other_lists && !fits_most;
        let excuse = excuse.or(is_ambiguous.then_some(SkipReason::UnknownLayout));
        holding.retain(|layout| best.contains(layout));
        let is_identified = !holding.is_empty() || excuse.is_none();
        let best = if holding.is_empty() { best } else { holding };
        for requirement in required {
            let lookups = best.iter().map(|layout| self.lookup(*layout, requirement));
            let reason = match (lookups.reduce(Lookup::and), excuse) {
                (Some(Lookup::Saved), _) if matches > 0 => continue,
                (Some(Lookup::Missing(version)), None)
                    if !best.iter().any(|layout| self.may_hide_entry(*layout, requirement, fits_most)) =>
                {
                    self.faults.push((requirement.event_index, fault(requirement, version)));
                    continue;
                }
                (Some(Lookup::Unknown(reason)), _) | (Some(_), Some(reason)) => reason,
                _ => SkipReason::UnknownLayout,
            };
            let line = self.facts.test.events[requirement.event_index].line;
            self.coverage.limit(Check::Persistence, reason, Some(line));
        }
        if is_identified { best } else { Vec::new() }
    }

    /// Returns how well `layout` fits: whether it is a vote that is sometimes -1, and how many of the sorted
    /// `values` it finds exactly. The former keeps a constant 0 from passing for the votes for server 0.
    fn fit(&self, layout: Layout, values: &[(ServerId, Value)]) -> (bool, usize) {
        let (mut has_no_vote, mut found) = (false, vec![false; values.len()]);
        for disk in &self.disks.all {
            for value in disk.versions.iter().filter_map(|version| layout.read(version.state.ok()?)) {
                has_no_vote |= matches!(layout, Layout::Vote { offset: 0, .. }) && value.1 == -1;
                if let Ok(position) = values.binary_search(&(disk.server, value)) {
                    found[position] = true;
                }
            }
        }
        let matches = found.into_iter().filter(|found| *found).count();
        (has_no_vote && matches > 0, matches)
    }

    /// Returns whether `layout` is a log that is empty in some save, as every log is at first.
    fn shows_empty_log(&self, layout: Layout) -> bool {
        let mut states = self.facts.test.saved.iter().filter_map(|(_, state)| state.as_ref());
        matches!(layout, Layout::Log { .. })
            && states.any(|state| layout.read(state).is_some_and(|(_, index)| index == 0))
    }

    /// Returns whether a saved log is long enough for a required entry, and the term of its last element proves
    /// nothing: that field does not match most entries (`fits_most`), or the element may be beyond the log's end.
    fn may_hide_entry(&self, layout: Layout, requirement: &Requirement, fits_most: bool) -> bool {
        let Requirement { server, value, since, until, step, .. } = *requirement;
        // A commit may rely on the disks of other servers.
        let is_commit = matches!(step, DependentStep::Commit(_) | DependentStep::Apply(_));
        let disks = self.disks.all.iter().filter(|disk| is_commit || disk.server == server);
        let versions = disks.flat_map(|disk| {
            let until_then =
                &disk.versions[..disk.versions.partition_point(|version| version.event.time <= until)];
            let before = until_then.partition_point(|version| version.event.time < since);
            until_then[before.saturating_sub(1)..].iter().rev().take(MAX_SAVES_SEARCHED)
        });
        matches!(layout, Layout::Log { .. })
            && versions.filter_map(|version| version.state.ok()).any(|state| {
                let is_long_enough = layout.read(state).is_some_and(|(_, index)| index >= value.1);
                !layout.covers(state, value)
                    && (is_long_enough && !fits_most
                        || layout.may_have_spare_elements(state, value, &self.terms))
            })
    }

    /// Returns whether `layout` finds the same vote in every state.
    fn is_constant(&self, layout: Layout) -> bool {
        let states = self.facts.test.saved.iter().filter_map(|(_, state)| state.as_ref());
        let votes = states.filter_map(|state| layout.read(state)).map(|(_, vote)| vote);
        votes.clone().min() == votes.max()
    }

    fn lookup(&self, layout: Layout, requirement: &Requirement) -> Lookup<'a> {
        let on_disk = |disk| self.lookup_on(disk, layout, requirement);
        let own = self.disks.of(requirement.server).map_or(Lookup::Unknown(SkipReason::NoStart), on_disk);
        if !matches!(
            (own, requirement.step),
            (Lookup::Missing(_), DependentStep::Commit(_) | DependentStep::Apply(_))
        ) {
            return own;
        }
        // A leader may commit an entry that a majority has saved without it.
        let (mut saved, mut possible, mut unknown) = (0, 0, own);
        for lookup in self.disks.all.iter().map(on_disk) {
            match lookup {
                Lookup::Saved => saved += 1,
                Lookup::Unknown(_) => (possible, unknown) = (possible + 1, lookup),
                Lookup::Missing(_) => {}
            }
        }
        match self.facts.members.majority() {
            majority if saved >= majority => Lookup::Saved,
            majority if saved + possible >= majority => unknown,
            _ => own,
        }
    }

    /// Searches the versions that `disk` had in the time of `requirement`, latest first.
    fn lookup_on(&self, disk: &'a Disk<'a>, layout: Layout, requirement: &Requirement) -> Lookup<'a> {
        let Requirement { value, since, until, step, .. } = *requirement;
        let versions = &disk.versions[..disk.versions.partition_point(|version| version.event.time <= until)];
        let Some(latest) = versions.last() else { return Lookup::Unknown(SkipReason::NoStart) };
        for version in versions.iter().rev().take(MAX_SAVES_SEARCHED) {
            let state = match version.state {
                Ok(state) if layout.covers(state, value) => return Lookup::Saved,
                Ok(state) => state,
                Err(reason) => return Lookup::Unknown(reason),
            };
            // A request may leave late, after the candidate has lost and cleared its vote.
            let may_be_cleared = step == DependentStep::VoteRequest
                && layout.read(state).is_some_and(|(term, _)| term == value.0);
            if version.event.time < since && !may_be_cleared {
                return match self.disks.has_torn_line(version.event.time, until) {
                    true => Lookup::Unknown(SkipReason::TornLine),
                    false => Lookup::Missing(latest),
                };
            }
        }
        Lookup::Unknown(SkipReason::UncertainState)
    }
}

impl Lookup<'_> {
    /// Combines the results under two layouts that fit equally well.
    fn and(self, other: Self) -> Self {
        match (self, other) {
            (Lookup::Saved, Lookup::Saved)
            | (Lookup::Missing(_), Lookup::Missing(_))
            | (Lookup::Unknown(_), _) => self,
            _ => Lookup::Unknown(SkipReason::UnknownLayout),
        }
    }
}

fn fault(&Requirement { server, term, step, since, .. }: &Requirement, latest: &Version<'_>) -> Fault {
    let is_reply =
        matches!(step, DependentStep::Reply(_) | DependentStep::Vote(_) | DependentStep::Accept(_));
    let is_in_handler =
        is_reply && latest.event.time >= since && latest.event.what == EventKind::Save(server);
    Fault::UnsavedState { server, term, step, disk_line: latest.event.line, is_in_handler }
}
