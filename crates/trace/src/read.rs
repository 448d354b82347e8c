//! Bytes become tests and events.

use super::calls::{Program, Survey, command};
use super::clock::{Clock, Times, time_of};
use super::etcd;
use super::event::{Event, EventKind, Trace, Unread};
use super::gzip;
use super::hangs::hang;
use super::json::{self, Json};
use super::notes::Notes;
use super::objects::objects;
use super::pieces::{Pause, at_once};
use super::sorting::Sorting;
use super::unread::unread;
use super::wrapped::unwrapped;
use raftglass_input as typed;
use std::borrow::Cow;

/// No trace is larger, in bytes, once it is unpacked.
pub const LARGEST: usize = 128 << 20;
/// No trace has more lines.
pub const MOST_LINES: usize = 1_000_000;
/// So many bytes are looked through at once.
const PIECE: usize = 1 << 20;

/// Why a file is not read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unreadable {
    /// It is larger than [`LARGEST`].
    TooLarge,
    /// It has more lines than [`MOST_LINES`].
    TooManyLines,
    /// No line in it tells of a call between servers.
    NoTrace,
}

impl Trace {
    /// Reads the output of a program with the hook in it: its lines, among whatever else the program prints, in any encoding
    /// and with or without colours, also gzipped.
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_trace as trace; }
    /// use raftglass::trace::Trace;
    ///
    /// let trace = Trace::read(concat!(
    ///     r#"S1 votes {"t":5,"us":2,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"#,
    ///     r#""LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#,
    /// ).as_bytes());
    /// assert_eq!(trace.map(|trace| trace.tests[0].judge().first), Ok(None));
    /// ```
    ///
    /// # Errors
    /// [`Unreadable`].
    pub fn read(bytes: &[u8]) -> Result<Trace, Unreadable> {
        at_once(async {
            let pause = &mut async |_, _| ();
            Trace::read_in_pieces(&unpacked(bytes, pause).await?, pause).await
        })
    }

    /// The same of plain lines, in pieces: one for each line.
    async fn read_in_pieces(bytes: &[u8], pause: &mut impl Pause) -> Result<Trace, Unreadable> {
        let mut lines = 0;
        for piece in bytes.chunks(PIECE) {
            lines += piece.iter().filter(|byte| **byte == b'\n').count();
            pause(0, 1).await;
        }
        if lines > MOST_LINES {
            return Err(Unreadable::TooManyLines);
        }
        if let Some(trace) = read_lines(bytes, lines, pause).await {
            return Ok(trace);
        }
        let spread = json::on_lines_of_their_own(bytes).ok_or(Unreadable::NoTrace)?;
        read_lines(&spread, lines, pause).await.ok_or(Unreadable::NoTrace)
    }
}

/// The trace in so many lines; `None` if they tell of no call.
async fn read_lines(bytes: &[u8], lines: usize, pause: &mut impl Pause) -> Option<Trace> {
    let mut reader = Reader::default();
    reader.lines(bytes, lines, pause).await;
    let mut program = None;
    if reader.program.is_unclear {
        let (mut survey, mut times) = (Survey::default(), Times::default());
        for line in bytes.split(|byte| *byte == b'\n') {
            look_over(&typed::uncoloured(&String::from_utf8_lossy(line)), &mut survey, &mut times);
            pause(0, 1).await;
        }
        program = Some(Program::of(&survey));
        reader.times = times;
    }
    let clock = reader.times.clock();
    if program.is_some() || clock.is_some() {
        let (program, clock) = (program.unwrap_or_default(), clock.unwrap_or_default());
        reader = Reader { program, clock, ..Reader::default() };
        reader.lines(bytes, lines, pause).await;
    }
    let trace = reader.finish();
    let tells = |trace: &Trace| trace.tests.iter().any(|test| !test.events.is_empty());
    if tells(&trace) {
        return Some(trace);
    }
    let mut steps = etcd::Steps::default();
    for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1..) {
        steps.line(&typed::uncoloured(&String::from_utf8_lossy(line)), number);
        pause(number, lines).await;
    }
    Some(steps.finish()).filter(tells)
}

/// What is in a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum File {
    /// A trace.
    Trace(Trace),
    /// What comes with traces, but tells of no call between servers.
    Notes(Notes),
}

impl File {
    /// Reads a file as [`Trace::read`] does, and tells what is in it if that is no trace.
    ///
    /// # Errors
    /// [`Unreadable`].
    pub fn read(bytes: &[u8]) -> Result<File, Unreadable> {
        at_once(File::read_in_pieces(bytes, &mut async |_, _| ()))
    }

    /// The same, in pieces.
    ///
    /// # Errors
    /// [`Unreadable`].
    pub async fn read_in_pieces(bytes: &[u8], pause: &mut impl Pause) -> Result<File, Unreadable> {
        let bytes = unpacked(bytes, pause).await?;
        match Trace::read_in_pieces(&bytes, pause).await {
            Err(Unreadable::NoTrace) => {
                Notes::read(&bytes, pause).await.map(File::Notes).ok_or(Unreadable::NoTrace)
            }
            trace => trace.map(File::Trace),
        }
    }
}

