//! Executes the commands for accounts, invitations and the audit log. Like the console and the admin API, these
//! commands work only through an [`Admin`], so they follow the same rules and record the same audit events.

use futures::TryStreamExt as _;
use postern_admin::Admin;
use postern_admin::{
    AccountAction, AccountOperation, AccountQuery, ActionOutcome, AuditQuery, Departures, Ending, ExportFormat, Result,
    parse_end_date,
};
use postern_identity::admission::Invitee;
use postern_identity::people::{AccountOrder, LifecycleState};
use tokio::sync::mpsc::Sender;

use super::mail::invitation_output;
use crate::commands::protocol::{AccountsCommand, AuditCommand, InvitationsCommand, InviteArgs};
use crate::departure::report_departure;
use crate::reply::{Output, Reply, load_all, send_chunks};
use crate::text;

pub async fn accounts(
    admin: &Admin,
    command: AccountsCommand,
    mail_failure: Option<String>,
    replies: &Sender<Reply>,
) -> Result<Output> {
    use AccountsCommand as Command;
    let done = |()| Output::done();
    Ok(match command {
        Command::List { search, group, status, sort } => {
            let sort = sort.or_else(|| Some(AccountOrder::Address.name().to_owned()));
            let query = AccountQuery { search, group, status, sort, level: None };
            let inspection = admin.inspection();
            let mut batches = inspection.all_accounts(&query).await?;
            while let Some(batch) = batches.try_next().await?
                && replies.send(Reply::Accounts(batch)).await.is_ok()
            {}
            Output::done()
        }
        Command::Show(account) => Output::new(&admin.inspection().account(&account.name).await?, text::account),
        Command::Why { account, from } => {
            Output::done_with(&admin.diagnosis().diagnose(&account.name, from, mail_failure).await?)
        }
        Command::Action(command) => Box::pin(apply(admin, &command.account.name, &command.operation)).await?,
        Command::ReleaseAddress { former_address } => done(admin.accounts().release_address(&former_address).await?),
        Command::Invite(args) => invite(admin, args).await?,
    })
}

async fn apply(admin: &Admin, account: &str, operation: &AccountOperation) -> Result<Output> {
    let action = operation.action;
    let change = Box::pin(admin.actions().apply(&account, operation));
    if let Some(ending) = Ending::of(action) {
        return report_departure(&Departures::new(admin), account, ending, change).await;
    }

    Ok(match change.await? {
        ActionOutcome::Done => Output::done(),
        ActionOutcome::State(state) if action == AccountAction::Enable => {
            account_state(state, "enable the person in the directory")
        }
        ActionOutcome::State(state) => account_state(state, "run `postern accounts enable ACCOUNT`"),
        ActionOutcome::RecoveryLink(link) => Output::new(&link, text::recovery_link),
    })
}

/// Reports that a change was made. If the account is still disabled afterwards, adds the `remedy` that would enable it.
fn account_state(state: LifecycleState, remedy: &str) -> Output {
    if state != LifecycleState::Disabled {
        return Output::done();
    }
    Output { text: format!("Done. The account is still disabled: {remedy} to let it sign in.\n"), ..Output::done() }
}

async fn invite(admin: &Admin, args: InviteArgs) -> Result<Output> {
    let InviteArgs { addresses, file, username: user_name, mut groups, language, until } = args;
    let ends_at = until.map(|text| parse_end_date(&text, &admin.backend.settings.time_zone)).transpose()?;
    groups.sort();
    groups.dedup();
    let default_language = language.unwrap_or_default();

    let service = admin.invitations();
    let invitee = |address| Invitee {
        user_name: user_name.clone(),
        groups: groups.clone(),
        language,
        ends_at,
        ..Invitee::new(address, default_language)
    };
    let invitees: Vec<_> = addresses.into_iter().map(invitee).collect();

    if let [invitee] = invitees.as_slice() {
        let warning = service.preview_list(invitees.clone()).await?.report.external_warning(1);
        let proposal = service.propose_user_names(&invitees).await?.pop();
        let advice = proposal.map_or_default(|(address, name)| text::proposed_user_name(&address, &name));
        let output = invitation_output(admin, &invitee.address, &service.invite(invitee.clone()).await?).await?;
        return Ok(Output { text: text::lines(warning) + &output.text + &advice, ..output });
    }

    let report = match file {
        Some(file) => service.import(file.expose(), &groups, default_language, ends_at).await?,
        None => service.invite_all(invitees).await?,
    };
    let mut output = Output::new(&report, |report| text::lines(report.describe(usize::MAX).lines()));
    if admin.backend.settings.holds_emails {
        output.text += "No email was sent. To get somebody's link, run `postern mail show` with their address.\n";
    }
    Ok(output)
}

pub async fn invitations(admin: &Admin, command: InvitationsCommand) -> Result<Output> {
    let service = admin.invitations();
    Ok(match command {
        InvitationsCommand::List => {
            let mut all = load_all(|cursor| service.list(cursor)).await?;
            all.sort_by(|a, b| a.address.address.cmp(&b.address.address));
            Output::new(all.as_slice(), text::invitations)
        }
        InvitationsCommand::Resend(invited) => {
            invitation_output(admin, &invited.address, &service.resend(&invited.address).await?).await?
        }
        InvitationsCommand::Revoke(invited) => {
            let revocation = Box::pin(service.revoke(&invited.address));
            report_departure(&Departures::new(admin), &invited.address.to_string(), Ending::Invitation, revocation)
                .await?
        }
    })
}

pub async fn audit(admin: &Admin, command: AuditCommand, replies: &Sender<Reply>) -> Result<Output> {
    let AuditCommand::Export { account, application, action, search, since, until, csv } = command else {
        let result = admin.audit().verify().await?;
        return Ok(Output { has_failed: !result.problems.is_empty(), ..Output::new(&result, text::verification) });
    };
    let format = if csv { ExportFormat::Csv } else { ExportFormat::Jsonl };
    let chunks =
        admin.audit().export(&AuditQuery { account, application, action, search, since, until }, format).await?;
    Ok(send_chunks(chunks, replies).await?)
}
