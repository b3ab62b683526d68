# Configuration of the service distric. All keys, with their meaning: /usr/lib/distric/config/reference.yaml.
# For a cluster, `distric cluster init` writes this file; see /usr/lib/distric/docs/operate/deployment.md.
node:
  data: /var/lib/distric/data
http:
  # Another address needs tls: true with a certificate, or behindProxy: true.
  host: 127.0.0.1
  port: 8080
execute:
  # tasks of each type that this node runs at once; 0: only workers run tasks
  capacity: 4096
  # folder with task plugins; empty: only the built-in tasks
  pluginsDir: ""
