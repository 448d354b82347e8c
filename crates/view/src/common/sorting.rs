//! One stable sort for all view models. Each use of [`slice::sort_by_key`] adds a kilobyte or two to the page.

/// Sorts by a pair of numbers. The sort itself is compiled only once, for that type of key.
pub fn sort_by_numbers<T>(items: &mut [T], key: impl Fn(&T) -> (u64, u64)) {
    items.sort_by_cached_key(key);
}
