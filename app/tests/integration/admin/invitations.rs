//! Inviting people, and finding their accounts afterwards.

use std::net::IpAddr;

use postern_admin::{AccountQuery, AdminError, AdminRefusal, Field, InvitationReport, InviteeFields, InviteeList};
use postern_core::model::{Language, Refusal, TimeZone};
use postern_core::rules::{AllowListEntry, SignUp};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_web::ui::decode_text;
use serde_json::{Value, json};

use crate::harness::accounts::{BOB, HOUR, email_account, with_totp};
use crate::harness::{ADA, ResultExt, TestApp};
use crate::identity::user_names::portal_with_domains;

pub async fn closed_portal() -> TestApp {
    let domains = vec![AllowListEntry::parse("example.org").expect("a domain")];
    TestApp::with(Settings { sign_up: SignUp::Closed, domains, ..Settings::default() }).await
}

pub async fn import(app: &TestApp, csv: &str) -> Result<InvitationReport, AdminError> {
    app.portal.admin.invitations().import(csv, &["staff".parse().expect("a group")], Language::English, None).await
}

pub fn staff(count: usize) -> String {
    (0..count).fold("address\n".to_owned(), |csv, number| csv + &format!("person{number}@example.org\n"))
}

/// Returns the user names of all matching accounts, newest first.
async fn find(app: &TestApp, search: &str, group: &str, status: &str) -> Vec<String> {
    let [search, group, status] = [search, group, status].map(|text| Some(text.to_owned()));
    let query = AccountQuery { search, group, status, ..AccountQuery::default() };
    let mut names = Vec::new();
    let mut cursor = None;
    loop {
        let page = app.portal.admin.inspection().accounts(&query, cursor).await.done();
        names.extend(page.items.into_iter().map(|account| account.user_name));
        let Some(next) = page.next else { return names };
        cursor = Some(next);
    }
}

#[tokio::test]
async fn only_a_written_list_of_groups_replaces_those_of_an_earlier_invitation() {
    let app = closed_portal().await;
    let invitations = app.portal.admin.invitations();
    let groups = async || {
        let account = app.portal.admin.inspection().account(&ADA).await.done();
        account.groups.iter().map(ToString::to_string).collect::<Vec<_>>()
    };
    let fields = |groups: &str| -> InviteeFields {
        serde_json::from_value(json!({ "address": ADA, "groups": groups })).expect("fields")
    };
    let body = |groups| fields(groups).parse(&[], Language::English, &TimeZone::UTC).expect("an invitee");
    invitations.invite(body("finance")).await.done();

    invitations.import(&format!("email,name\n{ADA},Ada"), &[], Language::English, None).await.done();
    assert_eq!(groups().await, ["finance"], "a file without the column");

    import(&app, ADA).await.done();
    assert_eq!(groups().await, ["finance", "staff"], "an import into a group");

    app.advance(HOUR * 24);
    let option = Invitee { groups: body("legal").groups, ..Invitee::new(body("").address, Language::English) };
    invitations.invite(option).await.done();
    invitations
        .invite_all(fields("ops").parse_list(Language::English, &TimeZone::UTC, app.now()).done().invitees())
        .await
        .done();
    assert_eq!(groups().await, ["finance", "legal", "ops", "staff"], "the command and the form");

    app.advance(HOUR * 24);
    import(&app, &format!("email,groups\n{ADA},legal")).await.done();
    assert_eq!(groups().await, ["legal", "staff"], "a file with the column");

    invitations.invite(body("ops")).await.done();
    assert_eq!(groups().await, ["ops"], "the admin API");
}

