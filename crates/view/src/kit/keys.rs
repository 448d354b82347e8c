//! Keyboard shortcuts: what each key does.

use raftglass_text as text;

/// What a keyboard shortcut does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Command {
    PlayPause,
    /// Go to the next notable event.
    Step,
    /// Go back to the one before.
    Back,
    NextEvent,
    PreviousEvent,
    /// Go to the previous mark on the timeline.
    PreviousMark,
    NextMark,
    PreviousDecision,
    NextDecision,
    Faster,
    Slower,
    /// Show this server in the inspector, by its number.
    SelectServer(u8),
    SelectLeader,
    /// Stop and show the next message in flight.
    NextMessage,
    /// Fire the selected server's election timer.
    TimeOut,
    /// Crash the selected server, or restart it if it is stopped.
    CrashOrRestart,
    /// Reload the selected server from its disk.
    Reload,
    Drop,
    /// Hold the selected message, or release it.
    Hold,
    Duplicate,
    /// Go on with the introduction, a lesson or exam questions.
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
    /// Whether it auto-repeats while its key is held down.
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

    /// The letter of its key, as the list of keys shows it.
    #[must_use]
    pub fn letter(self) -> Option<&'static str> {
        let mut keys = LIST.iter().flat_map(|(keys, _)| keys.iter().copied());
        keys.find(|key| command(&key.to_ascii_lowercase()) == Some(self))
    }
}

/// The key that is meant, whatever the keyboard's layout: a small letter, a digit, a sign, or a name like `Enter`; `None`
/// for a key with Alt that is none of these signs. `key` and `code` are those of a browser's `KeyboardEvent`.
///
/// What a key types counts. Where that is no Latin letter, it is what the same key types on a US keyboard; so are the
/// digits of layouts that type them with Shift.
#[must_use]
pub fn normalized_key(key: &str, code: &str, shift: bool, alt: bool) -> Option<String> {
    let mut characters = key.chars();
    let (first, named) = (characters.next()?, characters.next().is_some() && key.is_ascii());
    let on_us = on_us_keyboard(code, shift);
    if !named && matches!(first, '+' | '-' | '=' | ',' | '.' | '<' | '>' | '[' | ']' | '/' | '?') {
        // Some layouts have it on a key with Alt or AltGr; with Alt and its own key it is the browser's.
        return (!alt || on_us != Some(first)).then(|| key.to_owned());
    }
    let foreign = first >= '\u{370}' && !('\u{1e00}'..='\u{1eff}').contains(&first);
    match on_us {
        _ if alt => None,
        _ if named || first.is_ascii_alphanumeric() => {
            Some(if named { key.to_owned() } else { key.to_ascii_lowercase() })
        }
        Some(us) if foreign || us.is_ascii_digit() => Some(us.to_string()),
        _ => Some(key.to_owned()),
    }
}

/// What a key types on a US keyboard, as far as it can have a command.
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

/// The command of a key that is pressed together with Control, or with Command on a Mac; a capital letter is one with
/// Shift.
#[must_use]
pub fn command_with_control(key: &str) -> Option<Command> {
    Some(match key {
        "k" | "K" => Command::Palette,
        "z" => Command::Undo,
        "Z" | "y" => Command::Redo,
        _ => return None,
    })
}

/// The command of a key that is pressed together with Shift and types the same without it.
#[must_use]
pub fn command_with_shift(key: &str) -> Option<Command> {
    match key {
        "ArrowRight" => Some(Command::NextEvent),
        "ArrowLeft" => Some(Command::PreviousEvent),
        _ => command(key),
    }
}

