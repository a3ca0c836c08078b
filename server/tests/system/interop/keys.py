"""Simulated security keys and WebAuthn clients, built on soft-webauthn and fido2."""

import datetime
import hashlib
import json
import os
import struct
from base64 import urlsafe_b64decode, urlsafe_b64encode

import fido2.features
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from fido2.client import Fido2Client
from fido2.ctap import CtapDevice
from fido2.ctap1 import Ctap1
from soft_webauthn import SoftWebauthnDevice

fido2.features.webauthn_json_mapping.enabled = True


def text(data: bytes) -> str:
    return urlsafe_b64encode(data).decode().rstrip("=")


def data(text: str) -> bytes:
    return urlsafe_b64decode(text + "=" * (-len(text) % 4))


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


class WebAuthnKey:
    """One credential of soft-webauthn, in a browser that speaks JSON."""

    def __init__(self):
        self.device = SoftWebauthnDevice()

    def create(self, options: dict, origin: str) -> dict:
        options = options["publicKey"]
        user = {**options["user"], "id": data(options["user"]["id"])}
        options = {**options, "challenge": data(options["challenge"]), "user": user}
        return self.to_json(self.device.create({"publicKey": options}, origin))

    def get(self, options: dict, origin: str) -> dict:
        options = {**options["publicKey"], "challenge": data(options["publicKey"]["challenge"])}
        return self.to_json(self.device.get({"publicKey": options}, origin))

    @property
    def id(self) -> bytes:
        return self.device.credential_id

    @staticmethod
    def to_json(credential: dict) -> dict:
        response = {name: text(value) for name, value in credential["response"].items()}
        raw = text(credential["rawId"])
        return {"id": raw, "rawId": raw, "type": credential["type"], "response": response, "clientExtensionResults": {}}


class U2fDevice(CtapDevice):
    """A software U2F device: raw messages in, raw messages out (U2F Raw Message Formats 1.2)."""

    capabilities = 0

    def __init__(self):
        self.keys, self.count = {}, 0
        self.attestation_key = ec.generate_private_key(ec.SECP256R1())
        name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "A key of a test")])
        valid_from = datetime.datetime(2020, 1, 1)
        builder = x509.CertificateBuilder().subject_name(name).issuer_name(name).public_key(self.attestation_key.public_key())
        builder = builder.serial_number(7).not_valid_before(valid_from).not_valid_after(valid_from.replace(year=2050))
        self.certificate = builder.sign(self.attestation_key, hashes.SHA256()).public_bytes(serialization.Encoding.DER)

    @classmethod
    def list_devices(cls):
        return iter(())

    def call(self, cmd, data=b"", event=None, on_keepalive=None):
        _, instruction, control, _, _, length = struct.unpack(">BBBBBH", data[:7])
        body = data[7 : 7 + length]
        if instruction == Ctap1.INS.REGISTER:
            return self.register(body[:32], body[32:]) + b"\x90\x00"
        if instruction == Ctap1.INS.AUTHENTICATE:
            return self.authenticate(control, body[:32], body[32:64], body[65:])
        raise ValueError(instruction)

    def register(self, client: bytes, app: bytes) -> bytes:
        key, handle = ec.generate_private_key(ec.SECP256R1()), os.urandom(64)
        self.keys[handle] = (app, key)
        encoding = serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint
        public = key.public_key().public_bytes(*encoding)
        signature = self.attestation_key.sign(b"\0" + app + client + handle + public, ec.ECDSA(hashes.SHA256()))
        return b"\x05" + public + bytes([len(handle)]) + handle + self.certificate + signature

    def authenticate(self, control: int, client: bytes, app: bytes, handle: bytes) -> bytes:
        registered_app, key = self.keys.get(handle, (None, None))
        if registered_app != app:
            return b"\x6a\x80"
        if control == 0x07:
            return b"\x69\x85"
        self.count += 1
        head = b"\x01" + struct.pack(">I", self.count)
        return head + key.sign(app + head + client, ec.ECDSA(hashes.SHA256())) + b"\x90\x00"


class U2fKey:
    """A U2F key behind fido2's clients: by the U2F JavaScript API, and by WebAuthn with its app id."""

    def __init__(self):
        self.device = U2fDevice()
        self.raw = Ctap1(self.device)

    @staticmethod
    def client_data(kind: str, options: dict, origin: str) -> bytes:
        return json.dumps({"typ": kind, "challenge": options["challenge"], "origin": origin}).encode()

    def register(self, options: dict, origin: str) -> dict:
        client = self.client_data("navigator.id.finishEnrollment", options, origin)
        result = self.raw.register(sha256(client), sha256(options["appId"].encode()))
        return {"registrationData": result.b64, "clientData": text(client)}

    def sign(self, options: dict, origin: str) -> dict:
        client = self.client_data("navigator.id.getAssertion", options, origin)
        result = self.raw.authenticate(sha256(client), sha256(options["appId"].encode()), data(options["keyHandle"]))
        return {"signatureData": result.b64, "clientData": text(client), "keyHandle": options["keyHandle"]}

    def get(self, options: dict, origin: str) -> dict:
        """As browsers do it (WebAuthn Level 3, 10.1.1): the app id takes the place of the relying party's."""
        options = options["publicKey"]
        app = options["extensions"]["appid"]
        client = Fido2Client(self.device, origin, verify=lambda rp, origin: rp.startswith(origin + "/"))
        result = client.get_assertion({**options, "rpId": app}).get_response(0)
        response = {
            "clientDataJSON": text(result.client_data),
            "authenticatorData": text(result.authenticator_data),
            "signature": text(result.signature),
        }
        raw = text(result.credential_id)
        results = {"appid": True}
        return {"id": raw, "rawId": raw, "type": "public-key", "response": response, "clientExtensionResults": results}
