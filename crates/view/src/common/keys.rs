//! Keyboard shortcuts: maps key presses to commands, independently of the keyboard layout.

use raftglass_text as text;

/// A command that a keyboard shortcut triggers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Command {
    PlayPause,
    /// Go to the next notable event.
    Step,
    /// Go back to the previous notable event.
    Back,
    NextEvent,
    PreviousEvent,
    /// Go to the previous mark (an election, a crash or the like) on the timeline.
    PreviousMark,
    NextMark,
    PreviousDecision,
    NextDecision,
    Faster,
    Slower,
    /// Choose the answer with this number if a task asks for one, and otherwise show that server in the
    /// inspector.
    SelectServer(u8),
    SelectLeader,
    /// Pause and show the next message in flight.
    NextMessage,
    /// Fire the selected server's election timer.
    TimeOut,
    /// Crash the selected server, or restart it if it is stopped.
    CrashOrRestart,
    /// Crash the selected server and immediately restart it from its disk.
    Reload,
    Drop,
    /// Hold the selected message in the network, or release it.
    Hold,
    Duplicate,
    /// Continue the introduction, or press the primary button of a task's card.
    Continue,
    /// Focus the command line.
    CommandLine,
    Palette,
    /// Toggle presenter mode.
    Present,
    NewRun,
    Help,
    Deselect,
    Undo,
    Redo,
}

impl Command {
    /// Returns whether the command steps through the run, and therefore repeats while its key is held down.
    #[must_use]
    pub fn steps(self) -> bool {
        use Command::*;
        matches!(
            self,
            Step | Back
                | NextEvent
                | PreviousEvent
                | PreviousMark
                | NextMark
                | PreviousDecision
                | NextDecision
        )
    }

    /// Returns the command's key as the help dialog shows it, if that key is a single character.
    #[must_use]
    pub fn letter(self) -> Option<&'static str> {
        let mut keys = LIST.iter().flat_map(|(keys, _)| keys.iter().copied());
        keys.find(|key| command(&key.to_ascii_lowercase()) == Some(self))
    }
}

/// Normalizes a key press across keyboard layouts to a lowercase letter, a digit, a symbol, or a name such as
/// `Enter`. `key` and `code` are the fields of the browser's `KeyboardEvent`. Returns `None` if Alt is held,
/// unless the layout needs it to type a shortcut's symbol.
///
/// The typed character takes precedence. Non-Latin characters map to what the same physical key types on a US
/// keyboard, as do the digit keys of layouts that need Shift for digits.
#[must_use]
pub fn normalized_key(key: &str, code: &str, shift: bool, alt: bool) -> Option<String> {
    let mut characters = key.chars();
    let (first, named) = (characters.next()?, characters.next().is_some() && key.is_ascii());
    let us_char = on_us_keyboard(code, shift);
    if !named && matches!(first, '+' | '-' | '=' | ',' | '.' | '<' | '>' | '[' | ']' | '/' | '?') {
        // Some layouts need Alt or AltGr for this symbol. Alt with the symbol's US key is a browser shortcut.
        return (!alt || us_char != Some(first)).then(|| key.to_owned());
    }
    let non_latin = first >= '\u{370}' && !('\u{1e00}'..='\u{1eff}').contains(&first);
    match us_char {
        _ if alt => None,
        _ if named || first.is_ascii_alphanumeric() => {
            Some(if named { key.to_owned() } else { key.to_ascii_lowercase() })
        }
        Some(us) if non_latin || us.is_ascii_digit() => Some(us.to_string()),
        _ => Some(key.to_owned()),
    }
}

/// Returns the character that a physical key types on a US keyboard, for keys that can be shortcuts.
fn on_us_keyboard(code: &str, shift: bool) -> Option<char> {
    Some(match (code, shift) {
        ("Minus", false) => '-',
        ("Equal", false) => '=',
        ("Equal", true) => '+',
        ("BracketLeft", false) => '[',
        ("BracketRight", false) => ']',
        ("Comma", false) => ',',
        ("Comma", true) => '<',
        ("Period", false) => '.',
        ("Period", true) => '>',
        ("Slash", false) => '/',
        ("Slash", true) => '?',
        // KeyA, Digit1.
        _ => match code.as_bytes() {
            [b'K', b'e', b'y', letter] => char::from(letter.to_ascii_lowercase()),
            [b'D', b'i', b'g', b'i', b't', digit] if !shift => char::from(*digit),
            _ => return None,
        },
    })
}

