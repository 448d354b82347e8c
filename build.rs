//! Build script that embeds the lessons and challenges, and with the feature `serve` the built page.
//!
//! With the feature `split`, it also sets the linker flag that code splitting needs.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::{env, fs, io};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if let Err(error) = embed_lessons() {
        println!("cargo::error=The lessons and challenges of the folder www cannot be read: {error}");
    }
    if env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        // `tools/site/split.mjs` uses the linker's relocations to find dependencies between functions.
        println!("cargo::rustc-link-arg-bin=raftglass=--emit-relocs");
    }
    if env::var_os("CARGO_FEATURE_SERVE").is_some() {
        println!("cargo::rerun-if-changed=dist");
        if let Err(error) = embed_site().or_else(omit_site) {
            println!(
                "cargo::error=The feature `serve` needs the built web app in the folder dist ({error}). \
                 Run `./dev install` in a clone of Raftglass, which builds it and installs the CLI."
            );
        }
    }
}

fn env_path(name: &str) -> io::Result<PathBuf> {
    env::var_os(name).map(PathBuf::from).ok_or_else(|| io::ErrorKind::NotFound.into())
}

/// Generates `lessons.rs`, with the name (such as `lessons/figure-8`) and text of each English lesson and
/// challenge.
///
/// Paths are relative to `CARGO_MANIFEST_DIR` at compile time, because the generated file is reused when the
/// repository is moved together with its target directory.
fn embed_lessons() -> io::Result<()> {
    let www = env_path("CARGO_MANIFEST_DIR")?.join("www");
    let mut rows = Vec::new();
    for folder in ["lessons", "challenges"] {
        println!("cargo::rerun-if-changed=www/{folder}");
        for entry in fs::read_dir(www.join(folder))? {
            let path = entry?.path();
            // `include_str!` would fail on an editor's lock file, or on a teacher's script in another encoding.
            if fs::read_to_string(&path).is_err() {
                continue;
            }
            if let (Some(name), Some("raft")) = (path.file_stem(), path.extension().and_then(OsStr::to_str)) {
                let name = format!("{folder}/{}", name.display());
                let file = format!("/www/{name}.raft");
                rows.push(format!(
                    "    ({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {file:?}))),\n"
                ));
            }
        }
    }
    rows.sort();
    let source = format!("static LESSONS: &[(&str, &str)] = &[\n{}];\n", rows.concat());
    fs::write(env_path("OUT_DIR")?.join("lessons.rs"), source)
}

/// Generates `site.rs`, with the name and contents of each file of the page.
fn embed_site() -> io::Result<()> {
    let site = env_path("CARGO_MANIFEST_DIR")?.join("dist");
    let link = fs::read_to_string(site.with_file_name("www").join("learn/noscript-link.html"))?;
    let manifest = fs::read_to_string(site.join("manifest.txt"))?;
    // Each line is `HASH ROLE PATH`: see tools/site/manifest.mjs.
    let files = manifest.lines().filter_map(|line| line.split_once(' ')?.1.split_once(' '));
    let mut rows = Vec::new();
    for (_, name) in files.filter(|(role, _)| *role != "hosted") {
        let path = site.join(name);
        let contents = if path.extension() == Some(OsStr::new("html")) {
            // Of `learn/`, only the article is embedded, so its questions link to lessons.
            let html = fs::read_to_string(path)?
                .replace(&link, "")
                .replace("href=\"../answers/", "data-answer=\"")
                .replace("hreflang=\"en\" data-lesson=", "href=");
            format!("{html:?}.as_bytes()")
        } else {
            let file = format!("/dist/{name}");
            format!("include_bytes!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {file:?}))")
        };
        rows.push(format!("    ({name:?}, {contents}),\n"));
    }
    write_site(&rows)
}

/// Generates an empty `site.rs`, so that all features can be checked in a fresh clone. A release build fails with
/// `error` instead.
fn omit_site(error: io::Error) -> io::Result<()> {
    if env::var_os("PROFILE").is_some_and(|profile| profile == "release") {
        return Err(error);
    }
    println!("cargo::warning=This build has no web app to serve. Run `./dev build page` to include it.");
    write_site(&[])
}

fn write_site(rows: &[String]) -> io::Result<()> {
    let source = format!("static SITE: &[(&str, &[u8])] = &[\n{}];\n", rows.concat());
    fs::write(env_path("OUT_DIR")?.join("site.rs"), source)
}
