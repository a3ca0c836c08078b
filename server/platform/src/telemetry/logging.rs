//! Log output: text on a terminal, JSON otherwise. Logging never blocks; if the reader is too slow, lines are dropped
//! and counted.

use std::io::{self, BufWriter, Write};
use std::sync::{Arc, mpsc};
use std::time::Duration;

use parking_lot::Mutex;
use postern_core::metrics::AUDIT_LOG_TARGET;
use tracing::{Level, Metadata, Subscriber};
use tracing_appender::non_blocking::{ErrorCounter, NonBlocking, NonBlockingBuilder, WorkerGuard};
use tracing_subscriber::filter::{FilterFn, Targets};
use tracing_subscriber::fmt::format::JsonFields;
use tracing_subscriber::fmt::writer::BoxMakeWriter;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::util::SubscriberInitExt as _;
use tracing_subscriber::{Layer, Registry, reload};

use super::json_line::JsonLine;

const BUFFERED_LINES: usize = 16 * 1024;
const BATCH_BYTES: usize = 64 * 1024;
const BATCH_INTERVAL: Duration = Duration::from_millis(5);
const FLUSH_TIMEOUT: Duration = Duration::from_secs(1);
const REPORT_INTERVAL: Duration = Duration::from_secs(5);

/// Prefixes of crates that log commands, cookies or frames at `debug` and `trace`.
const VERBOSE_CRATES: [&str; 5] = ["h2", "hyper", "rustls", "server_fn", "tower_sessions"];

/// The setting `log_format`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogFormat {
    Auto,
    Pretty,
    Json,
}

/// A handle to the global subscriber.
#[derive(Clone, Debug)]
pub struct Logger {
    filter: Arc<Mutex<String>>,
    /// `None` if this logger does not own the global subscriber.
    subscriber: Option<(reload::Handle<Targets, Registry>, ErrorCounter)>,
}

impl Logger {
    /// Installs the global subscriber. Keep the guard until the process exits.
    ///
    /// # Errors
    ///
    /// Fails if the filter is invalid, or there already is a subscriber.
    pub fn install(
        filter: &str,
        format: LogFormat,
        output: impl Write + Send + 'static,
        is_terminal: bool,
    ) -> anyhow::Result<(Self, FlushGuard)> {
        let (targets, handle) = reload::Layer::new(parse_filter(filter)?);
        let (writer, guard) = non_blocking(output);
        let logger = Self { subscriber: Some((handle, writer.error_counter())), ..Self::detached(filter) };
        let format = format_layer(format, is_terminal, BoxMakeWriter::new(writer));
        Registry::default().with(targets).with(format).try_init()?;
        Ok((logger, guard))
    }

    /// Returns a handle without a subscriber, which stores its filter but does not apply it.
    pub fn detached(filter: &str) -> Self {
        Self { filter: Arc::new(Mutex::new(filter.to_owned())), subscriber: None }
    }

    pub fn filter(&self) -> String {
        self.filter.lock().clone()
    }

    /// Replaces the filter, unless the new one is invalid.
    ///
    /// # Errors
    ///
    /// Fails if the filter is invalid.
    pub fn set_filter(&self, text: &str) -> anyhow::Result<()> {
        let filter = parse_filter(text)?;
        let mut current = self.filter.lock();
        if let Some((handle, _)) = &self.subscriber {
            handle.reload(filter)?;
        }
        text.clone_into(&mut current);
        Ok(())
    }

    pub fn dropped_lines(&self) -> u64 {
        self.subscriber.as_ref().map_or(0, |(_, counter)| counter.dropped_lines() as u64)
    }

    /// Periodically logs the number of dropped lines. If that warning is itself dropped, it is repeated.
    pub async fn report_dropped_lines(self) {
        let mut reported = 0;
        loop {
            tokio::time::sleep(REPORT_INTERVAL).await;
            let dropped = self.dropped_lines();
            if dropped > reported {
                tracing::warn!(lines = dropped - reported, "dropped log lines because the output was blocked");
                if self.dropped_lines() == dropped {
                    reported = dropped;
                }
            }
        }
    }
}

