//! Executes the organisation's requests, in the process that has the store open. Like the console and the admin API,
//! these requests work through a [`Management`], so they follow the same rules and record the same audit events.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

use futures::TryStreamExt as _;
use postern_admin::AccountQuery;
use postern_admin::{Admin, AdminError, Ending};
use postern_applications::{ApplicationFields, RecipeChoice, SharedCode};
use postern_core::metrics::best_effort;
use postern_core::model::{GroupName, Secret};
use postern_management::Result;
use postern_management::recipes::Recipe;
use postern_management::{
    ApplicationAdmins, ApplicationCredentials, GroupFields, HardwareTokenView, Management, ManagementError,
    ManagementRefusal, ReviewFormat, RoleService,
};
use postern_setup::{IssuedSetupLink, Setup};
use postern_web::api::ToProblem as _;
use serde_json::json;
use tokio::sync::mpsc::Sender;

use super::apps::{AppsCommand, GroupsCommand};
use super::arguments::{AccountsCommand, GateCommand, GroupCommand, HardwareTokensCommand, RoleCommand};
use super::request::Request;
use super::{apps_text, directory, dropped_entries, recipes};
use crate::departure::report_departure;
use crate::reply::{CommandError, Output, Reply, load_all, send_chunks};
use crate::text::{self, sanitize, table};

/// The error of `postern setup-link` on a portal that already has an administrator. It lists the commands to use
/// instead.
const HAS_ADMINISTRATOR: &str = "\
this portal already has an administrator. Use one of these commands instead:
  postern accounts list --status has-role             shows who it is
  postern accounts recovery-link ACCOUNT              lets them add a new passkey
  postern accounts approve-key ACCOUNT APPROVAL_CODE  makes it a console passkey
  postern accounts role grant ACCOUNT administrator   appoints another administrator";

const NEEDS_CONSOLE_PASSKEY: &str = "\
The person cannot open the console until you approve a passkey for it. Ask them
for the passkey's approval code, which is on their Security page, and run:
  postern accounts approve-key ACCOUNT APPROVAL_CODE\n";

const WHO_IS_REQUIRED: &str = "\
say who may open the application. Add one of these options:
  --group staff           the members of a group
  --who ada@example.org   one person
  --who everyone          every account, including guests from outside";

/// The services that the organisation's commands use.
pub struct OrganisationServices {
    pub management: Management,
    pub setup: Setup,
}

/// Executes one of the organisation's requests on behalf of `admin`.
pub async fn execute(
    services: &OrganisationServices,
    request: Request,
    admin: &Admin,
    replies: &Sender<Reply>,
) -> Result<Output, CommandError> {
    let settings = &admin.backend.settings;
    let admin = &services.management.for_admin(admin.clone());
    Ok(match request {
        Request::SetupLink => setup_link(services, admin).await?,
        Request::Accounts(command) => accounts(admin, command).await?,
        Request::HardwareTokens(command) => hardware_tokens(admin, command).await?,
        Request::Apps(command) => Box::pin(apps(admin, command, settings.radius_address, replies)).await?,
        Request::Groups(command) => groups(admin, command).await?,
        Request::Directory(command) => Box::pin(directory::execute(admin, command)).await?,
        Request::DirectorySummary => directory::summarize(admin).await?,
        Request::Gate(command) => gate(admin, command).await?,
    })
}

async fn setup_link(services: &OrganisationServices, admin: &Management) -> Result<Output, CommandError> {
    match services.setup.issue_link(admin.actor()).await? {
        Some(link) => Ok(Output::new(&link, setup_link_text)),
        None => Err(CommandError::Refused { code: "has-administrator", message: HAS_ADMINISTRATOR.to_owned() }),
    }
}

async fn accounts(admin: &Management, command: AccountsCommand) -> Result<Output> {
    let done = |()| Output::done();
    Ok(match command {
        AccountsCommand::Group(GroupCommand::Add(member)) => {
            let is_created = admin.groups().add_member(&member.account.name, &member.group).await?;
            let created = if is_created { text::created_group(&member.group) } else { String::new() };
            Output::new(&json!({ "done": true, "group_created": is_created }), |_| format!("{created}Done.\n"))
        }
        AccountsCommand::Group(GroupCommand::Remove(member)) => {
            done(admin.groups().remove_member(&member.account.name, &member.group).await?)
        }
        AccountsCommand::Group(GroupCommand::List) => {
            let mut groups = BTreeMap::<_, BTreeSet<_>>::new();
            let inspection = admin.inspection();
            let mut batches = inspection.all_accounts(&AccountQuery::default()).await?;
            while let Some(batch) = batches.try_next().await? {
                for account in batch {
                    for group in account.groups {
                        groups.entry(group).or_default().insert(account.address.address.clone());
                    }
                }
            }
            Output::new(&groups, groups_text)
        }
        AccountsCommand::Role(RoleCommand::Grant { account, role, key }) => {
            let old = admin.inspection().account(&account.name).await?.role;
            let roles = admin.roles();
            let grant = Box::pin(roles.grant_role(&account.name, role, key.as_deref()));
            let mut output = if old.is_some_and(|old| RoleService::grants_more(old, role)) {
                report_departure(&admin.departures(), &account.name, Ending::FormerRole, grant).await?
            } else {
                done(grant.await?)
            };
            let granted = admin.inspection().account(&account.name).await;
            if granted.is_ok_and(|account| !account.factors.iter().any(|factor| factor.confirmed_for_role)) {
                output.text += NEEDS_CONSOLE_PASSKEY;
            }
            output
        }
        AccountsCommand::Role(RoleCommand::Revoke(account)) => {
            let roles = admin.roles();
            let revocation = Box::pin(roles.revoke_role(&account.name));
            report_departure(&admin.departures(), &account.name, Ending::Role, revocation).await?
        }
    })
}

