//! Runs a command on a pseudo-terminal, using `script` from util-linux.

use std::io::{Read as _, Write as _};
use std::process::{Child, Command, Stdio};

/// A running command. Dropping it stops it.
pub struct Terminal(Child);

impl Terminal {
    /// Starts the program of `command`, with its arguments, directory and explicit environment.
    pub fn start(command: &Command) -> Self {
        let words = std::iter::once(command.get_program()).chain(command.get_args());
        let words: Vec<_> = words.map(|word| format!("'{}'", word.display())).collect();
        let mut script = Command::new("script");
        script.args(["--quiet", "--return", "--command", &format!("exec {}", words.join(" ")), "/dev/null"]);
        script.env_clear().envs([("PATH", env!("PATH")), ("SHELL", "/bin/sh"), ("TERM", "xterm")]);
        script.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        script.current_dir(command.get_current_dir().expect("a working directory"));
        Self(script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("script is installed"))
    }

    /// Returns the output up to and including the next occurrence of `text`.
    pub fn read_until(&mut self, text: &str) -> String {
        let screen = self.0.stdout.as_mut().expect("piped output");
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
        let output = std::io::read_to_string(self.0.stdout.take().expect("piped output")).expect("UTF-8");
        assert!(self.0.wait().expect("an exit status").success(), "{output}");
        output
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // Types Ctrl+C, because the server would survive a hang-up. Fails if the command has ended.
        let _ = self.0.stdin.as_mut().map(|keyboard| keyboard.write_all(b"\x03"));
        let _ = self.0.wait();
    }
}
