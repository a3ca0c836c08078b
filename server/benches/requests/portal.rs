//! Starts the instances under test, with their store and mail server.

use std::fmt;
use std::net::SocketAddr;

use testkit::process::{MASTER_KEY, Process};
use testkit::redis::{RedisServer, free_port};
use testkit::smtp::SmtpServer;

use crate::benchmarks::Benchmark;
use crate::load::Server;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StoreKind {
    Embedded,
    Redis,
    /// Three primaries without replicas.
    Cluster,
}

impl fmt::Display for StoreKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Embedded => "embedded",
            Self::Redis => "Redis",
            Self::Cluster => "Redis Cluster",
        })
    }
}

pub struct Portal {
    pub server: Server,
    /// The settings and the address of the first instance.
    pub process: Process,
    pub mail: SmtpServer,
    /// Also runs with the embedded store, for the baseline.
    pub redis: Vec<RedisServer>,
}

impl Portal {
    /// `benchmark` may add settings.
    pub async fn start(store: StoreKind, instances: usize, benchmark: Option<&Benchmark>) -> Self {
        let mut setup = Setup::new(store).await;
        if let Some(benchmark) = benchmark {
            benchmark.configure(&mut setup.process);
        }
        setup.start(instances).await
    }
}

/// The settings, store and mail server of a portal that has not started yet.
pub struct Setup {
    store: StoreKind,
    pub process: Process,
    pub mail: SmtpServer,
    redis: Vec<RedisServer>,
}

impl Setup {
    pub async fn new(store: StoreKind) -> Self {
        let is_cluster = store == StoreKind::Cluster;
        let redis = if is_cluster { RedisServer::start_cluster_of_three().into() } else { vec![RedisServer::start()] };
        let redis_url = match store {
            StoreKind::Embedded => String::new(),
            StoreKind::Redis => redis[0].url(),
            StoreKind::Cluster => format!("redis-cluster://127.0.0.1:{}", redis[0].port()),
        };
        let mail = SmtpServer::start().await;
        let mut process = Process::new(&[
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_TRUSTED_PROXIES", "127.0.0.1/32"),
            ("POSTERN_REDIS_URL", &redis_url),
            ("POSTERN_SMTP_URL", &mail.url()),
            ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
            ("POSTERN_SIGN_UP", "open"),
            ("POSTERN_PORTAL_FRONT", "walkthrough"),
            ("POSTERN_LIMITS_EMAILS_PER_HOUR", "1000000"),
        ]);
        process.set("POSTERN_PUBLIC_ORIGIN", &process.origin());
        Self { store, process, mail, redis }
    }

    pub async fn start(self, instances: usize) -> Portal {
        let Self { store, process, mail, redis } = self;
        let mut server = Server::start(&mut process.command(&[]), process.address).await;
        for _ in 1..instances {
            let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
            server.add_instance(process.command(&[]).env("POSTERN_ADDRESS", address.to_string()), address).await;
        }
        if store != StoreKind::Embedded {
            server.redis_pids = redis.iter().map(RedisServer::pid).collect();
        }
        Portal { server, process, mail, redis }
    }
}
