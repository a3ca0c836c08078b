//! The settings of an application that are lists.

/// Parses up to `max` entries, and drops repetitions.
pub(super) fn list<T: PartialEq>(texts: &[String], max: usize, parse: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    if texts.len() > max {
        return None;
    }
    texts.iter().map(String::as_str).map(parse).collect::<Option<Vec<T>>>().map(distinct)
}

/// Drops repetitions, and keeps the order.
pub(super) fn distinct<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        if !kept.contains(&item) {
            kept.push(item);
        }
    }
    kept
}
