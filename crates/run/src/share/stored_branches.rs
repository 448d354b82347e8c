//! The text in which the branches of a run are stored: the file format, after one `number` directive for each
//! branch. Release 0.3.0 and earlier ones neither write nor read these directives.
//!
//! ```text
//! //: number 2 parent 1 @500000 #121
//! //: number 1
//! //: run 1
//! …
//! ```
//!
//! Unlike a file, the text is parsed branch by branch, so that damage to one branch leaves the others readable.

use super::directives::{DIRECTIVE_PREFIX, Directive, INACTIVE_BRANCH_PREFIX, parse_place};
use super::limits::MAX_BRANCHES;
use super::serialize::{VERSION, to_file};
use super::shared_run::SharedRun;
use raftglass_script::script;
use raftglass_sim::{Actions, Place, Setup};

const NUMBER_PREFIX: &str = "//: number ";

/// The position of a branch in the tree of branches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Lineage {
    pub number: u32,
    /// Number of the parent branch, and the position of the fork.
    pub parent: Option<(u32, Place)>,
}

/// A branch as read from storage, not yet validated by replay.
#[derive(Debug, Default)]
pub(crate) struct StoredBranch {
    pub name: String,
    /// `None` if the text has no valid numbers.
    pub lineage: Option<Lineage>,
    /// The actions up to the first damaged line.
    pub actions: Actions,
    end: Option<Place>,
    damaged: bool,
}

/// The parsed text of a run's branches.
#[derive(Debug)]
pub(crate) struct StoredBranches {
    pub setup: Setup,
    /// The branches, beginning with the one that was active.
    pub branches: Vec<StoredBranch>,
    /// Whether some branches are missing from the text, or exceed [`MAX_BRANCHES`].
    pub truncated: bool,
}

impl StoredBranch {
    /// Returns the position at which the branch ends, or `None` if its text is damaged.
    pub fn end(&self) -> Option<Place> {
        self.end.filter(|_| !self.damaged)
    }

    /// Parses a line that follows the branch's first one.
    fn parse_line(&mut self, line: &str, directive: Option<Directive>) {
        match directive {
            Some(Directive::Branch { leaves: None, name }) => self.name = name,
            Some(Directive::Ends { place, .. }) => self.end = Some(place),
            _ => match script::parse_stored_line(line.strip_prefix(INACTIVE_BRANCH_PREFIX).unwrap_or(line)) {
                Ok(placed) if !self.damaged => self.actions.push(placed),
                _ => self.damaged = true,
            },
        }
    }
}

impl StoredBranches {
    /// Serializes `run`, whose branches have the given lineages. Returns `None` if the result would be too
    /// large to load.
    pub fn print(run: &SharedRun, lineages: impl Iterator<Item = Lineage>) -> Option<String> {
        let line = |Lineage { number, parent }| match parent {
            Some((parent, fork)) => format!("{NUMBER_PREFIX}{number} parent {parent} {fork}\n"),
            None => format!("{NUMBER_PREFIX}{number}\n"),
        };
        let file = to_file(run);
        (!run.is_too_large(&file)).then(|| lineages.map(line).collect::<String>() + &file)
    }

    /// Parses the text. Returns `None` if it has no valid setup, or is in the format of a later version.
    pub fn parse(text: &str) -> Option<StoredBranches> {
        let mut lines = text.lines().filter(|line| !line.is_empty());
        let mut lineages = Vec::new();
        let setup = loop {
            let line = lines.next()?;
            if let Some(lineage) = line.strip_prefix(NUMBER_PREFIX) {
                lineages.push(parse_lineage(lineage));
            } else if matches!(parse_directive(line), Some(Directive::Run { version }) if version > VERSION) {
                return None;
            } else if !line.starts_with("//") {
                break script::parse_stored_setup(line).ok()?;
            }
        };
        let mut branches = parse_branches(lines);
        let truncated = branches.len() > MAX_BRANCHES || branches.len() < lineages.len();
        branches.truncate(MAX_BRANCHES);
        lineages.truncate(MAX_BRANCHES);
        if lineages.len() >= branches.len() && are_distinct(&lineages) {
            branches.iter_mut().zip(lineages).for_each(|(branch, lineage)| branch.lineage = lineage);
        }
        Some(StoredBranches { setup, branches, truncated })
    }
}

/// Parses the lines that follow the setup. Stops at the first branch beyond [`MAX_BRANCHES`].
fn parse_branches<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<StoredBranch> {
    let mut branches = vec![StoredBranch::default()];
    for line in lines {
        match parse_directive(line) {
            _ if branches.len() > MAX_BRANCHES => break,
            Some(Directive::Unknown | Directive::Checks(_)) => {}
            Some(Directive::Branch { leaves: Some((other, after)), name }) => {
                let other = other.checked_sub(1).and_then(|other| branches.get(other));
                let other = other.filter(|other| after <= other.actions.len());
                let actions = other.map(|other| other.actions.first(after)).unwrap_or_default();
                branches.push(StoredBranch { name, actions, damaged: other.is_none(), ..Default::default() });
            }
            directive => {
                if branches.last().is_some_and(|last| last.end.is_some()) {
                    // The first line of the next branch is damaged.
                    branches.push(StoredBranch { damaged: true, ..StoredBranch::default() });
                }
                if let Some(branch) = branches.last_mut() {
                    branch.parse_line(line, directive);
                }
            }
        }
    }
    branches
}

fn parse_directive(line: &str) -> Option<Directive> {
    Directive::parse(line.strip_prefix(DIRECTIVE_PREFIX)?)
}

fn parse_lineage(text: &str) -> Option<Lineage> {
    let words: Vec<&str> = text.split(' ').collect();
    let (number, parent) = match words[..] {
        [number] => (number, None),
        [number, "parent", parent, at, events] => {
            (number, Some((parent.parse().ok()?, parse_place(at, events)?)))
        }
        _ => return None,
    };
    let number = number.parse().ok()?;
    // A parent is older than its children, which rules out cycles.
    Some(Lineage { number, parent: parent.filter(|(parent, _)| *parent < number) })
}

/// Returns whether all lineages are valid and have different numbers.
fn are_distinct(lineages: &[Option<Lineage>]) -> bool {
    let number = |lineage: &Option<Lineage>| lineage.map(|lineage| lineage.number);
    lineages.iter().enumerate().all(|(index, lineage)| {
        lineage.is_some() && lineages.iter().take(index).all(|other| number(other) != number(lineage))
    })
}
