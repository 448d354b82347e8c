//! Finds the cluster that a client's addresses mean, so that one wrong address cannot lead it to another cluster.

use super::identity::ClusterName;
use crate::runtime::time::instant_now;
use std::collections::BTreeSet;
use std::sync::mpsc::channel;
use std::thread;
use std::time::{Duration, Instant};

/// Time to wait for the other servers after the first name, while they could form a majority for another name. If the
/// client has all addresses of its cluster, no request can succeed without one of them anyway.
const MAJORITY_WAIT: Duration = Duration::from_secs(1);

/// Time to wait for the other servers once they are too few for such a majority, so that they could only reveal a
/// conflict. It is short, because a client with two addresses waits this long if one server hangs.
const TIE_WAIT: Duration = Duration::from_millis(200);

/// One server's response to the request for its cluster's name.
pub(super) enum Response {
    Name(ClusterName),
    /// The server is running, but its cluster has no name yet.
    Nameless,
    /// The server is running, but at its client limit, as the text says.
    Full(String),
    /// No server has replied. The text is the reason why a reachable one is unusable.
    Failed(Option<String>),
}

/// The result of a [`poll`].
#[derive(PartialEq, Eq, Debug)]
pub(super) enum PollResult {
    Agreed(ClusterName),
    /// Two names differ, and none has a majority. The text is for the user.
    Conflict(String),
    /// Too few servers have sent a name. The text is the reason why a reachable one is unusable.
    Undecided(Option<String>),
}

/// Calls `ask` for all `servers` at once, and returns as soon as a majority agrees on a name.
pub(super) fn poll(
    servers: &[String],
    deadline: Instant,
    ask: impl Fn(&str) -> Response + Clone + Send + 'static,
) -> PollResult {
    let servers: BTreeSet<&String> = servers.iter().collect();
    let mut tally = Tally { addresses: servers.len(), responses: Vec::new() };
    let (sender, responses) = channel();
    for server in servers {
        let (server, sender, ask) = (server.clone(), sender.clone(), ask.clone());
        let report = move || _ = sender.send((ask(&server), server));
        if let Err(error) = thread::Builder::new().name("cluster name".into()).spawn(report) {
            return PollResult::Undecided(Some(format!("cannot start a thread: {error}")));
        }
    }
    drop(sender);
    let mut wait_until = deadline;
    while tally.majority().is_none()
        && let Ok(response) = responses.recv_timeout(wait_until.saturating_duration_since(instant_now()))
    {
        tally.responses.push(response);
        if let Some(wait) = tally.max_wait() {
            // The request itself keeps at least half of the time.
            let now = instant_now();
            wait_until = wait_until.min(now + wait.min(deadline.saturating_duration_since(now) / 2));
        }
    }
    tally.result()
}

/// The responses received so far, each with its server's address.
struct Tally {
    /// The number of different addresses that were asked.
    addresses: usize,
    responses: Vec<(Response, String)>,
}

impl Tally {
    fn names(&self) -> impl Iterator<Item = (ClusterName, &str)> {
        self.responses.iter().filter_map(|(response, server)| match response {
            Response::Name(name) => Some((*name, server.as_str())),
            _ => None,
        })
    }

    fn majority(&self) -> Option<ClusterName> {
        let votes = |name: &ClusterName| self.names().filter(|(other, _)| other == name).count();
        self.names().map(|(name, _)| name).find(|name| votes(name) * 2 > self.addresses)
    }

    /// Returns how much longer to wait for the other servers, or `None` if there is no name to continue with.
    fn max_wait(&self) -> Option<Duration> {
        let (first, _) = self.names().next()?;
        let pending = self.addresses - self.responses.len();
        let rivals = pending + self.names().filter(|(name, _)| *name != first).count();
        Some(if rivals * 2 > self.addresses { MAJORITY_WAIT } else { TIE_WAIT })
    }

    fn result(&self) -> PollResult {
        if let Some(name) = self.majority() {
            return PollResult::Agreed(name);
        }
        let Some((name, server)) = self.names().next() else { return self.undecided() };
        if let Some((other_name, other)) = self.names().find(|(other, _)| *other != name) {
            return PollResult::Conflict(format!(
                "{server} belongs to cluster {name}, but {other} to cluster {other_name}. Correct the client's addresses, \
                 or give it the name of its cluster"
            ));
        }
        // These servers may yet agree on another name, as those of a cluster that is just forming will.
        let may_send_name =
            |(response, _): &&(Response, String)| matches!(response, Response::Nameless | Response::Full(_));
        if self.responses.iter().filter(may_send_name).count() * 2 > self.addresses {
            return self.undecided();
        }
        PollResult::Agreed(name)
    }

    fn undecided(&self) -> PollResult {
        PollResult::Undecided(self.responses.iter().find_map(|(response, _)| match response {
            Response::Full(reason) | Response::Failed(Some(reason)) => Some(reason.clone()),
            _ => None,
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(digit: &str) -> ClusterName {
        ClusterName::parse(&digit.repeat(16)).unwrap()
    }

    /// Polls servers whose addresses, such as `a:1`, say how they respond: with a name, or as the word says.
    fn poll_of(servers: &str) -> PollResult {
        let servers: Vec<String> = servers.split(' ').map(String::from).collect();
        poll(&servers, instant_now() + Duration::from_secs(3600), |server| {
            match server.split_once(':').unwrap().0 {
                "new" => Response::Nameless,
                "full" => Response::Full("full".into()),
                "stopped" => Response::Failed(None),
                "hangs" => loop {
                    thread::park();
                },
                digit => Response::Name(name(digit)),
            }
        })
    }

    #[test]
    fn takes_the_name_of_a_majority_or_else_the_only_name() {
        for servers in
            ["b:1 a:2 a:3", "hangs:1 a:2 a:3", "stopped:1 stopped:2 a:3", "new:1 a:2", "a:1 hangs:2"]
        {
            assert_eq!(poll_of(servers), PollResult::Agreed(name("a")), "{servers}");
        }
    }

    #[test]
    fn waits_long_only_while_another_name_can_get_a_majority() {
        let wait = |responses: Vec<Response>| {
            let responses = responses.into_iter().map(|response| (response, String::new())).collect();
            Tally { addresses: 3, responses }.max_wait()
        };
        let named = |digit| Response::Name(name(digit));
        assert_eq!(wait(vec![named("a")]), Some(MAJORITY_WAIT));
        assert_eq!(wait(vec![named("a"), named("b")]), Some(MAJORITY_WAIT));
        assert_eq!(wait(vec![named("a"), Response::Failed(None)]), Some(TIE_WAIT));
    }

    #[test]
    fn refuses_two_names_without_a_majority() {
        for servers in ["b:1 a:2 stopped:3", "b:1 b:1 a:2 stopped:3", "a:1 b:2 c:3"] {
            let result = poll_of(servers);
            assert!(
                matches!(&result, PollResult::Conflict(text) if text.contains("Correct")),
                "{servers}: {result:?}"
            );
        }
    }

    #[test]
    fn waits_for_a_majority_that_has_no_name_yet() {
        assert_eq!(poll_of("b:1 new:2 new:3"), PollResult::Undecided(None));
        assert_eq!(poll_of("b:1 new:2 full:3"), PollResult::Undecided(Some("full".into())));
        assert_eq!(poll_of("stopped:1 stopped:2"), PollResult::Undecided(None));
    }
}
