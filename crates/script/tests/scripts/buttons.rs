//! Tests of the lines of a playable figure: `button`, `press`, `hide`, and goals in stages.

use super::parse;
use raftglass_script::script::{
    Cause, Challenge, Expected, FigureRule, LineWarning, Script, ScriptPlayer, WhyFailed, run,
};
use raftglass_sim::ActionError;

const FIGURE: &str = r#"raftglass noop=off
elect S1
hide terms votes timers logs headings citations
button write
button "Crash" crash follower
button restart
button "Split, and write" partition S1 S2 | S3 S4 S5 and write S1 and write leader
goal "One" when write commits
goal "Two" when stopped >= 2 and write commits
goal "Three" when write blocked then write commits
"#;

/// Returns the number of goals that some presses reach, for a script and for a reader alike. A dot lets time pass.
fn reached(figure: &str, presses: &str) -> usize {
    let line = |word| if word == "." { "wait 200ms\n".to_owned() } else { format!("press {word}\n") };
    let script = parse(&(figure.to_owned() + &presses.split(' ').map(line).collect::<String>()));
    let mut world = script.world().unwrap();
    let mut player = ScriptPlayer::new(&script);
    player.run(u64::MAX, &mut world);
    let judged = Challenge::of(&script).unwrap().judge(world.record(), world.events()).unwrap();
    assert_eq!(judged.reached, player.goals_reached());
    judged.reached
}

#[test]
fn lines_round_trip_and_are_corrected() {
    assert_eq!(parse(FIGURE).to_string(), FIGURE);
    assert_eq!(
        parse("Button Write\nBUTTON “崩溃” Crash s1 AND Write\nHide Terms, votes\nPress “崩溃”").to_string(),
        "button write\nbutton \"崩溃\" crash S1 and write\nhide terms votes\npress 崩溃\n"
    );
}

#[test]
fn a_goal_is_reached_only_by_doing_what_it_says() {
    for (presses, goals) in [
        (". . .", 0),
        ("write", 0),
        ("write .", 1),
        ("Crash Crash write write .", 1),
        ("write . write . Crash Crash .", 1),
        ("write . Crash Crash write .", 2),
        ("write . Crash Crash write . write . Crash . restart .", 2),
        ("write . Crash Crash write . Crash write .", 2),
        ("write . Crash Crash write . Crash write . restart .", 3),
    ] {
        assert_eq!(reached(FIGURE, presses), goals, "{presses}");
    }
    assert_eq!(reached("button crash\ngoal \"A leader\" when leader\n", ". . . ."), 0);
}

#[test]
fn a_button_does_all_of_its_actions_or_none() {
    let script = parse("button \"Two\" crash S1 and crash leader\npress Two");
    let mut world = script.world().unwrap();
    assert!(!ScriptPlayer::new(&script).run(100, &mut world));
    assert_eq!(world.record().actions().len(), 0);
}

#[test]
fn mistakes_have_their_line() {
    let nine_buttons: String = (1..=9).map(|number| format!("button \"{number}\" crash\n")).collect();
    let long_button = format!("button \"Many\" write{}", " and write".repeat(20));
    for (text, line, rule) in [
        ("elect S1\nbutton crash follower", 2, FigureRule::Label),
        ("button \" \" crash", 1, FigureRule::Label),
        ("button \"A\" crash\nbutton \"A\" write", 2, FigureRule::UniqueLabel),
        (&nine_buttons, 9, FigureRule::Limit),
        (&long_button, 1, FigureRule::Limit),
        ("button \"A\" crash\npress B", 2, FigureRule::KnownButton),
        ("button write\nelect S1", 2, FigureRule::OnlyPresses),
        ("button write\npress write\ngoal \"A\" when leader", 3, FigureRule::SolutionLast),
        ("? Why?\nbutton write", 1, FigureRule::NoLesson),
        ("elect S1\nany-order", 2, FigureRule::HasButton),
        ("button write\npress write\nany-order", 3, FigureRule::SolutionLast),
        ("elect S1\nhide ring logs", 2, FigureRule::RingOrLogs),
        ("hide terms commands", 1, FigureRule::TermsOrCommands),
        ("disk S1 holds log 1\nhide terms", 2, FigureRule::TermsOrCommands),
        ("show electable\n> Who wins?", 1, FigureRule::HidesRing),
        ("show diagram\nshow electable", 2, FigureRule::HidesRing),
        ("show diagram\nhide ring", 2, FigureRule::DiagramOrLogs),
        ("show diagram\nbutton write", 2, FigureRule::WatchesDiagram),
        ("show diagram\ngoal A when leader", 2, FigureRule::WatchesDiagram),
    ] {
        let errors = Script::parse(text).unwrap_err();
        let found: Vec<_> = errors.iter().map(|error| (error.line, error.error.expected)).collect();
        assert_eq!(found, [(line, Expected::Figure(rule))], "{text}");
    }
    assert_eq!(Script::parse("button \"A\" crash leder").unwrap_err()[0].error.nearest(), Some("leader"));
    let message = |text| Script::parse(text).unwrap_err()[0].error.to_string();
    assert!(message("button crash\npress \"Crash it\"").starts_with("column 7: found `Crash it`"));
    assert!(message("expect candidates >= 2").contains("split-vote"));
    for action in ["crash S9", "write S9", "cut stopped S9"] {
        let failure = run(&parse(&format!("elect S1\nbutton \"Never pressed\" {action}"))).unwrap_err();
        assert!(matches!(
            (failure.line, failure.why),
            (2, WhyFailed::Action(ActionError::NoSuchServer { .. }))
        ));
    }
}

