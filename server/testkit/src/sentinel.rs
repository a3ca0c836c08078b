//! A Redis Sentinel deployment: a primary, its replicas and the sentinel processes.

use tempfile::TempDir;

use crate::redis::RedisServer;
use crate::wait::block_until;

const SERVICE: &str = "mymaster";

pub struct Replication {
    /// The initial primary, followed by its replicas.
    pub servers: Vec<RedisServer>,
    pub sentinels: Vec<RedisServer>,
    _files: TempDir,
}

impl Replication {
    /// Starts all servers and waits until the sentinels have discovered the replicas and each other.
    pub fn start(replicas: usize, sentinels: usize) -> Self {
        let mut servers = vec![RedisServer::start()];
        for _ in 0..replicas {
            servers.push(RedisServer::start_replica_of(&servers[0]));
        }
        let files = tempfile::tempdir().expect("a directory");
        let quorum = sentinels / 2 + 1;
        let started = (0..sentinels).map(|number| {
            let file = files.path().join(format!("sentinel-{number}.conf"));
            let text = format!(
                "sentinel monitor {SERVICE} 127.0.0.1 {} {quorum}\n\
                 sentinel down-after-milliseconds {SERVICE} 1000\n\
                 sentinel failover-timeout {SERVICE} 6000\n",
                servers[0].port()
            );
            std::fs::write(&file, text).expect("a file");
            RedisServer::start_sentinel(&file)
        });
        let sentinels: Vec<_> = started.collect();
        let replication = Self { servers, sentinels, _files: files };
        for sentinel in &replication.sentinels {
            let expected = [("num-slaves", replicas), ("num-other-sentinels", replication.sentinels.len() - 1)];
            block_until(|| {
                expected.iter().all(|(name, number)| primary_field(sentinel, name) == Some(number.to_string()))
            });
        }
        block_until(|| {
            replication.servers[1..]
                .iter()
                .all(|replica| replica.cli(&["info", "replication"]).contains("master_link_status:up"))
        });
        replication
    }

    /// Returns a URL that names only the first sentinel. The client must discover the others.
    pub fn url(&self) -> String {
        format!("redis-sentinel://127.0.0.1:{}?sentinelServiceName={SERVICE}", self.sentinels[0].port())
    }

    /// Starts a planned fail-over. Returns before it is complete.
    pub fn fail_over(&self) {
        block_until(|| self.sentinels[0].cli(&["sentinel", "failover", SERVICE]) == "OK");
    }

    /// Waits until every sentinel reports a primary other than the first server.
    pub fn await_another_primary(&self) {
        let first = self.servers[0].port().to_string();
        block_until(|| {
            self.sentinels.iter().all(|sentinel| primary_field(sentinel, "port").is_some_and(|port| port != first))
        });
    }

    /// Returns the server that the first sentinel reports as primary.
    pub fn primary(&self) -> &RedisServer {
        let port = primary_field(&self.sentinels[0], "port").expect("a port");
        self.servers.iter().find(|server| server.port().to_string() == port).expect("a known server")
    }
}

fn primary_field(sentinel: &RedisServer, name: &str) -> Option<String> {
    let reply = sentinel.cli(&["sentinel", "master", SERVICE]);
    let mut lines = reply.lines();
    lines.find(|line| *line == name)?;
    lines.next().map(str::to_owned)
}
