//! Parses the command line of `kv_server`.

use raftglass::kv::Command;
use raftglass::node::tcp::{ClusterName, Settings};
use raftglass::raft::ServerId;
use raftglass::store::Quorum;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

/// Usage text printed by `--help`.
pub const HELP: &str = "\
A key-value store on Raft. Each server is a process.

kv_server create --id N --peers N=ADDRESS,... --data DIRECTORY
    Creates the directory of a server that has never run. Do this once, never in a start script.

kv_server replace --id N --peers N=ADDRESS,... --data DIRECTORY
    Creates the directory of a server whose data is permanently lost. It rejoins while all others are up.

kv_server --id N --listen ADDRESS --peers N=ADDRESS,... --data DIRECTORY [OPTION...]
    Runs a server. It can be killed at any moment; restarted with the same directory, it recovers.
    On Unix, Ctrl+C or SIGTERM stops it cleanly.
    --id N                    server ID, 1 to 63
    --listen ADDRESS          address for servers and clients: HOST:PORT, or :PORT on this machine; port 0
                              picks a free port
    --peers N=ADDRESS,...     all other servers of the cluster; without this option, it is the only server
    --data DIRECTORY          data directory, for this server only
    --election-timeout A..B   range of the random election timeout in milliseconds (500..1000)
    --heartbeat MILLISECONDS  time between heartbeats (100, or half of a shorter election timeout)
    --trace FILE              append the server's replies, for `raftglass check FILE`; all servers on one machine
                              can share the file

kv_server client --servers ADDRESS,... [--cluster NAME] [--timeout SECONDS] COMMAND
    Sends one command, and retries until it gets a reply. List all servers; in ID order, the leader is found
    sooner.
    --cluster NAME            use only servers of this cluster; the name is in each server's file `member`
    --timeout SECONDS         give up after this time (10); the outcome of the command may then be unknown
    COMMAND                   set KEY VALUE, get KEY, del KEY, incr KEY, cas KEY OLD NEW, or
                              status: the state of each server
    Exit status: 0 on success, 1 if there is no reply, 2 on a usage error, 3 if the key is not found.

kv_server copy --data DIRECTORY,... --servers ADDRESS,... [--survivors] [--cluster NAME] [--timeout SECONDS]
    Copies all key-value pairs of a stopped cluster to a new, empty one, which then has a short log.
    --data DIRECTORY,...      the data directories of a majority of the stopped servers
    --survivors               accept fewer, because the others are lost; acknowledged writes may be missing
";

/// A parsed command line.
#[derive(Debug)]
pub enum Arguments {
    /// Print [`HELP`].
    Help,
    /// Create the data directory for a first start.
    Create(Box<Settings>),
    /// Create the data directory that replaces a lost one.
    Replace(Box<Settings>),
    /// Run a server.
    Serve(Box<ServerOptions>),
    /// Send a command to the cluster.
    Request { target: Target, command: Command },
    /// Print the status of each server.
    Status { servers: Vec<String> },
    /// Copy the key-value pairs of a stopped cluster into a new one.
    Copy { data: Vec<PathBuf>, quorum: Quorum, target: Target },
}

/// The cluster to which a client sends its commands.
#[derive(Debug)]
pub struct Target {
    pub servers: Vec<String>,
    /// The cluster's name, if `--cluster` was given.
    pub cluster: Option<ClusterName>,
    /// Time after which a command is given up.
    pub timeout: Duration,
}

/// Options for running a server.
#[derive(Clone, Debug)]
pub struct ServerOptions {
    pub settings: Settings,
    /// Path of the trace file, if `--trace` was given.
    pub trace: Option<PathBuf>,
}

/// An invalid command line.
#[derive(Debug)]
pub struct UsageError(String);

impl fmt::Display for UsageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}. See `kv_server --help`.", self.0)
    }
}

impl std::error::Error for UsageError {}

fn usage_error<T>(message: impl Into<String>) -> Result<T, UsageError> {
    Err(UsageError(message.into()))
}

