//! Typed commands, queries and replies, encoded as JSON on the network and in the log.

use super::{AsyncClient, Client, unknown_fields};
use crate::node::{NoAnswer, StateMachine};
use raftglass_raft::Index;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt;
use std::marker::PhantomData;

/// A deterministic replicated state machine whose commands, queries and replies are Rust types instead of
/// bytes. Wrap it in [`Json`] to obtain a [`StateMachine`], and send requests with a [`TypedClient`]. See
/// [`Json`] and `examples/account.rs` for examples.
pub trait TypedStateMachine {
    /// A command that changes the state. Every version of the service must be able to parse all commands in
    /// the log: upgrade all servers before a client sends a new variant or field, and never remove one. Give a new
    /// field a default, for the commands that are already in the log.
    type Command: Serialize + DeserializeOwned;
    /// A read-only query. Use `()` if there is only one kind of query, or none.
    type Query: Serialize + DeserializeOwned;
    /// The reply to a command or a query. Use `BTreeMap` and `BTreeSet`: a `HashMap` or `HashSet` is serialized
    /// in a different order on each server, which the simulator reports as nondeterminism.
    type Reply: Serialize + DeserializeOwned;

    /// Executes a committed command. See [`StateMachine::run`].
    fn run(&mut self, command: Self::Command) -> Self::Reply;

    /// Executes the committed command at log index `index`. See [`StateMachine::run_at`].
    fn run_at(&mut self, index: Index, command: Self::Command) -> Self::Reply {
        let _ = index;
        self.run(command)
    }

    /// Returns the stored reply to a command that was executed before this start, if any. See
    /// [`StateMachine::recall`].
    fn recall(&self, index: Index, command: Self::Command) -> Option<Self::Reply> {
        let _ = (index, command);
        None
    }

    /// Validates a command before it is proposed. Commands that do not parse are rejected without this call.
    /// See [`StateMachine::check`].
    ///
    /// # Errors
    /// Returns the message for the client if the command is invalid.
    fn check(command: &Self::Command) -> Result<(), String> {
        let _ = command;
        Ok(())
    }

    /// Answers a read-only query, or returns `None` if queries are not supported. See [`StateMachine::read`].
    fn read(&self, query: Self::Query) -> Option<Self::Reply> {
        let _ = query;
        None
    }

    /// Returns the last log index at which a command's unknown fields are ignored. Default: 0, so that any
    /// [unknown field](Json#unknown-fields) stops the server.
    ///
    /// Set it only for a log with fields that every server has always ignored, and to the same index on all servers.
    /// New commands with an unknown field are still rejected. For a new log, return 0 again.
    fn ignore_unknown_fields_up_to(&self) -> Index {
        Index::ZERO
    }
}

/// Adapts a [`TypedStateMachine`] to a [`StateMachine`] using JSON. A command that does not parse is rejected
/// before it enters the log.
///
/// If the log contains a command from another version that this version cannot parse, `run` panics and the
/// server stops, instead of serving a state that lacks the command.
///
/// JSON encodes NaN and infinity as `null`, which does not parse as a float. Such a command is rejected. Such a
/// reply gives [`TypedError::Reply`], although the command was executed. In an `Option`, they arrive as `None`.
///
/// A [`Handle`](crate::handle::Handle) takes a command's JSON, and answers with that of the reply:
///
/// ```
/// # mod raftglass { pub use raftglass_node::{handle, node}; }
/// use raftglass::handle::{Config, Handle, LocalNetwork, MemoryDisk};
/// use raftglass::node::tcp::{Json, TypedStateMachine};
///
/// struct Sum(i64);
///
/// impl TypedStateMachine for Sum {
///     type Command = Vec<i64>;
///     type Query = ();
///     type Reply = i64;
///
///     fn run(&mut self, numbers: Vec<i64>) -> i64 {
///         self.0 += numbers.iter().sum::<i64>();
///         self.0
///     }
/// }
///
/// let server = Handle::start(Config::new(1, [1]), LocalNetwork::new(), MemoryDisk::new(), Json(Sum(0)))?;
/// let reply = server.propose(serde_json::to_vec(&[2, 3])?).wait()?;
/// assert_eq!(serde_json::from_str::<i64>(&reply)?, 5);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// # Unknown fields
///
/// A command with a field that its type ignores is treated like one that does not parse, because a server of another
/// version may use the field. This includes nested values, and types with `tag`, `untagged` or `flatten`. To retire a
/// field, keep it in the type. These unknown fields are not detected:
///
/// * one whose value is `null`, so a new `Option` stops an older server only once it is used;
/// * one inside a value that the type writes under another name or not at all, as with `alias` or `skip_serializing`;
/// * one in an element of a list, if another element has a known field of that name;
/// * one in a command that has over 32 different fields or map keys which the type does not write;
/// * any in a query.
///
/// `#[serde(deny_unknown_fields)]` rejects those too, but at every index.
///
/// A field that the type never writes counts as known if the type refuses it twice, or a value of the wrong type, as
/// derived code does. A hand-written `Deserialize` that tolerates both must also serialize the field.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Json<M>(pub M);

