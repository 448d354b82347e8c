//! Prints the description of the benchmark's methodology.

pub fn print(rounds: usize) {
    println!(
        "\
The cluster runs in memory and in one thread, so this measures only each library's CPU cost.
raft-io does not batch, so compare with it at a batch size of 1.

The leader gets the next batch when the previous one is committed and no message is in flight. In each turn, a server
handles all pending messages, then writes, syncs, sends and applies in the order that its library prescribes.

* All libraries are built with `opt-level = 3`, fat LTO and one codegen unit. Messages are passed as values, without
  serialization. One message holds up to 1,024 entries and 1 MiB.
* Logs are in each library's own in-memory storage, and a simulated disk copies each entry's bytes before its sync.
* A run fails unless each batch is durable on a majority, and all servers apply the proposed bytes in order.
* The loop has little overhead: it skips servers without input, and its buffers stay in the CPU cache.
* Each library is used in its fastest way. Raftglass uses `propose_all`, and one sync for all writes of a turn. raft uses
  one MsgPropose per batch and one Ready per turn, with `batch_append` and `skip_bcast_commit` on. raft-io takes one
  command at a time, and syncs after each step that writes.
* Time is the thread's CPU time for 65,536 commits in a new cluster. The libraries alternate, for {rounds} rounds per row.
  Allocations are counted in a separate run."
    );
}
