//! The codes of what students have reached, checked against the lesson or challenge: one by one, or all of a table.

#![allow(
    clippy::result_large_err,
    reason = "`Uncheckable` is a released type, so its variants cannot be boxed"
)]

mod marked;
mod table;

use super::arguments::CheckResult;
use super::host::{Host, LONGEST_SCRIPT, Unread};
use super::messages::{plain, unread};
use super::outcome::Outcome;
use marked::Marked;
use raftglass_run::result_code::is_code;
use raftglass_text::{self as text, cli as words};
use table::Table;

/// Says of each code what it was given for. The outcome is the worst of theirs.
pub(super) fn check(request: &CheckResult, host: &mut dyn Host) -> Outcome {
    let marked = match Marked::named(&request.what, host) {
        Ok(marked) => marked,
        Err(why) => {
            why.iter().for_each(|line| host.complain(&plain(line)));
            return Outcome::Mistaken;
        }
    };
    match request.codes.as_slice() {
        [file] if !is_code(file) => {
            let outcome = check_table(&marked, file, request.output.as_deref(), host);
            outcome.unwrap_or_else(|why| {
                host.complain(&plain(&format!("{file}: error: {why}")));
                Outcome::Mistaken
            })
        }
        codes => {
            let outcomes = codes.iter().zip(1..).map(|(code, number)| check_one(&marked, code, number, host));
            outcomes.max().unwrap_or(Outcome::Mistaken)
        }
    }
}

fn check_one(marked: &Marked, code: &str, number: usize, host: &mut dyn Host) -> Outcome {
    let place = format!("{}: code {number}", marked.name());
    match marked.check(code) {
        Ok(mark) => {
            let verdict = if mark.is_full() { "ok" } else { "failed" };
            host.say(&plain(&format!("{place}: {verdict}: {}", mark.told)));
            mark.outcome()
        }
        Err(why) => {
            host.complain(&plain(&format!("{place}: error: {}", text::result_error(&why))));
            Outcome::Mistaken
        }
    }
}

/// Adds the marks to a file of names and codes, and prints it or writes it into another file.
fn check_table(
    marked: &Marked,
    file: &str,
    output: Option<&str>,
    host: &mut dyn Host,
) -> Result<Outcome, String> {
    let bytes = host.read(file).map_err(|why| match why {
        Unread::Missing => words::NEITHER_CODE_NOR_FILE.to_string(),
        why => unread(&why, words::too_long(LONGEST_SCRIPT)),
    })?;
    let mut table = Table::read(&bytes).ok_or_else(|| words::NO_TABLE.to_string())?;
    if output.is_none() && table.is_legacy() {
        return Err(words::LEGACY_TABLE.to_string());
    }
    if table.is_legacy() {
        // Such a file has no letters of other languages.
        text::set_language(None);
    }
    let tally = table.mark(|code| marked.check(code)).ok_or_else(|| words::NO_CODES.to_string())?;
    match output {
        None => host.say(table.text().trim_end()),
        Some(output) => {
            host.write(output, &table.bytes()).map_err(|why| words::not_written(output, &why))?;
            host.say(&plain(&words::marks_written(output, tally.marked, tally.students)));
        }
    }
    Ok(tally.worst)
}
