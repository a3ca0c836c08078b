//! The problem types for applications.

use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    NO_APPLICATION: NOT_FOUND "no-application" "Application not found" "No application has this id or name.";
    APPLICATION_READ_ONLY: CONFLICT "application-read-only" "Read-only application"
        "The application is defined in a configuration file.";
    APPLICATION_NAME_TAKEN: CONFLICT "application-name-taken" "Application name in use"
        "Another application has this name.";
    TOO_MANY_APPLICATIONS: CONFLICT "too-many-applications" "Too many applications"
        "There are already 1,000 applications.";
    HTTPS_REQUIRED: CONFLICT "https-required" "HTTPS required"
        "An application behind a reverse proxy needs a portal with an HTTPS origin.";
    NO_SECRET: CONFLICT "no-secret" "Application has no secret"
        "The application is a public client, or behind a reverse proxy.";
    PREVIOUS_SECRET_EXISTS: CONFLICT "previous-secret-exists" "Previous secret exists"
        "An application has at most two secrets. Remove the previous one first.";
    NO_PREVIOUS_SECRET: NOT_FOUND "no-previous-secret" "Previous secret not found"
        "The application has only one secret.";
    APPLICATION_CHANGED: CONFLICT "application-changed" "Application has changed"
        "The application has changed since its settings were shown.";
}

refusal_sets! {
    ApplicationLookup: NO_APPLICATION;
    StoredApplication: NO_APPLICATION, APPLICATION_READ_ONLY;
    ApplicationCreation: APPLICATION_NAME_TAKEN, TOO_MANY_APPLICATIONS, HTTPS_REQUIRED;
    ApplicationUpdate: APPLICATION_NAME_TAKEN;
    SecretCreation: NO_SECRET, PREVIOUS_SECRET_EXISTS;
    SecretRemoval: NO_SECRET, NO_PREVIOUS_SECRET;
}
