# Node 1 of three coordinators. The other two have their own node.id, and their own names in "advertise".
# `distric cluster init` writes such a file for each host, with keys and certificates.
# All keys, with their meaning: reference.yaml.
#
#   DISTRIC_HTTP_KEY_FILE=/etc/distric/key ./distric coordinator --config config/coordinator.yaml
#
# The key file has the API key, which is the same on all coordinators.
node:
  id: n1
  data: data
cluster:
  # gRPC addresses of all coordinators, the same list on every node
  coordinators: n1.coordinators.example.com:9090,n2.coordinators.example.com:9090,n3.coordinators.example.com:9090
  host: 0.0.0.0
# Protects the connections between nodes; see docs/operate/tls.md.
tls:
  certificateFile: /etc/distric/node.pem
  keyFile: /etc/distric/node.key
  authoritiesFile: /etc/distric/authorities.pem
  coordinators: "*.coordinators.example.com"
  workers: "*.workers.example.com"
http:
  host: 0.0.0.0
  port: 8080
  # HTTPS, with the certificate above. Behind a proxy that ends TLS, write behindProxy: true instead.
  tls: true
ports:
  grpc: 9090
  gossip: 7946
  # health checks, metrics and requests of operators, which do not queue behind messages here
  admin: 8081
replica:
  host: 0.0.0.0
  port: 7600
  advertise: n1.coordinators.example.com
gossip:
  host: 0.0.0.0
  advertise: n1.coordinators.example.com
  seeds: n1.coordinators.example.com:7946,n2.coordinators.example.com:7946,n3.coordinators.example.com:7946
  # from `distric gossip keys generate`, the same on all coordinators and workers
  keyringFile: /etc/distric/gossip.keys
