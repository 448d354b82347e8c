//! Samples the lines of a trace for field and clock inference, and assigns each call to a test.

use super::line_fields::check_fields;
use super::reader::is_candidate;
use crate::file_formats::json::Json;
use crate::file_formats::json_scan::scan_objects;
use crate::infer_rpcs::line_kind::LineKind;
use crate::infer_rpcs::survey::Survey;
use crate::infer_rpcs::time_units::Timestamps;
use crate::split::runs::RunFilter;
use std::collections::BTreeMap;

/// The places, besides `test` and `end` events, across which calls are not compared.
pub(super) enum Boundaries {
    /// The sorted line numbers at which a test begins.
    Lines(Vec<usize>),
    /// Each change from one RPC to another, since any election may begin a test.
    Anywhere,
}

pub(super) struct Sampler {
    pub(super) survey: Survey,
    pub(super) times: Timestamps,
    runs: RunFilter,
    boundaries: Boundaries,
    /// The line number at which the current test of each run began.
    tests: BTreeMap<usize, usize>,
    /// Name of the previous call's RPC.
    last_rpc: String,
}

impl Sampler {
    pub(super) fn new(runs: RunFilter, boundaries: Boundaries) -> Sampler {
        let (survey, times) = (Survey::default(), Timestamps::default());
        Sampler { survey, times, runs, boundaries, tests: BTreeMap::new(), last_rpc: String::new() }
    }

    /// Adds the objects in `line`, which has this `number`.
    pub(super) fn add_line(&mut self, line: &str, number: usize) {
        scan_objects(line, "t", is_candidate, |object| self.add_object(object, number));
    }

    fn add_object(&mut self, object: &Json<'_>, line: usize) {
        let kind = LineKind::of(object);
        if !kind.is_trace_line() {
            return;
        }
        let Some(run) = self.runs.number_of(object).filter(|_| check_fields(object, kind).is_ok()) else {
            return;
        };
        self.times.add(object);
        let begins_test = matches!(kind, LineKind::Event("test" | "end")) || self.is_boundary(object, line);
        let test = self.tests.entry(run).or_insert(line);
        if begins_test {
            *test = line;
        }
        if kind == LineKind::Call {
            self.survey.add_call(object, *test);
        }
    }

    fn is_boundary(&mut self, object: &Json<'_>, line: usize) -> bool {
        if let Boundaries::Lines(starts) = &self.boundaries {
            return starts.binary_search(&line).is_ok();
        }
        let Some(rpc) = object.get("rpc").and_then(Json::as_str) else { return false };
        let has_changed = rpc != self.last_rpc;
        rpc.clone_into(&mut self.last_rpc);
        has_changed
    }
}
