"""A client of Postern's MFA API. It calls every route, at two processes that
share one Redis: FIRST and SECOND are where they listen, ORIGIN is their public origin. Emails arrive on standard input."""

import json
import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from base64 import b64decode
from urllib.parse import parse_qs, urlsplit

from keys import U2fKey, WebAuthnKey, sha256, text

FIRST, SECOND = (f"http://{os.environ[name]}/api/v1/mfa" for name in ("FIRST", "SECOND"))
HOST = urlsplit(os.environ["ORIGIN"]).netloc
SHOP, BANK = "https://shop.example", "https://login.bank.example"
APP = f"{SHOP}/app-id.json"


def call(method: str, url: str, body=None, headers=None):
    """Returns the status and JSON body of the response."""
    payload = None if body is None else json.dumps(body).encode()
    headers = {"Host": HOST, **({"Content-Type": "application/json"} if payload else {}), **(headers or {})}
    request = urllib.request.Request(url, payload, headers, method=method)
    try:
        with urllib.request.urlopen(request, timeout=20) as response:
            status, content = response.status, response.read()
    except urllib.error.HTTPError as error:
        status, content = error.code, error.read()
    return status, json.loads(content) if content else None


def expect(status: int, response):
    assert response[0] == status, f"{response}, not {status}"
    return response[1]


class Service:
    """A client with an activated API key and its secret."""

    def __init__(self, address: str):
        expect(204, call("POST", f"{FIRST}/api-key", {"email": address}))
        email = json.loads(sys.stdin.readline())
        assert email["to"] == [address], email
        self.key = next(line for line in email["text"].splitlines() if re.fullmatch("[0-9a-f]{40}", line))
        stranger = {"email": "eve@example.org", "apiKey": self.key}
        expect(404, call("POST", f"{SECOND}/api-key/activate", stranger))
        owner = {"email": address, "apiKey": self.key}
        self.secret = expect(200, call("POST", f"{SECOND}/api-key/activate", owner))["apiSecret"]
        expect(401, call("POST", f"{FIRST}/api-key/activate", owner))

    def call(self, method: str, url: str, body=None, headers=None):
        credentials = {"X-MFA-ApiKey": self.key, "X-MFA-ApiSecret": self.secret}
        return call(method, url, body, {**credentials, **(headers or {})})

    def assert_rejected(self):
        for process in (FIRST, SECOND):
            expect(401, self.call("POST", f"{process}/totp", {}))


class Phone:
    """An authenticator app: zbarimg scans the QR code, oathtool computes codes."""

    def __init__(self, enrolment: dict):
        self.id = enrolment["uuid"]
        with tempfile.NamedTemporaryFile(suffix=".png") as picture:
            picture.write(b64decode(enrolment["imageUrl"].removeprefix("data:image/png;base64,")))
            picture.flush()
            camera = ["zbarimg", "--quiet", "--raw", "-Sdisable", "-Sqrcode.enable", picture.name]
            scanned = subprocess.check_output(camera, stderr=subprocess.DEVNULL, text=True).strip()
        assert scanned == enrolment["otpAuthUrl"], scanned
        self.fields = {name: values[0] for name, values in parse_qs(urlsplit(scanned).query).items()}
        assert self.fields["secret"] == enrolment["totpKey"]

    def code(self, ahead: int = 0) -> str:
        fields, now = self.fields, f"@{int(time.time()) + ahead}"
        args = [f"--totp={fields['algorithm']}", "-d", fields["digits"], "-s", f"{fields['period']}s", "--now", now]
        return subprocess.check_output(["oathtool", "-b", *args, fields["secret"]], text=True).strip()


def webauthn_headers(origin: str, user=None) -> dict:
    host = urlsplit(origin).netloc
    fields = {"RPDisplayName": "Shop", "RPID": host, "RPOrigin": origin, "Username": "byron", "UserDisplayName": "Byron"}
    fields |= {"UserUUID": user} if user else {}
    return {f"X-MFA-{name}": value for name, value in fields.items()}


