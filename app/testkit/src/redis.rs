//! A temporary `redis-server` process that is killed on drop.

#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "runs a real Redis")]

use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;

use tempfile::TempDir;

use crate::wait::block_until;

/// The inclusive hash slot range of each node in a three-node cluster.
const SLOT_RANGES: [(&str, &str); 3] = [("0", "5461"), ("5462", "10922"), ("10923", "16383")];

pub struct RedisServer {
    program: PathBuf,
    port: u16,
    dir: TempDir,
    file: Option<PathBuf>,
    options: Vec<String>,
    running: Option<Running>,
}

struct Running {
    server: Child,
    /// Kills the server if the test process exits without running destructors.
    watchdog: Child,
}

impl RedisServer {
    /// Starts a server without persistence.
    pub fn start() -> Self {
        Self::start_with(&[])
    }

    /// Starts a server whose acknowledged writes survive [`stop`](Self::stop).
    pub fn start_durable() -> Self {
        Self::start_with(&["--appendonly", "yes", "--appendfsync", "always"])
    }

    /// Starts a server with further command-line options, which override the defaults.
    pub fn start_with(options: &[&str]) -> Self {
        Self::start_with_config(None, options)
    }

    /// Starts a read-only replica of `primary`.
    pub fn start_replica_of(primary: &Self) -> Self {
        let port = primary.port().to_string();
        Self::start_with(&["--replicaof", "127.0.0.1", &port])
    }

    /// Starts a server with this configuration file.
    pub fn start_from(file: &Path) -> Self {
        Self::start_with_config(Some(file), &[])
    }

    /// Starts a sentinel with this configuration file.
    pub fn start_sentinel(file: &Path) -> Self {
        Self::start_with_config(Some(file), &["--sentinel"])
    }

    /// Starts a single-node cluster that owns every hash slot.
    pub fn start_cluster() -> Self {
        let (server, _) = Self::start_node("0", "16383");
        server.wait_for_cluster_size(1);
        server
    }

    /// Starts a cluster of three nodes, each with a third of the slots.
    pub fn start_cluster_of_three() -> [Self; 3] {
        let nodes = SLOT_RANGES.map(|(first, last)| Self::start_node(first, last));
        for (number, (node, bus_port)) in nodes.iter().enumerate().skip(1) {
            assert_eq!(node.cli(&["cluster", "set-config-epoch", &(number + 1).to_string()]), "OK");
            assert_eq!(nodes[0].0.cli(&["cluster", "meet", "127.0.0.1", &node.port().to_string(), bus_port]), "OK");
        }
        let nodes = nodes.map(|(node, _)| node);
        for node in &nodes {
            node.wait_for_cluster_size(3);
        }
        nodes
    }

    /// Starts a cluster with a 3 s node timeout. Returns three primaries, a replica of each, and a second replica of
    /// the first.
    pub fn start_replicated_cluster() -> Vec<Self> {
        let nodes: Vec<_> = (0..7).map(|_| Self::start_empty_node()).collect();
        for (number, (node, _)) in nodes.iter().enumerate() {
            assert_eq!(node.cli(&["cluster", "set-config-epoch", &(number + 1).to_string()]), "OK");
        }
        for ((node, _), (first, last)) in nodes.iter().zip(SLOT_RANGES) {
            assert_eq!(node.cli(&["cluster", "addslotsrange", first, last]), "OK");
        }
        for (node, bus_port) in &nodes[1..] {
            assert_eq!(nodes[0].0.cli(&["cluster", "meet", "127.0.0.1", &node.port().to_string(), bus_port]), "OK");
        }
        let nodes: Vec<_> = nodes.into_iter().map(|(node, _)| node).collect();
        for node in &nodes {
            node.await_info("cluster", "cluster_known_nodes:7");
        }
        let (primaries, replicas) = nodes.split_at(3);
        for (replica, primary) in replicas.iter().zip(primaries.iter().cycle()) {
            let primary = primary.cli(&["cluster", "myid"]);
            block_until(|| replica.cli(&["cluster", "replicate", &primary]) == "OK");
        }
        for replica in replicas {
            replica.await_info("replication", "master_link_status:up");
        }
        for node in &nodes {
            node.wait_for_cluster_size(3);
            block_until(|| node.cli(&["cluster", "nodes"]).matches("slave").count() == replicas.len());
        }
        nodes
    }

