//! Percent-decoding of URL components.

use percent_encoding::percent_decode_str;

/// Percent-decodes `text`: `%41` becomes `A` and `+` a space. A percent sign that is not followed by two
/// hexadecimal digits is kept, and invalid UTF-8 is replaced.
pub fn url_decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_escapes_and_keeps_malformed_ones() {
        assert_eq!(url_decode("a%2Fb+c%C3%A9"), "a/b cé");
        assert_eq!(url_decode("100%"), "100%");
        assert_eq!(url_decode("%4"), "%4");
        assert_eq!(url_decode("%zz%41"), "%zzA");
        assert_eq!(url_decode("%FF"), "\u{fffd}");
        assert_eq!(url_decode("1%2B1+%252B"), "1+1 %2B");
    }
}
