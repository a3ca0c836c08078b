# Tests of alerts.yaml: promtool test rules alerts_test.yaml
# In each, one instance or job has the problem, and another one, which must stay silent, comes close to it.

rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: an instance is down
    interval: 1m
    input_series:
      - { series: 'up{job="postern", instance="ill"}', values: "1 0x10" }
      - { series: 'up{job="postern", instance="restarted"}', values: "1 0 1x9" }
      - { series: 'up{job="other", instance="other"}', values: "0x11" }
    promql_expr_test:
      - expr: &firing count by (alertname, instance, job, factor, check) (ALERTS{alertstate="firing"})
        eval_time: 2m
      - expr: *firing
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="PosternDown", instance="ill", job="postern"}', value: 1 }]

  - name: a check fails
    interval: 1m
    input_series:
      - { series: 'postern_check_status{instance="ill", check="mail"}', values: "2x10" }
      - { series: 'postern_check_status{instance="recovered", check="store"}', values: "2x3 0x7" }
      - { series: 'postern_check_status{instance="advised", check="backup"}', values: "1x10" }
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
      - expr: *firing
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="PosternCheckFailed", instance="ill", check="mail"}', value: 1 }]

  - name: a backlog of emails keeps returning
    interval: 1m
    input_series:
      - { series: 'postern_check_status{instance="ill", check="mail"}', values: "0 2 2 0 2 2 0 2 2 0 0" }
      - { series: 'postern_check_status{instance="restarted", check="mail"}', values: "0 2 0 2 0x6" }
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="PosternMailFlapping", instance="ill", check="mail"}', value: 1 }]

  - name: data was lost
    interval: 1m
    input_series:
      - { series: 'postern_check_status{instance="ill", check="data_loss"}', values: "0 2x10" }
      - { series: 'postern_check_status{instance="well", check="data_loss"}', values: "0x11" }
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: &lost [{ labels: '{alertname="PosternDataLost", instance="ill", check="data_loss"}', value: 1 }]
      - expr: *firing
        eval_time: 10m
        exp_samples: *lost

  - name: the first directory run is not confirmed
    interval: 1m
    input_series:
      - { series: 'postern_check_status{job="ill", instance="a", check="directory runs"}', values: "1x20" }
      - { series: 'postern_check_status{job="ill", instance="b", check="directory runs"}', values: "1x20" }
      - { series: 'postern_check_status{job="confirmed", check="directory runs"}', values: "1x13 0x7" }
      - { series: 'postern_check_status{job="cron", check="backup"}', values: "1x20" }
    promql_expr_test:
      - expr: *firing
        eval_time: 14m
      - expr: *firing
        eval_time: 20m
        exp_samples: [{ labels: '{alertname="PosternNeedsAttention", job="ill", check="directory runs"}', value: 1 }]

  - name: the store fails
    interval: 1m
    input_series:
      - { series: 'postern_store_errors_total{instance="ill", operation="ping"}', values: "0 0+30x20" }
      - { series: 'postern_store_errors_total{instance="ill", operation="commit"}', values: "0x21" }
      # A fail-over.
      - { series: 'postern_store_errors_total{instance="well", operation="commit"}', values: "0 0 400x19" }
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
      - expr: *firing
        eval_time: 8m
        exp_samples: [{ labels: '{alertname="PosternStoreFaults", instance="ill"}', value: 1 }]
      - expr: *firing
        eval_time: 20m
        exp_samples: [{ labels: '{alertname="PosternStoreFaults", instance="ill"}', value: 1 }]

  - name: the store is slow
    interval: 1m
    input_series:
      - { series: 'postern_store_duration_seconds_bucket{instance="ill", le="0.1"}', values: "0+980x20" }
      - { series: 'postern_store_duration_seconds_bucket{instance="ill", le="0.5"}', values: "0+1000x20" }
      - { series: 'postern_store_duration_seconds_bucket{instance="ill", le="+Inf"}', values: "0+1000x20" }
      - { series: 'postern_store_duration_seconds_bucket{instance="well", le="0.1"}', values: "0+995x20" }
      - { series: 'postern_store_duration_seconds_bucket{instance="well", le="0.5"}', values: "0+1000x20" }
      - { series: 'postern_store_duration_seconds_bucket{instance="well", le="+Inf"}', values: "0+1000x20" }
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
      - expr: *firing
        eval_time: 20m
        exp_samples: [{ labels: '{alertname="PosternStoreSlow", instance="ill"}', value: 1 }]

  - name: more requests are refused than normal, and one factor gets more wrong answers
    interval: 5m
    input_series:
      # A day with 5 in five minutes, then 100.
      - { series: 'postern_http_requests_total{job="ill", status="429"}', values: "0+5x288 1540+100x12" }
      - { series: 'postern_http_requests_total{job="busy", status="429"}', values: "0+100x300" }
      - { series: 'postern_http_requests_total{job="small", status="429"}', values: "0x288 45+45x12" }
      - { series: 'postern_http_requests_total{job="liked", status="200"}', values: "0+5x288 1540+100x12" }
      - { series: 'postern_attempts_total{job="ill", factor="totp", result="wrong"}', values: "0+2x288 626+50x12" }
      - { series: 'postern_attempts_total{job="ill", factor="email", result="wrong"}', values: "0+50x300" }
      - { series: 'postern_attempts_total{job="ill", factor="hotp", result="wrong"}', values: "0x288 20+20x12" }
      - { series: 'postern_attempts_total{job="ill", factor="u2f", result="passed"}', values: "0+2x288 626+50x12" }
    promql_expr_test:
      - expr: *firing
        eval_time: 24h
      - expr: *firing
        eval_time: 24h40m
        exp_samples:
          - { labels: '{alertname="PosternManyRefusals", job="ill"}', value: 1 }
          - { labels: '{alertname="PosternManyWrongAnswers", job="ill", factor="totp"}', value: 1 }

  - name: log lines are lost
    interval: 1m
    input_series:
      - { series: 'postern_log_lines_dropped_total{instance="ill"}', values: "0x5 70x25" }
      - { series: 'postern_log_lines_dropped_total{instance="well"}', values: "70x30" }
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
      - expr: *firing
        eval_time: 7m
        exp_samples: [{ labels: '{alertname="PosternLogLinesLost", instance="ill"}', value: 1 }]
      - expr: *firing
        eval_time: 25m

  - name: file descriptors are almost used up
    interval: 1m
    input_series:
      - { series: 'process_open_fds{job="postern", instance="ill"}', values: "810x10" }
      - { series: 'process_max_fds{job="postern", instance="ill"}', values: "1000x10" }
      - { series: 'process_open_fds{job="postern", instance="well"}', values: "800x10" }
      - { series: 'process_max_fds{job="postern", instance="well"}', values: "1000x10" }
      - { series: 'process_open_fds{job="other", instance="other"}', values: "1000x10" }
      - { series: 'process_max_fds{job="other", instance="other"}', values: "1000x10" }
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
      - expr: *firing
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="PosternDescriptorsUsedUp", instance="ill", job="postern"}', value: 1 }]
