//! The paths of the pages that no other crate links to.

postern_web::pages! {
    DISABLE_CLIENT = "/clients/disable";
    DISABLE_BY_SECRET = "/clients/disable-by-secret";
    ROTATE_CLIENT = "/clients/rotate";
}
