//! Reads a script's file, or the saved page that contains the script.

use super::error_formatting::fail_at;
use super::host::Host;
use super::lesson_names::{BuiltIn, report_unreadable};
use super::outcome::Outcome;
use raftglass_text::share::web_page;
use raftglass_view::share::saved_page::PageContent;

pub(super) enum ScriptFile {
    /// A script or run, and the name of the file that it was written in.
    Text { file: String, bytes: Vec<u8> },
    /// A saved page with a built-in task, such as `lesson=figure-8` or `practice=elected*5`.
    BuiltIn(String),
}

fn display_name(file: &str) -> &str {
    if file == "-" { "<stdin>" } else { file }
}

/// Reads a file. On failure, prints the error.
pub(super) fn read(file: &str, host: &mut dyn Host) -> Result<ScriptFile, Outcome> {
    let name = display_name(file);
    let bytes = host.read(file).map_err(|error| report_unreadable(name, &error, host))?;
    Ok(match PageContent::read(&bytes).map_err(|error| fail_at(name, &error, host))? {
        None => ScriptFile::Text { file: file.to_owned(), bytes },
        Some(PageContent::Run(text)) => ScriptFile::Text { file: file.to_owned(), bytes: text.into() },
        Some(PageContent::Script { name, text }) => {
            ScriptFile::Text { file: format!("{name}.raft"), bytes: text.into() }
        }
        Some(PageContent::Query(task)) => {
            // Anything else would be taken for the name of another file.
            let has_script = BuiltIn::named(&task).and_then(BuiltIn::source).is_some();
            if !has_script && task.split('=').next() != Some("practice") {
                return Err(fail_at(name, &web_page::NO_SCRIPT, host));
            }
            ScriptFile::BuiltIn(task)
        }
    })
}

/// Reads the text of the script or run in a file. On failure, prints the error.
pub(super) fn read_bytes(file: &str, host: &mut dyn Host) -> Result<Vec<u8>, Outcome> {
    match read(file, host)? {
        ScriptFile::Text { bytes, .. } => Ok(bytes),
        ScriptFile::BuiltIn(task) => {
            let source = BuiltIn::named(&task).and_then(BuiltIn::source);
            source.map(Vec::from).ok_or_else(|| fail_at(display_name(file), &web_page::NO_SCRIPT, host))
        }
    }
}
