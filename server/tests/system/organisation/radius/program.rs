//! Runs the clients, and reads what they print.

use std::io::{self, BufRead as _, BufReader, Lines, PipeReader, Write as _};
use std::process::{Child, Command, Stdio};

const INSTALLED: &str = "`.ci/setup test-slow` has installed the program";

#[derive(Debug)]
pub struct Outcome {
    pub is_success: bool,
    /// Standard output, followed by standard error.
    pub text: String,
}

/// Runs a program to its end.
pub fn run(command: &mut Command, input: &str) -> Outcome {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect(INSTALLED);
    // If the program has exited already, its output says why.
    let _ = child.stdin.take().expect("piped input").write_all(input.as_bytes());
    let output = child.wait_with_output().expect("an exit status");
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    Outcome { is_success: output.status.success(), text }
}

/// A program that runs until it is dropped, or until the test's process ends. It then gets SIGTERM, because OpenVPN's
/// plugin would outlive a SIGKILL.
pub struct Daemon {
    process: Child,
    /// Sends the signal when its standard input is closed.
    watchdog: Child,
    lines: Lines<BufReader<PipeReader>>,
}

impl Daemon {
    pub fn start(mut command: Command) -> Self {
        let (reader, writer) = io::pipe().expect("a pipe");
        command.stdin(Stdio::null()).stdout(writer.try_clone().expect("a pipe")).stderr(writer);
        let process = command.spawn().expect(INSTALLED);
        let mut watchdog = Command::new("sh");
        watchdog.args(["-c", "read _; kill $0", &process.id().to_string()]).stdin(Stdio::piped());
        Self { process, watchdog: watchdog.spawn().expect("a shell"), lines: BufReader::new(reader).lines() }
    }

    /// Waits for the next line that contains one of `texts`.
    #[track_caller]
    pub fn wait_for_line(&mut self, texts: &[&str]) -> String {
        let mut lines = self.lines.by_ref().map_while(Result::ok).inspect(|line| eprintln!("{line}"));
        lines.find(|line| texts.iter().any(|text| line.contains(text))).expect("the program still runs")
    }
}

impl Drop for Daemon {
    fn drop(&mut self) {
        // Waiting closes the watchdog's standard input.
        let _ = self.watchdog.wait();
        let _ = self.process.wait();
    }
}
