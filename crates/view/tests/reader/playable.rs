//! Playable figures: the checks of the random reader, and rehearsed visits.

use super::cases::{Case, PLAYABLE_FIGURES, Route, SAVED_FIGURE, load, scripts_in};
use super::checks::{Verdict, check};
use super::tab::Tab;
use raftglass_script::script::{Challenge, Concept, Line, Script};
use raftglass_sim::Micros;
use raftglass_view::learn::host_events::HostEvent;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::playable::{PlayableView, pace};
use raftglass_view::share::picture::printout;
use raftglass_view::share::storyboard::{Form, storyboard};

const FRAME_MS: f64 = 20.0;

/// The buttons of `majority.raft`.
const WRITE: usize = 0;
const CRASH: usize = 1;
const RESTART: usize = 2;

pub fn press(tab: &mut Tab, number: usize) -> Verdict {
    let buttons = view(tab).buttons.clone();
    let index = number % buttons.len();
    let was_past = tab.session.is_past();
    let before = tab.world().record().actions().len();
    tab.send(TaskMsg::Press(index));
    let has_acted = tab.world().record().actions().len() > before;
    match &buttons[index].refusal {
        _ if was_past => Ok(()),
        None => check(has_acted && tab.playing, "an enabled button does nothing"),
        Some(reason) => check(!has_acted && sentence(tab) == reason, "a disabled button does not say why"),
    }
}

pub fn check_figure(tab: &Tab) -> Verdict {
    let Some(figure) = Challenge::with_optional_goals(&tab.script).filter(Challenge::is_playable) else {
        return Ok(());
    };
    let view = tab.learning.playable().ok_or("a figure loses its buttons")?;
    check(!view.sentence.sentence.is_empty(), "a figure has no sentence")?;
    check(view.shown.is_none() || tab.learning.result().is_none(), "the solution earns a result")?;
    let reason = tab.learning.scene().and_then(|scene| scene.reason.as_ref());
    let tally = reason.map(|reason| reason.words(tab.world().members()).title);
    let refusals: Vec<_> = view.buttons.iter().map(|button| &button.refusal).collect();
    let texts = format!("{:?} {:?} {tally:?} {refusals:?}", view.sentence, view.description).to_lowercase();
    let words = [
        (Concept::Terms, "term"),
        (Concept::Votes, "vote"),
        (Concept::Timers, "timer"),
        (Concept::Logs, "log"),
        (Concept::Logs, "entry"),
        (Concept::Headings, "disk"),
        (Concept::Headings, "memory"),
        (Concept::Citations, "§"),
    ];
    let is_leaked =
        |(concept, word): &(Concept, &str)| figure.hidden.contains(concept) && texts.contains(word);
    check(!words.iter().any(is_leaked), "a text names a hidden concept")
}

fn open_with(name: &str, query: &'static str, seed: u64) -> Tab {
    let case = Case { file: format!("{PLAYABLE_FIGURES}/{name}.raft"), route: Route::Linked, query };
    let mut script = load(&case.file);
    for line in &mut script.lines {
        if let Line::Setup(header) = line {
            header.setup.seed = seed;
        }
    }
    Tab::new(&case, script)
}

fn open(name: &str) -> Tab {
    let case = Case { file: format!("{PLAYABLE_FIGURES}/{name}.raft"), route: Route::Linked, query: "embed" };
    Tab::new(&case, load(&case.file))
}

pub fn view(tab: &Tab) -> &PlayableView {
    tab.learning.playable().unwrap()
}

fn sentence(tab: &Tab) -> &str {
    &view(tab).sentence.sentence
}

/// Presses a button, and returns the sentences of the following second of virtual time.
pub fn story(tab: &mut Tab, button: usize) -> Vec<String> {
    tab.send(TaskMsg::Press(button));
    let mut sentences = Vec::new();
    for _ in 0..50 {
        sentences.push(sentence(tab).to_owned());
        tab.frame();
    }
    sentences.dedup();
    sentences
}

/// Plays 20 seconds at the figure's pace, and returns each sentence with the milliseconds for which it is shown.
pub fn watch(tab: &mut Tab, mut check: impl FnMut(&Tab)) -> Vec<(String, u32)> {
    const STEP_MS: u32 = 50;
    let mut sentences: Vec<(String, u32)> = Vec::new();
    for _ in 0..20_000 / STEP_MS {
        check(tab);
        let sentence = &view(tab).sentence.sentence;
        match sentences.last_mut() {
            Some((last, shown_ms)) if last == sentence => *shown_ms += STEP_MS,
            _ => sentences.push((sentence.clone(), STEP_MS)),
        }
        let speed = pace::speed(tab.world(), STEP_MS.into());
        tab.session.ignore_past_violations();
        tab.navigate(|travel, session| travel.advance(session, STEP_MS.into(), speed));
    }
    sentences
}

