//! The routes of the admin API for the directory.

use http::header;
use postern_directory::{Failure, Report, Run};
use postern_identity::import::non_blank;
use postern_web::api::prelude::*;

use super::AccountPath;
use crate::authorizer::Authorizer;
use crate::directory::DirectoryDetails;
use crate::directory::DirectoryRequest;
use crate::directory::RunResult;
use crate::management::Management;
use crate::problems::{DirectoryLookup, LinkRemoval, RunStart, TargetAccount, TokenRoute};
use postern_admin::Field;
use postern_admin::api::PREFIX;
use postern_admin::{AdminRefusal, parse};

pub(super) fn routes() -> ApiRouter<Authorizer> {
    routes!(get_directory).merge(routes!(start_run)).merge(routes!(unlink_account))
}

/// What kind of run to start. `test` only reads the directory, `preview` plans the changes without applying them, and
/// `sync` does the same as a scheduled run. `confirm` is a `sync` that also applies the changes that are waiting for
/// confirmation. `link` is a `sync` that also resolves one conflict.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
enum DirectoryAction {
    Test,
    Preview,
    Sync,
    Confirm,
    Link,
}

/// What a run is to do.
#[derive(Deserialize, ToSchema)]
#[schema(example = json!({ "action": "sync" }))]
struct DirectoryRunFields {
    action: DirectoryAction,
    /// For `confirm`: the `digest` of the report that was reviewed.
    #[schema(example = "5d41402abc4b2a76b9719d911017c592")]
    digest: Option<String>,
    /// For `link`: the `entry` of the conflict's `person`.
    #[schema(example = "597ae2f6-16a6-1027-98f4-d28b5365dc14")]
    entry: Option<String>,
    /// For `link`: the `address` of the conflict's `person`.
    #[schema(example = "ada@example.org")]
    address: Option<String>,
}

impl DirectoryRunFields {
    /// Converts the fields into a request. Fails if a field that the action needs is missing, or if a field is given
    /// that the action would ignore.
    fn into_request(mut self) -> Result<DirectoryRequest, AdminRefusal> {
        let take = |value: &mut Option<String>, field| {
            non_blank(value.take().as_ref()).map(str::to_owned).ok_or(AdminRefusal::Invalid(field))
        };
        let request = match self.action {
            DirectoryAction::Test => DirectoryRequest::Test,
            DirectoryAction::Preview => DirectoryRequest::Preview,
            DirectoryAction::Sync => DirectoryRequest::Sync,
            DirectoryAction::Confirm => DirectoryRequest::Confirm(take(&mut self.digest, Field::Digest)?),
            DirectoryAction::Link => DirectoryRequest::Link {
                entry: take(&mut self.entry, Field::Entry)?,
                address: parse(&take(&mut self.address, Field::Address)?, Field::Address)?,
            },
        };
        let rest = [(Field::Digest, self.digest), (Field::Entry, self.entry), (Field::Address, self.address)];
        match rest.iter().find(|(_, value)| value.is_some()) {
            Some((field, _)) => Err(AdminRefusal::Invalid(*field)),
            None => Ok(request),
        }
    }
}

/// The result of a run.
#[derive(Serialize, ToSchema)]
struct DirectoryRunResult {
    run: Run,
    /// The run's report, with none of its lists shortened. Null after a test, or if a failure stopped the run.
    report: Option<Report>,
    /// If the run failed, a message that says why and which setting to check.
    error: Option<String>,
}

impl From<RunResult> for DirectoryRunResult {
    fn from(RunResult { run, report }: RunResult) -> Self {
        Self { error: run.failure.as_ref().map(Failure::message), run, report }
    }
}

/// Get the state of the directory
///
/// Includes the run that is in progress, the last runs and the latest report.
#[utoipa::path(
    get,
    path = "/directory",
    operation_id = "getDirectory",
    security(("adminToken" = ["accounts:read"])),
    responses(
        (status = OK, description = "The state of the synchronisation with the directory.", body = DirectoryDetails),
        ErrorResponses<(TokenRoute, DirectoryLookup)>,
    ),
)]
async fn get_directory(admin: Management) -> ApiResult<Json<DirectoryDetails>> {
    Ok(Json(admin.directory().details().await?))
}

/// Start a directory run
///
/// Waits up to 3 seconds for the run to end. If the run takes longer, it continues in the background. Only one run can
/// be in progress at a time.
#[utoipa::path(
    post,
    path = "/directory/runs",
    operation_id = "startDirectoryRun",
    security(("adminToken" = ["accounts:manage"])),
    request_body(content = DirectoryRunFields, description = "The options for this synchronisation."),
    responses(
        (status = OK, description = "The synchronisation has ended, and `outcome` gives its \
            result.", body = DirectoryRunResult),
        (
            status = ACCEPTED,
            description = "The synchronisation is still running. Poll the state of the directory until \
                `status.running` is null.",
            headers(("Location" = String, description = "The path to poll for the state of the directory.")),
        ),
        (status = BAD_GATEWAY, description = "The synchronisation has failed, usually because the directory could not \
            be read, and `error` says why.", body = DirectoryRunResult),
        ErrorResponses<(TokenRoute, RunStart, StateChange, JsonBody)>,
    ),
)]
async fn start_run(admin: Management, Json(fields): Json<DirectoryRunFields>) -> ApiResult<Response> {
    let run = admin.directory().begin_run(fields.into_request()?).await?;
    Ok(match run.finish_in_background().await? {
        Some(result) => {
            let status = if result.run.failure.is_some() { StatusCode::BAD_GATEWAY } else { StatusCode::OK };
            (status, Json(DirectoryRunResult::from(result))).into_response()
        }
        None => (StatusCode::ACCEPTED, [(header::LOCATION, format!("{PREFIX}/directory"))]).into_response(),
    })
}

/// Unlink an account from the directory
///
/// The account keeps its name and its groups. If the directory has disabled the account, it stays disabled until an
/// administrator enables it.
#[utoipa::path(
    delete,
    path = "/accounts/{account}/directory-link",
    operation_id = "unlinkAccount",
    security(("adminToken" = ["accounts:manage"])),
    params(AccountPath),
    responses(
        (status = NO_CONTENT, description = "The account is no longer linked to the directory."),
        ErrorResponses<(TokenRoute, TargetAccount, LinkRemoval, StateChange)>,
    ),
)]
async fn unlink_account(admin: Management, Path(path): Path<AccountPath>) -> ApiResult<StatusCode> {
    admin.directory().unlink(&path.account).await?;
    Ok(StatusCode::NO_CONTENT)
}