#[tokio::test]
async fn invitation_gives_the_account_its_names_and_groups() {
    let app = closed_portal().await;
    import(&app, &format!("address,name,username,groups\n{ADA},Ada Lovelace,countess,finance\n{BOB},,,")).await.done();
    email_account(&app).await;
    let ada = app.portal.admin.inspection().account(&"countess").await.done();
    assert_eq!(ada.display_name.as_deref(), Some("Ada Lovelace"));
    assert_eq!(ada.groups.iter().map(ToString::to_string).collect::<Vec<_>>(), ["finance", "staff"]);
    let open = app.portal.admin.invitations().list(None).await.done().items;
    assert_eq!(open.iter().map(|it| &it.address.address).collect::<Vec<_>>(), [BOB]);

    let bob = BOB.parse().expect("an address");
    assert_eq!(app.portal.admin.invitations().resend(&bob).await.done().groups.len(), 1);
    let without_groups = format!("address,groups\n{BOB},");
    let report = app.portal.admin.invitations().import(&without_groups, &[], Language::English, None).await.done();
    let lost =
        "\nPeople who were invited again lost these groups, which only their earlier invitation included: staff (1)";
    assert!(report.describe(1).ends_with(lost), "{report:?}");
    assert_eq!(
        app.portal.admin.invitations().list(None).await.done().items[0].groups,
        [],
        "an import corrects the groups"
    );

    app.portal.admin.invitations().revoke(&bob).await.done();
    assert_eq!(app.portal.admin.invitations().list(None).await.done().items, []);
    assert_eq!(app.visitor().await.try_sign_in(BOB).await.refusal(), Refusal::InvitationExpired);
}

#[tokio::test]
async fn file_with_bad_rows_names_them_and_invites_nobody() {
    let app = closed_portal().await;
    let details =
        import(&app, &format!("address,username\n{ADA},\nnobody,\n{BOB},Not Valid")).await.refusal().details();
    assert!(details[0].starts_with("Line 3") && details[0].contains("address"), "{details:?}");
    assert!(details[1].starts_with("Line 4") && details[1].contains("username"), "{details:?}");
    assert!(app.emails().await.is_empty());
    assert_eq!(app.portal.admin.invitations().list(None).await.done().items, []);
}

#[tokio::test]
async fn repeated_address_or_user_name_is_quoted_with_its_first_line() {
    let app = closed_portal().await;
    let file = "email,username\nada@example.org,countess\nAda@example.org,\nbob@example.org,countess";
    let expected = [
        "Line 3: “ada@example.org” is already listed (Line 2).",
        "Line 4: Somebody else in the list gets the user name “countess” (Line 2). Choose another user name.",
    ];
    assert_eq!(import(&app, file).await.refusal().details(), expected);
}

#[tokio::test]
async fn user_name_that_an_earlier_row_gets_from_its_address_invites_nobody() {
    let app = closed_portal().await;
    let file = "email,username\nfirst@example.org,\ntom@example.org,\ntom.jones@example.org,tom\nlast@example.org,";

    let details = import(&app, file).await.refusal().details();

    assert!(invited(&app).await.is_empty());
    assert!(details.len() == 1 && details[0].starts_with("Line 4") && details[0].contains("(Line 3)"), "{details:?}");
}

#[tokio::test]
async fn preview_has_the_user_names_that_the_import_gives() {
    let app = portal_with_domains(&["example.org", "example.net"]).await;
    let invitations = app.portal.admin.invitations();
    let file = "email,username\na@example.org,tom\ntom@example.net,\ntom@example.org,";

    let preview = invitations.preview_import(file, &[], Language::English).await.done();
    invitations.import_as_previewed(file, &[], Language::English, &preview.digest).await.done();

    let previewed: Vec<_> = preview.people.into_iter().map(|it| it.invitation.user_name).collect();
    let given: Vec<_> = invitations.list(None).await.done().items.into_iter().map(|it| it.user_name).collect();
    assert_eq!(previewed, ["tom", "tom2", "tom3"]);
    assert_eq!(given, previewed);
}

#[tokio::test]
async fn import_is_previewed_again_if_somebody_would_get_another_user_name() {
    let app = portal_with_domains(&["example.org", "example.net"]).await;
    let invitations = app.portal.admin.invitations();
    let preview = invitations.preview_import("tom@example.org", &[], Language::English).await.done();
    import(&app, "tom@example.net").await.done();

    let result = invitations.import_as_previewed("tom@example.org", &[], Language::English, &preview.digest).await;

    assert_eq!(result.refusal(), AdminRefusal::ChangedSincePreview);
}

