//! Reports what a command has ended by taking away somebody's account, role or admin tokens.

use std::time::Duration;

use postern_admin::{ApiKeyView, Departure, Departures, Ending};
use postern_core::metrics::best_effort;
use serde_json::json;
use tokio::time::timeout;

use crate::reply::Output;
use crate::text;

/// How long a revocation waits for the list of what it ends.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);

/// Runs `change`, which takes `ending` away from `account`, and lists what that ends. The list is made first, because
/// the change erases what it lists. The change is made even if the list cannot be.
pub async fn report_departure<T, E>(
    departures: &Departures,
    account: &str,
    ending: Ending,
    change: impl Future<Output = Result<T, E>>,
) -> Result<Output, E> {
    let lookup = timeout(LOOKUP_TIMEOUT, Box::pin(departures.of_account(&account, ending))).await;
    change.await?;

    let lookup = lookup.map_err(|error| error.to_string()).and_then(|it| it.map_err(|error| format!("{error:?}")));
    Ok(output(best_effort("list of a departure", lookup)))
}

fn output(departure: Option<Departure>) -> Output {
    let Some(departure) = departure else {
        let text = "Done.\nCould not list what this has ended. Check by hand for the person's MFA API keys, \
                    invitations and shared accounts, and for applications that keep their own sessions.\n";
        return Output { text: text.to_owned(), ..Output::done() };
    };

    let mut json = json!(departure);
    json["done"] = true.into();
    json["api_keys"] = departure.api_keys.iter().map(|key| key.prefix.as_str()).collect();

    let stopped = |key: &ApiKeyView| format!("The MFA API key {} is suspended, so its service stops.", key.label());
    let sentences = departure.describe(1, usize::MAX).into_iter().chain(departure.api_keys.iter().map(stopped));
    Output { text: Output::done().text + &text::lines(sentences), json, has_failed: false }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disabling_succeeds_with_a_warning_if_the_departure_cannot_be_listed() {
        let output = output(None);

        assert!(!output.has_failed);
        assert_eq!(output.json, json!({ "done": true }));
        assert!(output.text.starts_with("Done.\nCould not list"), "{}", output.text);
    }
}
