//! Executes the algorithm's output in a fixed order. A [`Node`](super::Node) and the simulator share this
//! code, so simulated runs take the same steps as a real service.

use raftglass_raft::{Apply, Gated, Output, ReadOutcome, TimerChange, Write};

/// Handlers for each kind of output of the algorithm.
#[doc(hidden)]
pub trait Effects {
    /// The error returned by a failed write.
    type Error;

    /// Starts or stops a timer.
    fn change_timer(&mut self, change: TimerChange);

    /// Submits a write to the disk, which makes it durable now or later.
    fn write(&mut self, write: Write) -> Result<(), Self::Error>;

    /// Sends each message once the state that it depends on is durable, and holds it until then.
    fn send(&mut self, messages: impl Iterator<Item = Gated>);

    /// Applies a committed entry to the service and replies to its client.
    fn apply(&mut self, apply: Apply);

    /// Handles the algorithm's confirmation or rejection of a linearizable read.
    fn answer_read(&mut self, read: ReadOutcome);
}

/// Drains `output` into `effects`. Writes precede messages, so that a synchronous write lets them leave at
/// once. Applies precede the reads that must observe them.
#[doc(hidden)]
pub fn execute_output<E: Effects>(output: &mut Output, effects: &mut E) -> Result<(), E::Error> {
    for change in output.timers.drain(..) {
        effects.change_timer(change);
    }
    for write in output.writes.drain(..) {
        effects.write(write)?;
    }
    effects.send(output.messages.drain(..));
    for apply in output.applies.drain(..) {
        effects.apply(apply);
    }
    for read in output.reads.drain(..) {
        effects.answer_read(read);
    }
    Ok(())
}
