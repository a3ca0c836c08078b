"""Creates the credentials and resources that operations need to succeed, through the portal's own routes."""

import base64
import email.policy
import functools
import ipaddress
import itertools
import json
import os
import queue
import re
import subprocess
import time
import uuid
from dataclasses import dataclass, field

import pyotp
import requests
from aiosmtpd.controller import Controller
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from authenticator import Authenticator, base64url

ORIGIN = os.environ["PORTAL"]
TIMEOUT_SECONDS = 60
ADMIN = {"Authorization": "Basic " + base64.b64encode(b"admin:correct horse").decode()}
# Forward auth refuses requests to the public host of the portal.
GATE_HOST = {"Host": "127.0.0.1"}
SHOP = "https://shop.example"
RELYING_PARTY = {"rpId": "shop.example", "rpOrigin": SHOP}

serial = itertools.count(1)
discoverable_turns = itertools.cycle([False, True])
inboxes: dict[str, queue.Queue[str]] = {}


class MailHandler:
    async def handle_DATA(self, server, session, envelope):
        if inbox := inboxes.get(envelope.rcpt_tos[0]):
            message = email.message_from_bytes(envelope.content, policy=email.policy.default)
            inbox.put(message.get_body(("plain",)).get_content())
        return "250 OK"


Controller(MailHandler(), "127.0.0.1", int(os.environ["MAIL_PORT"]), ready_timeout=TIMEOUT_SECONDS).start()


def new_address() -> str:
    address = f"fuzz{next(serial)}@example.org"
    inboxes[address] = queue.Queue()
    return address


def read_email(address: str, pattern: str = r"\b\d{3} ?\d{3}\b") -> str:
    return re.search(pattern, inboxes[address].get(timeout=TIMEOUT_SECONDS))[0]


def new_network() -> dict[str, str]:
    """Returns an unused client address. Rate limits by network are tested elsewhere."""
    return {"X-Forwarded-For": str(ipaddress.ip_address("10.0.0.0") + next(serial))}


def call(method: str, path: str, body=None, *, headers=None, cookies=None, form=None):
    """Sends a request that must succeed, updates `cookies` and returns the JSON of the response, if any."""
    response = requests.request(
        method,
        f"{ORIGIN}/{'forms' if form else 'api/v1'}{path}",
        json=body,
        data=form,
        headers={"Origin": ORIGIN} | new_network() | (headers or {}),
        cookies=cookies,
        allow_redirects=False,
        timeout=TIMEOUT_SECONDS,
    )
    if not response.ok:
        raise RuntimeError(f"fixture request {method} {path} got {response.status_code}: {response.text}")
    if cookies is not None:
        cookies.update(response.cookies)
    return response.json() if "json" in response.headers.get("Content-Type", "") else None


@dataclass
class Fixture:
    """The parts of a successful request that cannot be generated from the OpenAPI document."""

    cookies: dict = field(default_factory=dict)
    path: dict = field(default_factory=dict)
    headers: dict = field(default_factory=dict)
    body: dict = field(default_factory=dict)


FACTORIES = {}


def fixture(*operations: str, **arguments):
    """Registers a function that creates the fixture of operations. Paths are relative to `/api/v1`."""

    def register(factory):
        for operation in operations:
            FACTORIES[operation.replace(" ", " /api/v1")] = functools.partial(factory, **arguments)
        return factory

    return register


# Sessions


def new_session(signed_in: bool = False) -> dict:
    cookies = {}
    call("GET", "/session", cookies=cookies)
    if signed_in:
        address = new_address()
        call("POST", "/sign-in/send", form={"address": address}, cookies=cookies)
        call("POST", "/sign-in/check", form={"code": read_email(address)}, cookies=cookies)
    return cookies


@fixture("POST /otp", "POST /mfa/api-key")
def unused_address():
    return Fixture(new_session(), body={"email": new_address()})


@fixture("POST /otp/verify")
def email_code():
    cookies, address = new_session(), new_address()
    call("POST", "/otp", {"email": address}, cookies=cookies)
    return Fixture(cookies, body={"otp": read_email(address)})


