//! Converts the JavaScript options of a cluster, which are the settings of a script's first line in camel
//! case.

use raftglass_script::script::{LineError, Script};
use raftglass_sim::Setup;
use std::fmt;

/// The value of a cluster option, as passed from JavaScript.
#[derive(Clone, PartialEq, Debug)]
pub enum OptionValue {
    /// A boolean, for an option that is on or off.
    Switch(bool),
    /// Milliseconds for a duration, a probability from 0 to 1 for `loss` and `duplication`, and otherwise an
    /// integer.
    Number(f64),
    /// Minimum and maximum duration, in milliseconds.
    Range(f64, f64),
    /// A value in script syntax, such as `"150..300ms"`.
    Text(String),
}

/// Error for an option with an unknown name or an invalid value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BadOption {
    /// Name of the option.
    pub option: String,
    /// The value that was given.
    pub found: String,
    /// Description of the valid values or names.
    pub expected: String,
}

/// Names of the cluster settings whose value is a duration.
const DURATION_SETTINGS: [&str; 2] = ["heartbeat", "client-patience"];
/// Names of the cluster settings whose value is a range of durations.
const RANGE_SETTINGS: [&str; 3] = ["election-timeout", "latency", "disk"];
/// Names of the cluster settings whose value is a probability per message.
const PROBABILITY_SETTINGS: [&str; 2] = ["loss", "duplication"];
/// Scale of probabilities in scripts, which are in parts per million.
const MILLION: f64 = 1e6;

const EXPECTED_DURATION: &str = "a number of milliseconds, or a string with its unit like \"50ms\"";
const EXPECTED_RANGE: &str =
    "a number of milliseconds, two of them in an array, or a string with its unit like \"150..300ms\"";
const EXPECTED_PROBABILITY: &str = "a fraction from 0 to 1";

impl fmt::Display for BadOption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let BadOption { option, found, expected } = self;
        write!(f, "option {option}: found {found}, expected {expected}")
    }
}

impl std::error::Error for BadOption {}

/// Builds the setup of a cluster from options. Omitted options have the page's defaults, with seed 1 and five
/// servers.
///
/// # Errors
/// Returns an error for the first unknown option or invalid value. [`Setup::check`] validates the
/// combination.
pub fn setup(options: &[(String, OptionValue)]) -> Result<Setup, BadOption> {
    let mut line = "raftglass".to_owned();
    for (option, value) in options {
        let setting = format!(" {}={}", to_kebab_case(option), to_script_value(option, value)?);
        // Parse each setting separately, so that an error can be attributed to its option.
        parse_setup(&format!("raftglass{setting}")).map_err(|error| BadOption {
            option: option.clone(),
            found: display_value(value),
            // Suggest the closest valid word, if there is one.
            expected: to_camel_case(
                &error.nearest().map_or_else(|| error.expected.to_string(), str::to_owned),
            ),
        })?;
        line.push_str(&setting);
    }
    parse_setup(&line).map_err(|error| BadOption {
        option: options.iter().map(|(option, _)| option.as_str()).collect::<Vec<_>>().join(", "),
        found: error.found.to_string(),
        expected: to_camel_case(&error.expected.to_string()),
    })
}

fn parse_setup(line: &str) -> Result<Setup, LineError> {
    match Script::parse_typed(line) {
        Ok(script) => Ok(script.setup()),
        // The list of errors is never empty.
        Err(errors) => {
            errors.into_iter().next().map_or_else(|| Ok(Setup::new(1, 5)), |error| Err(error.error))
        }
    }
}

