//! What comes with traces and is none: the program's own prints, and the page on which the tester draws its checks. It is shown
//! as it is, with the server and the time where they can be made out. Nothing of it is judged.

use super::json::Json;
use super::pieces::Pause;
use super::speakers::{self, Speakers};
use raftglass_input as typed;
use raftglass_raft::{ServerId, ServerSet};

/// So many bytes at the beginning show what a file is.
const LOOKED_AT: usize = 1 << 16;
/// Nanoseconds since 1970 are above this, ranks below.
const RANKS: u64 = 1_000_000_000;
/// Some servers of a cluster may say nothing, but not many in a row.
const LARGEST_GAP: u8 = 3;
/// So much of a line is kept.
const LONGEST: usize = 400;

/// Where notes come from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// Lines as `dslogs` reads them: a time, a topic, a server.
    Dslogs,
    /// What `go test` prints, or the program under test.
    Prints,
    /// The page on which the tester draws its checks, and what it did to the servers.
    TesterPage,
}

/// What a file tells besides messages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notes {
    /// Where they come from.
    pub source: Source,
    /// The notes, in the order of the file.
    pub notes: Vec<Note>,
    /// The servers that they name.
    pub servers: ServerSet,
    /// Whether their times are mere ranks: which came first, and nothing more.
    pub ranked: bool,
}

/// Something that was noted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Note {
    /// Its line in the file, from 1, or its place in a page of the tester.
    pub line: usize,
    /// From when to when, in microseconds by the file's own clock.
    pub time: Option<(u64, u64)>,
    /// Which server it is of.
    pub server: Option<ServerId>,
    /// What it says.
    pub text: String,
    /// Whether it held, where it is a check of the tester.
    pub check: Option<bool>,
}

impl Notes {
    /// What is noted in a file without a trace, once it is unpacked; `None` for what has nothing to do with tests.
    pub(super) async fn read(bytes: &[u8], pause: &mut impl Pause) -> Option<Notes> {
        let beginning = bytes.get(..LOOKED_AT).unwrap_or(bytes);
        // A letter may be cut in two.
        let beginning = typed::decode(beginning).unwrap_or_else(|_| String::from_utf8_lossy(beginning));
        let source = source(&beginning)?;
        let text = typed::decode(bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes));
        let (mut notes, mut ranked) = (Vec::new(), false);
        if source == Source::TesterPage {
            (notes, ranked) = annotations(&text);
        } else {
            let mut speakers = Speakers::default();
            for line in text.split('\n') {
                speakers.learn(&speakers::time(&typed::uncoloured(line)).1);
                pause(0, 1).await;
            }
            for (line, number) in text.split('\n').zip(1..) {
                notes.extend(printed(line, number, &speakers));
                pause(1, 1).await;
            }
        }
        let servers = servers(&notes);
        let is_there = |server: &ServerId| servers.contains(*server);
        notes.iter_mut().for_each(|note| note.server = note.server.filter(is_there));
        Some(Notes { source, notes, servers, ranked })
    }
}

fn source(beginning: &str) -> Option<Source> {
    if beginning.trim_start().starts_with('<') {
        return beginning.contains("<title>Porcupine").then_some(Source::TesterPage);
    }
    let lines = || beginning.lines().map(typed::uncoloured).filter(|line| !line.trim().is_empty());
    let begins = ["Test (", "Test: ", "--- FAIL: ", "--- PASS: ", "=== RUN "];
    let is_printed = |line: &str| begins.iter().any(|begin| line.starts_with(begin));
    if lines().any(|line| is_dslog(&line)) {
        return Some(Source::Dslogs);
    }
    (lines().any(|line| is_printed(&line)) || is_log(lines())).then_some(Source::Prints)
}

/// Whether at least every second line is one in which a server speaks. A script names servers, too, but after what happens to them.
fn is_log(lines: impl Iterator<Item = impl AsRef<str>>) -> bool {
    let (mut all, mut spoken) = (0, 0);
    for line in lines {
        let (time, text) = speakers::time(line.as_ref());
        let text = text.trim_start();
        let (is_numbered, names) = speakers::names_server(text);
        let begins = text.trim_start_matches(['[', '(', '{']);
        let is_first = !text.starts_with('#') && (is_server(begins) || !names_as_scripts_do(text));
        all += 1;
        // No line of a script begins with the time of day.
        spoken += usize::from(
            names && is_first || time.is_some() && (is_numbered || names) || speakers::is_marked(text),
        );
    }
    spoken > 0 && spoken * 2 >= all
}

/// Whether a text begins with a server as scripts call it: `S1`.
fn is_server(text: &str) -> bool {
    text.strip_prefix('S').is_some_and(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit()))
}

fn names_as_scripts_do(text: &str) -> bool {
    text.split_whitespace().any(is_server)
}

/// Whether a line is one of the form that `dslogs` reads: a time of six digits or more, and a topic in capitals.
fn is_dslog(line: &str) -> bool {
    let mut words = line.split(' ');
    let time =
        words.next().is_some_and(|time| time.len() >= 6 && time.bytes().all(|byte| byte.is_ascii_digit()));
    let topic = words
        .next()
        .is_some_and(|topic| topic.len() == 4 && topic.bytes().all(|byte| byte.is_ascii_uppercase()));
    time && topic
}

