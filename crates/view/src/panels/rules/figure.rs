//! The state of the *Write Figure 2* exercise: the wording chosen for each rule, and the choice that causes a
//! failure.

use raftglass_script::script::Script;
use raftglass_sim::Setup;
use raftglass_text::panels::rules::RULES;
use raftglass_text::panels::safety::rules_off;

/// Figure 2 of the Raft paper as the user has filled it in, by choosing a line (a correct or a wrong wording)
/// for each rule. Rules are indexed as in [`RULES`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Figure {
    /// The wording chosen for each rule, indexed as in [`Rule::line`](raftglass_text::panels::rules::Rule::line),
    /// where 0 is the paper's; `None` if the rule is unfilled.
    lines: [Option<usize>; RULES.len()],
    /// Index of the rule whose chosen wording causes the failure that the last search found.
    cause: Option<usize>,
    /// Whether all wordings are the paper's, and a search has found no violation since the last change.
    verified: bool,
}

/// The reason why a chosen line is marked in the *Rules* panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineMark {
    /// The line is not the paper's, and the open cluster follows it.
    ChangedAndUsed,
    /// The line is not the paper's, and the open cluster does not follow it.
    Changed,
    /// The line is the paper's, but the open cluster follows another.
    Unused,
}

impl Figure {
    pub const EMPTY: Figure = Figure { lines: [None; RULES.len()], cause: None, verified: false };
    pub const PAPER: Figure = Figure { lines: [Some(0); RULES.len()], cause: None, verified: false };

    /// Returns the figure that corresponds to the rule settings in `setup`.
    #[must_use]
    pub fn of(setup: &Setup) -> Figure {
        let mut figure = Figure::PAPER;
        for setting in rules_off(setup) {
            let (name, value) = setting.split_once('=').unwrap_or((&setting, ""));
            let mut rules = RULES.iter().zip(&mut figure.lines);
            if let Some((rule, line)) = rules.find(|(rule, _)| rule.setting == name) {
                *line = rule.wrong.iter().position(|wrong| wrong.value == value).map(|wrong| wrong + 1);
            }
        }
        figure
    }

    /// Returns whether every rule in `setup` follows either the wording chosen in this figure or the paper.
    #[must_use]
    pub fn fits(&self, setup: &Setup) -> bool {
        let wrong = self.settings();
        rules_off(setup).iter().all(|setting| wrong.contains(setting))
    }

    #[must_use]
    pub fn line(&self, index: usize) -> Option<usize> {
        self.lines.get(index).copied().flatten()
    }

    /// Compares the line of the rule at `index` with the paper, and with the `running` figure of the open cluster.
    #[must_use]
    pub fn mark(&self, index: usize, running: &Figure) -> Option<LineMark> {
        let line = self.line(index)?;
        match (line == 0, running.line(index) == Some(line)) {
            (true, true) => None,
            (true, false) => Some(LineMark::Unused),
            (false, true) => Some(LineMark::ChangedAndUsed),
            (false, false) => Some(LineMark::Changed),
        }
    }

    pub fn choose(&mut self, index: usize, choice: usize) {
        if let Some(line) = self.lines.get_mut(index) {
            *line = Some(choice);
            self.cause = None;
            self.verified = false;
        }
    }

    /// Returns the first unfilled rule after `index`, wrapping around, or `None` if all are filled.
    #[must_use]
    pub fn gap_after(&self, index: usize) -> Option<usize> {
        (index + 1..RULES.len()).chain(0..RULES.len()).find(|index| self.line(*index).is_none())
    }

    /// Returns the number of unfilled rules.
    #[must_use]
    pub fn gaps(&self) -> usize {
        self.lines.iter().filter(|line| line.is_none()).count()
    }

    /// Returns the script settings, such as `up-to-date=length-only`, that make servers follow the chosen
    /// wordings. Unfilled rules follow the paper.
    #[must_use]
    pub fn settings(&self) -> Vec<String> {
        (0..RULES.len()).filter_map(|index| self.setting(index)).collect()
    }

    /// Returns a setup with the chosen wordings and `others`, which are script settings such as `servers=3`. Returns
    /// `None` if those do not parse.
    #[must_use]
    pub fn setup(&self, others: &str) -> Option<Setup> {
        Some(Script::parse(&format!("raftglass {others} {}", self.settings().join(" "))).ok()?.setup())
    }

    /// Returns the script setting of the rule at `index`, if its wording is wrong.
    #[must_use]
    pub fn setting(&self, index: usize) -> Option<String> {
        stored_word(index, self.line(index).filter(|line| *line > 0)?)
    }

    /// Records the wording that causes a failure. `found` is the setup of the failing run. If that has several
    /// wrong wordings, none is recorded, because some may only shift the run's timing.
    pub fn broken_by(&mut self, found: &Setup) {
        let needed = Figure::of(found);
        let mut wrong = (0..RULES.len()).filter(|index| needed.line(*index) != Some(0));
        self.cause = wrong.next().filter(|_| wrong.next().is_none());
    }

    /// Returns the rule whose wording causes the failure found.
    #[must_use]
    pub fn first_cause(&self) -> Option<usize> {
        self.cause
    }

    /// Records that a search has found no violation. This verifies the figure only if all wordings are the
    /// paper's, because a search can miss a violation.
    pub fn passed_search(&mut self) {
        self.verified = self.lines == Figure::PAPER.lines;
    }

    /// Returns whether all wordings are the paper's, and a search has confirmed them.
    #[must_use]
    pub fn is_verified(&self) -> bool {
        self.verified
    }

