# Runs the tests, also on macOS and ARM64, and the lints. Checks the dependencies for security advisories.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    container: rust:1.100-bookworm
    timeout-minutes: 90
    env:
      RUSTUP_TOOLCHAIN: 1.100.1
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
      - uses: taiki-e/install-action@v2
        with: { tool: cargo-nextest }
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: playwright-report, path: end2end/playwright-report }

  # As a newcomer: not root, and without a container.
  platforms:
    # Remove this after their first green run. Until then, they must not hold up a release.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: rustup update stable
      - run: make test rust

  # With the official images, for which `make test-deploy` has stand-ins.
  docker:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - run: make dev-up

  extended:
    runs-on: ubuntu-24.04
    container: rust:1.100-bookworm
    timeout-minutes: 90
    env:
      RUSTUP_TOOLCHAIN: 1.100.1
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
      - run: make test-extended
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: extended-report, path: end2end/playwright-report }

  interop:
    runs-on: ubuntu-24.04
    # OpenVPN creates a tunnel device.
    container: { image: 'rust:1.100-bookworm', options: --privileged }
    timeout-minutes: 45
    env:
      RUSTUP_TOOLCHAIN: 1.100.1
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
      - run: make test-interop
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: interop-report, path: end2end/playwright-report }

  partitions:
    runs-on: ubuntu-24.04
    # The test creates namespaces and packet filters.
    container: { image: 'rust:1.100-bookworm', options: --privileged }
    timeout-minutes: 45
    env:
      RUSTUP_TOOLCHAIN: 1.100.1
    steps:
      - uses: actions/checkout@v4
      - run: make test-partitions
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: partition-logs, path: '/tmp/partitions-*/*/*.log' }

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: EmbarkStudios/cargo-deny-action@v2
        with: { command: check advisories }
