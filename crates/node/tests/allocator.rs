//! Measures the memory that a function allocates.

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

/// The allocations of one thread.
#[derive(Clone, Copy)]
pub struct Usage {
    /// Number of allocations.
    pub count: usize,
    /// Sum of all allocations in bytes.
    pub total: usize,
    /// Largest number of bytes that were in use at one time.
    pub peak: usize,
    in_use: usize,
}

impl Usage {
    const NONE: Usage = Usage { count: 0, total: 0, peak: 0, in_use: 0 };
}

thread_local! {
    static USAGE: Cell<Usage> = const { Cell::new(Usage::NONE) };
}

/// Runs `function`, and returns its result and its allocations on this thread.
pub fn measure<T>(function: impl FnOnce() -> T) -> (T, Usage) {
    USAGE.set(Usage::NONE);
    let result = function();
    (result, USAGE.get())
}

/// A wrapper around the system allocator that counts the bytes allocated by each thread.
struct CountingAllocator;

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let Usage { count, total, peak, in_use } = USAGE.get();
        let in_use = in_use + layout.size();
        USAGE.set(Usage { count: count + 1, total: total + layout.size(), peak: peak.max(in_use), in_use });
        // SAFETY: the caller upholds the contract of `alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        let usage = USAGE.get();
        // The memory may come from another thread, or from before the measurement.
        USAGE.set(Usage { in_use: usage.in_use.saturating_sub(layout.size()), ..usage });
        // SAFETY: the caller upholds the contract of `dealloc`.
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;
