//! Extracts lines from the JSON envelopes of `go test -json`, container engines and log collectors.

use super::json::Json;

/// The key `"rpc"` with escaped quotes, which indicates a trace line inside a JSON string.
const ESCAPED_RPC_KEY: &str = "\\\"rpc\\\"";
/// Marker of an output record of `go test -json`.
const GO_TEST_OUTPUT: &str = "\"Action\":\"output\"";
/// Number of leading bytes of a file that are searched for signs of JSON envelopes around its lines.
const SNIFF_BYTES: usize = 1 << 20;

/// Extracts the original lines from their envelopes (JSON records of `go test -json` or a log collector),
/// each at the line number of its first envelope. Returns `None` if no envelopes are detected.
pub(crate) fn strip_envelopes(bytes: &[u8]) -> Option<Vec<u8>> {
    let beginning = String::from_utf8_lossy(bytes.get(..SNIFF_BYTES).unwrap_or(bytes));
    // A line with a time is no envelope, although a step has JSON in its strings.
    let mut candidates = beginning.lines().filter(|line| !line.starts_with("{\"t\":"));
    if !candidates.any(|line| line.contains(ESCAPED_RPC_KEY) || line.contains(GO_TEST_OUTPUT)) {
        return None;
    }
    let mut lines = Vec::with_capacity(bytes.len());
    // A long line is split over several envelopes.
    let mut fragments = 0;
    for line in bytes.split(|byte| *byte == b'\n') {
        let line = String::from_utf8_lossy(line);
        let (text, ends_line) = envelope_text(line.trim()).unwrap_or_else(|| (line.into_owned(), true));
        lines.extend(text.trim_end_matches(['\r', '\n']).replace('\n', " ").into_bytes());
        fragments += 1;
        if ends_line {
            lines.resize(lines.len() + std::mem::take(&mut fragments), b'\n');
        }
    }
    Some(lines)
}

/// Returns the text in an envelope (a JSON record that wraps printed output) and whether it completes a line,
/// or `None` if `line` is not an envelope. A `go test` record without output yields an empty line.
fn envelope_text(line: &str) -> Option<(String, bool)> {
    let (object, length) = Json::read(line).filter(|_| line.starts_with('{'))?;
    if length < line.len() || object.get("t").is_some() {
        return None;
    }
    let text = |name| object.get(name).and_then(Json::as_str);
    if text("Action").is_some() && object.get("Package").is_some() {
        let output = text("Output").unwrap_or("\n");
        return Some((output.to_owned(), output.ends_with('\n')));
    }
    if let Some(output) = text("log").filter(|_| object.get("stream").is_some()) {
        return Some((output.to_owned(), output.ends_with('\n')));
    }
    let texts = object.fields().iter().filter_map(|field| field.value.as_str());
    let mut traces = texts.filter(|text| text.contains("\"rpc\"") || text.contains("\"event\""));
    Some((traces.next()?.to_owned(), true))
}