/// Presses a button, and returns the seconds of playback until the sentence has `words`.
fn seconds_until(tab: &mut Tab, button: usize, words: &str) -> f64 {
    tab.send(TaskMsg::Press(button));
    let mut elapsed_ms = 0.0;
    while !sentence(tab).contains(words) {
        let speed = pace::speed(tab.world(), FRAME_MS);
        let is_flying = tab.world().in_flight().next().is_some();
        assert!(!is_flying || speed <= 34_000, "a message of 10 ms flies for less than 0.3 s");
        tab.navigate(|travel, session| travel.advance(session, FRAME_MS, speed));
        elapsed_ms += FRAME_MS;
        assert!(elapsed_ms < 60_000.0, "{}", sentence(tab));
    }
    elapsed_ms / 1_000.0
}

#[test]
fn a_press_has_one_outcome_and_a_blocked_write_is_rescued_much_later() {
    let tab = &mut open("majority");
    assert_eq!(view(tab).buttons[WRITE].label, "Write x = 2");
    assert_eq!(story(tab, RESTART), ["All servers are running."]);
    assert_eq!(
        story(tab, WRITE),
        ["S1 sends x=2 to the others.", "A majority has confirmed x=2, so it is committed."]
    );
    assert_eq!(story(tab, CRASH), ["S5 crashed, but 4 of 5 servers are still a majority."]);
    story(tab, CRASH);
    story(tab, WRITE);
    assert_eq!(story(tab, CRASH), ["With 2 of 5 servers, there is no majority."]);
    assert_eq!(story(tab, WRITE), ["S1 cannot commit x=4: it reaches only 2 of 5 servers."]);
    // An hour of playback.
    tab.navigate(|travel, session| travel.pass(session, Micros::from_millis(100_000)));
    assert_eq!(tab.world().servers().map(|server| server.log().last_index().0).max(), Some(4));
    assert_eq!(view(tab).reached, 2);
    assert_eq!(story(tab, RESTART), ["S3 restarted.", "A majority has confirmed x=4, so it is committed."]);

    // Finishing heals nothing.
    assert!(matches!(&tab.events[..], [HostEvent::Result(result)] if result.marks.points == 3));
    assert_eq!(tab.world().servers().filter(|server| server.raft().is_none()).count(), 2);
    assert!(tab.playing);
}

#[test]
fn the_other_figures_tell_their_outcomes() {
    for (name, presses, expected) in [
        ("one-server", &[0][..], "The client has its answer: 2."),
        ("one-server", &[1, 0], "The client waits for an answer."),
        ("election", &[0], "wins the election, and leads term"),
        ("word", &[0, 1], "S1 restarted, and caught up"),
        ("who-may-win", &[0], "S2 refuses to vote for S3"),
        ("partition", &[0], "S1 still leads, but cannot commit."),
        ("lying-disk", &[2, 0, 1], "A client was told that x is 2, and that write is gone."),
    ] {
        let tab = &mut open(name);
        let stories: Vec<_> = presses.iter().map(|button| story(tab, *button)).collect();
        let last = stories.last().unwrap();
        assert!(last.len() <= 2 && last.iter().any(|told| told.contains(expected)), "{name}: {stories:?}");
    }
}

#[test]
fn a_split_vote_is_told_until_the_next_election_begins() {
    assert_eq!(
        story(&mut open("election"), 1),
        [
            "The vote is split: no candidate gets a majority, so they must try again.",
            "No candidate has won in time, so the election starts again.",
            "S3 wins the election, and leads term 3.",
        ]
    );
}

#[test]
fn a_healing_tells_the_step_down_and_keeps_the_waiting_client() {
    for (presses, ending, answer) in [
        (&[0, 1, 2][..], "x=2 was never committed, and is now discarded.", "overwritten"),
        (&[0, 1], "S2 leads. Its next write will repair S1 and S5.", "waiting for S1"),
    ] {
        let tab = &mut open("partition");
        for button in presses {
            story(tab, *button);
        }
        let step_down = "S1 steps down: it led term 1, and S2's message shows that term 2 has begun.";
        let mut expected = vec!["The network is healed.", step_down, ending];
        if answer == "overwritten" {
            expected.insert(2, "S1 replaces its entry 2, from term 1, with the leader's from term 2.");
        }
        tab.send(TaskMsg::Press(0));
        assert_eq!(Vec::from_iter(watch(tab, |_| {}).into_iter().map(|(sentence, _)| sentence)), expected);
        let description = &view(tab).description;
        assert!(
            description.iter().any(|line| line.contains("set x 2") && line.contains(answer)),
            "{description:?}"
        );
        assert_eq!(
            tab.learning.scene().unwrap().reason.is_some(),
            answer == "overwritten",
            "the marks of the repair"
        );
    }
}

