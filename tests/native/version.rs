//! Checks that `index.html` states the version and the engine, so that both are known even if the program
//! fails to start.

#[test]
fn the_page_names_the_version_and_the_engine() {
    let page = include_str!("../../index.html");
    let engine = raftglass::sim::ENGINE;
    let expected = format!("data-version=\"{}\" data-engine=\"{engine}\"", env!("CARGO_PKG_VERSION"));
    assert!(page.contains(&expected), "index.html lacks {expected}");
}