/// Formats the value of an option in script syntax.
fn to_script_value(option: &str, value: &OptionValue) -> Result<String, BadOption> {
    let setting = to_kebab_case(option);
    let is = |settings: &[&str]| settings.contains(&setting.as_str());
    let invalid = |expected: &str| BadOption {
        option: option.to_owned(),
        found: display_value(value),
        expected: expected.to_owned(),
    };
    let micros = |millis: f64| {
        to_safe_integer(millis * 1000.0)
            .ok_or_else(|| invalid(if is(&DURATION_SETTINGS) { EXPECTED_DURATION } else { EXPECTED_RANGE }))
    };
    Ok(match value {
        OptionValue::Switch(on) => if *on { "on" } else { "off" }.to_owned(),
        OptionValue::Number(millis) if is(&DURATION_SETTINGS) => format!("{}us", micros(*millis)?),
        OptionValue::Number(millis) if is(&RANGE_SETTINGS) => format!("{0}..{0}us", micros(*millis)?),
        OptionValue::Range(min, max) if is(&RANGE_SETTINGS) => {
            format!("{}..{}us", micros(*min)?, micros(*max)?)
        }
        OptionValue::Number(probability) if is(&PROBABILITY_SETTINGS) => {
            let probability = to_safe_integer(probability * MILLION).filter(|_| *probability <= 1.0);
            probability.ok_or_else(|| invalid(EXPECTED_PROBABILITY))?.to_string()
        }
        OptionValue::Number(number) if number.fract() != 0.0 => return Err(invalid("a whole number")),
        OptionValue::Number(number) => {
            to_safe_integer(*number).ok_or_else(|| invalid("a non-negative whole number"))?.to_string()
        }
        OptionValue::Range(..) => return Err(invalid("a single value")),
        OptionValue::Text(text) if is(&DURATION_SETTINGS) => without_spaces(text),
        OptionValue::Text(text) if is(&RANGE_SETTINGS) => {
            let text = without_spaces(text);
            if text.contains("..") { text } else { format!("{text}..{text}") }
        }
        OptionValue::Text(text) if is(&PROBABILITY_SETTINGS) && text.parse::<u32>().is_err() => {
            return Err(invalid(EXPECTED_PROBABILITY));
        }
        OptionValue::Text(text) if text.is_empty() || text.contains(|c: char| !c.is_ascii_graphic()) => {
            return Err(invalid("one word"));
        }
        OptionValue::Text(text) => text.clone(),
    })
}

fn without_spaces(text: &str) -> String {
    text.split_whitespace().collect()
}

/// Returns whether a probability is given as a string.
///
/// Such a string is in parts per million, as in a script, whereas a number is from 0 to 1.
#[cfg(any(target_arch = "wasm32", test))]
#[must_use]
pub fn is_per_million(option: &str, value: &OptionValue) -> bool {
    matches!(value, OptionValue::Text(_)) && PROBABILITY_SETTINGS.contains(&option)
}

/// Rounds to the nearest integer. Returns `None` if the result is negative or above JavaScript's
/// `Number.MAX_SAFE_INTEGER`.
fn to_safe_integer(number: f64) -> Option<u64> {
    let rounded = number.round();
    // The range check makes the cast lossless.
    (0.0..=9_007_199_254_740_991.0).contains(&rounded).then_some(rounded as u64)
}

/// Formats a value for an error message, and truncates strings to 40 characters.
fn display_value(value: &OptionValue) -> String {
    match value {
        OptionValue::Switch(on) => on.to_string(),
        OptionValue::Number(number) => number.to_string(),
        OptionValue::Range(min, max) => format!("[{min}, {max}]"),
        OptionValue::Text(text) => format!("{:?}", text.chars().take(40).collect::<String>()),
    }
}

/// Converts `electionTimeout` to `election-timeout`. Invalid characters become `?`, which no setting name
/// contains.
fn to_kebab_case(name: &str) -> String {
    let mut kebab = String::new();
    for letter in name.chars().take(80) {
        match letter {
            'A'..='Z' if !kebab.is_empty() => kebab.extend(['-', letter.to_ascii_lowercase()]),
            'a'..='z' => kebab.push(letter),
            _ => kebab.push('?'),
        }
    }
    kebab
}

