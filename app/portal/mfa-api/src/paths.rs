//! The paths of the pages for disabling and rotating an API key.

postern_web::pages! {
    DISABLE_API_KEY = "/clients/disable";
    DISABLE_BY_SECRET = "/clients/disable-by-secret";
    ROTATE_API_KEY = "/clients/rotate";
}