impl<M: TypedStateMachine> Json<M> {
    fn parse(command: &[u8]) -> Result<M::Command, String> {
        serde_json::from_slice(command).map_err(|error| format!("invalid command: {error}"))
    }

    /// Parses a committed command, whose log index may be unknown.
    fn parse_logged(&self, index: Option<Index>, json: &[u8]) -> M::Command {
        let command = Self::parse(json)
            .unwrap_or_else(|error| panic!("cannot apply a command logged by another version: {error}"));
        if index.is_some_and(|index| index <= self.0.ignore_unknown_fields_up_to()) {
            return command;
        }
        let Some(field) = unknown_fields::find(json, &command) else { return command };
        let index = index.map_or_else(|| "its index".into(), |index| index.to_string());
        panic!(
            "the command has the unknown field `{field:.200}`. Run a version of the service that knows it. Only if every \
             server has always ignored it, return at least {index} from `ignore_unknown_fields_up_to` on all servers"
        )
    }

    /// Serializes a reply. On failure, returns an error message that is not valid JSON, so that no client
    /// mistakes it for a reply.
    fn encode(reply: M::Reply) -> String {
        serde_json::to_string(&reply).unwrap_or_else(|error| format!("invalid reply: {error}"))
    }
}

impl<M: TypedStateMachine> StateMachine for Json<M> {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        let command = self.parse_logged(None, command);
        Self::encode(self.0.run(command))
    }

    fn run_at(&mut self, index: Index, command: &[u8]) -> String {
        let command = self.parse_logged(Some(index), command);
        Self::encode(self.0.run_at(index, command))
    }

    fn recall(&self, index: Index, command: &[u8]) -> Option<String> {
        self.0.recall(index, Self::parse(command).ok()?).map(Self::encode)
    }

    fn check(json: &[u8]) -> Result<(), String> {
        let command = Self::parse(json)?;
        if let Some(field) = unknown_fields::find(json, &command) {
            return Err(format!(
                "invalid command: unknown field `{field:.200}`. Remove it, or first upgrade all servers"
            ));
        }
        M::check(&command)
    }

    fn read(&self, query: &[u8]) -> Option<String> {
        match serde_json::from_slice(query) {
            Ok(query) => self.0.read(query).map(Self::encode),
            Err(error) => Some(format!("invalid query: {error}")),
        }
    }
}

/// Wraps a [`Client`] or an [`AsyncClient`] to send the typed commands and queries of the service `M` and
/// parse its replies.
pub struct TypedClient<M, C = Client> {
    client: C,
    service: PhantomData<fn() -> M>,
}

impl<M, C> TypedClient<M, C> {
    /// Creates a typed client that sends its requests through `client`.
    pub fn new(client: C) -> TypedClient<M, C> {
        TypedClient { client, service: PhantomData }
    }
}

impl<M: TypedStateMachine> TypedClient<M> {
    /// Submits a command and returns the reply. See [`Client::ask`].
    ///
    /// # Errors
    /// Returns a [`TypedError`] if the request fails, or if it or the reply cannot be converted.
    pub fn ask(&mut self, command: &M::Command) -> Result<M::Reply, TypedError> {
        decode(self.client.ask(&encode(command)?)?)
    }

    /// Submits a read-only query and returns the reply. See [`Client::read`].
    ///
    /// # Errors
    /// Returns a [`TypedError`] if the request fails, or if it or the reply cannot be converted.
    pub fn read(&mut self, query: &M::Query) -> Result<M::Reply, TypedError> {
        decode(self.client.read(&encode(query)?)?)
    }

