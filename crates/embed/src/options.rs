//! The `Options` type, and its parsing from the page's URL parameters.
//!
//! The parameters are `servers`, `seed`, `script`, `script-url`, `lesson`, `challenge`, `practice`, `learn`,
//! `rules`, `write`, `at`, `speed`, `autoplay`, `paused`, `embed`, `panels`, `hide`, `theme`, `lang`,
//! `present`, `persist` and `id`.

use super::hidden_parts::Hidden;
use super::layout::Layout;
use super::persist::Persist;
use super::problem::{Parameter, Problem, ValueError};
use super::query_encoding::pairs;
use super::speed::Speed;
use super::theme::Theme;
use raftglass_run::RunId;
use raftglass_sim::Micros;
use raftglass_text::Language;
use raftglass_text::learn::{challenges, lessons};

/// Maximum seed: the largest safe integer in JavaScript, 2^53 − 1.
pub const MAX_SEED: u64 = (1 << 53) - 1;

/// Maximum number of servers in a cluster on the page.
pub const MAX_SERVERS: u8 = 9;

/// Length in characters above which web servers reject a URL, and mail and chat programs truncate it.
pub const MAX_URL_CHARS: usize = 8_000;

/// Maximum start time for the `at` parameter: one hour of virtual time.
pub const MAX_AT: Micros = Micros::from_millis(3_600_000);

/// Sentinel value of [`Options::at`] for `at=end`, which starts at the end of the script.
pub const SCRIPT_END: Micros = Micros(u64::MAX);

/// The options parsed from the page's URL parameters. An absent parameter is `None` or has its default value.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Options {
    /// The number of servers, 1 to 9.
    pub servers: Option<u8>,
    /// The seed of the run, below 2^53.
    pub seed: Option<u64>,
    /// The script that starts the run. It determines the number of servers and the seed.
    pub script: Option<ScriptSource>,
    /// Whether the list of lessons is open.
    pub learn: bool,
    /// Whether *Write Raft* is shown instead of the cluster.
    pub write: bool,
    /// The virtual time to start at, in microseconds: up to [`MAX_AT`], or [`SCRIPT_END`] for the end of the
    /// script, if there is one.
    pub at: Option<Micros>,
    /// The playback speed.
    pub speed: Option<Speed>,
    /// Whether playback starts paused.
    pub paused: bool,
    /// Whether the page uses its compact layout, for embedding in an iframe.
    pub embed: bool,
    /// The panel layout.
    pub panels: Option<Layout>,
    /// The hidden parts of the page, other than panels.
    pub hide: Hidden,
    /// The language of the user interface.
    pub language: Option<Language>,
    /// The color theme.
    pub theme: Option<Theme>,
    /// Whether the page begins in presenter mode, for a lecture hall.
    pub present: bool,
    /// The storage that persists the run. Any value other than [`Persist::None`] requires an `id`.
    pub persist: Option<Persist>,
    /// The name that identifies the run in the browser's storage, and the frame in messages.
    pub id: Option<RunId>,
}

/// Prefix of the script URL that selects generated exam questions instead of a file. It is followed by a kind
/// of question or the name of one, as in `practice:elected`.
pub const PRACTICE: &str = "practice:";

/// The script URL that selects *Write the rules* instead of a file.
pub const RULES: &str = "rules:";

/// The source of the script that starts a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ScriptSource {
    /// The script's text, given inline.
    Text(String),
    /// A same-origin URL of the script, relative to the page.
    Url(String),
}

/// Parses a URL query string, with or without the leading `?`.
///
/// Returns the options, and a problem for each unknown, invalid, repeated or conflicting parameter. Such
/// parameters are ignored; of a repeated parameter, the first occurrence is used.
#[must_use]
pub fn parse(query: &str) -> (Options, Vec<Problem>) {
    let mut options = Options::default();
    let mut problems = Vec::new();
    let (mut seen, mut valid) = (Vec::new(), Vec::new());
    for (name, value) in pairs(query) {
        match Parameter::named(&name) {
            None => problems.push(Problem::Unknown { name }),
            Some(parameter) if seen.contains(&parameter) => problems.push(Problem::Repeated { parameter }),
            Some(parameter) => {
                if let Some(with) = opposite(parameter).filter(|with| valid.contains(with)) {
                    problems.push(Problem::Beside { parameter, with });
                    continue;
                }
                seen.push(parameter);
                match set(&mut options, parameter, value.as_deref()) {
                    Ok(()) => valid.push(parameter),
                    Err(because) => {
                        problems.push(Problem::Bad { parameter, value: value.unwrap_or_default(), because });
                    }
                }
            }
        }
    }
    problems.extend(remove_conflicts(&mut options, &valid));
    (options, problems)
}

