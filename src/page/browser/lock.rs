//! The lock that lets only one tab write a run: a Web Lock, else a lease in storage; between a tab's iframes, a window
//! property.

use super::web_storage::{Area, WebStorage};
use super::{random, wait};
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use js_sys::{Function, Object, Promise, Reflect};
use raftglass_run::{Lease, Permit, RunId};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Window;

/// The result of asking for the lock.
#[derive(Debug)]
pub enum Locked {
    Here(TabLock),
    Elsewhere,
}

/// The right to write a run, given back when dropped and when the page goes.
///
/// A page that comes back from the back-forward cache reloads, because another tab may have written the run.
#[derive(Debug)]
pub struct TabLock {
    /// `None` once the page has gone.
    kind: Rc<RefCell<Option<Kind>>>,
    _listeners: [EventListener; 2],
}

#[derive(Debug)]
enum Kind {
    /// The Web Locks API.
    Web { _lock: WebLock },
    /// Where the browser has no locks, as on plain http, or denies them.
    Lease(LeaseKeeper),
    /// For runs that only this tab has.
    Frame { _lock: FrameLock },
}

impl TabLock {
    fn new(kind: Kind) -> Option<TabLock> {
        let window = web_sys::window()?;
        let kind = Rc::new(RefCell::new(Some(kind)));
        let (gone, back) = (Rc::clone(&kind), Rc::clone(&kind));
        let listeners = [
            EventListener::new(&window, "pagehide", move |_| drop(gone.take())),
            EventListener::new(&window.clone(), "pageshow", move |_| {
                if back.borrow().is_none() {
                    let _ = window.location().reload();
                }
            }),
        ];
        Some(TabLock { kind, _listeners: listeners })
    }

    /// Before `pagehide` only a lease can be lost: to another tab, while the browser kept this one from renewing it.
    #[must_use]
    pub fn is_held(&self) -> bool {
        match &*self.kind.borrow() {
            // Asks the storage, not the last renewal: a tab that was frozen may write before its next one.
            Some(Kind::Lease(keeper)) => keeper.lease.is_mine(&keeper.storage),
            kind => kind.is_some(),
        }
    }
}

impl Permit for TabLock {
    fn holds(&self) -> bool {
        self.is_held()
    }
}

/// Attempts, and milliseconds between them: the lock of the page before a reload is released a little late.
const TRIES: (u32, u32) = (20, 25);

/// Asks for the right to write `run`, without waiting for another tab to be closed.
///
/// The browser's lock manager decides; where it is missing or denied, a lease in `storage` does. A run in sessionStorage
/// is the tab's own, and only its frames have to agree.
pub async fn lock(run: &RunId, storage: &WebStorage) -> Locked {
    for _ in 1..TRIES.0 {
        if let Locked::Here(lock) = try_lock(run, storage).await {
            return Locked::Here(lock);
        }
        wait::milliseconds(TRIES.1).await;
    }
    try_lock(run, storage).await
}

pub(super) async fn try_lock(run: &RunId, storage: &WebStorage) -> Locked {
    let locked = match storage.area() {
        Area::Session => FrameLock::take(run).and_then(|lock| TabLock::new(Kind::Frame { _lock: lock })),
        Area::Local => match web_lock(&format!("raftglass/{run}")).await {
            Some(locked) => return locked,
            None => lease(run, storage).await,
        },
    };
    locked.map_or(Locked::Elsewhere, Locked::Here)
}

/// `None` where Web Locks are missing or denied.
async fn web_lock(name: &str) -> Option<Locked> {
    let locks = property(&property(web_sys::window()?.as_ref(), "navigator")?, "locks")?;
    let request: Function = property(&locks, "request")?.dyn_into().ok()?;
    let options = Object::new();
    Reflect::set(&options, &"ifAvailable".into(), &true.into()).ok()?;

    let (answered, answer) = wait::promise()?;
    let held = Rc::new(RefCell::new(None));
    let granted = on_decision(answer.clone(), Rc::clone(&held));
    let whole = request.call3(&locks, &name.into(), &options, &granted).ok()?;
    let whole: Promise = whole.dyn_into().ok()?;
    // The promise of the whole request ends with the lock; before that only a browser that denies locks ends it.
    let denied = Closure::once(move |_: JsValue| call(&answer, &JsValue::NULL)).into_js_value();
    let catch: Function = property(&whole, "catch")?.dyn_into().ok()?;
    catch.call1(&whole, &denied).ok()?;

    let granted = JsFuture::from(answered).await.ok()?.as_bool()?;
    let release = held.take();
    Some(match release {
        Some(release) if granted => Locked::Here(TabLock::new(Kind::Web { _lock: WebLock(release) })?),
        _ => Locked::Elsewhere,
    })
}

