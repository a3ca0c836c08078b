//! Forms, from the fields on a page to the server function that receives them.
//!
//! | file | contents |
//! |---|---|
//! | `field` | a field on a page, which fills itself in again after a refusal |
//! | `page` | the frame of a page with one form, which shows its refusal |
//! | `input`, `multipart` | the submitted values |
//! | `server_form` | the server function |
//! | `route`, `submission` | the route, which runs each submission only once |
//! | `refused` | what is kept of a refused form |

pub(super) mod field;
pub(super) mod input;
pub(super) mod multipart;
pub(super) mod page;
pub(super) mod refused;
pub(super) mod route;
pub(super) mod server_form;
mod submission;