#[tokio::test]
async fn proposal_is_not_a_user_name_that_somebody_else_in_the_list_gets() {
    let app = closed_portal().await;
    for list in ["sam@example.org, sam@partner.example", "sam@partner.example, sam@example.org"] {
        let invitees = parse_list(json!({ "address": list })).done().invitees();

        let proposals = app.portal.admin.invitations().propose_user_names(&invitees).await.done();

        assert_eq!(proposals.iter().map(|(_, name)| name.as_str()).collect::<Vec<_>>(), ["sam2"], "{list}");
    }
}

#[tokio::test]
async fn preview_and_import_name_external_addresses_only_if_domains_are_configured() {
    let file = "ada@example.org\nbob+work@example.org\neve@exmaple.org";
    for (domains, expected) in [(&["example.org"][..], &["eve@exmaple.org"][..]), (&[], &[])] {
        let app = portal_with_domains(domains).await;
        let preview = app.portal.admin.invitations().preview_import(file, &[], Language::English).await.done();
        assert_eq!(preview.report.external_addresses, expected);

        let summary = import(&app, file).await.done().describe(usize::MAX);
        assert_eq!(summary.contains("check their spelling: eve@exmaple.org"), !expected.is_empty(), "{summary}");
    }
}

/// Returns the address and the name of each open invitation.
async fn invited(app: &TestApp) -> Vec<String> {
    let invitations = app.portal.admin.invitations().list(None).await.done().items.into_iter();
    invitations.map(|it| format!("{} {}", it.address.address, it.display_name.unwrap_or_default())).collect()
}

fn parse_list(fields: Value) -> Result<InviteeList, AdminError> {
    let fields: InviteeFields = serde_json::from_value(fields).expect("fields");
    fields.parse_list(Language::English, &TimeZone::UTC, "2027-01-01T00:00:00Z".parse().expect("a time"))
}

#[tokio::test]
async fn pasted_list_skips_people_with_an_account_and_keeps_earlier_groups() {
    let app = TestApp::open().await;
    email_account(&app).await;
    import(&app, BOB).await.done();

    let list = parse_list(json!({ "address": format!("Name\tE-mail\r\nAda\t{ADA}\r\nBob\t{BOB}") })).done();
    let report = app.portal.admin.invitations().invite_all(list.invitees()).await.done();

    assert_eq!((report.invited, report.have_account), (1, 1));
    assert_eq!(invited(&app).await, [format!("{BOB} Bob")]);
    assert_eq!(find(&app, "", "staff", "").await.len(), 1);
}

#[tokio::test]
async fn list_of_people_gives_the_same_result_pasted_and_as_a_file() {
    let tables = [
        ("Last name|First name|Email\nKeller|Bruno|bruno@example.org", Ok("Bruno Keller")),
        ("Name|Work Email|Department|\r\nBruno Keller|bruno@example.org|Sales|\r\n", Ok("Bruno Keller")),
        ("Staff\n\n#|E-Mail-Adresse|Vertragsende\n1|bruno@example.org|31.03.2099", Ok("")),
        ("email|status|groups|language\nada@example.org|Leave||\nbruno@example.org|Aktiv|it|de", Ok("")),
        ("To: Bruno Keller <bruno@example.org>", Ok("Bruno Keller")),
        ("bruno@example.org|\nBruno@example.org|", Ok("")),
        ("bruno@example.org|31/03/2099", Err("name its columns")),
        ("bruno@example.org|Suspended", Err("name its columns")),
        ("1|bruno@example.org", Err("name its columns")),
        ("email|Access expires\nbruno@example.org|2099-03-31", Err("seems to limit access")),
    ];
    let app = closed_portal().await;
    let invitations = app.portal.admin.invitations();

    for (table, expected) in tables {
        for text in ["\t", ",", ";"].map(|delimiter| table.replace('|', delimiter)) {
            let file = invitations.preview_import(&text, &[], Language::English).await;
            let pasted = parse_list(json!({ "address": text }));
            match expected {
                Ok(name) => {
                    let (file, list) = (file.done(), pasted.done());
                    let mut pasted = invitations.preview_list(list.invitees()).await.done();
                    list.add_omissions(&mut pasted.report);
                    assert_eq!((&pasted.digest, &pasted.report), (&file.digest, &file.report), "{text}");
                    let names = file.people.iter().map(|it| it.invitation.display_name.as_deref().unwrap_or_default());
                    assert_eq!(names.collect::<Vec<_>>(), [name], "{text}");
                }
                Err(cause) => {
                    let refusal = file.refusal();
                    assert!(refusal.details()[0].contains(cause), "{text}: {refusal:?}");
                    assert_eq!(pasted.refusal(), refusal, "{text}");
                }
            }
        }
    }
}

