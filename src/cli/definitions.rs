//! The commands and their options, from which the parser, the help, shell completions and `docs/reference/cli.md` are built.

use clap::{Arg, ArgAction, ValueHint, value_parser};
use clap_complete::Shell;
use raftglass_text::Label;
use raftglass_text::cli::help as text;

/// A subcommand of `raftglass`.
pub(super) struct Definition {
    pub(super) name: &'static str,
    pub(super) about: Label,
    /// The forms of the command line, after the command's name.
    pub(super) usage: &'static [&'static str],
    /// Positional arguments and options. The ID of an option is its long name.
    pub(super) arguments: Vec<Arg>,
    /// Shell commands. The tests of the documentation run them.
    pub(super) examples: &'static [&'static str],
    /// One line per exit status: the number, two spaces and its meaning.
    pub(super) statuses: Label,
    /// Files in `docs/` that explain the command.
    pub(super) pages: &'static [&'static str],
}

/// Returns all subcommands, with texts in the current language.
pub(super) fn all() -> [Definition; 11] {
    [
        serve(),
        run(),
        check(),
        lab(),
        search(),
        picture(),
        storyboard(),
        exam(),
        result(),
        scorm(),
        completions(),
    ]
}

/// Returns the names of all subcommands.
pub(super) fn names() -> Vec<&'static str> {
    all().iter().map(|definition| definition.name).collect()
}

/// Returns whether the subcommand or option with this name needs the web app.
pub(super) fn needs_web_app(name: &str) -> bool {
    ["serve", "scorm", "open", "watch"].contains(&name)
}

fn serve() -> Definition {
    Definition {
        name: "serve",
        about: text::SERVE,
        usage: &["[PORT]", "--port <PORT>"],
        arguments: vec![
            positional("PORT", text::SERVE_PORT).allow_negative_numbers(true),
            option("port", "PORT", text::SERVE_PORT_OPTION),
        ],
        examples: &["raftglass serve", "raftglass serve --port 0"],
        statuses: text::SERVE_STATUSES,
        pages: &["guides/web-app.md"],
    }
}

fn run() -> Definition {
    Definition {
        name: "run",
        about: text::RUN,
        usage: &["[OPTIONS] <FILE>..."],
        arguments: vec![positionals("FILE", text::RUN_FILE), flag("quiet", text::RUN_QUIET).short('q')],
        examples: &[
            "raftglass run figure-8",
            "raftglass run lesson.raft",
            "raftglass run --quiet submissions/*.raft",
            r"printf 'elect S1\ncrash S1\nwait until leader within 2s\n' | raftglass run -",
        ],
        statuses: text::RUN_STATUSES,
        pages: &["reference/script-language.md"],
    }
}

fn check() -> Definition {
    Definition {
        name: "check",
        about: text::CHECK,
        usage: &["[OPTIONS] <FILE>..."],
        arguments: vec![
            positionals("FILE", text::CHECK_FILE),
            flag("json", text::JSON),
            flag("open", text::CHECK_OPEN),
            flag("watch", text::CHECK_WATCH),
        ],
        examples: &[
            "raftglass check trace.txt",
            "raftglass check --json trace.txt",
            "raftglass check --open trace.txt",
        ],
        statuses: text::CHECK_STATUSES,
        pages: &["tutorials/debug-your-raft.md", "reference/trace-format.md", "reference/trace-checks.md"],
    }
}

fn lab() -> Definition {
    Definition {
        name: "lab",
        about: text::LAB,
        usage: &["[OPTIONS] [TEST]... -- <PROGRAM>...", "--new <LANGUAGE>", "--list"],
        arguments: vec![
            positionals("TEST", text::LAB_TEST),
            positionals("PROGRAM", text::LAB_PROGRAM).last(true),
            option("new", "LANGUAGE", text::LAB_NEW).action(ArgAction::Append),
            flag("list", text::LAB_LIST),
            option("runs", "N", text::LAB_RUNS),
            option("seed", "N", text::FIRST_SEED),
            option("jobs", "N", text::LAB_JOBS),
            flag("strict", text::LAB_STRICT),
            flag("json", text::JSON),
            flag("open", text::LAB_OPEN),
            option("replay", "FILE", text::LAB_REPLAY),
            flag("maelstrom", text::LAB_MAELSTROM),
            option("nodes", "N", text::LAB_NODES),
        ],
        examples: &[
            "raftglass lab --new python",
            "raftglass lab elections -- python3 raft.py",
            "raftglass lab ReElection --runs 3 --strict --json -- python3 raft.py",
        ],
        statuses: text::LAB_STATUSES,
        pages: &[
            "tutorials/test-your-raft.md",
            "reference/lab-tests.md",
            "reference/lab-protocol.md",
            "guides/maelstrom.md",
        ],
    }
}

fn search() -> Definition {
    Definition {
        name: "search",
        about: text::SEARCH,
        usage: &["[OPTIONS] [SETTING]..."],
        arguments: vec![
            positionals("SETTING", text::SEARCH_SETTING),
            option("off", "RULE", text::SEARCH_OFF).action(ArgAction::Append),
            option("ask", "LINES", text::SEARCH_ASK),
            flag("csv", text::SEARCH_CSV),
            option("runs", "N", text::SEARCH_RUNS),
            option("servers", "N", text::SEARCH_SERVERS).action(ArgAction::Append),
            option("seed", "N", text::FIRST_SEED).action(ArgAction::Append),
        ],
        examples: &[
            "raftglass search --off persist-vote > two-leaders.raft",
            "raftglass search --ask 'elect S1; crash S1; wait until leader within 300ms' --runs 100",
        ],
        statuses: text::SEARCH_STATUSES,
        pages: &["guides/rules-of-raft.md"],
    }
}

