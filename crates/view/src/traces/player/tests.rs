use super::*;
use crate::common::views::RoleView;
use crate::stage::motion::{MessageLabel, Motion, MovingMessage};
use crate::traces::TestTimeline;
use raftglass_trace::{Trace, quoted};

const EPOCH: u64 = 1_600_000_000_000_000;
const VOTE: &str =
    r#""rpc":"RequestVote","args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0}"#;
const GRANTED: &str = r#""reply":{"term":1,"voteGranted":true}"#;

fn line(time: u64, fields: &str) -> String {
    format!("{{\"t\":{},{fields}}}\n", EPOCH + time)
}

/// Returns a step whose event has the fields `given`, and whose answer has the fields `effects`.
fn step(time: u64, server: u8, given: &str, effects: &str) -> String {
    let given = quoted(&format!("{{\"event\":{given}}}"));
    line(time, &format!(r#""event":"step","at":{server},"given":{given},"answer":"{{}}"{effects}"#))
}

/// Returns a failed test of the lab on three servers, whose timers are set to 300, 400 and 600 ms.
fn lab_trace(events: &[String], steps: &[String]) -> String {
    let starts = [1, 2, 3].map(|server| line(server, &format!(r#""event":"start","at":{server}"#)));
    let timers = [(1, 300), (2, 400), (3, 600)];
    let first_steps =
        timers.map(|(server, ms)| step(4, server, r#""start""#, &format!(",\"timer\":{ms}000")));
    let end = [line(350_000, r#""event":"end","failed":true"#)];
    [&starts[..], events, &end, &first_steps, steps].concat().concat()
}

/// S1 wins with the vote of S2. Its request to S3 is lost.
fn election(request: &str, reply: &str) -> String {
    let events = [
        line(
            300_001,
            &format!(r#""n":2,"sent":{},"from":1,"to":"3","lost":"request",{request}"#, EPOCH + 300_001),
        ),
        line(300_040, &format!(r#""n":1,"way":40,"us":2,"from":1,"at":2,{request},{reply}"#)),
    ];
    let steps = [
        step(300_000, 1, r#""timer""#, r#","term":1,"timer":300000"#),
        step(300_040, 2, r#""request","from":1,"rpc":"X""#, r#","term":1,"printed":"voted\n""#),
        step(300_090, 1, r#""reply","from":2,"rpc":"X""#, r#","leader":true,"timer":100000"#),
    ];
    lab_trace(&events, &steps)
}

struct Run {
    trace: Trace,
    test: usize,
    judgement: Judgement,
    playback: Playback,
}

impl Run {
    fn new(text: &str) -> Run {
        Run::of(Trace::read(text.as_bytes()).expect("a trace"), 0)
    }

    fn of(trace: Trace, test: usize) -> Run {
        let judgement = trace.tests[test].judge();
        Run { playback: Playback::new(&trace.tests[test], &judgement), trace, test, judgement }
    }

    fn test(&self) -> &Test {
        &self.trace.tests[self.test]
    }

    fn frame(&self, position: Position) -> Frame<'_> {
        Frame { playback: &self.playback, trace: &self.trace, test: self.test(), position }
    }

    /// Returns the positions of all steps after the beginning.
    fn stops(&self) -> Vec<Position> {
        let next = |position: &Position| self.playback.step(*position, true, None);
        std::iter::successors(Some(self.playback.beginning(self.test())), next).skip(1).collect()
    }

    fn caption(&self, position: Position) -> String {
        self.frame(position).caption(&self.judgement, false).text
    }

    fn roles(&self, position: Position) -> Vec<String> {
        self.playback.servers(position).iter().map(|view| format!("{} {}", view.class(), view.term)).collect()
    }

    fn arcs(&self, position: Position) -> Vec<u64> {
        self.playback.members.iter().map(|server| self.frame(position).timer(*server)).collect()
    }

    fn messages(&self, position: Position) -> Vec<(MovingMessage, MessageLabel)> {
        let mut messages = Vec::new();
        self.frame(position).visit_messages(&mut |message, label| messages.insert(0, (message, label())));
        messages
    }

    fn names(&self, position: Position) -> Vec<String> {
        self.messages(position).into_iter().map(|(_, label)| label.name).collect()
    }
}

#[test]
fn each_step_of_an_election_shows_its_roles_and_messages() {
    let run = Run::new(&election(VOTE, GRANTED));
    let &[timeout, vote, win] = &run.stops()[..] else { panic!("{:?}", run.stops()) };
    assert_eq!(run.caption(timeout), "S1's timer fires. S1 starts an election in term 1.");
    assert_eq!(run.roles(timeout), ["candidate 1", "follower 0", "follower 0"]);
    assert_eq!(run.names(timeout), ["RequestVote from S1 to S2", "RequestVote from S1 to S3: lost"]);
    assert_eq!(run.caption(vote), "S1 asks S2 for its vote in term 1: granted. S2 moves to term 1.");
    assert_eq!(run.names(vote)[1..], ["Reply to RequestVote from S2 to S1"]);
    assert_eq!(run.playback.servers(vote)[1].vote, Some(run.playback.members[0]));
    let votes = |position| match run.playback.servers(position)[0].standing {
        RoleView::Candidate { votes } => votes.len(),
        _ => 0,
    };
    assert_eq!((votes(vote), votes(win - 1)), (1, 2), "a vote counts when it has arrived");
    // No message shows that S1 leads.
    assert_eq!(run.roles(win), ["leader 1", "follower 1", "follower 0"]);
    let activity = run.frame(win).activity(run.playback.members[1]).expect("an event");
    assert_eq!(activity.step.map(|step| &*step.printed), Some("voted\n"));
    assert_eq!(
        run.playback.prints.iter().map(|step| run.playback.step_position(*step)).collect::<Vec<_>>(),
        [vote]
    );
    let timeline =
        TestTimeline::with_roles(run.test(), &run.judgement, Vec::new(), run.playback.reported_roles());
    let (svg, _) = timeline.draw(1_000);
    assert!(svg.contains("term-1\"><rect class=\"dg-leads") && svg.contains("lane-prints"), "{svg}");
}

#[test]
fn messages_and_timers_both_take_long_enough_to_watch() {
    let run = Run::new(&election(VOTE, GRANTED));
    let &[timeout, vote, _] = &run.stops()[..] else { panic!() };
    assert!((1_000_000..3_000_000).contains(&timeout), "{timeout}");
    assert!((500_000..1_000_000).contains(&(vote - timeout)));
    let halfway = timeout.midpoint(vote);
    assert!((run.messages(halfway)[0].0.progress - 0.5).abs() < 0.01);
    assert_eq!([halfway, vote].map(|position| run.playback.time(position) / 1_000), [300, 300]);
    assert_eq!(run.arcs(run.playback.position_at(150_003)), [250, 416, 750]);
    let times: Vec<u64> = (0..run.playback.end()).step_by(997).map(|at| run.playback.time(at)).collect();
    assert!(times.is_sorted());
}

#[test]
fn program_that_sends_nothing_shows_its_timers() {
    let fires = |time, server| step(time, server, r#""timer""#, r#","timer":null"#);
    let run = Run::new(&lab_trace(&[], &[fires(300_004, 1), fires(400_004, 2)]));
    let beginning = run.playback.beginning(run.test());
    assert_eq!(run.roles(beginning), ["follower 0"; 3]);
    assert_eq!(run.arcs(beginning), [500, 666, 1_000]);
    // The test has failed, and its last step is after its `end` line.
    let opening = run.playback.opening(run.test());
    assert_eq!(run.caption(opening), "S2's timer fires.");
    assert_eq!(run.arcs(opening), [0, 0, 333]);
}

#[test]
fn unknown_rpcs_fly_and_leave_the_role_open() {
    let run = Run::new(&election(r#""rpc":"Hello","args":{"a":"b"}"#, r#""reply":{"c":"d"}"#));
    let &[timeout, vote, win] = &run.stops()[..] else { panic!("{:?}", run.stops()) };
    assert_eq!(run.roles(timeout)[0], "untold 1");
    assert_eq!(run.names(timeout), ["Hello from S1 to S2", "Hello from S1 to S3: lost"]);
    assert_eq!(run.messages(vote)[1].1.icon.class, "glyph unknown answers");
    assert_eq!(run.roles(win)[0], "leader 1");
}

#[test]
fn answers_are_not_used_after_the_steps_end() {
    let text = election(VOTE, GRANTED) + &line(320_000, r#""event":"steps-end""#);
    let run = Run::new(&text);
    assert_eq!(run.arcs(run.playback.end()), [0; 3]);
    assert!(!run.frame(run.playback.end()).has_steps());
    assert_ne!(run.roles(run.playback.end())[0], "leader 1");
}

#[test]
fn trace_without_steps_opens_before_its_wrong_vote_and_has_no_timers_or_speeds() {
    let second = VOTE.replace("\"candidateId\":1", "\"candidateId\":3");
    let votes = [(1_000, VOTE), (9_000, &second)];
    let run = Run::new(
        &votes.map(|(time, vote)| line(time, &format!(r#""us":5,"at":2,{vote},{GRANTED}"#))).concat(),
    );
    let opening = run.playback.opening(run.test());
    assert_eq!(
        run.caption(opening),
        "The next step is the first wrong one. S3 asks S2 for its vote in term 1: granted."
    );
    assert_eq!(run.playback.next_event(run.test(), opening), run.judgement.first);
    assert_eq!(run.arcs(opening), [0; 3]);
    let [(request, label)] = &run.messages(opening)[..] else { panic!() };
    assert_eq!((request.link, request.progress, label.icon.arrow), ((2, 1), 1.0, ""));
    let wrong = run.playback.step(opening, true, None).expect("a step");
    assert!(run.caption(wrong).starts_with("S2 votes for S3 in term 1. According to Figure 2, it must not"));
    let vote = |position| run.playback.servers(position)[1].vote.map(|vote| run.trace.name_of(vote));
    assert_eq!([opening, wrong].map(vote), [Some("S1".to_owned()), Some("S3".to_owned())]);
}

#[test]
fn terms_and_logs_before_each_call_are_those_of_the_judge() {
    let trace = Trace::read(include_bytes!("../../../../../www/traces/example.jsonl")).expect("a trace");
    for index in 0..trace.tests.len() {
        let run = Run::of(trace.clone(), index);
        let test = run.test();
        let is_handled =
            |event: &usize| test.events[*event].call().is_some_and(|call| call.handled().is_some());
        let calls: Vec<usize> = (0..test.events.len()).filter(is_handled).collect();
        for (event, states) in calls.iter().zip(test.states_before(calls.clone())) {
            let position = run.playback.before_event(*event);
            let (servers, logs) = (run.playback.servers(position), run.playback.logs(position).views);
            for ((state, server), log) in states.iter().zip(servers).zip(logs.iter()) {
                assert_eq!(
                    (state.term, &state.log),
                    (server.term, &log.log),
                    "line {}",
                    test.events[*event].line
                );
            }
        }
    }
}

/// Visits every step of a test as a player does.
fn play_through(run: &Run) {
    let timeline =
        TestTimeline::with_roles(run.test(), &run.judgement, Vec::new(), run.playback.reported_roles());
    assert!(timeline.draw(500).1 > 0);
    for position in run.stops().into_iter().chain([0, run.playback.opening(run.test()), run.playback.end()]) {
        assert!(!run.caption(position).is_empty());
        assert_eq!(run.playback.logs(position).views.len(), run.arcs(position).len());
        assert!(run.messages(position).iter().all(|(message, _)| (0.0..=1.0).contains(&message.progress)));
        assert!(run.playback.position_at(run.playback.time(position)) <= run.playback.end());
    }
}

#[test]
fn extreme_times_and_calls_without_servers_can_be_played() {
    let mut trace = Trace::read(election(VOTE, GRANTED).as_bytes()).expect("a trace");
    for event in &mut trace.tests[0].events {
        if let raftglass_trace::EventKind::Call(call) = &mut event.what {
            (event.time, call.sent) = (u64::MAX / 2, u64::MAX - 1);
        }
    }
    play_through(&Run::of(trace, 0));
    play_through(&Run::new(&line(5, r#""us":1,"at":1,"rpc":"Ping","args":{"a":1},"reply":{"b":1}"#)));
    play_through(&Run::new(&line(5, &format!(r#""us":1,"at":1,{VOTE},{GRANTED}"#))));
}
