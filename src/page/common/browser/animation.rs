//! The page's only `requestAnimationFrame` loop.

use crate::page::common::dom::query::is_in_iframe;
use gloo_events::EventListener;
use raftglass_run::Pace;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Document, IntersectionObserver, IntersectionObserverEntry, Window};

/// The result of a frame callback: whether the animation loop requests another frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextFrame {
    /// Requests another frame.
    Frame,
    /// Requests no frame until [`AnimationLoop::wake`] is called.
    Rest,
}

type FrameCallback = Box<dyn FnMut(f64) -> NextFrame>;

/// Calls a function once per animation frame, with the milliseconds since the previous frame. No frames are
/// requested while the loop is idle, while the tab is hidden, or in an iframe that is scrolled out of view
/// (browsers throttle only cross-origin iframes).
///
/// The elapsed time is 0 for the first frame after such a pause, and never exceeds [`Pace::MAX_FRAME_MS`].
pub struct AnimationLoop {
    inner: Rc<Inner>,
}

struct Inner {
    window: Window,
    document: Document,
    /// The per-frame callback. It is taken out while it runs, so that it may wake or drop the loop.
    callback: RefCell<Option<FrameCallback>>,
    /// The id of the pending `requestAnimationFrame`.
    request_id: Cell<Option<i32>>,
    /// The timestamp of the previous frame, in milliseconds; `None` after a pause.
    last_timestamp: Cell<Option<f64>>,
    /// Whether frames are wanted, regardless of the page's visibility.
    active: Cell<bool>,
    dropped: Cell<bool>,
    /// Whether the page is an iframe outside the viewport.
    off_screen: Cell<bool>,
    listeners: RefCell<Option<Listeners>>,
}

struct Listeners {
    frame: Closure<dyn FnMut(f64)>,
    _visibility: EventListener,
    observer: Option<VisibilityObserver>,
}

struct VisibilityObserver {
    observer: IntersectionObserver,
    _closure: Closure<dyn FnMut(js_sys::Array)>,
}

impl AnimationLoop {
    /// Creates a loop that is idle until it is woken. Returns `None` if there is no window.
    #[must_use]
    pub fn new(callback: impl FnMut(f64) -> NextFrame + 'static) -> Option<AnimationLoop> {
        let window = web_sys::window()?;
        let document = window.document()?;
        let inner = Rc::new(Inner {
            window,
            document,
            callback: RefCell::new(Some(Box::new(callback))),
            request_id: Cell::new(None),
            last_timestamp: Cell::new(None),
            active: Cell::new(false),
            dropped: Cell::new(false),
            off_screen: Cell::new(false),
            listeners: RefCell::new(None),
        });
        inner.listen();
        Some(AnimationLoop { inner })
    }

    /// Requests frames until the callback returns [`NextFrame::Rest`]. Does nothing if the loop is already
    /// running.
    pub fn wake(&self) {
        self.inner.active.set(true);
        self.inner.request();
    }

    /// Returns whether an animation frame is pending.
    #[must_use]
    pub fn running(&self) -> bool {
        self.inner.request_id.get().is_some()
    }
}

impl Drop for AnimationLoop {
    fn drop(&mut self) {
        self.inner.dropped.set(true);
        self.inner.cancel();
        // One of the closures may be running now; wasm-bindgen frees it when it returns.
        if let Some(listeners) = self.inner.listeners.take() {
            listeners.observer.iter().for_each(|visibility| visibility.observer.disconnect());
        }
    }
}

impl Inner {
    fn listen(self: &Rc<Inner>) {
        let inner: Weak<Inner> = Rc::downgrade(self);
        let frame = Closure::new(move |now: f64| {
            if let Some(inner) = inner.upgrade() {
                inner.frame(now);
            }
        });
        let inner: Weak<Inner> = Rc::downgrade(self);
        let visibility = EventListener::new(&self.document, "visibilitychange", move |_| {
            if let Some(inner) = inner.upgrade() {
                inner.visibility_changed();
            }
        });
        let observer = self.observe_visibility();
        self.listeners.replace(Some(Listeners { frame, _visibility: visibility, observer }));
    }

    fn observe_visibility(self: &Rc<Inner>) -> Option<VisibilityObserver> {
        let root = self.document.document_element().filter(|_| is_in_iframe())?;
        let inner: Weak<Inner> = Rc::downgrade(self);
        let closure = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let last = entries.pop().unchecked_into::<IntersectionObserverEntry>();
            if let Some(inner) = inner.upgrade() {
                inner.off_screen.set(!last.is_intersecting());
                inner.visibility_changed();
            }
        });
        let observer = IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(&root);
        Some(VisibilityObserver { observer, _closure: closure })
    }

    fn is_hidden(&self) -> bool {
        self.document.hidden() || self.off_screen.get()
    }

    fn frame(&self, now: f64) {
        self.request_id.set(None);
        let elapsed_ms =
            self.last_timestamp.replace(Some(now)).map_or(0.0, |last_timestamp| now - last_timestamp);
        let Some(mut callback) = self.callback.take() else { return };
        // Request the next frame only after the callback, so that a panic ends the loop.
        self.active.set(false);
        let next = callback(elapsed_ms.clamp(0.0, Pace::MAX_FRAME_MS));
        self.callback.replace(Some(callback));
        if next == NextFrame::Frame {
            self.active.set(true);
        }
        if self.active.get() {
            self.request();
        } else {
            self.last_timestamp.set(None);
        }
    }

    fn visibility_changed(&self) {
        if self.is_hidden() {
            self.cancel();
            self.last_timestamp.set(None);
        } else {
            self.request();
        }
    }

    fn request(&self) {
        let idle = self.request_id.get().is_none() && self.callback.borrow().is_some();
        if !idle || !self.active.get() || self.dropped.get() || self.is_hidden() {
            return;
        }
        if let Some(listeners) = &*self.listeners.borrow() {
            let request = self.window.request_animation_frame(listeners.frame.as_ref().unchecked_ref());
            self.request_id.set(request.ok());
        }
    }

    fn cancel(&self) {
        if let Some(request) = self.request_id.take() {
            let _ = self.window.cancel_animation_frame(request);
        }
    }
}
