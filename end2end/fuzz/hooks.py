"""Schemathesis hooks: add credentials and fixtures to generated requests, and require every operation to succeed."""

import base64
import collections
import functools
import itertools

import schemathesis
from hypothesis import strategies
from schemathesis.core.parameters import ParameterLocation

import fixtures

# Which parts of a fixture successive requests to an operation get: everything, to succeed (twice, for two media types);
# an existing resource with a generated body; or nothing, to name an unknown resource. Each phase counts valid and
# invalid requests separately, so its first valid request gets everything with any seed.
RESOURCE = (ParameterLocation.PATH, ParameterLocation.HEADER)
EVERYTHING = (*RESOURCE, ParameterLocation.BODY)
ROTATION = (EVERYTHING, EVERYTHING, RESOURCE, (), RESOURCE, RESOURCE)

CEREMONY_PATHS = ("/api/v1/mfa/webauthn/register", "/api/v1/mfa/webauthn/login")

# The fuzzed portal is not a demo, so it has no outbox.
DEMO_OPERATION = "GET /api/v1/mfa/outbox"

SESSION_COOKIE = next(iter(fixtures.new_session()))
SESSION_PLACEHOLDER = "set-before-call"

rotations = collections.defaultdict(lambda: itertools.cycle(ROTATION))
unused_fixtures: dict[str, fixtures.Fixture] = {}
shared_session = functools.cache(fixtures.new_session)


@schemathesis.auth(refresh_interval=None)
class Credentials:
    """Schemathesis skips this for the requests that test missing or wrong credentials."""

    def get(self, case, context):
        return {scheme for option in case.operation.definition.raw.get("security", []) for scheme in option}

    def set(self, case, data, context):
        if "operator" in data:
            case.headers.update(fixtures.ADMIN)
        if "adminToken" in data:
            case.headers.update(fixtures.admin_token())
        if "apiKey" in data:
            case.headers.update(fixtures.api_key_headers())
        if "session" in data:
            # A session can end between generating a request and sending it.
            case.cookies[SESSION_COOKIE] = SESSION_PLACEHOLDER


@schemathesis.check
class EveryOperationSucceeds:
    """Fails the run if a selected operation never returned 2xx, because the other checks then saw only its errors."""

    def __init__(self):
        self.statuses = {}

    def after_response(self, ctx, response, case):
        if not self.statuses:
            self.statuses = {result.ok().label: set() for result in case.operation.schema.get_all_operations()}
        if has_declared_method(case):
            self.statuses[case.operation.label].add(response.status_code)

    def after_run(self, ctx):
        assert self.statuses, "No operation was tested"
        assert 200 not in self.statuses.pop(DEMO_OPERATION, ()), "A real portal has shown its outbox"
        missed = [f"{name}: {sorted(seen)}" for name, seen in self.statuses.items() if min(seen, default=300) >= 300]
        assert not missed, "These operations never returned 2xx. Add a fixture to fixtures.py.\n" + "\n".join(missed)


@schemathesis.check
def problem_type_is_listed(ctx, response, case):
    documented = case.operation.definition.raw["responses"].get(str(response.status_code), {})
    if "$ref" in documented and has_declared_method(case):
        shared = case.operation.schema.raw_schema["components"]["responses"][documented["$ref"].rpartition("/")[2]]
        assert response.json()["type"] in shared["x-problem-types"], "The operation does not list this problem type"


@schemathesis.hook
def before_call(context, case, kwargs):
    # The stateful phase takes its resources from earlier responses.
    uses_fixture = case.operation.label in fixtures.FACTORIES and case.meta.phase.name.value != "stateful"
    cookies = apply_fixture(case).cookies if uses_fixture and has_declared_method(case) else None
    if case.cookies.get(SESSION_COOKIE) == SESSION_PLACEHOLDER:
        case.cookies[SESSION_COOKIE] = (cookies or shared_session())[SESSION_COOKIE]
    if case.meta.generation.mode.is_positive and isinstance(case.body, dict):
        if case.media_type == "application/x-www-form-urlencoded":
            # A form shares the schema of the JSON body, but expresses null by leaving the member out.
            case.body = {name: value for name, value in case.body.items() if value is not None}
        reconcile_quorum_body(case.path, case.body)
    if case.path in CEREMONY_PATHS and not case.meta.is_negative_at(ParameterLocation.HEADER):
        # Parameters in headers would make the portal refuse the generated body.
        for parameter in case.operation.definition.raw["parameters"]:
            # A shared header is a reference that ends with its name.
            case.headers.pop(parameter.get("name") or parameter["$ref"].rpartition("/")[2], None)
    case.headers.update(fixtures.new_network())


