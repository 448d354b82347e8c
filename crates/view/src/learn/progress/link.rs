//! The link that transfers a learner's progress to another browser.

use super::Progress;
use raftglass_practice::Learner;
use raftglass_run::share::undo_transport_encoding;

const LINK_PREFIX: &str = "learned=";

/// A link that transfers a learner's progress to another browser. Its fragment lists lessons, challenges and
/// exam skills, separated by dots: `#learned=first-election.elect-s3*2.elected~2~110`.
#[derive(PartialEq, Eq, Debug)]
pub struct ProgressLink {
    pub progress: Progress,
    pub learner: Learner,
    /// Whether the link was truncated within a word.
    pub is_cut: bool,
}

impl ProgressLink {
    /// Parses a URL fragment, even if a mail or chat program has percent-encoded it. Returns `None` if it is
    /// not a progress link.
    #[must_use]
    pub fn read(fragment: &str) -> Option<ProgressLink> {
        let fragment = undo_transport_encoding(fragment);
        let words =
            fragment.strip_prefix(LINK_PREFIX)?.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        // A whole link never ends with a place or a total.
        let is_unknown = |word: &str| {
            Progress::read(word).to_string().is_empty() && Learner::read(word) == Learner::default()
        };
        let is_cut = words.rsplit('.').next().is_some_and(|last| !last.is_empty() && is_unknown(last));
        let words = words.replace('.', " ");
        Some(ProgressLink { progress: Progress::read(&words), learner: Learner::read(&words), is_cut })
    }
}

/// Returns the URL fragment of a [`ProgressLink`], without `#`.
#[must_use]
pub fn link_fragment(progress: &Progress, learner: &Learner) -> String {
    // Earlier releases skip places and totals, but report a link that ends with one as truncated.
    let words = format!("{} {} {progress} {learner}", progress.places_text(), learner.totals_text());
    format!("{LINK_PREFIX}{}", words.split_whitespace().collect::<Vec<_>>().join("."))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINK: &str = "learned=place-figure-8@4-1.first-election.elect-s3*2.figure-8@4-1.elected~2~110";

    #[test]
    fn parses_encoded_and_punctuated_links() {
        let whole = ProgressLink::read(LINK).expect("a link");
        assert_eq!((link_fragment(&whole.progress, &whole.learner).as_str(), whole.is_cut), (LINK, false));
        let encoded = LINK.replace('=', "%3D").replace('*', "%2A").replace('@', "%40").replace('~', "%7E");
        for mangled in [encoded.replace('%', "%25"), encoded, format!("{LINK})."), format!("{LINK}%3E")] {
            assert_eq!(ProgressLink::read(&mangled).as_ref(), Some(&whole), "{mangled}");
        }
        assert_eq!(ProgressLink::read("learned=elect-s3*2)").map(|link| link.progress.solved()), Some(1));
        assert_eq!(ProgressLink::read("run=1.0"), None);
    }

    #[test]
    fn truncated_link_keeps_complete_words() {
        let cut = ProgressLink::read("learned=first-election.elect-s").expect("a link");
        assert_eq!((cut.progress.done(), cut.is_cut), (1, true));
        assert_eq!(ProgressLink::read("learned=").map(|link| link.is_cut), Some(false));
    }

    #[test]
    fn link_that_ends_among_the_places_is_truncated() {
        let cut = ProgressLink::read("learned=place-figure-8@4-1").expect("a link");
        assert!(cut.is_cut);
    }
}
