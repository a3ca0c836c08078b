//! Real RADIUS clients against the real binary, with the configuration that the guide shows.

mod host;
mod openvpn;
mod program;
mod radclient;
mod server;
mod ssh;
mod sudo;

const SSH_GUIDE: &str = include_str!("../../../../../docs/administer/radius.md");

/// Returns the guide's code block that begins with `start`, without the indentation of its numbered step.
#[track_caller]
fn block(guide: &str, start: &str) -> String {
    let blocks = guide.split("```").skip(1).step_by(2);
    // The first line names the language.
    let mut texts = blocks.map(|block| block.lines().skip(1).map(str::trim_start).collect::<Vec<_>>().join("\n"));
    texts.find(|text| text.starts_with(start)).expect("the guide has the block")
}

/// Replaces an example value of a guide.
#[track_caller]
fn substitute(text: &str, example: &str, actual: &str) -> String {
    assert!(text.contains(example), "{example} is not in {text}");
    text.replace(example, actual)
}
