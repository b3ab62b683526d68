{{- if eq .Values.keys.secret (.Values.keys.workerSecret | default "") }}
{{- fail "keys.workerSecret names the secret with the admin key; leave it empty, or name one with a key from 'distric token create workers --role worker'" }}
{{- end }}
{{- $values := .Values.workers }}
{{- $https := dig "http" "tls" (dig "http" "tls" false .Values.config) $values.config }}
{{- $part := dict "root" . "component" "worker" "values" $values "tlsSecret" .Values.tls.workerSecret }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-worker
  labels: {{- include "distric.labels" $part | nindent 4 }}
spec:
  {{- if not $values.autoscaling.enabled }}
  replicas: {{ $values.replicas }}
  {{- end }}
  {{- with $values.minReadySeconds }}
  minReadySeconds: {{ int . }}
  {{- end }}
  selector:
    matchLabels: {{- include "distric.selector" $part | nindent 6 }}
  template:
    metadata: {{- include "distric.podMetadata" $part | nindent 6 }}
    spec:
      {{- include "distric.pod" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ include "distric.workerTermination" . }}
      containers:
        - name: distric
          {{- include "distric.container" $part | nindent 10 }}
          args: [worker, --config, /etc/distric/config/worker.yaml, --data, data]
          env:
            {{- if .Values.keys.workerSecret }}
            - name: DISTRIC_HTTP_KEY_FILE
              value: /etc/distric/keys/http-key
            {{- end }}
            - name: DISTRIC_JAVA_OPTS
              value: {{ $values.javaOptions | quote }}
            {{- with $values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: gossip, containerPort: 7946}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
          startupProbe:
            httpGet: {path: /health/live, port: http{{ if $https }}, scheme: HTTPS{{ end }}}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http{{ if $https }}, scheme: HTTPS{{ end }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A worker is ready while a coordinator answers it.
          readinessProbe:
            httpGet: {path: /health/ready, port: http{{ if $https }}, scheme: HTTPS{{ end }}}
            periodSeconds: 5
            timeoutSeconds: 2
          volumeMounts:
            - name: data
              mountPath: /var/lib/distric
            {{- include "distric.mounts" $part | nindent 12 }}
      volumes:
        - name: data
          emptyDir: {}
        {{- include "distric.volumes" $part | nindent 8 }}
{{- if $values.autoscaling.enabled }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ .Release.Name }}-worker
  labels: {{- include "distric.labels" $part | nindent 4 }}
spec:
  scaleTargetRef:
    name: {{ .Release.Name }}-worker
  minReplicaCount: {{ $values.autoscaling.replicasMin }}
  maxReplicaCount: {{ $values.autoscaling.replicasMax }}
  triggers:
    - type: prometheus
      metadata:
        serverAddress: {{ $values.autoscaling.prometheus }}
        # All coordinators report the same numbers, so each partition counts once.
        query: sum(max by (partition, type) (distric_tasks_demand{namespace={{ .Release.Namespace | quote }}, pod=~"{{ .Release.Name }}-coordinator-.*"}))
        threshold: {{ $values.autoscaling.tasksPerWorker | int | quote }}
{{- end }}
