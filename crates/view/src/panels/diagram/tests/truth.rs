//! Compares the SVG of seeded random figures with the simulator's own state, which is sampled after each step. The
//! chart, its builder and the story's records are not used.

use super::super::{DrawingArea, Figure, Story};
use crate::learn::scene::Scene;
use raftglass_raft::{Kind, Role, ServerId};
use raftglass_script::script::{Runner, Script};
use raftglass_sim::{Generator, MessageSummary, Micros, NotificationKind, World};
use raftglass_test_support::seeds;
use roxmltree::{Document, Node};
use std::collections::BTreeMap;

/// The largest error of a coordinate, which is rounded to a tenth of a pixel.
const TOLERANCE: f64 = 0.2;

fn random_script(seed: u64) -> String {
    let mut random = Generator::new(seed, b"diagram", 0);
    let mut pick = |choices: &[&'static str]| choices[random.below(choices.len() as u64) as usize];
    let mut text = format!(
        "raftglass seed={seed} servers={} disk={} election-timeout=60..110ms heartbeat=35ms latency=8..8ms\nshow diagram\n",
        pick(&["3", "4"]),
        pick(&["0..0ms", "1..3ms"])
    );
    for _ in 0..5 {
        let action = pick(&[
            "link S1 S3 30ms",
            "crash S2\nwait 40ms\nrestart S2",
            "disconnect S1\nwait 70ms\nconnect S1",
            "freeze S3\nwait 30ms\nthaw S3",
            "timer S3 15ms",
            "timeout S1\ntimeout S3",
            "ask-any c1 \"set x 1\"",
            "wait 700ms",
            "> A text.",
        ]);
        text += &format!("{action}\n{}\n", pick(&["wait 7ms", "wait 25ms", "wait 60ms"]));
    }
    text + "> The end."
}

/// A server after one step.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Sample {
    at: Micros,
    /// The CSS class of its role.
    role: &'static str,
    term: u64,
    vote: Option<ServerId>,
    /// The start and the expiry of its election timer, unless that is frozen.
    timer: Option<(Micros, Micros)>,
}

struct Message {
    trip: MessageSummary,
    sent: Micros,
    has_receiver: bool,
    end: (&'static str, Micros),
}

#[derive(Default)]
struct Witness {
    servers: BTreeMap<ServerId, Vec<Sample>>,
    messages: BTreeMap<u64, Message>,
    notifications: u64,
}

impl Witness {
    fn observe(&mut self, world: &World) {
        for server in world.servers() {
            let raft = server.raft();
            let role = raft.map_or("dg-stands", |raft| match raft.role() {
                Role::Follower(_) => "dg-follows",
                Role::Candidate(_) => "dg-runs",
                Role::Leader(_) => "dg-leads",
            });
            let timer = server.election_timer().filter(|_| server.frozen().is_none());
            self.servers.entry(server.id()).or_default().push(Sample {
                at: world.now(),
                role,
                term: raft.map_or(0, |raft| raft.term().0),
                vote: raft.and_then(|raft| raft.voted_for()),
                timer: timer.map(|timer| (timer.since, timer.fires)),
            });
        }
        for flight in world.in_flight() {
            let trip = flight.trip();
            let has_receiver = world.server(trip.to).is_some_and(|server| server.raft().is_some());
            let message =
                Message { trip, sent: flight.sent, has_receiver, end: ("flying", Micros(u64::MAX)) };
            self.messages.entry(flight.id.0).or_insert(message);
        }
        for event in world.since(std::mem::replace(&mut self.notifications, world.notification_count())) {
            let (trip, end) = match event.what {
                NotificationKind::Delivered(trip) => (trip, "received"),
                NotificationKind::Lost { trip, .. } => (trip, "lost"),
                _ => continue,
            };
            self.messages.get_mut(&trip.id.0).expect("it was in flight").end = (end, event.at);
        }
    }
}

fn number(node: Node, name: &str) -> f64 {
    node.attribute(name).expect("an attribute").parse().expect("a number")
}

/// Returns the numbers in an attribute such as `d` or `transform`.
fn numbers(node: Node, name: &str) -> Vec<f64> {
    let parts = node
        .attribute(name)
        .expect("an attribute")
        .split(|it: char| !it.is_ascii_digit() && !".-".contains(it));
    parts.filter_map(|part| part.parse().ok()).collect()
}

fn having<'a>(root: Node<'a, 'a>, name: &'a str, value: impl ToString) -> impl Iterator<Item = Node<'a, 'a>> {
    let value = value.to_string();
    root.descendants().filter(move |node| node.attribute(name).is_some_and(|found| found.trim() == value))
}

fn words(node: Node) -> String {
    node.descendants().filter(Node::is_text).filter_map(|text| text.text()).collect()
}

fn is_near(one: f64, other: f64) -> bool {
    (one - other).abs() <= TOLERANCE
}

/// A drawn figure beside the facts.
struct Comparison<'a> {
    svg: Node<'a, 'a>,
    area: &'a DrawingArea,
    witness: &'a Witness,
    now: Micros,
}

