//! Checks the translations in `locales/`, and compiles them into tables, so that the page needs no PO parser.

#[path = "src/i18n/po.rs"]
mod po;

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-changed=locales");
    if let Err(error) = compile() {
        for line in error.to_string().lines() {
            println!("cargo::error={line}");
        }
    }
}

/// Writes `TAG.txt` with the translations of each `locales/TAG.po`, and `english.rs` with the index of each sentence.
fn compile() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let mut files = BTreeMap::new();
    for entry in fs::read_dir("locales")? {
        let entry = entry?;
        let path = entry.path();
        let is_hidden = entry.file_name().as_encoded_bytes().starts_with(b".");
        if !is_hidden && path.extension().is_some_and(|extension| extension == "po") {
            let entries = po::parse(&fs::read(&path)?).map_err(|errors| prefix_with_path(&path, &errors))?;
            files.insert(path, entries);
        }
    }
    let english = po::sentences(files.values().map(Vec::as_slice));
    for (path, entries) in &files {
        let translations =
            po::ordered(entries, &english).map_err(|errors| prefix_with_path(path, &errors))?;
        let name = path.file_name().unwrap_or_default();
        fs::write(out.join(name).with_extension("txt"), translations.join("\0"))?;
    }
    let mut indexes: Vec<(&str, usize)> = english.into_iter().zip(0..).collect();
    indexes.sort_unstable();
    Ok(fs::write(out.join("english.rs"), format!("{indexes:?}"))?)
}

fn prefix_with_path(path: &Path, errors: &[String]) -> String {
    errors.iter().map(|error| format!("{}: {error}\n", path.display())).collect()
}
