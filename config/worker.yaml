# A worker for the coordinators of coordinator.yaml. Any number of machines can use this file. Two
# workers on one machine need different ports.
# `distric cluster init` writes such a file for each host, with keys and certificates.
# All keys, with their meaning: reference.yaml.
#
#   DISTRIC_HTTP_KEY_FILE=/etc/distric/key ./distric worker --config config/worker.yaml
#
# The file has a key that can only run tasks, from: distric token create workers --role worker
cluster:
  # gRPC addresses of all coordinators
  coordinators: n1.coordinators.example.com:9090,n2.coordinators.example.com:9090,n3.coordinators.example.com:9090
# The certificate must have a name that matches tls.workers of the coordinators.
tls:
  certificateFile: /etc/distric/node.pem
  keyFile: /etc/distric/node.key
  authoritiesFile: /etc/distric/authorities.pem
  coordinators: "*.coordinators.example.com"
# Health checks, and metrics for Prometheus. Without this section, the worker does not open the port.
http:
  host: 0.0.0.0
  port: 8080
ports:
  gossip: 7946
# Lets coordinators notice within seconds that this machine has failed.
gossip:
  host: 0.0.0.0
  seeds: n1.coordinators.example.com:7946,n2.coordinators.example.com:7946,n3.coordinators.example.com:7946
  keyringFile: /etc/distric/gossip.keys
execute:
  # tasks of each type that run at once
  capacity: 256
  # folder with task plugins; empty: only the built-in tasks
  pluginsDir: ""
  # folder in which each executable file is a task type; empty: none
  commandsDir: ""
  # labels by which tasks choose workers
  labels: ""