/// The command of a key, as [`normalized_key`] names it; `None` for a key without one.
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
pub const LIST: [(&[&str], text::Label); 28] = [
    (&["Ctrl K"], text::palette::KEY_PALETTE),
    (&["Shift F10"], text::palette::KEY_MENU),
    (&["Space", "K"], text::KEY_PLAY),
    (&[".", "→"], text::KEY_STEP),
    (&[",", "←"], text::KEY_BACK),
    (&["Shift →", "Shift ←"], text::hints::KEY_EVENT),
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
    (&["P"], text::palette::KEY_PRESENTER),
    (&["PgDn", "PgUp", "B", "F5", "Esc"], text::palette::KEY_PRESENT),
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
                    "Esc" => "Escape".to_string(),
                    letter => letter.to_lowercase(),
                };
                assert!(command(&pressed).is_some(), "{key}");
            }
        }
    }

    #[test]
    fn with_control_letters_are_left_to_the_browser_but_for_a_few() {
        assert_eq!(command_with_control("k"), Some(Command::Palette));
        assert_eq!(command_with_control("c"), None);
    }

    #[test]
    fn a_key_means_the_same_on_every_keyboard() {
        const SHIFT: (bool, bool) = (true, false);
        const ALT: (bool, bool) = (false, true);
        const ALONE: (bool, bool) = (false, false);
        for (key, code, (shift, alt), normalized_key) in [
            ("c", "KeyC", ALONE, Some("c")),
            ("C", "KeyC", ALONE, Some("c")),
            // What it types counts, not where it is: Dvorak, AZERTY, QWERTZ.
            ("j", "KeyC", ALONE, Some("j")),
            ("a", "KeyQ", ALONE, Some("a")),
            ("z", "KeyY", ALONE, Some("z")),
            // Russian, Greek, Hebrew, Arabic with two letters on a key, Korean, wide letters.
            ("с", "KeyC", ALONE, Some("c")),
            ("ψ", "KeyC", ALONE, Some("c")),
            ("ב", "KeyC", ALONE, Some("c")),
            ("لا", "KeyB", ALONE, Some("b")),
            ("ㅊ", "KeyC", ALONE, Some("c")),
            ("ｃ", "KeyC", ALONE, Some("c")),
            ("х", "BracketLeft", ALONE, Some("[")),
            ("Б", "Comma", SHIFT, Some("<")),
            ("؟", "Slash", SHIFT, Some("?")),
            // A Hebrew keyboard has a slash on Q, a Russian one a full stop on the slash.
            ("/", "KeyQ", ALONE, Some("/")),
            (".", "Slash", ALONE, Some(".")),
            // A French keyboard types digits with Shift, and a minus without.
            ("é", "Digit2", ALONE, Some("2")),
            ("\"", "Digit3", ALONE, Some("3")),
            ("2", "Digit2", SHIFT, Some("2")),
            ("-", "Digit6", ALONE, Some("-")),
            ("@", "Digit2", SHIFT, Some("@")),
            // Letters of other languages in Latin script have keys of their own.
            ("ü", "BracketLeft", ALONE, Some("ü")),
            ("ı", "KeyR", ALONE, Some("ı")),
            // A German Mac has it on Option and 5; the browser's own keys have Alt, too.
            ("[", "Digit5", ALT, Some("[")),
            ("[", "BracketLeft", ALT, None),
            ("c", "KeyC", ALT, None),
            ("↓", "KeyU", ALT, None),
            ("ArrowLeft", "ArrowLeft", ALT, None),
            ("Enter", "NumpadEnter", ALONE, Some("Enter")),
            (" ", "Space", ALONE, Some(" ")),
            ("Dead", "BracketLeft", ALONE, Some("Dead")),
            ("", "", ALONE, None),
        ] {
            assert_eq!(
                super::normalized_key(key, code, shift, alt).as_deref(),
                normalized_key,
                "{key} on {code}"
            );
        }
    }

    #[test]
    fn digits_are_servers_and_nothing_else_is() {
        assert_eq!(command("9"), Some(Command::SelectServer(9)));
        assert_eq!(command("12"), None);
        assert_eq!(command("F5"), None);
    }
}
