//! Runs the subcommands of `kv_server`: the server, the client, `create`, `replace`, `status` and `copy`.

use crate::arguments::{Arguments, HELP, ServerOptions, Target, parse};
use crate::client::Client;
use crate::copy_subcommand::copy;
use crate::store::Store;
use crate::trace::TraceWriter;
use raftglass::kv::{Answer, ClientId, Command};
use raftglass::node::tcp::{Failure, Journal, NoAnswer, Server, random_number};
use std::ffi::OsString;
use std::io::{self, ErrorKind, Write as _};
use std::process::ExitCode;
use std::thread;
use std::time::Duration;

/// Exit code for an invalid command line, or for output that cannot be written.
const EXIT_USAGE: u8 = 2;

/// Exit code of the client when the key does not exist.
const EXIT_NOT_FOUND: u8 = 3;

/// Runs the program with the given arguments and returns its exit code.
pub fn run(args: impl IntoIterator<Item = OsString>) -> ExitCode {
    match parse(args) {
        Ok(Arguments::Help) => print_line(HELP.trim_end(), ExitCode::SUCCESS),
        Ok(Arguments::Create(settings)) => report_creation(settings.create_directory()),
        Ok(Arguments::Replace(settings)) => report_creation(settings.create_replacement()),
        Ok(Arguments::Serve(options)) => run_server(*options),
        Ok(Arguments::Request { target, command }) => run_client(target, command),
        Ok(Arguments::Status { servers }) => print_status(servers),
        Ok(Arguments::Copy { data, quorum, target }) => match copy(&data, quorum, target) {
            Ok(pairs) => print_line(&format!("{pairs} pairs"), ExitCode::SUCCESS),
            Err(error) => {
                print_error(error);
                ExitCode::FAILURE
            }
        },
        Err(error) => {
            print_error(format_args!("kv_server: {error}"));
            ExitCode::from(EXIT_USAGE)
        }
    }
}

/// Prints a line to standard output and returns `exit_code`.
///
/// A closed pipe is ignored. Any other write error, such as a full disk, returns `EXIT_USAGE` instead.
fn print_line(line: &str, exit_code: ExitCode) -> ExitCode {
    let written = writeln!(io::stdout(), "{line}").and_then(|()| io::stdout().flush());
    match written {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            print_error(format_args!("cannot write the output: {error}"));
            ExitCode::from(EXIT_USAGE)
        }
        _ => exit_code,
    }
}

fn print_error(line: impl std::fmt::Display) {
    let _ = writeln!(io::stderr(), "{line}");
}

fn report_creation(result: Result<(), Failure>) -> ExitCode {
    let Err(failure) = result else { return ExitCode::SUCCESS };
    print_error(with_subcommands(&failure));
    ExitCode::FAILURE
}

fn run_server(mut options: ServerOptions) -> ExitCode {
    let (id, server_log) = (options.settings.id, options.settings.journal.clone());
    let output = server_log.clone();
    options.settings.journal = Journal::new(move |line| output.note(with_subcommands(&line)));
    let mut exit_code = ExitCode::FAILURE;
    match start_server(options) {
        Ok(server) => {
            let line = format!("{id} listens at {}", server.address());
            // Print on another thread, so that the server does not block if its output is never read.
            let _ = thread::Builder::new().spawn(move || print_line(&line, ExitCode::SUCCESS));
            let failure = server.run();
            server_log.note(format_args!("{id}: {}", with_subcommands(&failure)));
            if matches!(failure, Failure::Stopped) {
                exit_code = ExitCode::SUCCESS;
            }
        }
        Err(error) => server_log.note(format_args!("{id}: {error}")),
    }
    server_log.finish();
    exit_code
}

fn start_server(options: ServerOptions) -> Result<Server<Store>, String> {
    let ServerOptions { mut settings, trace } = options;
    if let Some(file) = trace {
        let trace = TraceWriter::open(&file, settings.id)
            .map_err(|error| format!("cannot write a trace to {}: {error}", file.display()))?;
        settings.watch(move |event| trace.record(event));
    }
    let server = Server::start(settings, Store::default()).map_err(|failure| with_subcommands(&failure))?;
    #[cfg(unix)]
    crate::signals::stop_on_signal(server.stopper())
        .map_err(|error| format!("cannot handle signals: {error}"))?;
    Ok(server)
}

/// Formats a message of the library, with this program's subcommands and options in place of the library's items.
pub fn with_subcommands(message: &impl std::fmt::Display) -> String {
    message
        .to_string()
        .replace("`create_directory`", "`kv_server create`")
        .replace("`create_replacement`", "`kv_server replace`")
        .replace("`newest_log`", "`kv_server copy`")
        .replace("`Quorum::Survivors`", "`--survivors`")
}

fn run_client(target: Target, command: Command) -> ExitCode {
    let mut client = Client::new(ClientId(random_number()), target.servers).for_cluster(target.cluster);
    match send_command(&mut client, target.timeout, command) {
        Ok((reply, exit_code)) => print_line(&reply, ExitCode::from(exit_code)),
        Err(error) => {
            print_error(error);
            ExitCode::FAILURE
        }
    }
}

/// Sends a command, and returns the reply together with the exit code.
fn send_command(client: &mut Client, timeout: Duration, command: Command) -> Result<(String, u8), NoAnswer> {
    let not_found = Answer::NotFound.to_string();
    let reply = client.ask(command.clone(), timeout)?;
    if reply != not_found {
        return Ok((reply, 0));
    }
    // The stored value could itself be the text of the "not found" reply.
    let Command::Get { key } = command else { return Ok((reply, EXIT_NOT_FOUND)) };
    let value = client.lookup(key, timeout)?;
    Ok(value.map_or((reply, EXIT_NOT_FOUND), |value| (value, 0)))
}

fn print_status(servers: Vec<String>) -> ExitCode {
    let mut exit_code = ExitCode::SUCCESS;
    let mut lines = Vec::new();
    for server in servers {
        let mut client = Client::new(ClientId(0), vec![server.clone()]);
        lines.push(client.status().map_or_else(
            |error| {
                exit_code = ExitCode::FAILURE;
                format!("{server}: {error}")
            },
            |status| format!("{server}: {status}"),
        ));
    }
    print_line(&lines.join("\n"), exit_code)
}
