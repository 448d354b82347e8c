//! The name of a run in the list of saved runs.

use crate::learn::platform::Platform;
use crate::learn::visit::file_name;
use raftglass_run::RunId;
use raftglass_script::script::print_setup;
use raftglass_sim::Setup;
use raftglass_text as text;

/// Returns the title of a run's task or, without one, its size, its seed and the settings that are not the default.
pub fn run_name(platform: &impl Platform, run: &RunId, setup: &Setup) -> String {
    let cluster = text::run_name(setup.seed, setup.servers.into());
    match platform.task_of(run) {
        Some(task) => task.title(&file_name(platform, run).unwrap_or(cluster)),
        None => changed_settings(setup)
            .iter()
            .fold(cluster, |name, setting| text::run_with_setting(&name, setting)),
    }
}

/// Returns the settings that are not the default, as a script writes them.
fn changed_settings(setup: &Setup) -> Vec<String> {
    let defaults = print_setup(&Setup::new(setup.seed, setup.servers));
    let is_changed = |setting: &&str| !defaults.split(' ').any(|default| default == *setting);
    print_setup(setup).split(' ').filter(is_changed).map(str::to_owned).collect()
}
