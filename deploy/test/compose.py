"""Runs Postern with the settings that its containers get in a compose file with the values of .env.example.

Containers that serve only check their configuration. The others run their command. A file without .env.example is
set up with `postern init` first.
"""

import json
import re
import subprocess
import sys
from pathlib import Path

from ruamel.yaml import YAML

binary = Path(sys.argv[1]).resolve()
folder = Path(sys.argv[2])
mail_port = sys.argv[3]
example = folder / ".env.example"
given = dict(re.findall(r"^(\w+)=(.*)$", example.read_text(), re.MULTILINE)) if example.exists() else {}
project = YAML(typ="safe").load(folder / "compose.yaml")


def fill_in(text):
    """Replaces ${NAME:?} and ${NAME:-default}."""

    def value(match):
        name, default = match.groups()
        if name not in given and default is None:
            sys.exit(f"{folder.name}: .env.example has no {name}")
        return given.get(name) or default

    return re.sub(r"\$\{(\w+):(?:\?|-(.*?))\}", value, str(text))


def outside(text):
    """Replaces the paths of a container's volume and secrets."""
    secrets = {name: folder / secret["file"] for name, secret in project.get("secrets", {}).items()}
    text = re.sub(r"^/run/secrets/(.+)", lambda match: str(secrets[match[1]]), text)
    return re.sub(r"^/data\b", str(folder / "data"), text)


def run(command, settings):
    """Runs Postern in the image's working directory, and returns its output."""
    done = subprocess.run(
        [binary, *command], env=settings, cwd=folder / "data", stdin=subprocess.DEVNULL, capture_output=True, text=True
    )
    if done.returncode != 0:
        sys.exit(f"{folder.name}: {command[0]}: {done.stdout}{done.stderr}")
    return done.stdout


def init(service, settings):
    """Runs `postern init`, and checks that the published ports lead to the listeners that it configures."""
    flags = ["--name=Example", "--domain=example.org", "--public-origin=https://mfa.example.org"]
    flags += [f"--smtp-url=smtp://127.0.0.1:{mail_port}", "--mail-from=mfa@example.org"]
    redirect = settings.get("POSTERN_TLS_REDIRECT_ADDRESS")
    if redirect:
        flags.append("--tls-acme-contact=ops@example.org")
    # The resolver sends no queries.
    report = json.loads(run(["init", "--json", *flags], {**settings, "RES_OPTIONS": "attempts:0"}))
    port = report["address"].rpartition(":")[2]
    if report["tls"] == "proxy":
        expected = [f"{report['proxy_target'].removeprefix('http://')}:{port}"]
    else:
        expected = [f"443:{port}", f"80:{redirect.rpartition(':')[2]}"]
    if service["ports"] != expected:
        sys.exit(f"{folder.name}: publishes {service['ports']} instead of {expected}")


(folder / "data").mkdir()
portals = {name: service for name, service in project["services"].items() if fill_in(service["image"]) == "postern"}
for name, service in portals.items():
    settings = {key: outside(fill_in(value)) for key, value in service["environment"].items()}
    # What the image sets.
    settings = {"POSTERN_ADDRESS": "0.0.0.0:3000", "POSTERN_DATA_DIR": str(folder / "data"), **settings}
    if not example.exists():
        init(service, settings)
    run([outside(word) for word in service.get("command", ["check-config"])], settings)
print(f"compose: {folder.name} is valid, and its settings suit {', '.join(portals)}")
