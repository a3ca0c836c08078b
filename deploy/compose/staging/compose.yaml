# A production-like setup on one machine: two instances, Redis, and Caddy with Let's Encrypt certificates.
# Create .env, the secrets and the volume for backups:
#   cp .env.example .env
#   sudo ./make-secrets
#   docker volume create postern-staging_backups
# Fill in .env and, as root, secrets/smtp-url. Then start, and print the link that creates the first administrator:
#   docker compose up --detach --wait
#   docker compose exec postern-1 postern setup-link
# To upgrade, change POSTERN_IMAGE. Unless the release migrates the store (docs/operate/upgrade.md), there is no downtime:
#   docker compose up --detach --no-deps --wait postern-1 && docker compose up --detach --no-deps --wait postern-2
# If it does migrate the store, stop both instances first:
#   docker compose stop postern-1 postern-2 && docker compose run --rm postern-1 upgrade && docker compose up --detach --wait
# As root, keep a copy of .env and `secrets`. Regularly copy the backups too, and store them apart from the secrets:
#   docker compose cp postern-1:/backups .
# To restore on a new machine, put .env, `secrets` and `backups` in this folder, and run:
#   sudo ./make-secrets
#   docker volume create postern-staging_backups
#   docker compose create
#   tar --create --owner 65532 --mode go= --directory backups . | docker compose cp - postern-1:/backups
#   docker compose run --rm postern-1 restore /backups
# Then continue at step 3 of "Restore the data" in docs/operate/back-up.md. Wherever that guide says `sudo postern-admin`, use
# `docker compose run --rm postern-1`.
# Caddy needs no rate limits: Postern limits attempts, emails, CPU-intensive work and connections itself.
name: postern-staging

x-restricted: &restricted
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped

x-postern: &postern
  <<: *restricted
  image: ${POSTERN_IMAGE:-postern}
  environment: &environment
    POSTERN_PUBLIC_ORIGIN: ${POSTERN_PUBLIC_ORIGIN:?}
    POSTERN_MAIL_FROM: ${POSTERN_MAIL_FROM:?}
    POSTERN_MASTER_KEY_FILE: /run/secrets/master-key
    POSTERN_REDIS_URL_FILE: /run/secrets/redis-url
    POSTERN_SMTP_URL_FILE: /run/secrets/smtp-url
    POSTERN_TRUSTED_PROXIES: ${PROXY_NETWORK:-172.30.57.0/24}
    POSTERN_DRAIN: 5
    # The same strict settings that `postern init` writes: people need an invitation and a second factor.
    POSTERN_SIGN_UP: "closed"
    POSTERN_REQUIRE_SECOND_FACTOR: "true"
    POSTERN_FEATURES_WALKTHROUGH: "off"
    POSTERN_FEATURES_VAULT: "accounts"
    POSTERN_FEATURES_QUORUM: "accounts"
    POSTERN_FEATURES_MFA_API: "accounts"
  secrets: [master-key, redis-url, smtp-url]
  networks: [proxy, store]
  depends_on:
    redis: { condition: service_healthy }
  healthcheck: { test: [CMD, postern, health], interval: 10s, timeout: 5s, start_period: 60s }
  # Long enough for POSTERN_DRAIN, plus 10 seconds for requests in progress and 10 seconds for emails.
  stop_grace_period: 30s

services:
  # This instance also writes the backups.
  postern-1:
    <<: *postern
    environment:
      <<: *environment
      POSTERN_BACKUP_DIR: /backups
    volumes: ["postern-1:/data", "backups:/backups"]

  postern-2:
    <<: *postern
    volumes: ["postern-2:/data"]

  redis:
    <<: *restricted
    image: redis:7
    user: redis
    # There are no replicas, because they would not help on a single machine. For high availability, see ../../redis.
    command:
      [redis-server, /run/secrets/redis.conf, --appendonly, "yes", --appendfsync, always, --maxmemory-policy, noeviction]
    secrets: [redis.conf]
    networks: [store]
    volumes: ["redis:/data"]
    healthcheck:
      test: [CMD-SHELL, 'REDISCLI_AUTH=$$(cut -d" " -f2 /run/secrets/redis.conf) redis-cli ping | grep -q PONG']
      interval: 10s
      timeout: 5s
      start_period: 60s

  caddy:
    <<: *restricted
    image: caddy:2
    cap_add: [NET_BIND_SERVICE]
    environment:
      POSTERN_PUBLIC_ORIGIN: ${POSTERN_PUBLIC_ORIGIN:?}
      POSTERN_INSTANCES: postern-1:3000 postern-2:3000
    ports: ["80:80", "443:443", "443:443/udp"]
    networks: [proxy]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro", "caddy:/data"]
    tmpfs: [/config]
    depends_on:
      postern-1: { condition: service_healthy }
      postern-2: { condition: service_healthy }
    # Checks only that the port is open, because Caddy answers HTTP requests with a redirect to HTTPS.
    healthcheck: { test: [CMD, nc, -z, 127.0.0.1, "80"], interval: 10s, timeout: 5s, start_period: 10s }

networks:
  # Postern trusts X-Forwarded-For only from these addresses.
  proxy:
    ipam: { config: [{ subnet: "${PROXY_NETWORK:-172.30.57.0/24}" }] }
  store: { internal: true }

volumes:
  postern-1:
  postern-2:
  redis:
  caddy:
  # This one is external, so that `docker compose down --volumes` does not delete it together with the store.
  backups: { external: true, name: "${COMPOSE_PROJECT_NAME}_backups" }

secrets:
  master-key: { file: secrets/master-key }
  redis-url: { file: secrets/redis-url }
  smtp-url: { file: secrets/smtp-url }
  redis.conf: { file: secrets/redis.conf }
