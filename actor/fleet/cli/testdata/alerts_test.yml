# Unit tests of docs/alerts.yml, for promtool. The series are what TestAnOutageUnderStepsShows and its neighbours see.
rule_files: [../../../../docs/alerts.yml]
evaluation_interval: 1m
tests:
  - name: 5,000 runs retry a step for an hour, and then fail
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="order"}', values: 0x80}
      - {series: 'quorate_events{quorate_definition="order",quorate_state="retrying"}', values: 1000x60 0x19}
      - {series: 'quorate_step_runs{quorate_definition="order",quorate_step="charge",quorate_state="retrying"}', values: 1000x60 stale}
      - {series: 'quorate_step_failing_seconds{quorate_definition="order",quorate_step="charge",quorate_state="retrying"}', values: 0+60x60 stale}
      - {series: 'quorate_executions_ended{quorate_definition="order",quorate_state="done"}', values: 0x80}
      - {series: 'quorate_executions_ended{quorate_definition="order",quorate_state="failed"}', values: 0x60 200x19}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="QuorateFailing"}', value: 1}
          - {labels: '{alertname="QuorateStepFailing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="QuorateFailures"}', value: 1}
    alert_rule_test:
      - alertname: QuorateStepFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: ticket, quorate_definition: order, quorate_step: charge}
            exp_annotations: {summary: Runs of order have been failing at step charge for 12m 0s.}

  - name: four runs of four fail, and a step hangs
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="order"}', values: 0x10}
      - {series: 'quorate_executions_ended{quorate_definition="order",quorate_state="done"}', values: 0x10}
      - {series: 'quorate_executions_ended{quorate_definition="order",quorate_state="failed"}', values: 4x10}
      - {series: 'quorate_step_runs{quorate_definition="order",quorate_step="charge",quorate_state="hung"}', values: 1x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="QuorateFailures"}', value: 1}
          - {labels: '{alertname="QuorateHung"}', value: 1}

  - name: runs wait for a version, briefly in a rollout and then for good
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="order"}', values: 0x12}
      - {series: 'quorate_stranded_runs{quorate_definition="order"}', values: 3 3 0 0 7x8}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="QuorateStranded"}', value: 1}

  - name: a tenant's backlog, and parked runs
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="report"}', values: 0+60x15}
      - {series: 'quorate_wait_worker_seconds{quorate_definition="report"}', values: 0+60x15}
      - {series: 'quorate_events{quorate_definition="payout",quorate_state="parked"}', values: 1000x15}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="QuorateLate"}', value: 1}
          - {labels: '{alertname="QuorateParked"}', value: 1}

  - name: a customer's jobs wait at its limit, which pages nobody
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="report"}', values: 0+60x75}
      - {series: 'quorate_wait_worker_seconds{quorate_definition="report"}', values: 0x75}
      - {series: 'quorate_wait_held_seconds{quorate_definition="report"}', values: 0+60x75}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[1h])', eval_time: 1h, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 72m
        exp_samples:
          - {labels: '{alertname="QuorateHeldBack"}', value: 1}

  - name: a dead broker, a forgotten RunTimers and a stopped sweep
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="invoice"}', values: 0x75}
      - {series: 'quorate_store_queue_late_seconds{quorate_queue="mail",quorate_table="outbox"}', values: 0+60x75}
      - {series: 'quorate_store_queue_late_seconds{quorate_definition="invoice",quorate_queue="due",quorate_table="timers"}', values: 0+60x75}
      - {series: 'quorate_store_queue_late_seconds{quorate_table="expired"}', values: 0+60x75}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[5m])', eval_time: 5m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 72m
        exp_samples:
          - {labels: '{alertname="QuorateOutboxLate"}', value: 1}
          - {labels: '{alertname="QuorateTimersLate"}', value: 1}
          - {labels: '{alertname="QuorateExpiredKept"}', value: 1}

  - name: long jobs, a tenth of cards declined, and steps that succeed at their second attempt
    interval: 1m
    input_series:
      - {series: 'quorate_late_seconds{quorate_definition="export"}', values: 0x60}
      - {series: 'quorate_events{quorate_definition="order",quorate_state="retrying"}', values: 3x60}
      - {series: 'quorate_step_runs{quorate_definition="order",quorate_step="charge",quorate_state="retrying"}', values: 3x60}
      - {series: 'quorate_step_failing_seconds{quorate_definition="order",quorate_step="charge",quorate_state="retrying"}', values: 2x60}
      - {series: 'quorate_executions{quorate_definition="order",quorate_state="failed"}', values: 1000x60}
      - {series: 'quorate_executions_ended{quorate_definition="order",quorate_state="done"}', values: 180x60}
      - {series: 'quorate_executions_ended{quorate_definition="order",quorate_state="failed"}', values: 20x60}
      - {series: 'quorate_executions_ended{quorate_definition="gift",quorate_state="done"}', values: 0x60}
      - {series: 'quorate_executions_ended{quorate_definition="gift",quorate_state="failed"}', values: 1x60}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[1h])', eval_time: 1h, exp_samples: []}
