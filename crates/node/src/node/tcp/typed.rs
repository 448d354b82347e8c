//! Commands, queries and replies of a service's own types. They travel, and are logged, as JSON.

use super::{AsyncClient, Client};
use crate::node::{NoAnswer, StateMachine};
use raftglass_raft::Index;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt;
use std::marker::PhantomData;

/// A [`StateMachine`] with its own types, and the same rules. [`Json`] makes a `StateMachine` of it, and [`TypedClient`] asks it:
/// `examples/account.rs` has both.
pub trait TypedStateMachine {
    /// What changes the state. Every version of the service must parse all commands in the log: upgrade all servers before a client
    /// sends a new variant, and remove none.
    type Command: Serialize + DeserializeOwned;
    /// What only reads the state; `()` if there is one query, or none.
    type Query: Serialize + DeserializeOwned;
    /// The reply to a command or a query.
    type Reply: Serialize + DeserializeOwned;

    /// As [`StateMachine::run`].
    fn run(&mut self, command: Self::Command) -> Self::Reply;

    /// As [`StateMachine::run_at`].
    fn run_at(&mut self, index: Index, command: Self::Command) -> Self::Reply {
        let _ = index;
        self.run(command)
    }

    /// As [`StateMachine::recall`].
    fn recall(&self, index: Index, command: Self::Command) -> Option<Self::Reply> {
        let _ = (index, command);
        None
    }

    /// As [`StateMachine::check`], for a command that parses. All others are refused anyway.
    ///
    /// # Errors
    /// What the client is told.
    fn check(command: &Self::Command) -> Result<(), String> {
        let _ = command;
        Ok(())
    }

    /// As [`StateMachine::read`].
    fn read(&self, query: Self::Query) -> Option<Self::Reply> {
        let _ = query;
        None
    }
}

/// The [`StateMachine`] of a [`TypedStateMachine`]: it refuses a command that does not parse before it is in the log.
///
/// A command that another version has logged, and that this one cannot parse, counts as a panic of `run`. So a service that keeps its
/// state ends there, instead of storing a state that lacks the command.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Json<M>(pub M);

impl<M: TypedStateMachine> Json<M> {
    fn parse(command: &[u8]) -> Result<M::Command, String> {
        serde_json::from_slice(command).map_err(|error| format!("invalid command: {error}"))
    }

    fn parse_logged(command: &[u8]) -> M::Command {
        Self::parse(command)
            .unwrap_or_else(|why| panic!("cannot apply a command logged by another version: {why}"))
    }

    /// The error is no JSON, so no client takes it for a reply.
    fn encode(reply: M::Reply) -> String {
        serde_json::to_string(&reply).unwrap_or_else(|error| format!("invalid reply: {error}"))
    }
}

impl<M: TypedStateMachine> StateMachine for Json<M> {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        Self::encode(self.0.run(Self::parse_logged(command)))
    }

    fn run_at(&mut self, index: Index, command: &[u8]) -> String {
        Self::encode(self.0.run_at(index, Self::parse_logged(command)))
    }

    fn recall(&self, index: Index, command: &[u8]) -> Option<String> {
        self.0.recall(index, Self::parse(command).ok()?).map(Self::encode)
    }

    fn check(command: &[u8]) -> Result<(), String> {
        M::check(&Self::parse(command)?)
    }

    fn read(&self, query: &[u8]) -> Option<String> {
        match serde_json::from_slice(query) {
            Ok(query) => self.0.read(query).map(Self::encode),
            Err(error) => Some(format!("invalid query: {error}")),
        }
    }
}

/// A [`Client`] or an [`AsyncClient`] that asks with the types of the service `M`, and gets its type back.
pub struct TypedClient<M, C = Client> {
    client: C,
    service: PhantomData<fn() -> M>,
}

impl<M, C> TypedClient<M, C> {
    /// Asks through this client.
    pub fn new(client: C) -> TypedClient<M, C> {
        TypedClient { client, service: PhantomData }
    }
}

