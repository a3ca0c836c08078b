"""Ada's browser: browser.py PROFILE ACTION [ARGUMENT]

The file PROFILE keeps her cookies and her passkey from one action to the next. Any failed request is an error.
"""

import json
import os
import shelve
import sys
from urllib.parse import urlsplit

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from fido2.cose import ES256
from fido2.utils import sha256, websafe_encode
from fido2.webauthn import Aaguid, AttestationObject, AttestedCredentialData, AuthenticatorData, CollectedClientData
from mechanicalsoup import StatefulBrowser

ORIGIN = os.environ.get("PORTAL_ORIGIN", "https://mfa.example.org")
HOST = urlsplit(ORIGIN).hostname
ADDRESS = "ada@example.org"

CREDENTIAL_ID = b"the passkey of Ada"
PRIVATE_KEY = ec.derive_private_key(123456789, ec.SECP256R1())
VERIFIED = AuthenticatorData.FLAG.UP | AuthenticatorData.FLAG.UV


def create_credential(options):
    profile["user_handle"] = options["user"]["id"]
    public_key = ES256.from_cryptography_key(PRIVATE_KEY.public_key())
    credential = AttestedCredentialData.create(Aaguid.NONE, CREDENTIAL_ID, public_key)
    data = AuthenticatorData.create(sha256(HOST.encode()), VERIFIED | AuthenticatorData.FLAG.AT, 0, credential)
    return {
        "clientDataJSON": CollectedClientData.create("webauthn.create", options["challenge"], ORIGIN).b64,
        "attestationObject": websafe_encode(AttestationObject.create("none", data, {})),
    }


def get_assertion(options):
    client_data = CollectedClientData.create("webauthn.get", options["challenge"], ORIGIN)
    data = AuthenticatorData.create(sha256(HOST.encode()), VERIFIED, 0)
    return {
        "clientDataJSON": client_data.b64,
        "authenticatorData": websafe_encode(data),
        "signature": websafe_encode(PRIVATE_KEY.sign(data + client_data.hash, ec.ECDSA(hashes.SHA256()))),
        "userHandle": profile["user_handle"],
    }


def submit(action, **fields):
    browser.select_form(f'form[action="{action}"]').set_input(fields)
    browser.submit_selected()


def submit_passkey(ceremony):
    """Does what the script of the page does."""
    form = browser.page.select_one("form[data-ceremony]")
    options = browser.post(ORIGIN + form["data-options"], json={}, headers={"Accept": "application/json"}).json()

    credential_id = websafe_encode(CREDENTIAL_ID)
    answer = {
        "id": credential_id,
        "rawId": credential_id,
        "type": "public-key",
        "response": ceremony(options["publicKey"]),
        "clientExtensionResults": {},
    }
    submit(form["action"], answer=json.dumps(answer))


def set_up(link):
    browser.session.cookies.clear()
    browser.open(link)
    submit("/forms/link", link=link)
    submit("/forms/setup/details", display_name="Ada Okafor", address=ADDRESS)
    submit_passkey(create_credential)
    open_console()


def sign_in():
    browser.session.cookies.clear()
    browser.open(f"{ORIGIN}/sign-in")
    submit_passkey(get_assertion)
    open_console()


def open_console():
    browser.open(f"{ORIGIN}/admin")
    assert browser.page.h1.text == "Overview", browser.page.text


def send_test_email():
    browser.open(f"{ORIGIN}/admin/settings")
    submit("/forms/admin/settings/test-email", address=ADDRESS)


def work_until(file):
    """Reads and writes until a file exists. A proxy can repeat a GET request by itself, but not a POST request."""
    while not os.path.exists(file):
        open_console()
        browser.post(f"{ORIGIN}/forms/language", data={"language": "en", "page": "/account"})
    open_console()


def start_walkthrough():
    browser.open(ORIGIN)
    browser.follow_link("/email-code")
    submit("/forms/email-code/send", address=ADDRESS)


def verify_methods(email_code):
    browser.open(f"{ORIGIN}/email-code")
    submit("/forms/email-code/check", code=email_code)

    browser.open(f"{ORIGIN}/passkeys")
    submit_passkey(create_credential)
    submit_passkey(get_assertion)
    check_progress()


def check_progress():
    browser.open(ORIGIN)
    assert "You have verified 2 of 4 methods." in browser.page.text, browser.page.text


ACTIONS = {
    "set-up": set_up,
    "sign-in": sign_in,
    "open-console": open_console,
    "send-test-email": send_test_email,
    "work-until": work_until,
    "start-walkthrough": start_walkthrough,
    "verify-methods": verify_methods,
    "check-progress": check_progress,
}

browser = StatefulBrowser()
browser.session.headers.update({"Origin": ORIGIN, "Accept": "text/html"})
browser.session.hooks["response"].append(lambda response, **_: response.raise_for_status())

with shelve.open(sys.argv[1]) as profile:
    browser.session.cookies.update(profile.get("cookies", {}))
    ACTIONS[sys.argv[2]](*sys.argv[3:])
    profile["cookies"] = browser.session.cookies