fn picture() -> Definition {
    Definition {
        name: "picture",
        about: text::PICTURE,
        usage: &["[OPTIONS] <FILE>"],
        arguments: vec![
            positional("FILE", text::PICTURE_FILE),
            option("from", "TIME", text::PICTURE_FROM),
            option("to", "TIME", text::PICTURE_TO),
            option("speed", "SPEED", text::PICTURE_SPEED),
            flag("still", text::PICTURE_STILL),
            option("step", "N", text::PICTURE_STEP),
            option("title", "TEXT", text::PICTURE_TITLE),
            output(text::PICTURE_OUTPUT),
        ],
        examples: &[
            "raftglass picture lesson.raft",
            "raftglass picture lesson.raft --to 200ms --speed 1/20 -o election.svg",
            "raftglass picture figure-8 --step 3",
        ],
        statuses: text::PICTURE_STATUSES,
        pages: &["guides/embedding.md"],
    }
}

fn storyboard() -> Definition {
    Definition {
        name: "storyboard",
        about: text::STORYBOARD,
        usage: &["[OPTIONS] <FILE>"],
        arguments: vec![
            positional("FILE", text::STORYBOARD_FILE),
            flag("handout", text::STORYBOARD_HANDOUT),
            output(text::STORYBOARD_OUTPUT),
        ],
        examples: &["raftglass storyboard figure-8 --handout"],
        statuses: text::STORYBOARD_STATUSES,
        pages: &["guides/writing-lessons.md"],
    }
}

fn exam() -> Definition {
    Definition {
        name: "exam",
        about: text::EXAM,
        usage: &["[OPTIONS]"],
        arguments: vec![
            option("questions", "N", text::EXAM_QUESTIONS),
            option("versions", "N", text::EXAM_VERSIONS),
            option("level", "N", text::EXAM_LEVEL),
            option("kinds", "KINDS", text::EXAM_KINDS),
            option("seed", "N", text::EXAM_SEED),
            flag("moodle", text::EXAM_MOODLE),
            flag("gift", text::EXAM_GIFT),
            // Of `--json` and another format, the last one applies.
            flag("json", text::EXAM_JSON).overrides_with_all(["moodle", "gift"]),
            option("trace", "FILE", text::EXAM_TRACE),
            flag("study", text::EXAM_STUDY),
            option("solve", "FILE", text::EXAM_SOLVE),
            output(text::EXAM_OUTPUT),
        ],
        examples: &[
            "raftglass exam --questions 8 --versions 2 -o midterm.html",
            "raftglass exam --kinds elected,committed --json -o questions.json",
            "raftglass exam --solve questions.json",
        ],
        statuses: text::EXAM_STATUSES,
        pages: &["guides/exams.md", "reference/question-format.md"],
    }
}

fn result() -> Definition {
    Definition {
        name: "result",
        about: text::RESULT,
        usage: &["<NAME> <CODE>...", "<NAME> <FILE> [--header <N>] [--column <COLUMN>]... [-o <FILE>]"],
        arguments: vec![
            positional("NAME", text::NAME),
            positional("FILE", text::RESULT_FILE),
            // Continues `FILE`, which holds the first code.
            positionals("CODE", text::RESULT_CODE),
            option("header", "N", text::RESULT_HEADER),
            option("column", "COLUMN", text::RESULT_COLUMN).action(ArgAction::Append),
            flag("current-key", text::RESULT_CURRENT_KEY),
            output(text::RESULT_OUTPUT),
        ],
        examples: &["raftglass result figure-8 answers.csv -o grades.csv"],
        statuses: text::RESULT_STATUSES,
        pages: &["guides/grades.md"],
    }
}

fn scorm() -> Definition {
    Definition {
        name: "scorm",
        about: text::SCORM,
        usage: &["[OPTIONS] <NAME>"],
        arguments: vec![
            positional("NAME", text::NAME),
            flag("first-result", text::SCORM_FIRST_RESULT),
            output(text::SCORM_OUTPUT),
        ],
        examples: &[
            "raftglass scorm figure-8",
            "raftglass scorm 'practice=elected*5' --first-result -o quiz.zip",
        ],
        statuses: text::SCORM_STATUSES,
        pages: &["guides/grades.md"],
    }
}

fn completions() -> Definition {
    let shell = positional("SHELL", text::COMPLETIONS_SHELL);
    Definition {
        name: "completions",
        about: text::COMPLETIONS,
        usage: &["<SHELL>"],
        arguments: vec![shell.value_parser(value_parser!(Shell)).hide_possible_values(true)],
        examples: &["source <(raftglass completions bash)", "raftglass completions fish > raftglass.fish"],
        statuses: text::COMPLETIONS_STATUSES,
        pages: &["reference/cli.md"],
    }
}

fn positional(name: &'static str, help: Label) -> Arg {
    Arg::new(name).help(help.as_str()).help_heading(text::ARGUMENTS.as_str())
}

/// Creates a positional argument that can be repeated.
fn positionals(name: &'static str, help: Label) -> Arg {
    positional(name, help).num_args(1..).action(ArgAction::Append)
}

pub(super) fn flag(name: &'static str, help: Label) -> Arg {
    Arg::new(name)
        .long(name)
        .help(help.as_str())
        .help_heading(text::OPTIONS.as_str())
        .action(ArgAction::SetTrue)
}

/// Creates an option whose value is the next argument, even if that starts with a hyphen.
fn option(name: &'static str, value: &'static str, help: Label) -> Arg {
    let hint = if value == "FILE" { ValueHint::FilePath } else { ValueHint::Other };
    flag(name, help).action(ArgAction::Set).value_name(value).value_hint(hint).allow_hyphen_values(true)
}

fn output(help: Label) -> Arg {
    option("output", "FILE", help).short('o')
}
