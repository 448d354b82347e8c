//! Traces of other Rafts: read, judged, and the first wrong event of each test told.

use super::host::{Host, Unread};
use super::messages::{plain, unread};
use super::outcome::Outcome;
use super::site::TRACE;
use raftglass_text::cli::NO_PAGE;
use raftglass_text::{Sentence, traces as words};
use raftglass_trace::{
    Fault, File, Hang, Judgement, MAX_TRACE_BYTES, Test, Trace, Unreadable, old_vote, quoted,
};

/// Judges each trace, and shows it if that is wanted. The outcome is the worst of theirs.
pub(super) fn check(check: &Check, host: &mut dyn Host) -> Outcome {
    let mut shown = Vec::new();
    let outcomes = check.files.iter().map(|file| {
        let name = if file == "-" { "<stdin>" } else { file };
        let bytes = host.read_up_to(file, MAX_TRACE_BYTES);
        if check.open {
            shown = bytes.clone().unwrap_or_default();
        }
        // The test that is to write it has not begun.
        if check.watch && (bytes == Err(Unread::Missing) || bytes == Ok(Vec::new())) {
            return Outcome::Passed;
        }
        let bytes = bytes.map_err(|why| unread(&why, words::unreadable(Unreadable::TooLarge)));
        match bytes.and_then(|bytes| trace(&bytes)) {
            Ok(trace) => judge(name, &trace, check.json, host),
            Err(why) => {
                host.complain(&plain(&format!("{name}: error: {why}")));
                Outcome::Mistaken
            }
        }
    });
    let outcome = outcomes.max().unwrap_or(Outcome::Passed);
    let Some(file) = check.files.first().filter(|_| check.watch || !shown.is_empty()) else { return outcome };
    let (name, grows) = if file == "-" { (TRACE, false) } else { (file.as_str(), check.watch) };
    host.show(name, shown, grows).unwrap_or_else(|| {
        host.complain(&NO_PAGE);
        Outcome::Mistaken
    })
}

/// Reads a trace.
pub(super) fn trace(bytes: &[u8]) -> Result<Trace, String> {
    /// How files begin that other programs than gzip have packed: zip, bzip2, xz, Zstandard and 7-Zip.
    const PACKED: [&[u8]; 5] =
        [b"PK\x03\x04", b"BZh", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"7z\xbc\xaf\x27\x1c"];
    if PACKED.iter().any(|begins| bytes.starts_with(begins)) {
        return Err(words::PACKED.to_string());
    }
    match File::read(bytes) {
        Ok(File::Trace(trace)) => Ok(trace),
        Ok(File::Notes(notes)) => Err(words::no_messages(&notes)),
        Err(why) => Err(words::unreadable(why)),
    }
}

fn judge(name: &str, trace: &Trace, json: bool, host: &mut dyn Host) -> Outcome {
    let judged: Vec<(&Test, Judgement)> = trace.tests.iter().map(|test| (test, test.judge())).collect();
    if json {
        let tests: Vec<String> =
            judged.iter().map(|(test, judgement)| as_json(trace, test, judgement)).collect();
        host.say(&format!("{{\"tests\":[{}]}}", tests.join(",")));
    } else {
        tell_damage(name, trace, host);
        judged.iter().for_each(|(test, judgement)| tell(name, trace, test, judgement, host));
    }
    let outcome = |(test, judgement): &(&Test, Judgement)| match words::not_judged(trace, test, judgement) {
        _ if judgement.first.is_some() => Outcome::Failed,
        Some(_) => Outcome::Mistaken,
        None => Outcome::Passed,
    };
    judged.iter().map(outcome).max().unwrap_or(Outcome::Passed)
}

