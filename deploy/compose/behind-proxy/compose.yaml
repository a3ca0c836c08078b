# Postern in one container, behind a reverse proxy on this machine that forwards to http://127.0.0.1:3000. Save this
# file as compose.yaml.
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
      # Connections to the published port come from this network.
      POSTERN_TRUSTED_PROXIES: ${PROXY_NETWORK:-172.30.58.0/24}
    ports: ["127.0.0.1:3000:3000"]
    volumes: ["data:/data"]
    healthcheck: { test: [CMD, postern, health], interval: 10s, timeout: 5s, start_period: 60s }
    # In-flight requests and emails get 10 seconds each.
    stop_grace_period: 30s
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

networks:
  default:
    ipam: { config: [{ subnet: "${PROXY_NETWORK:-172.30.58.0/24}" }] }

volumes:
  data:
