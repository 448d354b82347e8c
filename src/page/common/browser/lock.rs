//! The lock that lets only one tab write a run: a Web Lock, or else a lease (an expiring claim) in storage.
//! Between the iframes of one tab, it is a window property.

use super::web_storage::{Area, WebStorage};
use super::{random, wait};
use crate::page::common::dom::clock::unix_ms;
use crate::page::common::dom::js::{self, property};
use crate::page::common::dom::query;
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Function, Reflect};
use raftglass_run::{Lease, Permit, RunId};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::JsFuture;
use web_sys::Window;

/// The result of an attempt to acquire a run's lock.
pub enum Locked {
    /// This tab has acquired the lock.
    Here(TabLock),
    /// Another tab or iframe holds the lock.
    Elsewhere,
}

/// The exclusive right to write a run. It is released when dropped and on `pagehide`.
///
/// A page that is restored from the back-forward cache reloads, because another tab may have written the run.
pub struct TabLock {
    /// The underlying lock; `None` after `pagehide`.
    kind: Rc<RefCell<Option<LockKind>>>,
    _listeners: [EventListener; 2],
}

enum LockKind {
    /// A lock of the Web Locks API.
    Web { _lock: WebLock },
    /// A lease (an expiring claim) in storage, used if Web Locks are unavailable (as on plain HTTP) or
    /// denied.
    Lease(LeaseGuard),
    /// A lock between the iframes of one tab, for runs in sessionStorage.
    Frame { _lock: FrameLock },
}

impl TabLock {
    fn new(kind: LockKind) -> Option<TabLock> {
        let window = web_sys::window()?;
        let kind = Rc::new(RefCell::new(Some(kind)));
        let (on_hide, on_show) = (Rc::clone(&kind), Rc::clone(&kind));
        let listeners = [
            EventListener::new(&window, "pagehide", move |_| drop(on_hide.take())),
            EventListener::new(&window.clone(), "pageshow", move |_| {
                if on_show.borrow().is_none() {
                    let _ = window.location().reload();
                }
            }),
        ];
        Some(TabLock { kind, _listeners: listeners })
    }

    /// Returns whether this tab still holds the lock. Before `pagehide`, only a lease can be lost: to another
    /// tab, while the browser kept this one from renewing it.
    #[must_use]
    pub fn is_held(&self) -> bool {
        match &*self.kind.borrow() {
            // Check the storage, not the last renewal: a tab that was frozen may write before it renews.
            Some(LockKind::Lease(guard)) => guard.claim.is_held(),
            kind => kind.is_some(),
        }
    }
}

impl Permit for TabLock {
    fn holds(&self) -> bool {
        self.is_held()
    }
}

/// The number of attempts to acquire a lock, and the milliseconds between them. After a reload, the previous
/// page's lock is released with a short delay.
const LOCK_RETRIES: (u32, u32) = (20, 25);

/// Acquires the lock for writing `run`, retrying briefly. Returns [`Locked::Elsewhere`] if another tab still
/// holds it.
///
/// Uses the Web Locks API or, if that is unavailable or denied, a lease in `storage`. A run in sessionStorage
/// belongs to one tab, so only that tab's iframes compete for it.
pub async fn lock(run: &RunId, storage: &WebStorage) -> Locked {
    for _ in 1..LOCK_RETRIES.0 {
        if let Locked::Here(lock) = try_lock(run, storage).await {
            return Locked::Here(lock);
        }
        TimeoutFuture::new(LOCK_RETRIES.1).await;
    }
    try_lock(run, storage).await
}

/// Makes one attempt to acquire the lock for writing `run`.
pub(super) async fn try_lock(run: &RunId, storage: &WebStorage) -> Locked {
    let locked = match storage.area() {
        Area::Session => {
            FrameLock::acquire(run).and_then(|lock| TabLock::new(LockKind::Frame { _lock: lock }))
        }
        Area::Local => match web_lock(&format!("raftglass/{run}")).await {
            Some(locked) => return locked,
            None => acquire_lease(run, storage).await,
        },
    };
    locked.map_or(Locked::Elsewhere, Locked::Here)
}

/// Tries to acquire a Web Lock. Returns `None` if Web Locks are unavailable or denied.
async fn web_lock(name: &str) -> Option<Locked> {
    let locks = property(&property(web_sys::window()?.as_ref(), "navigator")?, "locks")?;
    let options = js::object(&[("ifAvailable", true.into())]);

    let (decision, resolve) = wait::promise()?;
    let held = Rc::new(RefCell::new(None));
    let callback = lock_callback(resolve.clone(), Rc::clone(&held));
    let request = js::call(&locks, "request", &[&name.into(), &options, &callback])?;
    // The request's promise settles when the lock is released. It is rejected earlier only if the browser
    // denies locks.
    let denied = Closure::once(move |_: JsValue| call(&resolve, &JsValue::NULL)).into_js_value();
    js::call(&request, "catch", &[&denied])?;

    let granted = JsFuture::from(decision).await.ok()?.as_bool()?;
    let release = held.take();
    Some(match release {
        Some(release) if granted => Locked::Here(TabLock::new(LockKind::Web { _lock: WebLock(release) })?),
        _ => Locked::Elsewhere,
    })
}