/// Converts every kebab-case word in `text` to camel case, such as `election-timeout` to `electionTimeout`.
fn to_camel_case(text: &str) -> String {
    let mut camel = String::new();
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let joined = camel.ends_with(|before: char| before.is_ascii_lowercase()) && letter == '-';
        match letters.next_if(|next| joined && next.is_ascii_lowercase()) {
            Some(next) => camel.push(next.to_ascii_uppercase()),
            None => camel.push(letter),
        }
    }
    camel
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::{Micros, Span};

    fn setup_with(option: &str, value: OptionValue) -> Result<Setup, BadOption> {
        setup(&[(option.to_owned(), value)])
    }

    #[test]
    fn converts_options_to_settings() {
        use OptionValue::{Number, Range, Switch, Text};
        let valid_setup = |option, value| setup_with(option, value).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(valid_setup("servers", Number(3.0)).servers, 3);
        assert_eq!(valid_setup("seed", Number(9_007_199_254_740_991.0)).seed, (1 << 53) - 1);
        assert!(!valid_setup("noop", Switch(false)).options.noop_on_election);
        assert!(!valid_setup("commitOnlyCurrentTerm", Switch(false)).rules.commit_only_current_term);
        assert_eq!(
            valid_setup("electionTimeout", Range(150.5, 300.0)).dials.election_timeout.min,
            Micros(150_500)
        );
        assert_eq!(
            valid_setup("electionTimeout", Text("2..3s".into())).dials.election_timeout,
            Span::millis(2000, 3000)
        );
        assert_eq!(valid_setup("latency", Number(7.0)).dials.latency, Span::millis(7, 7));
        assert_eq!(valid_setup("heartbeat", Number(0.5)).dials.heartbeat, Micros(500));
        assert_eq!(valid_setup("loss", Number(0.25)).dials.loss_ppm, 250_000);
        assert_eq!(valid_setup("latency", Text("7 ms".into())).dials.latency, Span::millis(7, 7));
        assert_eq!(valid_setup("heartbeat", Text("1s".into())).dials.heartbeat, Micros::from_millis(1000));
        assert_eq!(valid_setup("loss", Text("200000".into())).dials.loss_ppm, 200_000);
        assert_eq!(valid_setup("servers", Text("3".into())).servers, 3);
        assert!(!valid_setup("noop", Text("off".into())).options.noop_on_election);
        assert_eq!(setup(&[]).map(|setup| (setup.seed, setup.servers)), Ok((1, 5)));
    }

    #[test]
    fn detects_probability_in_a_string() {
        let is_detected = |option, text: &str| is_per_million(option, &OptionValue::Text(text.into()));
        assert!(is_detected("loss", "200000") && !is_detected("servers", "3"));
        assert!(!is_per_million("loss", &OptionValue::Number(0.2)));
    }

    #[test]
    fn errors_name_the_invalid_option() {
        use OptionValue::{Number, Range, Switch, Text};
        for (option, value, expected) in [
            ("server", Number(3.0), "servers"),
            ("Servers", Number(3.0), "servers"),
            ("servers", Number(1.5), "a whole number"),
            ("servers", Number(f64::NAN), "a whole number"),
            ("servers", Number(-1.0), "a non-negative whole number"),
            ("servers", Number(1e300), "a non-negative whole number"),
            ("servers", Number(256.0), "NUMBER from 0 to 255"),
            ("servers", Text("5 seed=3".into()), "one word"),
            ("servers", Range(1.0, 2.0), "a single value"),
            ("electionTimeout", Number(-1.0), "a number of milliseconds"),
            ("electionTimeout", Range(1.0, f64::INFINITY), "a number of milliseconds"),
            ("heartbeat", Text("50000".into()), "a unit: ms, or us"),
            ("latency", Text("5000..15000".into()), "a unit: ms, or us"),
            ("latency", Text("7".into()), "a unit: ms, or us"),
            ("heartbeat", Text("50 apples".into()), "a duration"),
            ("latency", Text("15..5msms".into()), "two durations"),
            ("loss", Number(1.5), "a fraction from 0 to 1"),
            ("loss", Text("0.2".into()), "a fraction from 0 to 1"),
            ("loss", Text("20%".into()), "a fraction from 0 to 1"),
            ("noop", Text("maybe".into()), "on"),
            ("noop", Number(1.0), "on"),
            ("seed", Switch(true), "NUMBER"),
            ("election-timeout", Number(1.0), "electionTimeout"),
            ("", Number(1.0), "electionTimeout"),
            ("x\ny", Number(1.0), "electionTimeout"),
        ] {
            let error = setup_with(option, value).expect_err(option);
            assert_eq!(error.option, option);
            assert!(error.expected.contains(expected), "{error}");
        }
        let twice = [("seed", 1.0), ("seed", 2.0)].map(|(name, value)| (name.to_owned(), Number(value)));
        assert!(setup(&twice).is_err());
    }
}
