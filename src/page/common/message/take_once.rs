//! Lets a message, which has to be `Clone`, carry a value that is not.

use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

/// A shared slot whose value can be taken once, through any of its clones.
pub struct TakeOnce<T>(Rc<RefCell<Option<T>>>);

impl<T> TakeOnce<T> {
    pub fn new(value: T) -> TakeOnce<T> {
        TakeOnce(Rc::new(RefCell::new(Some(value))))
    }

    pub fn take(&self) -> Option<T> {
        self.0.borrow_mut().take()
    }
}

impl<T> Clone for TakeOnce<T> {
    fn clone(&self) -> TakeOnce<T> {
        TakeOnce(Rc::clone(&self.0))
    }
}

impl<T> fmt::Debug for TakeOnce<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TakeOnce")
    }
}
