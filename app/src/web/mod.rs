//! The previous form mechanism and module paths, until all pages use [`crate::ui`].

pub mod form;
pub mod reply;

pub use crate::ui::{components as note, factor, factor as answer, flash, path, refusals};

pub mod context {
    pub use crate::ui::{
        Assets, LoadedState, RequestContext, Script, Site as AppState, SiteData as AppServices, query,
    };
}

pub mod submission {
    pub use crate::ui::TOKEN_FIELD as FIELD;
}
