//! Signs that stand for those on every keyboard.

use std::borrow::Cow;

/// What separates words: the space, and what editors, web pages and input methods put in its place, a byte-order mark
/// included.
#[must_use]
pub fn is_space(letter: char) -> bool {
    match letter {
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

/// What takes no room and says nothing: the zero-width space, places where a word may break, marks of direction.
#[must_use]
pub fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2064}' | '\u{2066}'..='\u{2069}'
    )
}

/// The sign of ASCII for which an input method or a word processor has put this one: `＝` is `=`, `５` is `5`, `–` is `-`.
/// Others are as they are.
#[must_use]
pub fn half_width(letter: char) -> char {
    let shifted = |first: char, to: char| {
        let ascii = u32::from(letter) - u32::from(first) + u32::from(to);
        char::from_u32(ascii).unwrap_or(letter)
    };
    match letter {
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
        _ => letter,
    }
}

/// The signs that can end a text in quotes which begins with this one; `None` for a sign that begins none.
#[must_use]
pub fn closing(opening: char) -> Option<&'static [char]> {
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

/// A text without what tells a terminal its colours.
#[must_use]
pub fn uncoloured(text: &str) -> Cow<'_, str> {
    let mut parts = text.split("\u{1b}[");
    let first = parts.next().unwrap_or_default();
    let mut plain = Cow::Borrowed(first);
    for part in parts {
        let end = part.find(|letter: char| !matches!(letter, ' '..='?'));
        let after = end.map_or("", |end| part.get(end + 1..).unwrap_or(&part[end..]));
        plain.to_mut().push_str(after);
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signs_of_input_methods_are_those_of_a_keyboard() {
        let typed = "ｃｒａｓｈ Ｓ５：＝｜＂～ –—− ٣۴ 》。 é领";
        assert_eq!(typed.chars().map(half_width).collect::<String>(), "crash S5:=|\"~ --- 34 >. é领");
        assert!("\u{a0}\u{3000}\u{2009}\u{202f}\t\u{feff} ".chars().all(is_space));
        assert!(!"\u{200b}\n\r.".chars().any(is_space));
    }

    #[test]
    fn colours_are_taken_off() {
        assert_eq!(uncoloured("\u{1b}[1;32mcrash\u{1b}[0m S1\u{1b}[K"), "crash S1");
        assert_eq!(uncoloured("crash\u{1b}[3"), "crash");
        assert_eq!(uncoloured("a\u{1b}[é"), "aé");
    }
}
