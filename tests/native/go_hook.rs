//! Tests the installer of the Go hook on a minimal lab, which has only the lines that the installer looks
//! for.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, process};

const LAB: [(&str, &str); 4] = [
    (
        "labrpc/labrpc.go",
        "package labrpc\nfunc (rn *Network) processReq(req reqMsg) {\n\tenabled, servername, server, reliable := rn.readEndnameInfo(req.endname)\n}\nfunc (svc *Service) dispatch() {\n\t\tfunction.Call([]reflect.Value{svc.rcvr})\n}\n",
    ),
    (
        "raft/config.go",
        "package raft\n\nimport \"6.5840/labrpc\"\n\nfunc (cfg *config) crash1(i int) {\n}\nfunc (cfg *config) start1(i int) {\n\trf := Make(ends, i, cfg.saved[i], applyCh)\n}\nfunc (cfg *config) begin(description string) {\n}\n",
    ),
    (
        "raft/persister.go",
        "package raft\n\nfunc (ps *Persister) Save(raftstate []byte, snapshot []byte) {\n}\n",
    ),
    ("raft/test_test.go", "package raft\n\nfunc TestBasicAgree2B(t *testing.T) {\n}\n"),
];

fn run_installer(lab: &Path, words: &[&str]) -> String {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("hook/raftglass.sh");
    let output = Command::new("sh").arg(script).arg(lab).args(words).output().expect("a shell");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).expect("text")
}

/// Writes the files of a lab into a new temporary directory, and returns its path.
fn write_lab(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let lab = env::temp_dir().join(format!("raftglass-hook-{name}-{}", process::id()));
    for (file, text) in files {
        fs::create_dir_all(lab.join(file).parent().expect("a folder")).expect("a folder");
        fs::write(lab.join(file), text).expect("a file");
    }
    lab
}

#[test]
fn hook_records_an_apply_that_the_tester_rejects() {
    for (file, server) in [("raft/config.go", "i"), ("raft1/server.go", "rs.me")] {
        let rejection = format!(
            "\terr_msg = fmt.Sprintf(\"%v apply out of order, expected index %v\", {server}, next)\n"
        );
        let lab = write_lab("order", &[LAB[0], (file, &rejection)]);
        run_installer(&lab, &[]);
        let installed = fs::read_to_string(lab.join(file)).expect("a file");
        assert_eq!(installed, format!("\tlabrpc.GlassApply({server}, nil, m) // raftglass\n{rejection}"));
        fs::remove_dir_all(lab).expect("a folder");
    }
}

/// Installs the hook in a lab with one more file, checks that `undo` restores that file, and returns the
/// lines that it had gained and the installer's output.
fn added_lines(name: &str, (file, text): (&str, &str)) -> (Vec<String>, String) {
    let lab = write_lab(name, &[LAB[0], LAB[3], (file, text)]);
    let read = || fs::read_to_string(lab.join(file)).expect("a file");
    let output = run_installer(&lab, &[]);
    let installed = read();
    let added = installed.lines().filter_map(|line| line.trim().strip_suffix(" // raftglass"));
    run_installer(&lab, &["undo"]);
    assert_eq!(read(), text);
    fs::remove_dir_all(&lab).expect("a folder");
    (added.map(str::to_owned).collect(), output)
}