#[test]
fn a_command_without_effect_gets_its_note_with_a_role_and_in_a_button() {
    let script = "propose leader \"x=7\"\nbutton \"x=8\" write\nbutton \"A\" crash and ask c1 \"put x 9\"";
    let warnings = raftglass_script::script::warnings(script);
    assert_eq!(warnings.iter().map(|warning| warning.line).collect::<Vec<_>>(), [1, 3]);
}

#[test]
fn independent_goals_are_reached_in_any_order() {
    let figure = format!("{FIGURE}any-order\n");
    assert_eq!(parse(&figure).to_string(), figure);
    for (presses, goals) in
        [(". .", 0), ("Crash Crash write .", 2), ("Crash Crash Crash write . restart .", 3)]
    {
        assert_eq!(reached(&figure, presses), goals, "{presses}");
    }
}

#[test]
fn only_a_write_that_was_blocked_is_rescued() {
    let figure = "elect S1\nany-order\nbutton write\nbutton partition\ngoal \"Rescue\" when write blocked then write commits\n";
    let other_write = "partition write . . . write . partition .";
    assert_eq!(reached(figure, other_write), 0);
    assert_eq!(reached(figure, &format!("{other_write} partition write partition .")), 1);
    assert_eq!(reached(&figure.replace("any-order", ""), other_write), 1, "ordered goals accept any write");
}

const BUTTONS: &str = "elect S1\nbutton write\nbutton partition\n";

#[test]
fn a_missed_goal_has_its_cause() {
    let rescue = "goal A when write blocked\ngoal B when write commits\npress partition\npress write\npress partition\nwait 99ms";
    for (lines, line, cause) in [
        ("goal A when write commits", 4, Some(Cause::NoSolution)),
        ("goal A when write commits\npress write", 4, Some(Cause::SolutionEndsEarly)),
        ("goal A when all commit 1\nwait 1s", 4, Some(Cause::GoalBeforeFirstPress)),
        (rescue, 5, Some(Cause::GoalBeforePrevious)),
        ("goal A when write blocked\npress write", 4, None),
    ] {
        let failure = run(&parse(&format!("{BUTTONS}{lines}"))).unwrap_err();
        assert!(matches!(failure.why, WhyFailed::Unmet { .. }), "{lines}");
        assert_eq!((failure.line, failure.cause.map(|cause| *cause)), (line, cause), "{lines}");
    }
    run(&parse(&format!("{BUTTONS}any-order\n{rescue}"))).unwrap();
}

#[test]
fn an_item_that_the_log_view_cannot_draw_gets_a_warning() {
    let warnings = |lines: &str| parse(&format!("hide ring\n{lines}\n> Look.")).line_warnings(1_000);
    let message = "show message RequestVote S1 any";
    assert_eq!(warnings(&format!("{message} electable")), [(1, LineWarning::SharesMargin)]);
    assert_eq!(warnings(&format!("{message}\nshow electable")), [(2, LineWarning::SharesMargin)]);
    assert_eq!(warnings(&format!("{message}\n> First.\nshow electable")), []);
    assert_eq!(warnings("show values client"), [(1, LineWarning::NeedsRing)]);
    assert_eq!(parse("show values client\n> Look.").line_warnings(1_000), []);
}

#[test]
fn a_doubtful_condition_gets_a_warning() {
    let warnings = |lines: &str| parse(&format!("{BUTTONS}{lines}")).line_warnings(1_000);
    assert_eq!(warnings("goal A when leader"), [(3, LineWarning::HoldsFromStart)]);
    assert_eq!(warnings("goal A when no leader then leader\ngoal B when leader"), []);
    assert_eq!(
        warnings("goal A when leaders 2\ngoal B when leaders 1\nany-order"),
        [(4, LineWarning::HoldsFromStart)]
    );
    assert_eq!(
        warnings("button \"Add\" ask c1 \"incr x\"\ngoal A when leader and write commits"),
        [(4, LineWarning::IgnoresAsk)]
    );
}
