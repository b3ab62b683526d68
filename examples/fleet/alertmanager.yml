route:
  receiver: distric
  group_by: [alertname]
  # Short, so that you need not wait when you try the example.
  group_wait: 1s
  group_interval: 1s
  repeat_interval: 10m
receivers:
  - name: distric
    webhook_configs:
      - url: http://127.0.0.1:8080/hooks/alertmanager
        send_resolved: true
        http_config:
          authorization: { credentials_file: run/secrets/alertmanager }
