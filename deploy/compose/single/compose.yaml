# Postern in one container, which terminates TLS on ports 80 and 443. If this machine has a reverse proxy, use the
# Compose file "behind-proxy" instead.
#   docker compose run --rm postern init
#   docker compose up --detach --wait
#   docker compose exec postern postern setup-link
# The volume holds the configuration, the master key, the store and the backups. Keep copies of the first two:
#   for file in master.key postern.toml smtp-url; do docker compose cp postern:/data/$file .; done
name: postern

services:
  postern:
    image: ${POSTERN_IMAGE:-postern}
    environment:
      # Redirects to HTTPS, and answers ACME challenges.
      POSTERN_TLS_REDIRECT_ADDRESS: 0.0.0.0:8080
    ports: ["443:3000", "80:8080"]
    volumes: ["data:/data"]
    healthcheck: { test: [CMD, postern, health], interval: 10s, timeout: 5s, start_period: 60s }
    # In-flight requests and emails get 10 seconds each.
    stop_grace_period: 30s
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  data:
