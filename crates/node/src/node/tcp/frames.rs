//! What is said on a connection. Whoever connects says in a line who he is; a peer then sends frames, a client sends a line
//! and gets a line, again and again.

use crate::node::Packet;
use std::io::{self, BufRead, ErrorKind, Read};

/// A client's first line.
pub(super) const CLIENT: &str = "raftglass client";

/// The most bytes of a line. A command's line must fit a frame with all that stands around it.
pub(super) const LONGEST_LINE: usize = 16 * 1024;

/// The most bytes of a message.
pub const LONGEST_FRAME: usize = 256 * 1024;

/// What a client asks on each connection before anything else: what the cluster is called. No service's line has a zero byte, so
/// earlier versions answer that this is none.
pub(super) const CLUSTER: &str = "\0cluster";

/// What a client asks with to hear how a server is.
pub(super) const STATUS: &str = "status";

/// Adds a packet with its length before it, four bytes, the highest first. A length of 0 only says that the
/// sender is there.
pub fn add_frame(packet: Option<&Packet>, bytes: &mut Vec<u8>) {
    let start = bytes.len();
    bytes.extend([0; 4]);
    if let Some(packet) = packet {
        packet.encode_into(bytes);
    }
    let length = u32::try_from(bytes.len() - start - 4).unwrap_or(u32::MAX);
    bytes[start..start + 4].copy_from_slice(&length.to_be_bytes());
}

/// Reads a frame; `None` for one that carries nothing.
///
/// # Errors
/// What the connection says, and [`ErrorKind::InvalidData`] for bytes that are no message.
pub fn read_frame(from: &mut impl Read) -> io::Result<Option<Packet>> {
    let mut length = [0; 4];
    from.read_exact(&mut length)?;
    let length = u32::from_be_bytes(length) as usize;
    if length == 0 {
        return Ok(None);
    }
    if length > LONGEST_FRAME {
        return Err(invalid(format!("frame too large: {length} bytes")));
    }
    let mut bytes = vec![0; length];
    from.read_exact(&mut bytes)?;
    Packet::decode(&bytes).map(Some).map_err(|error| invalid(error.to_string()))
}

/// Reads a line without its end; `None` at the end of the connection.
///
/// # Errors
/// What the connection says, and [`ErrorKind::InvalidData`] for a line that is too long, unfinished or not text.
pub fn read_line(from: &mut impl BufRead, longest: usize) -> io::Result<Option<String>> {
    let mut line = Vec::new();
    from.take(longest as u64).read_until(b'\n', &mut line)?;
    match line.pop() {
        None => Ok(None),
        Some(b'\n') => String::from_utf8(line).map(Some).map_err(|_| invalid("line is not valid UTF-8")),
        Some(_) => Err(invalid("line is too long or incomplete")),
    }
}

/// Something that nobody of this cluster says.
pub(super) fn invalid(what: impl Into<String>) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, what.into())
}
