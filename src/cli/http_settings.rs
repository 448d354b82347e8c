//! HTTP ports, paths and headers for serving the page, shared by the native CLI and the npm package.

/// Default port of the page.
const DEFAULT_PORT: u16 = 8080;

/// Returns the ports to try, in order: only the requested one, or else 8080 to 8099 and finally 0 (any free
/// port).
#[must_use]
pub fn ports(requested: Option<u16>) -> Vec<u16> {
    requested.map_or_else(|| (DEFAULT_PORT..DEFAULT_PORT + 20).chain([0]).collect(), |port| vec![port])
}

/// Returns the name of the site's file for an HTTP request target.
///
/// Callers look the name up verbatim in the list of the site's files, which rules out path traversal.
#[must_use]
pub fn file_of(target: &str) -> String {
    let path = target.split(['?', '#']).next().unwrap_or_default();
    let path = path.strip_prefix('/').unwrap_or(path);
    if path.is_empty() || path.ends_with('/') { format!("{path}index.html") } else { path.to_owned() }
}

/// Returns the HTTP response headers for a file of the page.
#[must_use]
pub fn headers(file: &str) -> [(&'static str, &'static str); 4] {
    let extension = file.rsplit_once('.').map_or("", |(_, extension)| extension);
    let content_type = match extension {
        "css" => "text/css; charset=utf-8",
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "json" | "webmanifest" => "application/json",
        "png" => "image/png",
        "svg" => "image/svg+xml",
        "wasm" => "application/wasm",
        "md" | "raft" | "ts" | "txt" | "" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    };
    [
        ("content-type", content_type),
        ("x-content-type-options", "nosniff"),
        // A different version may later be served at the same URL.
        ("cache-control", "no-cache"),
        // A frame sandboxed without `allow-same-origin` has the origin `null` and may load scripts only with this.
        ("access-control-allow-origin", "*"),
    ]
}

/// Path at which `check --open` serves the trace. `trace?known=1234` returns a growing trace only if its
/// length is no longer 1234 bytes.
pub const TRACE: &str = "trace";

/// Returns the HTTP response headers for a trace. They omit the CORS header, so that other origins cannot
/// read it.
#[must_use]
pub fn trace_headers() -> [(&'static str, &'static str); 3] {
    let [content_type, sniffing, caching, _] = headers("");
    [content_type, sniffing, caching]
}

/// Returns the URL fragment that makes the page open the served trace. `grows` makes the page poll for
/// updates.
#[must_use]
pub fn trace_fragment(file: &str, grows: bool) -> String {
    let name = file.rsplit(['/', '\\']).next().unwrap_or_default();
    // Characters that need no escaping in a URL.
    let is_safe = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let name = name.chars().map(|letter| if is_safe(letter) { letter } else { '_' });
    format!("#{}={}", if grows { "watch" } else { "trace" }, name.collect::<String>())
}
