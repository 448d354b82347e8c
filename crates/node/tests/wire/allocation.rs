//! Tests that decoding allocates at most a small multiple of the input's size.

use super::strategies::message;
use proptest::collection::vec;
use proptest::prelude::*;
use raftglass_node::wire;
use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

/// A wrapper around the system allocator that counts the bytes allocated by each thread.
struct CountingAllocator;

thread_local! {
    static ALLOCATED_BYTES: Cell<usize> = const { Cell::new(0) };
}

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let _ = ALLOCATED_BYTES.try_with(|allocated| allocated.set(allocated.get() + layout.size()));
        // SAFETY: the caller upholds the contract of `alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        // SAFETY: the caller upholds the contract of `dealloc`.
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

fn allocated_by_decode(bytes: &[u8]) -> usize {
    let before = ALLOCATED_BYTES.get();
    let _ = wire::decode(bytes);
    ALLOCATED_BYTES.get() - before
}

/// Returns the allocation limit for decoding `bytes`. The smallest entry takes 2 bytes encoded and 32 in
/// memory, and vectors grow by doubling.
fn bound(bytes: &[u8]) -> usize {
    1024 + 128 * bytes.len()
}

#[test]
fn allocator_counts_allocations() {
    let many = wire::decode(&entries(1000)).unwrap();
    assert!(allocated_by_decode(&wire::encode(&many)) > 1000 * 16);
}

#[test]
fn claimed_lengths_do_not_cause_large_allocations() {
    for shift in 0..64 {
        for start in [&[4, 1, 2, 3, 0, 0, 0][..], &[4, 1, 2, 3, 0, 0, 0, 1, 1]] {
            let mut bytes = start.to_vec();
            let mut claim = u64::MAX >> shift;
            while claim >= 0x80 {
                bytes.push(claim as u8 | 0x80);
                claim >>= 7;
            }
            bytes.push(claim as u8);
            assert!(
                allocated_by_decode(&bytes) <= bound(&bytes),
                "{} bytes for {bytes:?}",
                allocated_by_decode(&bytes)
            );
        }
    }
}

#[test]
fn many_small_entries_stay_in_bounds() {
    let bytes = entries(10_000);
    assert!(allocated_by_decode(&bytes) <= bound(&bytes));
}

proptest! {
    #[test]
    fn any_bytes_stay_in_bounds(start in message(), rest in vec(any::<u8>(), 0..60)) {
        let mut bytes = wire::encode(&start);
        bytes.truncate(rest.len());
        bytes.extend(rest);
        prop_assert!(allocated_by_decode(&bytes) <= bound(&bytes));
    }
}

fn entries(count: u16) -> Vec<u8> {
    let mut bytes = vec![4, 1, 2, 3, 0, 0, 0, count as u8 | 0x80, (count >> 7) as u8 & 0x7f];
    bytes.extend([1, 0].repeat(count.into()));
    bytes
}
