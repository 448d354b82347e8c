//! The shortcuts of presenter mode, on a keyboard or a remote control.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Press {
    /// Plays up to the next notable event; pauses if it is playing there already.
    Next,
    /// Back to the one before.
    Back,
    /// Blanks the screen until the next press.
    Blank,
    FullScreen,
    Leave,
}

/// `key` is a `KeyboardEvent.key`. Remote controls send PageDown, PageUp, `b` or a full stop, F5 and Escape.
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
    fn remote_controls_are_understood() {
        for (key, does) in [
            ("PageDown", Press::Next),
            ("PageUp", Press::Back),
            ("b", Press::Blank),
            (".", Press::Blank),
            ("F5", Press::FullScreen),
            ("Escape", Press::Leave),
        ] {
            assert_eq!(press(key), Some(does), "{key}");
        }
        assert_eq!(press("k"), None);
    }
}