/// Returns the command for a key pressed with Control, or with Command on a Mac; `None` if the key is
/// unbound. An uppercase letter means that Shift is also held.
#[must_use]
pub fn command_with_control(key: &str) -> Option<Command> {
    Some(match key {
        "k" | "K" => Command::Palette,
        "z" => Command::Undo,
        "Z" | "y" => Command::Redo,
        _ => return None,
    })
}

/// Returns the command for a key pressed with Shift, or `None` if it is unbound. Only the left and right
/// arrows differ from their commands without Shift.
#[must_use]
pub fn command_with_shift(key: &str) -> Option<Command> {
    match key {
        "ArrowRight" => Some(Command::NextEvent),
        "ArrowLeft" => Some(Command::PreviousEvent),
        _ => command(key),
    }
}

/// Returns the command for a key name from [`normalized_key`], or `None` if the key is unbound.
#[must_use]
pub fn command(key: &str) -> Option<Command> {
    Some(match key {
        " " | "k" => Command::PlayPause,
        "." | "ArrowRight" => Command::Step,
        "," | "ArrowLeft" => Command::Back,
        // As in video players: not every keyboard has square brackets.
        "[" | "j" => Command::PreviousMark,
        "]" | "l" => Command::NextMark,
        "<" => Command::PreviousDecision,
        ">" => Command::NextDecision,
        "+" | "=" => Command::Faster,
        "-" => Command::Slower,
        "0" => Command::SelectLeader,
        "m" => Command::NextMessage,
        "t" => Command::TimeOut,
        "c" => Command::CrashOrRestart,
        "r" => Command::Reload,
        "d" => Command::Drop,
        "h" => Command::Hold,
        "u" => Command::Duplicate,
        "/" => Command::CommandLine,
        "n" => Command::NewRun,
        "p" => Command::Present,
        "?" => Command::Help,
        "Escape" => Command::Deselect,
        "Enter" => Command::Continue,
        _ => Command::SelectServer(server_number(key)?),
    })
}

fn server_number(key: &str) -> Option<u8> {
    key.parse().ok().filter(|number| key.len() == 1 && (1..=9).contains(number))
}

