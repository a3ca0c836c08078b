//! Runs the `postern` binary in a temporary directory and captures its output.

use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, channel};

use postern_admin::checks::CheckReport;
use postern_config::{Config, ConfigSources};
use postern_core::port::Store;
use postern_store::{RedisSettings, StoreConfig};
pub use postern_testing::redis::send_signal;
use tempfile::TempDir;

use crate::redis::free_port;
use crate::wait;

/// A fixed master key for tests.
pub const MASTER_KEY: &str = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

/// Returns the path of the `postern` binary, which Cargo and nextest give to the tests of its package.
pub fn binary() -> PathBuf {
    std::env::var_os("CARGO_BIN_EXE_postern").expect("Cargo or nextest runs this test").into()
}

/// Reruns the current test in a child process. Needed to assert exact metric values, because the metrics recorder is
/// global and `cargo test` runs all tests in one process.
#[macro_export]
macro_rules! own_process {
    () => {
        if $crate::process::ran_in_child_process() {
            return;
        }
    };
}

/// Runs the current test in a child process and returns true, unless it already has its own process.
#[doc(hidden)]
pub fn ran_in_child_process() -> bool {
    const MARKER: &str = "TEST_HAS_OWN_PROCESS";
    if ["NEXTEST", MARKER].iter().any(|name| std::env::var_os(name).is_some()) {
        return false;
    }
    let thread = std::thread::current();
    let mut command = Command::new(std::env::current_exe().expect("the path of this test"));
    command.args(["--exact", thread.name().expect("libtest names the thread after the test")]).env(MARKER, "1");
    let output = command.output().expect("the test starts");
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && report.contains(" 1 passed"), "{report}");
    true
}

pub struct Process {
    pub address: SocketAddr,
    pub binary: PathBuf,
    /// The port in [`Self::origin`], if it is not the one on which the process listens.
    pub public_port: Option<u16>,
    settings: Vec<(String, String)>,
    running: Option<Running>,
    data: TempDir,
    clock: TempDir,
}

struct Running {
    child: Child,
    lines: Receiver<String>,
    captured_lines: Vec<String>,
}

