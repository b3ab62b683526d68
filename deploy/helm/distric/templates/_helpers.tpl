{{/*
An upgrade with --reuse-values has no defaults for values that the installed chart lacks. So the templates repeat them.
*/}}

{{/* Labels that never change, for selectors and volume claims. */}}
{{- define "distric.selector" -}}
app.kubernetes.io/name: distric
app.kubernetes.io/instance: {{ .root.Release.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{/* Labels of the objects themselves. */}}
{{- define "distric.labels" -}}
{{ include "distric.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version }}
{{- end }}

{{/* Domain of the coordinators. It has no cluster domain, which pods add themselves. */}}
{{- define "distric.domain" -}}
{{ .Release.Name }}-coordinators.{{ .Release.Namespace }}.svc
{{- end }}

{{/* Addresses of all coordinators, or of `count`, at a port, separated by commas. */}}
{{- define "distric.addresses" -}}
{{- $root := .root -}}
{{- $port := .port -}}
{{- range $i := until (int (.count | default $root.Values.coordinators.replicas)) -}}
{{- if $i }},{{ end -}}
{{ $root.Release.Name }}-coordinator-{{ $i }}.{{ include "distric.domain" $root }}:{{ $port }}
{{- end -}}
{{- end }}

{{/* Configuration that coordinators and workers have in common. */}}
{{- define "distric.config" -}}
http:
  host: 0.0.0.0
  port: 8080
ports:
  gossip: 7946
gossip:
  host: 0.0.0.0
  keyringFile: /etc/distric/keys/gossip-keys
  seeds: {{ include "distric.addresses" (dict "root" . "port" 7946) }}
cluster:
  coordinators: {{ include "distric.addresses" (dict "root" . "port" 9090) }}
  insecure: {{ not .Values.tls.enabled }}
{{- if .Values.tls.enabled }}
tls:
  certificateFile: /etc/distric/tls/tls.crt
  keyFile: /etc/distric/tls/tls.key
  authoritiesFile: /etc/distric/tls/ca.crt
  coordinators: {{ printf "*.%s" (include "distric.domain" .) | quote }}
  workers: {{ .Release.Name }}-workers.{{ .Release.Namespace }}.svc
{{- end }}
{{- end }}

{{/*
How clients' keys reach coordinators: the settings http.tls and http.behindProxy. An installation that has neither keeps
plain HTTP for its clients, until `distric cluster finish-upgrade` asks for one of them.
*/}}
{{- define "distric.clientTls" -}}
{{- $own := mergeOverwrite (dict) (deepCopy .Values.config) (deepCopy .Values.coordinators.config) | dig "http" dict -}}
{{- $map := lookup "v1" "ConfigMap" .Release.Namespace (print .Release.Name "-config") -}}
{{- $installed := dig "data" "coordinator.yaml" "" $map | fromYaml | dig "http" dict -}}
{{- if or $own.tls $own.behindProxy (and $map (not $installed.tls) (not $installed.behindProxy)) -}}
{{ pick $own "tls" "behindProxy" | toYaml }}
{{- else if .Values.tls.enabled -}}
tls: {{ dig "tls" true $own }}
{{- else -}}
behindProxy: true
{{- end -}}
{{- end }}

{{- define "distric.coordinatorConfig" -}}
http: {{- include "distric.clientTls" . | nindent 2 }}
ports:
  grpc: 9090
  tcp: 7400
  admin: 8081
cluster:
  host: 0.0.0.0
replica:
  host: 0.0.0.0
  port: 7600
{{- with .Values.backup }}
{{- if .target }}
backup:
  {{- pick . "target" "every" "keep" "endpoint" "region" | toYaml | nindent 2 }}
  keyFile: /etc/distric/backup-key/backup.key
{{- end }}
{{- end }}
{{- end }}

{{/* Tasks can finish until 10 s before Kubernetes kills the worker, which needs this time to return the others. */}}
{{- define "distric.workerConfig" -}}
execute:
  grace: {{ sub (include "distric.workerGrace" .) 10 | max 0 }}s
{{- end }}

{{- define "distric.workerGrace" -}}
{{ .Values.workers.terminationGracePeriodSeconds | default 30 | int }}
{{- end }}

{{/* Seconds until Kubernetes kills a worker. An execute.grace in the values can only prolong them. */}}
{{- define "distric.workerTermination" -}}
{{- $config := mergeOverwrite (dict) (deepCopy .Values.config) (deepCopy .Values.workers.config) -}}
{{- $units := dict "ms" 1 "s" 1000 "m" 60000 "h" 3600000 "d" 86400000 -}}
{{- $seconds := include "distric.workerGrace" . -}}
{{- $millis := 0 -}}
{{- range regexFindAll "[0-9]+(ms|[smhd])" (get ($config.execute | default dict) "grace" | toString) -1 -}}
{{- $millis = add $millis (mul (regexFind "[0-9]+" . | atoi) (get $units (regexFind "[a-z]+" .))) -}}
{{- $seconds = max $seconds (add (div $millis 1000) 10) -}}
{{- end -}}
{{ $seconds }}
{{- end }}

{{- define "distric.metricsSecret" -}}
{{- $name := .Values.podMonitor.keySecret | default (printf "%s-metrics-key" .Release.Name) -}}
{{- if eq $name .Values.keys.secret -}}
{{- fail "podMonitor.keySecret names the secret with the admin key; name one with a key from 'distric token create prometheus --role metrics:read'" -}}
{{- end -}}
{{ $name }}
{{- end }}

{{/* Not empty if the chart sets cluster.admit. */}}
{{- define "distric.admits" -}}
{{- $values := .Values.coordinators -}}
{{- $own := or (hasKey (dig "cluster" dict .Values.config) "admit") (hasKey (dig "cluster" dict $values.config) "admit") -}}
{{- if and (dig "autoJoin" true $values) (not $own) }}true{{ end -}}
{{- end }}

{{/* Labels and annotations of pods. */}}
{{- define "distric.podMetadata" -}}
{{- $selector := include "distric.selector" . -}}
{{- $files := (include (print .root.Template.BasePath "/config.yaml") .root | fromYaml).data -}}
labels:
  {{- $selector | nindent 2 }}
  {{- range $name, $value := .values.podLabels }}
  {{- if hasKey (fromYaml $selector) $name }}
  {{- fail (printf "%ss.podLabels has '%s', by which the chart selects its pods; choose another label" $.component $name) }}
  {{- end }}
  {{ quote $name }}: {{ quote $value }}
  {{- end }}
annotations:
  # Restarts these pods, one after the other, if their configuration changes.
  distric.io/config: {{ index $files (print .component ".yaml") | sha256sum }}
  {{- with .values.annotations }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The first map with the fields of the second. Each field is replaced as a whole. */}}
{{- define "distric.override" -}}
{{- $result := first . -}}
{{- range $name, $value := last . }}{{ $_ := set $result $name $value }}{{ end -}}
{{ toYaml $result }}
{{- end }}

{{- define "distric.podSecurity" -}}
runAsNonRoot: true
{{- if not .Values.openshift }}
runAsUser: 65532
runAsGroup: 65532
fsGroup: 65532
{{- end }}
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{- define "distric.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}

{{/* The pod settings that coordinators and workers have in common. */}}
{{- define "distric.pod" -}}
{{- $values := .values -}}
# Variables such as DISTRIC_PORT, which Kubernetes would add for a service named distric, are unknown settings.
enableServiceLinks: false
automountServiceAccountToken: false
{{- with $values.serviceAccountName }}
serviceAccountName: {{ . | quote }}
{{- end }}
{{- with $values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
securityContext:
  {{- include "distric.override" (list (include "distric.podSecurity" .root | fromYaml) $values.podSecurityContext) | nindent 2 }}
{{- with .root.Values.image.pullSecrets }}
imagePullSecrets:
{{- range . }}
  - name: {{ . }}
{{- end }}
{{- end }}
{{- with $values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.affinity }}
affinity: {{- toYaml . | nindent 2 }}
{{- end }}
topologySpreadConstraints:
{{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
  - maxSkew: 1
    topologyKey: {{ . }}
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{- include "distric.selector" $ | nindent 8 }}
{{- end }}
{{- end }}

{{- define "distric.container" -}}
{{- $own := .values.image | default dict -}}
{{- $image := .root.Values.image -}}
{{- if regexMatch ":[^/]*$" ($own.repository | default "") -}}
{{- fail (printf "workers.image.repository '%s' has a tag; move it to workers.image.tag" $own.repository) -}}
{{- end -}}
image: {{ $own.repository | default $image.repository }}:{{ coalesce $own.tag $image.tag .root.Chart.AppVersion }}
imagePullPolicy: {{ $own.pullPolicy | default $image.pullPolicy }}
securityContext:
  {{- include "distric.override" (list (include "distric.containerSecurity" . | fromYaml) .values.securityContext) | nindent 2 }}
resources: {{- toYaml .values.resources | nindent 2 }}
{{- end }}

{{- define "distric.mounts" -}}
- name: config
  mountPath: /etc/distric/config
- name: keys
  mountPath: /etc/distric/keys
- name: temporary
  mountPath: /tmp
{{- if .root.Values.tls.enabled }}
- name: tls
  mountPath: /etc/distric/tls
{{- end }}
{{- with .values.volumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "distric.volumes" -}}
- name: config
  configMap:
    name: {{ .root.Release.Name }}-config
- name: keys
  {{- if eq .component "worker" }}
  projected:
    defaultMode: 0440
    sources:
      {{- with .root.Values.keys.workerSecret }}
      - secret:
          name: {{ . }}
          items: [{key: http-key, path: http-key}]
      {{- end }}
      - secret:
          name: {{ .root.Values.keys.secret }}
          items: [{key: gossip-keys, path: gossip-keys}]
  {{- else }}
  secret:
    secretName: {{ .root.Values.keys.secret }}
    defaultMode: 0440
  {{- end }}
- name: temporary
  emptyDir: {}
{{- if .root.Values.tls.enabled }}
- name: tls
  secret:
    secretName: {{ .tlsSecret }}
    defaultMode: 0440
{{- end }}
{{- with .values.volumes }}
{{ toYaml . }}
{{- end }}
{{- end }}