/// Returns the parameter with the opposite meaning: `paused` for `autoplay` and vice versa, and `None` for
/// all others.
fn opposite(parameter: Parameter) -> Option<Parameter> {
    match parameter {
        Parameter::Paused => Some(Parameter::Autoplay),
        Parameter::Autoplay => Some(Parameter::Paused),
        _ => None,
    }
}

/// Removes and reports the options that are valid alone but conflict with other options. `valid` lists the
/// parameters that have a valid value.
fn remove_conflicts(options: &mut Options, valid: &[Parameter]) -> Vec<Problem> {
    let mut problems = Vec::new();
    if let Some(source) = &options.script {
        // Exam questions are generated from the `seed` parameter, so it is allowed with them.
        let is_practice = matches!(source, ScriptSource::Url(url) if url.starts_with(PRACTICE));
        let set_by_script = [
            (options.servers.is_some(), Parameter::Servers),
            (options.seed.is_some() && !is_practice, Parameter::Seed),
        ];
        let script = match source {
            ScriptSource::Text(_) => Parameter::Script,
            ScriptSource::Url(url)
                if lessons::name_at(url).is_some() && valid.contains(&Parameter::Lesson) =>
            {
                Parameter::Lesson
            }
            ScriptSource::Url(url)
                if challenges::name_at(url).is_some() && valid.contains(&Parameter::Challenge) =>
            {
                Parameter::Challenge
            }
            ScriptSource::Url(_) if is_practice && valid.contains(&Parameter::Practice) => {
                Parameter::Practice
            }
            ScriptSource::Url(url) if url == RULES && valid.contains(&Parameter::Rules) => Parameter::Rules,
            ScriptSource::Url(_) => Parameter::ScriptUrl,
        };
        let conflict = |parameter| Problem::Beside { parameter, with: script };
        problems.extend(
            set_by_script.into_iter().filter(|(is_set, _)| *is_set).map(|(_, parameter)| conflict(parameter)),
        );
        options.servers = None;
        options.seed.take_if(|_| !is_practice);
        let others = [
            Parameter::Script,
            Parameter::ScriptUrl,
            Parameter::Lesson,
            Parameter::Challenge,
            Parameter::Practice,
            Parameter::Rules,
        ];
        let others = others.into_iter().filter(|other| *other != script && valid.contains(other));
        problems.extend(others.map(conflict));
    } else if options.at == Some(SCRIPT_END) {
        options.at = None;
        problems.push(Problem::Bad {
            parameter: Parameter::At,
            value: END.to_owned(),
            because: ValueError::NotATime { max: MAX_AT },
        });
    }
    let persistent = options.persist.filter(|persist| *persist != Persist::None);
    if let Some(persist) = persistent.filter(|_| options.id.is_none()) {
        problems.push(Problem::NeedsId { persist });
        options.persist = None;
    }
    problems
}

