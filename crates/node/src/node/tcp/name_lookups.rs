//! Resolves a client's host names in threads, because the system's resolver has no timeout.

use crate::runtime::lock;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::Mutex;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

type Addresses = io::Result<Vec<SocketAddr>>;

/// Resolves `HOST:PORT`, however long that takes.
pub(super) fn resolve(server: &str) -> Addresses {
    Ok(server.to_socket_addrs()?.collect())
}

/// A client's lookups.
#[derive(Debug)]
pub(super) struct NameLookups {
    /// Tests replace this with a resolver that stalls.
    pub(super) resolver: fn(&str) -> Addresses,
    /// The lookups that outlasted an attempt. The next attempt continues them, so that a slow resolver still succeeds.
    pending: Mutex<BTreeMap<String, Receiver<Addresses>>>,
}

impl NameLookups {
    pub(super) fn new() -> NameLookups {
        NameLookups { resolver: resolve, pending: Mutex::default() }
    }

    /// Returns the addresses of `server`, or [`ErrorKind::TimedOut`] after `timeout`.
    pub(super) fn addresses(&self, server: &str, timeout: Duration) -> Addresses {
        if let Ok(address) = server.parse() {
            return Ok(vec![address]);
        }
        let pending = lock(&self.pending).remove(server);
        let lookup = pending.map_or_else(|| self.begin(server.to_owned()), Ok)?;
        match lookup.recv_timeout(timeout) {
            Ok(addresses) => addresses,
            Err(RecvTimeoutError::Timeout) => {
                lock(&self.pending).insert(server.into(), lookup);
                Err(ErrorKind::TimedOut.into())
            }
            Err(RecvTimeoutError::Disconnected) => Err(io::Error::other("the name lookup has panicked")),
        }
    }

    fn begin(&self, server: String) -> io::Result<Receiver<Addresses>> {
        let (sender, receiver) = channel();
        let resolver = self.resolver;
        thread::Builder::new().name("name lookup".into()).spawn(move || sender.send(resolver(&server)))?;
        Ok(receiver)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;

    #[test]
    fn a_later_attempt_gets_the_result_of_a_slow_lookup() {
        // A second lookup would wait here for ever.
        static ANSWER: Barrier = Barrier::new(2);
        let mut lookups = NameLookups::new();
        lookups.resolver = |_| {
            ANSWER.wait();
            resolve("127.0.0.1:7")
        };
        assert_eq!(lookups.addresses("slow:7", Duration::ZERO).unwrap_err().kind(), ErrorKind::TimedOut);
        ANSWER.wait();
        assert_eq!(
            lookups.addresses("slow:7", Duration::from_secs(60)).unwrap(),
            resolve("127.0.0.1:7").unwrap()
        );
    }
}
