//! Bindings for the CLI of the npm package, whose host is `www/api/cli.js`.

use super::error_formatting::error_line;
use super::host::{Host, MAX_SCRIPT_BYTES, ReadError};
use super::http_settings;
use super::outcome::Outcome;
use js_sys::{Array, Uint8Array};
use raftglass_text::{self as text, Language};
use raftglass_trace::MAX_TRACE_BYTES;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// A JavaScript object that implements the methods of [`Host`].
    pub type NodeHost;

    /// Returns the bytes of a file, but at most `longest + 1`, or an error code such as `ENOENT`.
    #[wasm_bindgen(method, structural)]
    fn read(this: &NodeHost, name: &str, longest: usize) -> JsValue;

    /// Like `read`, for a file that may then be overwritten. A pipe or a device counts as empty.
    #[wasm_bindgen(method, structural, js_name = readOutput)]
    fn read_output(this: &NodeHost, name: &str, longest: usize) -> JsValue;

    #[wasm_bindgen(method, structural)]
    fn say(this: &NodeHost, line: &str);

    #[wasm_bindgen(method, structural)]
    fn complain(this: &NodeHost, line: &str);

    #[wasm_bindgen(method, structural, getter, js_name = hasColour)]
    fn has_colour(this: &NodeHost) -> bool;

    #[wasm_bindgen(method, structural, getter, js_name = hasSite)]
    fn has_site(this: &NodeHost) -> bool;

    /// Replaces the progress line, if the output is a terminal.
    #[wasm_bindgen(method, structural)]
    fn progress(this: &NodeHost, text: &str);

    /// Returns the names and contents of the page's files, alternating, or `null` if the package has no page.
    #[wasm_bindgen(method, structural)]
    fn site(this: &NodeHost) -> Option<Array>;

    /// Writes a file, and returns an error on failure: `if_input` for a file that was read.
    #[wasm_bindgen(method, structural)]
    fn write(this: &NodeHost, name: &str, bytes: &[u8], if_input: &str) -> Option<String>;

    /// Starts serving the page. Returns `false` if the package has no page.
    #[wasm_bindgen(method, structural)]
    fn serve(this: &NodeHost, port: Option<u16>) -> bool;

    /// Starts serving the page and a trace, and opens the page's URL with `fragment` appended. `grows`
    /// rereads the file as it grows. Returns `false` if the package has no page.
    #[wasm_bindgen(method, structural)]
    fn show(this: &NodeHost, file: &str, trace: &[u8], grows: bool, fragment: &str) -> bool;
}

impl Host for &NodeHost {
    fn read(&mut self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.read_up_to(name, MAX_SCRIPT_BYTES)
    }

    fn read_beginning(&mut self, name: &str, max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        to_bytes(&NodeHost::read(self, name, max_bytes))
    }

    fn read_output(&mut self, name: &str, max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        to_bytes(&NodeHost::read_output(self, name, max_bytes))
    }

    fn random(&mut self) -> Option<u64> {
        /// 2^53, the number of non-negative integers that a JavaScript number holds exactly.
        const RANGE: f64 = 9_007_199_254_740_992.0;
        Some((js_sys::Math::random() * RANGE) as u64)
    }

    fn print(&mut self, line: &str) {
        NodeHost::say(self, line);
    }

    fn print_error(&mut self, line: &str) {
        NodeHost::complain(self, line);
    }

    fn has_colour(&self) -> bool {
        NodeHost::has_colour(self)
    }

    fn has_site(&self) -> bool {
        NodeHost::has_site(self)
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
        NodeHost::write(self, name, bytes, text::cli::IS_INPUT.as_str()).map_or(Ok(()), Err)
    }

    fn serve(&mut self, port: Option<u16>) -> Option<Outcome> {
        NodeHost::serve(self, port).then_some(Outcome::Passed)
    }

    fn show(&mut self, file: &str, trace: Vec<u8>, grows: bool) -> Option<Outcome> {
        let fragment = http_settings::trace_fragment(file, grows);
        NodeHost::show(self, file, &trace, grows, &fragment).then_some(Outcome::Passed)
    }
}

/// Converts the result of a read, which is either bytes or an error code.
fn to_bytes(read: &JsValue) -> Result<Vec<u8>, ReadError> {
    match read.as_string().as_deref() {
        None => Ok(Uint8Array::new(read).to_vec()),
        Some("ENOENT") => Err(ReadError::Missing),
        Some("EISDIR") => Err(ReadError::Folder),
        Some("EACCES" | "EPERM") => Err(ReadError::Forbidden),
        Some(code) => Err(ReadError::Refused(code.to_owned())),
    }
}

/// Runs the CLI in the language of `locale`, such as `zh-CN`, and returns the exit status.
#[wasm_bindgen(js_name = runCommand)]
#[must_use]
pub fn run_command(arguments: Vec<String>, locale: &str, host: &NodeHost) -> u8 {
    text::set_language(Language::of_tag(locale).and_then(Language::catalogue));
    super::run(&arguments, &mut &*host).status()
}

/// Returns the largest file size that any subcommand accepts, in bytes. The host needs it to read standard
/// input before the subcommand is known.
#[wasm_bindgen(js_name = longestFile)]
#[must_use]
pub fn longest_file() -> usize {
    MAX_SCRIPT_BYTES.max(MAX_TRACE_BYTES)
}

/// Returns the ports on which to try serving the page, in order: only `asked`, or else 8080 to 8099 and
/// finally 0 (any free port).
#[wasm_bindgen(js_name = portsFor)]
#[must_use]
pub fn ports_for(port: Option<u16>) -> Vec<u16> {
    http_settings::ports(port)
}

/// Returns the name of the page's file for an HTTP request target, such as `index.html` for `/`.
#[wasm_bindgen(js_name = fileOf)]
#[must_use]
pub fn file_of(target: &str) -> String {
    http_settings::file_of(target)
}

/// Returns the HTTP response headers for a file of the page, as a flat list of alternating names and values.
#[wasm_bindgen(js_name = headersOf)]
#[must_use]
pub fn headers_of(file: &str) -> Vec<String> {
    flatten_headers(&http_settings::headers(file))
}

/// Returns the HTTP response headers for a served trace, as a flat list of alternating names and values.
#[wasm_bindgen(js_name = traceHeaders)]
#[must_use]
pub fn trace_headers() -> Vec<String> {
    flatten_headers(&http_settings::trace_headers())
}

fn flatten_headers(headers: &[(&str, &str)]) -> Vec<String> {
    headers.iter().flat_map(|(name, value)| [(*name).to_owned(), (*value).to_owned()]).collect()
}

/// Returns the message that announces the page's URL.
#[wasm_bindgen]
#[must_use]
pub fn served(address: &str) -> String {
    text::cli::served(address)
}

/// Returns the message that announces the URL at which a trace is shown.
#[wasm_bindgen]
#[must_use]
pub fn opened(file: &str, address: &str) -> String {
    text::cli::opened(file, address)
}

/// Returns the error message for output that could not be written.
#[wasm_bindgen(js_name = outputLost)]
#[must_use]
pub fn output_lost(why: &str) -> String {
    error_line(&text::cli::output_lost(why))
}

/// Returns the error message for a port on which the page cannot be served: it is in use if `taken` is set,
/// and otherwise `why` is the system's error.
#[wasm_bindgen(js_name = notServed)]
#[must_use]
pub fn not_served(port: u16, taken: bool, why: &str) -> String {
    error_line(&text::cli::not_served(port, taken, why))
}
