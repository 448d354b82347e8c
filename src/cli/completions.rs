//! `raftglass completions`: generates shell completions for commands, options and names.
//!
//! The names are not in the parser, which also accepts files and other spellings. Clap's generators for
//! PowerShell and Elvish ignore them.

use super::{definitions, lab, lesson_names, parser, question_kinds, search};
use clap::{Arg, Command, ValueHint};
use clap_complete::Shell;

/// Names of the supported shells.
pub(super) const SHELLS: [&str; 5] = ["bash", "zsh", "fish", "powershell", "elvish"];

/// Wraps clap's function for Bash, which offers no files if a name matches, and offers names even after `--`.
const BASH_WRAPPER: &str = r#"
_raftglass_with_files() {
    local file
    COMPREPLY=()
    [[ " ${COMP_WORDS[*]:0:COMP_CWORD} " == *" -- "* ]] && return
    _raftglass "$@"
    [[ ${COMP_CWORD} -gt 1 && ${#COMPREPLY[@]} -gt 0 ]] || return 0
    case "${COMP_WORDS[1]}" in
        run|picture|result|scorm)
            compopt -o filenames 2>/dev/null
            while IFS= read -r file; do COMPREPLY+=("${file}"); done < <(compgen -f -- "$2")
            ;;
    esac
}
complete -F _raftglass_with_files -o bashdefault -o default raftglass
"#;

/// Returns the completion script for `shell`.
pub(super) fn script(shell: Shell) -> String {
    let mut command = parser::command().mut_subcommands(with_names);
    let mut bytes = Vec::new();
    clap_complete::generate(shell, &mut command, "raftglass", &mut bytes);
    let mut script = String::from_utf8_lossy(&bytes).into_owned();
    match shell {
        Shell::Bash => script += BASH_WRAPPER,
        // Offer files too: a script in place of a lesson, and the program after the tests.
        Shell::Zsh => {
            for names in [lesson_names::all(), lab::test_names()].map(|names| names.join(" ")) {
                let action = format!(r#": _alternative "names:name:({names})" files:file:_files"#);
                script = script.replace(&format!(":({names})"), &action);
            }
        }
        Shell::Fish => script.extend(command.get_subcommands().filter_map(fish_positional)),
        _ => {}
    }
    script
}

/// Returns the names to offer for an argument of the subcommand `command`.
fn names(command: &str, argument: &Arg) -> Option<Vec<&'static str>> {
    Some(match (command, argument.get_id().as_str()) {
        ("run" | "picture" | "storyboard", "FILE") | ("result" | "scorm", "NAME") => lesson_names::all(),
        ("lab", "TEST") => lab::test_names(),
        ("lab", "new") => lab::LANGUAGES.to_vec(),
        ("search", "off") => search::rule_names(),
        ("exam", "kinds") => question_kinds::names(),
        ("completions", "SHELL") => SHELLS.to_vec(),
        ("help", "COMMAND") => definitions::names(),
        _ => return None,
    })
}

fn with_names(subcommand: Command) -> Command {
    let command = subcommand.get_name().to_owned();
    subcommand.mut_args(|argument| match names(&command, &argument) {
        Some(names) => argument.value_parser(names).value_hint(ValueHint::Unknown),
        None => argument,
    })
}

/// Returns the line that completes a subcommand's first positional argument in fish, which clap omits.
fn fish_positional(subcommand: &Command) -> Option<String> {
    let command = subcommand.get_name();
    let names = names(command, subcommand.get_positionals().next()?)?.join(" ");
    let condition =
        format!("__fish_raftglass_using_subcommand {command}; and not contains -- -- (commandline -opc)");
    Some(format!("complete -c raftglass -n '{condition}' -a '{names}'\n"))
}
