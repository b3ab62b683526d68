# Three coordinators and a worker on one machine, with TLS between them. The keys are in the folder `keys` beside this file.
# docs/operate/deployment.md has the steps.
name: distric

x-node: &node
  image: ${IMAGE:?write IMAGE=distric:VERSION into the file .env}
  restart: unless-stopped
  read_only: true
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 60s
  # The check of the image also passes without a leader.
  healthcheck:
    test: [CMD-SHELL, "DISTRIC_JAVA_OPTS=-Xmx32m JAVA_TOOL_OPTIONS= JDK_JAVA_OPTIONS= distric health --ready"]
    interval: 15s
    timeout: 15s
    start_period: 2m

x-settings: &settings
  DISTRIC_CLUSTER_COORDINATORS: c1.distric.internal:9090,c2.distric.internal:9090,c3.distric.internal:9090
  DISTRIC_PORTS_GOSSIP: 7946
  DISTRIC_GOSSIP_HOST: 0.0.0.0
  DISTRIC_GOSSIP_SEEDS: c1.distric.internal:7946,c2.distric.internal:7946,c3.distric.internal:7946
  DISTRIC_GOSSIP_KEYRING_FILE: /run/secrets/gossip-keys
  DISTRIC_TLS_CERTIFICATE_FILE: /run/secrets/tls.crt
  DISTRIC_TLS_KEY_FILE: /run/secrets/tls.key
  DISTRIC_TLS_AUTHORITIES_FILE: /run/secrets/ca.crt
  DISTRIC_TLS_COORDINATORS: "*.distric.internal"
  DISTRIC_TLS_WORKERS: distric-workers.internal

x-coordinator: &coordinator
  <<: *node
  command: [coordinator]
  # The heap gets 60 % of this limit.
  mem_limit: 2g
  secrets:
    - http-key
    - gossip-keys
    - ca.crt
    - {source: coordinator.crt, target: tls.crt}
    - {source: coordinator.key, target: tls.key}

x-coordinator-settings: &coordinator-settings
  <<: *settings
  # Allows plain HTTP, since the ports are published only on 127.0.0.1. For other machines, set DISTRIC_HTTP_TLS instead.
  DISTRIC_HTTP_BEHIND_PROXY: "true"
  DISTRIC_HTTP_KEY_FILE: /run/secrets/http-key
  # The worker needs no key, because its certificate has the role.
  DISTRIC_TLS_CLIENTS: worker=distric-workers.internal
  DISTRIC_CLUSTER_HOST: 0.0.0.0
  DISTRIC_PORTS_GRPC: 9090
  DISTRIC_REPLICA_HOST: 0.0.0.0
  DISTRIC_REPLICA_PORT: 7600

services:
  c1:
    <<: *coordinator
    environment:
      <<: *coordinator-settings
      DISTRIC_NODE_ID: c1
      DISTRIC_REPLICA_ADVERTISE: c1.distric.internal
    networks: {default: {aliases: [c1.distric.internal]}}
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["c1:/var/lib/distric"]
  c2:
    <<: *coordinator
    environment:
      <<: *coordinator-settings
      DISTRIC_NODE_ID: c2
      DISTRIC_REPLICA_ADVERTISE: c2.distric.internal
    networks: {default: {aliases: [c2.distric.internal]}}
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["c2:/var/lib/distric"]
  c3:
    <<: *coordinator
    environment:
      <<: *coordinator-settings
      DISTRIC_NODE_ID: c3
      DISTRIC_REPLICA_ADVERTISE: c3.distric.internal
    networks: {default: {aliases: [c3.distric.internal]}}
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["c3:/var/lib/distric"]
  worker:
    <<: *node
    command: [worker, --data, data]
    mem_limit: 1g
    environment:
      <<: *settings
      # Opens the port for the health check.
      DISTRIC_HTTP_PORT: 8080
      DISTRIC_EXECUTE_CAPACITY: 256
    volumes: [/var/lib/distric]
    secrets:
      - gossip-keys
      - ca.crt
      - {source: worker.crt, target: tls.crt}
      - {source: worker.key, target: tls.key}

volumes: {c1: {}, c2: {}, c3: {}}

secrets:
  http-key: {file: keys/http-key}
  gossip-keys: {file: keys/gossip-keys}
  ca.crt: {file: keys/ca.crt}
  coordinator.crt: {file: keys/coordinator.crt}
  coordinator.key: {file: keys/coordinator.key}
  worker.crt: {file: keys/worker.crt}
  worker.key: {file: keys/worker.key}
