//! Runs that are shared: as short as promised, the same again, and what is damaged is told.

mod files;
mod golden;
mod lengths;
mod reopening;
mod round_trip;
mod runs;