/// Parses a log filter. Audit events are always logged, whatever the filter says.
fn parse_filter(text: &str) -> anyhow::Result<Targets> {
    Ok(text.parse::<Targets>()?.with_target(AUDIT_LOG_TARGET, Level::INFO))
}

fn non_blocking(output: impl Write + Send + 'static) -> (NonBlocking, FlushGuard) {
    let builder = NonBlockingBuilder::default().lossy(true).buffered_lines_limit(BUFFERED_LINES);
    let (writer, guard) = builder.finish(Batches(BufWriter::with_capacity(BATCH_BYTES, output)));
    (writer, FlushGuard(Some(guard)))
}

/// A writer that pauses the log thread after each flush. Under load, lines queue up during the pause and are then
/// written together. Otherwise each line would wake the thread and cost a system call.
struct Batches<W>(W);

impl<W: Write> Write for Batches<W> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        self.0.write(line)
    }

    #[expect(clippy::disallowed_methods, reason = "runs on the log thread")]
    fn flush(&mut self) -> io::Result<()> {
        self.0.flush().inspect(|()| std::thread::sleep(BATCH_INTERVAL))
    }
}

/// Flushes buffered lines when dropped, for at most `FLUSH_TIMEOUT`.
#[must_use]
pub struct FlushGuard(Option<WorkerGuard>);

impl Drop for FlushGuard {
    fn drop(&mut self) {
        // Drop the guard on another thread, and wait only for a limited time. If the buffer is full, `WorkerGuard`
        // prints to the blocked stdout, which would keep the process from exiting.
        let guard = self.0.take();
        let (done, flushed) = mpsc::channel::<()>();
        std::thread::spawn(move || drop((guard, done)));
        let _ = flushed.recv_timeout(FLUSH_TIMEOUT);
    }
}

/// Installs a panic hook that logs the location without blocking. The HTTP panic handler logs the message.
pub fn log_panics() {
    std::panic::set_hook(Box::new(|panic| {
        tracing::error!(location = panic.location().map(ToString::to_string), "thread panicked");
    }));
}

/// Returns `false` for events and spans that must never be logged, whatever the log filter says. These are the debug
/// output of libraries that may print secrets, and the spans of other crates, which would hide the request's span.
fn may_be_logged(line: &Metadata<'_>) -> bool {
    if line.is_span() {
        return line.target().starts_with("postern");
    }
    // Suppress fred, the Redis client. It logs commands, and prints errors in `Debug` syntax. The store reports those
    // errors in its own words.
    if line.target().starts_with("fred") {
        return false;
    }
    // Suppress ldap3. It logs whole directory entries, and a warning for each unexpected message. A failed directory
    // run logs its own error.
    if line.target().starts_with("ldap3") {
        return false;
    }
    *line.level() <= Level::INFO || !VERBOSE_CRATES.iter().any(|name| line.target().starts_with(name))
}

