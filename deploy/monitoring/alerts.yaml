# Alerts for Prometheus. docs/operate/alerts.md says what to do about each. scripts/check-monitoring runs the tests.
# All coordinators report the same figures of a partition, so the expressions count each partition once.
groups:
  - name: distric
    rules:
      - alert: DistricNodeNotReady
        expr: distric_node_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} takes no messages"
      - alert: DistricLogStopped
        expr: distric_log_running == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "replicated log {{ $labels.group }} does not run on {{ $labels.instance }}"
      - alert: DistricLogWithoutLeader
        expr: max by (namespace, group) (distric_log_leader) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "replicated log {{ $labels.group }} has no leader, so that it accepts nothing"
      - alert: DistricLinkBroken
        expr: distric_links_broken > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach another coordinator that runs"
      - alert: DistricDataDamaged
        expr: sum by (namespace, instance, kind) (distric_damage{finding="problem"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged or missing data: {{ $labels.kind }}"
      - alert: DistricDiskFills
        # A node whose own data takes about 90 % of the disk deletes history.
        expr: 100 * distric_disk_free_bytes / distric_disk_bytes < 15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "only {{ $value | humanize }} % of the disk of {{ $labels.instance }} is free"
      - alert: DistricReplicasDiffer
        expr: distric_replicas_differ > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the state of {{ $labels.instance }} differs from that of another coordinator"
      - alert: DistricManyElections
        expr: changes(distric_log_term[10m]) > 3
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "replicated log {{ $labels.group }} elects a leader again and again"
      - alert: DistricCatalogRejected
        expr: distric_catalog_folder_rejected > 0 or distric_catalog_folder_skipped > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not apply the files of its watched folder"
      - alert: DistricMessagesRefused
        expr: sum by (namespace, instance, limit) (rate(distric_messages_shed_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses messages because of the limit {{ $labels.limit }}"
      - alert: DistricOverloaded
        # The gauge is the duration, so the rule needs no "for".
        expr: max by (namespace, instance, client) (distric_ingest_overload_seconds) > 60
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "client {{ $labels.client }} has overloaded {{ $labels.instance }} for {{ $value | humanizeDuration }}"
      - alert: DistricTasksWaitLong
        expr: max by (namespace, type) (distric_tasks_waiting_seconds{limited="false"}) > 600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "a task of type {{ $labels.type }} has waited for a worker for {{ $value | humanizeDuration }}"
      - alert: DistricTasksWaitForWorkers
        expr: sum by (namespace) (max by (namespace, partition) (distric_tasks_ready)) > 0 and max by (namespace) (distric_workers_running) >= max by (namespace) (distric_workers_slots)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} tasks wait, because all workers are busy"
      - alert: DistricTaskTypeWithoutWorker
        expr: sum by (namespace) (max by (namespace, partition) (distric_tasks_ready)) > 0 and max by (namespace) (distric_workers_running) < max by (namespace) (distric_workers_slots)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} tasks wait although workers have free slots"
      - alert: DistricLabelsWithoutWorker
        # All coordinators must miss the labels. Each of them has one series of distric_workers_stuck.
        expr: max by (namespace, type, locality) (distric_tasks_labels_missing) > 0 and count by (namespace, type, locality) (distric_tasks_labels_missing) == on (namespace) group_left count by (namespace) (distric_workers_stuck)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} tasks of type {{ $labels.type }} wait for a worker with the labels of {{ $labels.locality }}"
      - alert: DistricTasksStuck
        expr: sum by (namespace, instance) (distric_tasks_stuck) > 0 or max by (namespace) (distric_workers_stuck) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} tasks of {{ or $labels.instance "a worker" }} run after their time limit and occupy its slots'
      - alert: DistricFailedInstances
        expr: sum by (namespace) (increase(distric_instances_ended_total{status="failed"}[15m])) > 10
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} workflow instances failed within 15 minutes"
      # A counter appears with its first ends, which increase() would miss.
      - record: distric:workflow_ends:1h
        expr: sum by (namespace, workflow, reason, accident) ((distric_workflow_ends_total unless distric_workflow_ends_total offset 1h) or increase(distric_workflow_ends_total[1h]))
      - record: distric:workflow_accidents:share1h
        expr: distric:workflow_ends:1h{accident="true"} / on (namespace, workflow) group_left sum by (namespace, workflow) (distric:workflow_ends:1h)
      - record: distric:workflow_accidents:share1d
        expr: sum_over_time(distric:workflow_ends:1h{accident="true"}[1d] offset 1h) / on (namespace, workflow) group_left sum by (namespace, workflow) (sum_over_time(distric:workflow_ends:1h[1d] offset 1h)) > 0
      - alert: DistricAccidents
        expr: distric:workflow_ends:1h >= 3 and distric:workflow_accidents:share1h > clamp_max(0.05 + 2 * (distric:workflow_accidents:share1d or 0 * distric:workflow_accidents:share1h), 0.5)
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: '{{ printf "%.0f" $value }} instances of workflow {{ $labels.workflow }} ended by the accident {{ $labels.reason }} within an hour'
      - alert: DistricLoopsWaitForRoom
        expr: max by (namespace) (distric_instances_room_full) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "loops and child workflows have waited for room for 10 minutes"
      - alert: DistricDeadLettersNearLimit
        expr: max by (namespace, workflow, limit) (distric_dead_letters_ratio) >= 0.8
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "the dead letters of workflow {{ $labels.workflow }} take at least 80 % of what {{ $labels.limit }} allows them"
      - alert: DistricRequestsUnused
        expr: sum by (namespace, kind) (max by (namespace, kind, partition) (distric_dead_requests)) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} dead letters of the kind {{ $labels.kind }} wait for an operator"
      - alert: DistricSignalsUnlisted
        expr: max by (namespace, workflow, rule) (distric_signals_unlisted) > 0
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "unused signals or starts for workflow {{ $labels.workflow }} were only counted, and cannot be delivered"
      - alert: DistricDeadInputNearLimit
        expr: max by (namespace) (distric_dead_input_ratio) >= 0.8
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "the invalid input of a source takes at least 80 % of what coordinate.deadInputBytesMax allows it"
      - alert: DistricCertificateExpires
        expr: distric_certificate_expires < 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the TLS certificate of {{ $labels.instance }} expires within {{ $value | humanizeDuration }}"
      - alert: DistricWorkerCertificateExpires
        expr: min by (namespace) (distric_workers_certificate_expires < 14 * 86400)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the TLS certificate of a worker expires within {{ $value | humanizeDuration }}"
      - alert: DistricBackupTooOld
        expr: distric_backup_age > 2 * distric_backup_interval + 600
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no good backup from the last {{ $value | humanizeDuration }}"
      - alert: DistricBackupFails
        expr: distric_backup_failing > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "scheduled backups fail; distric doctor on {{ $labels.instance }} gives the reason"
      - alert: DistricHistoryBehind
        expr: distric_history_lag > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the history database of {{ $labels.instance }} is {{ $value }} s behind"
      - alert: DistricHistoryFull
        expr: distric_history_full > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} starts no workflows, because the history database lacks its full journal"
      - alert: DistricAuditLogFills
        expr: max by (namespace) (distric_audit_used) > 0.8
        labels: {severity: warning}
        annotations:
          summary: "the audit log is nearly full, and then drops records early"
      - alert: DistricWebhookFails
        expr: max by (namespace) (distric_webhooks_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} webhooks cannot deliver their events"
      - alert: DistricWebhookSuspended
        expr: max by (namespace, webhook) (distric_webhook_gap_entries) > 0
        labels: {severity: critical}
        annotations:
          summary: "webhook {{ $labels.webhook }} is suspended: the journal lacks its events of {{ $value }} log entries"
      - alert: DistricEndpointRefuses
        # Anybody can send a request that is not verified.
        expr: max by (namespace, endpoint, reason) (distric_endpoint_refusing{reason!="unverified"}) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "endpoint {{ $labels.endpoint }} refuses verified requests: {{ $labels.reason }}"
      - alert: DistricSourceFails
        expr: max by (namespace, source) (distric_source_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "messages from {{ $labels.source }} cannot be read"
      - alert: DistricSourceBehind
        # Many messages wait, or their number has not fallen for ten minutes.
        expr: sum by (namespace, source) (distric_source_lag) > 10000 or sum by (namespace, source) (distric_source_lag > 0 and resets(distric_source_lag[10m]) == 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} messages from {{ $labels.source }} wait to be read"
      - alert: DistricSourceDropsMessages
        expr: sum by (namespace, source) (increase(distric_source_dropped_total[10m])) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "messages from {{ $labels.source }} with QoS 0 were dropped"
      - alert: DistricLogOutputLost
        expr: increase(distric_log_dropped_total[10m]) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops lines of its log output"