/// The lines of a file as the program wrote them: unpacked if it is gzipped, in UTF-8, and out of the lines of others.
async fn unpacked<'a>(bytes: &'a [u8], pause: &mut impl Pause) -> Result<Cow<'a, [u8]>, Unreadable> {
    let mut bytes = Cow::Borrowed(bytes);
    if gzip::is_gzip(&bytes) {
        let unzipped = gzip::unzip(&bytes, LARGEST, &mut async || pause(0, 1).await).await;
        bytes = Cow::Owned(unzipped.ok_or(Unreadable::TooLarge)?);
    }
    if bytes.len() > LARGEST {
        return Err(Unreadable::TooLarge);
    }
    // UTF-16 has zeros.
    if bytes.iter().take(PIECE).any(|byte| *byte == 0)
        && let Ok(text) = typed::decode(&bytes)
    {
        bytes = Cow::Owned(text.as_bytes().to_vec());
    }
    Ok(unwrapped(&bytes).map_or(bytes, Cow::Owned))
}

#[derive(Default)]
struct Reader {
    trace: Trace,
    sorting: Sorting,
    program: Program,
    clock: Clock,
    times: Times,
}

impl Reader {
    /// Reads all lines, or up to one of which it is not clear what it says.
    async fn lines(&mut self, bytes: &[u8], lines: usize, pause: &mut impl Pause) {
        for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1..) {
            self.line(&typed::uncoloured(&String::from_utf8_lossy(line)), number);
            pause(number, lines).await;
            if self.program.is_unclear {
                break;
            }
        }
    }

    fn line(&mut self, line: &str, number: usize) {
        let mut read = 0;
        let torn = objects(line, "t", tells_time, |object| {
            read += usize::from(self.object(object, number).is_some());
        });
        if torn {
            self.trace.torn += 1;
            self.sorting.torn();
        } else if read == 0 && !line.trim().is_empty() {
            self.trace.other_lines += 1;
            self.sorting.printed(line);
        }
    }

    fn object(&mut self, object: &Json<'_>, line: usize) -> Option<()> {
        let time = self.clock.line(object)?;
        self.times.add(object);
        if let Some(event) = object.get("event") {
            return self.tester(event.text()?, object, line, time);
        }
        let count = |name| object.get(name).and_then(Json::count);
        if let (Some(number), Some(after)) = (count("n"), count("late")) {
            self.sorting.add(Event { line, time, what: EventKind::Late { number, after } });
            return Some(());
        }
        let when = self.clock.call(object, time);
        let call = self.program.call(object, when)?;
        self.sorting.add(Event { line, time: when.begins, what: EventKind::Call(Box::new(call)) });
        Some(())
    }

    /// What only the tester knows.
    fn tester(&mut self, event: &str, object: &Json<'_>, line: usize, time: u64) -> Option<()> {
        match event {
            "test" => {
                self.program.begin_test();
                self.sorting.begin(object.get("name").and_then(Json::text).unwrap_or_default(), time);
                return Some(());
            }
            "end" => {
                self.sorting.end(time, object.get("failed").and_then(Json::yes));
                return Some(());
            }
            _ => {}
        }
        let server = self.program.server(object.get("at")?)?;
        if event == "hang" {
            self.sorting.hang(hang(object, line, server)?, time);
            return Some(());
        }
        let what = match event {
            "start" => EventKind::Start(server),
            "crash" => EventKind::Crash(server),
            "connect" => EventKind::Connect(server),
            "disconnect" => EventKind::Disconnect(server),
            "save" => EventKind::Save(server),
            "apply" => EventKind::Apply {
                server,
                index: object.get("index")?.count()?,
                command: command(object.field("command")?.raw),
            },
            _ => return None,
        };
        self.sorting.add(Event { line, time, what });
        Some(())
    }

    fn finish(mut self) -> Trace {
        let mixes_names = self.program.mixes_names();
        (self.trace.names, self.trace.unknown) = (self.program.names, self.program.unknown);
        self.trace.tests = self.sorting.finish();
        for test in &mut self.trace.tests {
            test.blur = self.clock.blur();
            let mixed = mixes_names.then_some(Unread::MixedNames);
            test.unread = unread(test, &self.trace.unknown).or(mixed);
        }
        self.trace
    }
}

/// The calls in a line, for finding out what their fields are.
fn look_over(line: &str, survey: &mut Survey, times: &mut Times) {
    objects(line, "t", tells_time, |object| match object.get("event").and_then(Json::text) {
        Some("test" | "end") => survey.tests += 1,
        Some(_) => {}
        None => {
            times.add(object);
            survey.call(object);
        }
    });
}

fn tells_time(object: &Json<'_>) -> bool {
    time_of(object).is_some()
}
