//! Describes what an admin was attempting, so that the audit log can record it if they are refused.
//!
//! The description is taken from the raw request, because permissions are checked before anything is parsed or looked
//! up.

use http::request::Parts;
use postern_identity::audit::AuditValue;

/// The names of the request parameters whose value can identify an account.
const ACCOUNT_PARAMETERS: [&str; 4] = ["account", "id", "person", "address"];

/// The other parameters that name an action or its target. Parameters that are not listed are never recorded, because
/// they may be secret.
const OTHER_PARAMETERS: [&str; 8] = ["action", "application", "end_date", "group", "name", "role", "serial", "to"];

/// The method and the path of a request, and the parameters that identify its action and target. It is kept small
/// enough to fit into one audit event.
#[derive(Clone, Debug, Default)]
pub struct Attempt(Vec<AuditValue>);

impl Attempt {
    /// Records a request's method and path. For a safe method such as `GET`, also records the query parameters that
    /// name an action or its target.
    pub fn of(request: &Parts) -> Self {
        let mut attempt = Self(vec![AuditValue::new("request", &format!("{} {}", request.method, request.uri.path()))]);
        // Read the query only for safe methods such as `GET`. Other requests do not take their target from the query,
        // so an admin could put a false target there to mislead the audit log.
        if request.method.is_safe() {
            for (name, value) in url::form_urlencoded::parse(request.uri.query().unwrap_or_default().as_bytes()) {
                attempt.add(&name, &value);
            }
        }
        attempt
    }

    /// Records a request parameter if it names an action or a target. The parameter is dropped if it would not fit into
    /// the audit event.
    pub fn add(&mut self, name: &str, value: &str) {
        let value = value.trim();
        if !value.is_empty() && (ACCOUNT_PARAMETERS.contains(&name) || OTHER_PARAMETERS.contains(&name)) {
            self.0.push(AuditValue::new(name, value));
            self.0.truncate(AuditValue::count_fitting(&self.0));
        }
    }

    pub fn values(&self) -> Vec<AuditValue> {
        self.0.clone()
    }
}

/// Returns the account that a refused request was aimed at, as the admin wrote it. `values` are the request's recorded
/// parameters. Returns `None` if none of them names an account.
pub(crate) fn named_account(values: &[AuditValue]) -> Option<&str> {
    let named = ACCOUNT_PARAMETERS.iter().find_map(|name| values.iter().find(|value| value.name == *name))?;
    named.new.as_deref()
}