    /// Waits until a section of `INFO`, or `CLUSTER INFO`, contains `marker`.
    pub fn await_info(&self, section: &str, marker: &str) {
        let info = || if section == "cluster" { self.cli(&["cluster", "info"]) } else { self.cli(&["info", section]) };
        block_until(|| info().contains(marker));
    }

    /// Starts a cluster node and returns it with its cluster bus port.
    fn start_node(first_slot: &str, last_slot: &str) -> (Self, String) {
        let (server, bus_port) = Self::start_empty_node();
        assert_eq!(server.cli(&["cluster", "addslotsrange", first_slot, last_slot]), "OK");
        (server, bus_port)
    }

    fn start_empty_node() -> (Self, String) {
        // By default the bus port is the node's port plus 10000, which may not be a valid port.
        let bus_port = free_port().to_string();
        let options = ["--cluster-enabled", "yes", "--cluster-port", &bus_port, "--cluster-announce-ip", "127.0.0.1"];
        let server = Self::start_with(&[&options[..], &["--cluster-node-timeout", "3000"]].concat());
        (server, bus_port)
    }

    fn wait_for_cluster_size(&self, nodes: usize) {
        let markers = ["cluster_state:ok".to_owned(), format!("cluster_size:{nodes}")];
        block_until(|| {
            let info = self.cli(&["cluster", "info"]);
            markers.iter().all(|marker| info.contains(marker))
        });
    }

    fn start_with_config(file: Option<&Path>, options: &[&str]) -> Self {
        Self::start_program(Path::new("redis-server"), file, options)
    }

    /// Starts a program that takes the configuration file and the options of `redis-server`.
    pub fn start_program(program: &Path, file: Option<&Path>, options: &[&str]) -> Self {
        let dir = tempfile::tempdir().expect("a directory for redis-server");
        let options = options.iter().map(ToString::to_string).collect();
        let file = file.map(Path::to_owned);
        let mut server = Self { program: program.to_owned(), port: free_port(), dir, file, options, running: None };
        assert!(server.try_start(), "redis-server does not start with {:?}", server.options);
        server
    }

    /// Turns on the append-only file, which a portal on a public origin needs. It stays on after a restart.
    pub fn enable_append_only_file(&mut self) {
        for (name, value) in [("appendfsync", "always"), ("appendonly", "yes")] {
            assert_eq!(self.cli(&["config", "set", name, value]), "OK");
            self.options.extend([format!("--{name}"), value.to_owned()]);
        }
        self.await_info("persistence", "aof_rewrite_in_progress:0");
    }

    pub fn port(&self) -> u16 {
        self.port
    }

    pub fn url(&self) -> String {
        format!("redis://127.0.0.1:{}", self.port)
    }

    /// Kills the server with SIGKILL.
    pub fn stop(&mut self) {
        if let Some(mut running) = self.running.take() {
            running.kill();
        }
    }

    /// Starts the server after [`stop`](Self::stop), on the same port and with the same directory.
    pub fn start_again(&mut self) {
        assert!(self.running.is_none() && self.try_start(), "redis-server does not start again");
    }

    /// Suspends the server with SIGSTOP: connections stay open but get no replies.
    pub fn pause(&self) {
        send_signal("-STOP", self.pid());
    }

    pub fn resume(&self) {
        send_signal("-CONT", self.pid());
    }

    /// Returns the output of redis-cli for a command.
    pub fn cli(&self, args: &[&str]) -> String {
        let port = self.port.to_string();
        let output = Command::new("redis-cli").args(["-p", &port]).args(args).output().expect("redis-cli is installed");
        String::from_utf8_lossy(&output.stdout).trim_end().to_owned()
    }

