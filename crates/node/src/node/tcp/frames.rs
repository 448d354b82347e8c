//! Framing of the TCP protocol. Every connection starts with a handshake line. A peer then sends
//! length-prefixed frames, while a client alternates between sending a request line and receiving a reply
//! line.

use crate::node::Packet;
use std::io::{self, BufRead, ErrorKind, Read};

/// The handshake line of a client.
pub(super) const CLIENT_HANDSHAKE: &str = "raftglass client";

/// Maximum size of a request line in bytes. A command of this size must fit in a frame, including overhead.
pub(super) const MAX_LINE_BYTES: usize = 16 * 1024;

/// Maximum size of a frame's payload in bytes.
pub const MAX_FRAME_BYTES: usize = 256 * 1024;

/// The request for the cluster's name, which a client sends first on each connection. No service request
/// contains a NUL byte.
pub(super) const CLUSTER_REQUEST: &str = "\0cluster";

/// The request for a server's status.
pub(super) const STATUS_REQUEST: &str = "status";

/// Appends a frame to `bytes`: a four-byte big-endian length followed by the packet. `None` produces an empty
/// keep-alive frame.
pub fn append_frame(packet: Option<&Packet>, bytes: &mut Vec<u8>) {
    let start = bytes.len();
    bytes.extend([0; 4]);
    if let Some(packet) = packet {
        packet.encode_into(bytes);
    }
    let length = u32::try_from(bytes.len() - start - 4).unwrap_or(u32::MAX);
    bytes[start..start + 4].copy_from_slice(&length.to_be_bytes());
}

/// Reads a frame and decodes its packet. Returns `None` for a keep-alive frame.
///
/// # Errors
/// Returns any I/O error, or [`ErrorKind::InvalidData`] if the frame is too large or is not a valid packet.
pub fn read_frame(reader: &mut impl Read) -> io::Result<Option<Packet>> {
    let mut length = [0; 4];
    reader.read_exact(&mut length)?;
    let length = u32::from_be_bytes(length) as usize;
    if length == 0 {
        return Ok(None);
    }
    if length > MAX_FRAME_BYTES {
        return Err(invalid_data(format!("frame too large: {length} bytes")));
    }
    let mut bytes = vec![0; length];
    reader.read_exact(&mut bytes)?;
    Packet::decode(&bytes).map(Some).map_err(|error| invalid_data(error.to_string()))
}

/// Reads a line of at most `max_bytes` and strips the newline. Returns `None` at the end of the stream.
///
/// # Errors
/// Returns any I/O error, or [`ErrorKind::InvalidData`] if the line is too long, incomplete or not UTF-8.
pub fn read_line(reader: &mut impl BufRead, max_bytes: usize) -> io::Result<Option<String>> {
    let mut line = Vec::new();
    reader.take(max_bytes as u64).read_until(b'\n', &mut line)?;
    match line.pop() {
        None => Ok(None),
        Some(b'\n') => String::from_utf8(line).map(Some).map_err(|_| invalid_data("line is not valid UTF-8")),
        Some(_) => Err(invalid_data("line is too long or incomplete")),
    }
}

/// Creates an `InvalidData` error for a protocol violation.
pub(super) fn invalid_data(message: impl Into<String>) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, message.into())
}
