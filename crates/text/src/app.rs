//! The frame of the page: header, notices and shortcuts.

pub(crate) mod labels;
pub(crate) mod notices;
pub(crate) mod shortcuts;
