//! Writes equal JSON values as equal text.

use super::json::{Json, quoted};

/// Maximum number of digits of an integer that is written without an exponent. Every `u64` fits.
const MAX_PLAIN_DIGITS: usize = 20;

/// Returns `value`, whose source text is `raw`, with sorted keys, without spaces, and with one spelling for each
/// number and string.
pub(crate) fn canonical(value: &Json<'_>, raw: &str) -> String {
    let text = write_value(value);
    // The parser turns unpaired surrogates and unknown escapes into characters that another string may have.
    if text.contains(char::REPLACEMENT_CHARACTER) && raw.contains("\\u") || has_unknown_escape(raw) {
        return raw.to_owned();
    }
    text
}

/// Returns whether `raw`, the source text of a value, is an integer or a string in its only canonical form.
pub(crate) fn is_plain_scalar(raw: &str) -> bool {
    match raw.as_bytes() {
        [b'"', ..] => !raw.contains(|character: char| character == '\\' || character.is_control()),
        [b'0'] => true,
        [b'1'..=b'9', rest @ ..] => rest.len() < MAX_PLAIN_DIGITS && rest.iter().all(u8::is_ascii_digit),
        _ => false,
    }
}

fn has_unknown_escape(raw: &str) -> bool {
    let mut escapes = raw.split("\\\\").flat_map(|part| part.split('\\').skip(1));
    escapes.any(|escape| !escape.starts_with(['"', '/', 'b', 'f', 'n', 'r', 't', 'u']))
}

fn write_value(value: &Json<'_>) -> String {
    match value {
        Json::Null => "null".to_owned(),
        Json::Bool(value) => value.to_string(),
        Json::Number(number) => write_number(number).unwrap_or_else(|| (*number).to_owned()),
        Json::Text(text) => quoted(text),
        Json::List(items) => format!("[{}]", Vec::from_iter(items.iter().map(write_value)).join(",")),
        Json::Object(fields) => {
            let fields =
                fields.iter().map(|field| format!("{}:{}", quoted(&field.name), write_value(&field.value)));
            let mut fields = Vec::from_iter(fields);
            fields.sort_unstable();
            format!("{{{}}}", fields.join(","))
        }
    }
}

/// Rewrites a number without rounding it. Returns `None` if it is not decimal, like `NaN`, or its exponent is huge.
fn write_number(number: &str) -> Option<String> {
    let sign = if number.starts_with('-') { "-" } else { "" };
    let number = number.trim_start_matches(['-', '+']);
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits = [whole, fraction].concat();
    if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let significant = digits.trim_matches('0');
    if significant.is_empty() {
        return Some("0".to_owned());
    }
    let trailing_zeros = digits.len() - digits.trim_end_matches('0').len();
    let exponent = i64::from(exponent.parse::<i32>().ok()?) + trailing_zeros as i64 - fraction.len() as i64;
    Some(match usize::try_from(exponent) {
        Ok(zeros) if zeros.saturating_add(significant.len()) <= MAX_PLAIN_DIGITS => {
            [sign, significant, &"0".repeat(zeros)].concat()
        }
        _ => format!("{sign}{significant}e{exponent}"),
    })
}
