# Development setup: Postern at https://localhost:8443, and a mail catcher at http://localhost:8025.
# `make dev-up` builds the image and starts it. To trust the certificate, import the CA file that this copies:
#   docker compose cp postern:/data/certificate/ca.pem .
name: postern-dev

x-postern: &postern
  image: postern
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  volumes: ["data:/data"]
  environment: &environment
    POSTERN_PUBLIC_ORIGIN: https://localhost:${POSTERN_PORT:-8443}

services:
  certificate:
    <<: *postern
    command: [dev-cert, /data/certificate]

  postern:
    <<: *postern
    environment:
      <<: *environment
      POSTERN_TLS_CERTIFICATE_FILE: /data/certificate/certificate.pem
      POSTERN_TLS_KEY_FILE: /data/certificate/key.pem
      # Anybody can sign up and use the walkthrough. The ports are published only on this machine.
      POSTERN_SIGN_UP: open
      POSTERN_SMTP_URL: smtp://localhost:1025
      POSTERN_MAIL_FROM: Postern <postern@example.org>
    ports:
      - 127.0.0.1:${POSTERN_PORT:-8443}:3000
      - 127.0.0.1:${MAIL_PORT:-8025}:8025
    depends_on:
      certificate: { condition: service_completed_successfully }
    healthcheck: { test: [CMD, postern, health], interval: 10s, timeout: 5s, start_period: 60s }
    restart: unless-stopped

  # Shares Postern's network namespace, because plaintext SMTP is allowed only to localhost. The image has a health check.
  mail:
    image: axllent/mailpit:v1.29
    network_mode: service:postern
    environment:
      MP_SMTP_BIND_ADDR: 127.0.0.1:1025
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped

volumes:
  data:
