"""A software security key for WebAuthn (Level 3, section 6) and FIDO U2F (Raw Message Formats, sections 4 and 5)."""

import base64
import hashlib
import json
import os
from datetime import datetime

import cbor2
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

USER_PRESENT, USER_VERIFIED, ATTESTED_DATA = 0x01, 0x04, 0x40


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


class Authenticator:
    """Holds one ES256 credential. `origin` is also its U2F application id."""

    def __init__(self, origin: str):
        self.origin = origin
        self.id = os.urandom(32)
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.point = self.key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
        self.user_handle = None
        self.counter = 0

    def create(self, options: dict) -> dict:
        self.user_handle = options["user"]["id"]
        cose_key = cbor2.dumps({1: 2, 3: -7, -1: 1, -2: self.point[1:33], -3: self.point[33:]})
        data = self._authenticator_data(options["rp"]["id"], USER_PRESENT | USER_VERIFIED | ATTESTED_DATA)
        data += bytes(16) + len(self.id).to_bytes(2, "big") + self.id + cose_key
        attestation = cbor2.dumps({"fmt": "none", "attStmt": {}, "authData": data})
        client_data = self._client_data(options, type="webauthn.create")
        return self._credential(clientDataJSON=base64url(client_data), attestationObject=base64url(attestation))

    def get(self, options: dict) -> dict:
        data = self._authenticator_data(options["rpId"], USER_PRESENT | USER_VERIFIED)
        client_data = self._client_data(options, type="webauthn.get")
        return self._credential(
            clientDataJSON=base64url(client_data),
            authenticatorData=base64url(data),
            signature=base64url(self._sign(data + sha256(client_data))),
            userHandle=self.user_handle,
        )

    def register_u2f(self, request: dict) -> dict:
        name = x509.Name.from_rfc4514_string("CN=Fuzzer")
        builder = x509.CertificateBuilder(name, name, self.key.public_key(), 1, datetime(2020, 1, 1), datetime(2100, 1, 1))
        certificate = builder.sign(self.key, SHA256()).public_bytes(Encoding.DER)
        client_data = self._client_data(request, typ="navigator.id.finishEnrollment")
        signature = self._sign(b"\0" + sha256(self.origin.encode()) + sha256(client_data) + self.id + self.point)
        data = b"\5" + self.point + bytes([len(self.id)]) + self.id + certificate + signature
        return {"signResult": {"registrationData": base64url(data), "clientData": base64url(client_data)}}

    def sign_u2f(self, request: dict) -> dict:
        data = self._authenticator_data(self.origin, USER_PRESENT)
        client_data = self._client_data(request, typ="navigator.id.getAssertion")
        signed = data[32:] + self._sign(data + sha256(client_data))
        return {"signResult": {"signatureData": base64url(signed), "clientData": base64url(client_data)}}

    def _authenticator_data(self, rp_id: str, flags: int) -> bytes:
        self.counter += 1
        return sha256(rp_id.encode()) + bytes([flags]) + self.counter.to_bytes(4, "big")

    def _client_data(self, request: dict, **members) -> bytes:
        return json.dumps(members | {"challenge": request["challenge"], "origin": self.origin}).encode()

    def _credential(self, **response) -> dict:
        ids = {"id": base64url(self.id), "rawId": base64url(self.id)}
        return ids | {"type": "public-key", "response": response, "clientExtensionResults": {}}

    def _sign(self, data: bytes) -> bytes:
        return self.key.sign(data, ec.ECDSA(SHA256()))
