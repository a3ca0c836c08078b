//! The paths of the pages for disabling and rotating an API key.

postern_web::pages! {
    DISABLE_API_KEY = "/api-keys/disable";
    DISABLE_BY_SECRET = "/api-keys/disable-by-secret";
    ROTATE_API_KEY = "/api-keys/rotate";
}
