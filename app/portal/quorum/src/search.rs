//! Reconstructs the secret when some of the submitted shares may be forged. A share cannot be verified on its own, so
//! the search combines different subsets of the shares until the result matches the secret's hash. Every subset
//! includes the requester's own share.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use postern_core::factor::shared_secret::SharedSecret;

use super::shamir::{self, CombineError};
use super::share::{Group, Share};

/// Limits the CPU time that the search for genuine shares may use, in arbitrary units of work. Trying one subset of `n`
/// shares costs `n²` units.
const MAX_WORK: usize = 50_000;

/// How many subsets of shares the search tries for each IP network that it suspects. The search assumes in turn that
/// each network has sent the forged shares, and tries subsets that leave out that network's shares.
const SETS_PER_SOURCE: usize = 4;

/// An unverified share and the network that submitted it.
pub(super) struct Candidate<'s> {
    pub share: Share,
    /// A keyed hash of the IP network from which the share was submitted.
    pub source: &'s str,
}

pub(super) struct SearchResult {
    pub secret: SharedSecret,
    /// Whether each submitted share is genuine, in input order. `None` if the search gave up before checking the share.
    pub verdicts: Vec<Option<bool>>,
}

/// Searches `candidates` for enough genuine shares to reconstruct the secret. Also reports which shares are forged.
/// `candidates` must be in submission order, without duplicates.
pub(super) fn find(group: &Group, candidates: &[Candidate<'_>]) -> Option<SearchResult> {
    let mut search = Search { group, candidates, remaining_sets: budget(group) };
    let set = search.find_set()?;
    let secret = search.combine(&set).ok()?;
    Some(SearchResult { verdicts: search.classify(&set), secret })
}

/// Returns the maximum number of share subsets to try.
fn budget(group: &Group) -> usize {
    let needed = usize::from(group.threshold);
    (MAX_WORK / (needed * needed)).max(2)
}

/// The error when the search for genuine shares reaches its work limit, [`MAX_WORK`].
struct WorkExhausted;

struct Search<'c> {
    group: &'c Group,
    candidates: &'c [Candidate<'c>],
    remaining_sets: usize,
}

impl Search<'_> {
    fn combine(&self, set: &[usize]) -> Result<SharedSecret, CombineError> {
        let shares: Vec<Share> = set.iter().map(|i| self.candidates[*i].share.clone()).collect();
        shamir::combine(self.group, &shares)
    }

    /// Returns whether these shares reconstruct the secret, or `None` if the search budget is exhausted.
    fn yields_secret(&mut self, set: &[usize]) -> Option<bool> {
        self.remaining_sets = self.remaining_sets.checked_sub(1)?;
        Some(self.combine(set).is_ok())
    }

    /// Finds a subset of shares that reconstructs the secret. A forger probably submits from a single IP network, so
    /// the search tries ignoring one network at a time. If that fails, it tries all subsets.
    fn find_set(&mut self) -> Option<Vec<usize>> {
        let candidates = self.candidates;
        let sources: BTreeSet<&str> = candidates.iter().skip(1).map(|candidate| candidate.source).collect();
        let excluded = std::iter::once(None).chain(sources.into_iter().map(Some));

        for excluded in excluded {
            let groups = self.by_index(|i| Some(candidates[i].source) != excluded);
            for newest in [true, false] {
                let pick_one = |group: &Vec<usize>| vec![if newest { group[group.len() - 1] } else { group[0] }];
                let groups: Vec<Vec<usize>> = groups.iter().map(pick_one).collect();
                if let Some(set) =
                    self.first_valid_set(candidate_sets(&groups, self.needed()).take(SETS_PER_SOURCE)).ok()?
                {
                    return Some(set);
                }
            }
        }

        let groups = self.by_index(|_| true);
        self.first_valid_set(candidate_sets(&groups, self.needed())).ok()?
    }

    /// Returns the number of shares required in addition to the requester's.
    fn needed(&self) -> usize {
        usize::from(self.group.threshold) - 1
    }

    /// Returns the first share subset that reconstructs the secret, if any.
    fn first_valid_set(&mut self, sets: impl Iterator<Item = Vec<usize>>) -> Result<Option<Vec<usize>>, WorkExhausted> {
        for mut set in sets {
            set.insert(0, 0);
            if self.yields_secret(&set).ok_or(WorkExhausted)? {
                return Ok(Some(set));
            }
        }
        Ok(None)
    }

    /// Groups the submitted shares by their index, which a forged share can have in common with a genuine one. Returns
    /// positions in `self.candidates`, oldest first. Skips position 0, the requester's own share.
    fn by_index(&self, include: impl Fn(usize) -> bool) -> Vec<Vec<usize>> {
        let mut by_index: Vec<Vec<usize>> = Vec::new();
        for i in (1..self.candidates.len()).filter(|i| include(*i)) {
            let index = self.candidates[i].share.index;
            match by_index.iter_mut().find(|group| self.candidates[group[0]].share.index == index) {
                Some(group) => group.push(i),
                None => by_index.push(vec![i]),
            }
        }
        by_index
    }

    /// Returns whether each candidate share is genuine. `set` lists shares that are known to be genuine. Another share
    /// is genuine if it can replace one of them and still produce the secret.
    fn classify(&mut self, set: &[usize]) -> Vec<Option<bool>> {
        let index = |i: usize| self.candidates[i].share.index;
        let verified_indexes: Vec<u8> = set.iter().map(|i| index(*i)).collect();
        let mut verdicts = Vec::with_capacity(self.candidates.len());

        for i in 0..self.candidates.len() {
            verdicts.push(if set.contains(&i) {
                Some(true)
            } else if verified_indexes.contains(&self.candidates[i].share.index) {
                Some(false)
            } else {
                let mut swapped = set.to_vec();
                let last = swapped.len() - 1;
                swapped[last] = i;
                self.yields_secret(&swapped)
            });
        }
        verdicts
    }
}

