//! What addresses hold in place of letters that they cannot.

use percent_encoding::percent_decode_str;

/// A text as it was before it was encoded for an address: `+` is a space and `%41` an A; a percent sign that is not
/// followed by two hexadecimal digits stands for itself.
pub fn decoded(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_browsers_write_is_read_back() {
        assert_eq!(decoded("a%2Fb+c%C3%A9"), "a/b cé");
        assert_eq!(decoded("100%"), "100%");
        assert_eq!(decoded("%4"), "%4");
        assert_eq!(decoded("%zz%41"), "%zzA");
        assert_eq!(decoded("%FF"), "\u{fffd}");
        assert_eq!(decoded("1%2B1+%252B"), "1+1 %2B");
    }
}
