# Traefik dynamic configuration. Add the middleware `postern-gate@file` to each protected router. See docs/administer/forward-auth.md.
#
# Some applications treat aliases such as `X_Forwarded_For` as the proxy's own headers. To remove
# them all, add `http: { aliasHeadersStrategy: delete }` to the entry points (static configuration, Traefik 3.7.12).

http:
  # Here a browser gets its gate cookie for a host, whichever of its routers are protected.
  routers:
    postern-pass: &pass
      rule: PathPrefix(`/postern-gate/pass/`)
      priority: 100000
      middlewares: [postern-auth]
      service: noop@internal
    # A router serves either plain HTTP or TLS.
    postern-pass-tls:
      <<: *pass
      tls: {}
  middlewares:
    postern-gate:
      chain:
        middlewares: [postern-headers, postern-auth]
    # Strips aliases of the identity headers, and headers from which some applications take their own URL.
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
          # Allow only WebSocket upgrades. `Upgrade: h2c` would let a client smuggle requests past forward auth.
          # Traefik drops this header again unless the client asks for an upgrade.
          Upgrade: websocket
    postern-auth:
      forwardAuth:
        # Postern's listen address. Add this proxy's IP address to trusted_proxies.
        address: http://127.0.0.1:3000/api/v1/forward-auth
        # List every identity header, so that clients cannot spoof any. Cookie is returned without the gate cookie, and
        # Authorization is empty if it was an app password.
        authResponseHeaders: [Remote-User, Remote-Email, Remote-Name, Remote-Groups, Remote-Level, Cookie, Authorization]
