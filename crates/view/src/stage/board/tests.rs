use super::*;
use crate::share::picture::still_of_scene;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_script::script::{Script, run};
use raftglass_sim::facts;

const FIGURE_7: &str = "raftglass servers=7\nhide ring
disk S1 holds term 7 log 1 1 1 4 4 5 5 6 6 6
disk S2 holds term 7 log 1 1 1 4 4 5 5 6 6
disk S3 holds term 7 log 1 1 1 4
disk S4 holds term 7 log 1 1 1 4 4 5 5 6 6 6 6
disk S5 holds term 7 log 1 1 1 4 4 5 5 6 6 6 7 7
disk S6 holds term 7 log 1 1 1 4 4 4 4
disk S7 holds term 7 log 1 1 1 2 2 2 3 3 3 3 3
crash S1";

const BACKUP: &str = "raftglass servers=4 noop=off latency=10..10ms\nhide ring
disk S1 holds term 6 log 4 6 6
disk S2 holds term 6 log 4 5 5
disk S3 holds term 6 log 4 4 4
disk S4 holds term 6 log 4
elect S1\nwait 15ms";

fn parse(text: &str) -> Script {
    Script::parse(text).expect("a script")
}

fn plan(text: &str) -> Plan {
    Plan::of(&parse(text).lines).expect("a script without the ring")
}

/// Returns the cluster and the picture at a script's last line.
fn last_step(text: &str) -> (World, Scene) {
    let script = parse(text);
    let world = run(&script).expect("a run");
    let scene = Scene::at(&script.lines, script.lines.len() - 1, "", &world);
    (world, scene)
}

fn labels(text: &str) -> Vec<String> {
    let (world, scene) = last_step(text);
    Board::new(&world, &scene).description()
}

#[test]
fn the_margin_counts_the_possible_votes_of_figure_7() {
    let labels = labels(&format!("{FIGURE_7}\nshow electable\n> Three can win."));
    let expected = [
        "S2: could get 4 votes, majority",
        "S3: could get 2 votes, no majority",
        "S4: could get 5 votes, majority",
        "S5: could get 6 votes, majority",
        "S6: could get 3 votes, no majority",
        "S7: could get 1 vote, no majority",
    ];
    assert_eq!(labels, expected);
}

#[test]
fn an_open_question_hides_the_votes_and_the_sides() {
    let start = format!("{FIGURE_7}\npartition S1 S2 S3 | S4 S5 S6 S7");
    assert_eq!(labels(&format!("{start}\n> Apart.")).len(), 2);
    assert_eq!(labels(&format!("{start}\nshow electable\n> Look.\n? Who wins?")), [""; 0]);
}

#[test]
fn the_margin_has_the_operands_of_the_shown_messages() {
    let refusals =
        ["S2: no: term 5 from index 2", "S3: no: term 4 from index 1", "S4: no: log ends at index 1"];
    assert_eq!(labels(&format!("{BACKUP}\nshow message AppendEntriesReply any S1\n> Why?")), refusals);
    let request = labels(&format!("{BACKUP}\nwait 10ms\nshow message AppendEntries S1 S2\n> Again."));
    assert_eq!(request, ["S2: 2 entries after index 1 (term 4)"]);
}

/// Writes a cluster with random logs and faults, in which no timer expires by itself.
fn random_cluster(seed: u64) -> String {
    let mut state = seed;
    let mut below = |limit: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % limit
    };
    let servers = 2 + below(8);
    let rule = if below(4) == 0 { " up-to-date=length-only" } else { "" };
    let mut script = format!("raftglass servers={servers} election-timeout=60..60s heartbeat=60s{rule}\n");
    for server in 1..=servers {
        let mut terms: Vec<u64> = (0..below(5)).map(|_| 1 + below(3)).collect();
        terms.sort_unstable();
        let log: Vec<String> = terms.iter().map(u64::to_string).collect();
        let log = if log.is_empty() { "empty".to_owned() } else { log.join(" ") };
        script += &format!("disk S{server} holds term 3 log {log}\n");
    }
    for server in 1..=servers {
        match below(10) {
            0 => script += &format!("crash S{server}\n"),
            1 => script += &format!("disconnect S{server}\n"),
            2 => script += &format!("cut S{server} S{}\n", server % servers + 1),
            _ => {}
        }
    }
    script
}