/// Yields every possible set of `count` shares that takes at most one share from each of the `groups`. Each group lists
/// the submitted shares that claim the same index.
fn candidate_sets(groups: &[Vec<usize>], count: usize) -> impl Iterator<Item = Vec<usize>> + use<'_> {
    groups.iter().combinations(count).flat_map(|chosen| {
        // `multi_cartesian_product` changes its last element first: (a, x), (a, y), (b, x). Reverse its input and its
        // output to get (a, x), (b, x), (a, y).
        let sets = chosen.into_iter().rev().multi_cartesian_product();
        sets.map(|set| set.into_iter().rev().copied().collect())
    })
}

#[cfg(test)]
mod tests {
    use super::super::shamir::split;
    use super::*;
    use postern_core::model::Secret;

    fn make_shares(threshold: u8, size: u8) -> Vec<Share> {
        let secret: SharedSecret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ".parse().expect("valid secret");
        split(&secret, (threshold, size), "", [5; 16], &[6; 16])
    }

    /// Returns a copy of `share` with corrupted bytes. Avoids XOR, because two shares corrupted by XOR could cancel
    /// each other out and still give the right secret.
    fn forge(share: &Share, offset: u8) -> Share {
        let bytes = share.bytes.expose().iter().map(|byte| byte.wrapping_mul(167).wrapping_add(offset)).collect();
        Share { bytes: Secret::new(bytes), ..share.clone() }
    }

    fn classify_shares(candidates: Vec<(Share, &str)>) -> Option<Vec<Option<bool>>> {
        let group = candidates[0].0.group.clone();
        let candidates: Vec<Candidate<'_>> =
            candidates.into_iter().map(|(share, source)| Candidate { share, source }).collect();
        find(&group, &candidates).map(|found| found.verdicts)
    }

    #[test]
    fn each_combination_of_shares_is_generated_exactly_once() {
        let groups = [vec![1, 2], vec![3], vec![4, 5, 6]];

        let mut all: Vec<Vec<usize>> = candidate_sets(&groups, 2).collect();

        assert_eq!(all.len(), 2 + 6 + 3);
        all.sort();
        all.dedup();
        assert_eq!(all.len(), 11, "no duplicates");
    }

    #[test]
    fn secret_is_recovered_although_one_custodian_submits_many_forged_shares() {
        let shares = make_shares(16, 32);
        let sources: Vec<String> = (0..32).map(|i| format!("network {i}")).collect();
        let mut candidates = vec![(shares[0].clone(), sources[0].as_str())];
        // Custodian 1 is the attacker. For each genuine share, they submit two forgeries before it and one after it.
        for i in 1..32 {
            candidates.push((forge(&shares[i], 1), &sources[1]));
            candidates.push((forge(&shares[i], 2), &sources[1]));
            candidates.push((shares[i].clone(), &sources[i]));
            candidates.push((forge(&shares[i], 3), &sources[1]));
        }

        let is_genuine = |i: usize| i == 0 || i % 4 == 3;
        let verdicts = classify_shares(candidates).expect("secret is recovered");

        // No genuine share may be reported as forged, and no forged share as genuine.
        let wrong = (0..verdicts.len()).filter(|i| verdicts[*i].is_some_and(|verdict| verdict != is_genuine(*i)));
        assert_eq!(wrong.count(), 0);
        assert!(verdicts.iter().filter(|verdict| **verdict == Some(true)).count() >= 16);
    }

    #[test]
    fn forged_shares_are_identified_even_if_all_shares_come_from_one_ip_network() {
        let shares = make_shares(3, 5);
        for order in 0..8 {
            let mut candidates = vec![(shares[0].clone(), "office")];
            for (i, share) in shares.iter().enumerate().skip(1).take(3) {
                let pair = [share.clone(), forge(share, 7)];
                let first = usize::from(order & (1 << (i - 1)) != 0);
                candidates.extend([(pair[first].clone(), "office"), (pair[1 - first].clone(), "office")]);
            }

            let verdicts = classify_shares(candidates.clone()).expect("secret is recovered");

            for (i, (share, _)) in candidates.iter().enumerate() {
                assert_eq!(verdicts[i], Some(shares.contains(share)), "order {order}, candidate {i}");
            }
        }
    }

    #[test]
    fn secret_is_not_recovered_when_all_shares_but_one_are_forged() {
        let shares = make_shares(8, 16);
        let mut candidates = vec![(shares[0].clone(), "a")];
        for share in &shares[1..] {
            candidates.extend((1..=4).map(|offset| (forge(share, offset), "b")));
        }

        assert!(classify_shares(candidates).is_none());
    }
}
