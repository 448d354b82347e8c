//! Recognizes the CLI's earlier outputs, which are the only files that it replaces under a name that the user did not give.
//!
//! Each is recognized by how it begins. `tests/released/outputs/` has those of earlier releases.

use super::host::{Host, ReadError};
use raftglass_text::cli as text;

/// Number of leading bytes that are examined. They must include a title, whose length the user chooses.
const MAX_EXAMINED_BYTES: usize = 1 << 20;

/// A test of whether the beginning of a file is that of one kind of output.
pub(super) type Recognizer = fn(&[u8]) -> bool;

/// Returns whether `file` is missing, empty or an earlier output. A file that cannot be read is none of these.
pub(super) fn is_replaceable(file: &str, is_own: Recognizer, host: &mut dyn Host) -> bool {
    match host.read_output(file, MAX_EXAMINED_BYTES) {
        Ok(bytes) => bytes.is_empty() || is_own(&bytes),
        Err(error) => error == ReadError::Missing,
    }
}

/// Returns an error that suggests `-o` unless `file` [is replaceable](is_replaceable).
pub(super) fn check(file: &str, is_own: Recognizer, host: &mut dyn Host) -> Result<(), String> {
    if is_replaceable(file, is_own, host) { Ok(()) } else { Err(text::not_written(file, &text::IS_FOREIGN)) }
}

/// Recognizes an exam or its key.
pub(super) fn is_exam(bytes: &[u8]) -> bool {
    is_page_with_rule(bytes, "body { font: 11pt/1.4 Georgia, 'Noto Serif CJK SC'")
}

/// Recognizes a storyboard or a handout.
pub(super) fn is_storyboard(bytes: &[u8]) -> bool {
    is_page_with_rule(bytes, "html { color-scheme: light; background: #fff; color: #191c28")
}

/// Returns whether `bytes` are a page for printing whose style sheet begins with the margins and then `rule`.
fn is_page_with_rule(bytes: &[u8], rule: &str) -> bool {
    // Git may have converted the line endings.
    let page = String::from_utf8_lossy(bytes).replace("\r\n", "\n");
    let style = page.split_once("</title>\n<style>\n@page { margin: 15mm 16mm }\n");
    page.starts_with("<!doctype html>\n") && style.is_some_and(|(_, rules)| rules.starts_with(rule))
}

/// Recognizes an animated or still picture, by its start tag and the colour of its text.
pub(super) fn is_picture(bytes: &[u8]) -> bool {
    let svg = String::from_utf8_lossy(bytes);
    let Some((tag, rest)) = svg.split_once("><title>") else { return false };
    tag.starts_with(r#"<svg xmlns="http://www.w3.org/2000/svg" width=""#)
        && tag.contains(r#"" role="img" lang=""#)
        && rest.contains("#191c28")
}

/// Recognizes a SCORM package, by the identifier in its manifest.
#[cfg(any(feature = "npm_cli", feature = "serve"))]
pub(super) fn is_scorm_package(bytes: &[u8]) -> bool {
    /// Offset of the first file's name in a zip file. Without an extra field, its deflated contents follow.
    const NAME_OFFSET: usize = 30;
    let Some(deflated) = bytes.get(NAME_OFFSET..).and_then(|rest| rest.strip_prefix(b"imsmanifest.xml"))
    else {
        return false;
    };
    miniz_oxide::inflate::decompress_to_vec_with_limit(deflated, MAX_EXAMINED_BYTES).is_ok_and(|manifest| {
        String::from_utf8_lossy(&manifest).contains(r#"<manifest identifier="raftglass-"#)
    })
}
