//! Tests of the scripts that `raftglass completions` prints.

use super::harness::TestDir;

#[test]
fn completions_know_the_options() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let printed = TestDir::new().run(&["completions", shell], "");
        assert!(printed.output.contains("first-result") && printed.status == Some(0), "{shell}");
    }
}

#[test]
fn zsh_and_fish_know_the_names() {
    let [zsh, fish] = ["zsh", "fish"].map(|shell| TestDir::new().run(&["completions", shell], "").output);
    for name in ["ReElection", "figure-8-e", "persist-entries", "statements"] {
        assert!(zsh.contains(name) && fish.contains(name), "{name}");
    }
    assert_eq!(
        zsh.matches("files:file:_files").count(),
        6,
        "run, lab, picture, storyboard, result and scorm offer files"
    );
}

#[cfg(unix)]
#[test]
fn bash_offers_names_and_files() {
    const COMPLETE: &str = r#"source ./script
        COMP_WORDS=(raftglass "$@") COMP_CWORD=$#
        _raftglass_with_files raftglass "${COMP_WORDS[$#]}" "${COMP_WORDS[$# - 1]}"
        echo "${COMPREPLY[*]}""#;
    let script = TestDir::new().run(&["completions", "bash"], "").output;
    let folder = TestDir::new().with_file("script", script).with_file("elect.raft", "");
    for (line, expected) in [
        ("lab Re", "ReElection Rejoin ReliableChurn"),
        ("lab --new ja", "javascript java"),
        ("lab -- python3 el", ""),
        ("search --off per", "persist-vote persist-entries"),
        ("exam --kinds el", "elected"),
        ("scorm fig", "figure-7 figure-8 figure-8-e"),
        ("run -q el", "election-restriction elect-s3 elect.raft"),
        ("help se", "serve search"),
    ] {
        let mut bash = std::process::Command::new("bash");
        bash.args(["-c", COMPLETE, "bash"]).args(line.split(' ')).current_dir(&folder.0);
        let offered = bash.output().expect("bash runs").stdout;
        assert_eq!(String::from_utf8_lossy(&offered).trim_end(), expected, "{line}");
    }
}
