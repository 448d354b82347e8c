//! Presenter mode: its keys, and the events at which *Next* stops.

pub use crate::embedding::presenter_keys::{Press, press};
pub use crate::stage::narration::is_worth_telling;

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Script, run};

    #[test]
    fn stops_at_votes_elections_and_commits_but_not_heartbeats() {
        let script = Script::parse("raftglass servers=3\nelect S1").expect("a script");
        let mut world = run(&script).expect("a run");
        let notable = |world: &raftglass_sim::World| {
            world.recent().iter().filter(|notification| is_worth_telling(&notification.what)).count()
        };
        let elected = notable(&world);
        assert!(elected >= 4, "campaign, votes, leader: {elected}");
        let newest = world.recent().iter().last().map(|last| last.number);
        for _ in 0..40 {
            world.step();
        }
        let since = world
            .since(newest.unwrap_or(0))
            .filter(|notification| is_worth_telling(&notification.what))
            .count();
        assert!(since <= 2, "the no-op is committed, and then nothing: {since}");
    }
}
