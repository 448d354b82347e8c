//! Checks a finished run against Figure 2, decides whether it passes, and explains a failure.

pub(crate) mod assessment;
mod deciding_calls;
pub(crate) mod evidence;
mod first_mistakes;
pub(crate) mod harm;
pub(crate) mod hints;
pub(crate) mod judged_run;
mod observer;
pub(crate) mod review;
