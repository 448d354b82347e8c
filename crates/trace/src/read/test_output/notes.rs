//! Reads files that accompany traces into notes: the lines that a program printed, or the annotations in the
//! HTML report of the lab's test harness (the tester's page).
//!
//! Notes are displayed verbatim, with server and time where these can be recognized. They are never judged.

use super::line_attribution::{self, LineAttributor};
use crate::file_formats::json::Json;
use raftglass_input as typed;
use raftglass_input::Pause;
use raftglass_raft::{ServerId, ServerSet};

/// Number of leading bytes from which the kind of file is detected.
const SNIFF_BYTES: usize = 1 << 16;
/// Timestamps in an HTML test report below this value are ranks (positions in time order); larger ones are
/// nanoseconds since 1970.
const RANK_LIMIT: u64 = 1_000_000_000;
/// Maximum difference between consecutive server numbers in printed output; a number beyond it is not taken
/// for a server. It allows for a few servers that print nothing.
const MAX_SERVER_GAP: u8 = 3;
/// Maximum number of characters kept of a note (a printed line or an annotation).
const MAX_NOTE_CHARS: usize = 400;
/// The beginnings of the lines with which Go and the lab's tester report a failure.
const FAILURES: [&str; 6] =
    ["--- FAIL", "panic:", "Fatal:", "apply error", "fatal error:", "WARNING: DATA RACE"];

/// The kind of file from which notes (printed lines or annotations) were read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// Log lines in the `dslogs` format of the MIT lab: time, topic and server.
    Dslogs,
    /// Output of `go test` or of the program under test.
    Prints,
    /// The HTML report of the lab's test harness, which shows its checks and the failures that it injected.
    TesterPage,
}

/// The printed lines or annotations of a file that accompanies a trace. They are displayed but not checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notes {
    /// The kind of file.
    pub source: Source,
    /// The notes: in file order for printed output, and sorted by time for an HTML report.
    pub notes: Vec<Note>,
    /// The servers that printed the lines, as far as they were recognized.
    pub servers: ServerSet,
    /// Whether the times are only ranks, which give an order but no durations.
    pub ranked: bool,
}

/// One line of program output, or one annotation in the test harness's HTML report.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Note {
    /// Line number in the file, or position among the report's annotations, from 1.
    pub line: usize,
    /// Start and end in microseconds by the file's own clock, or as positions in time order if
    /// [`Notes::ranked`] is set; `None` without a timestamp.
    pub time: Option<(u64, u64)>,
    /// The server that printed the line, if recognized.
    pub server: Option<ServerId>,
    /// The text, truncated to 400 characters.
    pub text: String,
    /// Whether the check passed, if the note is a check made by the test harness. A printed failure or panic
    /// is `Some(false)`.
    pub check: Option<bool>,
}

impl Notes {
    /// Reads the printed lines or annotations of a decompressed file that has no trace. Returns `None` if the
    /// file is not recognized as test output.
    pub(crate) async fn read(bytes: &[u8], pause: &mut impl Pause) -> Option<Notes> {
        let beginning = bytes.get(..SNIFF_BYTES).unwrap_or(bytes);
        let source = detect_source(&typed::decode_lossy(beginning))?;
        let text = typed::decode_lossy(bytes);
        let (mut notes, mut ranked) = (Vec::new(), false);
        if source == Source::TesterPage {
            (notes, ranked) = annotations(&text);
        } else {
            let mut attributor = LineAttributor::default();
            for line in text.split('\n') {
                attributor.observe(&line_attribution::split_timestamp(&typed::uncoloured(line)).1);
                pause(0, 1).await;
            }
            for (line, number) in text.split('\n').zip(1..) {
                notes.extend(parse_printed_line(line, number, &attributor));
                pause(1, 1).await;
            }
        }
        let servers = servers(&notes);
        let is_known = |server: &ServerId| servers.contains(*server);
        notes.iter_mut().for_each(|note| note.server = note.server.filter(is_known));
        Some(Notes { source, notes, servers, ranked })
    }
}

fn detect_source(beginning: &str) -> Option<Source> {
    if beginning.trim_start().starts_with('<') {
        return beginning.contains("<title>Porcupine").then_some(Source::TesterPage);
    }
    let lines = || beginning.lines().map(typed::uncoloured).filter(|line| !line.trim().is_empty());
    let begins = ["Test (", "Test: ", "--- PASS: ", "=== RUN "];
    let is_printed = |line: &str| begins.iter().any(|begin| line.starts_with(begin)) || reports_failure(line);
    if lines().any(|line| is_dslog(&line)) {
        return Some(Source::Dslogs);
    }
    (lines().any(|line| is_printed(&line)) || is_log(lines())).then_some(Source::Prints)
}

