//! Checks the constants that are repeated in files which run without the program.

/// The version and the engine are known even if the program fails to start.
#[test]
fn the_page_names_the_version_and_the_engine() {
    let page = include_str!("../../index.html");
    let engine = raftglass::sim::ENGINE;
    let expected = format!("data-version=\"{}\" data-engine=\"{engine}\"", env!("CARGO_PKG_VERSION"));
    assert!(page.contains(&expected), "index.html lacks {expected}");
}

#[test]
fn the_element_has_the_same_url_limit() {
    let expected = format!("const MAX_LINK_LENGTH = {};", raftglass::embed::MAX_URL_CHARS);
    assert!(include_str!("../../www/embed.js").replace("_000;", "000;").contains(&expected));
}
