//! Tests the scripts of the article in `www/learn/raft`.

use super::golden::parse;
use expect_test::expect_file;
use raftglass::script::{Challenge, Line, Script, run};
use raftglass_text::{chinese, set_language};
use raftglass_view::learn::scene::Scene;
use raftglass_view::panels::diagram::{Figure, Story};
use raftglass_view::share::picture::{still_of_figure, still_of_script};
use std::fs;
use std::path::Path;

/// Returns the scripts that a page refers to, in order.
fn scripts(page: &str) -> Vec<Script> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/learn/raft");
    let html = fs::read_to_string(folder.join(page)).unwrap();
    html.split('"').filter(|value| value.ends_with(".raft")).map(|file| parse(&folder.join(file)).1).collect()
}

#[test]
fn every_goal_is_reached_with_the_buttons_in_both_languages() {
    let english = scripts("index.html");
    let chinese = scripts("zh.html");
    assert_eq!((english.len(), chinese.len()), (9, 9));
    let conditions = |script: &Script| {
        Vec::from_iter(script.lines.iter().filter_map(|line| match line {
            Line::Goal { when, .. } => Some(when.to_string()),
            Line::Hide(_) => Some(line.to_string()),
            _ => None,
        }))
    };
    for (script, translation) in english.iter().zip(&chinese) {
        // A solution can only press buttons and wait, and fails unless it reaches every goal.
        let world = run(script).unwrap_or_else(|failure| panic!("{failure}\n{script}"));
        let is_wrong = ["fake-fsync", "length-only"].iter().any(|fault| script.to_string().contains(fault));
        assert_eq!(world.violations().is_empty(), !is_wrong, "{script}");
        assert_eq!(run(translation).unwrap().digest(), world.digest());
        assert_eq!(conditions(script), conditions(translation));
    }
    let figures: Vec<_> = english.iter().filter_map(Challenge::with_optional_goals).collect();
    assert_eq!(figures.len(), 8);
    assert!(figures.iter().all(|figure| (1..=3).contains(&figure.buttons.len()) && figure.goals.len() <= 3));
}

/// The guide shows the English picture below its script. `UPDATE_EXPECT=1` renews all four files.
#[test]
fn the_pictures_of_the_three_timers_are_those_of_the_guide_s_script() {
    let guide = include_str!("../../../docs/guides/writing-lessons.md");
    let text =
        guide.split("```").find_map(|block| block.strip_prefix("raftglass\n// Three timers\n")).unwrap();
    let script = Script::parse(text).unwrap();
    let (world, story) = (run(&script).unwrap(), Story::of(&script.lines).unwrap());
    for (folder, language) in [("figures", None), ("figures/zh", Some(chinese::catalogue()))] {
        set_language(language);
        let wide = still_of_script(&world, &script, true, None);
        let figure = Figure::new(&story, &world, &Scene::at_end(&script, &world)).unwrap();
        let narrow = still_of_figure(&figure, (358.0, 280.0), wide.title);
        for (name, svg) in [("three-timers", wide.svg), ("three-timers-narrow", narrow.svg)] {
            expect_file![format!("../../../www/learn/raft/{folder}/{name}.svg")].assert_eq(&svg);
        }
    }
    set_language(None);
}

#[test]
fn the_released_scripts_still_pass() {
    let paths =
        include_str!("../../released/article_scripts.json").split('"').filter(|part| part.ends_with(".raft"));
    for path in paths {
        let (_, script) = parse(&Path::new(env!("CARGO_MANIFEST_DIR")).join("www").join(path));
        run(&script).unwrap_or_else(|failure| panic!("{path}: {failure}"));
    }
}

/// Checks the claims of the text that no figure plays by itself.
#[test]
fn the_power_cut_and_the_rules_of_voting_are_as_described() {
    let power_cut = include_str!("../../../www/learn/raft/disk.raft").to_owned()
        + "reload-all
        expect no leader and all key x none and all commit 0 and all term 1 and all vote S1 and all last 2
        wait until all key x hello
        expect leader and all last 3";
    let later_term_wins = "raftglass servers=2 election-timeout=60..60s
        disk S1 holds term 2 log 1:a 1:b
        disk S2 holds term 2 log 2:c
        timeout S1
        wait 100ms
        expect S2 vote none
        elect S2";
    let older_term_is_refused = r#"raftglass noop=off
        elect S1
        partition S1 S2
        propose S1 "set x 2"
        elect S3
        propose S3 "set x 3"
        wait until S4 key x 3
        heal S1 S4
        wait for delivered AppendEntries S1 S4
        expect S4 log 2:"set x 3" and S1 leader
        heal S4 S1
        wait until S1 follower"#;
    let blocked_write_survives = r#"elect S1
        wait 50ms
        partition S1 S2
        propose S1 "set x 2"
        wait 30ms
        expect write blocked
        heal-all
        wait until all key x 2"#;
    for text in [&power_cut, later_term_wins, older_term_is_refused, blocked_write_survives] {
        run(&Script::parse(text).unwrap()).unwrap_or_else(|failure| panic!("{failure}\n{text}"));
    }
}
