//! Decodes messages from bytes.

use super::error::{Expected, FoundBytes, WireError};
use super::tag;
use raftglass_raft::{
    AppendReply, Body, Entries, Entry, EntryId, Index, Message, Payload, ReadId, ServerId, Term,
};

/// Size in bytes of the smallest encoded entry: a one-byte term and a no-op.
const MIN_ENTRY_BYTES: usize = 2;

/// Decodes a message.
///
/// Only the canonical encoding produced by [`encode`](super::encode) is accepted. Allocation is bounded by a
/// small multiple of the input's size, regardless of the lengths that it claims. Semantic validation is left
/// to the receiver.
///
/// # Errors
/// Returns a [`WireError`] with the offset of the first invalid byte.
pub fn decode(bytes: &[u8]) -> Result<Message, WireError> {
    let mut reader = Reader { bytes, offset: 0 };
    let tag = reader.tag()?;
    let from = reader.server()?;
    let to = reader.server()?;
    let term = reader.term()?;
    let body = reader.body(tag)?;
    reader.end()?;
    Ok(Message { from, to, term, body })
}

struct Reader<'a> {
    bytes: &'a [u8],
    offset: usize,
}

impl<'a> Reader<'a> {
    fn tag(&mut self) -> Result<u8, WireError> {
        let known = tag::REQUEST_VOTE..=tag::TERM_CONFIRMED;
        self.parse_byte(Expected::Tag, |byte| known.contains(&byte).then_some(byte))
    }

    fn server(&mut self) -> Result<ServerId, WireError> {
        self.parse_byte(Expected::Server, ServerId::new)
    }

    fn body(&mut self, tag: u8) -> Result<Body, WireError> {
        Ok(match tag {
            tag::REQUEST_VOTE => Body::RequestVote { last_log: self.entry_id()? },
            tag::VOTE_REFUSED => Body::RequestVoteReply { vote_granted: false },
            tag::VOTE_GRANTED => Body::RequestVoteReply { vote_granted: true },
            tag::APPEND_ENTRIES => Body::AppendEntries {
                prev_log: self.entry_id()?,
                leader_commit: self.index()?,
                entries: self.entries()?,
            },
            tag::MATCHED => Body::AppendEntriesReply(AppendReply::Matched { match_index: self.index()? }),
            tag::MISMATCH | tag::MISMATCH_PAST_END => Body::AppendEntriesReply(AppendReply::Mismatch {
                prev_log_index: self.index()?,
                conflict_term: if tag == tag::MISMATCH { Some(self.term()?) } else { None },
                first_index: self.index()?,
            }),
            tag::STALE_TERM => Body::AppendEntriesReply(AppendReply::StaleTerm),
            tag::PRE_VOTE => Body::PreVote { last_log: self.entry_id()? },
            tag::PRE_VOTE_REFUSED => Body::PreVoteReply { vote_granted: false },
            tag::PRE_VOTE_GRANTED => Body::PreVoteReply { vote_granted: true },
            tag::TIMEOUT_NOW => Body::TimeoutNow,
            tag::CONFIRM_TERM => Body::ConfirmTerm { read: self.read_id()? },
            // `tag` has already rejected all other values.
            _ => Body::ConfirmTermReply { read: self.read_id()? },
        })
    }

    /// Reads a list of entries. The claimed count is checked against the remaining input before anything is
    /// allocated.
    fn entries(&mut self) -> Result<Entries, WireError> {
        let start = self.offset;
        let count = self.varint()?;
        let max = (self.remaining().len() / MIN_ENTRY_BYTES) as u64;
        if count > max {
            return Err(error(start, FoundBytes::Number(count), Expected::EntriesAtMost(max)));
        }
        (0..count).map(|_| self.entry()).collect()
    }

    fn entry(&mut self) -> Result<Entry, WireError> {
        Ok(Entry { term: self.term()?, payload: self.payload()? })
    }

    fn payload(&mut self) -> Result<Payload, WireError> {
        let start = self.offset;
        let Some(length) = self.varint()?.checked_sub(1) else { return Ok(Payload::Noop) };
        let remaining = self.remaining();
        let command = usize::try_from(length).ok().and_then(|length| remaining.get(..length));
        let Some(command) = command else {
            let expected = Expected::CommandBytesAtMost(remaining.len() as u64);
            return Err(error(start, FoundBytes::Number(length), expected));
        };
        self.offset += command.len();
        Ok(Payload::Command(command.into()))
    }

    fn read_id(&mut self) -> Result<ReadId, WireError> {
        self.varint().map(ReadId)
    }

    fn entry_id(&mut self) -> Result<EntryId, WireError> {
        let index = self.index()?;
        Ok(EntryId { index, term: self.term()? })
    }

    fn index(&mut self) -> Result<Index, WireError> {
        self.varint().map(Index)
    }

    fn term(&mut self) -> Result<Term, WireError> {
        self.varint().map(Term)
    }

    /// Reads a varint of at most ten bytes. Rejects padding (a final zero byte) and values above 64 bits, so
    /// that each number has one encoding.
    fn varint(&mut self) -> Result<u64, WireError> {
        let mut value = 0;
        for shift in (0..u64::BITS).step_by(7) {
            let byte = self.parse_byte(Expected::Number, Some)?;
            let (bits, last) = (u64::from(byte & 0x7f), byte < 0x80);
            if (bits << shift) >> shift != bits || (last && bits == 0 && shift > 0) {
                return Err(error(self.offset - 1, FoundBytes::Byte(byte), Expected::EndOfNumber));
            }
            value |= bits << shift;
            if last {
                return Ok(value);
            }
        }
        let last = self.bytes.get(self.offset - 1).map_or(FoundBytes::End, |byte| FoundBytes::Byte(*byte));
        Err(error(self.offset - 1, last, Expected::EndOfNumber))
    }

    fn end(&self) -> Result<(), WireError> {
        match self.remaining().first() {
            None => Ok(()),
            Some(byte) => Err(error(self.offset, FoundBytes::Byte(*byte), Expected::End)),
        }
    }

    fn parse_byte<T>(
        &mut self,
        expected: Expected,
        parse: impl FnOnce(u8) -> Option<T>,
    ) -> Result<T, WireError> {
        let Some(byte) = self.remaining().first().copied() else {
            return Err(error(self.offset, FoundBytes::End, expected));
        };
        let value = parse(byte).ok_or(error(self.offset, FoundBytes::Byte(byte), expected))?;
        self.offset += 1;
        Ok(value)
    }

    fn remaining(&self) -> &'a [u8] {
        self.bytes.get(self.offset..).unwrap_or_default()
    }
}

fn error(offset: usize, found: FoundBytes, expected: Expected) -> WireError {
    WireError { offset, found, expected }
}
