# promtool test rules deploy/monitoring/alerts-test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'distric_node_ready{instance="a"}', values: '1 0 0 0 0'}
      - {series: 'distric_node_ready{instance="b"}', values: '1 1 1 1 1'}
    alert_rule_test:
      - eval_time: 3m
        alertname: DistricNodeNotReady
        exp_alerts:
          - exp_labels: {instance: a, severity: critical}
            exp_annotations: {summary: "a takes no messages"}
  - interval: 1m
    input_series:
      - {series: 'distric_log_leader{group="tasks-0",instance="a"}', values: '1 0 0 0 0'}
      - {series: 'distric_log_leader{group="tasks-0",instance="b"}', values: '1 0 0 0 0'}
      - {series: 'distric_log_leader{group="catalog",instance="a"}', values: '0 0 0 0 0'}
      - {series: 'distric_log_leader{group="catalog",instance="b"}', values: '1 1 1 1 1'}
    alert_rule_test:
      - eval_time: 3m
        alertname: DistricLogWithoutLeader
        exp_alerts:
          - exp_labels: {group: tasks-0, severity: critical}
            exp_annotations: {summary: "replicated log tasks-0 has no leader, so that it accepts nothing"}
  - interval: 1m
    input_series:
      - {series: 'distric_links_broken{instance="a"}', values: '0 2 2 2'}
      - {series: 'distric_links_broken{instance="b"}', values: '0 0 0 1'}
    alert_rule_test:
      - eval_time: 3m
        alertname: DistricLinkBroken
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: "a cannot reach another coordinator that runs"}
  - interval: 1m
    input_series:
      - {series: 'distric_log_term{group="catalog",instance="a"}', values: '1 2 3 4 5 6 7 8 9 10 11'}
      - {series: 'distric_log_term{group="tasks-0",instance="a"}', values: '1 1 1 1 2 2 2 2 2 2 2'}
    alert_rule_test:
      - eval_time: 10m
        alertname: DistricManyElections
        exp_alerts:
          - exp_labels: {group: catalog, instance: a, severity: warning}
            exp_annotations: {summary: "replicated log catalog elects a leader again and again"}
  - interval: 1m
    input_series:
      - {series: 'distric_messages_shed_total{instance="a",limit="ingest.inflightMax"}', values: '0+600x20'}
      - {series: 'distric_messages_shed_total{instance="b",limit="ingest.inflightMax"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: DistricMessagesRefused
        exp_alerts:
          - exp_labels: {instance: a, limit: ingest.inflightMax, severity: warning}
            exp_annotations: {summary: "a refuses messages because of the limit ingest.inflightMax"}
  - interval: 1m
    input_series:
      - {series: 'distric_ingest_overload_seconds{instance="a",client="importer"}', values: '0 60 120 stale'}
      - {series: 'distric_ingest_overload_seconds{instance="a",client="shop"}', values: '_ _ 5 stale'}
    alert_rule_test:
      - eval_time: 2m
        alertname: DistricOverloaded
        exp_alerts:
          - exp_labels: {instance: a, client: importer, severity: warning}
            exp_annotations: {summary: "client importer has overloaded a for 2m 0s"}
      - eval_time: 3m
        alertname: DistricOverloaded
        exp_alerts: []
  - interval: 1m
    input_series:
      - {series: 'distric_tasks_waiting_seconds{instance="a",type="mail",limited="false"}', values: '0+60x15'}
      - {series: 'distric_tasks_waiting_seconds{instance="b",type="mail",limited="false"}', values: '0+60x15'}
      - {series: 'distric_tasks_waiting_seconds{instance="a",type="pay",limited="true"}', values: '0+60x15'}
      - {series: 'distric_tasks_waiting_seconds{instance="a",type="ship",limited="false"}', values: '30x15'}
    alert_rule_test:
      - eval_time: 15m
        alertname: DistricTasksWaitLong
        exp_alerts:
          - exp_labels: {type: mail, severity: warning}
            exp_annotations: {summary: "a task of type mail has waited for a worker for 15m 0s"}
  - interval: 1m
    input_series:
      - {series: 'distric_tasks_ready{instance="a",partition="0"}', values: '5x20'}
      - {series: 'distric_tasks_ready{instance="b",partition="0"}', values: '5x20'}
      - {series: 'distric_workers_running{instance="a"}', values: '8x20'}
      - {series: 'distric_workers_slots{instance="a"}', values: '8x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: DistricTasksWaitForWorkers
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "5 tasks wait, because all workers are busy"}
  - interval: 1m
    input_series:
      - {series: 'distric_tasks_ready{instance="a",partition="0"}', values: '5x20'}
      - {series: 'distric_tasks_ready{instance="b",partition="0"}', values: '5x20'}
      - {series: 'distric_workers_running{instance="a"}', values: '0x20'}
      - {series: 'distric_workers_slots{instance="a"}', values: '8x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: DistricTaskTypeWithoutWorker
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "5 tasks wait although workers have free slots"}
  - interval: 1m
    input_series:
      - {series: 'distric_tasks_labels_missing{instance="a",type="os.patch",locality="require(host: \"web9\")"}', values: '2x20'}
      - {series: 'distric_tasks_labels_missing{instance="b",type="os.patch",locality="require(host: \"web9\")"}', values: '2x20'}
      - {series: 'distric_tasks_labels_missing{instance="b",type="os.patch",locality="require(host: \"web1\")"}', values: '1x20'}
      - {series: 'distric_workers_stuck{instance="a"}', values: '0x20'}
      - {series: 'distric_workers_stuck{instance="b"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: DistricLabelsWithoutWorker
        exp_alerts:
          - exp_labels: {type: os.patch, locality: 'require(host: "web9")', severity: warning}
            exp_annotations: {summary: '2 tasks of type os.patch wait for a worker with the labels of require(host: "web9")'}
  - interval: 1m
    input_series:
      - {series: 'distric_tasks_stuck{instance="w1"}', values: '1x20'}
      - {series: 'distric_workers_stuck{instance="a"}', values: '2x20'}
      - {series: 'distric_workers_stuck{instance="b"}', values: '2x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: DistricTasksStuck
        exp_alerts:
          - exp_labels: {instance: w1, severity: warning}
            exp_annotations: {summary: "1 tasks of w1 run after their time limit and occupy its slots"}
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "2 tasks of a worker run after their time limit and occupy its slots"}
  - interval: 1m
    input_series:
      - {series: 'distric_certificate_expires{instance="a"}', values: '864000x70'}
      - {series: 'distric_certificate_expires{instance="b"}', values: '8640000x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: DistricCertificateExpires
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: "the TLS certificate of a expires within 10d 0h 0m 0s"}
  - interval: 1m
    input_series:
      - {series: 'distric_workers_certificate_expires{instance="a"}', values: '864000x70'}
      - {series: 'distric_workers_certificate_expires{instance="b"}', values: '8640000x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: DistricWorkerCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "the TLS certificate of a worker expires within 10d 0h 0m 0s"}
  - interval: 1m
    input_series:
      - {series: 'distric_backup_age{instance="a"}', values: '0+60x50'}
      - {series: 'distric_backup_interval{instance="a"}', values: '900x50'}
      - {series: 'distric_backup_failing{instance="a"}', values: '0x15 1x35'}
      - {series: 'distric_backup_age{instance="daily"}', values: '80000+60x50'}
      - {series: 'distric_backup_interval{instance="daily"}', values: '86400x50'}
      - {series: 'distric_backup_failing{instance="daily"}', values: '0x44 1x5'}
    alert_rule_test:
      - eval_time: 35m
        alertname: DistricBackupTooOld
        exp_alerts: []
      - eval_time: 45m
        alertname: DistricBackupTooOld
        exp_alerts:
          - exp_labels: {instance: a, severity: critical}
            exp_annotations: {summary: "a knows no good backup from the last 45m 0s"}
      - eval_time: 50m
        alertname: DistricBackupFails
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: "scheduled backups fail; distric doctor on a gives the reason"}
  - interval: 1m
    input_series:
      - {series: 'distric_webhooks_failing{instance="a"}', values: '2x20'}
      - {series: 'distric_webhooks_failing{instance="b"}', values: '2x20'}
    alert_rule_test:
      - eval_time: 20m
        alertname: DistricWebhookFails
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "2 webhooks cannot deliver their events"}
  - interval: 1m
    input_series:
      - {series: 'distric_webhook_gap_entries{instance="a", webhook="3fa81c02"}', values: '40x5'}
      - {series: 'distric_webhook_gap_entries{instance="b", webhook="3fa81c02"}', values: '40x5'}
    alert_rule_test:
      - eval_time: 2m
        alertname: DistricWebhookSuspended
        exp_alerts:
          - exp_labels: {severity: critical, webhook: 3fa81c02}
            exp_annotations: {summary: "webhook 3fa81c02 is suspended: the journal lacks its events of 40 log entries"}
  - interval: 1m
    input_series:
      - {series: 'distric_history_full{instance="a"}', values: '1x5'}
      - {series: 'distric_history_full{instance="b"}', values: '0x5'}
      - {series: 'distric_audit_used{instance="a"}', values: '0.9x5'}
    alert_rule_test:
      - eval_time: 3m
        alertname: DistricHistoryFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a starts no workflows, because the history database lacks its full journal"}
      - eval_time: 3m
        alertname: DistricAuditLogFills
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "the audit log is nearly full, and then drops records early"}
  - interval: 1m
    input_series:
      - {series: 'distric_catalog_folder_rejected{instance="a"}', values: '1x10'}
      - {series: 'distric_catalog_folder_skipped{instance="a"}', values: '0x10'}
      - {series: 'distric_catalog_folder_rejected{instance="b"}', values: '0x8 1 1'}
      - {series: 'distric_catalog_folder_skipped{instance="c"}', values: '2x10'}
    alert_rule_test:
      - eval_time: 10m
        alertname: DistricCatalogRejected
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a does not apply the files of its watched folder"}
          - exp_labels: {severity: warning, instance: c}
            exp_annotations: {summary: "c does not apply the files of its watched folder"}
  - interval: 1m
    input_series:
      - {series: 'distric_source_failing{instance="a",source="mqtt"}', values: '0x20'}
      - {series: 'distric_source_failing{instance="b",source="mqtt"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 20m
        alertname: DistricSourceFails
        exp_alerts:
          - exp_labels: {severity: warning, source: mqtt}
            exp_annotations: {summary: "messages from mqtt cannot be read"}
  - interval: 1m
    input_series:
      - {series: 'distric_source_lag{instance="a",source="kafka"}', values: '0 50x20'}
      - {series: 'distric_source_lag{instance="b",source="kafka"}', values: '0x21'}
      - {series: 'distric_source_lag{instance="a",source="mqtt"}', values: '90-1x21'}
      - {series: 'distric_source_dropped_total{instance="a",source="mqtt"}', values: '0x15 7x5'}
    alert_rule_test:
      - eval_time: 20m
        alertname: DistricSourceBehind
        exp_alerts:
          - exp_labels: {severity: warning, source: kafka}
            exp_annotations: {summary: "50 messages from kafka wait to be read"}
      - eval_time: 20m
        alertname: DistricSourceDropsMessages
        exp_alerts:
          - exp_labels: {severity: warning, source: mqtt}
            exp_annotations: {summary: "messages from mqtt with QoS 0 were dropped"}
  - interval: 1m
    input_series:
      - {series: 'distric_dead_letters_ratio{limit="coordinate.deadLetterBytesMax",workflow="order"}', values: '0.5 0.8'}
    alert_rule_test:
      - eval_time: 0m
        alertname: DistricDeadLettersNearLimit
      - eval_time: 1m
        alertname: DistricDeadLettersNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, workflow: order, limit: coordinate.deadLetterBytesMax}
            exp_annotations: {summary: "the dead letters of workflow order take at least 80 % of what coordinate.deadLetterBytesMax allows them"}
  - interval: 1m
    input_series:
      - {series: 'distric_dead_requests{instance="a",partition="0",kind="signal"}', values: '2x20'}
      - {series: 'distric_dead_requests{instance="b",partition="0",kind="signal"}', values: '2x20'}
      - {series: 'distric_signals_unlisted{workflow="order",rule="paid"}', values: '7x20'}
      - {series: 'distric_dead_input_ratio{partition="0"}', values: '0.5 0.8x20'}
    alert_rule_test:
      - eval_time: 0m
        alertname: DistricDeadInputNearLimit
      - eval_time: 1m
        alertname: DistricDeadInputNearLimit
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "the invalid input of a source takes at least 80 % of what coordinate.deadInputBytesMax allows it"}
      - eval_time: 1m
        alertname: DistricSignalsUnlisted
        exp_alerts:
          - exp_labels: {severity: critical, workflow: order, rule: paid}
            exp_annotations: {summary: "unused signals or starts for workflow order were only counted, and cannot be delivered"}
      - eval_time: 5m
        alertname: DistricRequestsUnused
      - eval_time: 16m
        alertname: DistricRequestsUnused
        exp_alerts:
          - exp_labels: {severity: warning, kind: signal}
            exp_annotations: {summary: "2 dead letters of the kind signal wait for an operator"}
  - interval: 1m
    input_series:
      - {series: 'distric_instances_room_full{partition="0"}', values: '1x12'}
    alert_rule_test:
      - eval_time: 5m
        alertname: DistricLoopsWaitForRoom
      - eval_time: 11m
        alertname: DistricLoopsWaitForRoom
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "loops and child workflows have waited for room for 10 minutes"}
  - interval: 1m
    input_series:
      - {series: 'distric_endpoint_refusing{endpoint="alerts",reason="too_large"}', values: '_ 1 0'}
      - {series: 'distric_endpoint_refusing{endpoint="alerts",reason="unverified"}', values: '1 1 1'}
    alert_rule_test:
      - eval_time: 1m
        alertname: DistricEndpointRefuses
        exp_alerts:
          - exp_labels: {severity: warning, endpoint: alerts, reason: too_large}
            exp_annotations: {summary: "endpoint alerts refuses verified requests: too_large"}
      - eval_time: 2m
        alertname: DistricEndpointRefuses
  - interval: 1m
    input_series:
      - {series: 'distric_damage{instance="a",kind="events",finding="problem"}', values: '0 1 1 1 1'}
      - {series: 'distric_damage{instance="b",kind="events",finding="problem"}', values: '0 0 0 1 0'}
      - {series: 'distric_damage{instance="b",kind="events",finding="hint"}', values: '1 1 1 1 1'}
      - {series: 'distric_replicas_differ{instance="a"}', values: '0 0 1 1 1'}
      - {series: 'distric_replicas_differ{instance="b"}', values: '0 0 0 0 0'}
    alert_rule_test:
      - eval_time: 3m
        alertname: DistricDataDamaged
        exp_alerts:
          - exp_labels: {instance: a, kind: events, severity: critical}
            exp_annotations: {summary: "a has damaged or missing data: events"}
      - eval_time: 3m
        alertname: DistricReplicasDiffer
        exp_alerts:
          - exp_labels: {instance: a, severity: critical}
            exp_annotations: {summary: "the state of a differs from that of another coordinator"}
  - interval: 10m
    input_series:
      # A deployment after three hours: all orders are compensated, the first ones between two scrapes.
      - {series: 'distric_workflow_ends_total{workflow="order",status="completed",reason="",accident="false"}', values: '0+10x18 180x6'}
      - {series: 'distric_workflow_ends_total{workflow="order",status="compensated",reason="step:ship",accident="true"}', values: '_x19 20x5'}
      # A fifth of the invoices is never paid, as usual.
      - {series: 'distric_workflow_ends_total{workflow="invoice",status="completed",reason="",accident="false"}', values: '0+8x24'}
      - {series: 'distric_workflow_ends_total{workflow="invoice",status="compensated",reason="timeout:paid",accident="true"}', values: '0+2x24'}
      # Intended ends, and too few accidents.
      - {series: 'distric_workflow_ends_total{workflow="loan",status="completed",reason="finish:declined",accident="false"}', values: '_x19 50x5'}
      - {series: 'distric_workflow_ends_total{workflow="report",status="failed",reason="deadline",accident="true"}', values: '_x19 2x5'}
    alert_rule_test:
      - {eval_time: 3h, alertname: DistricAccidents, exp_alerts: []}
      - eval_time: 3h10m
        alertname: DistricAccidents
        exp_alerts:
          - exp_labels: {workflow: order, reason: "step:ship", accident: "true", severity: warning}
            exp_annotations: {summary: "20 instances of workflow order ended by the accident step:ship within an hour"}
  - interval: 1m
    input_series:
      - {series: 'distric_disk_bytes{instance="a"}', values: '1000x10'}
      - {series: 'distric_disk_free_bytes{instance="a"}', values: '120x10'}
      - {series: 'distric_disk_bytes{instance="b"}', values: '1000x10'}
      - {series: 'distric_disk_free_bytes{instance="b"}', values: '200x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: DistricDiskFills
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: "only 12 % of the disk of a is free"}
