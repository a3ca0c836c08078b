//! Formats a log line as JSON. tracing-subscriber's own formatter parses the span's fields again for every line and
//! checks each token for UTF-8, which takes a twentieth of a request's CPU time.

use std::fmt;

use serde::Serialize;
use tracing::{Event, Subscriber};
use tracing_log::NormalizeEvent as _;
use tracing_serde::fields::{AsMap as _, SerializeFieldMap};
use tracing_subscriber::fmt::format::{JsonFields, Writer};
use tracing_subscriber::fmt::time::{FormatTime as _, SystemTime};
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormattedFields};
use tracing_subscriber::registry::LookupSpan;

pub(super) struct JsonLine;

#[derive(Serialize)]
struct Line<'a> {
    timestamp: &'a str,
    level: &'a str,
    #[serde(flatten)]
    fields: SerializeFieldMap<'a, Event<'a>>,
    target: &'a str,
}

impl<S: Subscriber + for<'s> LookupSpan<'s>> FormatEvent<S, JsonFields> for JsonLine {
    fn format_event(
        &self,
        context: &FmtContext<'_, S, JsonFields>,
        mut writer: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        let mut timestamp = String::new();
        SystemTime.format_time(&mut Writer::new(&mut timestamp))?;
        // A line from the `log` crate has its target among its fields.
        let normalized = event.normalized_metadata();
        let metadata = normalized.as_ref().unwrap_or_else(|| event.metadata());

        let (level, target) = (metadata.level().as_str(), metadata.target());
        let line = Line { timestamp: &timestamp, level, fields: event.field_map(), target };
        let json = serde_json::to_string(&line).map_err(|_| fmt::Error)?;

        let Some(span) = context.parent_span() else { return writeln!(writer, "{json}") };
        let extensions = span.extensions();
        let fields = extensions.get::<FormattedFields<JsonFields>>().map_or("{}", |fields| fields.as_str());
        writeln!(writer, r#"{},"span":{fields}}}"#, json.strip_suffix('}').ok_or(fmt::Error)?)
    }
}
