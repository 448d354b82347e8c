//! Injects every kind of fault, and checks the digest and both ways of healing.

use super::World;
use crate::chaos::heal;
use crate::digest::{Digest, RunningDigest};
use crate::{Action, DialValue, Dials, Micros, Server, Setup, Span};
use raftglass_raft::ServerId;

const LEADER: ServerId = ServerId::new(1).unwrap();
const FOLLOWER: ServerId = ServerId::new(2).unwrap();
const STOPPED: ServerId = ServerId::new(3).unwrap();

/// The ways of healing that undo a fault, with the predicate that holds while the fault lasts.
#[derive(Clone, Copy)]
enum UndoneBy {
    /// [`heal`] and [`World::recovery`].
    Both(fn(&World) -> bool),
    /// Only [`heal`]. The fault cannot prevent an election, so the end of a lesson leaves it.
    Heal(fn(&World) -> bool),
    /// The fault is a single event, or destroys data.
    Neither,
}

/// Builds a list with one example per pattern. The patterns must be exhaustive, so a new action does not compile
/// until it has a row or is declared not to be a fault.
macro_rules! fault_table {
    (not_faults: $others:pat, $($pattern:pat => $example:expr, $undone_by:expr;)+) => {{
        let _ = |action: Action| match action { $others $(| $pattern)+ => {} };
        vec![$({
            assert!(matches!($example, $pattern));
            ($example, $undone_by)
        }),+]
    }};
}

fn faults(world: &World) -> Vec<(Action, UndoneBy)> {
    use Action::*;
    use DialValue::*;
    use UndoneBy::{Both, Neither};
    let server = FOLLOWER;
    let message = world.in_flight().next().unwrap().id;
    let extra = Span::millis(400, 500);
    let key = follower(world).disk().cells().iter().next().unwrap().0.to_string();
    let is_cut = |world: &World| world.cut(LEADER, FOLLOWER);
    let is_turned = |world: &World| *world.dials() != Dials::default();
    fault_table! {
        not_faults: Propose { .. } | Ask { .. } | AskAny { .. } | AskRead { .. } | Read { .. } | Transfer { .. }
            | Restart { .. } | Connect { .. } | Repair { .. } | FreeDisk { .. } | Heal { .. } | HealAll
            | Release { .. } | Resume { .. } | Thaw { .. } | Sync { .. },

        Crash { .. } => Crash { server }, Both(|world| follower(world).raft().is_none());
        Pause { .. } => Pause { server }, Both(|world| follower(world).paused());
        Freeze { .. } => Freeze { server }, Both(|world| follower(world).frozen().is_some());
        Reload { .. } => Reload { server }, Neither;
        ReloadAll => ReloadAll, Neither;
        Timeout { .. } => Timeout { server }, Neither;
        SetTimer { .. } => SetTimer { server, after: extra.max }, Neither;

        Disconnect { .. } => Disconnect { server }, Both(|world| !world.disconnected().is_empty());
        Cut { .. } => Cut { from: LEADER, to: FOLLOWER }, Both(is_cut);
        Partition { .. } => Partition { groups: vec![[server].into_iter().collect()] }, Both(is_cut);
        SlowLink { .. } => SlowLink { from: LEADER, to: FOLLOWER, extra },
            Both(|world| world.extra_latency(LEADER, FOLLOWER) != Span::NONE);
        Hold { .. } => Hold { message },
            UndoneBy::Heal(|world| world.in_flight().any(|flight| flight.held.is_some()));
        Drop { .. } => Drop { message }, Neither;
        Duplicate { .. } => Duplicate { message }, Neither;

        FillDisk { .. } => FillDisk { server }, Both(|world| follower(world).disk().full());
        FailDisk { .. } => FailDisk { server }, Both(|world| follower(world).disk().failing());
        Lie { .. } => Lie { server }, Both(|world| follower(world).disk().cells_after_crash().is_some());
        SlowDisk { .. } => SlowDisk { server, extra },
            Both(|world| follower(world).disk().extra_latency() != Span::NONE);
        SetCell { .. } => SetCell { server, key: key.clone(), value: None }, Neither;
        Wipe { .. } => Wipe { server: STOPPED }, Neither;

        Turn { dial: ElectionTimeout(_) } => Turn { dial: ElectionTimeout(extra) }, Both(is_turned);
        Turn { dial: Heartbeat(_) } => Turn { dial: Heartbeat(extra.max) }, Both(is_turned);
        Turn { dial: Latency(_) } => Turn { dial: Latency(extra) }, Both(is_turned);
        Turn { dial: Disk(_) } => Turn { dial: Disk(extra) }, Both(is_turned);
        Turn { dial: Loss(_) } => Turn { dial: Loss(500_000) }, Both(is_turned);
        Turn { dial: Duplication(_) } => Turn { dial: Duplication(500_000) }, UndoneBy::Heal(is_turned);
    }
}

fn follower(world: &World) -> &Server {
    world.server(FOLLOWER).unwrap()
}

/// Returns a cluster with a leader and a stopped server. A heartbeat is in flight, but not to [`FOLLOWER`], so that
/// a fault of that server changes nothing else.
fn cluster() -> World {
    let mut world = World::new(Setup::new(1, 3)).unwrap();
    world.act(Action::Timeout { server: LEADER }).unwrap();
    world.advance_to(Micros::from_millis(500));
    world.act(Action::Crash { server: STOPPED }).unwrap();
    world.act(Action::Timeout { server: LEADER }).unwrap();
    let others = world.in_flight().filter(|flight| flight.message.to != STOPPED);
    for message in others.map(|flight| flight.id).collect::<Vec<_>>() {
        world.act(Action::Drop { message }).unwrap();
    }
    world
}

/// Returns the digest without the history, which any action changes.
fn state_digest(world: &World) -> Digest {
    World { digest_state: RunningDigest::new(), ..world.clone() }.digest()
}

#[test]
fn every_fault_changes_the_digest_and_is_healed() {
    let before = cluster();
    for (fault, undone_by) in faults(&before) {
        let mut faulty = before.clone();
        faulty.act(fault.clone()).unwrap();
        assert_ne!(state_digest(&faulty), state_digest(&before), "the digest omits {fault:?}");

        let (UndoneBy::Both(lasts) | UndoneBy::Heal(lasts)) = undone_by else { continue };
        assert!(!lasts(&before) && lasts(&faulty), "the predicate does not detect {fault:?}");

        let mut healed = faulty.clone();
        heal(&mut healed);
        assert!(!lasts(&healed), "`heal` leaves {fault:?}");

        let mut recovered = faulty.clone();
        for action in faulty.recovery() {
            recovered.act(action).unwrap();
        }
        assert_eq!(lasts(&recovered), matches!(undone_by, UndoneBy::Heal(_)), "{fault:?} after `recovery`");
    }
}
