// @ts-check
/** Sends an authorization response to its application (OAuth 2.0 Form Post Response Mode, section 2). */

document.querySelector("form")?.submit();

export {};
