//! Prints the description of the benchmark's methodology.

pub fn print(rounds: usize) {
    println!(
        "\
This benchmark runs in memory: the cluster is in one thread, without a network or a real disk, so it measures only the
CPU cost of each library. raft-io does not batch, so compare with it at a batch size of 1.

The leader gets the next batch when the previous one is committed and no message is in flight. In each turn, a server
handles all pending messages, then writes, syncs, sends and applies in the order that its library prescribes.

* All libraries are built with `opt-level = 3`, fat LTO and one codegen unit. Messages are passed as values, without
  serialization. One message holds up to 1,024 entries and 1 MiB.
* Each simulated disk copies every entry's bytes into a buffer before the sync that makes it durable. Each library keeps
  its log in its own in-memory storage. The run fails unless, after every batch, all committed entries are durable on a
  majority.
* Each server compares every applied command with the proposed one, byte by byte and in order. At the end of a run, all
  servers have applied all commands.
* The loop has little overhead: it skips servers without input, disk buffers stay in the CPU cache, and a command is
  built one turn before it is read.
* Each library is used in its fastest way. Raftglass: `propose_all`, and one sync for all writes of a turn. raft: one
  MsgPropose per batch, `batch_append` and `skip_bcast_commit` on, and one Ready per turn. raft-io: one command at a
  time, with a sync after each step that writes.
* Time is the thread's CPU time for 65,536 commits in a new cluster. The libraries alternate, for {rounds} rounds per row.
  Allocations are counted in a separate run."
    );
}
