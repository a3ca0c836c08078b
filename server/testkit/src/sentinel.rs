//! The high-availability setup of `deploy/redis`: a primary, two replicas and three sentinels.

use tempfile::TempDir;

use crate::redis::RedisServer;
use crate::wait::block_until;

const REDIS_CONF: &str = include_str!("../../../deploy/redis/redis.conf");
const SENTINEL_CONF: &str = include_str!("../../../deploy/redis/sentinel.conf");
const SERVICE: &str = "postern";

pub struct Replication {
    /// The initial primary, followed by its replicas.
    pub servers: Vec<RedisServer>,
    pub sentinels: Vec<RedisServer>,
    _files: TempDir,
}

impl Replication {
    /// Starts all servers and waits until the sentinels have discovered the replicas and each other.
    pub fn start() -> Self {
        let files = tempfile::tempdir().expect("a directory");
        // Each server gets its own copy of the configuration file, because Redis rewrites that file.
        let copy = |name: &str, text: &str| {
            let file = files.path().join(name);
            std::fs::write(&file, text).expect("a file");
            file
        };
        let redis_conf = REDIS_CONF.replace("dir /var/lib/redis", "");
        let mut servers = vec![RedisServer::start_from(&copy("primary.conf", &redis_conf))];
        let primary = format!("127.0.0.1 {}", servers[0].port());
        let replica_conf = redis_conf.replace("# replicaof 192.0.2.1 6379", &format!("replicaof {primary}"));
        for name in ["replica-1.conf", "replica-2.conf"] {
            let replica = RedisServer::start_from(&copy(name, &replica_conf));
            replica.await_info("replication", "master_link_status:up");
            servers.push(replica);
        }
        let sentinel_conf = SENTINEL_CONF.replace("192.0.2.1 6379", &primary);
        let start = |number| RedisServer::start_sentinel(&copy(&format!("sentinel-{number}.conf"), &sentinel_conf));
        let sentinels: Vec<_> = (0..3).map(start).collect();
        for sentinel in &sentinels {
            for name in ["num-slaves", "num-other-sentinels"] {
                block_until(|| primary_field(sentinel, name).as_deref() == Some("2"));
            }
        }
        Self { servers, sentinels, _files: files }
    }

    /// Returns a URL that names only the first sentinel. The client must discover the others.
    pub fn url(&self) -> String {
        self.url_of(0)
    }

    pub fn url_of(&self, sentinel: usize) -> String {
        format!("redis-sentinel://127.0.0.1:{}?sentinelServiceName={SERVICE}", self.sentinels[sentinel].port())
    }

    /// Kills a server and the sentinel next to it.
    pub fn kill_machine(&mut self, number: usize) {
        self.servers[number].stop();
        self.sentinels[number].stop();
    }

    /// Breaks the link of a replica to the primary. Clients and sentinels still reach both.
    pub fn cut_off(&self, replica: usize) {
        assert_eq!(self.servers[replica].cli(&["config", "set", "masterauth", "wrong"]), "OK");
        self.servers[replica].cli(&["client", "kill", "type", "master"]);
    }

    /// Lets the replicas of `primary` reach a primary again.
    pub fn restore_links(&self, primary: usize) {
        for replica in self.replicas_of(primary) {
            assert_eq!(self.servers[replica].cli(&["config", "set", "masterauth", ""]), "OK");
        }
    }

    pub fn replicas_of(&self, primary: usize) -> Vec<usize> {
        (0..self.servers.len()).filter(|number| *number != primary).collect()
    }

    /// Starts a killed machine again.
    pub fn start_machine(&mut self, number: usize) {
        self.servers[number].start_again();
        self.sentinels[number].start_again();
    }

    /// Waits until all sentinels agree on a primary that has both replicas online, and returns its number.
    pub fn await_recovery(&self) -> usize {
        let is_primary = |server: &RedisServer| {
            let port = Some(server.port().to_string());
            self.sentinels.iter().all(|sentinel| primary_field(sentinel, "port") == port)
                && server.cli(&["info", "replication"]).matches("state=online").count() == 2
        };
        let mut primary = None;
        block_until(|| {
            primary = self.servers.iter().position(is_primary);
            primary.is_some()
        });
        primary.expect("a primary")
    }

    /// Runs a planned fail-over, and waits until every sentinel reports a primary other than the first server.
    pub fn fail_over(&self) {
        block_until(|| self.sentinels[0].cli(&["sentinel", "failover", SERVICE]) == "OK");
        let first = self.servers[0].port().to_string();
        block_until(|| {
            self.sentinels.iter().all(|sentinel| primary_field(sentinel, "port").is_some_and(|port| port != first))
        });
    }
}

fn primary_field(sentinel: &RedisServer, name: &str) -> Option<String> {
    let reply = sentinel.cli(&["sentinel", "master", SERVICE]);
    let mut lines = reply.lines();
    lines.find(|line| *line == name)?;
    lines.next().map(str::to_owned)
}
