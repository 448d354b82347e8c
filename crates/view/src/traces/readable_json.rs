//! Formats a program's event or answer for reading.

use raftglass_trace::{Json, quoted};

/// Maximum number of items shown of a list, such as a log.
const MAX_ITEMS: usize = 20;

/// Formats a JSON object with a line for each field and for each item of a list of objects, and without
/// quotes around names. Other text is returned unchanged.
#[must_use]
pub fn readable_json(text: &str) -> String {
    let fields = match Json::read(text) {
        Some((Json::Object(fields), length)) if !fields.is_empty() && text[length..].trim().is_empty() => {
            fields
        }
        _ => return text.to_owned(),
    };
    let mut lines = String::new();
    for field in &fields {
        lines.extend([if lines.is_empty() { "" } else { "\n" }, &field.name, ":"]);
        match field.value.items() {
            items @ [Json::Object(_), ..] => write_items(&mut lines, items, "\n  ", "\n  "),
            _ => write_items(&mut lines, std::slice::from_ref(&field.value), " ", ""),
        }
    }
    lines
}

fn write_items(text: &mut String, items: &[Json<'_>], prefix: &str, separator: &str) {
    for (index, item) in items.iter().enumerate().take(MAX_ITEMS + 1) {
        text.push_str(if index == 0 { prefix } else { separator });
        match index {
            MAX_ITEMS => text.push_str(&format!("… +{}", items.len() - MAX_ITEMS)),
            _ => write_value(text, item),
        }
    }
}

fn write_value(text: &mut String, value: &Json<'_>) {
    match value {
        Json::Null => text.push_str("null"),
        Json::Bool(value) => text.push_str(if *value { "true" } else { "false" }),
        Json::Number(number) => text.push_str(number),
        Json::Text(string) => text.push_str(&quoted(string)),
        Json::List(items) => {
            text.push('[');
            write_items(text, items, "", ", ");
            text.push(']');
        }
        Json::Object(fields) => {
            text.push('{');
            for (index, field) in fields.iter().enumerate() {
                text.extend([if index == 0 { "" } else { ", " }, &field.name, ": "]);
                write_value(text, &field.value);
            }
            text.push('}');
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_field_and_each_message_has_a_line() {
        let answer = r#"{"term":1,"send":[{"to":2,"args":{"entries":[]}},{"to":3,"rpc":"A"}],"peers":[2,3],"timer":null}"#;
        let expected = "term: 1\nsend:\n  {to: 2, args: {entries: []}}\n  {to: 3, rpc: \"A\"}\npeers: [2, 3]\ntimer: null";
        assert_eq!(readable_json(answer), expected);
    }

    #[test]
    fn long_lists_are_cut_and_other_text_is_unchanged() {
        let log = format!("{{\"log\":[{}]}}", ["7"; 25].join(","));
        assert!(readable_json(&log).ends_with("7, … +5]"));
        for text in ["{}", "1", "{\"a\":", "{\"a\":1} more", ""] {
            assert_eq!(readable_json(text), text);
        }
    }
}
