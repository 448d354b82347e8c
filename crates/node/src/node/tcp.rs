//! A service of one's own as processes that talk over TCP, each with its state in a directory.
//!
//! ```text
//!   peers ──frames──▶ door ─┐            ┌─▶ link ──frames──▶ peers
//! clients ──lines───▶ door ─┼─▶ server ──┼─▶ clients
//!                    disk ──┘   (Node)   └─▶ disk ──flush──▶ log
//! ```
//!
//! [`Server`] runs a service, [`Client`] asks it. `examples/lock_server.rs` has both in one program of 80 lines; the service of
//! `examples/kv_server` says itself what its clients' lines mean, as a [`TextService`]. With the feature `json`, a
//! `TypedStateMachine` has its own types for commands and replies.
//!
//! One thread owns the [`Node`](super::Node). All others wait for something outside and put it into one bounded queue of events.
//! A round takes what has happened, hands it to the node, and gives it a turn:
//!
//! * **Writes** go to the disk's thread, which appends what is waiting as one and flushes it once. Heartbeats go on meanwhile.
//! * **Messages** go to a thread for each peer. What that does not take in is dropped, and the algorithm sends it again.
//! * **Notes** for whoever looks after the server go to a thread, too, and are dropped when nobody reads them.
//!
//! When the disk fails, the server ends: what it would say from then on might not be so. Being killed is the ordinary end. A
//! [`Stopper`] ends a server within its process, which may start it again.
//!
//! A server whose directory is gone does not begin as a new one: it asks the others first whether they know it. A new cluster begins
//! once most of its servers run. A disk that is lost for good is [replaced](Settings::replace) while all others run.
//!
//! Servers know whose they are. The first leader gives the cluster a name, which each server keeps in its directory and says when
//! it connects: one that was given a wrong address is refused, and both journals say so. Clients ask for the name, too. Whoever can
//! reach a server's port can ask it for anything: keep strangers out of that network, or put TLS around the connections with a [`Wrapper`].

mod async_client;
mod client;
mod disk;
mod door;
mod event;
mod failure;
mod frames;
mod host;
mod identity;
mod journal;
mod link;
mod member;
mod memory;
mod named;
mod newcomer;
mod panics;
mod reply;
mod running;
mod server;
mod service;
mod settings;
mod stopper;
mod stream;
mod text;
mod time;
#[cfg(any(feature = "json", test))]
mod typed;
mod watch;

pub use super::NoAnswer;
pub use async_client::AsyncClient;
pub use client::{Client, Lines};
pub use failure::Failure;
pub use journal::Journal;
pub use server::Server;
pub use service::{ClientRequest, TextService};
pub use settings::Settings;
pub use stopper::Stopper;
pub use stream::{Duplex, Wrapper};
pub use time::{now, random_number};
#[cfg(any(feature = "json", test))]
pub use typed::{Json, TypedClient, TypedError, TypedStateMachine};
pub use watch::NodeEvent;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{ClientRequest as Asked, NodeEvent as Seen};

/// What is said on a connection, for tests that damage it.
#[doc(hidden)]
pub mod said {
    pub use super::frames::{LONGEST_FRAME, add_frame, read_frame, read_line};
    pub use super::identity::{Greeting, PEER};
    pub use super::reply::Reply;
}
