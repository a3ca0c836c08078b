//! Lets `object_store` reach the bucket with [Happy Eyeballs](postern_platform::happy_eyeballs).

use std::net::SocketAddr;
use std::sync::Arc;

use object_store::ClientOptions;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey as Key};
use object_store::client::{DnsFuture, DnsResolver, HttpClient, HttpConnector, ReqwestConnector};
use postern_platform::happy_eyeballs::Resolver;

/// Adds the resolver to the client's options. Setting them on the builder would discard those from the environment.
#[derive(Clone, Debug)]
pub(super) struct BucketConnector(Resolver);

impl BucketConnector {
    pub fn new(builder: &AmazonS3Builder) -> Self {
        let region = builder.get_config_value(&Key::Region).unwrap_or_else(|| "us-east-1".to_owned());
        let endpoint = [Key::S3Endpoint, Key::Endpoint].iter().find_map(|key| builder.get_config_value(key));
        let endpoint = endpoint.unwrap_or_else(|| format!("https://s3.{region}.amazonaws.com"));
        Self(Resolver::for_url(&endpoint))
    }
}

impl HttpConnector for BucketConnector {
    fn connect(&self, options: &ClientOptions) -> object_store::Result<HttpClient> {
        ReqwestConnector::default().connect(&options.clone().with_dns_resolver(Arc::new(self.clone())))
    }
}

impl DnsResolver for BucketConnector {
    fn resolve(&self, host: &str) -> DnsFuture {
        let lookup = self.0.clone().lookup(host.to_owned());
        Box::pin(async move { Ok(lookup.await?.iter().map(SocketAddr::ip).collect()) })
    }
}