@fixture("POST /totp/verify", "DELETE /totp")
def totp():
    cookies = new_session()
    return Fixture(cookies, body={"otp": pyotp.TOTP(call("POST", "/totp", {}, cookies=cookies)["secret"]).now()})


@fixture("POST /hotp/verify", "DELETE /hotp")
@fixture("POST /hotp/resync", resyncs=True)
def hotp(resyncs: bool = False):
    cookies = new_session()
    codes = pyotp.HOTP(call("POST", "/hotp", {"initial_count": 0}, cookies=cookies)["secret"])
    call("POST", "/hotp/verify", {"otp": codes.at(0)}, cookies=cookies)
    return Fixture(cookies, body={"otp": codes.at(1)} | ({"next_otp": codes.at(2)} if resyncs else {}))


@fixture("PUT /security-keys/registration")
def key_registration(key=None, signed_in=False):
    cookies = new_session(signed_in)
    options = call("POST", "/security-keys/registration", {}, cookies=cookies)["publicKey"]
    return Fixture(cookies, body=(key or Authenticator(ORIGIN)).create(options))


@fixture("POST /security-keys/authentication", "PATCH /security-keys/{id}", "DELETE /security-keys/{id}")
def security_key(key=None, signed_in=False):
    registration = key_registration(key, signed_in)
    registered = call("PUT", "/security-keys/registration", registration.body, cookies=registration.cookies)
    return Fixture(registration.cookies, path={"id": registered["id"]})


@fixture("PUT /security-keys/authentication")
def key_assertion(key=None, signed_in=False):
    key = key or Authenticator(ORIGIN)
    cookies = security_key(key, signed_in).cookies
    return Fixture(cookies, body=key.get(call("POST", "/security-keys/authentication", cookies=cookies)["publicKey"]))


@fixture("PUT /passkeys/authentication")
def passkey_assertion():
    key, cookies = Authenticator(ORIGIN), {}
    security_key(key, signed_in=True)
    return Fixture(cookies, body=key.get(call("POST", "/passkeys/authentication", cookies=cookies)["publicKey"]))


@fixture("GET /security-keys/vault-ids", "PUT /security-keys/vault-ids", "DELETE /security-keys/vault-ids")
@functools.cache
def account_key():
    key = Authenticator(ORIGIN)
    return Fixture(security_key(key, signed_in=True).cookies, body={"credential_id": base64url(key.id)})


# MFA API keys


@fixture("POST /mfa/api-key/activate")
def inactive_api_key():
    address = new_address()
    call("POST", "/mfa/api-key", {"email": address})
    return Fixture(body={"email": address, "apiKey": read_email(address, r"\b[0-9a-f]{40}\b")})


def new_api_key() -> tuple[str, str]:
    body = inactive_api_key().body
    return body["apiKey"], call("POST", "/mfa/api-key/activate", body)["apiSecret"]


@functools.cache
def api_key_headers() -> dict[str, str]:
    key, secret = new_api_key()
    postern("api-keys", "allow-email", key, "--name", "Shop", "--per-day", "1000000")
    return {"x-mfa-apikey": key, "x-mfa-apisecret": secret}


@fixture("POST /mfa/email-code")
def unused_uuid():
    return Fixture(body={"uuid": str(uuid.uuid4())})


@fixture("GET /mfa/email-code/{uuid}", "POST /mfa/email-code/{uuid}/validate")
def service_email_code():
    address = new_address()
    sent = call("POST", "/mfa/email-code", {"email": address}, headers=api_key_headers())
    return Fixture(path={"uuid": sent["uuid"]}, body={"code": read_email(address)})


@fixture("POST /mfa/api-key/rotate")
def two_api_keys():
    names = ("oldKeyId", "oldKeySecret", "newKeyId", "newKeySecret")
    return Fixture(body=dict(zip(names, new_api_key() + new_api_key())))


