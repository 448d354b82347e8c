//! Takes lines out of the JSON in which other programs store them: `go test -json`, container engines, collectors of logs.

use super::json::Json;

/// A trace as text in a field has its quotes escaped.
const SIGN: &str = "\\\"rpc\\\"";
/// What `go test -json` writes.
const GO: &str = "\"Action\":\"output\"";
/// So much is looked at to find out whether lines are stored so.
const BEGINNING: usize = 1 << 20;

/// The lines as they were written, each where it begins in the file; `None` if they are not stored in others.
pub(super) fn unwrapped(bytes: &[u8]) -> Option<Vec<u8>> {
    let beginning = String::from_utf8_lossy(bytes.get(..BEGINNING).unwrap_or(bytes));
    if !beginning.contains(SIGN) && !beginning.contains(GO) {
        return None;
    }
    let mut lines = Vec::with_capacity(bytes.len());
    // Long lines are stored in several pieces, each a line of the file.
    let mut pieces = 0;
    for line in bytes.split(|byte| *byte == b'\n') {
        let line = String::from_utf8_lossy(line);
        let (text, is_whole) = text_in(line.trim()).unwrap_or((None, true));
        let text = text.unwrap_or_else(|| line.trim_end_matches('\r').to_owned());
        lines.extend(text.trim_end_matches(['\r', '\n']).replace('\n', " ").into_bytes());
        pieces += 1;
        if is_whole {
            lines.resize(lines.len() + std::mem::take(&mut pieces), b'\n');
        }
    }
    Some(lines)
}

/// The text that is stored in a line, and whether it ends there; no text where a line tells only of the program that stores it.
fn text_in(line: &str) -> Option<(Option<String>, bool)> {
    let (object, length) = Json::read(line).filter(|_| line.starts_with('{'))?;
    if length < line.len() || object.get("t").is_some() {
        return None;
    }
    let text = |name| object.get(name).and_then(Json::text);
    if text("Action").is_some() && object.get("Package").is_some() {
        let said = text("Output").unwrap_or("\n");
        return Some((Some(said.to_owned()), said.ends_with('\n')));
    }
    if let Some(said) = text("log").filter(|_| object.get("stream").is_some()) {
        return Some((Some(said.to_owned()), said.ends_with('\n')));
    }
    let texts = object.fields().iter().filter_map(|field| field.value.text());
    let mut traces = texts.filter(|text| text.contains("\"rpc\"") || text.contains("\"event\""));
    Some((Some(traces.next()?.to_owned()), true))
}
