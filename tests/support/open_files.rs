//! Raises the limit of open files, which is 256 on macOS. Tests with proxies need several hundred at once.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::sync::Once;

/// `OPEN_MAX` of macOS, which rejects a higher soft limit even if there is no hard limit.
const WANTED: u64 = 10_240;

/// Raises the soft limit on the first call, for this process and the programs that it starts afterwards.
pub(crate) fn raise_limit() {
    static RAISE: Once = Once::new();
    RAISE.call_once(|| {
        let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
        let wanted = maximum.unwrap_or(WANTED).min(WANTED);
        if current.is_some_and(|current| current < wanted) {
            setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum })
                .expect("the soft limit of open files can be raised");
        }
    });
}
