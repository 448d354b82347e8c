//! The program as the npm package has it: `www/api/cli.js` is its host.

use super::host::{Host, LONGEST_SCRIPT, Unread};
use super::outcome::Outcome;
use super::site;
use js_sys::{Array, Uint8Array};
use raftglass_text::{self as text, Language};
use raftglass_trace::MAX_TRACE_BYTES;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// An object with the methods of a [`Host`].
    pub type NodeHost;

    /// The bytes of a file, if they are not more than so many, or a word that says why there are none.
    #[wasm_bindgen(method, structural)]
    fn read(this: &NodeHost, name: &str, longest: usize) -> JsValue;

    #[wasm_bindgen(method, structural)]
    fn say(this: &NodeHost, line: &str);

    #[wasm_bindgen(method, structural)]
    fn complain(this: &NodeHost, line: &str);

    /// Shows a text in the place of the one before, in a terminal only.
    #[wasm_bindgen(method, structural)]
    fn progress(this: &NodeHost, text: &str);

    /// The names and the bytes of the page's files in turn; `null` if the package has none.
    #[wasm_bindgen(method, structural)]
    fn site(this: &NodeHost) -> Option<Array>;

    /// Writes a file; a word that says why it was not.
    #[wasm_bindgen(method, structural)]
    fn write(this: &NodeHost, name: &str, bytes: &[u8]) -> Option<String>;

    /// Begins to serve the page; `false` if the package has none.
    #[wasm_bindgen(method, structural)]
    fn serve(this: &NodeHost, port: Option<u16>) -> bool;

    /// Begins to serve it beside a trace, which it opens at an address that ends so.
    #[wasm_bindgen(method, structural)]
    fn show(this: &NodeHost, file: &str, trace: &[u8], grows: bool, fragment: &str) -> bool;
}

impl Host for &NodeHost {
    fn read(&mut self, name: &str) -> Result<Vec<u8>, Unread> {
        self.read_up_to(name, LONGEST_SCRIPT)
    }

    fn read_up_to(&mut self, name: &str, longest: usize) -> Result<Vec<u8>, Unread> {
        let read = NodeHost::read(self, name, longest);
        match read.as_string().as_deref() {
            None => Ok(Uint8Array::new(&read).to_vec()),
            Some("ENOENT") => Err(Unread::Missing),
            Some("EISDIR") => Err(Unread::Folder),
            Some("EACCES" | "EPERM") => Err(Unread::Forbidden),
            Some("EFBIG") => Err(Unread::TooLong),
            Some(code) => Err(Unread::Refused(code.to_owned())),
        }
    }

    fn random(&mut self) -> Option<u64> {
        /// All whole numbers that a number of JavaScript can be.
        const RANGE: f64 = 9_007_199_254_740_992.0;
        Some((js_sys::Math::random() * RANGE) as u64)
    }

    fn say(&mut self, line: &str) {
        NodeHost::say(self, line);
    }

    fn complain(&mut self, line: &str) {
        NodeHost::complain(self, line);
    }

    fn progress(&mut self, text: &str) {
        NodeHost::progress(self, text);
    }

    fn site(&mut self) -> Option<Vec<(String, Vec<u8>)>> {
        let files = NodeHost::site(self)?.to_vec();
        let file =
            |pair: &[JsValue]| Some((pair.first()?.as_string()?, Uint8Array::new(pair.get(1)?).to_vec()));
        files.chunks(2).map(file).collect()
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        NodeHost::write(self, name, bytes).map_or(Ok(()), Err)
    }

    fn serve(&mut self, port: Option<u16>) -> Option<Outcome> {
        NodeHost::serve(self, port).then_some(Outcome::Passed)
    }

    fn show(&mut self, file: &str, trace: Vec<u8>, grows: bool) -> Option<Outcome> {
        let fragment = site::trace_fragment(file, grows);
        NodeHost::show(self, file, &trace, grows, &fragment).then_some(Outcome::Passed)
    }
}

/// Does what the words after the program's name say, in the language of a locale such as `zh-CN`; the exit status.
#[wasm_bindgen(js_name = runCommand)]
#[must_use]
pub fn run_command(arguments: Vec<String>, locale: &str, host: &NodeHost) -> u8 {
    text::set_language(Language::of_tag(locale).and_then(Language::catalogue));
    super::run(&arguments, &mut &*host).status()
}

/// The length of the longest file that a command reads: standard input is read before it is known which.
#[wasm_bindgen(js_name = longestFile)]
#[must_use]
pub fn longest_file() -> usize {
    LONGEST_SCRIPT.max(MAX_TRACE_BYTES)
}

/// [`site::ports`].
#[wasm_bindgen(js_name = portsFor)]
#[must_use]
pub fn ports_for(asked: Option<u16>) -> Vec<u16> {
    site::ports(asked)
}

/// [`site::file_of`].
#[wasm_bindgen(js_name = fileOf)]
#[must_use]
pub fn file_of(target: &str) -> String {
    site::file_of(target)
}

/// [`site::headers`]: each name, and its value after it.
#[wasm_bindgen(js_name = headersOf)]
#[must_use]
pub fn headers_of(file: &str) -> Vec<String> {
    in_turn(&site::headers(file))
}

/// [`site::trace_headers`], likewise.
#[wasm_bindgen(js_name = traceHeaders)]
#[must_use]
pub fn trace_headers() -> Vec<String> {
    in_turn(&site::trace_headers())
}

fn in_turn(headers: &[(&str, &str)]) -> Vec<String> {
    headers.iter().flat_map(|(name, value)| [(*name).to_owned(), (*value).to_owned()]).collect()
}

/// What is said when the page can be opened.
#[wasm_bindgen]
#[must_use]
pub fn served(address: &str) -> String {
    text::cli::served(address)
}

/// What is said when it shows a trace.
#[wasm_bindgen]
#[must_use]
pub fn opened(file: &str, address: &str) -> String {
    text::cli::opened(file, address)
}

/// What is said when some of the output is lost.
#[wasm_bindgen(js_name = outputLost)]
#[must_use]
pub fn output_lost(why: &str) -> String {
    text::cli::output_lost(why)
}

/// What is said when it cannot be.
#[wasm_bindgen(js_name = notServed)]
#[must_use]
pub fn not_served(port: u16, taken: bool, why: &str) -> String {
    text::cli::not_served(port, taken, why)
}
