//! A query's names and values, as browsers write them.

use raftglass_run::percent::url_decode;

/// The pairs of a query in order, decoded. Those that track readers are left out. A name without `=` has no value.
pub(super) fn pairs(query: &str) -> impl Iterator<Item = (String, Option<String>)> {
    let query = query.strip_prefix('?').unwrap_or(query);
    // A link that is copied from the source of a page has `&amp;` between them.
    let pairs = query.split('&').map(|pair| pair.strip_prefix("amp;").unwrap_or(pair));
    let pairs = pairs.filter(|pair| !pair.is_empty()).map(|pair| match pair.split_once('=') {
        Some((name, value)) => (url_decode(name), Some(url_decode(value))),
        None => (url_decode(pair), None),
    });
    pairs.filter(|(name, _)| !tracks_readers(name))
}

/// Whether mail and chat programs, newsletters and search engines add this to links, to count who follows them.
fn tracks_readers(name: &str) -> bool {
    const NAMES: [&str; 13] = [
        "epik",
        "from",
        "igsh",
        "igshid",
        "isappinstalled",
        "mibextid",
        "mkt_tok",
        "nsukey",
        "ref",
        "spm",
        "srsltid",
        "tdsourcetag",
        "trk",
    ];
    const BEGINNINGS: [&str; 7] = ["utm_", "mc_", "pk_", "mtm_", "hsa_", "oly_", "_"];
    // Of a click or a reader: fbclid, msclkid, gbraid, rdt_cid, li_fat_id.
    const ENDS: [&str; 5] = ["clid", "clkid", "braid", "_cid", "_id"];
    NAMES.contains(&name)
        || BEGINNINGS.iter().any(|start| name.starts_with(start))
        || ENDS.iter().any(|end| name.ends_with(end))
}

/// A value as a query holds it. What reads well there and means nothing else stays as it is.
pub(super) fn encoded(value: &str) -> String {
    let mut text = String::with_capacity(value.len());
    for byte in value.bytes() {
        match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' => text.push(byte.into()),
            b'-' | b'_' | b'.' | b'~' | b'*' | b',' | b';' | b':' | b'/' | b'=' | b'@' | b'!' => {
                text.push(byte.into())
            }
            b' ' => text.push('+'),
            other => text.push_str(&format!("%{other:02X}")),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_encoded_is_decoded_to_the_same() {
        let all: String = (0..0x250).filter_map(char::from_u32).collect();
        assert_eq!(url_decode(&encoded(&all)), all);
        assert_eq!(encoded("elect S1 & \"x\"\n"), "elect+S1+%26+%22x%22%0A");
        assert_eq!(pairs(&format!("a={}&b", encoded("c&d=e"))).count(), 2);
    }

    #[test]
    fn what_others_add_to_a_link_is_not_in_it() {
        let names = |query| pairs(query).map(|(name, _)| name).collect::<Vec<_>>();
        assert_eq!(
            names(
                "?utm_source=mail&servers=5&amp;seed=1&fbclid=IwAR0&gclid=1&msclkid=a&mc_eid=3&_gl=1&igsh=x&from=timeline"
            ),
            ["servers", "seed"]
        );
        assert_eq!(names("?clients=3&utm=1&fro=1&%20"), ["clients", "utm", "fro", " "]);
    }
}