fn format_layer<S>(format: LogFormat, is_terminal: bool, writer: BoxMakeWriter) -> Box<dyn Layer<S> + Send + Sync>
where
    S: Subscriber + for<'s> LookupSpan<'s>,
{
    let layer = tracing_subscriber::fmt::layer().with_writer(writer);
    let filter = FilterFn::new(may_be_logged);
    if format == LogFormat::Pretty || (format == LogFormat::Auto && is_terminal) {
        let use_colour = is_terminal && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
        layer.compact().with_ansi(use_colour).and_then(filter).boxed()
    } else {
        layer.fmt_fields(JsonFields::new()).event_format(JsonLine).and_then(filter).boxed()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Default)]
    struct Buffer(Arc<Mutex<Vec<u8>>>);

    impl io::Write for Buffer {
        fn write(&mut self, line: &[u8]) -> io::Result<usize> {
            self.0.lock().write(line)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    fn capture_logs(format: LogFormat, is_terminal: bool) -> String {
        let buffer = Buffer::default();
        let writer = buffer.clone();
        let lines = format_layer(format, is_terminal, BoxMakeWriter::new(move || writer.clone()));
        let filter = "trace,fred::protocol=trace".parse::<Targets>().expect("a filter");
        tracing::subscriber::with_default(Registry::default().with(filter).with(lines), || {
            tracing::trace!(target: "fred::protocol", "SET the secret");
            tracing::debug!(target: "tower_sessions_core", "the cookie");
            tracing::warn!(target: "fred::router", "Broadcasting error");
            tracing::warn!(target: "ldap3::conn", "an entry with a secret");
            tracing::warn!(target: "h2::proto", "connection lost");
            let _span = tracing::error_span!(target: "postern::http", "request", request_id = "\"}").entered();
            tracing::info!(target: "postern::auth", user = %"line\nbreak}", attempts = 3);
            tracing::info!(target: "postern", address = "127.0.0.1:3000", "ready");
        });
        String::from_utf8(buffer.0.lock().clone()).expect("UTF-8")
    }

    #[test]
    fn debug_lines_of_verbose_crates_are_never_logged() {
        let lines = capture_logs(LogFormat::Json, false);
        assert!(lines.contains("connection lost") && lines.contains("ready"), "{lines}");
        assert!(!lines.contains("secret") && !lines.contains("cookie") && !lines.contains("fred"), "{lines}");
    }

    #[test]
    fn json_line_has_its_fields_and_those_of_its_span() {
        let lines = capture_logs(LogFormat::Json, false);
        let mut lines = lines.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).expect("JSON"));

        assert_eq!(lines.next().expect("a line").get("span"), None);
        let mut line = lines.next().expect("a line");
        assert!(line["timestamp"].take().as_str().expect("a time").parse::<jiff::Timestamp>().is_ok());
        let expected = serde_json::json!({
            "timestamp": null, "level": "INFO", "target": "postern::auth",
            "user": "line\nbreak}", "attempts": 3, "span": { "request_id": "\"}" },
        });
        assert_eq!(line, expected);
    }

    #[test]
    fn no_filter_turns_audit_events_off() {
        for text in ["off", "warn", "postern=error", "error,postern::audit=off"] {
            let filter = parse_filter(text).expect("a filter");
            assert!(filter.would_enable(AUDIT_LOG_TARGET, &Level::INFO), "{text}");
            assert!(!filter.would_enable("postern::auth", &Level::INFO), "{text}");
        }
    }

    #[test]
    fn set_filter_applies_valid_filter_and_rejects_invalid_one() {
        let logger = Logger::detached("info");
        logger.set_filter("postern=debug,warn").expect("a filter");
        assert!(logger.set_filter("postern=[{").is_err());
        assert_eq!(logger.clone().filter(), "postern=debug,warn");
    }

    #[test]
    fn log_format_follows_setting_and_terminal_detection() {
        for (format, is_terminal, is_json) in [
            (LogFormat::Auto, false, true),
            (LogFormat::Auto, true, false),
            (LogFormat::Pretty, false, false),
            (LogFormat::Json, true, true),
        ] {
            let lines = capture_logs(format, is_terminal);
            let last = lines.lines().last().expect("a line");
            let parsed = serde_json::from_str::<serde_json::Value>(last).ok();
            assert_eq!(parsed.is_some(), is_json, "{last}");
            assert!(parsed.is_none_or(|line| line["message"] == "ready" && line["address"] == "127.0.0.1:3000"));
        }
    }

    #[test]
    fn lines_are_dropped_and_counted_while_the_output_is_blocked() {
        let output = Buffer::default();
        let blocked = output.0.lock();
        let (mut writer, _guard) = non_blocking(output.clone());
        for _ in 0..2 * BUFFERED_LINES {
            writer.write_all(b"ten bytes\n").expect("never fails");
        }

        let accepted = 2 * BUFFERED_LINES - writer.error_counter().dropped_lines();
        assert!((BUFFERED_LINES..2 * BUFFERED_LINES).contains(&accepted));

        drop(blocked);
        while output.0.lock().len() < 10 * accepted {
            std::thread::yield_now();
        }
    }
}
