//! Seeded tests of handles on virtual time. They bound what a fault costs, besides checking every result.

mod cluster;
mod host;

use cluster::Cluster;
use raftglass_test_support::seeds;
use std::time::Duration;

const MILLISECOND: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);

/// The bytes that a follower lacks in `catch_up_is_cheap_under_loss_and_reordering`. Its link needs 0.4 s for them.
const MISSING_BYTES: usize = 5_000_000;

#[test]
fn catch_up_is_cheap_under_loss_and_reordering() {
    seeds::for_each(1..3, |seed| {
        for command_bytes in [100, 20_000] {
            for (loss_per_thousand, jitter) in [(10, Duration::ZERO), (50, Duration::ZERO), (0, MILLISECOND)]
            {
                let mut cluster = Cluster::new(seed, 3);
                cluster.command_bytes = command_bytes;
                let leader = cluster.start_all();
                cluster.crash((leader + 1) % 3);
                cluster.propose(leader, MISSING_BYTES / command_bytes);
                cluster.settle();
                cluster.run(SECOND);

                // The majority now needs the follower that is behind.
                cluster.start((leader + 1) % 3);
                cluster.crash((leader + 2) % 3);
                cluster.links.isolated = Some((leader + 2) % 3);
                cluster.links.loss_per_thousand = loss_per_thousand;
                cluster.links.jitter = jitter;
                cluster.begin_measurement();
                cluster.propose(leader, 1);
                cluster.settle();

                let case = format!("{command_bytes} bytes, {loss_per_thousand} ‰ loss, {jitter:?} jitter");
                let traffic = cluster.links.bytes_sent as f64 / MISSING_BYTES as f64;
                assert!(traffic < 4.0, "{case}: {traffic:.1} bytes were sent for each missing one");
                assert!(
                    cluster.longest_stall < 3 * SECOND,
                    "{case}: no commit for {:?}",
                    cluster.longest_stall
                );
                cluster.assert_linearizable();
            }
        }
    });
}
