//! Chooses the error for an opened file that exceeds the limits of the trace parser, which reads every file first.

use raftglass_run::share::resembles_script;
use raftglass_text as text;
use raftglass_trace::Unreadable;

/// Returns the error for the file `name`, in which the parser found no trace event before it reached `limit`.
#[must_use]
pub fn oversized_file_error(name: &str, bytes: &[u8], limit: Unreadable) -> String {
    if name.ends_with(".raft") || resembles_script(bytes) {
        text::script_too_long()
    } else {
        text::traces::not_read(limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_run::share::{SharedRun, to_file};
    use raftglass_sim::{Setup, World};

    #[test]
    fn error_names_the_kind_of_file() {
        let world = World::new(Setup::new(1, 3)).expect("a world");
        let saved = to_file(&SharedRun::of(world.record().clone()));
        let (script, trace) = ("This script is too long.", "This trace cannot be read");
        for (name, beginning, expected) in [
            ("a.txt", &b"elect S1\nwait 1ms\n"[..], script),
            ("a.txt", saved.as_bytes(), script),
            ("a.raft", b"// only comments so far\n", script),
            ("a.txt", b"=== RUN TestBackup3B\n12:00:01 S1 sends a heartbeat\nwait 1ms\n", trace),
            ("a.txt", b"\n", trace),
            ("a.gz", b"\x1f\x8b\x08\0\0\0\0\0\0\x03", trace),
        ] {
            for limit in [Unreadable::TooManyLines, Unreadable::TooLarge] {
                let error = oversized_file_error(name, &beginning.repeat(20_000), limit);
                assert!(error.starts_with(expected), "{}: {error}", String::from_utf8_lossy(beginning));
            }
        }
    }
}
