//! Recognizes the logs of Maelstrom's nodes, which are not traces.

/// Number of leading bytes of a file that are searched.
const SNIFF_BYTES: usize = 1 << 16;

/// Returns whether a file has a line with a message of Maelstrom's protocol, in JSON or in the notation of a
/// programming language.
#[must_use]
pub fn is_maelstrom_log(bytes: &[u8]) -> bool {
    let is_message = |line: &str| {
        ["src", "dest", "body"].iter().all(|key| line.contains(key))
            && ["msg_id", "in_reply_to"].iter().any(|key| line.contains(key))
    };
    String::from_utf8_lossy(bytes.get(..SNIFF_BYTES).unwrap_or(bytes)).lines().any(is_message)
}
