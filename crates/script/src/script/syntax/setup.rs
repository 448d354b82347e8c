//! Printing and parsing of the setup line. Settings may appear in any order, and omitted ones have the page's
//! defaults.

use super::keyword::SetupWord;
use super::line_error::{Expected, LineError};
use super::reader::{Reader, Word};
use super::setting_value::Value;
use crate::script::corrections::lenient;
use raftglass_sim::Setup;

/// The keyword that starts a setup line.
pub(crate) const SETUP_KEYWORD: &str = SetupWord::Raftglass.word();

/// The name of the engine version setting.
const ENGINE: &str = "engine";

/// The definition of one `name=value` setting.
struct Setting {
    name: &'static str,
    presence: Presence,
    /// Accessor for the setting's field in a `Setup`.
    field: fn(&mut Setup) -> &mut dyn Value,
}

/// Determines when a setting appears in the setup line of a recorded run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Presence {
    /// Always printed, and required by the parser.
    Required,
    /// Always printed, but optional for the parser.
    Printed,
    /// Printed only if it differs from the default, such as an enabled option or a disabled rule of the
    /// paper.
    IfNotDefault,
}

const fn required(name: &'static str, field: fn(&mut Setup) -> &mut dyn Value) -> Setting {
    Setting { name, presence: Presence::Required, field }
}

const fn setting(name: &'static str, field: fn(&mut Setup) -> &mut dyn Value) -> Setting {
    Setting { name, presence: Presence::Printed, field }
}

const fn if_not_default(name: &'static str, field: fn(&mut Setup) -> &mut dyn Value) -> Setting {
    Setting { name, presence: Presence::IfNotDefault, field }
}

/// All settings, in the order in which they are printed.
const SETTINGS: &[Setting] = &[
    required(ENGINE, |setup| &mut setup.engine),
    required("seed", |setup| &mut setup.seed),
    required("servers", |setup| &mut setup.servers),
    setting("noop", |setup| &mut setup.options.noop_on_election),
    setting("backtracking", |setup| &mut setup.options.backtracking),
    setting("entries-per-message", |setup| &mut setup.options.max_entries_per_message),
    setting("bytes-per-message", |setup| &mut setup.options.max_bytes_per_message),
    setting("entries-in-flight", |setup| &mut setup.options.max_entries_in_flight),
    if_not_default("max-uncommitted", |setup| &mut setup.options.max_uncommitted_entries),
    if_not_default("pre-vote", |setup| &mut setup.options.pre_vote),
    if_not_default("check-quorum", |setup| &mut setup.options.check_quorum),
    setting("election-timeout", |setup| &mut setup.dials.election_timeout),
    setting("heartbeat", |setup| &mut setup.dials.heartbeat),
    setting("latency", |setup| &mut setup.dials.latency),
    setting("disk", |setup| &mut setup.dials.disk),
    setting("loss", |setup| &mut setup.dials.loss_ppm),
    if_not_default("duplication", |setup| &mut setup.dials.duplicate_ppm),
    if_not_default("clients", |setup| &mut setup.clients.count),
    if_not_default("commands-per-second", |setup| &mut setup.clients.per_second),
    if_not_default("client-patience", |setup| &mut setup.clients.patience),
    if_not_default("client-attempts", |setup| &mut setup.clients.attempts),
    if_not_default("duplicate-table", |setup| &mut setup.clients.duplicate_table),
    if_not_default("local-reads", |setup| &mut setup.clients.local_reads),
    if_not_default("adopt-higher-term", |setup| &mut setup.rules.adopt_higher_term),
    if_not_default("ignore-old-replies", |setup| &mut setup.rules.ignore_old_replies),
    if_not_default("persist-vote", |setup| &mut setup.rules.persist_vote_before_answer),
    if_not_default("persist-entries", |setup| &mut setup.rules.persist_entries_before_ack),
    if_not_default("up-to-date", |setup| &mut setup.rules.up_to_date),
    if_not_default("rearm-only-as-stated", |setup| &mut setup.rules.rearm_only_as_stated),
    if_not_default("randomize-timeout", |setup| &mut setup.rules.randomize_election_timeout),
    if_not_default("check-prev-log", |setup| &mut setup.rules.check_prev_log),
    if_not_default("reply-false-at-once", |setup| &mut setup.rules.reply_false_at_once),
    if_not_default("truncate-only-on-conflict", |setup| &mut setup.rules.truncate_only_on_conflict),
    if_not_default("commit-to-last-new-entry", |setup| &mut setup.rules.commit_to_last_new_entry),
    if_not_default("match-index-from-sent", |setup| &mut setup.rules.match_index_from_what_was_sent),
    if_not_default("commit-only-current-term", |setup| &mut setup.rules.commit_only_current_term),
];

