# Prometheus rules for Postern, for a scrape job called "postern" (docs/operate/monitor.md).
# Load them with `rule_files` in prometheus.yml. alerts_test.yaml tests each of them.
#
# The rules on postern_check_status report Postern's own health checks (docs/operate/monitor.md). The other rules watch
# traffic and resources.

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
          runbook: docs/operate/monitor.md#check-an-installation

      # Waits 5 minutes, so that a Redis failover or a restart of the mail server does not fire it.
      - alert: PosternCheckFailed
        expr: postern_check_status{check!="data_loss"} == 2
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The check "{{ $labels.check }}" fails on {{ $labels.instance }}'
          description: Run `postern doctor` on that instance. It names the cause, and what to do.
          runbook: docs/operate/monitor.md#monitored-checks

      - alert: PosternDataLost
        expr: postern_check_status{check="data_loss"} == 2
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.instance }} was wiped, or went back to older data"
          description: >-
            Accounts may be missing, and revoked access may work again. Run `postern doctor` on that instance.
          runbook: docs/operate/emergencies.md#data-is-missing

      # A status of 1 means advice. Only these two checks fire an alert for it, because the advice of other checks may
      # be about a deliberate choice, such as making backups from cron.
      - alert: PosternNeedsAttention
        expr: max by (job, check) (postern_check_status{check=~"directory runs|audit log"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The check "{{ $labels.check }}" needs an administrator'
          description: The console's overview and `postern doctor` say what to do.
          runbook: docs/operate/monitor.md#monitored-checks

      # Catches a mail backlog that comes and goes. Codes expire after 5 minutes, so such a backlog may never last long
      # enough to fire PosternCheckFailed.
      - alert: PosternMailFlapping
        expr: changes(postern_check_status{check="mail"}[1h]) >= 6
        labels: { severity: warning }
        annotations:
          summary: "Email delivery on {{ $labels.instance }} keeps failing and recovering"
          description: The mail server may be too slow. Search the log for "mail delivery fails".
          runbook: docs/operate/email.md#emails-do-not-arrive

      # Waits 6 minutes, so that the errors of a single Redis failover do not fire it.
      - alert: PosternStoreFaults
        expr: sum by (instance) (increase(postern_store_errors_total[5m])) > 0
        for: 6m
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.instance }} is failing"
          description: >-
            Requests get 503. `/readyz` and `postern doctor` report the cause, such as a full disk or an unreachable
            Redis.
          runbook: docs/operate/emergencies.md#requests-get-503

      - alert: PosternStoreSlow
        expr: |-
          histogram_quantile(0.99, sum by (instance, le) (rate(postern_store_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "p99 store latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: >-
            Check for disk contention (`iostat -x 5`) or slow Redis commands (`redis-cli slowlog get`).
          runbook: docs/operate/emergencies.md#if-the-store-is-slow

      # Compares the last ten minutes with the last day. During Postern's first day there is no baseline, so any such
      # traffic counts as above average.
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
          runbook: docs/operate/emergencies.md#many-attempts-fail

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
          runbook: docs/operate/emergencies.md#many-attempts-fail

      - alert: PosternLogLinesLost
        expr: increase(postern_log_lines_dropped_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} lost {{ $value | printf "%.0f" }} log lines in ten minutes'
          description: >-
            The log consumer is too slow. Check the disk and the load of journald or the container runtime, or
            reduce verbosity with the `log` setting.
          runbook: docs/operate/monitor.md#dropped-lines

      - alert: PosternDescriptorsUsedUp
        expr: process_open_fds{job="postern"} / process_max_fds{job="postern"} > 0.8
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: >-
            At the limit, Postern cannot accept connections. Raise the service's LimitNOFILE, or lower
            limits.connections.
          runbook: docs/reference/limits.md#open-connections
