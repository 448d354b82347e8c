//! The JavaScript API: a cluster without a page, as the class `Cluster` of an ES module and npm package; `readTrace`,
//! which judges what other Rafts did; and `searchRuns`, which looks for a run that breaks.
//!
//! What the class does stands in [`Run`] and [`setup`], which know nothing of JavaScript and are tested natively; in
//! `class.rs` and its neighbours stands what JavaScript sees of them. `docs/api.md` is for those who use it, and
//! `www/api/` has its types.

mod open;
mod options;
mod result;
mod run;
pub mod search;
pub mod trace;

#[cfg(all(target_arch = "wasm32", feature = "api"))]
mod arguments;
#[cfg(all(target_arch = "wasm32", feature = "api"))]
mod class;
#[cfg(all(target_arch = "wasm32", feature = "api"))]
mod errors;
#[cfg(all(target_arch = "wasm32", feature = "api"))]
mod listeners;

#[cfg(all(target_arch = "wasm32", feature = "api"))]
pub use class::{Cluster, check_result, read_trace, search_runs};
pub use open::{CannotOpen, open};
pub use options::{BadOption, OptionValue, setup};
pub use result::ResultView;
pub use run::{Backwards, MOST_EVENTS, Run};