#[test]
fn possible_votes_are_those_of_a_real_election() {
    let mut outcomes = [0, 0];
    for seed in 0..100 {
        let start = random_cluster(seed);
        let before = run(&parse(&start)).expect("a run");
        for candidate in before.servers().filter(|server| server.raft().is_some()) {
            let id = candidate.id();
            let after = run(&parse(&format!("{start}timeout {id}\nwait 100ms"))).expect("an election");
            // A vote counts only if its reply can arrive.
            let is_voter = |view: &ServerView| {
                view.vote == Some(id) && (view.id == id || facts::is_link_open(&after, view.id, id))
            };
            let voters: ServerSet = views::on_the_ring(&after).filter(is_voter).map(|view| view.id).collect();
            let predicted = facts::possible_voters(&before, candidate);
            assert_eq!(predicted, voters, "{id} after\n{start}");
            let has_won = views::newest_leader(&after).is_some();
            assert_eq!(has_won, predicted.len() >= before.members().majority(), "{id} after\n{start}");
            outcomes[usize::from(has_won)] += 1;
        }
    }
    assert!(outcomes.iter().all(|count| *count > 100), "{outcomes:?}");
}

#[test]
fn the_plan_has_room_for_later_steps() {
    assert_eq!(Plan::of(&parse("elect S1").lines), None);
    let plan = plan(
        "raftglass noop=off\nhide ring\n> Empty.\nelect S1\npropose S1 \"ab\"\nwait 200ms\nshow next-index\n> One.",
    );
    assert_eq!((plan.columns, plan.letters, plan.has_gutter, plan.has_lane), (2, Some(2), true, true));
}

#[test]
fn figure_7_fills_a_slide() {
    let layout = Layout::new(plan(&format!("{FIGURE_7}\nshow electable\n> Three can win.")), 1280, 568);
    assert_eq!((layout.columns, layout.cell_height, layout.label), (12, 63, 18));
}

#[test]
fn nine_long_logs_are_cropped_and_stay_legible() {
    let plan =
        plan(&format!("raftglass servers=9\nhide ring\ndisk S1 holds log{}\nelect S1", " 1".repeat(60)));
    for (width, height) in [(1280, 568), (800, 390), (390, 420)] {
        let layout = Layout::new(plan, width, height);
        assert!(
            layout.left + layout.width() <= width && layout.upper_edge() + layout.height() <= height,
            "{layout:?}"
        );
        assert!((10..60).contains(&layout.columns) && layout.entry_font >= 15, "{layout:?}");
    }
}

#[test]
fn a_message_stays_on_its_followers_branch() {
    let layout = Layout::new(plan(BACKUP), 1280, 568);
    let ring = layout.ring(1280.0, 568.0);
    let at = |link, is_reply, share| ring.message(link, is_reply, share).expect("a position").0;
    let row = f64::from(layout.middle_of(ServerId::new(3).expect("a server")));
    assert_eq!([at((0, 2), false, 0.3).y, at((2, 0), true, 0.3).y], [row; 2]);
    assert!(at((0, 2), false, 0.0).x < at((0, 2), false, 1.0).x);
    assert_eq!(at((0, 2), false, 1.0), at((2, 0), true, 0.0));
}

#[test]
fn adjacent_highlights_share_a_frame() {
    let text = format!("{FIGURE_7}\nshow entry S1 2 entry S1 3 entry S2 2 entry S2 3 entry S4 2\n> Look.");
    let (world, scene) = last_step(&text);
    let svg = still_of_scene(&world, &scene, Some(plan(&text))).svg;
    assert_eq!(svg.matches("stroke=\"#e69b00\"").count(), 2);
}
