//! Tests that recovery detects a mix of cells from different times or different servers.

use super::write_generator::History;
use raftglass_node::store::{self, Change, KeyValues, Storage};
use raftglass_raft::Durable;

fn with_cell_from(cells: &KeyValues, key: &str, from: &KeyValues) -> KeyValues {
    let mut mixed = cells.clone();
    let change = match from.get(key) {
        Some(value) => Change::Set { key: key.into(), value },
        None => Change::Remove { key: key.into() },
    };
    mixed.apply(&[change]);
    mixed
}

/// Replaces each cell in turn with its counterpart from `other`. Asserts that recovery either rejects the
/// result or returns one of the two original states.
fn check_mixes(cells: &KeyValues, disk: &Durable, other: &KeyValues, other_disk: &Durable) {
    let keys: Vec<&str> = cells.iter().chain(other.iter()).map(|(key, _)| key).collect();
    for key in keys {
        match store::recover(&with_cell_from(cells, key, other)) {
            Ok(found) if key == "state" => {
                assert!(found == *other_disk, "{key}: recovered neither original state")
            }
            Ok(found) => assert!(found == *disk, "an outdated {key} was not detected"),
            Err(_) => assert!(cells.get(key) != other.get(key)),
        }
    }
}

#[test]
fn outdated_cell_is_detected_or_gives_a_consistent_state() {
    let mut detected = 0;
    for seed in 0..30 {
        let mut history = History::with_entries(seed, 140);
        let mut past = vec![(history.cells.clone(), history.disk.clone())];
        for _ in 0..6 {
            let write = history.next_write();
            history.complete(&write);
            for (cells, disk) in &past {
                check_mixes(&history.cells, &history.disk, cells, disk);
                check_mixes(cells, disk, &history.cells, &history.disk);
                detected +=
                    usize::from(store::recover(&with_cell_from(&history.cells, "log/65", cells)).is_err());
            }
            past.push((history.cells.clone(), history.disk.clone()));
        }
    }
    assert!(detected > 50, "only {detected}");
}

#[test]
fn detects_a_block_of_another_server() {
    for seed in 0..20 {
        let (one, other) = (History::with_entries(seed, 200), History::with_entries(seed + 100, 200));
        for key in ["log/1", "log/65", "log/129"] {
            assert!(store::recover(&with_cell_from(&one.cells, key, &other.cells)).is_err(), "{key}");
        }
        check_mixes(&one.cells, &one.disk, &other.cells, &other.disk);
    }
}
