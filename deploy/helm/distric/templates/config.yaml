{{- $common := include "distric.config" . | fromYaml }}
{{- $coordinator := include "distric.coordinatorConfig" . | fromYaml }}
{{- $worker := include "distric.workerConfig" . | fromYaml }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  labels: {{- include "distric.labels" (dict "root" . "component" "config") | nindent 4 }}
data:
  coordinator.yaml: |
    {{- mergeOverwrite (dict) (deepCopy $common) $coordinator (deepCopy .Values.config) .Values.coordinators.config | toYaml | nindent 4 }}
  worker.yaml: |
    {{- mergeOverwrite (dict) (deepCopy $common) $worker (deepCopy .Values.config) .Values.workers.config | toYaml | nindent 4 }}
