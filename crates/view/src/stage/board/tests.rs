use super::*;
use crate::share::picture::{ScriptView, still_of_scene};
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
    let svg = still_of_scene(&world, &scene, &ScriptView::Logs(plan(&text))).svg;
    assert_eq!(svg.matches("stroke=\"#e69b00\"").count(), 2);
}

/// A setup in which only the script starts elections and sends heartbeats.
const MANUAL: &str =
    "noop=off election-timeout=60..60s heartbeat=60s latency=10..10ms disk=1..1ms\nhide ring";

/// Returns the texts of a script's last step on a stage of this size, each with its position.
fn words(text: &str, width: i32, height: i32) -> Vec<(String, (i32, i32))> {
    let (world, scene) = last_step(text);
    let (layout, board) = (Layout::new(plan(text), width, height), Board::new(&world, &scene));
    let servers: Vec<ServerView> = views::on_the_ring(&world).collect();
    let logs: Vec<LogView> = world.servers().map(|server| LogView::new(server, &world, None)).collect();
    let extent = layout.extent(board.used_columns(&logs));
    let table =
        Table { layout: &layout, window: extent.window(extent.end()), servers: &servers, logs: &logs };
    let placed = |shape| match shape {
        Shape::Words { words, at, .. } => Some((words, at)),
        _ => None,
    };
    board.labels(table).into_iter().filter_map(placed).collect()
}

fn texts(text: &str, width: i32, height: i32) -> Vec<String> {
    words(text, width, height).into_iter().map(|(words, _)| words).collect()
}

#[test]
fn with_two_leaders_the_labelled_reply_names_its_receiver_and_is_on_top() {
    let text = format!(
        "raftglass servers=3 {MANUAL}\nelect S1\nwait 30ms\npartition S1 | S2 S3\nelect S3\nwait 30ms\nheal-all
timeout S3\ntimeout S1\nwait 15ms\nshow message AppendEntriesReply S2 any\n> Two replies."
    );
    assert_eq!(labels(&text), ["S2: no: my term is 2 · to S1 · +1 more"]);
    let (world, scene) = last_step(&text);
    let marked = world.in_flight().filter(|flight| scene.messages.contains(&flight.id));
    assert_eq!(marked.map(|flight| flight.message.to.number()).collect::<Vec<_>>(), [1]);
}

#[test]
fn a_still_draws_the_labelled_message_last() {
    let text = format!(
        "raftglass servers=2 {MANUAL}\nelect S1\nwait 30ms\npropose S1 \"a\"\nwait 2ms\ntimeout S1
show message AppendEntries S1 S2\n> Two requests."
    );
    let (world, mut scene) = last_step(&text);
    scene.messages = world.in_flight().map(|flight| flight.id).take(1).collect();
    let svg = still_of_scene(&world, &scene, &ScriptView::Logs(plan(&text))).svg;
    let faded = svg.find("<g opacity=\"0.35\">").expect("faded messages");
    let others_end = faded + svg[faded..].find("</g></g></g>").expect("their end");
    assert!(svg[others_end..].contains(">a</text>"), "{svg}");
}

#[test]
fn a_refused_vote_has_the_reason_that_the_voter_recorded() {
    let start = format!(
        "raftglass servers=5 {MANUAL}
disk S2 holds term 1 vote S5\ndisk S3 holds log 1\ndisk S4 holds term 7\n"
    );
    let show = "show message RequestVoteReply any S1\n> Why?";
    let expected =
        ["S2: no: voted S5", "S3: no: my log is newer", "S4: no: my term is 7", "S5: ok: vote for S1"];
    assert_eq!(labels(&format!("{start}timeout S1\nwait 15ms\n{show}")), expected);

    // The reason stays that of the decision, although the voter has since voted for another candidate.
    let later = "timeout S1\nwait 15ms\nhold RequestVoteReply S3 S1\ndisconnect S4\ntimeout S3\nwait 50ms\n";
    assert!(labels(&format!("{start}{later}{show}"))[0].starts_with("S3: no: my log is newer"));

    let forgotten = format!("{later}{}", "propose S3 \"a\"\nwait 30ms\n".repeat(40));
    assert_eq!(labels(&format!("{start}{forgotten}{show}")), ["S3: no · to S1"]);
}

#[test]
fn a_refusal_has_no_hint_that_the_leader_ignores() {
    let text = BACKUP.replace("noop=off", "noop=off backtracking=one-by-one");
    let refusals = labels(&format!("{text}\nshow message AppendEntriesReply any S1\n> Why?"));
    assert_eq!(refusals, ["S2", "S3", "S4"].map(|row| format!("{row}: no: mismatch at index 3")));
}

