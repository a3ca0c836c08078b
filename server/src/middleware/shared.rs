//! Lets a middleware share the service below it instead of cloning it.
//!
//! `axum::middleware::from_fn` clones the service below it for every request, and that clones every middleware and
//! route further down. The cost of a request would therefore grow with the square of the number of middlewares.

use std::sync::Arc;
use std::task::{Context, Poll};

use tower::util::Oneshot;
use tower::{Layer, Service, ServiceExt as _};

/// Combines a middleware with [`Share`], so that the service below it is shared.
pub const fn shared<L>(middleware: L) -> (L, Share) {
    (middleware, Share)
}

#[derive(Clone, Copy, Debug)]
pub struct Share;

impl<S> Layer<S> for Share {
    type Service = Shared<S>;

    fn layer(&self, inner: S) -> Shared<S> {
        Shared(Arc::new(inner))
    }
}

/// A shared service. Each call clones it once.
#[derive(Debug)]
pub struct Shared<S>(Arc<S>);

impl<S> Clone for Shared<S> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<R, S: Service<R> + Clone> Service<R> for Shared<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = Oneshot<S, R>;

    /// Always ready: `call` waits until the clone is ready.
    fn poll_ready(&mut self, _cx: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: R) -> Self::Future {
        S::clone(&self.0).oneshot(request)
    }
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use axum::Router;
    use axum::body::Body;
    use axum::extract::Request;
    use axum::middleware::{Next, from_fn};
    use axum::response::Response;

    use super::*;

    static CLONES: AtomicUsize = AtomicUsize::new(0);

    struct Handler;

    impl Clone for Handler {
        fn clone(&self) -> Self {
            CLONES.fetch_add(1, Ordering::Relaxed);
            Self
        }
    }

    impl Service<Request> for Handler {
        type Response = Response;
        type Error = Infallible;
        type Future = std::future::Ready<Result<Response, Infallible>>;

        fn poll_ready(&mut self, _cx: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
            Poll::Ready(Ok(()))
        }

        fn call(&mut self, _request: Request) -> Self::Future {
            std::future::ready(Ok(Response::new(Body::empty())))
        }
    }

    #[tokio::test]
    async fn handler_clone_count_is_independent_of_middleware_depth() {
        let pass = async |request: Request, next: Next| next.run(request).await;
        let mut clones = Vec::new();
        for middlewares in [1, 10] {
            let layered = (0..middlewares)
                .fold(Router::new().route_service("/", Handler), |router, _| router.layer(shared(from_fn(pass))));
            let before = CLONES.load(Ordering::Relaxed);
            layered.oneshot(Request::new(Body::empty())).await.expect("a response");
            clones.push(CLONES.load(Ordering::Relaxed) - before);
        }
        assert_eq!(clones[0], clones[1]);
    }
}