@fixture("POST /mfa/totp/{uuid}/validate", "POST /mfa/totp/{uuid}/unblock", "DELETE /mfa/totp/{uuid}")
def totp_user():
    user = call("POST", "/mfa/totp", {}, headers=api_key_headers())
    return Fixture(path={"uuid": user["uuid"]}, body={"code": pyotp.TOTP(user["totpKey"]).now()})


@fixture("POST /mfa/webauthn/register")
def relying_party():
    return Fixture(body=RELYING_PARTY | {"username": "José"})


@fixture("PUT /mfa/webauthn/register")
def webauthn_registration(key=None):
    user = call("POST", "/mfa/webauthn/register", relying_party().body, headers=api_key_headers())
    credential = (key or Authenticator(SHOP)).create(user["publicKey"])
    return Fixture(body=RELYING_PARTY | {"userUuid": user["uuid"], "credential": credential})


@fixture("GET /mfa/webauthn/credentials", "DELETE /mfa/webauthn/credential/{key_handle_hash}")
@fixture("DELETE /mfa/webauthn/user")
def webauthn_user(key=None):
    body = webauthn_registration(key).body
    registered = call("PUT", "/mfa/webauthn/register", body, headers=api_key_headers())
    return Fixture(path=registered, headers={"x-mfa-UserUUID": body["userUuid"]})


@fixture("POST /mfa/webauthn/login")
def webauthn_login(key=None):
    """Alternates between a named user and a passkey alone."""
    user_uuid = webauthn_user(key).headers["x-mfa-UserUUID"]
    discoverable = next(discoverable_turns)
    return Fixture(body=RELYING_PARTY | {"discoverable": discoverable, "userUuid": None if discoverable else user_uuid})


@fixture("PUT /mfa/webauthn/login")
def webauthn_assertion():
    key = Authenticator(SHOP)
    body = webauthn_login(key).body
    options = call("POST", "/mfa/webauthn/login", body, headers=api_key_headers())["publicKey"]
    challenge = options["challenge"] if body["discoverable"] else None
    return Fixture(body=body | {"challenge": challenge, "credential": key.get(options)})


@fixture("PUT /mfa/u2f/{uuid}")
def u2f_registration(key=None):
    user = call("POST", "/mfa/u2f", {"appId": SHOP}, headers=api_key_headers())
    return Fixture(path={"uuid": user["uuid"]}, body=(key or Authenticator(SHOP)).register_u2f(user["challenge"]))


@fixture("POST /mfa/u2f/{uuid}/auth", "PUT /mfa/u2f/{uuid}/auth", "DELETE /mfa/u2f/{uuid}")
def u2f_assertion():
    key = Authenticator(SHOP)
    registration = u2f_registration(key)
    path = f"/mfa/u2f/{registration.path['uuid']}"
    call("PUT", path, registration.body, headers=api_key_headers())
    return Fixture(path=registration.path, body=key.sign_u2f(call("POST", f"{path}/auth", headers=api_key_headers())))


# Vault, quorum, gate and admin


@fixture("GET /vault/totps", "POST /vault/totps")
@fixture("PUT /vault/totps", replaces="entry")
@fixture("DELETE /vault/totps", totps=[{"enc_secret": "entry"}])
def vault(**body):
    headers = {"X-User-Hash": f"fuzz{next(serial)}"}
    call("POST", "/vault/totps", {"totps": [{"enc_secret": "entry"}]}, headers=headers)
    return Fixture(headers=headers, body=body)


def ssh_key() -> str:
    return Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()


@functools.cache
def shares(threshold: int, count: int, **options) -> list[str]:
    body = {"secret_key": "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP", "shares": count, "threshold": threshold}
    return call("POST", "/quorum/shares", body | options)["shares"]


@fixture("GET /quorum/sessions/{id}", "POST /quorum/sessions/{id}/shares", complete=False)
@fixture("POST /quorum/sessions/{id}/totp", "DELETE /quorum/sessions/{id}", complete=True)
def quorum_session(complete):
    first, second = shares(2, 2)
    session = call("POST", "/quorum/sessions", {"first_share": first})
    if complete:
        call("POST", f"/quorum/sessions/{session['id']}/shares", {"share": second})
    return Fixture(path={"id": session["id"]}, body={"private": session["private"]} if complete else {"share": second})


