//! The help of the CLI. Each line must fit 100 columns together with the name of its option.

use crate::Label;

pub const USAGE: Label = label!("Usage");
pub const COMMANDS: Label = label!("Commands");
pub const ARGUMENTS: Label = label!("Arguments");
pub const OPTIONS: Label = label!("Options");
pub const EXAMPLES: Label = label!("Examples");
pub const EXIT_STATUS: Label = label!("Exit status");
pub const HELP_COMMAND: Label = label!("Print the help of a command");
pub const HELP_OPTION: Label = label!("Print help");
pub const VERSION: Label = label!("Print the version");
pub const JSON: Label = label!("Print the results as JSON");
pub const FIRST_SEED: Label = label!("Random seed of the first run (default: 1)");
pub const NAME: Label =
    label!("Lesson, challenge, script, saved page, or questions such as practice=elected*5");

pub const SERVE: Label = label!("Serve the web app on this machine, until you press Ctrl-C");
pub const SERVE_PORT: Label =
    label!("Port on 127.0.0.1, or 0 for any (default: 8080, or the next free port)");
pub const SERVE_PORT_OPTION: Label = label!("Same as PORT");
pub const SERVE_STATUSES: Label = label!("2  The port is not available");

pub const RUN: Label =
    label!("Run scripts, and print which expectations are met and which answers are correct");
pub const RUN_FILE: Label =
    label!("Scripts, saved runs, or names of lessons or challenges; - is standard input");
pub const RUN_QUIET: Label = label!("Print only failures, warnings, and one line per script");
pub const RUN_STATUSES: Label = label!(
    "0  All expectations are met
1  A line fails, or a safety property is violated unexpectedly
2  A script cannot be read or has an error, even if others pass or fail"
);

pub const CHECK: Label =
    label!("Find the first step in a trace of your own Raft that breaks the paper's rules");
pub const CHECK_FILE: Label = label!("Traces; - is standard input");
pub const CHECK_OPEN: Label = label!("Show the trace in the web app, at the first error");
pub const CHECK_WATCH: Label = label!("Like --open, and follow the file while a test writes it");
pub const CHECK_STATUSES: Label = label!(
    "0  No error was found, whatever the tester's own result
1  A step breaks a rule, or a server hangs
2  A file is not a trace or was read only in part, or a test could not be judged"
);

pub const LAB: Label = label!("Test your own Raft, in any language, with the tests of the MIT 6.5840 lab");
pub const LAB_TEST: Label =
    label!("Tests, or the parts elections, agreement, persistence, safety (default: all)");
pub const LAB_PROGRAM: Label = label!("Program that runs one server, and its arguments");
pub const LAB_NEW: Label = label!("Create a skeleton program: python, javascript, go, rust or java");
pub const LAB_LIST: Label = label!("List the tests");
pub const LAB_RUNS: Label = label!("Run each test N times, with consecutive seeds (default: 1)");
pub const LAB_JOBS: Label = label!("Number of parallel runs (default: one per processor)");
pub const LAB_STRICT: Label = label!("Also fail on warnings, runs that cannot be judged and skipped tests");
pub const LAB_OPEN: Label = label!("Show the run that is saved as lab.trace in the web app");
pub const LAB_REPLAY: Label = label!("Repeat the schedule of a failed safety test");
pub const LAB_MAELSTROM: Label = label!("Test a program that uses Maelstrom's lin-kv protocol");
pub const LAB_NODES: Label =
    label!("Number of servers for safety (default: 2 to 5) or --maelstrom (default: 3)");
pub const LAB_STATUSES: Label = label!(
    "0  All tests passed
1  A test failed
2  The arguments are invalid, or the program does not start, does not answer or is too slow"
);

pub const SEARCH: Label =
    label!("Find a run that breaks without one of the paper's rules, or count outcomes");
pub const SEARCH_SETTING: Label =
    label!("Settings of the cluster, as in a script: election-timeout=150..300ms");
pub const SEARCH_OFF: Label = label!("Switch off a rule, such as commit-only-current-term; can be repeated");
pub const SEARCH_ASK: Label =
    label!("Count the runs in which these script lines, separated by semicolons, succeed");
pub const SEARCH_CSV: Label = label!("With --ask, print the seed, answer and time of each run as CSV");
pub const SEARCH_RUNS: Label = label!("Maximum number of runs (default: 20000, or 1000 with --ask)");
pub const SEARCH_SERVERS: Label = label!("Number of servers (default: 3, or 5 with --ask)");
pub const SEARCH_STATUSES: Label = label!(
    "0  No run breaks, or --ask has counted the runs
1  A run breaks, and is printed as a script
2  A rule, setting or script line is invalid"
);

pub const STORYBOARD: Label = label!("Write all steps of a lesson or challenge into one HTML page");
pub const STORYBOARD_FILE: Label =
    label!("Script, or name of a built-in lesson or challenge; - is standard input");
pub const STORYBOARD_HANDOUT: Label = label!("Leave out the answer key, hints and solution");
pub const STORYBOARD_OUTPUT: Label =
    label!("Output file, or - (default: NAME-storyboard.html or NAME-handout.html)");
