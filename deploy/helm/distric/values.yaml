# Values of the chart, with their defaults. docs/operate/kubernetes.md leads from the secrets to a running cluster.
image:
  # Image from scripts/release, in a registry that the cluster can reach.
  repository: distric
  # Empty: the version of the chart's application.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of secrets for the registry.
  pullSecrets: []

keys:
  # Secret with the API key in `http-key`, and the encryption keys of the gossip protocol in `gossip-keys`.
  secret: distric-keys
  # Secret with a key in `http-key` that can only run tasks, from `distric token create workers --role worker`. Empty:
  # the certificate of the workers gives them this role. Without TLS, they need the secret.
  workerSecret: ""

tls:
  # Without TLS, everyone who can read the network traffic of the pods can read messages and the API key.
  enabled: true
  # Secrets with `tls.crt`, `tls.key` and `ca.crt`, as cert-manager creates them. The certificate of the coordinators has
  # the name *.RELEASE-coordinators.NAMESPACE.svc, that of the workers RELEASE-workers.NAMESPACE.svc. Coordinators
  # serve HTTPS, so theirs also needs the name RELEASE.NAMESPACE.svc. For plain HTTP behind a proxy that ends TLS, set
  # `coordinators.config.http.behindProxy`.
  coordinatorSecret: distric-coordinator-tls
  workerSecret: distric-worker-tls

backup:
  # s3://BUCKET/PREFIX, or a folder in the volume of `claim`, such as /backups/prod. Empty: no scheduled backups.
  target: ""
  every: 15m
  keep: 30d
  # Secret with the file `backup.key`, from `distric backup key backup.key`. Keep a copy outside of this cluster.
  keySecret: distric-backup-key
  # For S3: the URL of a store other than Amazon's, and the region of the bucket.
  endpoint: ""
  region: ""
  # For S3: secret with `access-key` and `secret-key`. Empty: the AWS variables in coordinators.env, or the role of the
  # pod or machine. A web identity (IRSA) does not work.
  accessSecret: ""
  # For a folder: a claim with the mode ReadWriteMany, which all coordinators mount at /backups.
  claim: ""

# Configuration keys of all nodes, as in docs/lists/configuration.md. Those of `coordinators.config` and
# `workers.config` take precedence.
config: {}

# Leaves out the ids of the user and the groups (65532), because OpenShift assigns its own.
openshift: false

coordinators:
  # 1, 3, 5 or 7. Before you reduce the number, run `distric cluster remove`, as docs/operate/kubernetes.md describes.
  replicas: 3
  # More replicas join without `distric cluster add`.
  autoJoin: true
  # Seconds in which a coordinator must hand over its work and stop.
  terminationGracePeriodSeconds: 60
  # Seconds that an upgrade waits after a coordinator is ready: it reaches its full speed only after a minute. Kubernetes
  # 1.34 and older ignore this for coordinators; see docs/operate/kubernetes.md.
  minReadySeconds: 60
  # An existing service account, for example with an EKS Pod Identity for backups to S3. Empty: the default of the namespace.
  serviceAccountName: ""
  config: {}
  javaOptions: -XX:MaxRAMPercentage=60
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
  storage:
    size: 20Gi
    # Empty: the default class of the cluster.
    className: ""
  # Additional environment variables, volumes and their mounts, for example for a history database.
  env: []
  volumes: []
  volumeMounts: []
  annotations: {}
  podLabels: {}
  priorityClassName: ""
  # Fields that replace or extend the security contexts of the pod and of its container. The chart's own fields fit the
  # security standard `restricted`.
  podSecurityContext: {}
  securityContext: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

workers:
  # Has no effect if autoscaling is enabled.
  replicas: 2
  # An image for workers alone, for example with the programs of your tasks. Empty fields: as in `image`.
  image: {repository: "", tag: "", pullPolicy: ""}
  # Seconds in which a worker must stop. Running tasks get 10 s less to finish. A longer execute.grace in `config` prolongs it.
  terminationGracePeriodSeconds: 30
  # Seconds for which a new worker must be ready before an upgrade stops an old one.
  minReadySeconds: 10
  # An existing service account, for example with a role that plugins need. Empty: the default of the namespace.
  serviceAccountName: ""
  config:
    execute:
      # Tasks of each type that a worker runs at once.
      capacity: 256
  javaOptions: -XX:MaxRAMPercentage=60
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  env: []
  volumes: []
  volumeMounts: []
  annotations: {}
  podLabels: {}
  priorityClassName: ""
  # Fields that replace or extend the security contexts of the pod and of its container. The chart's own fields fit the
  # security standard `restricted`.
  podSecurityContext: {}
  securityContext: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  autoscaling:
    # Sets the number of workers by the number of waiting and running tasks. Needs KEDA, and a Prometheus server that reads
    # the metrics of the coordinators.
    enabled: false
    replicasMin: 1
    replicasMax: 20
    # One worker is started for each this many tasks.
    tasksPerWorker: 200
    prometheus: http://prometheus.monitoring.svc:9090

service:
  # Service for clients: messages and the command line.
  type: ClusterIP
  annotations: {}

networkPolicy:
  enabled: true
  # Who may send HTTP requests to coordinators, messages too. Lists of peers as in a NetworkPolicy; default: all pods of
  # the namespace.
  http:
    - podSelector: {}
  # Who may read metrics, and administer coordinators. These ports take no messages.
  admin:
    - podSelector: {}
  # Who may connect over gRPC, in addition to the pods of the chart: clients, and workers that use a library.
  grpc: []
  # Who may send messages over TCP.
  tcp: []

podMonitor:
  # Lets the Prometheus operator read the metrics of all nodes. List its pods in networkPolicy.admin too.
  enabled: false
  # Secret whose `http-key` Prometheus sends to coordinators. Create the key with
  # `distric token create prometheus --role metrics:read`. Empty: RELEASE-metrics-key.
  keySecret: ""
  labels: {}