impl Comparison<'_> {
    fn is_folded(&self, at: Micros) -> bool {
        self.area.folds.iter().any(|fold| fold.shows(at))
    }

    /// Returns the periods in which `key` of a server is constant, each with its first sample and its end.
    fn periods<T: PartialEq>(&self, server: ServerId, key: impl Fn(&Sample) -> T) -> Vec<(Sample, Micros)> {
        let runs = self.witness.servers[&server].chunk_by(|one, next| key(one) == key(next));
        let firsts: Vec<Sample> = runs.map(|run| run[0]).collect();
        firsts.iter().copied().zip(firsts.iter().skip(1).map(|next| next.at).chain([self.now])).collect()
    }

    /// The numbers on the axis anchor the coordinates that all other checks use.
    fn axis(&self) {
        for label in having(self.svg, "class", "dg-scale")
            .flat_map(|scale| scale.children())
            .filter(|it| it.has_tag_name("text"))
        {
            let at =
                self.area.window.from.plus(Micros::from_millis(words(label).parse().expect("milliseconds")));
            assert!(
                (number(label, "x") - self.area.x(at)).abs() <= 1.0 && !self.area.hides(at, at),
                "{label:?}"
            );
        }
    }

    fn lane(&self, server: ServerId) {
        let lane = having(self.svg, "data-lane", server).next().expect("a lane");
        let mut drawn = lane.children().filter_map(|group| Some((group, group.first_child()?)));
        for (sample, end) in self.periods(server, |sample| (sample.role, sample.term)) {
            let (left, right) = (self.area.visible_x(sample.at), self.area.visible_x(end));
            if right <= left {
                continue;
            }
            let (group, shape) = drawn.next().unwrap_or_else(|| panic!("{server} lacks {sample:?}"));
            assert_eq!(shape.attribute("class"), Some(sample.role), "{server}: {sample:?}");
            let (from, to) = if shape.has_tag_name("rect") {
                let colour = if sample.term == 0 { 8 } else { sample.term % 8 };
                assert_eq!(
                    group.attribute("class"),
                    Some(&*format!("dg-stretch term-{colour}")),
                    "{server}: {sample:?}"
                );
                (number(shape, "x"), number(shape, "x") + number(shape, "width"))
            } else {
                (numbers(shape, "d")[0], numbers(shape, "d")[2])
            };
            // A gap of 2 px precedes the next period.
            assert!(
                is_near(from, left) && (is_near(to, right) || is_near(to, right - 2.0)),
                "{server}: {sample:?}"
            );
        }
        assert!(drawn.next().is_none(), "{server} has a period too many");
    }

    fn timers(&self, server: ServerId) {
        let (area, mut expected) = (self.area, Vec::new());
        for (sample, end) in self.periods(server, |sample| sample.timer) {
            let (Some((since, fires)), start) = (sample.timer, sample.at.max(area.window.from)) else {
                continue;
            };
            let (start, end) = area.unfolded(start, end);
            if start < end {
                let share = end.since(since).0 as f64 / fires.since(since).0 as f64;
                expected.push([area.x(start), area.x(end), share * area.sizes.ramp]);
            }
        }
        let wedges = |class| {
            having(self.svg, "data-timer", server).flat_map(move |timer| having(timer, "class", class))
        };
        let drawn: Vec<[f64; 3]> =
            wedges("dg-wedge").map(|wedge| numbers(wedge, "d")).map(|d| [d[0], d[4], d[7] - d[5]]).collect();
        let is_same = drawn
            .as_flattened()
            .iter()
            .zip(expected.as_flattened())
            .all(|(one, other)| is_near(*one, *other));
        assert!(is_same && drawn.len() == expected.len(), "{server}: {drawn:?}, not {expected:?}");

        let running = self.witness.servers[&server].last().and_then(|sample| sample.timer);
        let due = running.filter(|(_, fires)| *fires > self.now && !area.hides(self.now, self.now));
        let ahead: Vec<f64> = wedges("dg-wedge ahead").map(|wedge| numbers(wedge, "d")[4]).collect();
        assert_eq!(ahead.len(), usize::from(due.is_some()), "{server}");
        assert!(due.is_none_or(|(_, fires)| is_near(ahead[0], area.visible_x(fires))), "{server}: {ahead:?}");
    }

    /// Returns the number of votes and refusals that are drawn.
    fn votes(&self, server: ServerId) -> usize {
        let samples = &self.witness.servers[&server];
        let is_vote = |pair: &&[Sample]| {
            let is_new =
                (pair[0].term, pair[0].vote) != (pair[1].term, pair[1].vote) && pair[0].role != "dg-stands";
            is_new && pair[1].vote.is_some_and(|vote| vote != server) && pair[1].at >= self.area.window.from
        };
        let votes: Vec<Sample> = samples.windows(2).filter(is_vote).map(|pair| pair[1]).collect();
        let lane = having(self.svg, "data-signs", server).next().expect("the signs of a lane");
        let signs = |name| -> Vec<(f64, String)> {
            let places = having(lane, "data-mark", name).filter_map(|icon| icon.parent());
            places
                .map(|place| (numbers(place, "transform")[0], words(place.parent().expect("a sign"))))
                .collect()
        };
        // An icon stays clear of the heads, and represents those that it would cover.
        let stands_at = |x: f64, at| {
            is_near(x, self.area.x(at))
                || x.max(self.area.x(at)) < self.area.sizes.left + self.area.sizes.band
        };
        let (granted, refused) = (signs("granted"), signs("refused"));
        for vote in &votes {
            assert!(
                granted.iter().any(|(x, _)| (x - self.area.x(vote.at)).abs() < self.area.sizes.band),
                "{server}: {vote:?}"
            );
        }
        for (x, words) in &granted {
            let names = |vote: &Sample| {
                words.is_empty() || vote.vote.is_some_and(|vote| words.ends_with(&vote.to_string()))
            };
            assert!(
                votes.iter().any(|vote| stands_at(*x, vote.at) && names(vote)),
                "{server}: {words} at {x}"
            );
        }
        for (x, words) in &refused {
            let is_asked = |at| {
                self.witness.messages.values().any(|it| it.trip.to == server && it.end == ("received", at))
            };
            let has_reason = |sample: &Sample| match words.rsplit(' ').next().unwrap_or_default() {
                "" => true,
                "newer" | "log" => sample.vote.is_none(),
                last => {
                    last == sample.term.to_string()
                        || sample.vote.is_some_and(|vote| last == vote.to_string())
                }
            };
            assert!(
                samples.iter().any(|it| stands_at(*x, it.at) && is_asked(it.at) && has_reason(it)),
                "{server}: {words} at {x}"
            );
        }
        granted.len() + refused.len()
    }

    fn arrows(&self) {
        let area = self.area;
        let arrows =
            having(self.svg, "class", "dg-arrow").map(|arrow| (number(arrow, "data-id") as u64, arrow));
        let mut drawn: BTreeMap<u64, Node> = arrows.collect();
        for (id, Message { trip, sent, has_receiver, end: (end, at) }) in &self.witness.messages {
            let Some(arrow) = drawn.remove(id) else {
                let is_elsewhere = *at <= area.window.from || self.is_folded(*sent);
                let is_needed = trip.kind.is_request()
                    || trip.kind == Kind::RequestVoteReply && trip.gist == raftglass_sim::Gist::Agrees;
                assert!(
                    is_elsewhere || !is_needed || !has_receiver && *end != "received",
                    "{trip:?} is missing"
                );
                continue;
            };
            let facts = [trip.kind.name(), end, &trip.from.to_string(), &trip.to.to_string()];
            assert_eq!(
                ["data-kind", "data-end", "data-from", "data-to"].map(|name| arrow.attribute(name)),
                facts.map(Some)
            );
            let [x, y, to_x, _] = numbers(arrow, "d")[..] else { panic!("{arrow:?}") };
            assert!(to_x <= area.x(self.now) + TOLERANCE, "{trip:?} reaches into the future");
            if *sent >= area.window.from {
                assert!(
                    is_near(x, area.x(*sent))
                        && is_near((y - area.y(trip.from)).abs(), area.sizes.band / 2.0),
                    "{trip:?}"
                );
            }
            if let (&"received", Some(tip)) = (end, arrow.next_sibling()) {
                let tip = numbers(tip, "d");
                assert!(
                    is_near(tip[0], area.x(*at))
                        && is_near((tip[1] - area.y(trip.to)).abs(), area.sizes.band / 2.0),
                    "{trip:?}"
                );
            }
        }
        assert!(drawn.is_empty(), "never sent: {drawn:?}");
    }
}

