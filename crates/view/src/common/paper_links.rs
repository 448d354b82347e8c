//! Links from citations such as `§5.2` to the pages of the Raft paper and the thesis.

/// URL of the extended Raft paper, to be followed by a page number.
const PAPER: &str = "https://raft.github.io/raft.pdf#page=";
const THESIS: &str = "https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf";

const SEPARATORS: [char; 5] = [';', ',', '；', '，', '、'];

/// Splits a citation such as `Figure 2, RequestVote 2; §5.4.1` into parts and separators, with a URL for each section or figure.
pub fn references(text: &str) -> impl Iterator<Item = (&str, Option<String>)> {
    let mut in_figure = false;
    text.split_inclusive(SEPARATORS).flat_map(move |part| {
        let word = part.trim_end_matches(SEPARATORS);
        let (before, word) = word.split_at(word.len() - word.trim_start().len());
        let after = &part[before.len() + word.len()..];
        // The part after a figure names something within that figure.
        let section = word.contains('§');
        let url = if section || !in_figure { citation_url(word) } else { None };
        in_figure |= !section && url.is_some();
        [(before, None), (word, url), (after, None)].into_iter().filter(|(text, _)| !text.is_empty())
    })
}

/// Returns the URL of a cited section or figure of the Raft paper, or `None` if `word` cites neither.
/// Sections that are not in the paper link to the thesis.
fn citation_url(word: &str) -> Option<String> {
    let page = match word.split_once('§') {
        Some((_, section)) => match section {
            "1" | "2" => 1,
            "5" => 3,
            "5.1" => 5,
            "5.2" | "5.3" => 6,
            "5.4" | "5.4.1" | "5.4.2" => 8,
            "5.4.3" => 9,
            "5.5" | "5.6" | "6" => 10,
            "7" => 11,
            "8" => 13,
            _ => return Some(THESIS.to_owned()),
        },
        None => match word.split(' ').next_back()? {
            "2" => 4,
            "3" | "4" | "5" => 5,
            "7" => 7,
            "8" => 9,
            _ => return None,
        },
    };
    Some(format!("{PAPER}{page}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn linked(text: &str) -> Vec<(&str, Option<String>)> {
        let parts: Vec<_> = references(text).collect();
        assert_eq!(parts.iter().map(|(text, _)| *text).collect::<String>(), text);
        let short = |url: String| match url.strip_prefix(PAPER) {
            Some(page) => page.to_owned(),
            None => "thesis".to_owned(),
        };
        let named = parts.into_iter().filter(|(text, _)| text.chars().count() > 1);
        named.map(|(text, url)| (text, url.map(short))).collect()
    }

    fn expected<'a>(parts: &[(&'a str, Option<&str>)]) -> Vec<(&'a str, Option<String>)> {
        parts.iter().map(|(text, page)| (*text, page.map(str::to_owned))).collect()
    }

    #[test]
    fn each_section_and_figure_links_to_its_page() {
        assert_eq!(linked("§5.2"), expected(&[("§5.2", Some("6"))]));
        assert_eq!(
            linked("§8; thesis §6.4"),
            expected(&[("§8", Some("13")), ("thesis §6.4", Some("thesis"))])
        );
        assert_eq!(linked("§6; §7"), expected(&[("§6", Some("10")), ("§7", Some("11"))]));
        assert_eq!(linked("论文 §9.6"), expected(&[("论文 §9.6", Some("thesis"))]));
        assert_eq!(linked("§5.4.2, Figure 8"), expected(&[("§5.4.2", Some("8")), ("Figure 8", Some("9"))]));
        let in_figure = [("图 2", Some("4")), ("AppendEntries 5", None), ("§5.3", Some("6"))];
        assert_eq!(linked("图 2，AppendEntries 5；§5.3"), expected(&in_figure));
    }
}
