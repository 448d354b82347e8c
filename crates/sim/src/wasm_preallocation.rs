//! Preallocation of WebAssembly memory for long runs.

/// Grows the WebAssembly memory by a further quarter if it has grown since the last call.
///
/// The WebAssembly allocator requests one 64 KiB page at a time, and each request is slow: in Node, 100,000
/// commands take three times as long without this.
#[cfg(target_arch = "wasm32")]
pub(super) fn reserve_memory() {
    use core::arch::wasm32::memory_size;
    use std::hint::black_box;
    use std::sync::atomic::{AtomicUsize, Ordering};

    const PAGE_BYTES: usize = 1 << 16;
    static LAST_PAGE_COUNT: AtomicUsize = AtomicUsize::new(0);

    let pages = memory_size::<0>();
    if pages != LAST_PAGE_COUNT.load(Ordering::Relaxed) {
        // Freed memory stays with the allocator. A failure is ignored, because smaller allocations may still
        // succeed.
        let mut buffer = Vec::<u8>::new();
        let _ = buffer.try_reserve_exact(pages / 4 * PAGE_BYTES);
        drop(black_box(buffer));
        LAST_PAGE_COUNT.store(memory_size::<0>(), Ordering::Relaxed);
    }
}

/// Does nothing. Memory is preallocated only on WebAssembly, because native allocators grow efficiently.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn reserve_memory() {}
