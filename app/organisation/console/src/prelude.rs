//! What the pages of the console import.

pub(crate) use postern_admin::{Administration, Result};
pub(crate) use postern_web::ui::prelude::*;

pub(crate) use crate::components::{ConsolePage, page_reply};
pub(crate) use crate::{Console, Frame, done, paths, requested_id};