@fixture("GET /quorum/drills/{id}", "POST /quorum/drills/{id}/restart", "POST /quorum/drills/{id}/answers")
@fixture("DELETE /quorum/drills/{id}", names_key=False)
def quorum_drill(names_key: bool = True):
    keys = [Ed25519PrivateKey.generate() for _ in range(2)]
    custodians = [base64url(key.public_key().public_bytes_raw()) for key in keys]
    drill = call("POST", "/quorum/drills", {"prefix": "XMHPQ3YK", "threshold": 2, "custodians": custodians})
    signature = keys[0].sign(f"postern quorum drill v1 {drill['id']} {drill['challenge']}".encode())
    body = {"signature": base64url(signature)} | ({"public_key": custodians[0]} if names_key else {})
    return Fixture(path={"id": drill["id"]}, body=body)


@fixture("GET /forward-auth")
def forwarded_request():
    parts = {"Method": "GET", "Proto": "https", "Host": "wiki.example.org", "Uri": "/"}
    return Fixture(headers=GATE_HOST | {f"X-Forwarded-{name}": value for name, value in parts.items()})


@fixture("GET /auth-request")
def original_request():
    return Fixture(headers=GATE_HOST | {"X-Original-Method": "GET", "X-Original-URL": "https://wiki.example.org/"})


@fixture("PUT /admin/logging")
def log_level():
    return Fixture(body={"level": "info"})


def postern(*arguments: str):
    """Runs a command and returns its result."""
    command = [os.environ["BINARY"], *arguments, "--json", "--data-dir", os.environ["DATA_DIR"]]
    return json.loads(subprocess.run(command, env={}, check=True, capture_output=True).stdout)


def session_with_role(role: str, key=None) -> dict:
    """Creates an account with a role, and returns the cookies of a session that its key has proved."""
    assertion = key_assertion(key, signed_in=True)
    account = postern("accounts", "show", next(reversed(inboxes)))
    fingerprint = next(factor["fingerprint"] for factor in account["factors"] if factor["fingerprint"])
    postern("accounts", "role", "grant", account["id"], role, "--key", fingerprint)
    call("PUT", "/security-keys/authentication", assertion.body, cookies=assertion.cookies)
    return assertion.cookies


@fixture("POST /security-keys/{id}/role-confirmation")
def spare_key():
    cookies = session_with_role("auditor")
    options = call("POST", "/security-keys/registration", {}, cookies=cookies)["publicKey"]
    registered = call("PUT", "/security-keys/registration", Authenticator(ORIGIN).create(options), cookies=cookies)
    return Fixture(cookies, path={"id": registered["id"]})


@functools.cache
def admin_token() -> dict[str, str]:
    """Creates an administrator, and returns the header with a token that has all scopes."""
    key = Authenticator(ORIGIN)
    cookies = session_with_role("administrator", key)
    scopes = ["accounts:read", "accounts:support", "accounts:manage", "applications:manage", "roles:manage", "audit:read"]
    call("POST", "/admin/tokens/create", form={"name": "Fuzzer", "days": "1", "scope": scopes}, cookies=cookies)

    # The form waits for the passkey, and is then repeated.
    options = call("POST", "/security-keys/authentication", cookies=cookies)["publicKey"]
    form = {"step-up": cookies["postern-step-up"], "answer": json.dumps(key.get(options))}
    call("POST", "/step-up/security-key", form=form, cookies=cookies)
    url, headers = f"{ORIGIN}/forms/admin/tokens/create", {"Origin": ORIGIN}
    page = requests.post(url, data=form, headers=headers, cookies=cookies, timeout=TIMEOUT_SECONDS)
    return {"Authorization": "Bearer " + re.search(r'id="secret"[^>]*>([^<]+)', page.text)[1]}


@fixture(*(f"GET /admin/accounts/{{account}}{tail}" for tail in ["", "/diagnosis", "/access"]))
@fixture("POST /admin/accounts/{account}/actions")
def account():
    new_session(signed_in=True)
    body = {"action": "unblock", "value": None, "fingerprint": None}
    return Fixture(path={"account": next(reversed(inboxes))}, body=body)


