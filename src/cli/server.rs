//! Serves the page that this program holds, to this machine only.

use super::host::Host;
use super::outcome::Outcome;
use super::site::{TRACE, file_of, headers, ports, trace_fragment, trace_headers};
use raftglass_text::cli as text;
use raftglass_trace::LARGEST;
use std::borrow::Cow;
use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;
use std::{env, fs, thread};

// `SITE`: the name and the bytes of each file of the built page. build.rs writes it.
include!(concat!(env!("OUT_DIR"), "/site.rs"));

/// No more of a request is read, in bytes: some browsers send many cookies to this machine.
const LONGEST_REQUEST: u64 = 1 << 20;
/// Browsers open connections before they need them; one that asks nothing for so long is closed.
const LONGEST_SILENCE: Duration = Duration::from_secs(60);

/// All files of the page.
pub(super) fn site() -> Vec<(String, Vec<u8>)> {
    SITE.iter().map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec())).collect()
}

/// A trace beside the page, which opens it.
pub(super) struct ServedTrace {
    /// What the file is called on the command line.
    pub(super) name: String,
    pub(super) trace: Vec<u8>,
    /// Where it is read again, if a test still writes it.
    pub(super) grows: Option<OsString>,
}

impl ServedTrace {
    /// The trace; `None` if it has grown no further than the page knows it.
    fn more(&self, target: &str) -> Option<Cow<'_, [u8]>> {
        let Some(path) = &self.grows else { return Some(Cow::Borrowed(&self.trace)) };
        let known = target.rsplit_once("?known=").and_then(|(_, known)| known.parse().ok()).unwrap_or(0);
        let length = fs::metadata(path).map_or(0, |file| file.len());
        if length == known {
            return None;
        }
        // One byte more than a trace may have shows the page that it is too large.
        let mut trace = Vec::new();
        fs::File::open(path).ok()?.take(LARGEST as u64 + 1).read_to_end(&mut trace).ok()?;
        Some(Cow::Owned(trace))
    }
}

/// Serves the page, and beside it the trace that it shows, if there is one.
pub(super) fn serve(port: Option<u16>, shown: Option<ServedTrace>, host: &mut dyn Host) -> Outcome {
    let (port, listener) = match listen(port) {
        Ok(listening) => listening,
        Err((port, error)) => {
            let taken = error.kind() == ErrorKind::AddrInUse;
            host.complain(&text::not_served(port, taken, &error.to_string()));
            return Outcome::Mistaken;
        }
    };
    let address = format!("http://127.0.0.1:{port}/");
    match &shown {
        Some(ServedTrace { name, grows, .. }) => {
            let address = address + &trace_fragment(name, grows.is_some());
            host.say(&text::opened(name, &address));
            browse(address);
        }
        None => host.say(&text::served(&address)),
    }
    let shown = shown.map(Arc::new);
    for connection in listener.incoming().flatten() {
        // A thread for each, so that none waits for another. Who asked may have gone, which matters to nobody.
        let shown = shown.clone();
        let _ = thread::Builder::new().spawn(move || answer(&connection, shown.as_deref()));
    }
    Outcome::Passed
}

/// Starts a browser, where there is one: the address has been said in any case.
fn browse(address: String) {
    let set = |name| env::var_os(name).filter(|value| !value.is_empty());
    let has_screen = set("DISPLAY").or(set("WAYLAND_DISPLAY")).is_some();
    let mut browser = match (set("BROWSER"), env::consts::OS) {
        // An editor that works on another machine names a program that opens the address on this one.
        (Some(browser), _) => Command::new(browser),
        (None, "macos") => Command::new("open"),
        (None, "windows") => {
            let mut shell = Command::new("cmd");
            shell.args(["/c", "start"]);
            shell
        }
        (None, _) if has_screen => Command::new("xdg-open"),
        // A browser in the terminal would hide what was said there.
        _ => return,
    };
    browser.arg(address).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    let _ = thread::Builder::new().spawn(move || browser.status());
}

/// The port and what listens there; else the last port that was tried, and why it could not be had.
fn listen(asked: Option<u16>) -> Result<(u16, TcpListener), (u16, io::Error)> {
    let at = |port| {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;
        Ok((listener.local_addr()?.port(), listener))
    };
    let mut last = (0, ErrorKind::AddrInUse.into());
    for port in ports(asked) {
        match at(port) {
            Ok(listening) => return Ok(listening),
            Err(error) => last = (port, error),
        }
    }
    Err(last)
}

/// Answers the one request of a connection.
fn answer(mut connection: &TcpStream, shown: Option<&ServedTrace>) -> io::Result<()> {
    connection.set_read_timeout(Some(LONGEST_SILENCE))?;
    let mut lines = BufReader::new(connection.take(LONGEST_REQUEST)).lines();
    let Some(request) = lines.next().transpose()? else { return Ok(()) };
    // The headers, up to an empty line, change nothing.
    while lines.next().transpose()?.is_some_and(|line| !line.is_empty()) {}
    let mut words = request.split(' ');
    let (method, target) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let (status, headers, bytes) = found(method, target, shown);
    let fields: String = headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect();
    let length = bytes.len();
    write!(connection, "HTTP/1.1 {status}\r\n{fields}content-length: {length}\r\nconnection: close\r\n\r\n")?;
    if method == "HEAD" { Ok(()) } else { connection.write_all(&bytes) }
}

type Headers = Vec<(&'static str, &'static str)>;

/// What is answered: the status, what is sent with the bytes, and those.
fn found<'a>(
    method: &str,
    target: &str,
    shown: Option<&'a ServedTrace>,
) -> (&'static str, Headers, Cow<'a, [u8]>) {
    let refused =
        |status: &'static str, why: &'static str| (status, headers("").to_vec(), why.as_bytes().into());
    if !["GET", "HEAD"].contains(&method) {
        return refused("405 Method Not Allowed", "Method Not Allowed");
    }
    let file = file_of(target);
    if let Some(shown) = shown.filter(|_| file == TRACE) {
        let more = shown.more(target);
        let status = if more.is_some() { "200 OK" } else { "204 No Content" };
        return (status, trace_headers().to_vec(), more.unwrap_or_default());
    }
    match SITE.iter().find(|(name, _)| *name == file) {
        Some((name, bytes)) => ("200 OK", headers(name).to_vec(), Cow::Borrowed(*bytes)),
        None => refused("404 Not Found", "Not Found"),
    }
}
