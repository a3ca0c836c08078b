//! Stable sorting that shares its code. The standard library compiles a sort of about 5 kB for each closure; these
//! methods all use the same one. They allocate and compare through a pointer, so hot paths keep the standard methods.

use std::cmp::Ordering;

/// The slice methods of the same names without `compact_`, with the same results.
pub(crate) trait CompactSort<T> {
    fn compact_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.compact_sort_by(|a, b| key(a).cmp(&key(b)));
    }

    fn compact_sort_by_cached_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &|a, b| compare(&self[a], &self[b]));
        apply(self, &swaps);
    }

    fn compact_sort_by_cached_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let keys: Vec<K> = self.iter().map(key).collect();
        apply(self, &sorting_swaps(keys.len(), &|a, b| keys[a].cmp(&keys[b])));
    }
}

/// Returns, for each position in turn, the position to swap it with. `compare` gets two positions before any swap.
fn sorting_swaps(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..len).collect();
    sources.sort_by(|&a, &b| compare(a, b));
    for position in 0..len {
        // An item from an earlier position has been swapped away by then, so follow it.
        while sources[position] < position {
            sources[position] = sources[sources[position]];
        }
    }
    sources
}

fn apply<T>(items: &mut [T], swaps: &[usize]) {
    for (position, &source) in swaps.iter().enumerate() {
        items.swap(position, source);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_is_that_of_the_standard_stable_sort() {
        for len in 0..=6 {
            // Every sequence of `len` keys below 4. The position tells equal keys apart.
            for digits in 0..4_u32.pow(len) {
                let items: Vec<_> = (0..len).map(|position| (digits / 4_u32.pow(position) % 4, position)).collect();
                let mut expected = items.clone();
                let mut by_key = items.clone();
                let mut by_cached_key = items;
                expected.sort_by_key(|item| item.0);
                by_key.compact_sort_by_key(|item| item.0);
                by_cached_key.compact_sort_by_cached_key(|item| item.0);
                assert_eq!(by_key, expected);
                assert_eq!(by_cached_key, expected);
            }
        }
    }
}
