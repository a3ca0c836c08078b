//! The vault page's form controls, which JavaScript handles. Inputs have no `name` attribute, so browsers never submit
//! them. Autofill is off, except in the field for the secret that opens the vault.

use postern_web::ui::prelude::*;

/// A button handled in JavaScript. `press` names the click handler.
#[component]
pub fn VaultButton(
    press: &'static str,
    label: String,
    #[prop(optional)] kind: Kind,
    #[prop(optional)] icon: Option<IconName>,
) -> impl IntoView {
    let icon = icon.map(|name| view! { <Icon name /> });
    view! { <button type="button" class=kind.class() data-press=press>{icon}{label}</button> }
}

/// A dialog with a title and a close button. If `title` is left out, a script sets the title when it opens the dialog.
#[component]
pub fn Dialog(name: &'static str, #[prop(optional)] title: String, children: Children) -> impl IntoView {
    let heading = format!("{name}-heading");
    view! {
        <dialog class="modal vault-dialog" aria-labelledby=heading.clone() data-dialog=name>
            <div class="dialog-head">
                <h2 id=heading.clone()>{title}</h2>
                <button type="button" class="vault-icon-button" aria-label=t!("vault-close") data-press="leave">
                    <Icon name=IconName::Close />
                </button>
                <MessageArea />
            </div>
            <div class="dialog-body">{children()}</div>
        </dialog>
    }
}

/// The row of buttons at the bottom of a dialog: "Cancel", followed by the buttons in `children`.
#[component]
pub fn DialogActions(children: Children) -> impl IntoView {
    view! {
        <div class="dialog-actions">
            <VaultButton press="leave" label=t!("vault-cancel") kind=Kind::Outlined />
            {children()}
        </div>
    }
}

/// A dialog that asks the user to confirm an action. `title` is the question, and `public/vault/page/confirm.js` opens
/// the dialog.
#[component]
pub fn ConfirmDialog(
    name: &'static str,
    title: String,
    /// The label of the button that confirms the action.
    label: String,
    #[prop(default = Kind::Danger)] kind: Kind,
    children: Children,
) -> impl IntoView {
    view! {
        <Dialog name title>
            <p class="dialog-detail" data-detail=""></p>
            {children()}
            <DialogActions><VaultButton press="confirm" label kind /></DialogActions>
        </Dialog>
    }
}

/// A form that is handled in JavaScript and never sent to the server.
#[component]
pub fn ScriptForm(action: &'static str, children: Children) -> impl IntoView {
    view! {
        <form method="dialog" class="stack" novalidate=true autocomplete="off" data-do=action>
            {children()}
        </form>
    }
}

/// A form that asks for the vault secret in a field that password managers can fill. `id` is the field's HTML ID.
#[component]
pub fn SecretForm(action: &'static str, id: &'static str, label: String) -> impl IntoView {
    view! {
        <ScriptForm action>
            <div class="field vault-secret-field">
                <label for=id>{t!("vault-id")}</label>
                <input
                    class="input mono"
                    id=id
                    type="password"
                    autocomplete="current-password"
                    autocapitalize="off"
                    spellcheck="false"
                    maxlength="64"
                    data-errors="uuid mistyped nothing-stored other-secret not-new-secret"
                />
                <button type="button" class="vault-icon-button" aria-label=t!("vault-show-typed") aria-pressed="false">
                    <Icon name=IconName::Eye />
                </button>
            </div>
            <Submit label />
            <VaultButton press="scan-id" label=t!("vault-scan-secret") kind=Kind::Quiet />
        </ScriptForm>
    }
}

/// Container for status and error messages, filled in by JavaScript.
#[component]
pub fn MessageArea() -> impl IntoView {
    view! { <div class="vault-says" data-says=""></div> }
}

/// Where a script says that the page shows a copy, and of when, while the server cannot be reached.
#[component]
pub fn CopyNotice() -> impl IntoView {
    view! { <p class="dialog-warning" role="status" data-copy-notice=""></p> }
}

/// Where a script lists the new entries whose key the vault already has, each with its differences and a choice.
#[component]
pub fn Questions() -> impl IntoView {
    view! {
        <div class="vault-questions" data-questions="" hidden=true>
            <p>{t!("vault-questions")}</p>
            <select class="input" aria-label=t!("vault-questions", "for-all") autocomplete="off" data-for-all="">
                <option value="">{t!("vault-questions", "for-all")}</option>
                <Choices />
            </select>
            <ul></ul>
        </div>
    }
}

#[component]
pub fn QuestionTemplate() -> impl IntoView {
    view! {
        <template data-question="">
            <li>
                <strong translate="no"></strong>
                <div data-aspects=""></div>
                <select class="input" aria-label=t!("vault-questions", "for-all") autocomplete="off"><Choices /></select>
            </li>
        </template>
    }
}

#[component]
fn Choices() -> impl IntoView {
    view! {
        <option value="both">{t!("vault-questions", "both")}</option>
        <option value="update">{t!("vault-questions", "update")}</option>
        <option value="keep">{t!("vault-questions", "keep")}</option>
    }
}