/// Returns the callback for `navigator.locks.request`, which receives the lock, or null if another tab holds
/// it. The callback passes the outcome to `resolve`, and stores the function that releases the lock in
/// `held`.
fn lock_callback(resolve: Function, held: Rc<RefCell<Option<Function>>>) -> JsValue {
    Closure::once(move |lock: JsValue| -> JsValue {
        if lock.is_null_or_undefined() {
            call(&resolve, &JsValue::FALSE);
            return JsValue::UNDEFINED;
        }
        let Some((holding, release)) = wait::promise() else { return JsValue::UNDEFINED };
        held.replace(Some(release));
        call(&resolve, &JsValue::TRUE);
        holding.into()
    })
    .into_js_value()
}

fn call(function: &Function, argument: &JsValue) {
    // A promise's resolve function never throws.
    let _ = function.call1(&JsValue::UNDEFINED, argument);
}

/// A held Web Lock. Dropping it calls the function that releases the lock.
struct WebLock(Function);

impl Drop for WebLock {
    fn drop(&mut self) {
        call(&self.0, &JsValue::UNDEFINED);
    }
}

/// Tries to lock the run with a lease (an expiring claim) in storage. Returns `None` if another tab has the
/// lease.
async fn acquire_lease(run: &RunId, storage: &WebStorage) -> Option<TabLock> {
    // Without randomness all tabs would have the same ID and mistake each other's lease for their own, so
    // fail instead.
    let lease = Lease::new(run, random::bits()?);
    if !lease.is_free(storage, unix_ms()) {
        return None;
    }
    // Create the guard before waiting, because the page may be unloaded at any time.
    let lock = TabLock::new(LockKind::Lease(LeaseGuard::start(lease, storage.clone())))?;
    // Another tab may have claimed the lease at the same time; the last writer wins.
    TimeoutFuture::new(Lease::SETTLE_MS.unsigned_abs()).await;
    lock.is_held().then_some(lock)
}

/// A guard that renews a lease periodically and releases it when dropped.
struct LeaseGuard {
    claim: Rc<Claim>,
    _renewal_timer: Interval,
    _visibility_listener: Option<EventListener>,
}

/// This tab's claim on a lease.
struct Claim {
    lease: Lease,
    storage: WebStorage,
    /// The time at which the lease expires, or `None` until it is written, which a full storage prevents.
    expiry_ms: Cell<Option<u64>>,
}

impl LeaseGuard {
    fn start(lease: Lease, storage: WebStorage) -> LeaseGuard {
        let document = query::document();
        let claim = Rc::new(Claim { lease, storage, expiry_ms: Cell::new(None) });
        claim.is_held();
        let renewed = claim.clone();
        let page = document.clone();
        let renew = Rc::new(move || renewed.renew(page.as_ref().is_some_and(web_sys::Document::hidden)));
        let on_tick = renew.clone();
        let renewal_timer = Interval::new(Lease::RENEW_INTERVAL_MS.unsigned_abs(), move || on_tick());
        let visibility_listener =
            document.map(|document| EventListener::new(&document, "visibilitychange", move |_| renew()));
        LeaseGuard { claim, _renewal_timer: renewal_timer, _visibility_listener: visibility_listener }
    }
}

impl Claim {
    /// Returns whether this tab may write the run. While the storage is too full for the lease, it may unless
    /// another tab holds it, so that runs can still be opened and deleted.
    fn is_held(&self) -> bool {
        let mut storage = self.storage.clone();
        let now = unix_ms();
        if let Some(expiry) = self.expiry_ms.get() {
            self.lease.restore(&mut storage, now, expiry);
            return self.lease.is_mine(&storage);
        }
        if self.lease.claim(&mut storage, now) {
            self.expiry_ms.set(Some(now + Lease::LIFE_MS));
        }
        self.lease.is_free(&storage, now)
    }

    fn renew(&self, is_hidden: bool) {
        let renew = if is_hidden { Lease::renew_hidden } else { Lease::renew };
        let life = if is_hidden { Lease::HIDDEN_LIFE_MS } else { Lease::LIFE_MS };
        let now = unix_ms();
        if self.is_held() && renew(&self.lease, &mut self.storage.clone(), now) {
            self.expiry_ms.set(Some(now + life));
        } else if self.expiry_ms.get().is_some() {
            // Another tab has the lease, and may release it before this one would have expired.
            self.expiry_ms.set(Some(now));
        }
    }
}

impl Drop for LeaseGuard {
    fn drop(&mut self) {
        self.claim.lease.give_back(&mut self.claim.storage.clone());
    }
}

/// Locks a run in sessionStorage with a property of this frame's window, which disappears with the frame. sessionStorage cannot
/// hold the lock, because it is copied with its tab.
struct FrameLock {
    window: Window,
    name: JsValue,
}

impl FrameLock {
    /// Acquires the lock. Returns `None` if this frame or another frame of this tab has the run open.
    fn acquire(run: &RunId) -> Option<FrameLock> {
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

/// Returns whether a window or any of its frames has the lock property `name`. Cross-origin frames are
/// inaccessible, but use a different storage anyway.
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
