{{- if .Values.podMonitor.enabled }}
{{- $root := . }}
{{- range $component := list "coordinator" "worker" }}
{{- $part := dict "root" $root "component" $component }}
{{- $values := index $root.Values (printf "%ss" $component) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $root.Release.Name }}-{{ $component }}
  labels:
    {{- include "distric.labels" $part | nindent 4 }}
    {{- with $root.Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "distric.selector" $part | nindent 6 }}
  podMetricsEndpoints:
    - port: {{ eq $component "coordinator" | ternary "admin" "http" }}
      path: /metrics
      {{- if eq $component "coordinator" }}
      authorization:
        credentials: {name: {{ include "distric.metricsSecret" $root }}, key: http-key}
      # Prometheus renames the label of DistriC's namespaces, because Kubernetes has one with this name.
      metricRelabelings:
        - {sourceLabels: [exported_namespace], regex: "(.+)", targetLabel: namespace, replacement: "{{ $root.Release.Namespace }}/$1"}
      {{- end }}
      {{- $own := dig "http" "tls" (dig "http" "tls" false $root.Values.config) $values.config }}
      {{- if or $own (and (eq $component "coordinator") (include "distric.clientTls" $root | fromYaml).tls) }}
      scheme: https
      tlsConfig:
        # Prometheus connects to the IP addresses of the pods, which are not in the certificate.
        {{- if eq $component "coordinator" }}
        serverName: {{ $root.Release.Name }}-coordinator-0.{{ include "distric.domain" $root }}
        {{- else }}
        serverName: {{ $root.Release.Name }}-workers.{{ $root.Release.Namespace }}.svc
        {{- end }}
        ca:
          secret: {name: {{ index $root.Values.tls (printf "%sSecret" $component) }}, key: ca.crt}
      {{- end }}
{{- end }}
{{- end }}
