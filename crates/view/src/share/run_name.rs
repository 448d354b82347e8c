//! The name of a run in the list of saved runs.

use crate::learn::platform::Platform;
use crate::learn::visit::file_name;
use raftglass_node::store::Storage as _;
use raftglass_run::RunId;
use raftglass_script::script::print_setup;
use raftglass_sim::Setup;
use raftglass_text as text;
use std::collections::BTreeMap;

/// The metadata key that is present if the run is a copy of one that another tab had open.
pub const COPY_KEY: &str = "copy";
/// The metadata key of the number that tells a run from others with the same name.
const NUMBER_KEY: &str = "number";

/// Returns the title of a run's task or, without one, its size, its seed and the settings that are not the default.
pub fn run_name(platform: &impl Platform, run: &RunId, setup: &Setup) -> String {
    let cluster = text::run_name(setup.seed, setup.servers.into());
    let name = match platform.task_of(run) {
        Some(task) => task.title(&file_name(platform, run).unwrap_or(cluster)),
        None => changed_settings(setup)
            .iter()
            .fold(cluster, |name, setting| text::run_with_setting(&name, setting)),
    };
    if platform.note(run, COPY_KEY).is_some() { text::run_copy(&name) } else { name }
}

/// Numbers the runs that have the same name, in the order of `runs`. A run keeps its number in later lists.
pub fn number_equal_names<'a>(
    platform: &impl Platform,
    runs: impl Iterator<Item = (&'a RunId, &'a mut String)>,
) {
    let mut groups: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for (run, name) in runs {
        let number = platform.note(run, NUMBER_KEY).and_then(|number| number.parse::<u32>().ok());
        groups.entry(name.clone()).or_default().push((run, name, number));
    }
    for group in groups.into_values().filter(|group| group.len() > 1) {
        let mut highest = group.iter().filter_map(|(.., number)| *number).max().unwrap_or(0);
        let mut taken = Vec::new();
        for (run, name, stored) in group {
            // A copy has the metadata of its original.
            let number = stored.filter(|number| !taken.contains(number)).unwrap_or_else(|| {
                highest = highest.saturating_add(1);
                if let Some(mut storage) = platform.storage_of(run) {
                    // The list is needed most in a full storage, where a number lasts only as long as the list.
                    let _ = storage.set(&run.note_key(NUMBER_KEY), &highest.to_string().into());
                }
                highest
            });
            taken.push(number);
            *name = text::run_with_number(name, number);
        }
    }
}

/// Returns the settings that are not the default, as a script writes them.
fn changed_settings(setup: &Setup) -> Vec<String> {
    let defaults = print_setup(&Setup::new(setup.seed, setup.servers));
    let is_changed = |setting: &&str| !defaults.split(' ').any(|default| default == *setting);
    print_setup(setup).split(' ').filter(is_changed).map(str::to_owned).collect()
}
