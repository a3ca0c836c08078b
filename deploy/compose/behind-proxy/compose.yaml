# Runs Postern in one container, behind a reverse proxy on this machine that forwards to http://127.0.0.1:3000.
# Save this file as compose.yaml. Then create the volumes, configure Postern, start it, and print the link that creates
# the first administrator:
#   docker volume create postern_config && docker volume create postern_backups
#   docker compose run --rm postern init
#   docker compose up --detach --wait
#   docker compose exec postern postern setup-link
# Keep a copy of the configuration, which includes the master key, somewhere safe:
#   docker compose cp postern:/etc/postern/. config
# If you already have a portal whose master key is in /data, do not run `init`. Follow "Move from a single volume" in
# docs/operate/install.md instead.
name: postern

services:
  postern:
    image: ${POSTERN_IMAGE:-postern}
    environment:
      POSTERN_CONFIG: /etc/postern/postern.toml
      POSTERN_BACKUP_DIR: /backups
      # The reverse proxy's connections to the published port reach Postern from this Docker network.
      POSTERN_TRUSTED_PROXIES: ${PROXY_NETWORK:-172.30.58.0/24}
    ports: ["127.0.0.1:3000:3000"]
    volumes: ["config:/etc/postern", "data:/data", "backups:/backups"]
    healthcheck: { test: [CMD, postern, health], interval: 10s, timeout: 5s, start_period: 60s }
    # When Postern stops, it waits up to 10 seconds for requests in progress, and then up to 10 seconds for emails.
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
  # These two are external, so that `docker compose down --volumes` does not delete them together with the store.
  config: { external: true, name: "${COMPOSE_PROJECT_NAME}_config" }
  backups: { external: true, name: "${COMPOSE_PROJECT_NAME}_backups" }
