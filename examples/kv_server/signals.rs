//! Stops the server cleanly on Ctrl+C or SIGTERM.

use raftglass::node::tcp::Stopper;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;
use signal_hook::iterator::Signals;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::{io, thread};

/// Makes the first signal stop the server. A second one ends the process at once, in case its disk hangs.
pub fn stop_on_signal(stopper: Stopper) -> io::Result<()> {
    let mut signals = Signals::new([SIGINT, SIGTERM])?;
    let is_stopping = Arc::new(AtomicBool::new(false));
    for signal in [SIGINT, SIGTERM] {
        // The actions run in this order, so the first signal finds the flag unset.
        flag::register_conditional_default(signal, is_stopping.clone())?;
        flag::register(signal, is_stopping.clone())?;
    }
    thread::Builder::new().name("signals".into()).spawn(move || {
        signals.forever().next();
        stopper.stop();
    })?;
    Ok(())
}
