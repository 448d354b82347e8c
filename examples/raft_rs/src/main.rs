//! Runs one raft-rs server in `raftglass lab`: reads events from standard input, and prints an answer to each.

mod message;
mod protocol;
mod server;

use protocol::{Event, Input};
use server::Server;
use std::{env, io};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() -> Result<()> {
    let mut config = server::default_config();
    for flag in env::args_os().skip(1) {
        match flag.to_str() {
            Some("--pre-vote") => config.pre_vote = true,
            Some("--check-quorum") => config.check_quorum = true,
            _ => return Err("usage: raft_rs [--pre-vote] [--check-quorum]".into()),
        }
    }
    let mut server = None;
    for line in io::stdin().lines() {
        let Input { event, random } = serde_json::from_str(&line?)?;
        if let Event::Start { id, peers, disk } = &event {
            config.id = *id;
            server = Some(Server::restore(&config, peers, disk)?);
        }
        let answer = server.as_mut().ok_or("the first event must be `start`")?.handle(event, random)?;
        println!("{}", serde_json::to_string(&answer)?);
    }
    Ok(())
}
