//! Formats commands for the user's shell: `sh` on Unix, and both PowerShell and `cmd.exe` on Windows.

use std::ffi::OsString;

/// Joins words for a shell, with quotes where they are needed.
pub(super) fn shell_words<'a>(words: impl Iterator<Item = &'a str>) -> String {
    words.map(if cfg!(windows) { quote_for_windows } else { quote_for_sh }).collect::<Vec<_>>().join(" ")
}

/// Returns the command with which the shell itself starts the program under test.
pub(super) fn direct_command(words: &[OsString]) -> String {
    #[cfg(windows)]
    let words = &super::program_lookup::with_working_python(words);
    let mut words: Vec<String> = words.iter().map(|word| word.to_string_lossy().into_owned()).collect();
    if let Some(program) = words.first_mut().filter(|_| cfg!(windows)) {
        // `cmd.exe` reads a slash as the start of an option.
        *program = program.replace('/', "\\");
    }
    shell_words(words.iter().map(String::as_str))
}

/// Returns a command that runs `command` with `file` as its standard input.
pub(super) fn with_input(command: &str, file: &str) -> String {
    // PowerShell has no `<`.
    if cfg!(windows) { format!("type {file} | {command}") } else { format!("{command} < {file}") }
}

fn is_plain(word: &str, punctuation: &str) -> bool {
    !word.is_empty() && word.chars().all(|letter| letter.is_alphanumeric() || punctuation.contains(letter))
}

fn quote_for_sh(word: &str) -> String {
    if is_plain(word, "-_./=:,+@%") { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

/// Uses double quotes, because `cmd.exe` keeps single ones. No form of `"`, `$` or `%` works in both shells.
fn quote_for_windows(word: &str) -> String {
    // PowerShell splits an option such as `-Dlog.level=1` at the dot.
    if is_plain(word, r"-_./\=:+") && !(word.starts_with('-') && word.contains('.')) {
        return word.to_owned();
    }
    // Backslashes are doubled only before a quote.
    let escape = |part: &str| format!("{part}{}", &part[part.trim_end_matches('\\').len()..]);
    format!("\"{}\"", word.split('"').map(escape).collect::<Vec<_>>().join("\\\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn windows_words_get_double_quotes_only_where_needed() {
        for (word, quoted) in [
            (r".\target\raft.exe", r".\target\raft.exe"),
            ("-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=1"),
            ("-Dlog.level=1", r#""-Dlog.level=1""#),
            (r"C:\My Raft\", r#""C:\My Raft\\""#),
            (r#"a\"b"#, r#""a\\\"b""#),
            ("lib;.", r#""lib;.""#),
            ("", r#""""#),
        ] {
            assert_eq!(quote_for_windows(word), quoted);
        }
    }
}