/// Parses the arguments that follow the program name.
pub fn parse(args: impl IntoIterator<Item = OsString>) -> Result<Arguments, UsageError> {
    let text = |arg: OsString| {
        arg.into_string().or_else(|arg| usage_error(format!("`{}` is not UTF-8", arg.to_string_lossy())))
    };
    let args = args.into_iter().map(text).collect::<Result<Vec<String>, UsageError>>()?;
    let (subcommand, flags) = match args.split_first() {
        None => return usage_error("no arguments given"),
        Some((first, rest)) if ["client", "copy", "create", "replace"].contains(&first.as_str()) => {
            (first.as_str(), rest)
        }
        Some(_) => ("", &*args),
    };
    if has_help_flag(flags) {
        return Ok(Arguments::Help);
    }
    match subcommand {
        "client" => parse_client(flags),
        "copy" => parse_copy(flags),
        "create" => {
            parse_server(flags, Some(":0")).map(|options| Arguments::Create(Box::new(options.settings)))
        }
        "replace" => {
            parse_server(flags, Some(":0")).map(|options| Arguments::Replace(Box::new(options.settings)))
        }
        _ => parse_server(flags, None).map(|options| Arguments::Serve(Box::new(options))),
    }
}

/// Returns whether the leading flags include `--help` or `-h`. The command after the flags is ignored,
/// because its values can be any text.
fn has_help_flag(mut args: &[String]) -> bool {
    while let Some((first, rest)) = args.split_first().filter(|(first, _)| first.starts_with('-')) {
        if first == "--help" || first == "-h" {
            return true;
        }
        let values = usize::from(first != SURVIVORS);
        args = rest.get(values..).unwrap_or_default();
    }
    false
}

/// The only flag that takes no value.
const SURVIVORS: &str = "--survivors";

/// The leading `--name value` pairs of a command line, and the remaining arguments.
struct Flags<'a> {
    values: BTreeMap<&'a str, &'a str>,
    rest: &'a [String],
}

impl<'a> Flags<'a> {
    fn parse(args: &'a [String], known: &[&str]) -> Result<Flags<'a>, UsageError> {
        let mut flags = Flags { values: BTreeMap::new(), rest: args };
        while let Some((name, rest)) = flags.rest.split_first().filter(|(name, _)| name.starts_with("--")) {
            if !known.contains(&name.as_str()) {
                return usage_error(format!("unknown option {name}"));
            }
            let (value, rest) = match rest.split_first() {
                _ if name == SURVIVORS => ("", rest),
                Some((value, rest)) => (value.as_str(), rest),
                None => return usage_error(format!("{name} requires a value")),
            };
            if flags.values.insert(name, value).is_some() {
                return usage_error(format!("{name} is given twice"));
            }
            flags.rest = rest;
        }
        Ok(flags)
    }

    fn required(&self, name: &str) -> Result<&'a str, UsageError> {
        self.values.get(name).copied().map_or_else(|| usage_error(format!("{name} is missing")), Ok)
    }

    /// Parses the value of the flag `name`, or returns `default` if the flag is absent.
    fn optional<T>(
        &self,
        name: &str,
        default: T,
        parse_value: impl Fn(&str) -> Option<T>,
    ) -> Result<T, UsageError> {
        let Some(text) = self.values.get(name) else { return Ok(default) };
        parse_value(text).map_or_else(|| usage_error(format!("invalid value `{text}` for {name}")), Ok)
    }
}

/// Parses the options of a server. `create` and `replace` accept the same ones, and have a `default_listen`.
fn parse_server(args: &[String], default_listen: Option<&str>) -> Result<ServerOptions, UsageError> {
    let known = ["--id", "--listen", "--peers", "--data", "--election-timeout", "--heartbeat", "--trace"];
    let flags = Flags::parse(args, &known)?;
    if let Some(arg) = flags.rest.first() {
        return usage_error(format!("unexpected argument `{arg}`"));
    }
    let id = flags.required("--id")?;
    let Some(id) = parse_server_id(id) else { return usage_error(format!("invalid value `{id}` for --id")) };
    let listen = flags.required("--listen").or_else(|error| default_listen.ok_or(error))?;
    let timeout = flags.optional("--election-timeout", 500..=1000, parse_range)?;
    let Some(listen) = parse_address(listen) else {
        return usage_error(format!("invalid value `{listen}` for --listen"));
    };
    let peers = flags.optional("--peers", BTreeMap::new(), parse_peers)?;
    if peers.contains_key(&id) {
        return usage_error(format!("{id} is this server: --peers must list only the others"));
    }
    let heartbeat = flags.optional("--heartbeat", 100.min(timeout.start() / 2).max(1), parse_positive)?;
    if heartbeat >= *timeout.start() {
        return usage_error(
            "--heartbeat must be shorter than --election-timeout, or followers would replace a healthy leader",
        );
    }
    let mut settings = Settings::new(id, listen, peers, flags.required("--data")?);
    settings.heartbeat = Duration::from_millis(heartbeat);
    settings.election_timeout =
        Duration::from_millis(*timeout.start())..=Duration::from_millis(*timeout.end());
    Ok(ServerOptions { settings, trace: flags.values.get("--trace").map(PathBuf::from) })
}