/// The shortcuts with their descriptions, as the help dialog lists them.
pub const LIST: [(&[&str], text::Label); 30] = [
    (&["Ctrl K"], text::search::palette::KEY_PALETTE),
    (&["Shift F10"], text::stage::menu::KEY_MENU),
    (&["1", "…", "9"], text::KEY_CHOOSE),
    (&["Enter"], text::KEY_CONTINUE),
    (&["Space", "K"], text::KEY_PLAY),
    (&[".", "→"], text::KEY_STEP),
    (&[",", "←"], text::KEY_BACK),
    (&["Shift →", "Shift ←"], text::stage::narration::KEY_EVENT),
    (&["[", "]", "J", "L"], text::KEY_MARK),
    (&["<", ">"], text::KEY_DECISION),
    (&["+"], text::KEY_FASTER),
    (&["−"], text::KEY_SLOWER),
    (&["1", "…", "9"], text::KEY_SERVER),
    (&["0"], text::KEY_LEADER),
    (&["M"], text::KEY_MESSAGE),
    (&["T"], text::KEY_TIME_OUT),
    (&["C"], text::KEY_CRASH),
    (&["R"], text::KEY_RELOAD),
    (&["D"], text::KEY_DROP),
    (&["H"], text::KEY_HOLD),
    (&["U"], text::KEY_DUPLICATE),
    (&["/"], text::KEY_COMMAND),
    (&["N"], text::KEY_NEW_RUN),
    (&["P"], text::embedding::presenter::KEY_PRESENTER),
    (&["PgDn", "PgUp", "B", "F5", "Esc"], text::embedding::presenter::KEY_PRESENT),
    (&["?"], text::KEY_HELP),
    (&["Esc"], text::KEY_DESELECT),
    (&["Ctrl Z"], text::KEY_UNDO),
    (&["Ctrl Shift Z"], text::KEY_REDO),
    (&["←", "→", "Home", "End"], text::KEY_STRIP),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_key_does_something() {
        for (keys, _) in LIST {
            // Keys that other code handles are tested on the page.
            let others = ["…", "PgDn", "PgUp", "B", "F5", "Home", "End"];
            let has_modifier = |key: &str| key.contains(' ');
            for key in keys.iter().filter(|key| !others.contains(key) && !has_modifier(key)) {
                let pressed = match *key {
                    "Space" => " ".to_string(),
                    "→" => "ArrowRight".to_string(),
                    "←" => "ArrowLeft".to_string(),
                    "−" => "-".to_string(),
                    "Enter" => "Enter".to_string(),
                    "Esc" => "Escape".to_string(),
                    letter => letter.to_lowercase(),
                };
                assert!(command(&pressed).is_some(), "{key}");
            }
        }
    }

    #[test]
    fn control_shortcuts_leave_other_letters_to_the_browser() {
        assert_eq!(command_with_control("k"), Some(Command::Palette));
        assert_eq!(command_with_control("c"), None);
    }

    #[test]
    fn a_key_means_the_same_on_every_keyboard() {
        const SHIFT: (bool, bool) = (true, false);
        const ALT: (bool, bool) = (false, true);
        const NO_MODIFIER: (bool, bool) = (false, false);
        for (key, code, (shift, alt), expected) in [
            ("c", "KeyC", NO_MODIFIER, Some("c")),
            ("C", "KeyC", NO_MODIFIER, Some("c")),
            // The typed character takes precedence over the key's position: Dvorak, AZERTY, QWERTZ.
            ("j", "KeyC", NO_MODIFIER, Some("j")),
            ("a", "KeyQ", NO_MODIFIER, Some("a")),
            ("z", "KeyY", NO_MODIFIER, Some("z")),
            // Russian, Greek, Hebrew, Arabic with two letters on a key, Korean, full-width letters.
            ("с", "KeyC", NO_MODIFIER, Some("c")),
            ("ψ", "KeyC", NO_MODIFIER, Some("c")),
            ("ב", "KeyC", NO_MODIFIER, Some("c")),
            ("لا", "KeyB", NO_MODIFIER, Some("b")),
            ("ㅊ", "KeyC", NO_MODIFIER, Some("c")),
            ("ｃ", "KeyC", NO_MODIFIER, Some("c")),
            ("х", "BracketLeft", NO_MODIFIER, Some("[")),
            ("Б", "Comma", SHIFT, Some("<")),
            ("؟", "Slash", SHIFT, Some("?")),
            // A Hebrew keyboard has a slash on Q, a Russian one a full stop on the slash.
            ("/", "KeyQ", NO_MODIFIER, Some("/")),
            (".", "Slash", NO_MODIFIER, Some(".")),
            // A French keyboard types digits with Shift, and a minus without.
            ("é", "Digit2", NO_MODIFIER, Some("2")),
            ("\"", "Digit3", NO_MODIFIER, Some("3")),
            ("2", "Digit2", SHIFT, Some("2")),
            ("-", "Digit6", NO_MODIFIER, Some("-")),
            ("@", "Digit2", SHIFT, Some("@")),
            // Letters of other languages in Latin script have keys of their own.
            ("ü", "BracketLeft", NO_MODIFIER, Some("ü")),
            ("ı", "KeyR", NO_MODIFIER, Some("ı")),
            // A German Mac types `[` with Option and 5. Browser shortcuts also use Alt.
            ("[", "Digit5", ALT, Some("[")),
            ("[", "BracketLeft", ALT, None),
            ("c", "KeyC", ALT, None),
            ("↓", "KeyU", ALT, None),
            ("ArrowLeft", "ArrowLeft", ALT, None),
            ("Enter", "NumpadEnter", NO_MODIFIER, Some("Enter")),
            (" ", "Space", NO_MODIFIER, Some(" ")),
            ("Dead", "BracketLeft", NO_MODIFIER, Some("Dead")),
            ("", "", NO_MODIFIER, None),
        ] {
            assert_eq!(super::normalized_key(key, code, shift, alt).as_deref(), expected, "{key} on {code}");
        }
    }

    #[test]
    fn only_single_digits_select_servers() {
        assert_eq!(command("9"), Some(Command::SelectServer(9)));
        assert_eq!(command("12"), None);
        assert_eq!(command("F5"), None);
    }
}
