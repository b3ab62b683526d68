{{- $common := include "distric.config" . | fromYaml }}
{{- $coordinator := include "distric.coordinatorConfig" . | fromYaml }}
{{- $coordinator = mergeOverwrite (dict) (deepCopy $common) $coordinator (deepCopy .Values.config) (deepCopy .Values.coordinators.config) }}
{{- /* With a key of their own, workers must not get around its scope by their certificate. */}}
{{- if and .Values.tls.enabled (not .Values.keys.workerSecret) }}
{{- $own := $coordinator.tls.clients | default list }}
{{- $roles := append (kindIs "slice" $own | ternary $own (list $own)) (printf "worker=%s" $common.tls.workers) }}
{{- $_ := set $coordinator.tls "clients" (join ", " $roles) }}
{{- end }}
{{- $worker := include "distric.workerConfig" . | fromYaml }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  labels: {{- include "distric.labels" (dict "root" . "component" "config") | nindent 4 }}
data:
  coordinator.yaml: |
    {{- $coordinator | toYaml | nindent 4 }}
  worker.yaml: |
    {{- mergeOverwrite (dict) (deepCopy $common) $worker (deepCopy .Values.config) .Values.workers.config | toYaml | nindent 4 }}
