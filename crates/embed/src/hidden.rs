//! The parts of the page that a host does without.

use super::named::named;
use std::fmt;
use std::str::FromStr;

named! {
    /// A part of the page that can be hidden; panels have [`Layout`](super::Layout).
    pub enum Part listed in EVERY {
        /// The line at the top: who leads, theme, language, share, help.
        Head = "head",
        /// The sentence that tells what happens.
        Narration = "narration",
        /// The timeline.
        Timeline = "timeline",
        /// Play, step and speed.
        Controls = "controls",
        /// The command line.
        Command = "command",
        /// What leads to other lessons, and to the page outside of the frame.
        Links = "links",
    }
}

impl Part {
    /// Those of the first releases.
    #[deprecated = "lacks new ones, which `EVERY` has"]
    pub const ALL: [Part; 5] = [Part::Head, Part::Narration, Part::Timeline, Part::Controls, Part::Command];
}

/// Which parts are hidden; none to begin with. In the address their names, with commas between.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Hidden(u8);

impl Hidden {
    /// Whether this part is.
    #[must_use]
    pub fn has(self, part: Part) -> bool {
        self.0 & bit(part) != 0
    }

    /// The same with this part shown if it was hidden, and hidden if it was shown.
    #[must_use]
    pub fn toggled(self, part: Part) -> Hidden {
        Hidden(self.0 ^ bit(part))
    }

    /// The parts that are.
    pub fn parts(self) -> impl Iterator<Item = Part> {
        Part::EVERY.into_iter().filter(move |part| self.has(*part))
    }
}

fn bit(part: Part) -> u8 {
    1 << part as u8
}

/// A text that does not name parts of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NotParts;

impl FromStr for Hidden {
    type Err = NotParts;

    fn from_str(text: &str) -> Result<Hidden, NotParts> {
        text.split(',').filter(|name| !name.is_empty()).try_fold(Hidden::default(), |hidden, name| {
            let part = Part::named(name).ok_or(NotParts)?;
            Ok(Hidden(hidden.0 | bit(part)))
        })
    }
}

impl fmt::Display for Hidden {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.parts().enumerate().try_for_each(|(number, part)| {
            let comma = if number > 0 { "," } else { "" };
            write!(f, "{comma}{}", part.name())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_printed_is_read_back() {
        for bits in 0..1 << Part::EVERY.len() {
            let hidden = Hidden(bits);
            assert_eq!(hidden.to_string().parse(), Ok(hidden));
        }
        assert_eq!("timeline,head".parse::<Hidden>().unwrap().to_string(), "head,timeline");
        assert_eq!("head,ring".parse::<Hidden>(), Err(NotParts));
    }

    #[test]
    fn a_part_is_hidden_and_shown_again() {
        let hidden = Hidden::default().toggled(Part::Command);
        assert!(hidden.has(Part::Command) && !hidden.has(Part::Head));
        assert_eq!(hidden.toggled(Part::Command), Hidden::default());
    }
}