#[test]
fn pasted_list_is_limited_in_people_and_bytes() {
    assert!(parse_list(json!({ "address": staff(100) })).is_ok());
    for list in [staff(101), format!("{ADA}{}", " ".repeat(8_000))] {
        assert!(parse_list(json!({ "address": list })).refusal().details()[0].contains("too long"));
    }
}

#[test]
fn one_name_for_several_people_is_rejected() {
    let refusal = parse_list(json!({ "address": format!("{ADA}, {BOB}"), "name": "Ada" })).refusal();
    assert_eq!(refusal.details(), ["When you invite several people at once, leave the name and the user name empty."]);
}

#[test]
fn note_with_a_link_a_line_break_or_too_many_characters_is_rejected() {
    for note in ["Sign in at evil\u{200b}.example", "Hello\nAccept invitation:", &"x".repeat(201)] {
        let refusal = parse_list(json!({ "address": ADA, "note": note })).refusal();
        assert_eq!(refusal, AdminRefusal::Invalid(Field::Note), "{note}");
    }
}

#[tokio::test]
async fn directory_export_invites_active_people_and_lists_what_it_leaves_out() {
    for (file, ignored) in [
        (&include_bytes!("people_files/google.csv")[..], "Last Sign In [READ ONLY], Email Usage [READ ONLY]"),
        (include_bytes!("people_files/entra.csv"), "userPrincipalName, id, userType, jobTitle, department"),
    ] {
        let app = closed_portal().await;
        let summary = import(&app, &decode_text(file)).await.done().describe(usize::MAX);

        assert_eq!(invited(&app).await, ["ada@example.org Ada Lovelace"]);

        let expected = [
            "Invited: 1. Inactive or without an address: 1.",
            "The invited people are in these groups: staff (1)",
            "New groups, which were created: staff",
            &format!("Ignored columns: {ignored}"),
            "bruno@example.org: Skipped, because the list shows that the person is inactive, on leave or has left.",
        ];
        assert_eq!(summary.lines().collect::<Vec<_>>(), expected);
    }
}

#[tokio::test]
async fn summary_names_people_with_an_account_and_says_when_it_is_cut() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.visitor().await.sign_in(BOB).await;
    let summary = import(&app, &format!("{BOB}\n{ADA}")).await.done().describe(1);
    assert!(summary.contains(&format!("\n{BOB}: Skipped")) && summary.ends_with("\nand 1 more"), "{summary}");
}

#[tokio::test]
async fn excel_file_with_a_separator_line_or_in_utf_16_is_read() {
    for (file, expected) in [
        (&include_bytes!("people_files/sep.csv")[..], "ada@example.org Ada Lovelace"),
        (include_bytes!("people_files/excel-unicode.txt"), "juergen@example.org J\u{fc}rgen M\u{fc}ller"),
    ] {
        let app = closed_portal().await;
        import(&app, &decode_text(file)).await.done();
        assert_eq!(invited(&app).await, [expected]);
    }
}

