//! The signature algorithms that an application can choose (RFC 7518 §3.1).

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "UPPERCASE")]
pub enum Algorithm {
    #[default]
    Rs256,
    Es256,
}

impl Algorithm {
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn from_name(name: &str) -> Option<Self> {
        Self::iter().find(|algorithm| algorithm.name().eq_ignore_ascii_case(name))
    }
}