const NAMES: [&str; SETTINGS.len()] = {
    let mut names = [""; SETTINGS.len()];
    let mut index = 0;
    while index < SETTINGS.len() {
        names[index] = SETTINGS[index].name;
        index += 1;
    }
    names
};

/// Formats a setup as one line, without a line terminator. Durations have a unit (`us`, `ms` or `s`), and
/// `loss` is in parts per million.
#[must_use]
pub fn print_setup(setup: &Setup) -> String {
    print(setup, &Setup::new(0, 0), |setting, differs| differs || setting.presence != Presence::IfNotDefault)
}

/// Formats the setup line of a script: the settings that differ from `defaults`, and the engine version if
/// `for_engine` is set.
pub(crate) fn print_settings(setup: &Setup, defaults: &Setup, for_engine: bool) -> String {
    print(setup, defaults, |setting, differs| if setting.name == ENGINE { for_engine } else { differs })
}

fn print(setup: &Setup, defaults: &Setup, include: impl Fn(&Setting, bool) -> bool) -> String {
    let (mut setup, mut defaults) = (setup.clone(), defaults.clone());
    let mut line = SETUP_KEYWORD.to_owned();
    for setting in SETTINGS {
        let value = (setting.field)(&mut setup).print();
        let differs = value != (setting.field)(&mut defaults).print();
        if include(setting, differs) {
            line.extend([" ", setting.name, "=", &value]);
        }
    }
    line
}

/// Parses the setup line of a record, in which `engine`, `seed` and `servers` are required. Use
/// [`Setup::check`] to validate the values.
///
/// # Errors
/// Returns a [`LineError`] for the first syntax error in the line.
pub fn parse_setup(line: &str) -> Result<Setup, LineError> {
    lenient::parse(line, read_setup)
}

/// Like [`parse_setup`], for a line that [`print_setup`] has written to storage. It corrects no typing errors.
#[doc(hidden)]
pub fn parse_stored_setup(line: &str) -> Result<Setup, LineError> {
    read_setup(&mut Reader::new(line))
}

fn read_setup(reader: &mut Reader<'_>) -> Result<Setup, LineError> {
    reader.expect(SETUP_KEYWORD)?;
    let mut setup = Setup::new(0, 0);
    let seen = parse_settings(reader, &mut setup)?;
    let missing = SETTINGS
        .iter()
        .find(|setting| setting.presence == Presence::Required && !seen.contains(&setting.name));
    match missing {
        None => Ok(setup),
        Some(missing) => Err(reader.error(reader.peek(), Expected::Once(missing.name))),
    }
}

/// Parses the remaining settings of the line into `setup`, and returns their names.
pub(crate) fn parse_settings(
    reader: &mut Reader<'_>,
    setup: &mut Setup,
) -> Result<Vec<&'static str>, LineError> {
    let mut seen = Vec::new();
    loop {
        reader.note_expected(Expected::OneOf(&NAMES));
        let word = reader.word();
        if word.text.is_empty() {
            return Ok(seen);
        }
        let name = parse_setting(word, setup, reader)?;
        if seen.contains(&name) {
            return Err(reader.error(word, Expected::Once(name)));
        }
        seen.push(name);
    }
}

fn parse_setting(word: Word<'_>, setup: &mut Setup, reader: &Reader<'_>) -> Result<&'static str, LineError> {
    let (name, text) = word.text.split_once('=').ok_or_else(|| reader.error(word, Expected::Setting))?;
    let setting = SETTINGS
        .iter()
        .find(|setting| setting.name == name)
        .ok_or_else(|| reader.error(word, Expected::OneOf(&NAMES)))?;
    let value = Word { text, at: word.at + name.len() + 1 };
    reader.note_word_start(value.at);
    let field = (setting.field)(setup);
    field.parse(text).map_err(|expected| reader.error(value, expected))?;
    reader.note_if_unitless(field, value);
    Ok(setting.name)
}

/// Returns the formatted value of the setting `name` in `setup`, or `None` if there is no such setting.
pub(crate) fn value_of(name: &str, setup: &Setup) -> Option<String> {
    let setting = SETTINGS.iter().find(|setting| setting.name == name)?;
    Some((setting.field)(&mut setup.clone()).print())
}
