//! Keyboard navigation in the logs: left and right along a log, up and down between the servers.

use raftglass_raft::{Index, ServerId};

/// Returns the entry that a navigation key (`KeyboardEvent.key`) selects, starting from `at`. `ends` holds
/// each log's last index. Without `at`, returns the newest entry of the first non-empty log. Returns `None`
/// for other keys, or if all logs are empty.
#[must_use]
pub fn beside(
    ends: &[(ServerId, Index)],
    at: Option<(ServerId, Index)>,
    key: &str,
) -> Option<(ServerId, Index)> {
    let (down, right) = match key {
        "ArrowLeft" => (0, -1),
        "ArrowRight" => (0, 1),
        "ArrowUp" => (-1, 0),
        "ArrowDown" => (1, 0),
        "Home" => (0, i64::MIN),
        "End" => (0, i64::MAX),
        _ => return None,
    };
    let rows: Vec<(ServerId, Index)> = ends.iter().filter(|(_, last)| *last > Index::ZERO).copied().collect();
    let here = at.and_then(|at| rows.iter().position(|(server, _)| *server == at.0).map(|row| (row, at.1)));
    let Some((row, index)) = here else { return rows.first().copied() };
    let (server, last) = rows[row.saturating_add_signed(down).min(rows.len() - 1)];
    Some((server, Index(index.0.saturating_add_signed(right).clamp(1, last.0))))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(server: u8, index: u64) -> (ServerId, Index) {
        (ServerId::new(server).expect("a server"), Index(index))
    }

    #[test]
    fn arrow_keys_move_within_and_between_logs() {
        // S2 has no entry.
        let ends = [at(1, 3), at(2, 0), at(3, 2)];
        let walk = |from, key| beside(&ends, Some(from), key);
        assert_eq!(walk(at(1, 3), "ArrowLeft"), Some(at(1, 2)));
        assert_eq!(walk(at(1, 3), "ArrowRight"), Some(at(1, 3)));
        assert_eq!(walk(at(1, 1), "ArrowLeft"), Some(at(1, 1)));
        assert_eq!(walk(at(1, 3), "ArrowDown"), Some(at(3, 2)));
        assert_eq!(walk(at(3, 1), "ArrowUp"), Some(at(1, 1)));
        assert_eq!(walk(at(3, 2), "Home"), Some(at(3, 1)));
        assert_eq!(walk(at(1, 1), "End"), Some(at(1, 3)));
        assert_eq!(walk(at(1, 1), "x"), None);
    }

    #[test]
    fn starts_at_newest_entry_of_first_non_empty_log() {
        assert_eq!(beside(&[at(1, 0), at(2, 4)], None, "ArrowRight"), Some(at(2, 4)));
        assert_eq!(beside(&[at(1, 0), at(2, 4)], Some(at(1, 1)), "ArrowUp"), Some(at(2, 4)));
        assert_eq!(beside(&[at(1, 0), at(2, 0)], None, "ArrowRight"), None);
    }
}
