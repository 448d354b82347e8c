//! The command line.

use raftglass::kv::Command;
use raftglass::node::tcp::Settings;
use raftglass::raft::ServerId;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

/// What `--help` prints.
pub const HELP: &str = "\
A key-value store on Raft. Each server is a process.

kv_server --id N --listen ADDRESS --peers N=ADDRESS,... --data DIRECTORY [OPTION...]
    Runs a server. It can be killed at any moment; restarted with the same directory, it recovers.
    --id N                    server ID, 1 to 63
    --listen ADDRESS          address for servers and clients: HOST:PORT, or :PORT on this machine; port 0
                              picks a free port
    --peers N=ADDRESS,...     all other servers of the cluster; without this option, it is the only server
    --data DIRECTORY          data directory, for this server only; created if it does not exist
    --existing                refuse to start without existing data, even if no other server knows this one
    --replace                 rejoin with an empty directory after permanent data loss; all others must be up
    --election-timeout A..B   range of the random election timeout in milliseconds (500..1000)
    --heartbeat MILLISECONDS  time between heartbeats (100, or half of a shorter election timeout)
    --trace FILE              append the server's replies, for `raftglass check FILE`; all servers on one machine
                              can share the file

kv_server client --servers ADDRESS,... [--timeout SECONDS] COMMAND
    Sends one command, and retries until it gets a reply. List all servers; in ID order, the leader is found
    sooner.
    --timeout SECONDS         give up after this time (10); the outcome of the command may then be unknown
    COMMAND                   set KEY VALUE, get KEY, del KEY, incr KEY, cas KEY OLD NEW, or
                              status: the state of each server
    Exit status: 0 on success, 1 if there is no reply, 2 on a usage error, 3 if the key is not found.

kv_server copy --data DIRECTORY --servers ADDRESS,... [--timeout SECONDS]
    Copies all key-value pairs of a stopped server to another cluster, which then has a short log.
";

/// What is to be done.
#[derive(Debug)]
pub enum Arguments {
    /// Print [`HELP`].
    Help,
    /// Run a server.
    Serve(Box<Serve>),
    /// Ask the servers to do a command.
    Ask { servers: Vec<String>, timeout: Duration, command: Command },
    /// Ask each server how it is.
    Status { servers: Vec<String> },
    /// Store what a stopped server holds in another cluster.
    Copy { data: PathBuf, servers: Vec<String>, timeout: Duration },
}

/// A server, and what it writes down.
#[derive(Clone, Debug)]
pub struct Serve {
    pub settings: Settings,
    pub trace: Option<PathBuf>,
}

/// A mistake on the command line.
#[derive(Debug)]
pub struct Mistake(String);

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}. See `kv_server --help`.", self.0)
    }
}

impl std::error::Error for Mistake {}

fn mistake<T>(what: impl Into<String>) -> Result<T, Mistake> {
    Err(Mistake(what.into()))
}

/// Reads what stands after the program's name.
pub fn parse(words: impl IntoIterator<Item = OsString>) -> Result<Arguments, Mistake> {
    let text = |word: OsString| {
        word.into_string().or_else(|word| mistake(format!("`{}` is not UTF-8", word.to_string_lossy())))
    };
    let words = words.into_iter().map(text).collect::<Result<Vec<String>, Mistake>>()?;
    let (verb, flags) = match words.split_first() {
        None => return mistake("no arguments given"),
        Some((first, rest)) if ["client", "copy"].contains(&first.as_str()) => (first.as_str(), rest),
        Some(_) => ("", &*words),
    };
    if asks_for_help(flags) {
        return Ok(Arguments::Help);
    }
    match verb {
        "client" => client(flags),
        "copy" => copy(flags),
        _ => serve(flags).map(|serve| Arguments::Serve(Box::new(serve))),
    }
}

/// Whether one of the flags does. What follows on them is a command, whose value may be anything.
fn asks_for_help(mut words: &[String]) -> bool {
    while let Some((first, rest)) = words.split_first().filter(|(first, _)| first.starts_with('-')) {
        if first == "--help" || first == "-h" {
            return true;
        }
        let values = usize::from(!SWITCHES.contains(&first.as_str()));
        words = rest.get(values..).unwrap_or_default();
    }
    false
}

/// The flags that have no value.
const SWITCHES: [&str; 2] = [EXISTING, REPLACE];
const EXISTING: &str = "--existing";
const REPLACE: &str = "--replace";

/// `--name value` pairs, and where they end.
struct Flags<'a> {
    values: BTreeMap<&'a str, &'a str>,
    rest: &'a [String],
}

impl<'a> Flags<'a> {
    fn take(words: &'a [String], known: &[&str]) -> Result<Flags<'a>, Mistake> {
        let mut flags = Flags { values: BTreeMap::new(), rest: words };
        while let Some((name, rest)) = flags.rest.split_first().filter(|(name, _)| name.starts_with("--")) {
            if !known.contains(&name.as_str()) {
                return mistake(format!("unknown option {name}"));
            }
            let (value, rest) = match rest.split_first() {
                _ if SWITCHES.contains(&name.as_str()) => ("", rest),
                Some((value, rest)) => (value.as_str(), rest),
                None => return mistake(format!("{name} requires a value")),
            };
            if flags.values.insert(name, value).is_some() {
                return mistake(format!("{name} is given twice"));
            }
            flags.rest = rest;
        }
        Ok(flags)
    }

    fn needed(&self, name: &str) -> Result<&'a str, Mistake> {
        self.values.get(name).copied().map_or_else(|| mistake(format!("{name} is missing")), Ok)
    }

