//! Tests that encoded messages round-trip, and that only canonical encodings decode.

use super::strategies::message;
use proptest::collection::vec;
use proptest::prelude::*;
use raftglass_node::wire;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(4000))]

    #[test]
    fn message_round_trips(message in message()) {
        let bytes = wire::encode(&message);
        prop_assert_eq!(wire::decode(&bytes), Ok(message));
    }

    #[test]
    fn rejects_every_truncated_message(message in message()) {
        let bytes = wire::encode(&message);
        for length in 0..bytes.len() {
            let error = wire::decode(&bytes[..length]).unwrap_err();
            prop_assert!(error.offset <= length);
        }
    }

    #[test]
    fn arbitrary_bytes_decode_only_if_canonical(bytes in vec(any::<u8>(), 0..60)) {
        if let Ok(message) = wire::decode(&bytes) {
            prop_assert_eq!(wire::encode(&message), bytes);
        }
    }

    #[test]
    fn mutated_message_decodes_only_if_canonical(
        message in message(),
        position in any::<prop::sample::Index>(),
        byte in any::<u8>(),
    ) {
        let mut bytes = wire::encode(&message);
        let position = position.index(bytes.len());
        bytes[position] = byte;
        if let Ok(other) = wire::decode(&bytes) {
            prop_assert_eq!(wire::encode(&other), bytes);
        }
    }

    #[test]
    fn encode_into_appends(first in message(), second in message()) {
        let mut both = wire::encode(&first);
        wire::encode_into(&second, &mut both);
        prop_assert_eq!(both, [wire::encode(&first), wire::encode(&second)].concat());
    }
}