/// What the lock manager calls with the lock, or with null when another tab has it. The lock is held until the
/// promise that it returns is resolved: `held` is given the function that does so.
fn on_decision(answer: Function, held: Rc<RefCell<Option<Function>>>) -> JsValue {
    Closure::once(move |lock: JsValue| -> JsValue {
        if lock.is_null() || lock.is_undefined() {
            call(&answer, &JsValue::FALSE);
            return JsValue::UNDEFINED;
        }
        let Some((holding, release)) = wait::promise() else { return JsValue::UNDEFINED };
        held.replace(Some(release));
        call(&answer, &JsValue::TRUE);
        holding.into()
    })
    .into_js_value()
}

fn call(function: &Function, argument: &JsValue) {
    // A resolver never throws.
    let _ = function.call1(&JsValue::UNDEFINED, argument);
}

/// `None` for undefined and null.
fn property(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok().filter(|value| !value.is_undefined() && !value.is_null())
}

/// Calling the function releases the lock.
#[derive(Debug)]
struct WebLock(Function);

impl Drop for WebLock {
    fn drop(&mut self) {
        call(&self.0, &JsValue::UNDEFINED);
    }
}

async fn lease(run: &RunId, storage: &WebStorage) -> Option<TabLock> {
    // Without randomness all tabs are called 0, and each takes the other's lease for its own: better elsewhere.
    let lease = Lease::new(run, random::bits()?);
    if !lease.claim(&mut storage.clone(), wait::now()) {
        return None;
    }
    // Kept from now on, for the page may go at any moment.
    let lock = TabLock::new(Kind::Lease(LeaseKeeper::start(lease, storage.clone())))?;
    // Another tab may have claimed it in the same moment; the one that wrote last has it.
    wait::milliseconds(Lease::SETTLE_MS.unsigned_abs()).await;
    lock.is_held().then_some(lock)
}

/// Renews a lease as long as the page lives.
#[derive(Debug)]
struct LeaseKeeper {
    lease: Lease,
    storage: WebStorage,
    _beat: Interval,
    _hides: Option<EventListener>,
}

impl LeaseKeeper {
    fn start(lease: Lease, storage: WebStorage) -> LeaseKeeper {
        let document = web_sys::window().and_then(|window| window.document());
        let (renewed, at, page) = (lease.clone(), storage.clone(), document.clone());
        let renew = Rc::new(move || {
            let is_hidden = page.as_ref().is_some_and(web_sys::Document::hidden);
            let renew = if is_hidden { Lease::renew_hidden } else { Lease::renew };
            renew(&renewed, &mut at.clone(), wait::now());
        });
        let again = renew.clone();
        let beat = Interval::new(Lease::RENEW_INTERVAL_MS.unsigned_abs(), move || again());
        let hides =
            document.map(|document| EventListener::new(&document, "visibilitychange", move |_| renew()));
        LeaseKeeper { lease, storage, _beat: beat, _hides: hides }
    }
}

impl Drop for LeaseKeeper {
    fn drop(&mut self) {
        self.lease.give_back(&mut self.storage);
    }
}

/// Locks a run in sessionStorage with a property of this frame's window, which disappears with the frame. sessionStorage cannot
/// hold the lock, because it is copied with its tab.
#[derive(Debug)]
struct FrameLock {
    window: Window,
    name: JsValue,
}

impl FrameLock {
    /// `None` if this frame or another one of this tab has the run open.
    fn take(run: &RunId) -> Option<FrameLock> {
        let window = web_sys::window()?;
        let name = JsValue::from(format!("raftglass/{run}"));
        let top = window.top().ok()??;
        if is_open_in(&top, &name) {
            return None;
        }
        Reflect::set(&window, &name, &JsValue::TRUE).ok()?;
        Some(FrameLock { window, name })
    }
}

/// Searches a window and its frames. Cross-origin frames do not answer, and have other storages.
fn is_open_in(window: &JsValue, name: &JsValue) -> bool {
    let frames = Reflect::get(window, &"length".into()).ok().and_then(|length| length.as_f64());
    let frame = |number: u32| Reflect::get_u32(window, number).is_ok_and(|frame| is_open_in(&frame, name));
    Reflect::get(window, name).is_ok_and(|open| open.is_truthy())
        || (0..frames.unwrap_or(0.0) as u32).any(frame)
}

impl Drop for FrameLock {
    fn drop(&mut self) {
        let _ = Reflect::delete_property(&self.window, &self.name);
    }
}
