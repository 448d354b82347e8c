//! Generates playable figures whose buttons cause random kinds of faults.

use raftglass_sim::Generator;

/// The actions of two buttons: a fault, and its repair or another action that goes with it.
const FAULTS: &[[&str; 2]] = &[
    ["crash", "restart"],
    ["crash follower", "restart"],
    ["crash followers", "restart"],
    ["write and crash", "restart"],
    ["reload leader", "reload-all"],
    ["partition", "write outdated"],
    ["partition", "crash follower"],
    ["partition S1 | S2", "read"],
    ["disconnect S1 and disconnect S2", "connect S2"],
    ["disconnect S3", "connect S3"],
    ["cut followers leader", "heal S2 S1"],
    ["cut followers leader and write", "write and cut followers leader"],
    ["cut leader followers", "cut follower leader"],
    ["cut S1 S3 and cut S3 S1", "timeout follower"],
    ["slow leader followers 100..200ms", "slow follower leader 50..400ms"],
    ["dial latency 40..140ms", "dial latency 5..15ms"],
    ["dial loss 400000", "dial duplication 300000"],
    ["dial loss 1000000", "dial loss 0"],
    ["crash leader and heal-all", "crash S2 and disk S2 wipe and restart S2"],
    ["pause S1", "resume S1"],
    ["pause followers", "resume S2"],
    ["freeze followers", "thaw S2"],
    ["timer follower 1ms", "transfer leader follower"],
    ["hold AppendEntries any any nth=1", "release AppendEntries any any nth=1"],
    ["drop AppendEntries any any nth=1", "duplicate AppendEntries any any nth=1"],
    ["disk leader slow 50..150ms", "disk followers fail"],
    ["disk S1 fill", "disk S1 free"],
    ["disk followers fake-fsync and disk leader fake-fsync", "reload-all"],
    ["disk S2 fake-fsync", "disk S2 real-fsync"],
    ["crash S3 and disk S3 wipe", "restart"],
    ["crash S2 and disk S2 set \"state\" \"nonsense\"", "restart"],
    ["ask c1 \"incr x\"", "reload leader"],
    ["ask-any c2 \"incr x\"", "ask-read c3 \"x\""],
    ["read S1 \"x\"", "write S1"],
];

/// The conditions of the goals. Each is also its goal's text.
const WRITE_GOALS: [&str; 3] = ["write commits", "write blocked", "write blocked then write commits"];
const ELECTION_GOALS: [&str; 3] = ["split-vote", "leaders 2", "no leader then leader"];

/// With these settings, the solution cannot reach the goals about elections.
const EXTENSIONS: &str = "pre-vote=on check-quorum=on";

pub fn figure(seed: u64) -> String {
    figure_with(FAULTS[seed as usize % FAULTS.len()], seed)
}

/// Returns a figure whose fifth and sixth buttons have the actions of `fault`.
pub fn figure_with(fault: [&str; 2], seed: u64) -> String {
    let mut random = Generator::new(seed, b"figure", 0);
    let mut below = |end: usize| random.below(end as u64) as usize;
    let servers = 3 + below(3);
    let settings = ["", "noop=off", "noop=off", "duplicate-table=off local-reads=on", EXTENSIONS][below(5)];
    let hide = ["", "", "hide terms", "hide terms votes timers logs headings citations"][below(4)];
    let mut text = format!(
        "raftglass seed={seed} servers={servers} {settings}\nelect S1\npropose S1 \"set x 1\"\nwait 99ms\n{hide}\n\
         button write\nbutton \"Unplug\" disconnect leader\nbutton \"Heal\" heal-all\nbutton \"Tie\" timeout followers\n"
    );
    let faults = [fault, FAULTS[below(FAULTS.len())]];
    for (number, actions) in faults.concat().iter().enumerate() {
        text += &format!("button \"{number}\" {actions}\n");
    }
    let mut goals = WRITE_GOALS.to_vec();
    let mut solution = String::from("press Unplug\npress write\npress Heal\nwait until write commits\n");
    if settings != EXTENSIONS {
        goals.extend(ELECTION_GOALS);
        solution += "press Unplug\npress Tie\nwait until leaders 2\n";
    }
    text += "any-order\n";
    while !goals.is_empty() {
        let goal = goals.swap_remove(below(goals.len()));
        text += &format!("goal \"{goal}\" when {goal}\n");
    }
    text + &solution
}