#[component]
pub fn Field(
    #[prop(into)] id: String,
    label: String,
    #[prop(optional, into)] hint: Option<String>,
    /// The codes of the errors that concern this field, separated by spaces. When one of them occurs, the script marks
    /// the field as invalid.
    #[prop(optional, into)]
    errors: Option<&'static str>,
    #[prop(optional, into)] inputmode: Option<&'static str>,
    #[prop(default = 200)] maxlength: u16,
    #[prop(optional)] mono: bool,
) -> impl IntoView {
    let hint_id = format!("{id}-hint");
    view! {
        <div class="field">
            <label for=id.clone()>{label}</label>
            <input
                class="input"
                class:mono=mono
                id=id
                type="text"
                inputmode=inputmode
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                maxlength=maxlength.to_string()
                aria-describedby=hint.is_some().then(|| hint_id.clone())
                data-errors=errors
            />
            {hint.map(|hint| view! { <p class="hint" id=hint_id>{hint}</p> })}
        </div>
    }
}

#[component]
pub fn Select(#[prop(into)] id: String, label: String, options: Vec<(&'static str, String)>) -> impl IntoView {
    let options =
        options.into_iter().map(|(value, label)| view! { <option value=value>{label}</option> }).collect_view();
    view! {
        <div class="field">
            <label for=id.clone()>{label}</label>
            <select class="input" id=id autocomplete="off">{options}</select>
        </div>
    }
}

/// Issuer and account inputs. The issuer is hidden for legacy open2fa entries, which have a single name.
#[component]
pub fn NameFields(id_prefix: &'static str) -> impl IntoView {
    view! {
        <div class="field-pair">
            <div data-not-old="">
                <Field id=format!("{id_prefix}-issuer") label=t!("vault-issuer") errors="too-long" />
            </div>
            <Field id=format!("{id_prefix}-account") label=t!("vault-account") errors="too-long" />
        </div>
    }
}

/// Inputs for an entry's tags, its note and its "pinned" flag, hidden for legacy open2fa entries.
///
/// The note has no `maxlength`, because browsers silently truncate pasted text. Spell checking is off, because some
/// browsers send the text to their vendor.
#[component]
#[expect(clippy::disallowed_methods, reason = "the textarea is empty")]
pub fn AnnotationFields(id_prefix: &'static str) -> impl IntoView {
    let id = format!("{id_prefix}-note");
    let hint_id = format!("{id}-hint");
    view! {
        <div data-not-old="">
            <Field id=format!("{id_prefix}-tags") label=t!("vault-tags") hint=t!("vault-tags", "hint") maxlength=4096 />
        </div>
        <div class="field" data-not-old="">
            <label for=id.clone()>{t!("vault-entry-note")}</label>
            <textarea
                class="input mono"
                id=id
                rows="3"
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                translate="no"
                aria-describedby=hint_id.clone()
                data-errors="long-note"
            ></textarea>
            <p class="hint" id=hint_id.clone()>{t!("vault-entry-note", "hint")}</p>
        </div>
        <label class="tick" data-not-old="">
            <input type="checkbox" id=format!("{id_prefix}-pinned") autocomplete="off" />
            <span>{t!("vault-pin")}</span>
        </label>
    }
}

/// Inputs for the OTP parameters. JavaScript hides those that do not apply to the selected OTP type.
#[component]
pub fn SettingFields(id_prefix: &'static str, #[prop(optional)] children: Option<Children>) -> impl IntoView {
    let kinds = vec![("totp", t!("vault-type-totp")), ("hotp", t!("vault-type-hotp")), ("steam", t!("vault-steam"))];
    let algorithms = Vec::from(["SHA1", "SHA256", "SHA512"].map(|name| (name, name.to_owned())));
    let digits = Vec::from(["6", "7", "8", "9", "10"].map(|count| (count, count.to_owned())));

    view! {
        <div data-not-old=""><div data-of-type="totp hotp steam">
            <Disclosure summary=t!("vault-advanced")>
                <p class="hint">{t!("vault-advanced", "hint")}</p>
                <div class="field-pair">
                    <Select id=format!("{id_prefix}-type") label=t!("vault-kind") options=kinds />
                    <div data-of-type="totp hotp">
                        <Select id=format!("{id_prefix}-algorithm") label=t!("vault-algorithm") options=algorithms />
                    </div>
                    <div data-of-type="totp hotp">
                        <Select id=format!("{id_prefix}-digits") label=t!("vault-digits") options=digits />
                    </div>
                    <div data-of-type="totp">
                        <Field id=format!("{id_prefix}-period") label=t!("vault-period") errors="setting" inputmode="numeric" maxlength=5 />
                    </div>
                    <div data-of-type="hotp" hidden=true>
                        <Field id=format!("{id_prefix}-counter") label=t!("vault-counter") errors="setting" inputmode="numeric" maxlength=16 />
                    </div>
                </div>
                {children.map(|children| children())}
            </Disclosure>
        </div></div>
    }
}

#[component]
pub fn FileField(
    id: &'static str,
    label: String,
    hint: String,
    #[prop(optional, into)] accept: Option<&'static str>,
    #[prop(optional)] multiple: bool,
) -> impl IntoView {
    let hint_id = format!("{id}-hint");
    view! {
        <div class="field">
            <label for=id>{label}</label>
            <input
                class="input file"
                id=id
                type="file"
                accept=accept
                multiple=multiple
                autocomplete="off"
                aria-describedby=hint_id.clone()
            />
            <p class="hint" id=hint_id.clone()>{hint}</p>
        </div>
    }
}
