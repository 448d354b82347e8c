//! Escaping for HTML and SVG.

/// Escapes text for use between tags and in double-quoted attributes.
pub fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