#[test]
fn a_figure_tells_the_point_of_a_press() {
    let isolated = "disconnect S1\npropose S1 \"set x 2\"\nelect S2\npropose S2 \"set x 3\"\nwait 99ms";
    for (settings, start, press, point) in [
        ("", "disconnect S3\nwait 1s", "connect S3", "S1 steps down"),
        ("", "disconnect S3\nwait 1s\nhide terms", "connect S3", "S1 learns of a later election"),
        ("", &format!("{isolated}\nreload S1\nwait 1ms"), "connect S1", "S1 replaces its entry 3"),
        (
            "local-reads=on",
            isolated,
            "read S1 \"x\"",
            "read 1, but another client had already been told that x is 3",
        ),
        (
            "duplicate-table=off",
            "ask c1 \"incr x\"\nwait until S2 last 3",
            "crash",
            "applies x+1 a second time",
        ),
        ("noop=off", "propose S1 \"set x 2\"\nwait until all last 2", "crash", "inherited x=2"),
        ("", "", "cut followers leader", "S1 gets too few replies"),
        (
            "",
            "",
            "disconnect S2 and disconnect S3",
            "S2 and S3 are cut off from the others. No majority is connected.",
        ),
    ] {
        let script = format!(
            "raftglass servers=3 {settings}\nelect S1\npropose S1 \"set x 1\"\nwait 99ms\n{start}\nbutton \"A\" {press}"
        );
        let case = Case { file: String::new(), route: Route::Inline, query: "embed" };
        let told = story(&mut Tab::new(&case, Script::parse(&script).unwrap()), 0);
        assert!(told.iter().any(|sentence| sentence.contains(point)), "{point}: {told:?}");
    }
}

#[test]
fn a_screen_reader_gets_the_logs_and_votes() {
    let tab = &mut open("partition");
    story(tab, 0);
    story(tab, 1);
    let lines = &view(tab).description;
    assert!(lines[2].starts_with("S3") && lines[2].ends_with("voted for S2"), "{lines:?}");
    assert_eq!(lines[5], "Log of S1: set x 1 at index 1, term 1, committed; set x 2 at index 2, term 1");
}

#[test]
fn a_setting_is_told_even_during_a_split_vote_but_not_without_a_majority() {
    let script = "elect S1\nwait 50ms\nbutton \"Tie\" timeout followers\n\
        button \"Equal\" dial election-timeout 200..200ms and dial disk 1..1ms\nbutton \"Three\" crash S1 and crash S2 and crash S3";
    let case = Case { file: String::new(), route: Route::Inline, query: "embed" };
    let tab = &mut Tab::new(&case, Script::parse(script).unwrap());
    for (button, words) in [(0, "split"), (1, "Election timeout"), (2, "no majority"), (1, "no majority")] {
        tab.send(TaskMsg::Press(button));
        assert!(sentence(tab).contains(words), "{}", sentence(tab));
        assert_eq!(view(tab).is_down, words == "no majority");
    }
}

#[test]
fn electing_the_stale_server_after_it_has_caught_up_is_a_dead_end() {
    let tab = &mut open("who-may-win");
    story(tab, 1);
    story(tab, 0);
    assert_eq!((view(tab).reached, view(tab).is_dead_end), (0, true));
}

#[test]
fn nominating_the_stale_server_second_reaches_no_goal() {
    let tab = &mut open("who-may-win");
    tab.send(TaskMsg::Press(1));
    story(tab, 0);
    assert_eq!((view(tab).reached, view(tab).is_dead_end), (0, true));
}

#[test]
fn a_blocked_write_does_not_hide_the_second_leader() {
    let tab = &mut open("partition");
    tab.send(TaskMsg::Press(0));
    assert!(story(tab, 2).last().unwrap().contains("now leads the majority"));
}

#[test]
fn an_outdated_leaders_write_has_no_tally() {
    let tab = &mut open("partition");
    for (button, has_tally) in [(0, false), (2, true), (1, false)] {
        story(tab, button);
        assert_eq!(tab.learning.scene().unwrap().reason.is_some(), has_tally, "{button}");
    }
}

