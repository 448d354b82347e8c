//! Traces of other Rafts: what is read in them, and what is said of them.

mod apart;
mod clocks;
mod doubts;
mod etcd;
mod example;
mod faults;
mod forms;
mod hangs;
mod lines;
mod machines;
mod names;
mod placing;
mod recorded;
mod requests;
mod right;
mod saves;
mod simulated;
mod states;