def register(service: Service, origin: str, key: WebAuthnKey, user=None) -> str:
    enrolment = expect(200, service.call("POST", f"{FIRST}/webauthn/register", headers=webauthn_headers(origin, user)))
    response, user_headers = key.create(enrolment, origin), webauthn_headers(origin, enrolment["uuid"])
    done = expect(200, service.call("PUT", f"{SECOND}/webauthn/register", response, user_headers))
    assert done == {"key_handle_hash": text(sha256(key.id))}, done
    return enrolment["uuid"]


def log_in(service: Service, origin: str, key, user: str) -> dict:
    options = expect(200, service.call("POST", f"{SECOND}/webauthn/login", headers=webauthn_headers(origin, user)))
    response, user_headers = key.get(options, origin), webauthn_headers(origin, user)
    result = expect(200, service.call("PUT", f"{FIRST}/webauthn/login", response, user_headers))
    expect(401, service.call("PUT", f"{FIRST}/webauthn/login", response, user_headers))
    return result


def register_u2f(service: Service, key: U2fKey) -> str:
    enrolment = expect(200, service.call("POST", f"{FIRST}/u2f", {"appId": APP}))
    signed = {"signResult": key.register(enrolment["challenge"], SHOP)}
    expect(204, service.call("PUT", f"{SECOND}/u2f/{enrolment['uuid']}", signed))
    return enrolment["uuid"]


def sign_u2f(service: Service, key: U2fKey, user: str):
    options = expect(200, service.call("POST", f"{FIRST}/u2f/{user}/auth"))
    signed = {"signResult": key.sign(options, SHOP)}
    valid = {"message": "Valid", "status": 200}
    assert expect(200, service.call("PUT", f"{SECOND}/u2f/{user}/auth", signed)) == valid
    expect(400, service.call("PUT", f"{SECOND}/u2f/{user}/auth", signed))


def main():
    old = Service("ada@example.org")
    phone = Phone(expect(200, old.call("POST", f"{FIRST}/totp", {"issuer": "Shöp & Co", "label": "byron"})))
    used = phone.code()
    expect(200, old.call("POST", f"{SECOND}/totp/{phone.id}/validate", {"code": used}))
    expect(401, old.call("POST", f"{FIRST}/totp/{phone.id}/validate", {"code": used}))

    shop_key, bank_key, token = WebAuthnKey(), WebAuthnKey(), U2fKey()
    user = register(old, SHOP, shop_key)
    assert register(old, BANK, bank_key, user) == user
    assert log_in(old, SHOP, shop_key, user)["credentialId"] == text(shop_key.id)
    assert log_in(old, BANK, bank_key, user)["key_handle_hash"] == text(sha256(bank_key.id))
    u2f_user = register_u2f(old, token)
    sign_u2f(old, token, u2f_user)
    log_in(old, SHOP, token, u2f_user)

    new = Service("bob@example.org")
    pairs = {"oldKeyId": old.key, "oldKeySecret": old.secret, "newKeyId": new.key, "newKeySecret": new.secret}
    moved = expect(200, call("POST", f"{FIRST}/api-key/rotate", pairs))
    assert moved == {"totpComplete": 1, "totpIncomplete": 0, "webauthnComplete": 2, "webauthnIncomplete": 0}, moved
    old.assert_rejected()

    expect(401, new.call("POST", f"{SECOND}/totp/{phone.id}/validate", {"code": used}))
    expect(200, new.call("POST", f"{SECOND}/totp/{phone.id}/validate", {"code": phone.code(ahead=30)}))
    log_in(new, SHOP, shop_key, user)
    log_in(new, BANK, bank_key, user)
    sign_u2f(new, token, u2f_user)
    log_in(new, SHOP, token, u2f_user)
    expect(204, new.call("DELETE", f"{FIRST}/totp/{phone.id}"))
    expect(204, new.call("DELETE", f"{FIRST}/u2f/{u2f_user}"))
    expect(204, new.call("DELETE", f"{FIRST}/webauthn/user", headers={"X-MFA-UserUUID": user}))
    expect(404, new.call("POST", f"{SECOND}/webauthn/login", headers=webauthn_headers(SHOP, user)))


main()
print("passed")