#[test]
fn hook_records_instances_snapshots_failures_and_kills_in_the_tester() {
    let tester = r#"import "lab/labrpc"
func (cfg *config) applier(i int, applyCh chan ApplyMsg) {
    err_msg, prevok := cfg.checkLogs(i, m)
    rf.Snapshot(m.CommandIndex, w.Bytes())
    log.Fatalf("apply error: %v & more\n", err_msg)
    rf := Make(ends, i, cfg.saved[i], applyCh)
    cfg.rafts[i].Kill()
"#;
    let expected = [
        "labrpc.GlassApply(i, applyCh, m)",
        "labrpc.GlassSnapshot(i, applyCh, m.CommandIndex, w.Bytes())",
        r#"labrpc.GlassFatalf("apply error: %v & more\n", err_msg)"#,
        "labrpc.GlassStart(ends, 0, i, cfg.saved[i])",
        "labrpc.GlassChannel(applyCh, cfg.saved[i])",
        "labrpc.GlassKill(cfg.rafts[i])",
        "labrpc.GlassKilled(cfg.rafts[i])",
    ];
    assert_eq!(added_lines("tester", ("raft/config.go", tester)).0, expected);
}

#[test]
fn hook_records_the_applies_of_a_service_only_at_a_single_receive() {
    let start = "import \"lab/labrpc\"\nkv.rf = raft.Make(servers, me, persister, kv.applyCh)\n";
    let channel = "labrpc.GlassChannel(kv.applyCh, persister)";
    let plain = vec![channel, "labrpc.GlassReceive(kv.applyCh, m)"];
    let conditional = vec![
        channel,
        "labrpc.GlassReceiveCommand(kv.applyCh, m)",
        "labrpc.GlassAcceptSnapshot(kv.applyCh, m)",
    ];
    for (receive, expected) in [
        ("for m := range kv.applyCh {\n", plain.clone()),
        ("case m, ok := <-kv.applyCh: // comment\r\n", plain),
        ("m := <-kv.applyCh\nif kv.rf.CondInstallSnapshot(term, index, m.Snapshot) {\n", conditional),
        ("m := <-kv.applyCh\nok := kv.rf.CondInstallSnapshot(term, index, m.Snapshot)\n", vec![]),
        ("m := <-kv.applyCh\nnext := <-kv.applyCh\n", vec![]),
        ("kv.apply(<-kv.applyCh)\n", vec![]),
    ] {
        let (added, output) = added_lines("service", ("kvraft/server.go", &format!("{start}{receive}")));
        assert_eq!(added, expected, "{receive}");
        assert_eq!(output.contains("will not be recorded in: kvraft."), expected.is_empty(), "{output}");
    }
}

#[test]
fn hook_claims_only_what_it_records() {
    let applier = ("raft/config.go", "func make_config(t *testing.T) {\n\tfor m := range applyCh {\n");
    let other_save = ("raft/persister.go", "func (ps *Persister) SaveSnapshot(snapshot []byte) {\n");
    // This file also has no final newline.
    let other_groups = ("shardkv/config.go", "func (cfg *config) cleanup() {\n}");
    for (changes, mode, records) in [
        (vec![applier], "all", Some(r#""snapshots", "groups""#)),
        (vec![], "all", Some(r#""groups""#)),
        (vec![applier, other_save], "all", Some(r#""groups""#)),
        (vec![applier, other_groups], "all", Some(r#""snapshots""#)),
        (vec![applier], "rpc", None),
    ] {
        let lab = write_lab("records", &[&LAB[..], &changes[..]].concat());
        let read = |file: &str| fs::read_to_string(lab.join(file)).expect("a file");
        run_installer(&lab, &[mode]);
        let hook = read("labrpc/raftglass.go");
        let claim = hook.split_once("glassRecords = []string{").and_then(|(_, rest)| rest.split('}').next());
        assert_eq!(claim, records, "{changes:?}");
        run_installer(&lab, &["undo"]);
        for (file, text) in changes {
            assert_eq!(read(file), text);
        }
        fs::remove_dir_all(lab).expect("a removable folder");
    }
}

#[test]
fn a_timeout_ends_the_test_and_stops_server_processes() {
    let config = "\tcfg.Groups.cleanup()\n\t// cfg.t.Fatal(\"test took longer\")\n\tcfg.t.Fatal(\"test took longer\")\n";
    for (other, stop) in [("tester1/srv.go", "nil"), ("tester1/daemonsrv.go", "cfg.Groups.cleanup")] {
        let lab = write_lab("timeout", &[LAB[0], LAB[3], ("tester1/config.go", config), (other, "")]);
        run_installer(&lab, &[]);
        let expected =
            config.replace("\tcfg.t", &format!("\tlabrpc.GlassTimeout({stop}) // raftglass\n\tcfg.t"));
        assert_eq!(fs::read_to_string(lab.join("tester1/config.go")).expect("a file"), expected);
        fs::remove_dir_all(lab).expect("a removable folder");
    }
}

#[test]
fn the_three_files_of_older_download_commands_suffice() {
    let lab = write_lab("three", &LAB);
    for file in ["raftglass.sh", "raftglass.go", "raftglass_hang.go"] {
        fs::copy(Path::new(env!("CARGO_MANIFEST_DIR")).join("hook").join(file), lab.join(file))
            .expect("a file");
    }
    let output = Command::new("sh").arg(lab.join("raftglass.sh")).arg(&lab).output().expect("a shell");
    let notes = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{output:?}");
    for part in ["failures", "lists", "service", "state"] {
        assert!(notes.contains(&format!("raftglass_{part}.go")), "{notes}");
    }
    fs::remove_dir_all(lab).expect("a removable folder");
}

#[test]
fn a_missing_place_for_the_start_line_is_reported() {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("hook/raftglass.sh");
    let renamed = LAB[1].1.replace("ends", "peers");
    for (change, place) in [
        (LAB[1], None),
        (SHARD_TESTER, None),
        ((LAB[1].0, renamed.as_str()), Some("in: Raft's tester.")),
        (("kvraft/config.go", "package kvraft\n"), Some("in: kvraft/config.go.")),
    ] {
        let lab = write_lab("start", &[&LAB[..], &[change]].concat());
        let output = Command::new("sh").arg(&script).arg(&lab).output().expect("a shell");
        let notes = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{output:?}");
        match place {
            Some(place) => assert!(notes.contains(place) && notes.contains("labrpc.GlassStart("), "{notes}"),
            None => assert_eq!(notes, ""),
        }
        fs::remove_dir_all(lab).expect("a removable folder");
    }
}

#[test]
fn hook_installs_and_uninstalls() {
    let lab = write_lab("install", &LAB);
    let read = |file: &str| fs::read_to_string(lab.join(file)).expect("a file");
    // Installing is idempotent.
    let output = run_installer(&lab, &[]);
    let command = |then: &str| format!("  (cd {}{then})\n", lab.display());
    assert!(output.contains(&command("/raft && RAFTGLASS=/tmp/trace go test -run 2B")), "{output}");
    let once = LAB.map(|(file, _)| read(file));
    run_installer(&lab, &[]);
    assert_eq!(LAB.map(|(file, _)| read(file)), once);
    assert!(
        read("labrpc/labrpc.go")
            .contains("defer glassHandle(svc.rcvr, req, args, replyv)() // raftglass\n\t\tfunction.Call(")
    );
    assert!(read("labrpc/labrpc.go").contains("= glassWatch(req, servername, server, enabled) // raftglass"));
    assert!(read("raft/config.go").contains("labrpc.GlassStart(ends, 0, i, cfg.saved[i]) // raftglass"));
    assert!(read("raft/persister.go").contains("import \"6.5840/labrpc\" // raftglass"));
    let parts = ["", "_failures", "_hang", "_lists", "_service", "_state"];
    let added = parts.map(|part| format!("labrpc/raftglass{part}.go"));
    assert!(added.iter().all(|file| lab.join(file).exists()));
    // Other universities name their tests differently, and since 2026 the lab builds its servers with make.
    fs::write(
        lab.join("raft/test_test.go"),
        "package raft\n\nfunc TestElection(t *testing.T) {\n}\nfunc TestAgree(t *testing.T) {\n}\n",
    )
    .expect("a file");
    let output = run_installer(&lab, &[]);
    assert!(output.contains(&command("/raft && RAFTGLASS=/tmp/trace go test -run TestAgree")), "{output}");
    fs::create_dir_all(lab.join("main")).expect("a folder");
    fs::write(lab.join("main/raft1d.go"), "package main\n").expect("a file");
    let output = run_installer(&lab, &[]);
    assert!(
        output.contains(&command(" && RAFTGLASS=/tmp/trace make RUN=\"-run TestAgree\" raft1")),
        "{output}"
    );
    fs::write(lab.join("raft/test_test.go"), LAB[3].1).expect("a file");
    run_installer(&lab, &["undo"]);
    assert_eq!(LAB.map(|(file, _)| read(file)), LAB.map(|(_, text)| text.to_owned()));
    assert!(!added.iter().any(|file| lab.join(file).exists()));
    fs::remove_dir_all(lab).expect("a folder that can go");
}

/// A tester of lab 5 until 2024, before which the installer inserts a line with two statements.
const SHARD_TESTER: (&str, &str) = (
    "shardkv/config.go",
    "package shardkv\n\nfunc (cfg *config) start(i int) {\n\tif i == 0 {\n\t\tcfg.reset()\n\t}\n\tcfg.servers[i] = shardctrler.StartServer(ends, i, p)\n}\n",
);

#[test]
fn an_unknown_word_changes_nothing() {
    let lab = write_lab("words", &LAB);
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("hook/raftglass.sh");
    for words in [&["remove"][..], &["all", "undo"]] {
        let output = Command::new("sh").arg(&script).arg(&lab).args(words).output().expect("a shell");
        assert_eq!((output.status.code(), lab.join("labrpc/raftglass.go").exists()), (Some(2), false));
    }
    run_installer(&lab, &[]);
    assert!(run_installer(&lab, &["--undo"]).starts_with("Taken out."));
    fs::remove_dir_all(lab).expect("a folder");
}

fn edit(file: &Path, change: impl Fn(&str) -> String) {
    fs::write(file, change(&fs::read_to_string(file).expect("a file"))).expect("a file");
}

/// Runs `undo`, checks that it fails and keeps the hook, and returns its message.
fn refused_undo(lab: &Path) -> String {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("hook/raftglass.sh");
    let output = Command::new("sh").arg(script).arg(lab).arg("undo").output().expect("a shell");
    assert_eq!((output.status.code(), output.stdout.as_slice()), (Some(1), &[][..]), "{output:?}");
    assert!(lab.join("labrpc/raftglass.go").exists());
    String::from_utf8(output.stderr).expect("text")
}

#[test]
fn undo_removes_lines_that_were_formatted_or_got_other_endings() {
    for ending in ["\n", "\r\n"] {
        let files = [&LAB[..], &[SHARD_TESTER]].concat();
        let lab = write_lab("formatted", &files);
        run_installer(&lab, &[]);
        edit(&lab.join(SHARD_TESTER.0), |text| {
            let line = "if i == 0 { labrpc.GlassNewGroup(0) }; ";
            assert!(text.contains(line), "{text}");
            // As gofmt writes it.
            text.replace(line, "if i == 0 {\n\t\tlabrpc.GlassNewGroup(0)\n\t}\n\t")
        });
        files.iter().for_each(|(file, _)| edit(&lab.join(file), |text| text.replace('\n', ending)));
        run_installer(&lab, &["undo"]);
        for (file, text) in files {
            assert_eq!(fs::read_to_string(lab.join(file)).expect("a file"), text.replace('\n', ending));
        }
        fs::remove_dir_all(lab).expect("a folder");
    }
}

#[test]
fn undo_changes_nothing_if_a_call_has_lost_its_marker() {
    let lab = write_lab("unmarked", &LAB);
    run_installer(&lab, &[]);
    edit(&lab.join("raft/config.go"), |text| text.replace("cfg.saved[i]) // raftglass", "cfg.saved[i])"));
    let read = || LAB.map(|(file, _)| fs::read_to_string(lab.join(file)).expect("a file"));
    let before = read();
    let message = refused_undo(&lab);
    assert!(message.contains("raft/config.go") && message.contains("labrpc.GlassStart("), "{message}");
    assert_eq!(read(), before);
    fs::remove_dir_all(lab).expect("a folder");
}

#[test]
fn undo_compiles_the_lab_or_says_that_it_has_not() {
    let user = "package raft\n\nimport \"lab/labrpc\" // raftglass\n\nvar End labrpc.End\n";
    let lab = write_lab(
        "compiled",
        &[
            ("go.mod", "module lab\n"),
            ("labrpc/labrpc.go", "package labrpc\n\ntype End struct{}\n"),
            ("labrpc/raftglass.go", "package labrpc\n"),
            ("raft/persister.go", user),
        ],
    );
    let has_go = Command::new("go").arg("version").output().is_ok();
    if has_go {
        let message = refused_undo(&lab);
        assert!(message.contains("raft/persister.go") && message.contains("undefined: labrpc"), "{message}");
    }
    edit(&lab.join("raft/persister.go"), |text| {
        text.replace("var End labrpc.End", "var _ labrpc.End // raftglass")
    });
    let output = run_installer(&lab, &["undo"]);
    assert_eq!(output.contains("Compiled without it: labrpc raft."), has_go, "{output}");
    assert_eq!(output.contains("not compiled"), !has_go, "{output}");
    fs::remove_dir_all(lab).expect("a folder");
}

#[cfg(unix)]
#[test]
fn undo_changes_nothing_if_it_cannot_search_the_lab() {
    use std::os::unix::fs::PermissionsExt as _;

    let lab = write_lab("unsearched", &[&LAB[..], &[("bin/grep", "#!/bin/sh\nexit 2\n")]].concat());
    run_installer(&lab, &[]);
    fs::set_permissions(lab.join("bin/grep"), fs::Permissions::from_mode(0o755)).expect("a file");
    let path = format!("{}:{}", lab.join("bin").display(), env::var("PATH").expect("a path"));
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("hook/raftglass.sh");
    let output = Command::new("sh").arg(script).arg(&lab).arg("undo").env("PATH", path).output();
    let output = output.expect("a shell");
    assert!(String::from_utf8_lossy(&output.stderr).contains("could not be searched"), "{output:?}");
    assert_eq!(output.status.code(), Some(1));
    assert!(lab.join("labrpc/raftglass.go").exists());
    fs::remove_dir_all(lab).expect("a folder");
}
