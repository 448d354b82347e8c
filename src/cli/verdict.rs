//! Prints result lines, with the verdict in colour if the host supports that.

use super::error_formatting::escape_control;
use super::host::Host;
use clap::builder::styling::AnsiColor;

/// Prints `LOCATION: VERDICT: MESSAGE`, or `VERDICT: MESSAGE` without a location.
pub(super) fn print_verdict(location: Option<&str>, verdict: &str, message: &str, host: &mut dyn Host) {
    let colour = match verdict {
        "ok" => Some(AnsiColor::Green),
        "failed" | "wrong" | "hangs" | "error" => Some(AnsiColor::Red),
        "unfinished" | "not judged" | "harmless" => Some(AnsiColor::Yellow),
        _ => None,
    };
    let style =
        colour.filter(|_| host.has_colour()).map(|colour| colour.on_default().bold()).unwrap_or_default();
    let location = location.map(|location| escape_control(location) + ": ").unwrap_or_default();
    host.print(&format!("{location}{style}{verdict}{style:#}: {}", escape_control(message)));
}