/// Returns whether at least half of the lines look like output of a server. Raftglass scripts also name
/// servers, but after a verb.
fn is_log(lines: impl Iterator<Item = impl AsRef<str>>) -> bool {
    let (mut all, mut from_servers) = (0, 0);
    for line in lines {
        let (time, text) = line_attribution::split_timestamp(line.as_ref());
        let text = text.trim_start();
        let (is_numbered, names) = line_attribution::names_server(text);
        let begins = text.trim_start_matches(['[', '(', '{']);
        let is_first =
            !text.starts_with('#') && (starts_with_server_name(begins) || !has_script_server_name(text));
        all += 1;
        // No script line starts with a time of day.
        from_servers += usize::from(
            names && is_first
                || time.is_some() && (is_numbered || names)
                || line_attribution::has_numeric_prefix(text),
        );
    }
    from_servers > 0 && from_servers * 2 >= all
}

/// Returns whether `text` starts with a server name as Raftglass writes it, such as `S1`.
fn starts_with_server_name(text: &str) -> bool {
    text.strip_prefix('S').is_some_and(|rest| rest.starts_with(|character: char| character.is_ascii_digit()))
}

fn has_script_server_name(text: &str) -> bool {
    text.split_whitespace().any(starts_with_server_name)
}

/// Returns whether a line has the `dslogs` format: a time of at least six digits, then a topic of four
/// capital letters.
fn is_dslog(line: &str) -> bool {
    let mut words = line.split(' ');
    let time =
        words.next().is_some_and(|time| time.len() >= 6 && time.bytes().all(|byte| byte.is_ascii_digit()));
    let topic = words
        .next()
        .is_some_and(|topic| topic.len() == 4 && topic.bytes().all(|byte| byte.is_ascii_uppercase()));
    time && topic
}

fn reports_failure(line: &str) -> bool {
    let (_, message) = line_attribution::split_timestamp(line.trim());
    FAILURES.iter().any(|failure| [line, &message].iter().any(|text| text.trim_start().starts_with(failure)))
}

fn parse_printed_line(line: &str, number: usize, attributor: &LineAttributor) -> Option<Note> {
    let line = typed::uncoloured(line);
    let text = line.trim();
    let (time, message) = line_attribution::split_timestamp(text);
    let note = Note {
        line: number,
        time: time.map(|time| (time, time)),
        server: attributor.server_of(&message),
        text: text.chars().take(MAX_NOTE_CHARS).collect(),
        check: reports_failure(text).then_some(false),
    };
    (!text.is_empty()).then_some(note)
}

/// Returns the servers that printed `notes` (lines of output), without outliers. Servers are numbered nearly
/// consecutively, so a number far above the others is something else.
fn servers(notes: &[Note]) -> ServerSet {
    let named: ServerSet = notes.iter().filter_map(|note| note.server).collect();
    let mut last = None;
    let is_near = |server: &ServerId| {
        let is_near = last.is_none_or(|last| server.number() - last <= MAX_SERVER_GAP);
        if is_near {
            last = Some(server.number());
        }
        is_near
    };
    named.iter().filter(is_near).collect()
}

/// Parses the annotations embedded as JSON in the test harness's HTML report. Returns them sorted by time,
/// and whether their times are ranks (positions in time order) instead of microseconds.
fn annotations(page: &str) -> (Vec<Note>, bool) {
    let data = page.split("const data = ").nth(1).and_then(Json::read);
    let Some((data, _)) = data else { return (Vec::new(), false) };
    let all = data.get("Annotations").map(Json::items).unwrap_or_default();
    let mut notes: Vec<Note> = all.iter().zip(1..).filter_map(annotation).collect();
    notes.sort_by_key(|note| note.time);
    let last = notes.iter().filter_map(|note| note.time).map(|(_, to)| to).max();
    let ranked = last.is_some_and(|last| last < RANK_LIMIT);
    if !ranked {
        let micros = |(from, to)| (from / 1_000, to / 1_000);
        notes.iter_mut().for_each(|note| note.time = note.time.map(micros));
    }
    (notes, ranked)
}