    /// A flag's value, read; or what it is without the flag.
    fn or<T>(&self, name: &str, default: T, read: impl Fn(&str) -> Option<T>) -> Result<T, Mistake> {
        let Some(text) = self.values.get(name) else { return Ok(default) };
        read(text).map_or_else(|| mistake(format!("invalid value `{text}` for {name}")), Ok)
    }
}

fn serve(words: &[String]) -> Result<Serve, Mistake> {
    let known = [
        "--id",
        "--listen",
        "--peers",
        "--data",
        EXISTING,
        REPLACE,
        "--election-timeout",
        "--heartbeat",
        "--trace",
    ];
    let flags = Flags::take(words, &known)?;
    if let Some(word) = flags.rest.first() {
        return mistake(format!("unexpected argument `{word}`"));
    }
    let id = flags.needed("--id")?;
    let Some(id) = server_id(id) else { return mistake(format!("invalid value `{id}` for --id")) };
    let listen = flags.needed("--listen")?;
    let timeout = flags.or("--election-timeout", 500..=1000, range)?;
    let Some(listen) = address(listen) else {
        return mistake(format!("invalid value `{listen}` for --listen"));
    };
    let peers = flags.or("--peers", BTreeMap::new(), peers)?;
    if peers.contains_key(&id) {
        return mistake(format!("{id} is this server: --peers must list only the others"));
    }
    let heartbeat = flags.or("--heartbeat", 100.min(timeout.start() / 2).max(1), positive)?;
    if heartbeat >= *timeout.start() {
        return mistake(
            "--heartbeat must be shorter than --election-timeout, or followers would replace a healthy leader",
        );
    }
    let mut settings = Settings::new(id, listen, peers, flags.needed("--data")?);
    settings.existing = flags.values.contains_key(EXISTING);
    settings.replace = flags.values.contains_key(REPLACE);
    settings.heartbeat = Duration::from_millis(heartbeat);
    settings.election_timeout =
        Duration::from_millis(*timeout.start())..=Duration::from_millis(*timeout.end());
    Ok(Serve { settings, trace: flags.values.get("--trace").map(PathBuf::from) })
}

/// Whom a client asks, and for how long.
fn asked(flags: &Flags) -> Result<(Vec<String>, Duration), Mistake> {
    let servers = flags.needed("--servers")?;
    let Some(servers) = servers.split(',').map(address).collect() else {
        return mistake(format!("invalid value `{servers}` for --servers"));
    };
    Ok((servers, Duration::from_secs(flags.or("--timeout", 10, positive)?)))
}

fn copy(words: &[String]) -> Result<Arguments, Mistake> {
    let flags = Flags::take(words, &["--data", "--servers", "--timeout"])?;
    if let Some(word) = flags.rest.first() {
        return mistake(format!("unexpected argument `{word}`"));
    }
    let (servers, timeout) = asked(&flags)?;
    Ok(Arguments::Copy { data: flags.needed("--data")?.into(), servers, timeout })
}

fn client(words: &[String]) -> Result<Arguments, Mistake> {
    let flags = Flags::take(words, &["--servers", "--timeout"])?;
    let (servers, timeout) = asked(&flags)?;
    if flags.rest == ["status"] {
        return Ok(Arguments::Status { servers });
    }
    // The shell has taken the quotation marks away.
    let text: Vec<String> = flags.rest.iter().map(|word| quoted(word)).collect();
    match text.join(" ").parse() {
        Ok(command) => Ok(Arguments::Ask { servers, timeout, command }),
        Err(error) => mistake(error.to_string()),
    }
}

fn quoted(word: &str) -> String {
    let plain = !word.is_empty() && !word.contains(|c: char| c.is_whitespace() || c == '"');
    if plain { word.into() } else { format!("\"{}\"", word.replace('\\', "\\\\").replace('"', "\\\"")) }
}

fn server_id(text: &str) -> Option<ServerId> {
    ServerId::new(text.parse().ok()?)
}

fn peers(text: &str) -> Option<BTreeMap<ServerId, String>> {
    let mut peers = BTreeMap::new();
    for peer in text.split(',') {
        let (id, at) = peer.split_once('=')?;
        if peers.insert(server_id(id)?, address(at)?).is_some() {
            return None;
        }
    }
    Some(peers)
}

/// `HOST:PORT`; `:4001` is a port of this machine.
fn address(text: &str) -> Option<String> {
    let (host, port) = text.rsplit_once(':')?;
    port.parse::<u16>().ok()?;
    Some(if host.is_empty() { format!("127.0.0.1{text}") } else { text.into() })
}

fn range(text: &str) -> Option<RangeInclusive<u64>> {
    let (least, most) = text.split_once("..")?;
    let (least, most) = (positive(least)?, positive(most)?);
    (least <= most).then_some(least..=most)
}

fn positive(text: &str) -> Option<u64> {
    text.parse().ok().filter(|number| (1..=86_400_000).contains(number))
}