async fn apps(
    admin: &Management,
    command: AppsCommand,
    radius_address: Option<SocketAddr>,
    replies: &Sender<Reply>,
) -> Result<Output, CommandError> {
    let service = admin.applications();
    let credentials = |credentials: &ApplicationCredentials| apps_text::credentials(credentials, radius_address);

    Ok(match command {
        AppsCommand::Add { name, recipe, admin: account, public, settings } => {
            let mut fields =
                ApplicationFields { name: Some(name.clone()), public: public.then_some(true), ..(*settings).into() };
            fields.recipe = recipe.map(|id| RecipeChoice::new(id, fields.url.take()));
            if fields.who.is_none() && fields.totp_secret.is_none() {
                return Err(CommandError::Refused { code: "who-is-required", message: WHO_IS_REQUIRED.to_owned() });
            }
            add_default_scopes(&mut fields);

            let administrators = account.map(ApplicationAdmins::Account);
            let hidden_claims = text::lines(service.hidden_claims(&fields).await?);
            let added = service.register_with(&fields, administrators.as_ref()).await?;
            match &fields.totp_secret {
                Some(secret) => with_set_up_code(admin, &added.id, secret, Output::new(&added, apps_text::notes)).await,
                None if added.client_id.is_some() => {
                    let disclosure = apps_text::disclosure(&name, &fields.identity_scopes());
                    Output::new(&added, |it| credentials(it) + &disclosure + &hidden_claims)
                }
                None => Output::new(&added, credentials),
            }
        }
        AppsCommand::Recipes => recipes::list(),
        AppsCommand::List => Output::new(service.list().await?.as_slice(), apps_text::applications),
        AppsCommand::Show { application, totp_secret: false } => {
            Output::new(&service.get(&application.name).await?, apps_text::details)
        }
        AppsCommand::Show { application, totp_secret: true } => {
            let secret = service.totp_secret(&application.name).await?;
            Output::new(&json!({ "totp_secret": secret }), |_| format!("{}\n", secret.expose()))
        }
        AppsCommand::Access { application, json } => {
            let format = if json { ReviewFormat::Json } else { ReviewFormat::Csv };
            let chunks = admin.access_review().export(application.as_deref(), format).await?;
            send_chunks(chunks, replies).await?
        }
        AppsCommand::Update { application, rename, from, dry_run, replace, settings } => {
            let fields = ApplicationFields { name: rename, level_from: from, ..(*settings).into() };
            let name = &application.target.name;
            let checked = if replace { None } else { dropped_entries::check(&service, name, &fields, dry_run).await? };
            let hidden_claims = text::lines(service.hidden_claims(&fields).await?);
            let change = match checked {
                _ if dry_run => service.preview_change(name, &fields).await?,
                Some(version) => service.change_version(name, &version, &fields).await?,
                None => service.change(name, &fields).await?,
            };
            let output = Output::new(&change, |it| apps_text::change(it) + &hidden_claims);
            match fields.totp_secret.filter(|_| !dry_run) {
                Some(secret) => with_set_up_code(admin, &change.application.id, &secret, output).await,
                None => output,
            }
        }
        AppsCommand::Remove(application) => service.remove(&application.target.name).await.map(|()| Output::done())?,
        AppsCommand::NewSecret(application) => {
            Output::new(&service.replace_secret(&application.name).await?, credentials)
        }
        AppsCommand::RemovePreviousSecret(application) => {
            service.remove_previous_secret(&application.name).await.map(|()| Output::done())?
        }
        AppsCommand::RotateKeys { drop_old } => {
            let from = service.rotate_signing_keys(drop_old).await?.rfc3339();
            Output::new(&json!({ "signs_from": from }), |_| {
                format!("New keys are published. Postern signs with them from {from}.\n")
            })
        }
    })
}

