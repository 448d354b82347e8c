//! Prints the result of a Maelstrom run, as text or as JSON.

use super::node_log::NodeLog;
use super::{LOG_FILE, TRACE_FILE};
use crate::cli::error_formatting::escape_control;
use crate::cli::host::Host;
use crate::cli::lab::TestArgs;
use crate::cli::lab::program_errors::stderr_excerpt;
use crate::cli::verdict::print_verdict;
use raftglass_exam::JsonObject;
use raftglass_lab::maelstrom::{NodeFailure, Outcome};
use raftglass_text::Sentence;
use raftglass_text::lab::{self as text, NodeReport};

/// A finished run with one seed.
pub(super) struct Run<'a> {
    pub(super) args: &'a TestArgs,
    pub(super) seed: u64,
    pub(super) outcome: Outcome,
    pub(super) findings: NodeReport,
    pub(super) log: NodeLog,
    /// Whether the trace file holds this run.
    pub(super) is_trace_saved: bool,
    /// Whether the log file holds this run.
    pub(super) is_log_saved: bool,
}

impl Run<'_> {
    pub(super) fn print(&self, host: &mut dyn Host) {
        if self.args.json {
            return host.print(&self.as_json());
        }
        let NodeReport { failure, history_not_judged, trace_not_judged, .. } = &self.findings;
        let status = match (failure, history_not_judged) {
            (Some(_), _) => "failed",
            (None, Some(_)) => "not judged",
            (None, None) => "ok",
        };
        let result = text::node_result(self.seed, &self.outcome, &self.findings);
        print_verdict(None, status, &format!("lin-kv: {result}"), host);
        let mut lines = text::evidence(&self.outcome);
        lines.extend(self.wrong_step());
        lines.extend(self.warnings().map(|warning| text::warning(&warning)));
        let not_judged = history_not_judged.iter().filter(|_| failure.is_some()).chain(trace_not_judged);
        lines.extend(not_judged.map(|why| text::not_judged(why)));
        lines.extend(self.outcome.failure.is_none().then(|| text::command_counts(&self.outcome)));
        print_indented(&lines, host);
        if failure.is_none() {
            return;
        }
        if let Some(NodeFailure::Ended(node) | NodeFailure::NotThere(node) | NodeFailure::Memory(node, _)) =
            self.outcome.failure
        {
            stderr_excerpt(&self.log.text_of(node)).iter().for_each(|line| host.print(line));
        }
        let log = (self.is_log_saved && !self.log.is_empty()).then(|| text::node_log(LOG_FILE));
        print_indented(log.iter().chain([&text::repeat(&self.repeat_command())]), host);
    }

    fn describe(&self, (line, Sentence { sentence, section }): &(usize, Sentence)) -> String {
        let location = if self.is_trace_saved { format!("{TRACE_FILE}:{line}: ") } else { String::new() };
        format!("{location}{sentence} ({section})")
    }

    fn wrong_step(&self) -> Option<String> {
        self.findings.unsafe_step.as_ref().map(|step| text::wrong_step(&self.describe(step)))
    }

    fn warnings(&self) -> impl Iterator<Item = String> {
        let step = self.findings.slow_step.as_ref().map(|step| self.describe(step));
        let NodeReport { empty_line, ignored_reply, malformed_reply, .. } = &self.findings;
        [empty_line.clone(), ignored_reply.clone(), malformed_reply.clone(), step].into_iter().flatten()
    }

    /// Returns the shell command for a run with the same faults and commands.
    fn repeat_command(&self) -> String {
        let nodes = self.args.nodes.map(|count| format!(" --nodes {count}")).unwrap_or_default();
        self.args.repeat_command(&format!("--maelstrom{nodes}"), self.seed)
    }

    fn as_json(&self) -> String {
        let Run { seed, outcome, findings, .. } = self;
        JsonObject::default()
            .with("name", "lin-kv")
            .with("seed", seed)
            .with("answered", outcome.answered.0)
            .with("errors", outcome.errors)
            .with("unanswered", outcome.unanswered)
            .with("failure", &findings.failure)
            .with_list("steps", self.wrong_step())
            .with_list("warnings", self.warnings())
            .with_list("notJudged", findings.history_not_judged.iter().chain(&findings.trace_not_judged))
            .with("trace", self.is_trace_saved.then_some(TRACE_FILE))
            .with("repeat", self.repeat_command())
            .to_string()
    }
}

fn print_indented<'a>(lines: impl IntoIterator<Item = &'a String>, host: &mut dyn Host) {
    lines.into_iter().for_each(|line| host.print(&escape_control(&format!("  {line}"))));
}
