//! The page's only `requestAnimationFrame` loop.

use gloo_events::EventListener;
use raftglass_run::Pace;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Document, IntersectionObserver, IntersectionObserverEntry, Window};

/// Whether the loop requests another frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextFrame {
    Frame,
    /// No frame until [`AnimationLoop::wake`].
    Rest,
}

type Step = Box<dyn FnMut(f64) -> NextFrame>;

/// Calls a function once per animation frame, with the milliseconds since the previous one. It requests no frames while it
/// rests, while the tab is hidden, or in an iframe that is scrolled out of view: browsers throttle only cross-origin iframes.
///
/// The time of the first frame after a rest or after a hidden tab is 0, and never more than
/// [`Pace::MAX_FRAME_MS`].
pub struct AnimationLoop {
    inner: Rc<Inner>,
}

struct Inner {
    window: Window,
    document: Document,
    /// Taken out while it runs, so that what it calls may wake or drop the loop.
    step: RefCell<Option<Step>>,
    /// The id of the pending `requestAnimationFrame`.
    requested: Cell<Option<i32>>,
    /// The time stamp of the frame before, in milliseconds; none after a rest.
    before: Cell<Option<f64>>,
    /// Whether frames are wanted, shown or hidden.
    moving: Cell<bool>,
    dropped: Cell<bool>,
    /// Whether the page is an iframe outside the viewport.
    scrolled_away: Cell<bool>,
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
    /// A loop that rests until it is woken. `None` where there is no window to draw in.
    #[must_use]
    pub fn new(step: impl FnMut(f64) -> NextFrame + 'static) -> Option<AnimationLoop> {
        let window = web_sys::window()?;
        let document = window.document()?;
        let inner = Rc::new(Inner {
            window,
            document,
            step: RefCell::new(Some(Box::new(step))),
            requested: Cell::new(None),
            before: Cell::new(None),
            moving: Cell::new(false),
            dropped: Cell::new(false),
            scrolled_away: Cell::new(false),
            listeners: RefCell::new(None),
        });
        inner.listen();
        Some(AnimationLoop { inner })
    }

    /// Asks for frames until one answers [`NextFrame::Rest`]; does nothing when they are coming already.
    pub fn wake(&self) {
        self.inner.moving.set(true);
        self.inner.request();
    }

    /// Whether a frame is requested.
    #[must_use]
    pub fn running(&self) -> bool {
        self.inner.requested.get().is_some()
    }
}

impl Drop for AnimationLoop {
    fn drop(&mut self) {
        self.inner.dropped.set(true);
        self.inner.cancel();
        // One of them may be running now; the glue frees it when it returns.
        if let Some(listeners) = self.inner.listeners.take() {
            listeners.observer.iter().for_each(|it| it.observer.disconnect());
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
        let framed = self.window.parent().ok()?.is_some_and(|parent| parent != self.window);
        let root = self.document.document_element().filter(|_| framed)?;
        let inner: Weak<Inner> = Rc::downgrade(self);
        let closure = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let last = entries.pop().unchecked_into::<IntersectionObserverEntry>();
            if let Some(inner) = inner.upgrade() {
                inner.scrolled_away.set(!last.is_intersecting());
                inner.visibility_changed();
            }
        });
        let observer = IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(&root);
        Some(VisibilityObserver { observer, _closure: closure })
    }

    fn is_hidden(&self) -> bool {
        self.document.hidden() || self.scrolled_away.get()
    }

    fn frame(&self, now: f64) {
        self.requested.set(None);
        let since = self.before.replace(Some(now)).map_or(0.0, |before| now - before);
        let Some(mut step) = self.step.take() else { return };
        // Asked for after the step and not before it: a step that panics is the last one.
        self.moving.set(false);
        let next = step(since.clamp(0.0, Pace::MAX_FRAME_MS));
        self.step.replace(Some(step));
        if next == NextFrame::Frame {
            self.moving.set(true);
        }
        if self.moving.get() {
            self.request();
        } else {
            self.before.set(None);
        }
    }

    fn visibility_changed(&self) {
        if self.is_hidden() {
            self.cancel();
            self.before.set(None);
        } else {
            self.request();
        }
    }

    fn request(&self) {
        let idle = self.requested.get().is_none() && self.step.borrow().is_some();
        if !idle || !self.moving.get() || self.dropped.get() || self.is_hidden() {
            return;
        }
        if let Some(listeners) = &*self.listeners.borrow() {
            let request = self.window.request_animation_frame(listeners.frame.as_ref().unchecked_ref());
            self.requested.set(request.ok());
        }
    }

    fn cancel(&self) {
        if let Some(request) = self.requested.take() {
            let _ = self.window.cancel_animation_frame(request);
        }
    }
}
