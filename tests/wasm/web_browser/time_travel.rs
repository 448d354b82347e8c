//! Tests that viewing the past writes nothing to localStorage, and that branching writes only the cells that
//! differ.

use super::harness::{
    JsPatch, assert_mirrored, clear_storage, close, commit, elect, eval_js, leader, open_session, play,
    stored_under,
};
use raftglass::run::OpenResult;
use raftglass::run::travel::HistoryRebuild;
use raftglass::sim::{Action, Micros, Place, ReplayEnd};
use wasm_bindgen_test::wasm_bindgen_test;

/// JavaScript that counts the calls that modify the storage.
const START_COUNTING: &str = "globalThis.changes = 0; for (const name of ['setItem', 'removeItem']) {
    const own = Storage.prototype[name];
    Storage.prototype[`own_${name}`] = own;
    Storage.prototype[name] = function (...given) { globalThis.changes += 1; return own.apply(this, given); };
}";
const STOP_COUNTING: &str = "for (const name of ['setItem', 'removeItem']) {
    Storage.prototype[name] = Storage.prototype[`own_${name}`];
    delete Storage.prototype[`own_${name}`];
}";

fn changes() -> usize {
    eval_js("globalThis.changes").as_f64().unwrap() as usize
}

#[wasm_bindgen_test]
async fn seeking_writes_nothing_and_branching_writes_only_differences() {
    clear_storage();
    let mut session = open_session("free").await;
    for number in 0..70 {
        commit(&mut session, &format!("set x {number}"));
    }
    session.save();
    let mut travel = HistoryRebuild::begin(&session).unwrap().finish(&mut session).unwrap();
    let (root, head, before) = (travel.active(), Place::of(session.world()), stored_under(""));
    let counted = JsPatch::new(START_COUNTING, STOP_COUNTING);
    for fifths in [3, 1, 4, 2] {
        travel.seek(&mut session, root, ReplayEnd::Time(Micros(head.at.0 / 5 * fifths)));
        travel.advance(&mut session, 16.0, 1_000_000);
        session.save();
    }
    assert!(session.is_past());
    assert_eq!((changes(), stored_under("")), (0, before.clone()));

    let place = Place::of(session.world());
    let server = leader(session.world()).unwrap();
    let (_, turn) = travel.act(&mut session, Action::Reload { server }).unwrap();
    let rewritten = turn.unwrap().rewritten.unwrap();
    // The header is written twice, and one key is set and removed to measure the free space.
    assert_eq!(changes(), rewritten.record + rewritten.cells + 4);
    assert_eq!(rewritten.all + 1, stored_under("raftglass/1/free/").len());
    drop(counted);
    assert_mirrored("free", session.world());
    play(&mut session, 320);
    elect(&mut session);
    session.save();
    let now = session.now();
    close(session).await;

    let session = open_session("free").await;
    assert_eq!((session.open_result(), session.now()), (&OpenResult::Resumed, now));
    assert!(session.world().record().actions().iter().any(|placed| placed.place() == place));
    assert_mirrored("free", session.world());
    close(session).await;
    clear_storage();
}
