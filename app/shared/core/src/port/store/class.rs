//! The classes of commits, which say what a store has lost if it goes back to older data.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use strum::{Display, EnumIter, EnumString};

use super::key::Key;

/// What a commit changes, in the order of what its loss would cost. A commit without a class is bookkeeping.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display, EnumIter, EnumString)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Class {
    /// The use of a short-lived code.
    Code,
    /// A quorum's request, drill or replacement of shares.
    Quorum,
    /// A vault's entries.
    Vault,
    /// An account, a credential or an application.
    Access,
}

/// Returns the class of a change to a record. The second argument says whether the record is deleted.
pub type Classifier = fn(&Key, bool) -> Option<Class>;

/// The numbers of a store's last commits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LastCommits {
    /// `None` if the store has not numbered any.
    pub any: Option<u64>,
    /// The classes that have had a commit.
    pub by_class: BTreeMap<Class, u64>,
}