@schemathesis.hook
def after_call(context, case, response):
    label, status = case.operation.label, response.status_code
    if status < 300 or status == 429:
        unused_fixtures.pop(label, None)
    if (label, status) == ("DELETE /api/v1/session", 204):
        shared_session.cache_clear()
    if (label, status) == ("PUT /api/v1/admin/logging", 200):
        # `run` searches the log for errors, which a generated filter could hide.
        fixtures.call("PUT", "/admin/logging", {"level": "info"}, headers=fixtures.ADMIN)


def has_declared_method(case) -> bool:
    return case.method.upper() == case.operation.method.upper()


def apply_fixture(case) -> fixtures.Fixture:
    """Copies a fixture into the request, except into the parts that are invalid on purpose."""
    label, meta = case.operation.label, case.meta
    is_valid = meta.generation.mode.is_positive
    parts = [part for part in next(rotations[label, meta.phase.name, is_valid]) if not meta.is_negative_at(part)]
    # A request that should succeed gets a new fixture: an old one may have expired or be rate limited.
    if label not in unused_fixtures or (is_valid and ParameterLocation.BODY in parts):
        unused_fixtures[label] = fixtures.FACTORIES[label]()
    fixture = unused_fixtures[label]
    if ParameterLocation.PATH in parts and case.path_parameters:
        case.path_parameters = dict(fixture.path)
    if meta.phase.name.value == "coverage":
        # This phase tests one parameter at a time. An error in another header would hide the result.
        case.headers.update({name: text for name, text in fixture.headers.items() if name != meta.phase.data.parameter})
    if ParameterLocation.HEADER in parts:
        case.headers.update(fixture.headers)
    if ParameterLocation.BODY in parts and isinstance(case.body, dict):
        case.body = case.body | fixture.body
    return fixture


def reconcile_quorum_body(path: str, body: dict):
    """Applies the constraints between members that JSON Schema cannot express."""
    if path == "/api/v1/quorum/shares":
        body["threshold"] = min(body["threshold"], body["shares"])
        if body.get("recipients"):
            body["recipients"] = [body["recipients"][0], *(fixtures.ssh_key() for _ in range(int(body["shares"]) - 1))]
    elif path == "/api/v1/quorum/drills":
        body["threshold"] = min(int(body["threshold"]), len(body["custodians"]))
    elif path == "/api/v1/quorum/sessions":
        # Threshold and group size follow the version (1 byte) and the group id (16 bytes).
        numbers = base64.urlsafe_b64decode(body["first_share"].split("$")[2] + "==")[17:19]
        body.update({name: n for name, n in zip(("threshold", "shares"), numbers) if body.get(name) is not None})
    elif path == "/api/v1/quorum/sessions/{id}/shares" and {"share", "encrypted_share"} <= body.keys():
        body.pop("encrypted_share" if body["share"] in SHARES else "share")


def totp_secrets():
    keys = strategies.binary(min_size=10, max_size=128).map(lambda key: base64.b32encode(key).decode().rstrip("="))
    links = strategies.builds(
        lambda key, algorithm, digits, period: f"otpauth://totp/Example:ada?secret={key}&issuer=Example"
        f"&algorithm={algorithm}&digits={digits}&period={period}",
        keys,
        strategies.sampled_from(["SHA1", "SHA256", "SHA512"]),
        strategies.integers(6, 8),
        strategies.integers(15, 255),
    )
    return keys | keys.map(str.lower) | links


RECIPIENTS = (
    "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h",
    "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p",
)
SHARES = fixtures.shares(2, 2) + fixtures.shares(2, 3) + fixtures.shares(3, 5)

# The custom string formats of the OpenAPI document.
schemathesis.openapi.format("totp-secret", totp_secrets())
schemathesis.openapi.format("ip-address", strategies.ip_addresses().map(str))
schemathesis.openapi.format("age-recipient", strategies.sampled_from(RECIPIENTS))
schemathesis.openapi.format("quorum-share", strategies.sampled_from(SHARES))
schemathesis.openapi.format("armored-age-file", strategies.sampled_from(fixtures.shares(2, 2, recipients=RECIPIENTS)))

# The portal refuses `%` and `!` in the local part, because mail servers treat them as source routes. It also
# refuses `=?`, which starts an encoded word (RFC 2047).
ATOM = r"[A-Za-z0-9#$&'*+/=?^_`{|}~-]{1,20}"
ADDRESS = rf"{ATOM}(\.{ATOM}){{0,2}}@([A-Za-z0-9]{{1,20}}\.){{1,3}}[A-Za-z]{{2,10}}"
schemathesis.openapi.format("email", strategies.from_regex(ADDRESS, fullmatch=True).filter(lambda it: "=?" not in it))
