//! The link that transfers a learner's progress to another browser.

use super::released;
use crate::learn::course::CourseStatus;
use raftglass_run::share::undo_transport_encoding;

const LINK_PREFIX: &str = "learned=";
/// The first word, which is the version of the format. The links of releases up to 0.10.0 have none.
const VERSION: &str = "v1";
/// The last word, without which a link is truncated.
const END: &str = "end";

/// A link that transfers a learner's progress to another browser. Its fragment has the words of the
/// [`CourseStatus`], separated by dots: `#learned=v1.first-election.elect-s3*2.elected~2~110.end`.
#[derive(PartialEq, Eq, Debug)]
pub struct ProgressLink {
    pub status: CourseStatus,
    /// Whether the link was truncated.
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
        let words = words.replace('.', " ");
        // A truncated last word may look like another one.
        let (whole_words, last) = words.rsplit_once(' ').unwrap_or(("", &words));
        Some(if words.split(' ').next() == Some(VERSION) {
            ProgressLink { status: CourseStatus::read(whole_words), is_cut: last != END }
        } else {
            let is_cut = !last.is_empty() && !released::can_end_link(last);
            ProgressLink { status: released::read(&words), is_cut }
        })
    }
}

/// Returns the URL fragment of a [`ProgressLink`], without `#`.
#[must_use]
pub fn link_fragment(status: &CourseStatus) -> String {
    let words = format!("{VERSION} {status} {END}");
    format!("{LINK_PREFIX}{}", words.split_whitespace().collect::<Vec<_>>().join("."))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINK: &str = "learned=v1.first-election.elect-s3*12.place-figure-8@4-1.timing~2~110.end";

    #[test]
    fn parses_encoded_and_punctuated_links() {
        let whole = ProgressLink::read(LINK).expect("a link");
        assert_eq!((link_fragment(&whole.status).as_str(), whole.is_cut), (LINK, false));
        let encoded = LINK.replace('=', "%3D").replace('*', "%2A").replace('@', "%40").replace('~', "%7E");
        for mangled in [encoded.replace('%', "%25"), encoded, format!("{LINK})."), format!("{LINK}%3E")] {
            assert_eq!(ProgressLink::read(&mangled).as_ref(), Some(&whole), "{mangled}");
        }
        assert_eq!(
            ProgressLink::read("learned=elect-s3*2)").map(|link| link.status.progress.solved()),
            Some(1)
        );
        assert_eq!(ProgressLink::read("run=1.0"), None);
    }

    #[test]
    fn a_link_that_is_cut_anywhere_is_truncated_and_invents_nothing() {
        for end in LINK_PREFIX.len() + 1..LINK.len() {
            let cut = ProgressLink::read(&LINK[..end]).expect("a link");
            assert!(cut.is_cut, "{end}");
            assert!(
                cut.status
                    .to_string()
                    .split_whitespace()
                    .all(|word| LINK.split('.').any(|whole| whole == word))
            );
        }
    }

    #[test]
    fn truncated_released_link_keeps_complete_words() {
        let cut = ProgressLink::read("learned=first-election.elect-s").expect("a link");
        assert_eq!((cut.status.progress.done(), cut.is_cut), (1, true));
        assert_eq!(ProgressLink::read("learned=").map(|link| link.is_cut), Some(false));
    }

    #[test]
    fn released_link_that_ends_among_the_places_is_truncated() {
        let cut = ProgressLink::read("learned=place-figure-8@4-1").expect("a link");
        assert!(cut.is_cut);
    }
}