    /// Returns the server's explanation of the last [`NoAnswer::Maybe`]. See [`Client::last_error`].
    #[must_use]
    pub fn last_error(&self) -> Option<&str> {
        self.client.last_error()
    }
}

impl<M: TypedStateMachine> TypedClient<M, AsyncClient> {
    /// Submits a command and resolves to the reply. See [`AsyncClient::ask`].
    ///
    /// # Errors
    /// Returns a [`TypedError`] if the request fails, or if it or the reply cannot be converted.
    pub async fn ask(&self, command: &M::Command) -> Result<M::Reply, TypedError> {
        let reply = self.client.ask(&encode(command)?);
        decode(reply.await?)
    }

    /// Submits a read-only query and resolves to the reply. See [`AsyncClient::read`].
    ///
    /// # Errors
    /// Returns a [`TypedError`] if the request fails, or if it or the reply cannot be converted.
    pub async fn read(&self, query: &M::Query) -> Result<M::Reply, TypedError> {
        let reply = self.client.read(&encode(query)?);
        decode(reply.await?)
    }
}

// Not derived, because that would require `M: Clone`.
impl<M, C: Clone> Clone for TypedClient<M, C> {
    fn clone(&self) -> TypedClient<M, C> {
        TypedClient::new(self.client.clone())
    }
}

impl<M, C: fmt::Debug> fmt::Debug for TypedClient<M, C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("TypedClient").field(&self.client).finish()
    }
}

fn encode(request: &impl Serialize) -> Result<String, TypedError> {
    serde_json::to_string(request).map_err(TypedError::Request)
}

fn decode<R: DeserializeOwned>(reply: String) -> Result<R, TypedError> {
    serde_json::from_str(&reply).map_err(|error| TypedError::Reply(reply, error))
}

/// An error returned by a [`TypedClient`].
#[derive(Debug)]
#[non_exhaustive]
pub enum TypedError {
    /// The request could not be serialized as JSON, and was not sent.
    Request(serde_json::Error),
    /// The request was rejected or timed out.
    NoAnswer(NoAnswer),
    /// The service replied with this text, which does not parse as the reply type. If the request was a
    /// command, it was executed.
    Reply(String, serde_json::Error),
}

impl From<NoAnswer> for TypedError {
    fn from(error: NoAnswer) -> TypedError {
        TypedError::NoAnswer(error)
    }
}

impl fmt::Display for TypedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TypedError::Request(error) => write!(f, "not sent: {error}"),
            TypedError::NoAnswer(error) => error.fmt(f),
            TypedError::Reply(text, error) => write!(f, "cannot parse the reply `{text:.200}`: {error}"),
        }
    }
}

