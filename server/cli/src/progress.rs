//! Progress indicators on standard error. They are drawn only on a terminal, and disappear when dropped.

use std::io::{self, Write};
use std::sync::LazyLock;
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressFinish, ProgressStyle};

const REDRAW_INTERVAL: Duration = Duration::from_millis(100);

static INDICATORS: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// Shows a bar for work of a known size.
pub(super) fn bar(label: &'static str, total: u64) -> ProgressBar {
    show(ProgressBar::new(total), label, "{prefix} {wide_bar} {percent:>3}% ({eta} left)")
}

/// Shows a spinner for work of an unknown size, such as a scan of the store. Its message says how much is done.
pub(super) fn spinner(label: &'static str) -> ProgressBar {
    show(ProgressBar::new_spinner(), label, "{spinner} {prefix} ({elapsed}) {msg}")
}

fn show(indicator: ProgressBar, label: &'static str, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("the template is valid");
    let indicator =
        INDICATORS.add(indicator.with_style(style).with_prefix(label).with_finish(ProgressFinish::AndClear));
    indicator.tick();
    indicator.enable_steady_tick(REDRAW_INTERVAL);
    indicator
}

/// Standard error for log lines, which are printed above the indicators.
pub(super) struct Stderr;

impl Write for Stderr {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        INDICATORS.suspend(|| io::stderr().write_all(bytes)).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}
