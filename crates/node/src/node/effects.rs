//! What a host does with what the algorithm asks for, and in which order. A [`Node`](super::Node) does it over a network,
//! a disk and a clock, the simulator in its world: so the runs that are searched for mistakes take the steps that a service
//! takes.

use raftglass_raft::{Apply, Gated, Output, ReadOutcome, TimerChange, Write};

/// What carries out each of them.
#[doc(hidden)]
pub trait Effects {
    /// What can go wrong with a disk.
    type Error;

    /// Starts or stops a timer.
    fn change_timer(&mut self, change: TimerChange);

    /// Hands a write to the disk, which makes it durable now or later.
    fn write(&mut self, write: Write) -> Result<(), Self::Error>;

    /// Sends the messages that the disk bears out, and keeps the others until it does.
    fn send(&mut self, messages: impl Iterator<Item = Gated>);

    /// Hands a committed command to the service, and tells its client.
    fn apply(&mut self, apply: Apply);

    /// Answers a read.
    fn answer_read(&mut self, read: ReadOutcome);
}

/// Does what the algorithm asks for. Writes go before messages, since a quick disk lets them leave at once, and applies
/// before the reads that have to see them.
#[doc(hidden)]
pub fn carry_out<E: Effects>(output: &mut Output, effects: &mut E) -> Result<(), E::Error> {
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
