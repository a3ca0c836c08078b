# Entry point for developers and CI. Each step prints its name and duration.
# macOS has make 3.81, which ignores .SHELLFLAGS and .ONESHELL, bash 3.2 and BSD tools.

ifeq ($(OS),Windows_NT)
$(error Postern does not run on Windows itself. Use WSL 2: https://learn.microsoft.com/windows/wsl/install)
endif

SHELL := bash
.DEFAULT_GOAL := help
.NOTPARALLEL:
.PHONY: help run watch run-redis dev-https test test-slow test-all lint format build rust playwright api-fuzz mutants
.PHONY: use-cases small-build store-suite pgo-profile check-macos book pictures test-extended test-interop
.PHONY: test-browsers test-deploy test-partitions test-cloud release image dev-up dev-down staging-up bench bench-scale
.PHONY: qr-library vault-libraries age-library csv-library quorum-library service-icons icons

TARGET := $(abspath $(or $(CARGO_TARGET_DIR),target))
# One process runs many tests, so that they share keys and parsed documents. Many wait, so threads outnumber cores.
CARGO_TEST := cargo test --locked --workspace --no-fail-fast
export RUST_TEST_THREADS ?= $(shell echo $$((2 * $$(getconf _NPROCESSORS_ONLN))))
# The crates that `make test` tests: the RFC vectors and the rules, and in postern-app the use cases of every feature.
FAST_CRATES := postern-crypto postern-core postern-applications postern-testing postern-quorum postern-vault postern-directory postern-app
# With workspace-hack, Cargo keeps the features of `cargo run`, and so compiles no library again.
TEST_PACKAGES := cargo test --locked --no-fail-fast --package workspace-hack
TEST_FAST_CRATES := $(TEST_PACKAGES) $(FAST_CRATES:%=--package %) --tests
# Modules select the tier of a Rust test, so that the name of a test never does.
SLOW := ::slow::
INTEROP := ::interop_tier::
# The second run, on Redis, of HTTP tests that do not depend on the store.
REDIS_COPIES := ::redis_copy::
# The longest slow tests, which try every failure or every server in turn. CI has no time for them.
LONG_HTTP := store_calls::slow::
LONG_SYSTEM := crash:: flood:: redis_servers:: active_directory::
NOT_SLOW := --format terse --skip $(SLOW) --skip $(REDIS_COPIES)
# nextest stops a system test that hangs.
SYSTEM_RUNNER = $(shell cargo nextest --version >/dev/null 2>&1 && echo nextest run || echo test)
SYSTEM_TESTS = cargo $(SYSTEM_RUNNER) --locked --workspace --no-fail-fast --test system -- $(SKIPPED:%=--skip %::)
DEBUG_BINARY := POSTERN_BIN='$(TARGET)/debug/postern'
# The small build is the one without the Cargo feature `organisation`.
SMALL := --no-default-features
SMALL_BINARY := $(TARGET)/debug/postern-small
# The fuzzer runs while the system tests wait for failovers and timeouts.
FUZZ_LOG := $(TARGET)/fuzz.log
# Samba needs root. OpenVPN also needs a tunnel device, which most containers lack.
IS_ROOT := $(filter 0,$(shell id -u))
SKIPPED := $(strip $(if $(IS_ROOT),,active_directory) $(if $(and $(IS_ROOT),$(wildcard /dev/net/tun)),,openvpn))
INSTALL_CARGO_LEPTOS := cargo install --locked cargo-leptos@0.3.11
PRETTIER := end2end/compat/node_modules/.bin/prettier --log-level warn '**/*.{js,mjs,ts,css}'
QR_LIBRARY := index.js decode.js LICENSE-MIT
NOBLE_HASHES := argon2.js blake2.js _blake.js hmac.js _md.js pbkdf2.js scrypt.js sha2.js _u64.js utils.js LICENSE
NOBLE_CIPHERS := _arx.js chacha.js _poly1305.js utils.js LICENSE

# Property tests use a fixed seed; PROPTEST_CASES sets the number of cases.
export PROPTEST_RNG_SEED ?= 1

# Usage: $(call step,title,commands)
define step
@set -euo pipefail; printf '\n\033[1m== %s\033[0m\n' '$(1)'; began=$$SECONDS; $(2); printf '== %s: %s s\n' '$(1)' $$((SECONDS - began))
endef

help: ## Lists these targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "%-18s%s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: ## Starts Postern at http://localhost:3000
	cargo run --locked

watch: ## Like run, but rebuilds and restarts after every change; needs cargo-leptos
	@command -v cargo-leptos >/dev/null || { echo 'First run: $(INSTALL_CARGO_LEPTOS)' >&2; exit 1; }
	cargo leptos watch --server-only

run-redis: setup-redis ## Starts Postern on its own Redis; set POSTERN_SMTP_URL and POSTERN_MAIL_FROM for real emails
	cargo build --locked
	@deploy/run-redis '$(TARGET)/debug/postern'

dev-https: ## Starts Postern at https://postern.localhost:3443, with a generated certificate
	cargo run --locked -- dev-cert data/dev-cert
	POSTERN_ADDRESS=127.0.0.1:3443 POSTERN_PUBLIC_ORIGIN=https://postern.localhost:3443 \
	POSTERN_TLS_CERTIFICATE_FILE=data/dev-cert/certificate.pem POSTERN_TLS_KEY_FILE=data/dev-cert/key.pem cargo run --locked

test: ## Runs the main Rust and browser tests; needs Rust and Node, and installs Redis and Chromium
	@.ci/test

playwright: ## Runs only the browser tests of `make test`
	@.ci/test playwright

use-cases:
	$(TEST_FAST_CRATES) -- $(NOT_SLOW)

store-suite:
	$(TEST_PACKAGES) --package postern-store --test redis_suite -- --format terse

test-all: setup-test-slow test lint test-slow ## Runs test, lint and test-slow, as CI does

test-slow: setup-test-slow book small-build build ## Tests HTTP, commands, proxies, failovers and other clients; needs micromamba
	$(call step,licences and sources,.tools/bin/cargo-deny --locked check licenses bans sources)
	$(call step,Rust tests of the other crates,$(CARGO_TEST) $(FAST_CRATES:%=--exclude %) --tests -- --format terse --skip $(REDIS_COPIES) --skip $(LONG_HTTP))
	$(call step,slow use cases,$(TEST_FAST_CRATES) -- --format terse $(SLOW))
	$(call step,slow browser modules,cd end2end; npm run --silent modules:slow)
	$(call step,system tests and API fuzzing$(if $(SKIPPED), except tests that need root or /dev/net/tun: $(SKIPPED)),\
	$(DEBUG_BINARY) nice end2end/fuzz/run --seed 1 --max-examples 8 >'$(FUZZ_LOG)' 2>&1 & fuzzer=$$!; \
	trap 'wait; cat "$(FUZZ_LOG)"' EXIT; $(SYSTEM_TESTS) --skip $(INTEROP) $(LONG_SYSTEM:%=--skip %); wait $$fuzzer)
	$(call step,slow browser tests,cd end2end; $(DEBUG_BINARY) npm run --silent test:slow)

# The installation starts afresh, because Cargo would reuse the crates of another commit with the same version.
test-extended: setup-test-slow small-build build ## Runs the longest tests, repeats others on Redis and with a random seed, and checks the rustdoc; needs micromamba
	$(call step,documentation,RUSTDOCFLAGS=-Dwarnings cargo doc --locked --workspace --no-deps)
	$(call step,documentation tests,$(CARGO_TEST) --doc)
	$(call step,long HTTP tests and HTTP tests on Redis,$(CARGO_TEST) --tests -- $(LONG_HTTP) $(REDIS_COPIES))
	$(call step,long system tests,$(SYSTEM_TESTS) $(LONG_SYSTEM))
	$(call step,state machine with a random seed,export PROPTEST_RNG_SEED=$$RANDOM$$RANDOM; echo "PROPTEST_RNG_SEED=$$PROPTEST_RNG_SEED"; \
	$(TEST_FAST_CRATES) -- state_machine$(SLOW))
	$(call step,install from git with other compiler flags,cd /; rm -rf '$(TARGET)/from-git'; RUSTFLAGS=-Ctarget-cpu=native \
	cargo install --locked --debug --git 'file://$(CURDIR)' --target-dir '$(TARGET)/from-git' --root '$(TARGET)/from-git'; \
	cd '$(CURDIR)/end2end'; POSTERN_BIN='$(TARGET)/from-git/bin/postern' npx playwright test walkthrough/ --project redis)
	$(call step,long browser tests and accessibility sweep,cd end2end; $(DEBUG_BINARY) npm run --silent test:extended)
	$(call step,browser tests of the small build,cd end2end; POSTERN_BIN='$(SMALL_BINARY)' npm run --silent test:small)

setup-%:
	$(call step,set-up for $*,.ci/setup $*)

lint: setup-lint ## Checks formatting, the lints of clippy, ShellCheck, ESLint and Ruff, and the types and browser support of scripts
	$(call step,format,cargo fmt --all --check; $(PRETTIER) --check)
	$(call step,clippy,cargo clippy --locked --workspace --lib --bins --tests --bench '*' --examples -- -Dwarnings)
	$(call step,clippy of the system tests,cargo clippy --locked --workspace --test system -- -Dwarnings)
	$(call step,clippy of the small build,cargo clippy --locked $(SMALL) -- -Dwarnings)
	$(call step,features of the libraries,.ci/features)
	$(call step,shell scripts,.ci/shellcheck)
	$(call step,ESLint and Ruff,.ci/lint-scripts)
	$(call step,types,cd end2end; npm run --silent lint)
	$(call step,browser support,cd end2end/compat; npm run --silent lint)

format: setup-lint ## Formats Rust, JavaScript, TypeScript and CSS
	$(call step,format,cargo fmt --all; $(PRETTIER) --write)

build:
	$(call step,build,cargo build --locked --workspace --bins --tests)

# Both builds have the same file name, so the second command puts the full one back.
small-build:
	$(call step,small build,cargo build --locked $(SMALL); cp '$(TARGET)/debug/postern' '$(SMALL_BINARY)'; cargo build --locked)

rust: setup-redis build ## Runs the Rust tests of all crates, except the slow ones; filter with ONLY=vault::
	$(call step,Rust tests,$(CARGO_TEST) --tests -- $(NOT_SLOW) $(ONLY))

MACOS := aarch64-apple-darwin
# The `links` names of the crates with C code, which would need Apple's headers. Overriding them skips their build scripts.
C_LIBRARIES := ring_core_0_17_14_ mimalloc

check-macos: setup-check-macos ## Checks that all crates and their tests compile for macOS; needs rustup
	$(call step,macOS,cargo check --locked --workspace --bins --tests --keep-going \
	--target $(MACOS) --target-dir '$(TARGET)/macos' $(C_LIBRARIES:%=--config 'target.$(MACOS).%.rustc-link-lib=[]'))

test-browsers: setup-test-browsers build ## Runs smoke tests in Firefox and WebKitGTK
	$(call step,Firefox and WebKitGTK,$(DEBUG_BINARY) end2end/browsers/run)

test-interop: setup-test-interop build ## Tests with real applications, Postfix, 389 Directory Server and OpenVPN; needs root and micromamba
	$(call step,applications,cd end2end; $(DEBUG_BINARY) npm run --silent test:interop)
	$(call step,system tests$(if $(SKIPPED), except those that need /dev/net/tun: $(SKIPPED)),$(SYSTEM_TESTS) $(INTEROP))

book: setup-book ## Builds the guides as a searchable book in target/book; needs micromamba
	$(call step,book,.tools/bin/mdbook build docs)

pictures: setup-pictures build ## Makes the pictures of the README and the guides in docs/images
	$(call step,pictures,cd end2end; $(DEBUG_BINARY) npm run --silent pictures)

api-fuzz: setup-test-slow build ## Fuzzes the API for longer, with a random seed
	$(call step,API fuzzing,$(DEBUG_BINARY) end2end/fuzz/run)

mutants: ## Runs mutation tests of the verification engine and the access rules; needs cargo-mutants
	$(call step,mutants,cargo mutants --package postern-core --package postern-applications)

RELEASE := $(TARGET)/release/postern
BUILD_RELEASE := cargo build-release
PGO_DIR := $(TARGET)/pgo
# Unlike RUSTFLAGS, this variable adds to the flags in .cargo/config.toml.
# The linker flag keeps the functions that never ran apart from the others, so that an idle Postern does not page them in.
USE_PROFILE := $(if $(PGO),CARGO_BUILD_RUSTFLAGS='-Cprofile-use=$(PGO_DIR)/postern.profdata -Clink-arg=-z -Clink-arg=keep-text-section-prefix')

release: $(if $(PGO),pgo-profile) ## Builds a Debian package, a tarball, an SBOM and checksums in target/package; PGO=1 optimises by a profile
	$(call step,release binary,$(USE_PROFILE) $(BUILD_RELEASE))
	$(call step,size,echo "The binary has $$(wc -c <$(RELEASE)) bytes.")
	$(call step,packages,deploy/package/build $(RELEASE) target/package)

# The binary of `cargo bench` has other symbol names than a release, so its profile would not apply.
# Build scripts are instrumented too, and their profiles are deleted before the training.
pgo-profile: setup-pgo
	$(call step,instrumented binary,CARGO_BUILD_RUSTFLAGS=-Cprofile-generate=$(PGO_DIR) $(BUILD_RELEASE))
	$(call step,training,rm -rf '$(PGO_DIR)'; cargo test --locked --workspace --bench requests -- train '$(RELEASE)')
	$(call step,profile,.tools/bin/llvm-profdata merge --output '$(PGO_DIR)/postern.profdata' '$(PGO_DIR)'/*.profraw)

image: ## Builds the container image `postern` from source; needs only Docker
	$(call step,image,docker build --tag postern .)

DEV_COMPOSE := docker compose --file deploy/compose/dev/compose.yaml
DEV_PORT ?= 3000
DEV_INBOX_PORT ?= 8025

dev-up: ## Starts Postern with Redis and a mail catcher, for this computer only; needs only Docker
	$(DEV_COMPOSE) up --build --detach --wait || { $(DEV_COMPOSE) logs --tail 10 postern; exit 1; }
	@printf '\n%s\n' 'Open http://localhost:$(DEV_PORT). Emails arrive at http://localhost:$(DEV_INBOX_PORT). To stop, run: make dev-down'

dev-down: ## Stops the containers of dev-up, and keeps the accounts and sessions
	$(DEV_COMPOSE) down

staging-up: image ## Starts two instances with Redis and Caddy in containers, see deploy/compose/staging
	$(call step,staging-up,docker volume create postern-staging_backups && docker compose --project-directory deploy/compose/staging up --detach --wait)

test-deploy: setup-test-deploy ## Runs the package, the image and the Compose files, and tests monitoring; needs root
	$(call step,release binary,$(BUILD_RELEASE))
	$(call step,deployment,for test in package image dev compose staging; do deploy/test/$$test; done; deploy/test/monitoring $(RELEASE))

test-partitions: setup-test-partitions ## Tests deploy/redis and two instances under network partitions; needs root
	$(call step,binary,cargo build --locked --bin postern)
	$(call step,partitions,$(DEBUG_BINARY) deploy/test/partitions)

test-cloud: setup-test-cloud ## Validates the Terraform files, and runs the manifests on Kubernetes; needs root and micromamba
	$(call step,linters and Terraform,deploy/test/cloud)
	$(if $(POSTERN_BIN),,$(call step,release binary,$(BUILD_RELEASE)))
	$(call step,Kubernetes,deploy/test/kubernetes)

bench: ## Benchmarks requests against a baseline and Vault, or AGAINST=another/postern; filter with WHAT='GET /'
	$(call step,bench,cargo bench --locked --package postern --bench requests -- $(if $(AGAINST),against '$(abspath $(AGAINST))') $(if $(WHAT),'$(WHAT)'))
	$(call step,allocations,cargo bench --locked --package postern --bench allocations)

ACCOUNTS := 1000 10000 100000 1000000

bench-scale: ## Measures stores with many accounts, imports and directory runs; ACCOUNTS='1000 10000' sets the sizes
	$(call step,size of an account in use,cargo bench --locked --package postern --bench requests -- ageing)
	$(call step,bench-scale,cargo bench --locked --package postern --bench requests -- scale $(ACCOUNTS))
	$(call step,recovery on Redis,cargo bench --locked --package postern --bench requests -- recovery redis $(ACCOUNTS))
	$(call step,recovery on the embedded store,cargo bench --locked --package postern --bench requests -- recovery embedded $(ACCOUNTS))
	$(call step,reads from Redis,cargo bench --locked --package postern --bench requests -- reads $(ACCOUNTS))
	$(call step,lists and audit log,cargo bench --locked --package postern --bench requests -- lists)
	$(call step,imports,cargo bench --locked --package postern --bench requests -- imports 10000 $(abspath $(AGAINST)))
	$(call step,directory runs,cargo bench --locked --package postern --bench requests -- directory)

qr-library: setup-node ## Copies the QR library, as pinned in end2end/package.json, into public/
	$(call step,qr-library,for file in $(QR_LIBRARY); do cp end2end/node_modules/qr/$$file public/qr/vendor/; done)

vault-libraries: setup-node ## Copies the cryptography libraries for vault imports into public/
	$(call step,vault-libraries,mkdir -p public/vault/vendor/hashes public/vault/vendor/ciphers; \
	for file in $(NOBLE_HASHES); do cp end2end/node_modules/@noble/hashes/$$file public/vault/vendor/hashes/; done; \
	for file in $(NOBLE_CIPHERS); do cp end2end/node_modules/@noble/ciphers/$$file public/vault/vendor/ciphers/; done)

age-library: setup-node ## Bundles the age library into public/
	$(call step,age-library,node end2end/bundle-age.js public/vault/vendor/age)

csv-library: setup-node ## Bundles the CSV library into public/
	$(call step,csv-library,node end2end/bundle-csv.js public/vault/vendor/csv)

quorum-library: setup-node ## Copies the Ed25519 library into public/
	$(call step,quorum-library,mkdir -p public/quorum/vendor; \
	for file in index.js LICENSE; do cp end2end/node_modules/@noble/ed25519/$$file public/quorum/vendor/; done)

service-icons: setup-node ## Bundles the icons that the vault shows for well-known services into public/
	$(call step,service-icons,node end2end/bundle-icons.js public/vault/vendor/icons)

LUCIDE := lucide-static@1.99.0
ICONS := arrow-down arrow-left arrow-right arrow-up arrow-up-right ban book-user chart-column check chevron-down \
	chevron-right chevrons-up-down circle-alert clock code-xml copy database download ellipsis ellipsis-vertical eye \
	file-text globe key laptop layout-grid life-buoy lock log-in mail menu pencil pin plus printer qr-code \
	rectangle-ellipsis refresh-cw rotate-cw search settings-2 shield-check smartphone square-terminal sticky-note tag \
	trash-2 triangle-alert undo-2 upload usb user users wifi-off x

icons: ## Copies the icons from Lucide into public/
	$(call step,icons,package=$$(mktemp -d); tar -xzf "$$package/$$(npm pack --silent --pack-destination "$$package" $(LUCIDE))" -C "$$package"; \
	cp "$$package"/package/LICENSE $(ICONS:%="$$package"/package/icons/%.svg) public/icons/vendor/; rm -r "$$package")