/// Makes `--scope` add to the scopes that a new application would get without that option.
fn add_default_scopes(fields: &mut ApplicationFields) {
    let recipe = fields.recipe.as_ref().and_then(|choice| Recipe::find(&choice.id));
    let defaults = recipe.and_then(|it| it.client.scopes.clone()).unwrap_or_else(|| fields.identity_scopes());
    if let Some(given) = fields.scopes.as_mut().filter(|given| !given.is_empty()) {
        given.extend(defaults);
    }
}

/// Adds the current code of the shared account `id`. Its secret is saved by now, so a failure only leaves the code out.
async fn with_set_up_code(admin: &Management, id: &str, secret: &Secret<String>, mut output: Output) -> Output {
    let code = admin.applications().set_up_code(id, secret).await.map_err(|error| format!("{error:?}"));
    if let Some(SharedCode { digits, left, next, .. }) = best_effort("set_up_code", code).flatten() {
        let digits = digits.expose();
        output.json["code"] = json!(digits);
        let next = next.map_or_default(|next| format!(", or {} after that", next.expose()));
        output.text +=
            &text::lines([format!("To finish the site's set-up, enter the code {digits} within {left} s{next}.")]);
    }
    output
}

async fn groups(admin: &Management, command: GroupsCommand) -> Result<Output> {
    let service = admin.groups();
    Ok(match command {
        GroupsCommand::Create { name, description } => {
            let group = service.create(&GroupFields { name: Some(name.into()), description }).await?;
            Output::new(&group, |group| format!("Created the group {}.\n", group.name))
        }
        GroupsCommand::List => Output::new(service.list().await?.as_slice(), apps_text::groups),
        GroupsCommand::Rename { name, new_name } => {
            let fields = GroupFields { name: Some(new_name.into()), description: None };
            Output::new(&service.change(&name, &fields).await?, apps_text::renamed_group)
        }
        GroupsCommand::Describe { name, description } => {
            let group = service.change(&name, &GroupFields { name: None, description: Some(description) }).await?;
            Output::done_with(&group)
        }
        GroupsCommand::Delete(confirmed) => {
            let group = service.delete(&confirmed.target.name).await?;
            Output::new(&group, |group| {
                format!("Deleted the group {}. Former members: {}.\n", group.name, group.members)
            })
        }
    })
}

async fn hardware_tokens(admin: &Management, command: HardwareTokensCommand) -> Result<Output> {
    let service = admin.hardware_tokens();
    let done = |()| Output::done();
    Ok(match command {
        HardwareTokensCommand::Import { file, password } => {
            let password = password.as_ref().map_or("", |password| password.expose().trim_end_matches(['\r', '\n']));
            let report = service.import(file, Secret::new(password.to_owned())).await?;
            Output::new(&report, |report| text::lines(report.describe(usize::MAX).lines()))
        }
        HardwareTokensCommand::List => {
            let all = load_all(|cursor| service.list(cursor)).await?;
            Output::new(all.as_slice(), hardware_tokens_text)
        }
        HardwareTokensCommand::Assign { serial, account } => done(service.assign(&serial, Some(&account.name)).await?),
        HardwareTokensCommand::Unassign { serial } => done(service.assign(&serial, None).await?),
    })
}

async fn gate(admin: &Management, GateCommand::Check { account, url }: GateCommand) -> Result<Output> {
    let verdict = admin.diagnosis().check_access(&account.name, &url).await?;
    Ok(Output { has_failed: !verdict.is_allowed(), ..Output::new(&verdict, |it| text::lines([it.describe()])) })
}

fn setup_link_text(link: &IssuedSetupLink) -> String {
    let purpose = "Open this link in your browser to create the first administrator.";
    format!("{}\n{purpose} It works once, until {}.\n", link.url.expose(), link.expires_at)
}

fn groups_text(groups: &BTreeMap<GroupName, BTreeSet<String>>) -> String {
    let members = groups.iter().flat_map(|(group, accounts)| accounts.iter().map(move |account| (group, account)));
    let rows = members.map(|(group, account)| [group.to_string(), sanitize(account)]);
    table(["GROUP", "ACCOUNT"], rows)
}

fn hardware_tokens_text(tokens: &[HardwareTokenView]) -> String {
    let row = |token: &HardwareTokenView| {
        let confirmed = if token.confirmed { "yes" } else { "no" };
        [&token.serial, &token.kind, token.user.as_deref().unwrap_or("none"), confirmed].map(str::to_owned)
    };
    table(["SERIAL", "KIND", "ACCOUNT", "CONFIRMED"], tokens.iter().map(row))
}

impl From<ManagementError> for CommandError {
    fn from(error: ManagementError) -> Self {
        match error {
            ManagementError::InternalError(error) => error.into(),
            ManagementError::Refused(ManagementRefusal::Admin(refusal)) => AdminError::from(refusal).into(),
            ManagementError::Refused(refusal) => Self::Refused {
                code: refusal.to_problem().code(),
                message: text::lines([refusal.message()]).trim_end().to_owned(),
            },
        }
    }
}
