//! How page loaders and forms get their services. A parameter is the only way to get one, so the router can check at
//! the start that each is [provided](super::Routes::provide).

use std::any::type_name;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use futures::future::BoxFuture;
use leptos::prelude::use_context;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::reply::UiResult;

/// A service as Leptos context. Features cannot name this type, and so cannot look a service up.
#[derive(Clone)]
pub(super) struct Provided<S>(pub Arc<S>);

fn find<S: Clone + 'static>() -> Result<Arc<S>, String> {
    let Provided(service) = use_context().ok_or_else(|| format!("{} is not provided", type_name::<S>()))?;
    Ok(service)
}

/// A parameter of a `#[server]` function that is a service of its route. A posted field of the same name is ignored.
#[derive(Clone)]
pub struct Service<S>(Arc<S>);

impl<S> Deref for Service<S> {
    type Target = S;

    fn deref(&self) -> &S {
        &self.0
    }
}

// Serde calls this for a missing field too, as it does for an `Option`.
impl<'de, S: Clone + 'static> Deserialize<'de> for Service<S> {
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        find().map(Self).map_err(de::Error::custom)
    }
}

// `#[server]` requires `Serialize` and `Debug` of every parameter.
impl<S> Serialize for Service<S> {
    fn serialize<T: Serializer>(&self, serializer: T) -> Result<T::Ok, T::Error> {
        serializer.serialize_unit()
    }
}

impl<S> fmt::Debug for Service<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(type_name::<S>())
    }
}

/// An async function that takes up to four services and returns a `UiResult<T>`: a page loader or a hook. As with
/// axum's handlers, `Services` is the tuple of the parameters' types.
pub trait Loader<Services, T>: Send + Sync + 'static {
    /// Fails with the name of a service that the current route lacks.
    fn check() -> Result<(), String>;

    /// Calls the function with the services of the current route, which has passed [`check`](Self::check).
    fn run(&self) -> BoxFuture<'static, UiResult<T>>;
}

macro_rules! impl_loader {
    ($($service:ident),*) => {
        impl<L, F, T, $($service: Clone + 'static),*> Loader<($($service,)*), T> for L
        where
            L: Fn($($service),*) -> F + Send + Sync + 'static,
            F: Future<Output = UiResult<T>> + Send + 'static,
        {
            fn check() -> Result<(), String> {
                $(find::<$service>()?;)*
                Ok(())
            }

            fn run(&self) -> BoxFuture<'static, UiResult<T>> {
                Box::pin(self($(Arc::unwrap_or_clone(find::<$service>().expect("checked at the start"))),*))
            }
        }
    };
}

impl_loader!();
impl_loader!(A);
impl_loader!(A, B);
impl_loader!(A, B, C);
impl_loader!(A, B, C, D);
