# Prometheus rules for Postern, for a scrape job called "postern" (docs/tasks/monitor-with-prometheus.md).
# Load them with `rule_files` in prometheus.yml. alerts_test.yaml tests each of them.

groups:
  - name: postern
    rules:
      - alert: PosternDown
        expr: up{job="postern"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          description: >-
            Check `journalctl -u postern` for startup errors. If Postern is running, check
            metrics.address.
          runbook: docs/tasks/check-an-installation.md

      - alert: PosternMailDown
        expr: postern_mail_up == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot deliver emails"
          description: >-
            Nobody can sign in with an email code. Run `postern send-test-email` with your address, which prints the
            reply of the mail server.
          runbook: docs/tasks/fix-email-delivery.md

      # Long enough to ignore a Redis failover.
      - alert: PosternStoreFaults
        expr: sum by (instance) (increase(postern_store_errors_total[5m])) > 0
        for: 6m
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.instance }} is failing"
          description: >-
            Requests get 503. `/readyz` and `postern doctor` report the cause, such as a full disk or an unreachable
            Redis.
          runbook: docs/tasks/recover-from-a-store-outage.md

      - alert: PosternStoreSlow
        expr: |-
          histogram_quantile(0.99, sum by (instance, le) (rate(postern_store_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "p99 store latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: >-
            Check for disk contention (`iostat -x 5`) or slow Redis commands (`redis-cli slowlog get`).
          runbook: docs/tasks/recover-from-a-store-outage.md#if-the-store-is-slow

      # There is no baseline during the first day, so any such traffic counts as above average.
      - alert: PosternManyRefusals
        expr: |-
          sum by (job) (increase(postern_http_requests_total{status="429"}[10m])) > 100
          and sum by (job) (rate(postern_http_requests_total{status="429"}[10m]))
            > 5 * sum by (job) (rate(postern_http_requests_total{status="429"}[1d]))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Postern rate limited {{ $value | printf "%.0f" }} requests in ten minutes
          description: >-
            This is over five times the average. A single source network suggests an attack or a faulty client. If the
            source is your proxy, add it to trusted_proxies.
          runbook: docs/tasks/investigate-failed-attempts.md

      - alert: PosternManyWrongAnswers
        expr: |-
          sum by (job, factor) (increase(postern_attempts_total{result="wrong"}[10m])) > 50
          and sum by (job, factor) (rate(postern_attempts_total{result="wrong"}[10m]))
            > 5 * sum by (job, factor) (rate(postern_attempts_total{result="wrong"}[1d]))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Postern saw {{ $value | printf "%.0f" }} failed {{ $labels.factor }} attempts in ten minutes
          description: >-
            This is over five times the average. Failures across many networks or accounts suggest a brute-force attack.
            If TOTP fails for everyone, check for clock skew: run `postern doctor --ntp
            pool.ntp.org`.
          runbook: docs/tasks/investigate-failed-attempts.md

      - alert: PosternStoreEmptied
        expr: postern_store_emptied_timestamp_seconds > 0
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.instance }} was wiped"
          description: >-
            Postern is running with an empty store, where users can create accounts. Stop all instances, and restore
            the last backup.
          runbook: docs/tasks/recover-from-a-store-outage.md#if-redis-comes-back-empty

      # Adjust this if backup.every is more than 24 hours.
      - alert: PosternBackupOld
        expr: |-
          time() - postern_backup_last_success_timestamp_seconds > 36 * 3600
          or time() - postern_backup_last_upload_timestamp_seconds > 36 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The last backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          description: >-
            The backup or its upload to backup.bucket failed. Search the log for "backup". Common causes are a full
            disk and expired credentials.
          runbook: docs/tasks/back-up.md#check

      # Postern renews a 90-day certificate 30 days before expiry. Adjust this for lifetimes under 30 days.
      - alert: PosternCertificateExpires
        expr: postern_certificate_expiry_timestamp_seconds - time() < 10 * 86400
        labels: { severity: critical }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: >-
            Renewal failed. Search the log for "certificate". The CA must reach port 443, or port 80 with
            tls.redirect_address. Certificate files must be readable by the service.
          runbook: docs/tasks/renew-an-expired-certificate.md

      # All instances report the same state of the directory, so these three fire once for each job.
      - alert: PosternDirectoryHeld
        expr: max by (job) (postern_directory_held) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: A directory run waits for an administrator
          description: >-
            Leavers may still have access. Run `postern directory sync --dry-run`, and either confirm the changes or
            correct the ldap settings.
          runbook: docs/tasks/review-directory-changes.md

      - alert: PosternDirectoryFailing
        expr: max by (job) (postern_directory_consecutive_failures) >= 3
        labels: { severity: critical }
        annotations:
          summary: The last {{ $value }} directory runs have failed
          description: >-
            Leavers keep their access. Run `postern directory test`, which names the setting that helps.
          runbook: docs/reference/directory-errors.md

      # Waits long enough for the run that follows a restart.
      - alert: PosternDirectoryOverdue
        expr: |-
          time() - max by (job) (postern_directory_last_success_timestamp_seconds)
            > 3 * max by (job) (postern_directory_interval_seconds)
          unless max by (job) (postern_directory_consecutive_failures) >= 3
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The last successful directory run began {{ $value | humanizeDuration }} ago
          description: >-
            Runs do not start, or do not end. `postern directory status` shows the run that is in progress. Search the
            log for "directory run".
          runbook: docs/reference/directory-errors.md

      - alert: PosternLogLinesLost
        expr: increase(postern_log_lines_dropped_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} lost {{ $value | printf "%.0f" }} log lines in ten minutes'
          description: >-
            The log consumer is too slow. Check the disk and the load of journald or the container runtime, or
            reduce verbosity with the `log` setting.
          runbook: docs/reference/logs.md#dropped-lines

      - alert: PosternDescriptorsUsedUp
        expr: process_open_fds{job="postern"} / process_max_fds{job="postern"} > 0.8
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: >-
            At the limit, Postern cannot accept connections. Raise the service's LimitNOFILE, or lower
            limits.connections.
          runbook: docs/reference/connection-limits.md#open-connections