#[test]
fn a_split_vote_is_told_within_a_partition() {
    let script = "elect S1\nwait 50ms\npartition S1 S5\nbutton \"Tie\" timeout S2 and timeout S3";
    let case = Case { file: String::new(), route: Route::Inline, query: "embed" };
    let told = story(&mut Tab::new(&case, Script::parse(script).unwrap()), 0);
    assert!(told[0].contains("The vote is split"), "{told:?}");
}

#[test]
fn a_figure_answers_briskly() {
    let mut times = [const { Vec::new() }; 3];
    for seed in 1..=11 {
        let tab = &mut open_with("majority", "embed", seed);
        tab.play(seed as usize);
        times[0].push(seconds_until(tab, WRITE, "is committed"));
        for button in [CRASH, CRASH, CRASH, WRITE] {
            tab.send(TaskMsg::Press(button));
            tab.play(3);
        }
        times[1].push(seconds_until(tab, RESTART, "is committed"));
        let tab = &mut open_with("election", "embed", seed);
        tab.play(seed as usize);
        times[2].push(seconds_until(tab, 0, "wins the election"));
    }
    let [write, rescue, election] = times.map(|mut seconds| {
        seconds.sort_by(f64::total_cmp);
        seconds[seconds.len() / 2]
    });
    println!("median seconds: write {write}, rescue {rescue}, election {election}");
    assert!(write <= 3.0 && rescue <= 5.0 && election <= 6.0);
}

#[test]
fn show_me_begins_at_the_open_goal_and_returns_to_the_attempt() {
    for query in ["embed", SAVED_FIGURE, ""] {
        let tab = &mut open_with("majority", query, 1);
        story(tab, WRITE);
        let attempt = tab.world().digest();
        tab.send(TaskMsg::Solution);
        let mut acting = Vec::new();
        while tab.learning.running_player().is_some() {
            acting.push(view(tab).buttons.iter().position(|button| button.is_acting));
            // By then, the label has the next value.
            assert!(!(view(tab).buttons[WRITE].is_acting && sentence(tab).contains("sends")));
            tab.frame();
        }
        acting.dedup();
        assert_eq!(
            acting.into_iter().flatten().collect::<Vec<_>>(),
            [CRASH, CRASH, WRITE, CRASH, WRITE, RESTART]
        );
        assert_eq!((view(tab).reached, view(tab).shown, tab.playing), (1, Some(3), true));
        tab.send(TaskMsg::OpenPreviousRun);
        assert_eq!((view(tab).reached, view(tab).shown, tab.world().digest()), (1, None, attempt), "{query}");
        assert!(tab.events.is_empty());
    }
}

#[test]
fn under_reduced_motion_a_figure_waits_for_the_first_press() {
    let tab = &mut open("majority");
    assert!(tab.playing);
    tab.browser.reduces_motion = true;
    tab.reload();
    assert!(!tab.playing);
    tab.send(TaskMsg::Press(WRITE));
    assert!(tab.playing);
}

#[test]
fn no_goal_is_reached_by_waiting() {
    for file in scripts_in(PLAYABLE_FIGURES) {
        let script = load(&file);
        let Some(challenge) = Challenge::of(&script) else { continue };
        let mut world = script.world().unwrap();
        let mut player = raftglass_script::script::ScriptPlayer::new(&script);
        let start = challenge.start().lines.len();
        for reached in 0..challenge.goals.len() {
            while player.line() < start || player.goals_reached() < reached {
                assert!(player.run(1, &mut world), "{file}");
            }
            let mut idle = world.clone();
            idle.advance_to(idle.now().plus(Micros::from_millis(70_000)));
            assert_eq!(challenge.judge(idle.record(), idle.events()).unwrap().reached, reached, "{file}");
        }
        player.run(u64::MAX, &mut world);
        assert_eq!(player.goals_reached(), challenge.goals.len(), "{file}");
    }
}

#[test]
fn storyboards_and_printouts_leave_out_what_is_hidden() {
    let source = load(&format!("{PLAYABLE_FIGURES}/majority.raft")).to_string();
    let pictures = |source: &str| {
        let board = storyboard(&Script::parse(source).unwrap(), "Title", Form::WithKey, 100_000).unwrap();
        [
            board.unstyled_document(),
            printout("script-url=a.raft", Some(source.as_bytes())).unwrap().svg.unwrap(),
        ]
    };
    let hidden = pictures(&source);
    assert!(
        hidden[0].contains("Write x = 2 · Crash a follower · Restart one")
            && hidden[0].contains("Press “Crash a follower”")
    );
    for (hidden, whole) in hidden.iter().zip(pictures(&source.replace("hide ", "// "))) {
        for word in [">term", ">vote", "In memory", "On disk"] {
            assert!(whole.contains(word) && !hidden.contains(word), "{word}");
        }
    }
}
