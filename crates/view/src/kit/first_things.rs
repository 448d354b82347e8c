//! The onboarding checklist: three first things to try. They are detected in the run's actions, whichever control was used.

use crate::kit::views;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, World};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FirstThing {
    SendACommand,
    CrashTheLeader,
    CutTheNetwork,
}

impl FirstThing {
    /// In the order in which they are offered.
    pub const ALL: [FirstThing; 3] =
        [FirstThing::SendACommand, FirstThing::CrashTheLeader, FirstThing::CutTheNetwork];
}

/// The state of the checklist.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Checklist {
    done: [bool; FirstThing::ALL.len()],
    /// The last known leader.
    leader: Option<ServerId>,
    /// How many of the run's actions have been checked.
    actions: usize,
    last: Option<FirstThing>,
}

impl Checklist {
    #[must_use]
    pub fn has(&self, thing: FirstThing) -> bool {
        self.done[thing as usize]
    }

    /// The one whose outcome is to be watched, and the one to be tried next.
    #[must_use]
    pub fn to_watch(&self) -> [Option<FirstThing>; 2] {
        [self.last, FirstThing::ALL.into_iter().find(|thing| !self.has(*thing))]
    }

    #[must_use]
    pub fn all(&self) -> bool {
        self.done.iter().all(|done| *done)
    }

    /// Stops explaining what was done last.
    pub fn watched(&mut self) {
        self.last = None;
    }

    /// Checks the actions since the last call.
    pub fn refresh(&mut self, world: &World) {
        let actions = world.record().actions();
        // After seeking back there are no new actions.
        let fresh = (self.actions.min(actions.len())..actions.len()).filter_map(|place| actions.get(place));
        for placed in fresh {
            if let Some(thing) = self.classify(&placed.action) {
                self.done[thing as usize] = true;
                self.last = Some(thing);
            }
        }
        self.actions = actions.len();
        self.leader = views::leader(world).map(|(leader, _)| leader).or(self.leader);
    }

    fn classify(&self, action: &Action) -> Option<FirstThing> {
        match action {
            Action::Crash { server } if Some(*server) == self.leader => Some(FirstThing::CrashTheLeader),
            Action::Propose { .. } => Some(FirstThing::SendACommand),
            Action::Partition { groups } if groups.len() > 1 => Some(FirstThing::CutTheNetwork),
            _ => None,
        }
    }
}

/// A partition that leaves the leader in a minority; `None` without a leader or a second server. Each group is contiguous on
/// the ring, so that one line separates them.
#[must_use]
pub fn two_groups(world: &World) -> Option<Action> {
    let (leader, _) = views::leader(world)?;
    let ring: Vec<ServerId> = world.members().iter().collect();
    // The leader and its neighbours, fewer than a majority.
    let size = ((ring.len() - 1) / 2).max(1);
    let beside = |first: usize| ring.iter().cycle().skip(first).take(size).copied().collect::<ServerSet>();
    let with_leader = (0..ring.len()).map(beside).filter(|few| few.contains(leader));
    // Prefer stopped servers for the minority: they cannot help the majority to elect a leader.
    let few = with_leader.max_by_key(|few| stopped(world).filter(|server| few.contains(*server)).count())?;
    let many = world.members().iter().filter(|server| !few.contains(*server)).collect::<ServerSet>();
    (!many.is_empty()).then(|| Action::Partition { groups: vec![few, many] })
}

/// The same, after restarting the servers that the majority needs to elect a leader.
#[must_use]
pub fn partition(world: &World) -> Vec<Action> {
    let Some(Action::Partition { groups }) = two_groups(world) else { return Vec::new() };
    let needed = stopped(world).filter(|server| groups.last().is_some_and(|many| many.contains(*server)));
    let restarts = needed.map(|server| Action::Restart { server }).collect::<Vec<_>>();
    restarts.into_iter().chain([Action::Partition { groups }]).collect()
}

fn stopped(world: &World) -> impl Iterator<Item = ServerId> {
    world.servers().filter(|server| server.running().is_none()).map(|server| server.id())
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Script, run};
    use raftglass_sim::Micros;

    fn world(lines: &str) -> World {
        let script = Script::parse(lines).map_err(|errors| errors[0].to_string()).expect("a script");
        run(&script).expect("a run")
    }

    fn done(world: &mut World, action: Action) -> Checklist {
        let mut tried = Checklist::default();
        tried.refresh(world);
        assert_eq!(tried.done, [false; 3], "before anything was done");
        world.act(action).expect("possible");
        tried.refresh(world);
        tried
    }

    #[test]
    fn each_is_noticed_when_it_was_done_and_only_then() {
        let elected = || world("raftglass servers=5\nelect S2");
        let leader = ServerId::new(2).expect("a server");
        let propose = Action::Propose { server: leader, command: "set x 5".to_owned() };
        let groups = two_groups(&elected()).expect("a leader");
        for (action, thing) in [
            (Action::Crash { server: leader }, FirstThing::CrashTheLeader),
            (propose, FirstThing::SendACommand),
            (groups, FirstThing::CutTheNetwork),
        ] {
            let tried = done(&mut elected(), action);
            let found = FirstThing::ALL.map(|other| tried.has(other));
            assert_eq!(found, FirstThing::ALL.map(|other| other == thing));
            assert_eq!(tried.to_watch()[0], Some(thing));
            assert!(tried.to_watch()[1].is_some_and(|next| next != thing));
        }
        // Another server's crash is not the leader's.
        let tried = done(&mut elected(), Action::Crash { server: ServerId::new(1).expect("a server") });
        assert!(!tried.has(FirstThing::CrashTheLeader));
    }

    #[test]
    fn the_leader_is_left_with_a_minority() {
        let Some(Action::Partition { groups }) = two_groups(&world("raftglass servers=5\nelect S1")) else {
            panic!("no partition")
        };
        assert_eq!(groups.iter().map(|group| group.len()).collect::<Vec<_>>(), [2, 3]);
        assert!(groups[0].contains(ServerId::new(1).expect("a server")));
        let crashed = world("raftglass servers=5\nelect S1\ncrash S5");
        let Some(Action::Partition { groups }) = two_groups(&crashed) else { panic!("no partition") };
        assert!(groups[0].contains(ServerId::new(5).expect("a server")), "the majority runs");
        assert_eq!(two_groups(&world("raftglass servers=5")), None);
        assert_eq!(two_groups(&world("raftglass servers=1\nelect S1")), None);
    }

    #[test]
    fn the_majority_elects_another_leader_whoever_had_crashed() {
        for (leader, crashed) in (1..=5).flat_map(|leader| (1..=5).map(move |crashed| (leader, crashed))) {
            if leader == crashed {
                continue;
            }
            let mut world = world(&format!("raftglass servers=5\nelect S{leader}\ncrash S{crashed}"));
            let (before, _) = views::leader(&world).expect("a leader");
            for action in partition(&world) {
                world.act(action).expect("possible");
            }
            world.advance_to(world.now().plus(Micros::from_millis(3_000)));
            let (after, _) = views::leader(&world).expect("a leader");
            assert_ne!(after, before, "S{leader} leads, S{crashed} had crashed");
        }
    }
}
