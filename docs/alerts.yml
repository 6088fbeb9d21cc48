# Rules for Prometheus. docs/monitoring.md says what to do about each.
groups:
  - name: quorate
    rules:
      - alert: QuorateLate
        expr: max by (quorate_definition) (quorate_wait_worker_seconds) > 300
        for: 2m
        labels: {severity: page}
        annotations:
          summary: An event of {{ $labels.quorate_definition }} has waited for a worker for {{ $value | humanizeDuration }}.
      - alert: QuorateHeldBack
        expr: max by (quorate_definition) (quorate_wait_held_seconds) > 3600
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: An event of {{ $labels.quorate_definition }} has waited at a limit, or behind its id, for {{ $value | humanizeDuration }}.
      - alert: QuorateSilent
        expr: absent(quorate_late_seconds) or max(quorate_up) == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: Nobody reports how the fleet stands, or its database does not answer.
      - alert: QuorateOutboxLate
        expr: max by (quorate_queue) (quorate_store_queue_late_seconds{quorate_table="outbox"}) > 300
        for: 2m
        labels: {severity: page}
        annotations:
          summary: A message to "{{ $labels.quorate_queue }}" has waited for {{ $value | humanizeDuration }}. quorate status says why.
      - alert: QuorateTimersLate
        expr: max by (quorate_definition, quorate_queue) (quorate_store_queue_late_seconds{quorate_table="timers"}) > 300
        for: 2m
        labels: {severity: page}
        annotations:
          summary: A timer "{{ $labels.quorate_queue }}" of {{ $labels.quorate_definition }} is overdue by {{ $value | humanizeDuration }}. quorate status says why.
      - alert: QuorateExpiredKept
        expr: max(quorate_store_queue_late_seconds{quorate_table="expired"}) > 3600
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: A record that expired {{ $value | humanizeDuration }} ago has not been deleted.
      - alert: QuorateParked
        expr: max by (quorate_definition) (quorate_events{quorate_state="parked"}) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} events of {{ $labels.quorate_definition }} were given up, and wait for you."
      - alert: QuorateFailing
        expr: max by (quorate_definition) (quorate_events{quorate_state="retrying"}) > 100
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: More than 100 events or steps of {{ $labels.quorate_definition }} fail and are tried again.
      - alert: QuorateStepFailing
        expr: max by (quorate_definition, quorate_step) (quorate_step_failing_seconds{quorate_state="retrying"}) > 600
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: Runs of {{ $labels.quorate_definition }} have been failing at step {{ $labels.quorate_step }} for {{ $value | humanizeDuration }}.
      - alert: QuorateHung
        expr: max by (quorate_definition, quorate_step) (quorate_step_runs{quorate_state="hung"}) > 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: Step {{ $labels.quorate_step }} of {{ $labels.quorate_definition }} ignores its timeout in {{ $value }} runs.
      - alert: QuorateStranded
        expr: max by (quorate_definition) (quorate_stranded_runs) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} runs of {{ $labels.quorate_definition }} wait for other code. quorate status says which version to deploy."
      - alert: QuorateFailures
        expr: |
          max by (quorate_definition) (quorate_executions_ended{quorate_state="failed"})
            > 3 + 0.2 * sum by (quorate_definition) (max by (quorate_definition, quorate_state) (quorate_executions_ended))
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: More than a fifth of the executions of {{ $labels.quorate_definition }} end as failed.
      - alert: QuoratePaused
        expr: max by (quorate_definition) (quorate_paused) == 1
        for: 4h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.quorate_definition }} has been paused for hours: has somebody forgotten it?"
      - alert: QuorateSuspended
        expr: max by (quorate_definition) (quorate_executions{quorate_state="suspended"}) > 0
        for: 4h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} executions of {{ $labels.quorate_definition }} have been suspended for hours: does somebody still want that?"
      - alert: QuorateCleanup
        expr: max by (quorate_definition) (quorate_retention_late_seconds) > 3600 or max(quorate_database_unswept) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: Old rows are not removed in time, so the database grows. quorate status says which.
      - alert: QuoratePinned
        expr: max(quorate_database_pinned) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: An old snapshot or a long reader keeps the database from reusing space. quorate status names it.
