//! Commands: bytes for the replicated state machine, opaque to Raft.

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

/// Maximum size in bytes of a command that is stored inline.
const MAX_INLINE_BYTES: usize = 23;

/// A command for the replicated state machine: bytes that Raft does not interpret.
///
/// Commands of up to 23 bytes are stored inline and copied, which is cheaper than reference counting. Longer
/// commands are shared between logs and messages, and never copied.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::Command;
///
/// let command = Command::from(b"set x 5".as_slice());
/// assert_eq!(command.len(), 7);
/// assert_eq!(*command, *b"set x 5");
/// ```
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Command(Bytes);

/// A command's representation. The length alone determines the variant, so the derived `Eq` and `Hash` are
/// correct.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Bytes {
    Inline(Inline),
    Shared(Arc<[u8]>),
}

/// An inline command, padded with zeros. Aligned so that it is copied as a few words.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
#[repr(align(8))]
struct Inline {
    bytes: [u8; MAX_INLINE_BYTES],
    length: u8,
}

impl Inline {
    fn new(command: &[u8]) -> Option<Inline> {
        let mut bytes = [0; MAX_INLINE_BYTES];
        bytes.get_mut(..command.len())?.copy_from_slice(command);
        // The length is at most `MAX_INLINE_BYTES`.
        Some(Inline { bytes, length: command.len() as u8 })
    }
}

impl<B: AsRef<[u8]> + Into<Arc<[u8]>>> From<B> for Command {
    fn from(bytes: B) -> Command {
        match Inline::new(bytes.as_ref()) {
            Some(inline) => Command(Bytes::Inline(inline)),
            None => Command(Bytes::Shared(bytes.into())),
        }
    }
}

impl Deref for Command {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        match &self.0 {
            Bytes::Inline(inline) => inline.bytes.get(..usize::from(inline.length)).unwrap_or_default(),
            Bytes::Shared(bytes) => bytes,
        }
    }
}

impl fmt::Debug for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Entry, Term};

    #[test]
    fn inline_and_shared_commands_equal_their_bytes() {
        let bytes: Vec<u8> = (1..=2 * MAX_INLINE_BYTES as u8).collect();
        for length in 0..bytes.len() {
            let command = Command::from(&bytes[..length]);
            assert_eq!(*command, bytes[..length]);
            assert_eq!(command, Command::from(bytes[..length].to_vec()));
            assert_ne!(command, Command::from(&bytes[..length + 1]));
        }
    }

    #[test]
    fn a_command_is_printed_as_its_bytes() {
        assert_eq!(format!("{:?}", Command::from(&b"ab"[..])), "[97, 98]");
    }

    #[test]
    fn an_entry_is_small() {
        assert_eq!(size_of::<Entry>(), 40);
        assert_eq!(size_of::<Option<Entry>>(), 40);
        assert_eq!(Entry::command(Term(1), *b"set x 5"), Entry::command(Term(1), b"set x 5".to_vec()));
    }
}
