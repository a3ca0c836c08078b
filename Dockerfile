# Builds Postern from source, into an image with the binary and its runtime files, and without a shell.
#   docker build --tag postern .
FROM docker.io/library/rust:1.100-bookworm AS build
WORKDIR /source
COPY . .

# `debug` compiles faster, but runs slower and has the tests' adjustable clock. Do not use it in production.
ARG BUILD_PROFILE=release
# The hash of the commit, for `postern --version`.
ARG SOURCE_COMMIT
# The time from which `postern doctor` counts the age of the release. The default is now.
ARG SOURCE_DATE_EPOCH
RUN export CARGO_INCREMENTAL=0 SOURCE_DATE_EPOCH="${SOURCE_DATE_EPOCH:-$(date +%s)}" \
  && case "$BUILD_PROFILE" in \
    release) cargo build-release ;; \
    debug) cargo build --locked ;; \
    *) echo 'BUILD_PROFILE must be release or debug' >&2; exit 1 ;; \
  esac \
  && install -D "target/$BUILD_PROFILE/postern" /image/usr/bin/postern \
  && rm -r target

WORKDIR /image
RUN ldd usr/bin/postern | grep -o '/[^ ]*' | xargs -I {} install -D {} .{} \
  && install -D -m 644 /etc/ssl/certs/ca-certificates.crt etc/ssl/certs/ca-certificates.crt \
  && echo 'postern:x:65532:65532::/data:/none' >etc/passwd \
  && echo 'postern:x:65532:' >etc/group \
  && echo 'hosts: files dns' >etc/nsswitch.conf \
  && mkdir /data

FROM scratch
COPY --from=build /image /
COPY --from=build --chown=65532:65532 /data /data
# The Compose files mount volumes here too. An empty volume gets the owner of its folder.
COPY --from=build --chown=65532:65532 /data /etc/postern
COPY --from=build --chown=65532:65532 /data /backups
USER postern
ENV POSTERN_ADDRESS=0.0.0.0:3000 POSTERN_DATA_DIR=/data
# Unless POSTERN_CONFIG is set, `postern init` writes postern.toml to the working directory, where the other commands
# look for it.
WORKDIR /data
VOLUME /data
EXPOSE 3000
STOPSIGNAL SIGTERM
# OCI images do not support HEALTHCHECK. Define one in compose.yaml or your orchestrator instead.
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["postern", "health"]
ENTRYPOINT ["postern"]
CMD ["serve"]
LABEL org.opencontainers.image.title="Postern" \
  org.opencontainers.image.description="A portal for multi-factor authentication" \
  org.opencontainers.image.licenses="MIT OR Apache-2.0"
