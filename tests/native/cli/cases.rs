//! Runs the cases of `cases.json`, which the native CLI and the npm package share.

use super::harness::{CliOutput, TestDir};
use serde::Deserialize;
use std::collections::BTreeMap;

/// A command line with its input files, and the expected output and exit status.
#[derive(Deserialize)]
struct Case {
    case: String,
    arguments: Vec<String>,
    #[serde(default)]
    files: BTreeMap<String, String>,
    #[serde(default)]
    input: String,
    output: String,
    #[serde(default)]
    errors: String,
    status: i32,
}

#[test]
fn shared_cases_give_expected_output() {
    let cases: Vec<Case> = serde_json::from_str(include_str!("cases.json")).expect("the file of the cases");
    assert!(cases.len() > 10);
    for Case { case, arguments, files, input, output, errors, status } in cases {
        let folder = files.iter().fold(TestDir::new(), |folder, (name, text)| folder.with_file(name, text));
        let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
        assert_eq!(
            folder.run(&arguments, &input),
            CliOutput { output, errors, status: Some(status) },
            "{case}"
        );
    }
}
