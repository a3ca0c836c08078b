# Prometheus rules for Postern, for a scrape job called "postern" (docs/operations.md#monitor).
# Load them with `rule_files` in prometheus.yml. alerts_test.yaml tests each of them.

groups:
  - name: postern
    rules:
      - alert: PosternDown
        expr: up{job="postern"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
          description: >-
            Look at the last lines of `journalctl -u postern`: a portal that cannot start says why. If it runs, check
            metrics.address.
          runbook: docs/operations.md#examine-an-installation

      - alert: PosternMailDown
        expr: postern_mail_up == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot deliver emails"
          description: >-
            Nobody can sign in with an email code. Run `postern send-test-email` with your address, which prints the
            reply of the mail server.
          runbook: docs/incidents.md#no-emails

      # A fail-over of Redis is over by then.
      - alert: PosternStoreFaults
        expr: sum by (instance) (increase(postern_store_errors_total[5m])) > 0
        for: 6m
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.instance }} fails"
          description: >-
            Requests get 503. `/readyz` and `postern doctor` tell the reason, such as a full disk or a Redis that does
            not answer.
          runbook: docs/incidents.md#store-unavailable

      - alert: PosternStoreSlow
        expr: |-
          histogram_quantile(0.99, sum by (instance, le) (rate(postern_store_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The store of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for an operation"
          description: >-
            One in a hundred operations takes this long. Look for another program that uses the disk (`iostat -x 5`),
            or for slow commands of Redis (`redis-cli slowlog get`).
          runbook: docs/incidents.md#store-unavailable

      # During the first day, all of these requests are more than normal.
      - alert: PosternManyRefusals
        expr: |-
          sum by (job) (increase(postern_http_requests_total{status="429"}[10m])) > 100
          and sum by (job) (rate(postern_http_requests_total{status="429"}[10m]))
            > 5 * sum by (job) (rate(postern_http_requests_total{status="429"}[1d]))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Postern refused {{ $value | printf "%.0f" }} requests in ten minutes, because they exceeded a limit
          description: >-
            That is over five times as many as on average. If all come from one network, it is an attack or a faulty
            client. If they come from the address of your proxy, it is missing in trusted_proxies.
          runbook: docs/incidents.md#many-wrong-answers

      - alert: PosternManyWrongAnswers
        expr: |-
          sum by (job, factor) (increase(postern_attempts_total{result="wrong"}[10m])) > 50
          and sum by (job, factor) (rate(postern_attempts_total{result="wrong"}[10m]))
            > 5 * sum by (job, factor) (rate(postern_attempts_total{result="wrong"}[1d]))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Postern got {{ $value | printf "%.0f" }} wrong answers for {{ $labels.factor }} in ten minutes
          description: >-
            That is over five times as many as on average. Many networks or accounts mean that somebody guesses. Wrong
            codes of apps from everywhere mean that the clock of the server is wrong: run `postern doctor --ntp
            pool.ntp.org`.
          runbook: docs/incidents.md#many-wrong-answers

      - alert: PosternStoreEmptied
        expr: postern_store_emptied_timestamp_seconds > 0
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.instance }} was emptied"
          description: >-
            The portal goes on with an empty store, in which people can make new accounts. Stop all instances, and restore
            the last backup.
          runbook: docs/incidents.md#store-unavailable

      # Adapt this if backup.every is more than 24 hours.
      - alert: PosternBackupOld
        expr: |-
          time() - postern_backup_last_success_timestamp_seconds > 36 * 3600
          or time() - postern_backup_last_upload_timestamp_seconds > 36 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The last backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          description: >-
            It was not made, or not copied to backup.bucket. Look for "backup" in the log: the usual reasons are a
            full disk and credentials that expired.
          runbook: docs/operations.md#back-up

      # The portal renews a certificate of 90 days 30 days before it expires. Adapt this if yours lasts less than 30.
      - alert: PosternCertificateExpires
        expr: postern_certificate_expiry_timestamp_seconds - time() < 10 * 86400
        labels: { severity: critical }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: >-
            It was not renewed. Look for "certificate" in the log. Let's Encrypt must reach port 80; files of your own
            must be readable for the service.
          runbook: docs/incidents.md#expired-certificate

      - alert: PosternLogLinesLost
        expr: increase(postern_log_lines_dropped_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} lost {{ $value | printf "%.0f" }} log lines in ten minutes'
          description: >-
            The reader of the log is too slow. Check the disk and the load of journald or the container runtime, or
            log less with the setting `log`.
          runbook: docs/configuration.md#connections-proxies-and-signals

      - alert: PosternDescriptorsUsedUp
        expr: process_open_fds{job="postern"} / process_max_fds{job="postern"} > 0.8
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: >-
            Without free ones it accepts no connections. Raise LimitNOFILE of the service, or lower
            limits.connections.
          runbook: docs/configuration.md#connections-proxies-and-signals
