//! Recipes: how particular applications connect with OpenID Connect.
//!
//! Each is one file in `app/organisation/management/recipes`, whose format `CONTRIBUTING.md` describes.
//! The console, the command line and the guides all show the same [`RecipeSetup`].
//!
//! | file | contents |
//! |---|---|
//! | `recipe` | the files |
//! | `address` | the one value that an admin types |
//! | `portal_name` | the name on the sign-in button |
//! | `template` | placeholders and their values |
//! | `settings` | what a recipe sets in Postern |
//! | `setup` | what is left to do in the application |

mod address;
mod portal_name;
mod recipe;
mod settings;
mod setup;
mod template;

pub use recipe::{Recipe, Roles, Text};
pub(crate) use settings::apply_recipe;
pub use setup::{RecipeSetup, RecipeStep};
pub use template::{RegisteredClient, SECRET_PLACEHOLDER, Snippet};
