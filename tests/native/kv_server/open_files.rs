//! Tests that the clusters of these tests fit a low limit of open files, such as that of macOS.

use super::cluster::Cluster;
use raftglass_test_support::proxy::Proxy;
use std::env;
use std::process::Command;

/// Set in the process that has the low limit.
const IS_LIMITED: &str = "RAFTGLASS_LIMITED_FILES";

/// Runs `body` in a process of its own, after `ulimit` with these options. `test` is the calling test.
fn with_limit(limit: &str, test: &str, body: fn()) {
    if env::var_os(IS_LIMITED).is_some() {
        return body();
    }
    let script = format!(r#"ulimit {limit} && "$0" --exact kv_server::open_files::{test} 2>&1"#);
    let mut shell = Command::new("sh");
    shell.args(["-c", &script]).arg(env::current_exe().unwrap()).env(IS_LIMITED, "1");
    let output = String::from_utf8(shell.output().unwrap().stdout).unwrap();
    assert!(output.contains(" 1 passed"), "{output}");
}

#[test]
fn soft_limit_is_raised() {
    with_limit("-S -n 16", "soft_limit_is_raised", || drop(Cluster::start("soft-limit", 5)));
}

#[test]
fn scoped_proxy_releases_its_port() {
    with_limit("-n 32", "scoped_proxy_releases_its_port", || {
        for _ in 0..100 {
            drop(Proxy::start_scoped());
        }
    });
}
