//! A run that another tab has open.

use super::harness::{
    below, clean, close, commit, committed, ready, ready_from, request, run, sleep, try_open, unheard,
};
use raftglass::browser::{Opened, Request, RunChoice, open};
use raftglass::run::{MemoryOnlyReason, OpenResult, Persistence};
use raftglass::sim::Setup;
use wasm_bindgen::JsValue;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
async fn the_second_tab_is_told_and_gets_a_copy_or_a_view() {
    clean();
    let mut first = ready("free").await;
    commit(&mut first, "set x 1");
    first.save();
    let before = below("raftglass/1/free/");
    let Opened::Elsewhere(elsewhere) = try_open("free").await else { panic!("two tabs write one run") };
    assert_eq!(elsewhere.run(), &run("free"));

    let mut view = ready_from(elsewhere.clone().view(unheard()).await);
    assert_eq!(view.persistence(), Persistence::Memory(MemoryOnlyReason::View));
    assert_eq!(view.world().digest(), first.world().digest());
    commit(&mut view, "set x 2");

    let mut copy = ready_from(elsewhere.copy(unheard()).await);
    assert_eq!((copy.open_result(), copy.persistence()), (&OpenResult::Copied, Persistence::Saved));
    assert_eq!(copy.world().digest(), first.world().digest());
    commit(&mut copy, "set x 3");
    let id = copy.run().unwrap().clone();
    assert_ne!(id, run("free"));
    assert_eq!(below("raftglass/1/free/"), before, "neither writes the run");

    // A copy is a run like any other.
    let entries = committed(&mut copy);
    close(copy).await;
    let mut copy = ready(&id.to_string()).await;
    assert_eq!(copy.open_result(), &OpenResult::Resumed);
    assert_eq!(committed(&mut copy), entries + 1);
    drop((first, view, copy));
    sleep(0).await;
    let first = ready("free").await;
    assert_eq!(first.open_result(), &OpenResult::Resumed, "closed there, it can be opened here");
    close(first).await;
    clean();
}

/// The tab comes to another address, where no run was open in it.
fn another_address() {
    let history = web_sys::window().and_then(|window| window.history().ok()).expect("a tab's history");
    history.replace_state(&JsValue::NULL, "").expect("what it holds can be changed");
}

#[wasm_bindgen_test]
async fn the_last_run_is_opened_unless_something_else_is_wanted() {
    clean();
    let open_last = async |servers: Option<u8>, seed: Option<u64>| {
        let setup = Setup::new(seed.unwrap_or(7), servers.unwrap_or(5));
        ready_from(open(Request { which: RunChoice::Last { servers, seed }, setup }, unheard()).await)
    };
    let first = open_last(None, None).await;
    let name = first.run().unwrap().clone();
    assert_eq!(first.open_result(), &OpenResult::New);
    close(first).await;
    for (servers, seed) in [(None, None), (Some(5), None), (None, Some(7)), (Some(5), Some(7))] {
        let again = open_last(servers, seed).await;
        assert_eq!(
            (again.run(), again.open_result()),
            (Some(&name), &OpenResult::Resumed),
            "{servers:?} {seed:?}"
        );
        close(again).await;
    }
    // Another number of servers is another run, and the old one stays. A reload would open the old one all the same.
    another_address();
    let other = open_last(Some(3), None).await;
    assert_eq!((other.open_result(), other.world().servers().len()), (&OpenResult::New, 3));
    assert_ne!(other.run(), Some(&name));
    close(other).await;
    let again = open_last(Some(5), None).await;
    assert_eq!(
        (again.open_result(), again.world().servers().len()),
        (&OpenResult::Resumed, 3),
        "after a reload"
    );
    close(again).await;
    another_address();
    let seed = open_last(None, Some(8)).await;
    assert_eq!((seed.open_result(), seed.world().setup().seed), (&OpenResult::New, 8));
    close(seed).await;
    assert_eq!(raftglass::browser::runs().len(), 3);
    clean();
}

#[wasm_bindgen_test]
async fn an_embedded_cluster_without_a_name_writes_nothing() {
    clean();
    let request = Request { which: RunChoice::Memory, ..request("free") };
    let mut session = ready_from(open(request, unheard()).await);
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Asked));
    commit(&mut session, "set x 1");
    session.save();
    assert!(below("").is_empty());
}