fn tell_damage(name: &str, trace: &Trace, host: &mut dyn Host) {
    let missing: u64 = trace.tests.iter().map(|test| test.missing).sum();
    let torn = (trace.torn > 0).then(|| words::torn(trace.torn));
    let missing = (missing > 0).then(|| words::missing(missing));
    let lacks_commands = trace.lacks_commands.then(|| words::LACKS_COMMANDS.to_string());
    for damage in torn.into_iter().chain(missing).chain(lacks_commands) {
        host.complain(&plain(&format!("{name}: note: {damage}")));
    }
}

fn tell(name: &str, trace: &Trace, test: &Test, judgement: &Judgement, host: &mut dyn Host) {
    let called = if test.name.is_empty() { String::new() } else { format!("{}: ", test.name) };
    for (event, fault) in judgement.faults() {
        let (line, Sentence { sentence, section }) = (line_of(test, event), words::fault(trace, fault));
        host.say(&plain(&format!("{name}:{line}: wrong: {called}{sentence} ({section})")));
    }
    if let Some(vote) = old_vote(test, judgement) {
        let line = line_of(test, vote.event);
        host.say(&plain(&format!("{name}:{line}: cause: {called}{}", words::old_vote(trace, &vote))));
    }
    for hang in &test.hangs {
        host.say(&plain(&format!("{name}:{}: hangs: {called}{}", hang.line, words::hang(trace, hang))));
    }
    if judgement.first.is_none() {
        let line = match words::not_judged(trace, test, judgement) {
            Some(why) => format!("{name}: not judged: {called}{why}"),
            None => {
                let why = words::why_failed(trace, test, judgement);
                let why = why.map(|why| format!(". {why}")).unwrap_or_default();
                let found = words::nothing_wrong(test.events.len(), judgement.unsure);
                format!("{name}: ok: {called}{found}{why}")
            }
        };
        host.say(&plain(&line));
    }
}

fn line_of(test: &Test, event: usize) -> usize {
    test.events.get(event).map_or(0, |event| event.line)
}

fn as_json(trace: &Trace, test: &Test, judgement: &Judgement) -> String {
    let fault = |(event, fault): (usize, &Fault)| {
        let (line, kind, told) = (line_of(test, event), fault.place().name(), words::fault(trace, fault));
        let (section, text) = (quoted(told.section), quoted(&told.sentence));
        format!("{{\"line\":{line},\"kind\":\"{kind}\",\"section\":{section},\"text\":{text}}}")
    };
    let first = judgement.fault().map_or("null".to_owned(), fault);
    let also = judgement.faults().filter(|(event, _)| Some(*event) != judgement.first).map(fault);
    let also = also.collect::<Vec<_>>().join(",");
    let hang =
        |hang: &Hang| format!("{{\"line\":{},\"text\":{}}}", hang.line, quoted(&words::hang(trace, hang)));
    let hangs = test.hangs.iter().map(hang).collect::<Vec<_>>().join(",");
    let hangs = if hangs.is_empty() { hangs } else { format!(",\"hangs\":[{hangs}]") };
    let cause = old_vote(test, judgement).map_or_else(String::new, |vote| {
        let (line, text) = (line_of(test, vote.event), quoted(&words::old_vote(trace, &vote)));
        format!(",\"cause\":{{\"line\":{line},\"text\":{text}}}")
    });
    let why = words::not_judged(trace, test, judgement);
    let why = why.map_or("null".to_owned(), |why| quoted(&why));
    let (name, events) = (quoted(&test.name), test.events.len());
    let (judged, unsure) = (judgement.judged, judgement.unsure);
    format!(
        "{{\"name\":{name},\"events\":{events},\"first\":{first},\"unsure\":{unsure},\"judged\":{judged},\"also\":[{also}],\
         \"notJudged\":{why}{cause}{hangs}}}"
    )
}

/// Traces of other Rafts to judge.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Check {
    /// At least one; `-` is standard input.
    pub(super) files: Vec<String>,
    /// The outcome is for a program.
    pub(super) json: bool,
    /// The page shows the trace.
    pub(super) open: bool,
    /// It reads on while the trace is written.
    pub(super) watch: bool,
}
