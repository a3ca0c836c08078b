//! What the pages of the console import.

pub(crate) use postern_admin::{AdminRefusal, Field, parse};
pub(crate) use postern_core::model::Permission::{ManageAccounts, ManageApplications, SupportAccounts};
pub(crate) use postern_management::{Management, ManagementError, ManagementRefusal, Result};
pub(crate) use postern_web::ui::prelude::*;

pub(crate) use crate::components::*;
pub(crate) use crate::{Console, Frame, done, paths, requested_id};
