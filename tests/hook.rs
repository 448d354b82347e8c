//! The hook in a lab, of which only those lines are here that it looks for.

use std::path::Path;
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

fn hook(lab: &Path, words: &[&str]) -> String {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("hook/raftglass.sh");
    let output = Command::new("sh").arg(script).arg(lab).args(words).output().expect("a shell");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn the_hook_goes_in_with_one_command_and_out_with_another() {
    let lab = env::temp_dir().join(format!("raftglass-hook-{}", process::id()));
    for (file, text) in LAB {
        fs::create_dir_all(lab.join(file).parent().expect("a folder")).expect("a folder");
        fs::write(lab.join(file), text).expect("a file");
    }
    let read = |file: &str| fs::read_to_string(lab.join(file)).expect("a file");
    // Twice changes no more than once.
    let said = hook(&lab, &[]);
    let command = |then: &str| format!("  (cd {}{then})\n", lab.display());
    assert!(said.contains(&command("/raft && RAFTGLASS=/tmp/trace go test -run 2B")), "{said}");
    let once = LAB.map(|(file, _)| read(file));
    hook(&lab, &[]);
    assert_eq!(LAB.map(|(file, _)| read(file)), once);
    assert!(
        read("labrpc/labrpc.go")
            .contains("defer glassHandle(svc.rcvr, req, args, replyv)() // raftglass\n\t\tfunction.Call(")
    );
    assert!(read("labrpc/labrpc.go").contains("= glassWatch(req, servername, server, enabled) // raftglass"));
    assert!(read("raft/config.go").contains("labrpc.GlassStart(ends, i, cfg.saved[i]) // raftglass"));
    assert!(read("raft/persister.go").contains("import \"6.5840/labrpc\" // raftglass"));
    let added = ["labrpc/raftglass.go", "labrpc/raftglass_hang.go"];
    assert!(added.iter().all(|file| lab.join(file).exists()));
    // Tests of other universities have other names, and since 2026 make builds the servers.
    fs::write(
        lab.join("raft/test_test.go"),
        "package raft\n\nfunc TestElection(t *testing.T) {\n}\nfunc TestAgree(t *testing.T) {\n}\n",
    )
    .expect("a file");
    let said = hook(&lab, &[]);
    assert!(said.contains(&command("/raft && RAFTGLASS=/tmp/trace go test -run TestAgree")), "{said}");
    fs::create_dir_all(lab.join("main")).expect("a folder");
    fs::write(lab.join("main/raft1d.go"), "package main\n").expect("a file");
    let said = hook(&lab, &[]);
    assert!(said.contains(&command(" && RAFTGLASS=/tmp/trace make RUN=\"-run TestAgree\" raft1")), "{said}");
    fs::write(lab.join("raft/test_test.go"), LAB[3].1).expect("a file");
    hook(&lab, &["undo"]);
    assert_eq!(LAB.map(|(file, _)| read(file)), LAB.map(|(_, text)| text.to_owned()));
    assert!(!added.iter().any(|file| lab.join(file).exists()));
    fs::remove_dir_all(lab).expect("a folder that can go");
}
