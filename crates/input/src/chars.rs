//! Classifies Unicode characters, maps them to ASCII equivalents, and strips terminal colour codes.

use std::borrow::Cow;

/// Returns whether a character separates words: a space, a tab, a Unicode space such as the no-break space,
/// or a byte-order mark. Line breaks do not count.
#[must_use]
pub fn is_space(ch: char) -> bool {
    match ch {
        ' ' | '\t' => true,
        ..'\u{a0}' => false,
        '\u{a0}'
        | '\u{1680}'
        | '\u{2000}'..='\u{200a}'
        | '\u{202f}'
        | '\u{205f}'
        | '\u{3000}'
        | '\u{feff}' => true,
        _ => false,
    }
}

/// Returns whether a character is an invisible formatting character, such as a zero-width space, a soft
/// hyphen or a direction mark.
#[must_use]
pub fn is_invisible(ch: char) -> bool {
    matches!(
        ch,
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2064}' | '\u{2066}'..='\u{2069}'
    )
}

/// Maps a full-width or typographic character, or an Arabic-Indic digit, to its ASCII equivalent: `＝` to `=`,
/// `５` to `5`, `–` to `-`. Returns other characters unchanged.
#[must_use]
pub fn half_width(ch: char) -> char {
    let shifted = |first: char, to: char| {
        let ascii = u32::from(ch) - u32::from(first) + u32::from(to);
        char::from_u32(ascii).unwrap_or(ch)
    };
    match ch {
        '！'..='～' => shifted('！', '!'),
        '٠'..='٩' => shifted('٠', '0'),
        '۰'..='۹' => shifted('۰', '0'),
        '‐'..='―' | '−' | '﹣' => '-',
        '。' => '.',
        '、' => ',',
        '∶' => ':',
        '《' | '〈' | '‹' => '<',
        '》' | '〉' | '›' => '>',
        '〜' => '~',
        _ => ch,
    }
}

/// Returns the quotation marks that can close a string opened by `opening`, or `None` if `opening` is not an
/// opening quotation mark.
#[must_use]
pub fn closing_quotes(opening: char) -> Option<&'static [char]> {
    match opening {
        '"' => Some(&['"']),
        '“' | '”' | '„' | '‟' => Some(&['"', '“', '”']),
        '＂' | '〝' => Some(&['"', '＂', '〞', '〟']),
        '\'' | '‘' | '’' | '‚' | '＇' => Some(&['\'', '‘', '’', '＇']),
        '«' | '»' => Some(&['«', '»']),
        '「' => Some(&['」']),
        '『' => Some(&['』']),
        '`' => Some(&['`']),
        _ => None,
    }
}

/// Removes ANSI control sequences, such as terminal colour codes, from `text`.
#[must_use]
pub fn uncoloured(text: &str) -> Cow<'_, str> {
    let mut parts = text.split("\u{1b}[");
    let first = parts.next().unwrap_or_default();
    let mut plain = Cow::Borrowed(first);
    for part in parts {
        let end = part.find(|ch: char| !matches!(ch, ' '..='?'));
        let after = end.map_or("", |end| part.get(end + 1..).unwrap_or(&part[end..]));
        plain.to_mut().push_str(after);
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn maps_input_method_characters_to_ascii() {
        let typed = "ｃｒａｓｈ Ｓ５：＝｜＂～ –—− ٣۴ 》。 é领";
        assert_eq!(typed.chars().map(half_width).collect::<String>(), "crash S5:=|\"~ --- 34 >. é领");
        assert!("\u{a0}\u{3000}\u{2009}\u{202f}\t\u{feff} ".chars().all(is_space));
        assert!(!"\u{200b}\n\r.".chars().any(is_space));
    }

    #[test]
    fn strips_colour_codes() {
        assert_eq!(uncoloured("\u{1b}[1;32mcrash\u{1b}[0m S1\u{1b}[K"), "crash S1");
        assert_eq!(uncoloured("crash\u{1b}[3"), "crash");
        assert_eq!(uncoloured("a\u{1b}[é"), "aé");
    }
}
