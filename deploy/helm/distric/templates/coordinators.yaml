{{- $values := .Values.coordinators }}
{{- $https := (include "distric.clientTls" . | fromYaml).tls }}
{{- /* An upgrade with --reuse-values has no defaults for values that the installed chart lacks. */}}
{{- $backup := .Values.backup | default dict }}
{{- $part := dict "root" . "component" "coordinator" "values" $values "tlsSecret" .Values.tls.coordinatorSecret }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-coordinator
  labels: {{- include "distric.labels" $part | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-coordinators
  replicas: {{ $values.replicas }}
  # A new cluster needs all coordinators, and a stopped one a majority: one after the other would never become ready.
  podManagementPolicy: Parallel
  {{- with $values.minReadySeconds }}
  minReadySeconds: {{ int . }}
  {{- end }}
  selector:
    matchLabels: {{- include "distric.selector" $part | nindent 6 }}
  template:
    metadata: {{- include "distric.podMetadata" $part | nindent 6 }}
    spec:
      {{- include "distric.pod" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ $values.terminationGracePeriodSeconds | default 60 | int }}
      containers:
        - name: distric
          {{- include "distric.container" $part | nindent 10 }}
          args: [coordinator, --config, /etc/distric/config/coordinator.yaml]
          env:
            - name: DISTRIC_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: DISTRIC_REPLICA_ADVERTISE
              value: $(DISTRIC_NODE_ID).{{ include "distric.domain" . }}
            - name: DISTRIC_GOSSIP_ADVERTISE
              value: $(DISTRIC_NODE_ID).{{ include "distric.domain" . }}
            - name: DISTRIC_HTTP_KEY_FILE
              value: /etc/distric/keys/http-key
            {{- if include "distric.admits" . }}
            # All names that this StatefulSet can have.
            - name: DISTRIC_CLUSTER_ADMIT
              value: {{ include "distric.addresses" (dict "root" . "port" 9090 "count" 7) }}
            {{- end }}
            {{- if $https }}
            # For commands in the pod, which check the name in the certificate.
            - name: DISTRIC_URL
              value: https://$(DISTRIC_NODE_ID).{{ include "distric.domain" . }}:8080
            - name: DISTRIC_AUTHORITIES
              value: /etc/distric/tls/ca.crt
            {{- end }}
            {{- if and $backup.target $backup.accessSecret }}
            - name: DISTRIC_BACKUP_ACCESS_KEY_FILE
              value: /etc/distric/backup-access/access-key
            - name: DISTRIC_BACKUP_SECRET_KEY_FILE
              value: /etc/distric/backup-access/secret-key
            {{- end }}
            - name: DISTRIC_JAVA_OPTS
              value: {{ $values.javaOptions | quote }}
            {{- with $values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: admin, containerPort: 8081}
            - {name: grpc, containerPort: 9090}
            - {name: tcp, containerPort: 7400}
            - {name: replica, containerPort: 7600}
            - {name: gossip, containerPort: 7946}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
          # A coordinator opens this port when it has found the cluster.
          startupProbe:
            httpGet: {path: /health/live, port: admin{{ if $https }}, scheme: HTTPS{{ end }}}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /health/live, port: admin{{ if $https }}, scheme: HTTPS{{ end }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A rolling update stops the next coordinator when this one has caught up with all its namespaces.
          readinessProbe:
            httpGet: {path: "/health/ready?namespaces=true", port: admin{{ if $https }}, scheme: HTTPS{{ end }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            preStop:
              # Other coordinators take over before this one stops.
              exec:
                command: [/bin/sh, -c, 'DISTRIC_JAVA_OPTS=-Xmx64m distric cluster drain "$DISTRIC_NODE_ID"']
          volumeMounts:
            - name: data
              mountPath: /var/lib/distric
            {{- if $backup.target }}
            - {name: backup-key, mountPath: /etc/distric/backup-key}
            {{- if $backup.accessSecret }}
            - {name: backup-access, mountPath: /etc/distric/backup-access}
            {{- end }}
            {{- if $backup.claim }}
            - {name: backup-folder, mountPath: /backups}
            {{- end }}
            {{- end }}
            {{- include "distric.mounts" $part | nindent 12 }}
      volumes:
        {{- include "distric.volumes" $part | nindent 8 }}
        {{- if $backup.target }}
        - name: backup-key
          secret:
            secretName: {{ required "backup.keySecret must name the secret with backup.key" $backup.keySecret }}
            defaultMode: 0440
        {{- with $backup.accessSecret }}
        - name: backup-access
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- with $backup.claim }}
        - name: backup-folder
          persistentVolumeClaim:
            claimName: {{ . }}
        {{- end }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {{- include "distric.selector" $part | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $values.storage.size }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-coordinator
  labels: {{- include "distric.labels" $part | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "distric.selector" $part | nindent 6 }}
---
# Names of the single coordinators, for other nodes.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-coordinators
  labels: {{- include "distric.labels" $part | nindent 4 }}
spec:
  clusterIP: None
  # Coordinators find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "distric.selector" $part | nindent 4 }}
  ports:
    - {name: grpc, port: 9090, targetPort: grpc}
    - {name: replica, port: 7600, targetPort: replica}
---
# For clients: any coordinator that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "distric.labels" $part | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "distric.selector" $part | nindent 4 }}
  ports:
    - {name: http, port: 8080, targetPort: http}
    - {name: grpc, port: 9090, targetPort: grpc}
    - {name: tcp, port: 7400, targetPort: tcp}