fn annotation((annotation, line): (&Json<'_>, usize)) -> Option<Note> {
    let timestamp = |name| annotation.get(name).and_then(Json::as_u64);
    let text = |name| annotation.get(name).and_then(Json::as_str).filter(|text| !text.is_empty());
    Some(Note {
        line,
        time: timestamp("Start").zip(timestamp("End")),
        server: None,
        text: text("Details").or_else(|| text("Description"))?.chars().take(MAX_NOTE_CHARS).collect(),
        check: match text("BackgroundColor") {
            Some("#C8E6C9") => Some(true),
            Some("#FFCDD2") => Some(false),
            _ => None,
        },
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_input::block_on;

    fn read(text: &str) -> Option<Notes> {
        block_on(Notes::read(text.as_bytes(), &mut async |_, _| ()))
    }

    /// Time and server of each note.
    type Attributions = Vec<(Option<u64>, Option<u8>)>;

    fn attributions(text: &str) -> Option<(Source, Attributions)> {
        let notes = read(text)?;
        let note =
            |note: &Note| (note.time.map(|(from, _)| from), note.server.map(|server| server.number() - 1));
        Some((notes.source, notes.notes.iter().map(note).collect()))
    }

    #[test]
    fn detects_source_of_notes() {
        for (text, source) in [
            ("Test (3A): initial election (reliable network)...\n  ... Passed --", Some(Source::Prints)),
            ("\u{1b}[38;5;93m00000002 RAFT STAT S0(0) lock\u{1b}[0m\n", Some(Source::Dslogs)),
            ("note\n012345 VOTE S1 -> S2\n", Some(Source::Dslogs)),
            ("Svr 1 becomes leader\nSvr 2 votes\n", Some(Source::Prints)),
            ("[S1] becomes leader\nS2 votes\n", Some(Source::Prints)),
            ("2026/01/02 10:11:12 [1] S0 starts\n2026/01/02 10:11:12 0 asks 1\n", Some(Source::Prints)),
            ("[1][0] starts\n[1][1] votes for 0\n", Some(Source::Prints)),
            ("raft.go:12: 0: starts\n1: votes\n", Some(Source::Prints)),
            ("fatal error: concurrent map writes\n\ngoroutine 7 [running]:\n", Some(Source::Prints)),
            (
                "==================\nWARNING: DATA RACE\nWrite at 0xc0001 by goroutine 7:\n",
                Some(Source::Prints),
            ),
            ("2026/01/02 10:11:12 apply error: out of order\nexit status 1\nFAIL\n", Some(Source::Prints)),
            ("elct S1\nwait 1s\npropose S1 \"server 2\"\n", None),
            ("# Server 1 is cut off\ncut S1\n", None),
            ("<!DOCTYPE html>\n<html>\n<head><title>Porcupine</title></head>", Some(Source::TesterPage)),
            ("<!DOCTYPE html><title>Test (</title>", None),
            ("raftglass servers=5\n# Test (3A)\nelect S1\n", None),
            ("", None),
        ] {
            assert_eq!(attributions(text).map(|(source, _)| source), source, "{text}");
        }
    }

    #[test]
    fn finds_times_and_servers_in_output() {
        let text = "Test (3B): x\n00000173 RAFT STAT S0(0) unlock\nRaft16:28:44.5 raft.go:771: 1: Start: 101\n\
                    16:28:50 {Server 2, Leader, Term 1} Become Leader\nPASS";
        let clock = ((16 * 60 + 28) * 60 + 44) * 1_000_000;
        let expected = vec![
            (None, None),
            (Some(17_300), Some(0)),
            (Some(clock + 500_000), Some(1)),
            (Some(clock + 6_000_000), Some(2)),
            (None, None),
        ];
        assert_eq!(attributions(text), Some((Source::Dslogs, expected)));
    }

    #[test]
    fn ignores_outlying_server_numbers() {
        let text = "Test (2A): x\nnode 0 has 24\nserver 1: x\nnode 2 x\nnode 24 entries\n";
        let notes = read(text).expect("notes");
        assert_eq!(notes.servers, ServerSet::up_to(3));
        assert_eq!(notes.notes[4].server, None);
    }

    #[test]
    fn reads_checks_from_tester_page() {
        let page = r##"<html><title>Porcupine</title><script>
      const data = {"Annotations":[{"Start":1797611310589343265,"End":1797611311624379855,"Description":"no leader",
      "Details":"checking for a single leader: none","BackgroundColor":"#FFCDD2"},{"Start":1,"End":2,"Description":""}]}
      render(data)</script>"##;
        let notes = read(page).expect("notes");
        let [note] = notes.notes.as_slice() else { panic!("{notes:?}") };
        assert!(note.check == Some(false) && note.text == "checking for a single leader: none");
        assert_eq!(note.time, Some((1_797_611_310_589_343, 1_797_611_311_624_379)));
    }
}
