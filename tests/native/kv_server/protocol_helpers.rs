//! The connection protocol, restated independently of the server so that accidental changes fail the tests.

use raftglass::node::Packet;

/// The handshake line of a client.
pub const CLIENT_HANDSHAKE: &str = "raftglass client";

/// A client's first request, which asks for the cluster ID.
pub const CLUSTER_ID_REQUEST: &str = "\0cluster";

/// Returns the handshake line of a peer whose cluster has no ID yet.
pub fn peer_handshake(from: u8, to: u8, members: u8) -> String {
    let members: Vec<String> = (1..=members).map(|member| format!("S{member}")).collect();
    format!("raftglass peer S{from} to S{to} of {} in a new cluster\n", members.join(" "))
}

/// Encodes a packet with its length prefix.
pub fn frame(packet: &Packet) -> Vec<u8> {
    let mut bytes = Vec::new();
    packet.encode_into(&mut bytes);
    let length = u32::try_from(bytes.len()).expect("a short one");
    [&length.to_be_bytes(), &*bytes].concat()
}
