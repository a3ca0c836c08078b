# Dynamic configuration of Traefik. Add the middleware `postern-gate@file` to each router with an application behind the
# gate. See docs/gate.md.
#
# Some applications read other headers with odd names like those of the proxy, such as `X_Forwarded_For`. To remove
# them all, add `http: { aliasHeadersStrategy: delete }` to the entry points (static configuration, Traefik 3.7.12).

http:
  middlewares:
    postern-gate:
      chain:
        middlewares: [postern-headers, postern-auth]
    # Many applications read the first ones like the headers below, and some would take their address from the others.
    postern-headers:
      headers:
        customRequestHeaders:
          Remote_User: ""
          Remote_Email: ""
          Remote_Name: ""
          Remote_Groups: ""
          Remote_Level: ""
          Remote.User: ""
          Remote.Email: ""
          Remote.Name: ""
          Remote.Groups: ""
          Remote.Level: ""
          Script_Name: ""
          Forwarded: ""
          X-Forwarded-Prefix: ""
          X-Original-URL: ""
          X-Rewrite-URL: ""
          # Only WebSockets may leave HTTP. After `Upgrade: h2c`, a client could send requests that nobody checks.
          # Traefik drops this header again unless the client asks for an upgrade.
          Upgrade: websocket
    postern-auth:
      forwardAuth:
        # Where Postern listens. It needs the address of this Traefik in trusted_proxies.
        address: http://127.0.0.1:3000/api/v1/forward-auth
        # All of them, so that none comes from the client. Cookie is that of the request without the one of the gate, and
        # Authorization is empty if it was an app password.
        authResponseHeaders: [Remote-User, Remote-Email, Remote-Name, Remote-Groups, Remote-Level, Cookie, Authorization]
