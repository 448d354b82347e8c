//! The swarm's range of seeds.

use std::env;
use std::ops::Range;

/// Returns the range in `RAFTGLASS_SWARM_SEEDS=0..100000`, or else `default`.
pub fn from_env(default: Range<u64>) -> Range<u64> {
    match env::var("RAFTGLASS_SWARM_SEEDS") {
        Ok(text) => parse(&text)
            .unwrap_or_else(|| panic!("RAFTGLASS_SWARM_SEEDS is a range like 0..1000, not `{text}`")),
        Err(_) => default,
    }
}

/// Parses a range in the form `START..END`.
pub fn parse(text: &str) -> Option<Range<u64>> {
    let (start, end) = text.split_once("..")?;
    Some(start.trim().parse().ok()?..end.trim().parse().ok()?)
}