impl std::error::Error for TypedError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            TypedError::Request(error) | TypedError::Reply(_, error) => Some(error),
            TypedError::NoAnswer(_) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Journal, Server, Settings};
    use super::*;
    use crate::node::Replicated;
    use crate::store::LogFile;
    use raftglass_raft::ServerId;
    use serde::Deserialize;
    use std::collections::BTreeMap;
    use std::pin::pin;
    use std::task::{Context, Poll, Waker};
    use std::time::Duration;
    use std::{env, fs, process, thread};

    #[derive(Serialize, Deserialize)]
    enum Command {
        Add(String),
        /// Cannot be serialized, because JSON keys must be strings.
        Table(BTreeMap<(u8, u8), u8>),
    }

    /// A test service that stores notes by log index.
    #[derive(Default)]
    struct Notes(BTreeMap<u64, String>);

    impl TypedStateMachine for Notes {
        type Command = Command;
        type Query = usize;
        type Reply = Vec<String>;

        fn run(&mut self, _: Command) -> Vec<String> {
            unreachable!("`run_at` is called instead")
        }

        fn run_at(&mut self, index: Index, command: Command) -> Vec<String> {
            if let Command::Add(note) = command {
                self.0.insert(index.0, note);
            }
            self.0.values().cloned().collect()
        }

        fn recall(&self, index: Index, _: Command) -> Option<Vec<String>> {
            Some(self.0.range(..=index.0).map(|(_, note)| note.clone()).collect())
        }

        fn check(command: &Command) -> Result<(), String> {
            if matches!(command, Command::Add(note) if note == "secret") {
                Err("not that".into())
            } else {
                Ok(())
            }
        }

        fn read(&self, count: usize) -> Option<Vec<String>> {
            Some(self.0.values().take(count).cloned().collect())
        }
    }

    /// The service's types as seen by a client of an incompatible version.
    struct Numbers;

    impl TypedStateMachine for Numbers {
        type Command = Command;
        type Query = String;
        type Reply = u64;

        fn run(&mut self, _: Command) -> u64 {
            0
        }
    }

    /// Starts a server, runs `test` with a client factory, and returns the contents of the server's log file.
    fn serve(name: &str, test: impl FnOnce(&dyn Fn() -> Client)) -> String {
        let data = env::temp_dir().join(format!("raftglass-typed-{name}-{}", process::id()));
        let mut settings = Settings::new(ServerId::new(1).unwrap(), "127.0.0.1:0", [], &data);
        settings.journal = Journal::new(|_| {});
        settings.create_directory().expect("a new directory");
        let server = Server::start(settings, Replicated::new(Json(Notes::default()))).unwrap();
        let (address, stopper) = (server.address().to_string(), server.stopper());
        let running = thread::Builder::new().spawn(move || server.run()).unwrap();
        test(&|| Client::new([address.clone()], Duration::from_secs(60)));
        stopper.stop();
        running.join().unwrap();
        let log = fs::read_to_string(LogFile::open(&data).unwrap().path_of("log")).unwrap();
        fs::remove_dir_all(data).unwrap();
        log
    }

    fn block_on<F: Future + Send>(future: F) -> F::Output {
        let mut future = pin!(future);
        loop {
            match future.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                Poll::Ready(output) => return output,
                Poll::Pending => thread::park_timeout(Duration::from_millis(1)),
            }
        }
    }

    #[test]
    fn typed_clients_send_commands_and_queries() {
        serve("types", |client| {
            let special_chars = "a\n\"b\"\\n\0字";
            let mut blocking = TypedClient::<Notes>::new(client());
            assert_eq!(blocking.ask(&Command::Add(special_chars.into())).unwrap(), [special_chars]);
            let shared = TypedClient::<Notes, _>::new(AsyncClient::new([client()]).unwrap());
            assert_eq!(
                block_on(shared.clone().ask(&Command::Add("c".into()))).unwrap(),
                [special_chars, "c"]
            );
            assert_eq!(block_on(shared.read(&1)).unwrap(), [special_chars]);
            assert_eq!(blocking.read(&2).unwrap(), [special_chars, "c"]);
        });
    }

    #[test]
    fn a_command_that_does_not_parse_or_is_refused_is_not_logged() {
        let log = serve("refused", |client| {
            for command in ["", "secret", r#"{"Remove":"secret"}"#, r#"{"Add":"secret"}"#, &"[".repeat(9000)]
            {
                assert!(matches!(client().ask(command), Err(NoAnswer::Refused(_))), "{command}");
            }
            client().ask(r#"{"Add":"public"}"#).unwrap();
        });
        assert!(log.contains("public") && !log.contains("secret") && !log.contains('['), "{log}");
    }

    #[test]
    fn error_shows_whether_the_command_was_executed() {
        serve("errors", |client| {
            let mut other = TypedClient::<Numbers>::new(client());
            let unsent = other.ask(&Command::Table([((1, 2), 3)].into()));
            assert!(matches!(unsent, Err(TypedError::Request(_))), "{unsent:?}");
            let executed = other.ask(&Command::Add("a".into()));
            assert!(
                matches!(&executed, Err(TypedError::Reply(text, _)) if text == r#"["a"]"#),
                "{executed:?}"
            );
            assert!(other.read(&"all".into()).unwrap_err().to_string().contains("invalid query"));
        });
    }

    #[test]
    fn a_service_that_keeps_its_state_recalls_replies() {
        let mut notes = Json(Notes::default());
        let reply = notes.run_at(Index(3), br#"{"Add":"a"}"#);
        notes.run_at(Index(4), br#"{"Add":"b"}"#);
        assert_eq!(notes.recall(Index(3), br#"{"Add":"a"}"#), Some(reply));
    }

    #[test]
    #[should_panic = "cannot apply a command logged by another version"]
    fn a_logged_command_of_another_version_is_not_skipped() {
        Json(Notes::default()).run_at(Index(3), br#"{"Remove":"a"}"#);
    }
}
