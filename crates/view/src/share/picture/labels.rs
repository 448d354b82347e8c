//! The commands in a picture's cells, at a cost that does not depend on the part of a command that is not drawn.

use crate::stage::logs::command_label::short_form;
use raftglass_raft::Payload;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Number of characters of a key or a value that are kept: more than the widest cell of a picture shows.
const MAX_CHARS: usize = 32;

/// The short forms of the long commands that have been drawn. All frames and servers share a command's bytes, so
/// their address identifies it.
#[derive(Default)]
pub struct ShortForms(RefCell<BTreeMap<*const u8, (Payload, String)>>);

impl ShortForms {
    /// Returns the [`short_form`] of a command, without the ends of a long key and value.
    pub fn get(&self, payload: &Payload) -> String {
        match payload {
            // A short command is stored in its entry.
            Payload::Command(bytes) if bytes.len() > 2 * MAX_CHARS => {
                let mut forms = self.0.borrow_mut();
                // The copy of the payload keeps the address from being reused.
                let (_, form) =
                    forms.entry(bytes.as_ptr()).or_insert_with(|| (payload.clone(), clipped(payload)));
                form.clone()
            }
            _ => short_form(payload),
        }
    }
}

fn clipped(payload: &Payload) -> String {
    let whole = short_form(payload);
    let parts: Vec<String> =
        whole.splitn(2, '=').map(|part| part.chars().take(MAX_CHARS).collect()).collect();
    parts.join("=")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views::LogView;
    use crate::stage::logs::cell::{Cell, LETTER, shapes_in_row};
    use crate::stage::logs::command_label::{KeyForms, ShortForm};
    use crate::stage::logs::window::Window;
    use raftglass_raft::Index;
    use raftglass_script::script::{Script, run};

    #[test]
    fn each_long_command_is_read_once_and_gets_the_same_label() {
        let commands = [
            "set x @",
            "set @ 5",
            "set @ @",
            "set x @ 5",
            "cas x @ 5",
            "get @",
            "c1#1 set x @",
            "set x \\\"a @=b\\\"",
            "@",
        ];
        for long in ["y".repeat(2_000), "张".repeat(700)] {
            let lines = commands.map(|command| format!("propose S1 \"{}\"\n", command.replace('@', &long)));
            let script = format!("raftglass servers=3 noop=off\nelect S1\n{}wait 200ms", lines.concat());
            let world = run(&Script::parse(&script).expect("a script")).expect("it runs");
            let logs: Vec<_> = world.servers().map(|server| LogView::new(server, &world, None)).collect();
            let forms = ShortForms::default();
            for column in [40.0, 64.0, 120.0] {
                let cell = Cell { column, height: 34, letter: LETTER, has_term: true, has_only_term: false };
                let window = Window { first: 1, columns: commands.len() as u64, cut: 0.0, column };
                let draw = |short_form: ShortForm| -> Vec<String> {
                    let keys = KeyForms::of(&logs, &window, cell, short_form);
                    let cells = (1..=window.columns).flat_map(|index| {
                        shapes_in_row(&logs[2], Index(index), false, cell, &keys, short_form)
                    });
                    cells.map(|shape| shape.to_string()).collect()
                };
                assert_eq!(draw(&|payload| forms.get(payload)), draw(&short_form), "{column}");
            }
            assert_eq!(forms.0.borrow().len(), commands.len());
        }
    }
}
