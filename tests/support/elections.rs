//! Starts elections on request, for TCP servers whose election timers never fire during a test.
//!
//! One server with a short timeout would not give a stable leader. On a busy machine it fails its quorum check
//! and steps down, and followers with a long timeout then ignore its pre-vote requests. So all servers get
//! [`NO_TIMEOUT`], and the test sends `TimeoutNow` in the name of a peer.

use raftglass_node::node::Packet;
use raftglass_node::node::tcp::{LineClient, now};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::thread;
use std::time::Duration;

/// An election timeout that no test reaches.
pub const NO_TIMEOUT: Duration = Duration::from_secs(3600);

/// Time after which a test fails instead of waiting longer.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Time allowed for the first election. Each further one gets twice as long.
const FIRST_ELECTION_TIME: Duration = Duration::from_millis(250);

/// Controls the elections of a cluster of at least two, given the addresses of S1, S2, and so on.
pub struct Elections(pub Vec<String>);

struct Status {
    role: String,
    term: Term,
}

impl Elections {
    /// Waits until the servers `running` have joined the cluster, then starts elections at the `candidates` in
    /// turn until one wins. Returns the winner, which leads until it stops or a server reports a later term.
    pub fn elect(&self, running: &[u8], candidates: &[u8]) -> u8 {
        let joined = |server: &u8| self.wait_for_status(*server, |status| status.role != "newcomer");
        let (deadline, mut allowed) = (now() + TIMEOUT, FIRST_ELECTION_TIME);
        for candidate in candidates.iter().copied().cycle().take_while(|_| now() < deadline) {
            // A later term makes any server a follower, and only a follower accepts `TimeoutNow`.
            let term = running.iter().map(|server| joined(server).term).max().expect("a server").next();
            self.deliver(candidate, term, &Body::TimeoutNow);
            let has_won = || self.status(candidate).filter(|status| status.role == "leader");
            if poll(allowed, has_won).is_some() {
                return candidate;
            }
            allowed *= 2;
        }
        panic!("none of the servers {candidates:?} wins an election");
    }

    /// Makes `server` a follower if it is the leader.
    pub fn depose(&self, server: u8) {
        if let Some(status) = self.status(server).filter(|status| status.role == "leader") {
            self.deliver(server, status.term.next(), &Body::RequestVoteReply { vote_granted: false });
        }
    }

    /// Sends a message of a later term to `server`, and waits until it has adopted that term.
    fn deliver(&self, server: u8, term: Term, body: &Body) {
        poll(TIMEOUT, || self.send(server, term, body).ok()).expect("the server accepts a peer");
        self.wait_for_status(server, |status| status.term >= term);
    }

    /// Sends a message in the name of the last other server, which `server` thereby records as met.
    fn send(&self, server: u8, term: Term, body: &Body) -> io::Result<()> {
        let size = u8::try_from(self.0.len()).expect("a small cluster");
        let sender = if server == size { size - 1 } else { size };
        let [from, to] = [sender, server].map(|number| ServerId::new(number).expect("a server"));
        let members: Vec<String> = (1..=size).map(|member| format!("S{member}")).collect();
        let handshake = format!("raftglass peer {from} to {to} of {} in a new cluster\n", members.join(" "));
        let mut stream = TcpStream::connect(&self.0[to.position()])?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.write_all(handshake.as_bytes())?;
        let mut reply = String::new();
        BufReader::new(&stream).read_line(&mut reply)?;
        if reply != "welcome\n" {
            return Err(io::Error::other(reply));
        }
        let mut packet = Vec::new();
        Packet::Raft(Message { from, to, term, body: body.clone() }).encode_into(&mut packet);
        let length = u32::try_from(packet.len()).expect("a short packet");
        stream.write_all(&[&length.to_be_bytes(), &*packet].concat())
    }

    fn status(&self, server: u8) -> Option<Status> {
        // `S1 leader term 4 applied 17 …`
        let line = LineClient::new([self.0[usize::from(server) - 1].clone()]).status().ok()?;
        let words: Vec<&str> = line.split(' ').collect();
        let [_, role, "term", term, ..] = words[..] else { panic!("invalid status: {line}") };
        Some(Status { role: role.into(), term: Term(term.parse().expect("a term")) })
    }

    fn wait_for_status(&self, server: u8, condition: impl Fn(&Status) -> bool) -> Status {
        poll(TIMEOUT, || self.status(server).filter(&condition))
            .unwrap_or_else(|| panic!("timed out waiting for S{server} during an election"))
    }
}

/// Calls `condition` until it returns a value, or until `timeout` has elapsed.
fn poll<T>(timeout: Duration, mut condition: impl FnMut() -> Option<T>) -> Option<T> {
    let deadline = now() + timeout;
    loop {
        let value = condition();
        if value.is_some() || now() > deadline {
            return value;
        }
        thread::park_timeout(Duration::from_millis(10));
    }
}
