"""A Flask application that signs people in with Postern, on Authlib."""

import secrets

from authlib.integrations.flask_client import OAuth
from flask import Flask, redirect, render_template_string, session

ORIGIN = "http://127.0.0.1:8080"

app = Flask(__name__)
# With several processes, or to keep sessions across restarts, load a fixed secret instead.
app.secret_key = secrets.token_hex()
app.config["SESSION_COOKIE_SAMESITE"] = "Lax"
postern = OAuth(app).register(
    "postern",
    server_metadata_url="http://localhost:3000/.well-known/openid-configuration",
    client_id="CLIENT_ID",
    client_secret="CLIENT_SECRET",
    client_kwargs={"scope": "openid profile email groups", "code_challenge_method": "S256"},
)

PAGE = """
{% if user %}
<h1>Hello {{ user.name }}</h1>
<p>acr: {{ user.acr }}<p>groups: {{ user.groups | join(",") }}</p>
<form method="post" action="/sign-out"><button>Sign out</button></form>
{% else %}
<h1>Signed out</h1>
<a href="/sign-in">Sign in</a>
{% endif %}
"""


@app.get("/")
def home():
    return render_template_string(PAGE, user=session.get("user"))


@app.get("/sign-in")
def sign_in():
    return postern.authorize_redirect(f"{ORIGIN}/callback")


@app.get("/callback")
def callback():
    token = postern.authorize_access_token()
    # Despite its name, "userinfo" has the verified claims of the ID token.
    # Authlib checks neither "acr" nor "auth_time". Set --level and --fresh in Postern, or check them here.
    session.update(user=token["userinfo"], id_token=token["id_token"])
    return redirect("/")


@app.post("/sign-out")
def sign_out():
    session.pop("user", None)
    return postern.logout_redirect(f"{ORIGIN}/signed-out", id_token_hint=session.pop("id_token", None))


@app.get("/signed-out")
def signed_out():
    postern.validate_logout_response()
    return redirect("/")
