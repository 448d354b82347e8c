//! Scripts that come with the page: a link that begins with one names it.

use raftglass_script::script::{self, Script};
use raftglass_sim::Record;

/// A script that comes with the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Shipped {
    /// Its name in links: for ever.
    pub id: &'static str,
    /// Its text. Its comments and notes may change, what it does may not: links begin with that.
    pub text: &'static str,
    /// What links tell it by: the hash of the text with which it was released.
    pub hash: u64,
}

/// All of them.
pub const SHIPPED: &[Shipped] = &[
    Shipped { id: "figure_8", text: include_str!("shipped/figure_8.raft"), hash: 0xc288_1827_c7a6_ff15 },
    Shipped {
        id: "figure_8_without_its_rule",
        text: include_str!("shipped/figure_8_without_its_rule.raft"),
        hash: 0xac87_c2b8_beae_78cc,
    },
    Shipped { id: "figure_7", text: include_str!("shipped/figure_7.raft"), hash: 0x7ade_4011_3608_1b73 },
    Shipped {
        id: "deaf_leader",
        text: include_str!("shipped/deaf_leader.raft"),
        hash: 0x68b1_32d2_f623_f37f,
    },
];

impl Shipped {
    /// The one of this name.
    #[must_use]
    pub fn find(id: &str) -> Option<Shipped> {
        SHIPPED.iter().copied().find(|shipped| shipped.id == id)
    }

    /// The parsed script. `None` if its text has errors, which no shipped one has.
    #[must_use]
    pub fn script(&self) -> Option<Script> {
        Script::parse(self.text).ok()
    }

    /// The record of the whole script; `None` if it fails.
    #[must_use]
    pub fn record(&self) -> Option<Record> {
        Some(script::run(&self.script()?).ok()?.record().clone())
    }

    /// The script with which a record begins, what it does, and how many of its actions are the record's: those are
    /// more than none.
    pub(super) fn beginning(record: &Record) -> Option<(Shipped, usize)> {
        let like =
            |shipped: &&Shipped| shipped.script().is_some_and(|script| script.setup() == *record.setup());
        let shared = SHIPPED.iter().filter(like).filter_map(|shipped| {
            let begins = shipped.record()?;
            let pairs = begins.actions().iter().zip(record.actions().iter());
            Some((*shipped, pairs.take_while(|(begins, is)| begins == is).count()))
        });
        shared.max_by_key(|(_, count)| *count).filter(|(_, count)| *count > 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Line, Step};
    use xxhash_rust::xxh64::xxh64;

    #[test]
    fn all_of_them_come_to_their_end_and_have_names_of_their_own() {
        for (number, shipped) in SHIPPED.iter().enumerate() {
            assert_eq!(Shipped::find(shipped.id), Some(*shipped), "number {number}");
            let script = shipped.script().unwrap();
            assert!(script.lines.iter().any(|line| matches!(line, Line::Step { step: Step::Expect(_), .. })));
            let record = shipped.record().unwrap();
            assert_eq!(Shipped::beginning(&record), Some((*shipped, record.actions().len())));
        }
    }

    /// Links that begin with them hold the rest of their runs only.
    #[test]
    fn what_each_does_is_what_it_did_when_it_was_released() {
        let does = SHIPPED.iter().map(|shipped| {
            let record = shipped.record().unwrap();
            let lines: Vec<String> = record.actions().iter().map(script::print_line).collect();
            format!("{} {:016x}", shipped.id, xxh64(lines.join("\n").as_bytes(), 0))
        });
        assert_eq!(
            does.collect::<Vec<_>>(),
            [
                "figure_8 8b4e9d1097e104e1",
                "figure_8_without_its_rule f04864f7569babf1",
                "figure_7 392f5915b31365c6",
                "deaf_leader 86564651b5ee3d93",
            ]
        );
    }
}