#[test]
fn lanes_timers_votes_and_arrows_are_those_of_the_simulator() {
    let (mut votes, mut folds) = (0, 0);
    seeds::for_each(0..60, |seed| {
        let script = Script::parse(&random_script(seed)).expect("a script");
        let story = Story::of(&script.lines).expect("a story");
        let (mut world, mut runner) = (script.world().expect("a world"), Runner::new(&script));
        let (mut witness, mut random) = (Witness::default(), Generator::new(seed, b"moments", 0));
        // An open question shows every running timer.
        let mut scene = Scene::default();
        scene.service.hides_conclusions = true;
        let mut is_running = true;
        witness.observe(&world);
        while is_running {
            is_running = runner.advance(&mut world) == Ok(true);
            witness.observe(&world);
            if is_running && random.below(40) > 0 || world.now() < story.window.from {
                continue;
            }
            let drawn = Figure::new(&story, &world, &scene).expect("a moment").draw(1_280.0, 640.0);
            let (file, area) = (format!("<svg>{}</svg>", drawn.svg()), drawn.area);
            let document = Document::parse(&file).expect("it is XML");
            let comparison =
                Comparison { svg: document.root(), area: &area, witness: &witness, now: world.now() };
            assert!(area.folds.iter().all(|fold| fold.from < world.now()), "a future fold is drawn");
            comparison.axis();
            comparison.arrows();
            for server in world.members().iter() {
                comparison.lane(server);
                comparison.timers(server);
                votes += comparison.votes(server);
            }
            folds += area.folds.len();
        }
    });
    assert!(!seeds::are_fixed() || votes > 20 && folds > 0, "{votes} votes, {folds} folds");
}