fn printed(line: &str, number: usize, speakers: &Speakers) -> Option<Note> {
    let line = typed::uncoloured(line);
    let text = line.trim();
    let (time, said) = speakers::time(text);
    let failures = ["--- FAIL", "panic:", "Fatal:", "apply error", "fatal error:", "WARNING: DATA RACE"];
    let is_failure =
        failures.iter().any(|failure| text.starts_with(failure) || said.trim_start().starts_with(failure));
    let noted = Note {
        line: number,
        time: time.map(|time| (time, time)),
        server: speakers.speaker(&said),
        text: text.chars().take(LONGEST).collect(),
        check: is_failure.then_some(false),
    };
    (!text.is_empty()).then_some(noted)
}

/// The servers that there are: they are counted from 0 or 1 without large gaps, so that a number far above is something else.
fn servers(notes: &[Note]) -> ServerSet {
    let named: ServerSet = notes.iter().filter_map(|note| note.server).collect();
    let mut last = None;
    let is_near = |server: &ServerId| {
        let is_near = last.is_none_or(|last| server.number() - last <= LARGEST_GAP);
        last = Some(server.number()).filter(|_| is_near).or(last);
        is_near
    };
    named.iter().filter(is_near).collect()
}

/// What the tester has noted: the page holds it as JSON. Also whether it has ranks instead of times.
fn annotations(page: &str) -> (Vec<Note>, bool) {
    let data = page.split("const data = ").nth(1).and_then(Json::read);
    let Some((data, _)) = data else { return (Vec::new(), false) };
    let all = data.get("Annotations").map(Json::items).unwrap_or_default();
    let mut notes: Vec<Note> = all.iter().zip(1..).filter_map(annotation).collect();
    notes.sort_by_key(|note| note.time);
    let last = notes.iter().filter_map(|note| note.time).map(|(_, to)| to).max();
    let ranked = last.is_some_and(|last| last < RANKS);
    if !ranked {
        let micros = |(from, to)| (from / 1_000, to / 1_000);
        notes.iter_mut().for_each(|note| note.time = note.time.map(micros));
    }
    (notes, ranked)
}

fn annotation((annotation, line): (&Json<'_>, usize)) -> Option<Note> {
    let moment = |name| annotation.get(name).and_then(Json::count);
    let text = |name| annotation.get(name).and_then(Json::text).filter(|text| !text.is_empty());
    Some(Note {
        line,
        time: moment("Start").zip(moment("End")),
        server: None,
        text: text("Details").or_else(|| text("Description"))?.chars().take(LONGEST).collect(),
        check: match text("BackgroundColor") {
            Some("#C8E6C9") => Some(true),
            Some("#FFCDD2") => Some(false),
            _ => None,
        },
    })
}

#[cfg(test)]
mod tests {
    use super::super::pieces::at_once;
    use super::*;

    fn read(text: &str) -> Option<Notes> {
        at_once(Notes::read(text.as_bytes(), &mut async |_, _| ()))
    }

    /// When and where each note was.
    type Places = Vec<(Option<u64>, Option<u8>)>;

    fn noted(text: &str) -> Option<(Source, Places)> {
        let notes = read(text)?;
        let note =
            |note: &Note| (note.time.map(|(from, _)| from), note.server.map(|server| server.number() - 1));
        Some((notes.source, notes.notes.iter().map(note).collect()))
    }

    #[test]
    fn prints_are_told_from_scripts_and_other_files() {
        for (text, source) in [
            ("Test (3A): initial election (reliable network)...\n  ... Passed --", Some(Source::Prints)),
            ("\u{1b}[38;5;93m00000002 RAFT STAT S0(0) lock\u{1b}[0m\n", Some(Source::Dslogs)),
            ("note\n012345 VOTE S1 -> S2\n", Some(Source::Dslogs)),
            ("Svr 1 becomes leader\nSvr 2 votes\n", Some(Source::Prints)),
            ("[S1] becomes leader\nS2 votes\n", Some(Source::Prints)),
            ("2026/01/02 10:11:12 [1] S0 starts\n2026/01/02 10:11:12 0 asks 1\n", Some(Source::Prints)),
            ("[1][0] starts\n[1][1] votes for 0\n", Some(Source::Prints)),
            ("raft.go:12: 0: starts\n1: votes\n", Some(Source::Prints)),
            ("elct S1\nwait 1s\npropose S1 \"server 2\"\n", None),
            ("# Server 1 is cut off\ncut S1\n", None),
            ("<!DOCTYPE html>\n<html>\n<head><title>Porcupine</title></head>", Some(Source::TesterPage)),
            ("<!DOCTYPE html><title>Test (</title>", None),
            ("raftglass servers=5\n# Test (3A)\nelect S1\n", None),
            ("", None),
        ] {
            assert_eq!(noted(text).map(|(source, _)| source), source, "{text}");
        }
    }

    #[test]
    fn times_and_servers_are_found_in_what_programs_print() {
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
        assert_eq!(noted(text), Some((Source::Dslogs, expected)));
    }

    #[test]
    fn there_is_no_lane_above_the_servers_that_there_are() {
        let text = "Test (2A): x\nnode 0 has 24\nserver 1: x\nnode 2 x\nnode 24 entries\n";
        let notes = read(text).expect("notes");
        assert_eq!(notes.servers, ServerSet::up_to(3));
        assert_eq!(notes.notes[4].server, None);
    }

    #[test]
    fn the_testers_page_tells_its_checks() {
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
