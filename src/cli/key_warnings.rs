//! Warns about the keys and lines of a script that are probably not meant.

use super::error_formatting::warn_at;
use super::host::Host;
use raftglass_script::script::Review;
use raftglass_text::share::storyboard as text;

/// Prints a warning for each doubtful key and line of the script `name`.
pub(super) fn print(name: &str, review: &Review, host: &mut dyn Host) {
    for key in &review.keys {
        if let Some(message) = text::doubt(key) {
            warn_at(&format!("{name}:{}", key.line + 1), &message, host);
        }
    }
    for (line, warning) in &review.warnings {
        warn_at(&format!("{name}:{}", line + 1), text::line_warning(*warning), host);
    }
}
