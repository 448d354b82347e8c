//! The shortcuts of presenter mode, on a keyboard or a remote control.

/// A command of presenter mode.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Press {
    /// Plays up to the next notable event, or pauses if playback is already under way.
    Next,
    /// Undoes `Next`, or else goes back to the previous notable event.
    Back,
    /// Blanks the screen until the next press.
    Blank,
    FullScreen,
    Leave,
}

/// Returns the presenter command for a `KeyboardEvent.key`, or `None` if the key is unbound. Remote controls
/// send PageDown, PageUp, `b` or a full stop, F5 and Escape.
#[must_use]
pub fn press(key: &str) -> Option<Press> {
    Some(match key {
        "PageDown" | "ArrowRight" | "ArrowDown" | "Enter" => Press::Next,
        "PageUp" | "ArrowLeft" | "ArrowUp" | "Backspace" => Press::Back,
        "b" | "B" | "." => Press::Blank,
        "F5" => Press::FullScreen,
        "Escape" | "p" | "P" => Press::Leave,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn maps_remote_control_keys() {
        for (key, expected) in [
            ("PageDown", Press::Next),
            ("PageUp", Press::Back),
            ("b", Press::Blank),
            (".", Press::Blank),
            ("F5", Press::FullScreen),
            ("Escape", Press::Leave),
        ] {
            assert_eq!(press(key), Some(expected), "{key}");
        }
        assert_eq!(press("k"), None);
    }
}