@fixture("DELETE /admin/reserved-addresses/{address}")
def reserved_address():
    security_key(signed_in=True)
    address = next(reversed(inboxes))
    postern("accounts", "set-address", address, new_address())
    return Fixture(path={"address": address})


@fixture("POST /admin/invitations")
def invitee():
    return Fixture(body={"address": new_address(), "name": None, "username": None, "groups": None, "language": None})


@fixture("POST /admin/invitations/import")
def invitation_file():
    return Fixture(body={"file": new_address(), "groups": None})


@fixture("DELETE /admin/invitations/{address}")
def invitation():
    body = {"address": new_address()}
    call("POST", "/admin/invitations", body, headers=admin_token())
    return Fixture(path=body)


@fixture("POST /admin/hardware-tokens/import")
def key_file():
    return Fixture(body={"file": f"TK{next(serial)},{os.urandom(20).hex()}"})


@fixture("DELETE /admin/hardware-tokens/{serial}/holder")
def hardware_token():
    body = key_file().body
    call("POST", "/admin/hardware-tokens/import", body, headers=admin_token())
    return Fixture(path={"serial": body["file"].split(",")[0]})


# Null leaves a setting out, so that the generated ones cannot contradict those of a fixture.
NO_SETTINGS = dict.fromkeys(
    "name description url who level level_from fresh hosts paths public redirect_uris post_logout_redirect_uris "
    "backchannel_logout_uri algorithm scopes refresh_lifetime allow_http allow_app_passwords radius_clients "
    "require_message_authenticator radius_groups send_groups recipe remote_user allowed_scopes".split()
)


@fixture("POST /admin/applications")
def application_settings():
    return Fixture(body=NO_SETTINGS | {"name": f"App {next(serial)}", "redirect_uris": ["https://app.example.org/"]})


@fixture(*(f"{method} /admin/applications/{{application}}" for method in ["GET", "PATCH", "DELETE"]))
@fixture("POST /admin/applications/{application}/secrets")
@fixture("DELETE /admin/applications/{application}/secrets/previous", has_previous_secret=True)
def application(has_previous_secret: bool = False):
    settings = application_settings().body
    name = settings["name"]
    call("POST", "/admin/applications", settings, headers=admin_token())
    if has_previous_secret:
        call("POST", f"/admin/applications/{name}/secrets", headers=admin_token())
    return Fixture(path={"application": name}, body=NO_SETTINGS | {"level": 3})


@fixture("POST /admin/groups")
def group_settings():
    return Fixture(body={"name": f"group-{next(serial)}", "description": None})


@fixture("PATCH /admin/groups/{group}", "DELETE /admin/groups/{group}")
def group():
    settings = group_settings().body
    call("POST", "/admin/groups", settings, headers=admin_token())
    return Fixture(path={"group": settings["name"]}, body=group_settings().body)


# Directory


def idle_directory() -> dict:
    """Waits until no run is in progress, and returns the state of the directory."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while (state := call("GET", "/admin/directory", headers=admin_token()))["status"]["running"]:
        if time.monotonic() > deadline:
            raise RuntimeError("a directory run did not end")
        time.sleep(0.1)
    return state


def run_directory(action: str, **fields) -> dict:
    """Does a run and returns its report."""
    idle_directory()
    call("POST", "/admin/directory/runs", {"action": action} | fields, headers=admin_token())
    return idle_directory()["report"]


@fixture("POST /admin/directory/runs")
def directory_run():
    idle_directory()
    return Fixture(body={"action": "sync", "digest": None, "entry": None, "address": None})


@fixture("DELETE /admin/accounts/{account}/directory-link")
def linked_account():
    """The entry in directory.ldif creates its account, and adopts it again after each unlinking."""
    if digest := run_directory("preview")["digest"]:
        run_directory("confirm", digest=digest)
    return Fixture(path={"account": "grace@example.org"})