pub const STORYBOARD_STATUSES: Label = label!(
    "0  The page was written
1  A line of the script fails, and the page ends there
2  The file cannot be read, has an error, or is no lesson or challenge"
);

pub const PICTURE: Label = label!("Draw a script, saved run or lesson as an animated or still SVG");
pub const PICTURE_FILE: Label =
    label!("Script, saved run, or name of a built-in lesson or challenge; - is standard input");
pub const PICTURE_FROM: Label = label!("Start, in virtual time (default: 0s)");
pub const PICTURE_TO: Label = label!("End, in virtual time (default: the end of the run)");
pub const PICTURE_SPEED: Label = label!("1/1000 to 10 times real time (default: 1/50, or faster to fit)");
pub const PICTURE_STILL: Label =
    label!("Draw only the moment at --to, in light colours, for slides and print");
pub const PICTURE_STEP: Label =
    label!("Draw step N of a lesson or figure as a still, with its labels and marks");
pub const PICTURE_TITLE: Label = label!("Description for screen readers");
pub const PICTURE_OUTPUT: Label =
    label!("Output file; - is standard output (default: the input's name with .svg)");
pub const PICTURE_STATUSES: Label = label!(
    "0  The picture was written
1  A line of the script fails
2  The file cannot be read or has an error, or the picture cannot be drawn"
);

pub const EXAM: Label = label!("Generate a Raft exam and its answer key, for paper or Moodle");
pub const EXAM_QUESTIONS: Label = label!("Number of questions, up to 100 (default: 10, or 5 with --trace)");
pub const EXAM_VERSIONS: Label = label!("Number of versions of the exam, up to 26 (default: 1)");
pub const EXAM_LEVEL: Label = label!("Difficulty, from 1 to 3 (default: mixed)");
pub const EXAM_KINDS: Label = label!("Kinds of questions, such as elected,committed (default: all)");
pub const EXAM_SEED: Label = label!("Seed that reproduces an exam (default: random)");
pub const EXAM_MOODLE: Label = label!("Export the questions as Moodle XML");
pub const EXAM_GIFT: Label = label!("Export the questions as GIFT");
pub const EXAM_JSON: Label = label!("Export the questions as JSON, one per line");
pub const EXAM_TRACE: Label = label!("Generate the questions from a trace of your own Raft");
pub const EXAM_STUDY: Label = label!("Use the quiz of the Raft user study");
pub const EXAM_SOLVE: Label = label!("Solve the questions in a JSON file, and report wrong answers in it");
pub const EXAM_OUTPUT: Label =
    label!("Output file (default: exam.html; standard output for exports and --solve)");
pub const EXAM_STATUSES: Label = label!(
    "0  The exam was written, or --solve agrees with all answers
1  An answer in the file of --solve is wrong
2  A file cannot be read or written, or a question cannot be solved"
);

pub const RESULT: Label = label!("Verify and grade students' result codes");
pub const RESULT_FILE: Label = label!("CSV file with names and result codes; - is standard input");
pub const RESULT_CODE: Label = label!("Result codes, in place of a file");
pub const RESULT_COLUMN: Label =
    label!("Heading or number of a column with the students' codes; can be repeated");
pub const RESULT_HEADER: Label =
    label!("Number of the row with the headings, or 0 for none (default: detected)");
pub const RESULT_CURRENT_KEY: Label = label!("Also grade codes from before you corrected the lesson's key");
pub const RESULT_OUTPUT: Label = label!("File for the table with grades, as CSV (default: standard output)");
pub const RESULT_STATUSES: Label = label!(
    "0  Every result has full points
1  A result is wrong or incomplete
2  A code is damaged or does not fit, --column or --header is needed, or a file is unreadable"
);

pub const SCORM: Label = label!("Package a lesson, challenge or practice questions for a learning platform");
pub const SCORM_FIRST_RESULT: Label = label!("Count a student's first result instead of the best one");
pub const SCORM_OUTPUT: Label = label!("Output file (default: a .zip file named after NAME)");
pub const SCORM_STATUSES: Label = label!(
    "0  The package was written
2  NAME is unknown or has nothing to grade, or the file cannot be written"
);

pub const COMPLETIONS: Label =
    label!("Print a script that completes commands, options and names in your shell");
pub const COMPLETIONS_SHELL: Label = label!("One of bash, zsh, fish, powershell and elvish");
pub const COMPLETIONS_STATUSES: Label = label!(
    "0  The script was printed
2  The shell is unknown"
);

/// Footnote on the commands and options that a build without the web app cannot run.
pub const NEEDS_WEB_APP: Label =
    label!("Not in this build, which lacks the web app. Run ./dev install in a clone of Raftglass.");

/// Returns the last section of the help. `pages` has one page of the documentation per line.
pub fn documentation(pages: &str) -> String {
    format!("{}:\n  {}", t!("Documentation in the Raftglass repository"), pages.replace('\n', "\n  "))
}
