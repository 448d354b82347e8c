//! Tests that each Cargo package is self-contained and ready for crates.io and docs.rs, and that
//! `cargo install --git` finds exactly one package with binaries.

use crate::workspace_layout::{crates, files, root};
use raftglass_text::learn::{challenges::CHALLENGES, lessons::LESSONS};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::process::Command;

fn packaged_files(package: &Path) -> BTreeSet<PathBuf> {
    let cargo = Command::new(env!("CARGO"))
        .args(["package", "--list", "--allow-dirty", "--offline", "--package", &name(package)])
        .current_dir(root())
        .output()
        .expect("cargo starts");
    assert!(cargo.status.success(), "{}", String::from_utf8_lossy(&cargo.stderr));
    String::from_utf8_lossy(&cargo.stdout).lines().map(PathBuf::from).collect()
}

fn name(package: &Path) -> String {
    match package.strip_prefix(root().join("crates")) {
        Ok(folder) => format!("raftglass-{}", folder.display()),
        Err(_) => "raftglass".to_owned(),
    }
}

/// Resolves a relative link in `file` to a path within the package.
fn resolve_link(file: &Path, link: &str) -> PathBuf {
    let mut path = file.parent().unwrap_or(Path::new("")).to_path_buf();
    for part in Path::new(link).components() {
        match part {
            Component::ParentDir => {
                assert!(path.pop(), "{}: {link} leads out of the package", file.display())
            }
            Component::Normal(name) => path.push(name),
            _ => {}
        }
    }
    path
}

/// Returns every substring of `text` that lies between `before` and `after`.
fn between<'a>(text: &'a str, before: &str, after: &str) -> Vec<&'a str> {
    text.split(before).skip(1).filter_map(|rest| rest.split(after).next()).collect()
}

#[test]
fn root_package_is_small_and_self_contained() {
    let packed = packaged_files(root());
    let mut top: BTreeSet<_> = packed.iter().filter_map(|path| path.iter().next()?.to_str()).collect();
    // This file exists only when packaging from a git clone.
    top.remove(".cargo_vcs_info.json");
    let expected = [
        "Cargo.lock",
        "Cargo.toml",
        "Cargo.toml.orig",
        "LICENSE-APACHE",
        "LICENSE-MIT",
        "build.rs",
        "docs",
        "examples",
        "src",
        "tests",
        "tools",
        "www",
    ];
    assert_eq!(top, BTreeSet::from(expected));
    let others: Vec<_> = packed.iter().filter(|path| !path.starts_with("src")).collect();
    assert!(others.len() < 130, "{others:#?}");
    assert_self_contained(root(), &packed);
}

/// The build script and a macro include these, so `assert_self_contained` does not find them.
#[test]
fn root_package_has_the_built_in_scripts() {
    let lessons = LESSONS.iter().map(|lesson| format!("www/lessons/{}.raft", lesson.name));
    let challenges = CHALLENGES.iter().map(|card| format!("www/challenges/{}.raft", card.name));
    let examples = between(include_str!("../../../src/page/panels/script/examples.rs"), "script!(\"", "\"");
    assert!(!examples.is_empty());
    let examples = examples.iter().map(|name| format!("tests/fixtures/scripts/{name}.raft"));
    let packed = packaged_files(root());
    for script in lessons.chain(challenges).chain(examples) {
        assert!(packed.contains(Path::new(&script)), "{script} is not packed");
    }
}

#[test]
fn each_crate_is_self_contained() {
    for package in crates() {
        let mut packed = packaged_files(&package);
        assert!(["LICENSE-APACHE", "LICENSE-MIT"].iter().all(|file| packed.contains(Path::new(file))));
        // Unit tests may read files of the repository.
        packed.retain(|path| !path.to_string_lossy().contains("tests"));
        assert_self_contained(&package, &packed);
    }
}

/// Asserts that every file that a packed file includes or links to is packed, too.
fn assert_self_contained(package: &Path, packed: &BTreeSet<PathBuf>) {
    for path in packed.iter().filter(|path| package.join(path).is_file()) {
        let kind = path.extension().and_then(|kind| kind.to_str());
        let Ok(text) = fs::read_to_string(package.join(path)) else { continue };
        let text = text.split("\nmod tests {").next().unwrap_or_default();
        let needed = match kind {
            Some("rs") => {
                [between(text, "include_str!(\"", "\""), between(text, "#[path = \"", "\"")].concat()
            }
            Some("md") => between(text, "](", ")"),
            _ => continue,
        };
        for link in needed {
            let file = link.split('#').next().unwrap_or_default();
            if file.is_empty() || file.contains("://") || path.starts_with("src") && kind == Some("md") {
                continue;
            }
            let needed = resolve_link(path, file);
            assert!(
                packed.iter().any(|other| other.starts_with(&needed)),
                "{} needs {}, which is not packed",
                path.display(),
                needed.display()
            );
        }
    }
}

/// crates.io resolves a relative link against the repository's URL, not against the packaged files.
#[test]
fn readmes_have_no_relative_links() {
    for package in packages(&root().join("Cargo.toml")) {
        let Some(readme) = package["readme"].as_str() else { continue };
        let manifest = Path::new(package["manifest_path"].as_str().expect("a path"));
        let text = fs::read_to_string(manifest.with_file_name(readme)).expect("the README exists");
        for link in [between(&text, "](", ")"), between(&text, "]: ", "\n")].concat() {
            assert!(link.starts_with("https://") || link.starts_with('#'), "{readme} links to {link}");
        }
    }
}

#[test]
fn readme_quotes_the_tested_example() {
    let programs = between(include_str!("../../../tools/release/crate-readme.md"), "```rust", "```");
    assert_eq!(programs.len(), 1);
    assert!(include_str!("../../../src/getting_started.md").contains(programs[0]));
}

#[test]
fn docs_rs_shows_the_optional_features() {
    let packages = packages(&root().join("Cargo.toml"));
    for name in ["raftglass", "raftglass-node"] {
        let package = packages.iter().find(|package| package["name"] == name).expect("the package exists");
        let features = &package["metadata"]["docs"]["rs"]["features"];
        assert_eq!(*features, serde_json::json!(["json", "tracing"]), "{name}");
    }
}

/// `cargo install --git` searches the whole repository, and fails if two packages have binaries.
#[test]
fn only_root_package_has_binaries() {
    let manifests = files(root()).into_iter().filter(|file| file.ends_with("Cargo.toml"));
    let installed: Vec<PathBuf> = manifests.filter(|manifest| has_binaries(manifest)).collect();
    assert_eq!(installed, [root().join("Cargo.toml")]);
}

/// Returns Cargo's metadata for each package in the workspace of `manifest`.
fn packages(manifest: &Path) -> Vec<serde_json::Value> {
    let cargo = Command::new(env!("CARGO"))
        .args(["metadata", "--no-deps", "--offline", "--format-version=1", "--manifest-path"])
        .arg(manifest)
        .current_dir(root())
        .output()
        .expect("cargo starts");
    assert!(cargo.status.success(), "{}: {}", manifest.display(), String::from_utf8_lossy(&cargo.stderr));
    let metadata: serde_json::Value = serde_json::from_slice(&cargo.stdout).expect("metadata is JSON");
    metadata["packages"].as_array().expect("a list of packages").clone()
}

fn has_binaries(manifest: &Path) -> bool {
    let packages = packages(manifest);
    packages.iter().filter(|package| package["manifest_path"].as_str() == manifest.to_str()).any(|package| {
        package["targets"].as_array().into_iter().flatten().any(|target| target["kind"][0] == "bin")
    })
}
