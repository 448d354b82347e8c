//! From the command line to a running server or an answered client.

use crate::arguments::{Arguments, HELP, Serve, parse};
use crate::client::Client;
use crate::copy::copy;
use crate::store::Store;
use crate::trace::Trace;
use raftglass::kv::{Answer, ClientId, Command};
use raftglass::node::tcp::{Failure, NoAnswer, Server, random_number};
use std::ffi::OsString;
use std::io::{self, ErrorKind, Write as _};
use std::process::ExitCode;
use std::thread;
use std::time::Duration;

/// What a wrong command line ends with, and an answer that cannot be written.
const USAGE: u8 = 2;

/// What a client ends with whose key is not there.
const NOT_FOUND: u8 = 3;

/// Does what the command line says.
pub fn run(words: impl IntoIterator<Item = OsString>) -> ExitCode {
    match parse(words) {
        Ok(Arguments::Help) => say(HELP.trim_end(), ExitCode::SUCCESS),
        Ok(Arguments::Serve(serve)) => run_server(*serve),
        Ok(Arguments::Ask { servers, timeout, command }) => ask(servers, timeout, command),
        Ok(Arguments::Status { servers }) => status(servers),
        Ok(Arguments::Copy { data, servers, timeout }) => match copy(&data, servers, timeout) {
            Ok(pairs) => say(&format!("{pairs} pairs"), ExitCode::SUCCESS),
            Err(why) => {
                note(why);
                ExitCode::FAILURE
            }
        },
        Err(mistake) => {
            note(format_args!("kv_server: {mistake}"));
            ExitCode::from(USAGE)
        }
    }
}

/// A line for whoever has called the program. That nobody reads it is no reason to fail; a full disk is one.
fn say(line: &str, done: ExitCode) -> ExitCode {
    let written = writeln!(io::stdout(), "{line}").and_then(|()| io::stdout().flush());
    match written {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            note(format_args!("cannot write the output: {error}"));
            ExitCode::from(USAGE)
        }
        _ => done,
    }
}

fn note(line: impl std::fmt::Display) {
    let _ = writeln!(io::stderr(), "{line}");
}

fn run_server(serve: Serve) -> ExitCode {
    let (id, journal) = (serve.settings.id, serve.settings.journal.clone());
    match start(serve) {
        Ok(server) => {
            let line = format!("{id} listens at {}", server.address());
            // Whoever has started it may not read that.
            let _ = thread::Builder::new().spawn(move || say(&line, ExitCode::SUCCESS));
            journal.note(format_args!("{id}: {}", said(&server.run())));
        }
        Err(why) => journal.note(format_args!("{id}: {why}")),
    }
    journal.finish();
    ExitCode::FAILURE
}

fn start(serve: Serve) -> Result<Server<Store>, String> {
    let Serve { mut settings, trace } = serve;
    if let Some(file) = trace {
        let trace = Trace::open(&file, settings.id)
            .map_err(|error| format!("cannot write a trace to {}: {error}", file.display()))?;
        settings.watch(move |seen| trace.saw(seen));
    }
    Server::start(settings, Store::default()).map_err(|failure| match failure {
        Failure::NoDisk(_) => {
            format!("{failure} To start a new server there, empty the directory and omit --existing.")
        }
        failure => said(&failure),
    })
}

/// A failure in the words of the command line.
fn said(failure: &Failure) -> String {
    failure.to_string().replace("the setting `replace`", "--replace")
}

fn ask(servers: Vec<String>, timeout: Duration, command: Command) -> ExitCode {
    let mut client = Client::new(ClientId(random_number()), servers);
    match answer(&mut client, timeout, command) {
        Ok((answer, status)) => say(&answer, ExitCode::from(status)),
        Err(no_answer) => {
            note(no_answer);
            ExitCode::FAILURE
        }
    }
}

/// The answer, and what the program ends with.
fn answer(client: &mut Client, timeout: Duration, command: Command) -> Result<(String, u8), NoAnswer> {
    let not_found = Answer::NotFound.to_string();
    let answer = client.ask(command.clone(), timeout)?;
    if answer != not_found {
        return Ok((answer, 0));
    }
    // Somebody may have stored just these words.
    if let Command::Get { key } = command {
        let same = Command::Cas { key, old: not_found.clone(), new: not_found.clone() };
        if client.ask(same, timeout)? == Answer::Ok.to_string() {
            return Ok((answer, 0));
        }
    }
    Ok((answer, NOT_FOUND))
}

fn status(servers: Vec<String>) -> ExitCode {
    let mut all = ExitCode::SUCCESS;
    let mut lines = Vec::new();
    for server in servers {
        let mut client = Client::new(ClientId(0), vec![server.clone()]);
        lines.push(client.status().map_or_else(
            |error| {
                all = ExitCode::FAILURE;
                format!("{server}: {error}")
            },
            |status| format!("{server}: {status}"),
        ));
    }
    say(&lines.join("\n"), all)
}
