//! What the help desk cannot grant.

use postern_admin::{Administration, InvitationRefusal};
use postern_core::model::{Language, Role};
use postern_identity::users::Invitee;

use super::roles::operator;
use crate::harness::{ADA, ResultExt, TestApp};
use crate::identity::user_names::portal_with_domains;

const OUTSIDER: &str = "mallory@elsewhere.test";

async fn help_desk(app: &TestApp) -> Administration {
    operator(app, "help@example.org", Role::HelpDesk).await.0.as_operator().await.expect("a role")
}

fn invitee(address: &str) -> Invitee {
    Invitee::new(address.parse().expect("an address"), Language::English)
}

#[tokio::test]
async fn help_desk_invites_only_at_the_organisations_domains() {
    let app = portal_with_domains(&["example.org"]).await;
    let invitations = help_desk(&app).await.invitations();

    for address in [OUTSIDER, "help+x@example.org", "help@sub.example.org"] {
        assert_eq!(invitations.invite(invitee(address)).await.refusal(), InvitationRefusal::OutsideAddress);
        let imported = invitations.import(&format!("email\n{address}\n"), &[], Language::English).await;
        assert!(imported.refusal().details().concat().contains("Ask an administrator"), "{address}");
    }
    invitations.invite(invitee(ADA)).await.done();

    app.portal.admin.invitations().invite(invitee(OUTSIDER)).await.done();
    invitations.resend(&invitee(OUTSIDER).address).await.done();
    app.portal.admin.invitations().revoke(&invitee(OUTSIDER).address).await.done();
    assert_eq!(invitations.invite_again(&OUTSIDER).await.refusal(), InvitationRefusal::OutsideAddress);
}