    /// Formats the figure for storage: `SETTING=VALUE` for each filled rule, with the value `paper` for the
    /// paper's wording and a trailing `!` for the cause of the failure, then `verified` if it is.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        for index in 0..RULES.len() {
            if let Some(word) = self.line(index).and_then(|line| stored_word(index, line)) {
                text += &word;
                text += if self.cause == Some(index) { "! " } else { " " };
            }
        }
        text + if self.verified { VERIFIED } else { "" }
    }

    /// Parses the result of [`to_text`](Figure::to_text). Ignores unknown words, whose rules stay unfilled.
    #[must_use]
    pub fn read(text: &str) -> Figure {
        let mut figure = Figure::EMPTY;
        // Earlier releases marked several lines, of which some were no cause.
        let has_one_cause = text.matches('!').count() == 1;
        for word in text.split(' ') {
            let name = word.trim_end_matches('!');
            for (index, rule) in RULES.iter().enumerate() {
                let is_named = |line: &usize| stored_word(index, *line).as_deref() == Some(name);
                if let Some(line) = (0..=rule.wrong.len()).find(is_named) {
                    figure.lines[index] = Some(line);
                    if has_one_cause && name != word && line > 0 {
                        figure.cause = Some(index);
                    }
                }
            }
            if word == VERIFIED {
                figure.passed_search();
            }
        }
        figure
    }
}

/// The last word of a stored figure that is verified.
const VERIFIED: &str = "verified";

/// Returns the stored form of a rule's wording, or `None` if there is no such wording.
fn stored_word(index: usize, line: usize) -> Option<String> {
    let rule = RULES.get(index)?;
    let value = if line == 0 { "paper" } else { rule.wrong.get(line - 1)?.value };
    Some(format!("{}={value}", rule.setting))
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;

    fn cluster(settings: &[String]) -> Setup {
        Script::parse(&format!("raftglass {}", settings.join(" "))).expect("settings").setup()
    }

    #[test]
    fn lines_round_trip_through_settings() {
        assert_eq!(Figure::PAPER.settings(), [""; 0]);
        for (index, rule) in RULES.iter().enumerate() {
            for choice in 1..=rule.wrong.len() {
                let mut figure = Figure::PAPER;
                figure.choose(index, choice);
                let setup = cluster(&figure.settings());
                assert!(setup.rules.modified(), "{}", rule.line(choice));
                assert_eq!(Figure::of(&setup), figure);
            }
            assert_eq!(rule.wrong.last().map(|wrong| wrong.value), Some(rule.off), "{}", rule.setting);
        }
    }

    #[test]
    fn gaps_are_filled_in_order_and_default_to_the_paper() {
        let mut figure = Figure::EMPTY;
        assert_eq!((figure.gaps(), figure.settings().len()), (13, 0));
        figure.choose(12, 1);
        assert_eq!((figure.gaps(), figure.gap_after(12)), (12, Some(0)));
        (0..12).for_each(|index| figure.choose(index, 0));
        assert_eq!((figure.gaps(), figure.gap_after(3)), (0, None));
        assert_eq!(figure.gap_after(RULES.len()), None);
        assert_eq!(figure.settings(), ["commit-only-current-term=off"]);
    }

    #[test]
    fn stored_figure_keeps_lines_gaps_and_causes() {
        let mut figure = Figure::EMPTY;
        assert_eq!(Figure::read(&figure.to_text()), figure);
        figure.choose(0, 0);
        figure.choose(6, 1);
        figure.broken_by(&cluster(&figure.settings()));
        assert_eq!(figure.to_text(), "adopt-higher-term=paper up-to-date=length-only! ");
        assert_eq!(Figure::read(&figure.to_text()), figure);
        assert_eq!(Figure::read("up-to-date=newer unknown=off ! = verified"), Figure::EMPTY);
        assert_eq!(Figure::read("rearm-only-as-stated=off! match-index-from-sent=off! ").first_cause(), None);
    }

    #[test]
    fn a_line_is_marked_unless_the_paper_and_the_cluster_have_it() {
        let mut changed = Figure::PAPER;
        changed.choose(6, 1);
        assert_eq!(changed.mark(6, &Figure::PAPER), Some(LineMark::Changed));
        assert_eq!(changed.mark(6, &changed), Some(LineMark::ChangedAndUsed));
        assert_eq!(Figure::PAPER.mark(6, &changed), Some(LineMark::Unused));
        assert_eq!([changed.mark(5, &changed), Figure::EMPTY.mark(6, &changed)], [None, None]);
    }

    #[test]
    fn only_the_papers_lines_are_verified() {
        let mut figure = Figure::PAPER;
        figure.passed_search();
        assert!(Figure::read(&figure.to_text()).is_verified());
        figure.choose(6, 1);
        assert!(!figure.is_verified());
        figure.passed_search();
        assert!(!figure.is_verified());
    }

    #[test]
    fn violation_blames_its_only_line_until_a_choice_changes() {
        let mut figure = Figure::PAPER;
        figure.choose(4, 1);
        figure.choose(6, 1);
        figure.broken_by(&cluster(&["up-to-date=length-only".to_owned()]));
        assert_eq!(figure.first_cause(), Some(6));
        figure.broken_by(&cluster(&figure.settings()));
        assert_eq!(figure.first_cause(), None);
        figure.broken_by(&cluster(&["persist-vote=off".to_owned()]));
        figure.choose(6, 0);
        assert_eq!(figure.first_cause(), None);
    }
}