    /// Returns how often the server has run a command, named as in `INFO commandstats`: `wait` or `cluster|slots`.
    pub fn call_count(&self, command: &str) -> u32 {
        let prefix = format!("cmdstat_{command}:calls=");
        let statistics = self.cli(&["info", "commandstats"]);
        let calls = statistics.lines().find_map(|line| line.strip_prefix(&prefix)?.split(',').next());
        calls.map_or(0, |calls| calls.parse().expect("a number"))
    }

    /// Returns an uncompressed RDB snapshot.
    pub fn dump(&self) -> Vec<u8> {
        assert_eq!(self.cli(&["config", "set", "rdbcompression", "no"]), "OK");
        assert_eq!(self.cli(&["save"]), "OK");
        std::fs::read(self.dir.path().join("dump.rdb")).expect("a dump")
    }

    pub fn pid(&self) -> u32 {
        self.running.as_ref().expect("redis-server is running").server.id()
    }

    /// Starts the server process. Returns whether it is ready for connections.
    fn try_start(&mut self) -> bool {
        let port = self.port.to_string();
        let mut server = Command::new(&self.program)
            .args(&self.file)
            .args(["--port", &port, "--bind", "127.0.0.1", "--save", "", "--databases", "256"])
            .args(["--repl-diskless-sync-delay", "0"])
            .arg("--dir")
            .arg(self.dir.path())
            .args(&self.options)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn()
            .expect("redis-server must be installed to run these tests (Debian: apt-get install redis-server)");
        let mut lines = BufReader::new(server.stdout.take().expect("piped output")).lines().map_while(Result::ok);
        let ready = ["Ready to accept connections", "Sentinel ID is"];
        let is_ready = lines.any(|line| ready.iter().any(|ready| line.contains(ready)));
        // The log must be read continuously, or the server would block on a full pipe.
        std::thread::spawn(move || lines.for_each(drop));
        let watchdog = spawn_watchdog(server.id());
        let mut running = Running { server, watchdog };
        if is_ready {
            self.running = Some(running);
        } else {
            running.kill();
        }
        is_ready
    }
}

impl Drop for RedisServer {
    fn drop(&mut self) {
        self.stop();
    }
}

impl Running {
    fn kill(&mut self) {
        for process in [&mut self.watchdog, &mut self.server] {
            // The process may have exited already.
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

/// Sends a signal, named as for `kill`: `-TERM`.
pub fn send_signal(signal: &str, pid: u32) {
    let status = Command::new("kill").args([signal, &pid.to_string()]).status().expect("kill is installed");
    assert!(status.success(), "kill {signal}");
}

/// Spawns a shell that kills the server once its stdin closes, which happens when the test process exits.
pub fn spawn_watchdog(server: u32) -> Child {
    Command::new("sh")
        .args(["-c", "read _; kill -9 $0", &server.to_string()])
        .stdin(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .expect("a shell")
}

/// Returns a free port below the ephemeral range, so that the operating system does not assign it to another socket.
///
/// A port looks free until its server has started, so no port is handed out twice, not even in another test process.
pub fn free_port() -> u16 {
    static UNUSED: Mutex<Range<u16>> = Mutex::new(0..0);

    let mut unused = UNUSED.lock().expect("no test has panicked here");
    loop {
        match unused.find(|port| listen(*port).is_some()) {
            Some(port) => return port,
            None => *unused = claim_ports(),
        }
    }
}

/// Claims a block of ports for this process, by listening on the first of them until the process exits.
fn claim_ports() -> Range<u16> {
    const BLOCK_SIZE: u16 = 100;

    let mut blocks: Vec<u16> = (10_000..32_000).step_by(BLOCK_SIZE.into()).collect();
    // Take the blocks in random order, because the programs of a test that has just ended may still connect to the
    // ports of that test's block.
    fastrand::shuffle(&mut blocks);
    let (first, claim) = blocks.into_iter().find_map(|first| Some((first, listen(first)?))).expect("a block is free");
    std::mem::forget(claim);
    first + 1..first + BLOCK_SIZE
}

fn listen(port: u16) -> Option<TcpListener> {
    TcpListener::bind(("127.0.0.1", port)).ok()
}