fn set(options: &mut Options, parameter: Parameter, value: Option<&str>) -> Result<(), ValueError> {
    match parameter {
        Parameter::Servers => options.servers = Some(parse_servers(value)?),
        Parameter::Seed => options.seed = Some(parse_seed(value)?),
        Parameter::Script => {
            set_script(options, ScriptSource::Text(non_blank(value).ok_or(ValueError::Empty)?))
        }
        Parameter::ScriptUrl => {
            set_script(options, ScriptSource::Url(non_blank(value).ok_or(ValueError::Empty)?))
        }
        Parameter::Lesson => {
            let name = non_blank(value).ok_or(ValueError::Empty)?;
            set_script(options, ScriptSource::Url(lessons::address_of(&name)));
        }
        Parameter::Challenge => {
            let name = non_blank(value).ok_or(ValueError::Empty)?;
            set_script(options, ScriptSource::Url(challenges::address_of(&name)));
        }
        Parameter::Practice => {
            set_script(options, ScriptSource::Url(PRACTICE.to_owned() + value.unwrap_or_default()));
        }
        Parameter::Rules => {
            if parse_switch(value)? {
                set_script(options, ScriptSource::Url(RULES.to_owned()));
            }
        }
        Parameter::Learn => options.learn = parse_switch(value)?,
        Parameter::Write => options.write = parse_switch(value)?,
        Parameter::At => options.at = Some(parse_at(value).ok_or(ValueError::NotATime { max: MAX_AT })?),
        Parameter::Speed => options.speed = Some(value.and_then(Speed::parse).ok_or(ValueError::NotASpeed)?),
        Parameter::Autoplay => options.paused = !parse_switch(value)?,
        Parameter::Paused => options.paused = parse_switch(value)?,
        Parameter::Embed => options.embed = parse_switch(value)?,
        Parameter::Panels => {
            options.panels = Some(value.and_then(|text| text.parse().ok()).ok_or(ValueError::NotALayout)?)
        }
        Parameter::Hide => {
            options.hide = value.and_then(|text| text.parse().ok()).ok_or(ValueError::NotParts)?
        }
        Parameter::Lang => {
            options.language = Some(value.and_then(Language::of_tag).ok_or(ValueError::NotALanguage)?)
        }
        Parameter::Theme => options.theme = Some(value.and_then(Theme::named).ok_or(ValueError::NotATheme)?),
        Parameter::Present => options.present = parse_switch(value)?,
        Parameter::Persist => {
            options.persist = Some(value.and_then(Persist::named).ok_or(ValueError::NotAPersistence)?);
        }
        Parameter::Id => options.id = Some(value.and_then(RunId::new).ok_or(ValueError::NotAnId)?),
    }
    Ok(())
}

/// Sets the script source, unless an earlier parameter has set one.
fn set_script(options: &mut Options, script: ScriptSource) {
    options.script.get_or_insert(script);
}

fn non_blank(value: Option<&str>) -> Option<String> {
    value.filter(|text| !text.trim().is_empty()).map(str::to_owned)
}

/// The value of the `at` parameter that selects the end of the script.
pub(super) const END: &str = "end";

/// Parses the start time in the `at` parameter: virtual milliseconds with up to three decimal places, or
/// `end`. Returns `None` if it is invalid or later than one hour.
fn parse_at(value: Option<&str>) -> Option<Micros> {
    if value == Some(END) {
        return Some(SCRIPT_END);
    }
    let (millis, rest) = value?.split_once('.').unwrap_or((value?, "0"));
    if !(1..=3).contains(&rest.len()) {
        return None;
    }
    let micros = parse_digits(Some(rest))? * 10_u64.pow(3 - u32::try_from(rest.len()).ok()?);
    let at = Micros(parse_digits(Some(millis))?.checked_mul(1_000)?.checked_add(micros)?);
    (at <= MAX_AT).then_some(at)
}

fn parse_servers(value: Option<&str>) -> Result<u8, ValueError> {
    let error = ValueError::NotAServerCount { max: MAX_SERVERS };
    parse_digits(value)
        .and_then(|number| u8::try_from(number).ok())
        .filter(|n| (1..=MAX_SERVERS).contains(n))
        .ok_or(error)
}

fn parse_seed(value: Option<&str>) -> Result<u64, ValueError> {
    parse_digits(value).filter(|seed| *seed <= MAX_SEED).ok_or(ValueError::NotASeed { max: MAX_SEED })
}

/// Parses an integer that consists only of ASCII digits, without a sign or spaces.
fn parse_digits(value: Option<&str>) -> Option<u64> {
    value.filter(|text| text.bytes().all(|byte| byte.is_ascii_digit()))?.parse().ok()
}

