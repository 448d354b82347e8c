//! Prints the description of the benchmark's methodology.

pub fn print(rounds: usize) {
    println!(
        "\
A cluster in one thread, without a network: a batch is proposed to the leader when the one before is committed and no
message is in flight. In each turn, a server handles all messages that have arrived, writes, syncs, sends and applies,
in the order that its library prescribes.

* All are built with `opt-level = 3`, fat LTO and one codegen unit; messages are handed over as values, not as bytes; up
  to 1,024 entries and 1 MiB travel in one message.
* Every server's disk copies each entry's bytes into a buffer before the sync that makes it durable; raft and raft-io
  keep their log in the memory log that comes with them, Raftglass in its own. After every batch, what the leader has
  committed is durable on a majority, or the run fails.
* Every server's service compares each command that it applies with the one that was proposed, byte by byte and in
  order; at the end of a run, all servers have applied all commands.
* The loop has little overhead: a server without input is skipped, a disk's buffer stays in the
  processor's cache, and a command is built one turn before it is read.
* Each library is used in its fastest way. Raftglass: `propose_all`, and one sync for the writes of a turn, which are
  completed together. raft: all commands of a batch in one MsgPropose, `batch_append` and `skip_bcast_commit` on, one
  Ready a turn. raft-io has one way: command by command, each step syncing what it has written.
* Time is the processor time of the thread, over 65,536 commits in a new cluster. The libraries take turns, {rounds}
  rounds of each row. Allocations are counted in a run of their own."
    );
}
