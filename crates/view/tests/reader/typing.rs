//! A reader who types scripts in two tabs, leaves them in every way, and expects to find all typed text again.

use super::tab::LocalStorage;
use raftglass_node::store::Storage as _;
use raftglass_run::program::{Program, Reason, SCRIPT};
use raftglass_test_support::seeds;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};

const SEEDS: u64 = 300;
/// Each move leaves at most one version with text of its own, so none of those is thinned out.
const MOVES: usize = SCRIPT.max_versions;

fn open(storage: &LocalStorage, now: u64) -> Program {
    Program::open(&SCRIPT, Box::new(storage.clone()), now, now)
}

fn copy_of(storage: &LocalStorage) -> LocalStorage {
    let mut copy = LocalStorage::default();
    storage.keys().iter().for_each(|key| copy.set(key, &storage.get(key).unwrap()).unwrap());
    copy
}

#[test]
fn no_reader_loses_typed_text() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(SEEDS), |seed| {
        let mut rng = Pcg64::seed_from_u64(seed);
        let mut below = |end: usize| rng.next_u32() as usize % end;
        let mut storage = LocalStorage::default();
        let mut tabs = [1, 2].map(|now| open(&storage, now));
        let mut typed = Vec::new();
        for number in 1..=MOVES {
            let (now, index, choice) = (number as u64 * 20_000, below(2), below(8));
            let tab = &mut tabs[index];
            let text = tab.text().clone();
            match choice {
                0 => tab.show(&format!("// example {}\n", below(3)), now),
                1 => {
                    if let Some(version) = tab.versions().get(below(3)) {
                        tab.replace(&version.text, Reason::Restore, now);
                    }
                }
                // The tab is closed, and another one opened.
                2 => *tab = open(&storage, now),
                3 => {
                    *tab = open(&storage, now);
                    tab.resume(&text);
                }
                // The reader types a line. After 4, the browser crashes, and only the backup has reached the disk.
                _ => {
                    let disk = copy_of(&storage);
                    typed.push(format!("// line {number}\n"));
                    tab.edit(&format!("{text}// line {number}\n"), now);
                    if choice == 4 {
                        let (backup, text) = (tab.backup().unwrap(), tab.text().clone());
                        storage = disk;
                        tabs = [100, 200].map(|later| open(&storage, now + later));
                        tabs[0].recover(&backup, now + 300);
                        assert_eq!(*tabs[0].text(), text, "move {number}");
                    }
                }
            }
            let new_tab = open(&copy_of(&storage), now + 1_000);
            let texts: Vec<_> = new_tab.versions().into_iter().map(|version| version.text).collect();
            for line in &typed {
                let is_kept = texts.iter().chain([new_tab.text()]).any(|text| text.contains(line));
                assert!(is_kept, "move {number} loses {line}");
            }
        }
    });
}