/// Parses `--servers`, `--cluster` and `--timeout`.
fn parse_target(flags: &Flags) -> Result<Target, UsageError> {
    let servers = flags.required("--servers")?;
    let Some(servers) = servers.split(',').map(parse_address).collect() else {
        return usage_error(format!("invalid value `{servers}` for --servers"));
    };
    let cluster = flags.values.get("--cluster").map(|name| name.parse()).transpose();
    let cluster = cluster.or_else(|error| usage_error(format!("invalid value for --cluster: {error}")))?;
    let timeout = Duration::from_secs(flags.optional("--timeout", 10, parse_positive)?);
    Ok(Target { servers, cluster, timeout })
}

fn parse_copy(args: &[String]) -> Result<Arguments, UsageError> {
    let flags = Flags::parse(args, &["--data", SURVIVORS, "--servers", "--cluster", "--timeout"])?;
    if let Some(arg) = flags.rest.first() {
        return usage_error(format!("unexpected argument `{arg}`"));
    }
    let target = parse_target(&flags)?;
    let data = flags.required("--data")?.split(',').map(PathBuf::from).collect();
    let quorum = if flags.values.contains_key(SURVIVORS) { Quorum::Survivors } else { Quorum::Majority };
    Ok(Arguments::Copy { data, quorum, target })
}

fn parse_client(args: &[String]) -> Result<Arguments, UsageError> {
    let flags = Flags::parse(args, &["--servers", "--cluster", "--timeout"])?;
    let target = parse_target(&flags)?;
    if flags.rest == ["status"] {
        return Ok(Arguments::Status { servers: target.servers });
    }
    // Restore the quotes that the shell removed.
    let text: Vec<String> = flags.rest.iter().map(|arg| quote_if_needed(arg)).collect();
    match text.join(" ").parse() {
        Ok(command) => Ok(Arguments::Request { target, command }),
        Err(error) => usage_error(error.to_string()),
    }
}

fn quote_if_needed(arg: &str) -> String {
    let plain = !arg.is_empty() && !arg.contains(|c: char| c.is_whitespace() || c == '"');
    if plain { arg.into() } else { format!("\"{}\"", arg.replace('\\', "\\\\").replace('"', "\\\"")) }
}

fn parse_server_id(text: &str) -> Option<ServerId> {
    ServerId::new(text.parse().ok()?)
}

fn parse_peers(text: &str) -> Option<BTreeMap<ServerId, String>> {
    let mut peers = BTreeMap::new();
    for peer in text.split(',') {
        let (id, address) = peer.split_once('=')?;
        if peers.insert(parse_server_id(id)?, parse_address(address)?).is_some() {
            return None;
        }
    }
    Some(peers)
}

/// Parses `HOST:PORT`. An empty host, as in `:4001`, means 127.0.0.1.
fn parse_address(text: &str) -> Option<String> {
    let (host, port) = text.rsplit_once(':')?;
    port.parse::<u16>().ok()?;
    Some(if host.is_empty() { format!("127.0.0.1{text}") } else { text.into() })
}

/// Parses `MIN..MAX` as an inclusive range.
fn parse_range(text: &str) -> Option<RangeInclusive<u64>> {
    let (min, max) = text.split_once("..")?;
    let (min, max) = (parse_positive(min)?, parse_positive(max)?);
    (min <= max).then_some(min..=max)
}

/// Parses a number from 1 to 86,400,000, which is one day in milliseconds.
fn parse_positive(text: &str) -> Option<u64> {
    text.parse().ok().filter(|number| (1..=86_400_000).contains(number))
}
