//! Random commands for the generated client workload.

use super::Client;

impl Client {
    /// Returns a random key-value command on one of three keys. Written values are unique, so that a read
    /// identifies the write.
    pub(crate) fn random_command(&mut self) -> String {
        let key = ["x", "y", "z"].get(self.generator.below(3) as usize).unwrap_or(&"x");
        let value = 100 * (self.serial + 1) + self.id.0;
        match self.generator.below(10) {
            0..3 => format!("get {key}"),
            3..6 => format!("incr {key}"),
            6..8 => format!("set {key} {value}"),
            8 => format!("cas {key} {} {value}", self.generator.below(10)),
            _ => format!("del {key}"),
        }
    }
}
