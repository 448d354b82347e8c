//! Normalization of a client command typed into an input field.

use raftglass_node::kv;
use std::borrow::Cow;

/// [Normalizes](kv::normalize) the case, character width and quotes of a typed key-value command, and reads
/// `x=5`, as the logs show it, as `set x 5`. Returns `text` unchanged if there is nothing to correct.
#[must_use]
pub fn command(text: &str) -> Cow<'_, str> {
    if let Some(set) = assignment(text) {
        return Cow::Owned(kv::normalize(&set).unwrap_or(set));
    }
    kv::normalize(text).map_or(Cow::Borrowed(text), Cow::Owned)
}

/// Returns the `set` command for `KEY=VALUE`, if the key is a single word and `text` is not already a command.
fn assignment(text: &str) -> Option<String> {
    let (at, sign) = text.char_indices().find(|(_, sign)| matches!(sign, '=' | '＝'))?;
    let (key, value) = (text[..at].trim(), text[at + sign.len_utf8()..].trim());
    let is_key = !key.is_empty() && !key.contains(char::is_whitespace);
    let is_assignment = is_key && !value.starts_with('=') && text.parse::<kv::Proposal>().is_err();
    is_assignment.then(|| format!("set {key} {value}"))
}

#[cfg(test)]
mod tests {
    use super::command;

    #[test]
    fn assignment_becomes_a_set_command() {
        for typed in ["x=5", " x = 5 ", "x＝5"] {
            assert_eq!(command(typed), "set x 5");
        }
        assert_eq!(command("x=“a b”"), "set x \"a b\"");
        assert_eq!(command("x=a=b"), "set x a=b");
    }

    #[test]
    fn other_text_with_an_equals_sign_is_unchanged() {
        for typed in ["set x=5 6", "get =", "cluster seed=5", "=5", "x==5"] {
            assert_eq!(command(typed), typed);
        }
    }
}