#[tokio::test]
async fn list_below_a_title_is_imported_with_the_joiners_of_its_names() {
    let app = closed_portal().await;
    import(&app, &format!("Staff list,,,\n,,,\nemail,name,,\n{ADA},علی\u{200c}رضا,,")).await.done();
    assert_eq!(invited(&app).await, [format!("{ADA} علی\u{200c}رضا")]);
    assert_eq!(find(&app, "علیرضا", "", "").await.len(), 1);
}

#[tokio::test]
async fn file_that_would_change_a_name_or_split_a_group_invites_nobody() {
    let app = closed_portal().await;

    for (file, expected) in [
        (&include_bytes!("people_files/excel-ansi.csv")[..], "Line 2: The text is not UTF-8"),
        (include_bytes!("people_files/groups.csv"), "Line 2: “Former Admins” is not a group name."),
        (b"email,groups\nbruno@example.org,Former Admins", "Line 2: “Former Admins” is not a group name."),
    ] {
        let details = import(&app, &decode_text(file)).await.refusal().details();
        assert!(details[0].starts_with(expected), "{details:?}");
    }

    assert!(invited(&app).await.is_empty());
}

#[tokio::test]
async fn repeating_an_import_completes_it_wherever_it_was_interrupted() {
    for calls in 0.. {
        let app = closed_portal().await;

        app.store.fail_after(calls);
        let is_complete = import(&app, &staff(2)).await.is_ok();
        app.store.set_down(false);

        let report = import(&app, &staff(2)).await.done();
        assert_eq!(report.invited + report.already_invited, 2);

        let emails = app.emails().await;
        for address in staff(2).lines().skip(1) {
            assert!(emails.iter().any(|email| email.to.to_string() == address), "{address} after {calls} calls");
        }

        if is_complete {
            assert_eq!((report.invited, emails.len()), (0, 2));
            break;
        }
    }
}

#[tokio::test]
async fn accounts_are_found_by_name_status_and_former_address() {
    let app = portal_with_domains(&["example.org", "example.net"]).await;
    let (ada, _) = with_totp(&app).await;
    app.visitor().await.sign_in(BOB).await;
    ada.change_address("private@example.net").await;
    app.portal.admin.accounts().set_display_name(&BOB, "Robert Tables").await.done();
    let view = app.portal.admin.inspection().account(&ADA).await.done();

    assert_eq!((&*view.user_name, &view.former_addresses[..]), ("ada.byron", &[ADA.to_owned()][..]));
    for search in [ADA, "private@example.net", "ada.byron", "priv", &view.id] {
        assert_eq!(find(&app, search, "", "").await, ["ada.byron"], "{search}");
    }
    assert_eq!(find(&app, "tab rob", "", "").await, ["bob"]);
    assert_eq!(find(&app, "", "", "not-enrolled").await, ["bob"]);
    assert!(!app.store.contains_bytes(b"robert") && !app.store.contains_bytes(b"ada.byron"));
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn two_hundred_invited_people_get_in_from_one_address_and_strangers_learn_nothing() {
        let app = closed_portal().await;
        let office = IpAddr::from([192, 0, 2, 7]);
        import(&app, &staff(201)).await.done();
        for address in staff(200).lines().skip(1) {
            app.visitor_from(office).await.sign_in(address).await;
            app.advance(HOUR / 250);
        }
        let sent = app.emails().await.len();
        let stranger = app.visitor_from(office).await.request_sign_in("eve@example.org").await.done();
        assert_eq!(app.emails().await.len(), sent, "the network's limit still applies to others");
        let invited = app.visitor_from(office).await.request_sign_in("person200@example.org").await.done();
        assert_eq!(app.emails().await.len(), sent + 1);
        app.visitor_from(office).await.sign_in("person0@example.org").await;
        assert!(stranger.is_for_known_addresses_only && invited.is_for_known_addresses_only);
        assert_eq!((stranger.expires_at, stranger.resend_at), (invited.expires_at, invited.resend_at));

        assert_eq!(find(&app, "", "staff", "not-enrolled").await.len(), 200);
        assert_eq!(find(&app, "", "staff", "invited").await, ["person200"]);
    }
}
