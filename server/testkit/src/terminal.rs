//! Runs a command on a pseudo-terminal, using `script` from util-linux.

use std::io::{Read as _, Write as _};
use std::process::{Child, Command, Stdio};

use crate::wait::block_until;

/// A running command. Dropping it stops it.
pub struct Terminal {
    script: Child,
    /// The path of the pseudo-terminal.
    device: String,
}

impl Terminal {
    /// Starts the program of `command`, with its arguments, directory and explicit environment.
    pub fn start(command: &Command) -> Self {
        let words = std::iter::once(command.get_program()).chain(command.get_args());
        let words: Vec<_> = words.map(|word| format!("'{}'", word.display())).collect();
        let mut script = Command::new("script");
        script.args(["--quiet", "--return", "--command", &format!("tty; exec {}", words.join(" ")), "/dev/null"]);
        script.env_clear().envs([("PATH", env!("PATH")), ("SHELL", "/bin/sh"), ("TERM", "xterm")]);
        script.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        script.current_dir(command.get_current_dir().expect("a working directory"));
        let script = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("script is installed");
        let mut terminal = Self { script, device: String::new() };
        terminal.read_until("\n").trim().clone_into(&mut terminal.device);
        terminal
    }

    /// Waits for `prompt` and types a line. Returns the output up to and including the prompt.
    pub fn answer(&mut self, prompt: &str, line: &str) -> String {
        let output = self.read_until(prompt);
        self.type_line(line);
        output
    }

    /// Like [`answer`](Self::answer), but first waits until the command has turned off the echo.
    pub fn answer_without_echo(&mut self, prompt: &str, line: &str) {
        self.read_until(prompt);
        block_until(|| {
            let settings = Command::new("stty").args(["-a", "-F", &self.device]).output().expect("stty runs").stdout;
            String::from_utf8_lossy(&settings).split_whitespace().any(|setting| setting == "-echo")
        });
        self.type_line(line);
    }

    fn type_line(&mut self, line: &str) {
        writeln!(self.script.stdin.as_mut().expect("piped input"), "{line}").expect("the command runs");
    }

    /// Returns the output up to and including the next occurrence of `text`.
    pub fn read_until(&mut self, text: &str) -> String {
        let screen = self.script.stdout.as_mut().expect("piped output");
        let mut output = Vec::new();
        while !output.ends_with(text.as_bytes()) {
            let mut byte = [0];
            let read = screen.read_exact(&mut byte);
            read.unwrap_or_else(|_| panic!("{text:?} was not printed: {}", String::from_utf8_lossy(&output)));
            output.extend(byte);
        }
        String::from_utf8(output).expect("UTF-8")
    }

    /// Waits for the command to succeed, and returns the remaining output.
    pub fn finish(mut self) -> String {
        let output = std::io::read_to_string(self.script.stdout.take().expect("piped output")).expect("UTF-8");
        assert!(self.script.wait().expect("an exit status").success(), "{output}");
        output
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // Types Ctrl+C, because the server would survive a hang-up. Fails if the command has ended.
        let _ = self.script.stdin.as_mut().map(|keyboard| keyboard.write_all(b"\x03"));
        let _ = self.script.wait();
    }
}
