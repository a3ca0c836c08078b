//! Runs a command on a pseudo-terminal.

use std::io::{Read as _, Write as _};
use std::process::{Child, Command};

use nix::sys::termios::{LocalFlags, tcgetattr};
use pty_process::blocking::{self, Pty};

use crate::wait::block_until;

/// A running command. Dropping it stops it.
pub struct Terminal {
    pty: Pty,
    child: Child,
}

impl Terminal {
    /// Starts the program of `command`, with its arguments, directory and explicit environment.
    pub fn start(command: &Command) -> Self {
        let (pty, device) = blocking::open().expect("a pseudo-terminal");
        let child = blocking::Command::new(command.get_program())
            .args(command.get_args())
            .env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap_or_default())
            .env("TERM", "xterm")
            .envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))))
            .current_dir(command.get_current_dir().expect("a working directory"))
            .spawn(device)
            .expect("the program runs");
        Self { pty, child }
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
        block_until(|| !tcgetattr(&self.pty).expect("a terminal").local_flags.contains(LocalFlags::ECHO));
        self.type_line(line);
    }

    fn type_line(&mut self, line: &str) {
        self.pty.write_all(format!("{line}\n").as_bytes()).expect("the command runs");
    }

    /// Returns the output up to and including the next occurrence of `text`.
    pub fn read_until(&mut self, text: &str) -> String {
        let mut output = Vec::new();
        while !output.ends_with(text.as_bytes()) {
            let mut byte = [0];
            let read = self.pty.read_exact(&mut byte);
            read.unwrap_or_else(|_| panic!("{text:?} was not printed: {}", String::from_utf8_lossy(&output)));
            output.extend(byte);
        }
        String::from_utf8(output).expect("UTF-8")
    }

    /// Waits for the command to succeed, and returns the remaining output.
    pub fn finish(mut self) -> String {
        let mut output = Vec::new();
        // Linux reports the end of the output as an error.
        let _ = self.pty.read_to_end(&mut output);
        let output = String::from_utf8(output).expect("UTF-8");
        assert!(self.child.wait().expect("an exit status").success(), "{output}");
        output
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // The command may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