impl Process {
    /// Creates an empty data directory without starting the server.
    pub fn new(settings: &[(&str, &str)]) -> Self {
        let data = tempfile::tempdir().expect("a directory");
        let clock = tempfile::tempdir().expect("a directory");
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, free_port()));
        let defaults =
            [("POSTERN_ADDRESS", &*address.to_string()), ("POSTERN_DATA_DIR", &*data.path().to_string_lossy())];
        let settings = defaults.iter().chain(settings).map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Self { address, binary: binary(), public_port: None, settings: settings.collect(), running: None, data, clock }
    }

    /// Starts a process and waits until it is ready.
    pub fn start(settings: &[(&str, &str)]) -> Self {
        let mut process = Self::new(settings);
        process.start_again();
        process
    }

    /// Like [`start`](Self::start), after [`trust_test_as_proxy`](Self::trust_test_as_proxy).
    pub fn start_behind_proxy(settings: &[(&str, &str)]) -> Self {
        let mut process = Self::new(settings);
        process.trust_test_as_proxy();
        process.start_again();
        process
    }

    /// Starts the server and waits for an output line containing `text` instead of waiting for readiness.
    pub fn start_until(settings: &[(&str, &str)], text: &str) -> Self {
        let mut process = Self::new(settings);
        process.run_until(text);
        process
    }

    /// Starts the server on its existing data directory and waits until it is ready.
    pub fn start_again(&mut self) {
        self.run_until("\"ready\"");
    }

    /// Like [`start_again`](Self::start_again), as `postern demo`.
    pub fn start_demo(&mut self) {
        self.start_with_args(&["demo"]);
    }

    /// Like [`start_again`](Self::start_again), with a command line.
    pub fn start_with_args(&mut self, args: &[&str]) {
        self.spawn_until(self.command(args), "\"ready\"");
    }

    /// Like [`start_again`](Self::start_again), with standard error written to the file at `path`.
    pub fn start_with_stderr(&mut self, path: &Path) {
        let mut command = self.command(&[]);
        command.stderr(std::fs::File::create(path).expect("a writable file"));
        self.spawn_until(command, "\"ready\"");
    }

    /// Like [`start_again`](Self::start_again), under `strace`, which writes a line to `trace` for each of these calls.
    pub fn start_traced(&mut self, calls: &str, trace: &Path) {
        let postern = self.command(&[]);
        let variables = postern.get_envs().filter_map(|(name, value)| Some((name, value?)));

        let mut strace = Command::new("strace");
        // With `-D`, strace runs as a separate process, so our child process is still the server itself.
        strace.args(["-D", "-f", "-y", "-e", calls, "-o"]).arg(trace).arg(postern.get_program());
        strace.env_clear().envs(variables).current_dir(self.data_dir()).stdin(Stdio::null());
        self.spawn_until(strace, "\"ready\"");
    }

    fn run_until(&mut self, text: &str) {
        self.spawn_until(self.command(&[]), text);
    }

    fn spawn_until(&mut self, mut command: Command, text: &str) {
        assert!(self.running.is_none(), "the process is already running");
        let mut child = command.stdout(Stdio::piped()).spawn().expect("the binary is built");
        let output = BufReader::new(child.stdout.take().expect("piped output"));
        let (sender, lines) = channel();
        std::thread::spawn(move || output.lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
        self.running = Some(Running { child, lines, captured_lines: Vec::new() });
        self.wait_for_line(text);
    }

    /// Returns a command that runs the binary in the same directory, with the same settings and no other environment.
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(&self.binary);
        command.args(args).env_clear().envs(self.settings.iter().cloned()).current_dir(self.data_dir());
        command.env("TEST_CLOCK_OFFSET_FILE", self.clock.path().join("now")).stdin(Stdio::null());
        command
    }

    /// Runs `postern doctor`, and returns its findings.
    pub fn doctor(&self) -> CheckReport {
        let output = self.command(&["doctor", "--json"]).output().expect("the binary is built");
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
    }

    /// Freezes the server's and the CLI's clock at `unix_secs`. Has no effect on a release build.
    pub fn set_clock(&self, unix_secs: u64) {
        let next = self.clock.path().join("next");
        std::fs::write(&next, format!("@{unix_secs}")).expect("a writable directory");
        std::fs::rename(next, self.clock.path().join("now")).expect("a writable directory");
    }

    /// Changes a setting. It takes effect at the next start.
    pub fn set(&mut self, name: &str, value: &str) {
        self.settings.retain(|(known, _)| known != name);
        self.settings.push((name.to_owned(), value.to_owned()));
    }

    /// Makes the server trust the test as a reverse proxy from its next start, so that the test can name clients in
    /// `X-Forwarded-For`. A demo would need an access token for that, so this also turns the server into a real portal,
    /// with an unreachable mail server.
    pub fn trust_test_as_proxy(&mut self) {
        self.set("POSTERN_TRUSTED_PROXIES", "127.0.0.1");
        self.set("POSTERN_SIGN_UP", "open");
        self.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
        self.set("POSTERN_MAIL_FROM", "mfa@example.org");
    }

    pub fn config(&self) -> Config {
        let sources = ConfigSources { variables: self.settings.clone(), ..ConfigSources::default() };
        Config::load(&sources).unwrap_or_else(|errors| panic!("{errors}"))
    }

    /// Opens the store of the process. An embedded store can be opened only while the process is not running.
    pub async fn store(&self) -> Arc<dyn Store> {
        let url = self.settings.iter().find(|(name, url)| name == "POSTERN_REDIS_URL" && !url.is_empty());
        let (url, redis) = (url.map(|(_, url)| url.clone().into()), &RedisSettings::default());
        let config = StoreConfig { data_dir: self.data_dir(), redis_url: url.as_ref(), redis };
        let store = config.open().await.expect("a store");
        store.set_classifier(postern_maintenance::class_of);
        store.store()
    }

    pub fn data_dir(&self) -> &Path {
        self.data.path()
    }

    pub fn origin(&self) -> String {
        format!("http://localhost:{}", self.public_port.unwrap_or(self.address.port()))
    }

    /// Returns the metrics listener's address. Panics if metrics are disabled.
    pub fn metrics(&self) -> SocketAddr {
        self.logged_address("serving metrics")
    }

    /// Returns the RADIUS listener's address. Panics if RADIUS is disabled.
    pub fn radius(&self) -> SocketAddr {
        self.logged_address("radius listening")
    }

    fn logged_address(&self, message: &str) -> SocketAddr {
        let line = self.output_lines().iter().find(|line| line.contains(message)).expect("the address is logged");
        let line: serde_json::Value = serde_json::from_str(line).expect("JSON");
        line["address"].as_str().expect("an address").parse().expect("an address")
    }

    fn running(&self) -> &Running {
        self.running.as_ref().expect("the program runs")
    }

    pub fn pid(&self) -> u32 {
        self.running().child.id()
    }

    /// Returns the lines that were printed up to the last [`wait_for_line`](Self::wait_for_line).
    pub fn output_lines(&self) -> &[String] {
        &self.running().captured_lines
    }

    /// Returns the resident memory in KiB, as Linux reports it.
    pub fn resident_kib(&self) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.pid())).expect("the program runs");
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).expect("a line");
        line.trim().trim_end_matches(" kB").parse().expect("a number")
    }

    /// Waits for the next line that contains `text`. Panics if the process exits first, or on timeout.
    pub fn wait_for_line(&mut self, text: &str) -> String {
        let Running { lines, captured_lines, .. } = self.running.as_mut().expect("the program runs");
        let time_left = wait::countdown();
        loop {
            let line = lines
                .recv_timeout(time_left())
                .unwrap_or_else(|error| panic!("the process has not printed {text} ({error}): {captured_lines:#?}"));
            captured_lines.push(line.clone());
            if line.contains(text) {
                return line;
            }
        }
    }

    /// Returns the first line since the start that contains one of `texts`, and waits for it if necessary.
    pub fn wait_for_any(&mut self, texts: &[&str]) -> String {
        let is_wanted = |line: &String| texts.iter().any(|text| line.contains(text));
        let mut line = self.output_lines().iter().find(|line| is_wanted(line)).cloned().unwrap_or_default();
        while !is_wanted(&line) {
            line = self.wait_for_line("");
        }
        line
    }

    /// Kills the process with SIGKILL.
    pub fn kill(&mut self) {
        drop(self.running.take().expect("the program runs"));
    }

    /// Waits for the process to exit and returns its exit code.
    pub fn wait_for_exit(&mut self) -> Option<i32> {
        self.running.take().expect("the program runs").child.wait().expect("an exit status").code()
    }

    /// Shuts the process down gracefully and returns its output.
    pub fn stop(&mut self) -> Vec<String> {
        send_signal("-TERM", self.pid());
        let mut running = self.running.take().expect("the program runs");
        assert!(running.child.wait().expect("an exit status").success(), "graceful shutdown failed");
        let mut output = std::mem::take(&mut running.captured_lines);
        output.extend(running.lines.iter());
        output
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