impl<M: TypedStateMachine> TypedClient<M> {
    /// As [`Client::ask`].
    ///
    /// # Errors
    /// [`TypedError`].
    pub fn ask(&mut self, command: &M::Command) -> Result<M::Reply, TypedError> {
        decode(self.client.ask(&encode(command)?)?)
    }

    /// As [`Client::read`].
    ///
    /// # Errors
    /// [`TypedError`].
    pub fn read(&mut self, query: &M::Query) -> Result<M::Reply, TypedError> {
        decode(self.client.read(&encode(query)?)?)
    }
}

impl<M: TypedStateMachine> TypedClient<M, AsyncClient> {
    /// As [`AsyncClient::ask`].
    ///
    /// # Errors
    /// [`TypedError`].
    pub async fn ask(&self, command: &M::Command) -> Result<M::Reply, TypedError> {
        let reply = self.client.ask(&encode(command)?);
        decode(reply.await?)
    }

    /// As [`AsyncClient::read`].
    ///
    /// # Errors
    /// [`TypedError`].
    pub async fn read(&self, query: &M::Query) -> Result<M::Reply, TypedError> {
        let reply = self.client.read(&encode(query)?);
        decode(reply.await?)
    }
}

// Not derived: that would ask the same of `M`.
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

/// Why a [`TypedClient`] has no reply.
#[derive(Debug)]
#[non_exhaustive]
pub enum TypedError {
    /// The request cannot be written as JSON, and was not sent.
    Request(serde_json::Error),
    /// The cluster has refused the request, or has not replied.
    NoAnswer(NoAnswer),
    /// The service has replied with this text, which is not of the reply's type. If the request was a command, it was executed.
    Reply(String, serde_json::Error),
}

impl From<NoAnswer> for TypedError {
    fn from(why: NoAnswer) -> TypedError {
        TypedError::NoAnswer(why)
    }
}

impl fmt::Display for TypedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TypedError::Request(error) => write!(f, "not sent: {error}"),
            TypedError::NoAnswer(why) => why.fmt(f),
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
        /// JSON has only texts as keys.
        Table(BTreeMap<(u8, u8), u8>),
    }

    /// Each note with its index.
    #[derive(Default)]
    struct Notes(BTreeMap<u64, String>);

    impl TypedStateMachine for Notes {
        type Command = Command;
        type Query = usize;
        type Reply = Vec<String>;

        fn run(&mut self, _: Command) -> Vec<String> {
            unreachable!("it is told the index")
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

    /// What a client of another version believes.
    struct Numbers;

    impl TypedStateMachine for Numbers {
        type Command = Command;
        type Query = String;
        type Reply = u64;

        fn run(&mut self, _: Command) -> u64 {
            0
        }
    }

    /// Runs a server while `test` makes clients of it, and returns its log.
    fn serve(name: &str, test: impl FnOnce(&dyn Fn() -> Client)) -> String {
        let data = env::temp_dir().join(format!("raftglass-typed-{name}-{}", process::id()));
        let mut settings = Settings::new(ServerId::new(1).unwrap(), "127.0.0.1:0", [], &data);
        settings.journal = Journal::new(|_| {});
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
    fn clients_ask_with_the_types_of_the_service() {
        serve("types", |client| {
            let odd = "a\n\"b\"\\n\0字";
            let mut blocking = TypedClient::<Notes>::new(client());
            assert_eq!(blocking.ask(&Command::Add(odd.into())).unwrap(), [odd]);
            let shared = TypedClient::<Notes, _>::new(AsyncClient::new([client()]).unwrap());
            assert_eq!(block_on(shared.clone().ask(&Command::Add("c".into()))).unwrap(), [odd, "c"]);
            assert_eq!(block_on(shared.read(&1)).unwrap(), [odd]);
            assert_eq!(blocking.read(&2).unwrap(), [odd, "c"]);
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
    fn an_error_says_whether_the_command_was_executed() {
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
