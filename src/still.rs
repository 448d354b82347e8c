//! `still.wasm`, which draws the figures of a host page for printing. `www/embedding/still.js` calls it
//! synchronously, and creates a new instance for each figure, so memory is never freed.
//!
//! It must not link the `raftglass` library, which would add the whole page, and must need no imports: see
//! `tools/site/still.mjs`.

use raftglass_view::share::picture::{PrintError, Printout, printout};
use std::cell::RefCell;

thread_local! {
    static INPUT: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Returns a buffer of `length` bytes, for the figure's URL query followed by its script file, if any.
#[unsafe(no_mangle)]
pub extern "C" fn allocate(length: usize) -> *mut u8 {
    INPUT.with_borrow_mut(|input| {
        input.resize(length, 0);
        input.as_mut_ptr()
    })
}

/// Draws the figure in the buffer. Returns a NUL-terminated text of three lines, each of which may be empty:
/// the URL of a file that is needed, the title, and the SVG. After a failure, the text is empty.
#[unsafe(no_mangle)]
pub extern "C" fn render(query_length: usize) -> *const u8 {
    let input = INPUT.take();
    let (query, file) = input.split_at(query_length.min(input.len()));
    let join = |lines: [&str; 3]| lines.map(|line| line.replace(['\n', '\0'], "")).join("\n");
    let reply = match printout(&String::from_utf8_lossy(query), (!file.is_empty()).then_some(file)) {
        Ok(Printout { title, svg }) => join(["", &title, &svg.unwrap_or_default()]),
        Err(PrintError::NeedsFile(url)) => join([&url, "", ""]),
        Err(PrintError::Invalid) => String::new(),
    };
    (reply + "\0").leak().as_ptr()
}

fn main() {}
