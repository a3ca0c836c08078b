# shellcheck shell=bash
# Provides what the Compose guides ask for: Docker, a base image, DNS, a mail server and a certificate authority.
# Podman cannot stand in for Docker here: it gives copied files to another owner.
source "$(dirname "${BASH_SOURCE[0]}")/containers.sh"
source "$root/deploy/test/guides.sh"

engine=docker
install_guide=$root/docs/operate/install.md
origin=https://mfa.example.org
# shellcheck disable=SC2034 # For the tests that source this file.
acme_directory=https://acme.example.org:14000/dir
mailbox=$scratch/mailbox

# The guides use sudo, but the test is root already.
sudo() { "$@"; }
export -f sudo

await_certificate() { await curl --silent --show-error --fail --cacert "$authorities" "$origin/readyz"; }
await_email() { await grep --quiet "^Subject: .*$1" "$mailbox"; }
# Fails unless a service runs an image: runs_image SERVICE IMAGE
runs_image() { [[ $(docker compose ps --format '{{.Image}}' "$1") == "$2" ]]; }

# Deletes all containers and volumes, and changes to an empty folder.
new_server() {
  docker ps --all --quiet | quietly xargs --no-run-if-empty docker rm --force
  docker volume ls --quiet | quietly xargs --no-run-if-empty docker volume rm
  quietly docker network prune --force
  : >"$mailbox"
  cd "$(mktemp -d --tmpdir="$scratch")" || exit
}

# Resolves every name to this machine.
start_dns() {
  pebble-challtestsrv -dns01 "$host_address:53" -defaultIPv4 "$host_address" -defaultIPv6 '' \
    -http01 '' -https01 '' -tlsalpn01 '' &>"$scratch/dns.log" &
  rm -f /etc/resolv.conf
  echo "nameserver $host_address" >/etc/resolv.conf
}

# Creates the certificate of the test's own servers, and trusts it. Images copy this machine's authorities.
create_certificate() {
  local request=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc)
  quietly "${request[@]}" -subj /CN=authority -out "$authorities" -keyout authority.key
  quietly "${request[@]}" -subj /CN=server -out server.pem -keyout server.key -CA "$authorities" -CAkey authority.key \
    -addext basicConstraints=CA:FALSE -addext 'subjectAltName=DNS:*.example.org'
}

# Pebble is the test server of Let's Encrypt. It validates challenges on the published ports.
start_acme() {
  cat >pebble.json <<'JSON'
{ "pebble": {
  "listenAddress": ":14000", "managementListenAddress": ":15000", "httpPort": 80, "tlsPort": 443,
  "certificate": "server.pem", "privateKey": "server.key"
} }
JSON
  PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json &>pebble.log &
  await curl --fail --cacert "$authorities" --output pebble.pem https://acme.example.org:15000/roots/0
  cat pebble.pem >>"$authorities"
}

start_docker() {
  # The test deletes all containers, so it must never reach another daemon.
  unset "${!DOCKER_@}" "${!COMPOSE_@}" POSTERN_IMAGE
  export DOCKER_HOST=unix:///run/docker.sock DOCKER_CONFIG=$scratch/docker-client COMPOSE_PROGRESS=quiet
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -s "$root/.tools/bin/docker-compose" "$DOCKER_CONFIG/cli-plugins"

  rm -f /etc/docker/daemon.json
  dockerd --data-root "$scratch/docker" --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent postern-test &>docker.log &
  await docker version
}

# Builds `postern`, and `postern:next` to upgrade to.
build_images() {
  (cd "$root" && follow "$install_guide" 'docker build')
  printf 'FROM postern\nLABEL release=next\n' | quietly docker build --tag postern:next -
}

finish() {
  if (($?)); then docker compose logs --tail 10 || true; fi
  # Removes the containers' cgroups, which would outlive the namespaces.
  new_server
  find /sys/fs/cgroup -type d -path '*/postern-test*' -delete
}

set -o errtrace
trap 'echo "failed at ${BASH_SOURCE[0]}:$LINENO: $BASH_COMMAND" >&2' ERR

cd "$scratch" || exit
# From here on, only the test sees its changes to /etc.
mkdir /run/etc /run/etc-work
mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc-work overlay /etc

start_dns
create_certificate
start_acme
python3 "$root/deploy/test/smtp.py" 465 "$mailbox" server.pem server.key >/dev/null
start_docker
trap finish EXIT
quietly build_rust_image
