# Publishes a tagged version: tarballs, Debian packages, SBOMs, checksums, the container image and its Compose files.
name: release
on:
  push:
    tags: ['v*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - run: deploy/package/release-notes "$GITHUB_REF_NAME"

  test:
    needs: check
    uses: ./.github/workflows/test.yml

  check-macos:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - run: make check-macos

  build:
    needs: check
    strategy:
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    # The container's C library is the oldest that the binary runs with.
    container: rust:1.100-bookworm
    timeout-minutes: 150
    env:
      RUSTUP_TOOLCHAIN: 1.100.1
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      # The build reads the commit, but the checkout belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
      - run: make release PGO=1
      - uses: actions/upload-artifact@v4
        with:
          name: release-package-${{ matrix.architecture }}
          path: target/package
          if-no-files-found: error

  image:
    needs: check
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - run: sudo apt-get update && sudo apt-get install --yes podman
      - run: |
          committed=$(git log -1 --format=%ct)
          podman build --build-arg "SOURCE_COMMIT=${GITHUB_SHA::8}" --build-arg "SOURCE_DATE_EPOCH=$committed" \
            --label "org.opencontainers.image.version=${GITHUB_REF_NAME#v}" --tag postern .
          podman save --format oci-archive --output postern.tar postern
      - uses: actions/upload-artifact@v4
        with:
          name: release-image-${{ matrix.runner }}
          path: postern.tar
          if-no-files-found: error

  # The only job that can write. It compiles nothing, so no dependency's build script runs with its token.
  publish:
    needs: [test, check-macos, build, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - uses: actions/download-artifact@v4
        with: { pattern: 'release-*', path: target }
      - name: Collect the files
        run: |
          mkdir target/assets
          cp target/release-package-*/postern* target/assets
          cat target/release-package-*/SHA256SUMS >target/assets/SHA256SUMS
          (cd target/assets && sha256sum --check SHA256SUMS)
          deploy/package/release-notes "$GITHUB_REF_NAME" >target/notes.md
          printf '\nThe builds for ARM64 are untested.\n' >>target/notes.md
      - name: Publish the image, and name it in the Compose files
        env:
          TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}
          buildah manifest create postern
          for archive in target/release-image-*/postern.tar; do buildah manifest add postern "oci-archive:$archive"; done
          buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$TOKEN"
          buildah manifest push --all --digestfile target/digest postern "docker://$image"
          printf '\nContainer image: %s\n' "$image@$(cat target/digest)" >>target/notes.md
          name_image="s,POSTERN_IMAGE:-postern,POSTERN_IMAGE:-$image,"
          sed "$name_image" deploy/compose/single/compose.yaml >target/assets/compose.yaml
          sed "$name_image" deploy/compose/behind-proxy/compose.yaml >target/assets/compose-behind-proxy.yaml
          (cd target/assets && sha256sum compose*.yaml >>SHA256SUMS)
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/assets/* --verify-tag --title "Postern ${GITHUB_REF_NAME#v}" \
            --notes-file target/notes.md