fn parse_switch(value: Option<&str>) -> Result<bool, ValueError> {
    match value {
        None | Some("" | "1" | "true") => Ok(true),
        Some("0" | "false") => Ok(false),
        Some(_) => Err(ValueError::NotASwitch),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_all_parameters_together() {
        let (options, problems) = parse(
            "?servers=7&seed=9007199254740991&speed=1/50&paused&embed=1&panels=script;logs&lang=zh-CN&theme=dark&present\
             &hide=head,timeline&at=1500.25&persist=named&id=figure-8",
        );
        assert_eq!(problems, []);
        assert_eq!(
            options,
            Options {
                servers: Some(7),
                seed: Some(MAX_SEED),
                script: None,
                learn: false,
                write: false,
                at: Some(Micros(1_500_250)),
                speed: Speed::parse("1/50"),
                paused: true,
                embed: true,
                panels: "script;logs".parse().ok(),
                hide: "head,timeline".parse().unwrap(),
                language: Some(Language::Chinese),
                theme: Some(Theme::Dark),
                present: true,
                persist: Some(Persist::Named),
                id: RunId::new("figure-8"),
            }
        );
    }

    #[test]
    fn first_of_autoplay_and_paused_wins() {
        for (query, paused) in
            [("autoplay", false), ("autoplay=0", true), ("autoplay=1", false), ("paused", true)]
        {
            assert_eq!(parse(query), (Options { paused, ..Options::default() }, vec![]), "{query}");
        }
        let conflict = |parameter, with| vec![Problem::Beside { parameter, with }];
        let (options, problems) = parse("paused&autoplay");
        assert_eq!((options.paused, problems), (true, conflict(Parameter::Autoplay, Parameter::Paused)));
        let (options, problems) = parse("autoplay&paused");
        assert_eq!((options.paused, problems), (false, conflict(Parameter::Paused, Parameter::Autoplay)));
    }

    #[test]
    fn invalid_parameter_has_no_effect_on_others() {
        for (invalid, others) in [
            ("paused=maybe", "autoplay=0"),
            ("autoplay=maybe", "paused"),
            ("script=", "lesson=figure-8"),
            ("script-url=", "script=elect+S1"),
            ("rules=maybe", "practice"),
            ("lesson=", "script-url=lessons/figure-8.raft&servers=3"),
            ("challenge=", "script-url=challenges/elect-s3.raft&seed=1"),
        ] {
            let (options, mut problems) = parse(others);
            problems.splice(..0, parse(invalid).1);
            assert_eq!(parse(&format!("{invalid}&{others}")), (options, problems), "{invalid}");
        }
    }

    #[test]
    fn problems_truncate_long_names_and_values() {
        let long = "x".repeat(10_000);
        let (_, problems) = parse(&format!("{long}&theme={long}"));
        assert_eq!(problems.len(), 2);
        for message in problems.iter().map(Problem::to_string) {
            assert!(message.len() < 400 && message.contains("xx…"), "{message}");
        }
    }

    #[test]
    fn empty_query_gives_defaults() {
        for query in ["", "?", "?&&"] {
            assert_eq!(parse(query), (Options::default(), vec![]));
        }
    }

    #[test]
    fn switches_accept_false_values() {
        let (options, problems) = parse("paused=0&embed=false");
        assert_eq!((options.paused, options.embed, problems), (false, false, vec![]));
    }

    #[test]
    fn reports_every_problem_and_keeps_valid_parameters() {
        let (options, problems) =
            parse("?servers=10&seed=-1&speed=fast&paused=maybe&nodes=3&seed=4&embed&panels=x");
        assert!(options.embed);
        assert_eq!(Options { embed: false, ..options }, Options::default());
        let bad =
            |parameter, value: &str, because| Problem::Bad { parameter, value: value.to_string(), because };
        assert_eq!(
            problems,
            [
                bad(Parameter::Servers, "10", ValueError::NotAServerCount { max: 9 }),
                bad(Parameter::Seed, "-1", ValueError::NotASeed { max: MAX_SEED }),
                bad(Parameter::Speed, "fast", ValueError::NotASpeed),
                bad(Parameter::Paused, "maybe", ValueError::NotASwitch),
                Problem::Unknown { name: "nodes".to_string() },
                Problem::Repeated { parameter: Parameter::Seed },
                bad(Parameter::Panels, "x", ValueError::NotALayout),
            ]
        );
    }

    #[test]
    fn numbers_out_of_range_are_refused() {
        for query in
            ["servers=0", "servers=", "servers", "servers=+5", "servers=5.0", "servers=99999999999999999999"]
        {
            assert_eq!(parse(query).1.len(), 1, "{query}");
        }
        for query in ["seed=9007199254740992", "seed=x", "speed=0.0009", "speed=10.01", "speed=1/0", "speed"]
        {
            assert_eq!(parse(query).1.len(), 1, "{query}");
        }
    }

    #[test]
    fn first_of_repeated_parameter_wins() {
        let (options, problems) = parse("servers=3&servers=5");
        assert_eq!((options.servers, problems.len()), (Some(3), 1));
    }

    #[test]
    fn script_overrides_servers_and_seed() {
        let (options, problems) = parse("?script=raftglass+servers=3%0Aelect+S1&script-url=x.raft&seed=7");
        assert_eq!(options.script, Some(ScriptSource::Text("raftglass servers=3\nelect S1".into())));
        assert_eq!((options.seed, options.servers), (None, None));
        let conflict = |parameter| Problem::Beside { parameter, with: Parameter::Script };
        assert_eq!(problems, [conflict(Parameter::Seed), conflict(Parameter::ScriptUrl)]);
        let (options, problems) = parse("?script-url=lessons/figure-8.raft");
        assert_eq!(options.script, Some(ScriptSource::Url("lessons/figure-8.raft".into())));
        assert_eq!(problems, []);
        assert_eq!(parse("?script=").1.len(), 1);
    }

    #[test]
    fn lesson_and_challenge_map_to_script_urls() {
        let (options, problems) = parse("?lesson=figure-8&script-url=x.raft&learn");
        assert_eq!(options.script, Some(ScriptSource::Url("lessons/figure-8.raft".into())));
        let conflict = Problem::Beside { parameter: Parameter::ScriptUrl, with: Parameter::Lesson };
        assert_eq!((options.learn, problems), (true, vec![conflict]));
        assert_eq!(parse("?lesson=").1.len(), 1);
        let (options, problems) = parse("?challenge=elect-s3&lesson=figure-8");
        assert_eq!(options.script, Some(ScriptSource::Url("challenges/elect-s3.raft".into())));
        assert_eq!(problems, [Problem::Beside { parameter: Parameter::Lesson, with: Parameter::Challenge }]);
    }

    #[test]
    fn practice_allows_seed_but_no_other_script() {
        let practice_url = |about: &str| Some(ScriptSource::Url(format!("{PRACTICE}{about}")));
        let (options, problems) = parse("?practice=elected&seed=71");
        assert_eq!((options.script, options.seed, problems), (practice_url("elected"), Some(71), vec![]));
        assert_eq!(parse("?practice").0.script, practice_url(""));
        let conflict = |parameter, with| vec![Problem::Beside { parameter, with }];
        assert_eq!(parse("?practice&servers=3").1, conflict(Parameter::Servers, Parameter::Practice));
        assert_eq!(parse("?lesson=figure-8&practice").1, conflict(Parameter::Practice, Parameter::Lesson));
    }

    #[test]
    fn parses_at_as_milliseconds() {
        for (text, micros) in [("0", 0), ("1500", 1_500_000), ("0.001", 1), ("3600000", 3_600_000_000)] {
            assert_eq!(parse(&format!("at={text}")).0.at, Some(Micros(micros)), "{text}");
        }
        for text in ["", "-1", "1e3", "1.", ".5", "1.0001", "3600000.001", "99999999999999999999", "1.2.3"] {
            let (options, problems) = parse(&format!("at={text}"));
            assert_eq!((options.at, problems.len()), (None, 1), "{text}");
        }
    }

    #[test]
    fn at_end_requires_script() {
        assert_eq!(parse("at=end&script-url=x.raft").0.at, Some(SCRIPT_END));
        assert_eq!(parse("at=end&script-url=x.raft").1, []);
        let (options, problems) = parse("at=end&servers=3");
        assert_eq!((options.at, problems.len()), (None, 1), "a run without a script has no end");
    }

    #[test]
    fn persist_requires_valid_id() {
        for persist in ["named", "session"] {
            let (options, problems) = parse(&format!("?persist={persist}"));
            assert_eq!((options.persist, problems.len()), (None, 1));
            assert_eq!(parse(&format!("?persist={persist}&id=x")).1, []);
        }
        assert_eq!(parse("?persist=none").1, []);
        for id in ["", "A", "a/b", "a b", "x".repeat(41).as_str()] {
            assert_eq!(parse(&format!("?id={id}")).1.len(), 1, "{id}");
        }
    }
}
