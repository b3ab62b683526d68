# Configuration of the service distric-worker. All keys, with their meaning: /usr/lib/distric/config/reference.yaml.
cluster:
  # gRPC addresses of all coordinators, host:port, separated by commas
  coordinators: ""
# Connections to other machines need certificates. /usr/lib/distric/config/worker.yaml has an example, also for metrics and
# for gossip, by which coordinators notice within seconds that this machine has failed.
execute:
  # tasks of each type that run at once
  capacity: 256
  # folder with task plugins; empty: only the built-in tasks
  pluginsDir: ""
  # folder in which each executable file is a task type; empty: none
  commandsDir: ""
