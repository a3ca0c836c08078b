"""Writes the key files in this folder with python-pskc 1.4."""

from pskc import PSKC

for name, setup in {
    "plain": lambda encryption: None,
    "password": lambda encryption: encryption.setup_pbkdf2("qwerty", iterations=1000),
    "aes256-cbc": lambda encryption: encryption.setup_preshared_key(algorithm="aes256-cbc", key=bytes(range(32))),
    "kw-aes128": lambda encryption: encryption.setup_preshared_key(algorithm="kw-aes128", key=bytes(range(16))),
}.items():
    container = PSKC()
    key = container.add_key(id="1", serial="TK0002", secret=b"123456789012345678901234")
    key.algorithm, key.response_length, key.response_encoding = "urn:ietf:params:xml:ns:keyprov:pskc:hotp", 6, "DECIMAL"
    key.counter = 3
    container.add_key(id="2", serial="PIN1", secret=bytes(16), algorithm="urn:ietf:params:xml:ns:keyprov:pskc:pin")
    setup(container.encryption)
    container.write(f"{name}.pskc")
