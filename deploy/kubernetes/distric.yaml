# A cluster of three coordinators and two workers. Written by scripts/chart-test --write from deploy/helm/distric.
# It needs the secrets that docs/operate/kubernetes.md describes.
apiVersion: v1
kind: Namespace
metadata:
  name: distric
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: distric-coordinator
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: distric
      app.kubernetes.io/instance: distric
      app.kubernetes.io/component: coordinator
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: coordinator
      ports:
        - {port: grpc}
        - {port: replica}
        - {port: gossip}
        - {port: gossip-udp, protocol: UDP}
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: worker
      ports:
        - {port: grpc}
        - {port: gossip}
        - {port: gossip-udp, protocol: UDP}
    - from:
        - podSelector: {}
      ports:
        - {port: http}
    - from:
        - podSelector: {}
      ports:
        - {port: admin}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: distric-worker
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: distric
      app.kubernetes.io/instance: distric
      app.kubernetes.io/component: worker
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: coordinator
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: worker
      ports:
        - {port: gossip}
        - {port: gossip-udp, protocol: UDP}
    - from:
        - podSelector: {}
      ports:
        - {port: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: distric-coordinator
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: distric
      app.kubernetes.io/instance: distric
      app.kubernetes.io/component: coordinator
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: distric-config
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: config
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
data:
  coordinator.yaml: |
    cluster:
      coordinators: distric-coordinator-0.distric-coordinators.distric.svc:9090,distric-coordinator-1.distric-coordinators.distric.svc:9090,distric-coordinator-2.distric-coordinators.distric.svc:9090
      host: 0.0.0.0
      insecure: false
    gossip:
      host: 0.0.0.0
      keyringFile: /etc/distric/keys/gossip-keys
      seeds: distric-coordinator-0.distric-coordinators.distric.svc:7946,distric-coordinator-1.distric-coordinators.distric.svc:7946,distric-coordinator-2.distric-coordinators.distric.svc:7946
    http:
      host: 0.0.0.0
      port: 8080
      tls: true
    ports:
      admin: 8081
      gossip: 7946
      grpc: 9090
      tcp: 7400
    replica:
      host: 0.0.0.0
      port: 7600
    tls:
      authoritiesFile: /etc/distric/tls/ca.crt
      certificateFile: /etc/distric/tls/tls.crt
      clients: worker=distric-workers.distric.svc
      coordinators: '*.distric-coordinators.distric.svc'
      keyFile: /etc/distric/tls/tls.key
      workers: distric-workers.distric.svc
  worker.yaml: |
    cluster:
      coordinators: distric-coordinator-0.distric-coordinators.distric.svc:9090,distric-coordinator-1.distric-coordinators.distric.svc:9090,distric-coordinator-2.distric-coordinators.distric.svc:9090
      insecure: false
    execute:
      capacity: 256
      grace: 20s
    gossip:
      host: 0.0.0.0
      keyringFile: /etc/distric/keys/gossip-keys
      seeds: distric-coordinator-0.distric-coordinators.distric.svc:7946,distric-coordinator-1.distric-coordinators.distric.svc:7946,distric-coordinator-2.distric-coordinators.distric.svc:7946
    http:
      host: 0.0.0.0
      port: 8080
    ports:
      gossip: 7946
    tls:
      authoritiesFile: /etc/distric/tls/ca.crt
      certificateFile: /etc/distric/tls/tls.crt
      coordinators: '*.distric-coordinators.distric.svc'
      keyFile: /etc/distric/tls/tls.key
      workers: distric-workers.distric.svc
---
# Names of the single coordinators, for other nodes.
apiVersion: v1
kind: Service
metadata:
  name: distric-coordinators
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  clusterIP: None
  # Coordinators find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
  ports:
    - {name: grpc, port: 9090, targetPort: grpc}
    - {name: replica, port: 7600, targetPort: replica}
---
# For clients: any coordinator that is ready.
apiVersion: v1
kind: Service
metadata:
  name: distric
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
  ports:
    - {name: http, port: 8080, targetPort: http}
    - {name: grpc, port: 9090, targetPort: grpc}
    - {name: tcp, port: 7400, targetPort: tcp}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: distric-worker
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  replicas: 2
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: distric
      app.kubernetes.io/instance: distric
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: distric
        app.kubernetes.io/instance: distric
        app.kubernetes.io/component: worker
      annotations:
        # Restarts these pods, one after the other, if their configuration changes.
        distric.io/config: 0dddccfc98760fb0994ba351b9ad2d4f9625e1714f43c7a9c27e748ad40f02f1
    spec:
      # Variables such as DISTRIC_PORT, which Kubernetes would add for a service named distric, are unknown settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: worker
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: worker
      terminationGracePeriodSeconds: 30
      containers:
        - name: distric
          image: distric:3.0.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          args: [worker, --config, /etc/distric/config/worker.yaml, --data, data]
          env:
            - name: DISTRIC_JAVA_OPTS
              value: "-XX:MaxRAMPercentage=60"
          ports:
            - {name: http, containerPort: 8080}
            - {name: gossip, containerPort: 7946}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A worker is ready while a coordinator answers it.
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 2
          volumeMounts:
            - name: data
              mountPath: /var/lib/distric
            - name: config
              mountPath: /etc/distric/config
            - name: keys
              mountPath: /etc/distric/keys
            - name: temporary
              mountPath: /tmp
            - name: tls
              mountPath: /etc/distric/tls
      volumes:
        - name: data
          emptyDir: {}
        - name: config
          configMap:
            name: distric-config
        - name: keys
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: distric-keys
                  items: [{key: gossip-keys, path: gossip-keys}]
        - name: temporary
          emptyDir: {}
        - name: tls
          secret:
            secretName: distric-worker-tls
            defaultMode: 0440
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: distric-coordinator
  namespace: distric
  labels:
    app.kubernetes.io/name: distric
    app.kubernetes.io/instance: distric
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/version: "3.0.0-SNAPSHOT"
spec:
  serviceName: distric-coordinators
  replicas: 3
  # A new cluster needs all coordinators, and a stopped one a majority: one after the other would never become ready.
  podManagementPolicy: Parallel
  minReadySeconds: 60
  selector:
    matchLabels:
      app.kubernetes.io/name: distric
      app.kubernetes.io/instance: distric
      app.kubernetes.io/component: coordinator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: distric
        app.kubernetes.io/instance: distric
        app.kubernetes.io/component: coordinator
      annotations:
        # Restarts these pods, one after the other, if their configuration changes.
        distric.io/config: 42782c8ff477e89d0f73b022ae36dd48ced713b49d08f54da960a904027210f4
    spec:
      # Variables such as DISTRIC_PORT, which Kubernetes would add for a service named distric, are unknown settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: coordinator
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: distric
              app.kubernetes.io/instance: distric
              app.kubernetes.io/component: coordinator
      terminationGracePeriodSeconds: 60
      containers:
        - name: distric
          image: distric:3.0.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: "1"
              memory: 2Gi
          args: [coordinator, --config, /etc/distric/config/coordinator.yaml]
          env:
            - name: DISTRIC_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: DISTRIC_REPLICA_ADVERTISE
              value: $(DISTRIC_NODE_ID).distric-coordinators.distric.svc
            - name: DISTRIC_GOSSIP_ADVERTISE
              value: $(DISTRIC_NODE_ID).distric-coordinators.distric.svc
            - name: DISTRIC_HTTP_KEY_FILE
              value: /etc/distric/keys/http-key
            # All names that this StatefulSet can have.
            - name: DISTRIC_CLUSTER_ADMIT
              value: distric-coordinator-0.distric-coordinators.distric.svc:9090,distric-coordinator-1.distric-coordinators.distric.svc:9090,distric-coordinator-2.distric-coordinators.distric.svc:9090,distric-coordinator-3.distric-coordinators.distric.svc:9090,distric-coordinator-4.distric-coordinators.distric.svc:9090,distric-coordinator-5.distric-coordinators.distric.svc:9090,distric-coordinator-6.distric-coordinators.distric.svc:9090
            # For commands in the pod, which check the name in the certificate.
            - name: DISTRIC_URL
              value: https://$(DISTRIC_NODE_ID).distric-coordinators.distric.svc:8080
            - name: DISTRIC_AUTHORITIES
              value: /etc/distric/tls/ca.crt
            - name: DISTRIC_JAVA_OPTS
              value: "-XX:MaxRAMPercentage=60"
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
            httpGet: {path: /health/live, port: admin, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /health/live, port: admin, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A rolling update stops the next coordinator when this one has caught up with all its namespaces.
          readinessProbe:
            httpGet: {path: "/health/ready?namespaces=true", port: admin, scheme: HTTPS}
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
            - name: config
              mountPath: /etc/distric/config
            - name: keys
              mountPath: /etc/distric/keys
            - name: temporary
              mountPath: /tmp
            - name: tls
              mountPath: /etc/distric/tls
      volumes:
        - name: config
          configMap:
            name: distric-config
        - name: keys
          secret:
            secretName: distric-keys
            defaultMode: 0440
        - name: temporary
          emptyDir: {}
        - name: tls
          secret:
            secretName: distric-coordinator-tls
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: distric
          app.kubernetes.io/instance: distric
          app.kubernetes.io/component: coordinator
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