#[test]
fn a_request_names_its_terms_and_a_heartbeat_its_commit_index() {
    let show = "show message AppendEntries S1 S2\n> Look.";
    let two_terms =
        format!("raftglass servers=2 {MANUAL}\ndisk S1 holds log 5 6\nelect S1\nwait 25ms\n{show}");
    assert_eq!(labels(&two_terms), ["S2: 2 entries, terms 5–6 at the log's start"]);
    let heartbeat =
        format!("raftglass servers=2 {MANUAL}\nelect S1\npropose S1 \"a\"\nwait 90ms\ntimeout S1\n{show}");
    assert_eq!(labels(&heartbeat), ["S2: heartbeat after index 1 (term 1) · commit 1"]);
}

#[test]
fn a_cut_that_changes_a_count_is_named() {
    let expected = [
        "S1: could get 3 votes, majority",
        "S2: could get 2 votes, majority · no link to S3",
        "S3: could get 2 votes, majority · no link to S2",
    ];
    assert_eq!(labels("raftglass servers=3\nhide ring\ncut S2 S3\nshow electable\n> Why?"), expected);
}

#[test]
fn each_band_of_a_partition_names_its_side() {
    let expected = ["S1: 2 of 5 · no majority", "S5: with S1 · no majority", "S2: 3 of 5 · majority"];
    assert_eq!(labels("hide ring\npartition S1 S5 | S2 S3 S4\n> Apart."), expected);
}

#[test]
fn disconnected_replaces_no_role_or_vote() {
    let start = format!("raftglass servers=3 {MANUAL}\nelect S1\nwait 30ms\ndisconnect S1\ndisconnect S2");
    let heads = |show: &str| {
        let mut heads = texts(&format!("{start}\nshow {show}\n> Alone."), 1280, 568);
        heads.retain(|words| words != "term 1");
        heads
    };
    assert_eq!(heads("votes"), ["leader", "voted S1", "voted S1"]);
    assert_eq!(heads("S1"), ["leader", "disconnected"], "nobody has disconnected S3");
}

#[test]
fn on_a_phone_a_label_follows_the_head_or_wraps() {
    let sides = format!("raftglass {MANUAL}\nelect S1\npartition S1 S2 | S3 S4 S5\n> Apart.");
    let requests = format!("{BACKUP}\nwait 10ms\nshow message AppendEntries S1 any\n> Again.");
    let cases =
        [(sides, ["leader · term 1", "no majority"]), (requests, ["term 7", "after index 1 (term 4)"])];
    for (text, expected) in cases {
        for width in [390, 320] {
            let all = words(&text, width, 400);
            assert!(expected.iter().all(|part| all.iter().any(|(words, _)| words.contains(part))), "{all:?}");
            assert!(
                all.iter()
                    .all(|(words, (x, _))| f64::from(*x) + 12.0 * label::width(words) <= f64::from(width)),
                "{all:?}"
            );
        }
    }
}

#[test]
fn a_log_that_ends_out_of_view_names_its_last_entry() {
    let text = format!(
        "raftglass servers=3\nhide ring\ndisk S1 holds log{}\ndisk S2 holds log 1 2\n> Long.",
        " 1".repeat(60)
    );
    let all = texts(&text, 800, 400);
    assert!(
        all.contains(&"← last index 2 (term 2)".to_owned()) && all.contains(&"empty".to_owned()),
        "{all:?}"
    );
}

#[test]
fn columns_get_narrower_before_any_is_cropped() {
    let plan =
        plan(&format!("{FIGURE_7}\ntimeout S2\nwait 15ms\nshow message RequestVoteReply any S2\n> Replies."));
    assert_eq!(Layout::new(plan, 800, 330).columns, 12);
}

#[test]
fn a_readers_entries_get_the_free_width() {
    let start = "hide ring\nelect S1\nwait 50ms\n> Try it.";
    let mut continued = plan(start);
    let more = format!("{start}\n{}", "propose S1 \"set x 1\"\n".repeat(4));
    continued.make_room_for_experiment(&run(&parse(&more)).expect("a run"));
    for plan in [plan(&format!("{start}\nbutton write")), continued] {
        for (width, height) in [(1280, 500), (800, 400), (390, 400)] {
            let layout = Layout::new(plan, width, height);
            assert!(layout.columns >= 5 && layout.width() <= width, "{layout:?}");
            assert!(width - layout.width() < 48 + layout.column, "{layout:?}");
        }
    }
}

#[test]
fn a_reason_does_not_fade_the_rows_that_the_text_names() {
    let script =
        parse(&format!("raftglass {MANUAL}\ndisk S2 holds log 1\ntimeout S1\nwait 15ms\nshow reason\n> x"));
    let world = run(&script).expect("a run");
    let veils = |text: &str| {
        let scene = Scene::at(&script.lines, script.lines.len() - 1, text, &world);
        still_of_scene(&world, &scene, &ScriptView::of(&script.lines))
            .svg
            .matches("fill-opacity=\"0.6\"")
            .count()
    };
    assert_eq!([veils("Look."), veils("S1, S2, S3, S4 and S5.")], [3, 0]);
}
