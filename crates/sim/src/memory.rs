//! Memory for a run that grows.

/// Grows memory by a quarter at once where it has grown since the last call.
///
/// In WebAssembly the allocator asks for a page of 64 KiB at a time, and each growth is slow: in Node, 100,000 commands take
/// three times as long without this.
#[cfg(target_arch = "wasm32")]
pub(super) fn make_room() {
    use core::arch::wasm32::memory_size;
    use std::hint::black_box;
    use std::sync::atomic::{AtomicUsize, Ordering};

    const PAGE: usize = 1 << 16;
    static KNOWN: AtomicUsize = AtomicUsize::new(0);

    let pages = memory_size::<0>();
    if pages != KNOWN.load(Ordering::Relaxed) {
        // Freed memory stays with the program. Where there is no more to be had, the next page may still be.
        let mut room = Vec::<u8>::new();
        let _ = room.try_reserve_exact(pages / 4 * PAGE);
        drop(black_box(room));
        KNOWN.store(memory_size::<0>(), Ordering::Relaxed);
    }
}

/// Elsewhere the system gives memory as it is used.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn make_room() {}
