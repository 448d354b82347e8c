//! Splitting and percent-encoding of URL query strings.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use raftglass_run::percent_decoding::url_decode;

/// Returns the decoded name-value pairs of a URL query string in order, omitting tracking parameters such as
/// `utm_source`. A name without `=` has no value.
pub(super) fn pairs(query: &str) -> impl Iterator<Item = (String, Option<String>)> {
    let query = query.strip_prefix('?').unwrap_or(query);
    // A link copied from HTML source has `&amp;` as its separator.
    let pairs = query.split('&').map(|pair| pair.strip_prefix("amp;").unwrap_or(pair));
    let pairs = pairs.filter(|pair| !pair.is_empty()).map(|pair| match pair.split_once('=') {
        Some((name, value)) => (url_decode(name), Some(url_decode(value))),
        None => (url_decode(pair), None),
    });
    pairs.filter(|(name, _)| !is_tracking_parameter(name))
}

/// Returns whether `name` is a parameter that mail and chat programs, newsletters, search engines or the file
/// areas of learning platforms add to links.
fn is_tracking_parameter(name: &str) -> bool {
    const NAMES: [&str; 19] = [
        "download",
        "download_frd",
        "epik",
        "forcedownload",
        "from",
        "igsh",
        "igshid",
        "inline",
        "isappinstalled",
        "mibextid",
        "mkt_tok",
        "nsukey",
        "ref",
        "sf_verifier",
        "spm",
        "srsltid",
        "tdsourcetag",
        "trk",
        "verifier",
    ];
    const PREFIXES: [&str; 7] = ["utm_", "mc_", "pk_", "mtm_", "hsa_", "oly_", "_"];
    // Click and user IDs: fbclid, msclkid, gbraid, rdt_cid, li_fat_id.
    const SUFFIXES: [&str; 5] = ["clid", "clkid", "braid", "_cid", "_id"];
    NAMES.contains(&name)
        || PREFIXES.iter().any(|prefix| name.starts_with(prefix))
        || SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
}

/// Percent-encodes a query value. Spaces become `+`, and unambiguous punctuation stays readable.
pub(super) fn encode(value: &str) -> String {
    #[rustfmt::skip]
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b' ').remove(b'-').remove(b'_').remove(b'.').remove(b'~').remove(b'*').remove(b',')
        .remove(b';').remove(b':').remove(b'/').remove(b'=').remove(b'@').remove(b'!');
    utf8_percent_encode(value, ESCAPED).to_string().replace(' ', "+")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encoding_round_trips() {
        let all: String = (0..0x250).filter_map(char::from_u32).collect();
        assert_eq!(url_decode(&encode(&all)), all);
        assert_eq!(encode("elect S1 & \"x\"\n"), "elect+S1+%26+%22x%22%0A");
        assert_eq!(pairs(&format!("a={}&b", encode("c&d=e"))).count(), 2);
    }

    #[test]
    fn ignores_tracking_parameters() {
        let names = |query| pairs(query).map(|(name, _)| name).collect::<Vec<_>>();
        assert_eq!(
            names(
                "?utm_source=mail&servers=5&amp;seed=1&fbclid=IwAR0&gclid=1&msclkid=a&mc_eid=3&_gl=1&igsh=x&from=timeline"
            ),
            ["servers", "seed"]
        );
        assert_eq!(names("?forcedownload=0&download=1&inline=1&verifier=a&lang=zh"), ["lang"]);
        assert_eq!(names("?clients=3&utm=1&fro=1&%20"), ["clients", "utm", "fro", " "]);
    }
}
