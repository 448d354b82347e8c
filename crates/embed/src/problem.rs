//! What can be wrong with the parameters, as data.

use super::hidden::Part;
use super::named::named;
use super::panel::Panel;
use super::persist::Persist;
use raftglass_sim::Micros;
use raftglass_text as text;
use std::fmt;

named! {
    /// A parameter that the page knows.
    pub enum Parameter listed in EVERY {
        /// `servers=5`
        Servers = "servers",
        /// `seed=42`
        Seed = "seed",
        /// `script=elect S1`
        Script = "script",
        /// `script-url=lessons/figure-8.raft`
        ScriptUrl = "script-url",
        /// `lesson=figure-8`
        Lesson = "lesson",
        /// `challenge=elect-s3`
        Challenge = "challenge",
        /// `practice=elected`
        Practice = "practice",
        /// `learn`
        Learn = "learn",
        /// `at=1500`
        At = "at",
        /// `speed=1/50`
        Speed = "speed",
        /// `autoplay=0`
        Autoplay = "autoplay",
        /// `paused`
        Paused = "paused",
        /// `embed`
        Embed = "embed",
        /// `panels=details,network*;logs`
        Panels = "panels",
        /// `hide=head,timeline`
        Hide = "hide",
        /// `lang=zh`
        Lang = "lang",
        /// `theme=dark`
        Theme = "theme",
        /// `present`
        Present = "present",
        /// `persist=named`
        Persist = "persist",
        /// `id=figure-8`
        Id = "id",
    }
}

impl Parameter {
    /// Those that version 0.1.0 began with.
    #[deprecated(note = "`Parameter::EVERY` has those that have come since, too")]
    pub const ALL: [Parameter; 16] = [
        Parameter::Servers,
        Parameter::Seed,
        Parameter::Script,
        Parameter::ScriptUrl,
        Parameter::At,
        Parameter::Speed,
        Parameter::Autoplay,
        Parameter::Paused,
        Parameter::Embed,
        Parameter::Panels,
        Parameter::Hide,
        Parameter::Lang,
        Parameter::Theme,
        Parameter::Present,
        Parameter::Persist,
        Parameter::Id,
    ];
}

/// Something in the URL that the page cannot follow.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Problem {
    /// There is no such parameter.
    Unknown {
        /// What the URL says.
        name: String,
    },
    /// The parameter stands there more than once; the first counts.
    Repeated {
        /// Which one.
        parameter: Parameter,
    },
    /// Its value cannot be used.
    Bad {
        /// Which one.
        parameter: Parameter,
        /// What the URL says.
        value: String,
        /// What would fit.
        because: Because,
    },
    /// It is not for an address with that other one, which says the same.
    Beside {
        /// Which one.
        parameter: Parameter,
        /// The one that counts.
        with: Parameter,
    },
    /// What is kept needs an `id`, by which it is found again.
    NeedsId {
        /// How it shall be kept.
        persist: Persist,
    },
}

/// Why a value cannot be used: what it is not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Because {
    /// A number of servers from 1 to `max`.
    NotAServerCount {
        /// The most servers.
        max: u8,
    },
    /// A whole number from 0 to `max`.
    NotASeed {
        /// The largest seed.
        max: u64,
    },
    /// Anything at all.
    Empty,
    /// Milliseconds from 0 to `max`.
    NotATime {
        /// The latest.
        max: Micros,
    },
    /// A speed from 1/1000 to 10.
    NotASpeed,
    /// On or off.
    NotASwitch,
    /// Panels of the side and of the bottom.
    NotALayout,
    /// Parts of the page.
    NotParts,
    /// A language of the page.
    NotALanguage,
    /// Light, dark or auto.
    NotATheme,
    /// None, session or named.
    NotAPersistence,
    /// A name for a run.
    NotAnId,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sentence = match self {
            Problem::Unknown { name } => {
                text::unknown_parameter(name, &Parameter::EVERY.map(Parameter::name))
            }
            Problem::Repeated { parameter } => text::repeated_parameter(parameter.name()),
            Problem::Bad { parameter, value, because } => {
                text::bad_parameter(parameter.name(), value, &because.fits())
            }
            Problem::Beside { parameter, with } => text::beside_parameter(parameter.name(), with.name()),
            Problem::NeedsId { persist } => text::needs_id(persist.name()),
        };
        f.write_str(&sentence)
    }
}

impl Because {
    /// What would fit, in words.
    #[must_use]
    pub fn fits(self) -> String {
        match self {
            Because::NotAServerCount { max } => text::fits_servers(max),
            Because::NotASeed { max } => text::fits_seed(max),
            Because::Empty => text::FITS_SCRIPT.to_string(),
            Because::NotATime { max } => text::fits_at(max),
            Because::NotASpeed => text::FITS_SPEED.to_string(),
            Because::NotASwitch => text::FITS_SWITCH.to_string(),
            Because::NotALayout => text::fits_panels(&Panel::EVERY.map(Panel::name)),
            Because::NotParts => text::fits_hide(&Part::EVERY.map(Part::name)),
            Because::NotALanguage => text::FITS_LANGUAGE.to_string(),
            Because::NotATheme => text::palette::FITS_THEME.to_string(),
            Because::NotAPersistence => text::FITS_PERSIST.to_string(),
            Because::NotAnId => text::FITS_ID.to_string(),
        }
    }
}
