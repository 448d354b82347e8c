//! Checks that every example in `docs/reference/script-language.md` is a valid script, and that every command has an example.

use raftglass_script::script::{self, Expected, Line, Script};

const SCRIPT_DOCS: &str = include_str!("../../../../docs/reference/script-language.md");

fn examples() -> Vec<&'static str> {
    let blocks = SCRIPT_DOCS.split("```raftglass\n").skip(1);
    blocks.map(|block| block.split("```").next().unwrap_or_default()).collect()
}

#[test]
fn figure_8_example_violates_safety_only_without_its_rule() {
    let (_, section) = SCRIPT_DOCS.split_once("## Figure 8 in ten lines").expect("its section");
    let (_, figure_8) = section.split_once("```raftglass\n").expect("a script");
    let figure_8 = figure_8.split("```").next().unwrap_or_default();
    assert_eq!(figure_8.lines().count(), 10);
    let whole = Script::parse(figure_8).unwrap();
    script::run(&whole).unwrap();
    let with_its_rule = figure_8.replace(" commit-only-current-term=off", "");
    let world = script::run(&Script::parse(&with_its_rule).unwrap());
    assert!(world.is_err(), "with §5.4.2 no invariant is violated");
}

#[test]
fn each_example_parses_and_is_canonical() {
    assert!(examples().len() > 10);
    for example in examples() {
        let script = Script::parse(example).unwrap_or_else(|errors| panic!("{errors:?}\n{example}"));
        assert!(script.lines.iter().any(|line| !matches!(line, Line::Empty)));
        if !example.contains("latency=5..15ms") && !example.contains("within") {
            assert_eq!(script.to_string(), example);
        }
    }
}

#[test]
fn each_command_has_an_example() {
    let errors = Script::parse("do something").expect_err("no command");
    let Expected::OneOf(commands) = errors[0].error.expected else { panic!("{errors:?}") };
    let steps: Vec<Script> =
        examples().into_iter().filter_map(|example| Script::parse(example).ok()).collect();
    let shown: Vec<String> = steps.iter().flat_map(|script| &script.lines).filter_map(first_word).collect();
    for command in commands {
        assert!(shown.iter().any(|word| word == command), "{command} has no example");
    }
}

fn first_word(line: &Line) -> Option<String> {
    line.to_string().split(' ').next().map(str::to_owned)
}
