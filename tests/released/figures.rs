//! The playable figures of releases 0.7.0 to 0.9.0, with the runs of their solutions and the result codes of readers.

use raftglass::practice::student_result::check;
use raftglass::script::{Script, run};
use std::fs;
use std::path::Path;

fn load(path: &str) -> Script {
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap();
    Script::parse(&text).unwrap()
}

/// `run` also fails if a solution misses a goal.
#[test]
fn solutions_keep_their_digests() {
    let lines = include_str!("figures/digests.tsv").lines();
    assert_eq!(lines.clone().count(), 28);
    for line in lines {
        let (path, digest) = line.split_once('\t').unwrap();
        assert_eq!(run(&load(path)).unwrap().digest().to_string(), digest, "{path}");
    }
}

#[test]
fn result_codes_keep_their_scores() {
    let lines = include_str!("figures/results.tsv").lines();
    assert_eq!(lines.clone().count(), 46);
    for line in lines {
        let [path, score, code] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        assert_eq!(format!("{:?}", check(&load(path), code).unwrap()), score, "{line}");
    }
}
