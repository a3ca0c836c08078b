# Settings as environment variables (docs/reference/configuration.md). After a change, run:
#   kubectl -n postern rollout restart deployment postern
apiVersion: v1
kind: ConfigMap
metadata:
  name: postern
  namespace: postern
data:
  POSTERN_PUBLIC_ORIGIN: https://mfa.example.org
  POSTERN_MAIL_FROM: Postern <mfa@example.org>
  # The same strict settings that `postern init` writes: people need an invitation and a second factor.
  POSTERN_SIGN_UP: "closed"
  POSTERN_REQUIRE_SECOND_FACTOR: "true"
  POSTERN_FEATURES_WALKTHROUGH: "off"
  POSTERN_FEATURES_VAULT: "accounts"
  POSTERN_FEATURES_QUORUM: "accounts"
  POSTERN_FEATURES_MFA_API: "accounts"
  # An emptyDir is world-writable, so Postern creates a private directory in it.
  POSTERN_DATA_DIR: /data/postern
  # The addresses of the ingress controller's pods.
  POSTERN_TRUSTED_PROXIES: 10.244.0.0/16
  # How many seconds a terminating pod keeps serving. It receives requests until every ingress controller has removed
  # its endpoint, and Traefik first waits for the readiness probe to fail twice, which takes up to 10 seconds.
  POSTERN_DRAIN: "20"
  # The local backups disappear with the pod, so only their copies in the bucket last.
  POSTERN_BACKUP_DIR: /data/backups
  POSTERN_BACKUP_EVERY: 1h
  POSTERN_BACKUP_KEEP: "2"
  POSTERN_BACKUP_BUCKET: s3://postern-backups
  AWS_REGION: eu-central-1
  # If your bucket is not at AWS, set your provider's endpoint:
  # AWS_ENDPOINT_URL: https://s3.example.org
