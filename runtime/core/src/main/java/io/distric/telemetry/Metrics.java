package io.distric.telemetry;

/**
 * Names of all meters in Micrometer. Prometheus uses other names: {@code distric.messages.received}
 * becomes {@code distric_messages_received_total}, and timers end with {@code _seconds}.
 */
public final class Metrics {

  /** Gauge: 1 while the node accepts messages, else 0. */
  public static final String NODE_READY = "distric.node.ready";

  /** Gauge: 1 while a replicated log runs on this node, else 0, by tag {@link #GROUP}. */
  public static final String LOG_RUNNING = "distric.log.running";

  /** Gauge: 1 while a replicated log has a leader, else 0, by tag {@link #GROUP}. */
  public static final String LOG_LEADER = "distric.log.leader";

  /** Gauge: number of ports of other running coordinators that this one cannot reach. */
  public static final String LINKS_BROKEN = "distric.links.broken";

  /** Gauge: known damaged files and gaps, by tags {@code kind} and {@code finding}. */
  public static final String DAMAGE = "distric.damage";

  /** Gauge: 1 while a replica on this coordinator differs from that on another one, else 0. */
  public static final String REPLICAS_DIFFER = "distric.replicas.differ";

  /** Gauge: term of a replicated log, by tag {@link #GROUP}; rises with each election. */
  public static final String LOG_TERM = "distric.log.term";

  /** Gauge: how far the engine time of a leader is behind its wall clock. */
  public static final String CLOCK_BEHIND = "distric.clock.behind.seconds";

  /** Gauge: time until engine time may jump to the wall clock without an operator. */
  public static final String CLOCK_WAIT = "distric.clock.wait.seconds";

  /** Counter: received messages, including rejected ones. */
  public static final String MESSAGES_RECEIVED = "distric.messages.received";

  /** Counter: messages with a reply, by tag {@link #STATUS}: accepted, unmatched, refused. */
  public static final String MESSAGES_ANSWERED = "distric.messages.answered";

  /** Counter: messages rejected because a limit was reached, by tag {@link #LIMIT}. */
  public static final String MESSAGES_SHED = "distric.messages.shed";

  /** Counter: messages that violate their schema, including refused ones. */
  public static final String MESSAGES_INVALID = "distric.messages.invalid";

  /** Counter: bytes of message payloads. */
  public static final String MESSAGES_BYTES = "distric.messages.bytes";

  /** Timer: from the arrival of a message to its receipt. */
  public static final String RECEIPT_LATENCY = "distric.receipt.latency";

  /** Gauge: received messages without a reply. */
  public static final String INGEST_INFLIGHT = "distric.ingest.inflight";

  /** Gauge: bytes of messages without a reply, and of request bodies that are being received. */
  public static final String INGEST_BYTES = "distric.ingest.bytes";

  /** Gauge: messages that wait in the queues of their clients, and have not been evaluated. */
  public static final String INGEST_WAITING = "distric.ingest.waiting";

  /** Gauge: how many messages may be in work at once; the others wait in queues. */
  public static final String INGEST_WORK_LIMIT = "distric.ingest.work.limit";

  /** Gauge: for how long a client has overloaded the node, by tag {@link #CLIENT}; up to ten. */
  public static final String INGEST_OVERLOAD = "distric.ingest.overload.seconds";

  /** Gauge: messages that are evaluated or wait for their evaluation. */
  public static final String EVALUATE_QUEUE = "distric.evaluate.queue";

  /** Timer: evaluation of the rules for a batch of messages. */
  public static final String EVALUATE_BATCH = "distric.evaluate.batch";

  /** Timer: evaluation of the rules for a message, as the mean of its batch. */
  public static final String RULE_LATENCY = "distric.rule.latency";

  /** Counter: matches of rules and shadow rules, by tag {@link #RULE}. */
  public static final String RULE_HITS = "distric.rule.hits";

  /** Counter: matches of rules. */
  public static final String RULE_MATCHES = "distric.rule.matches";

  /** Gauge: memory of live tables and their loads. */
  public static final String TABLE_BYTES = "distric.table.bytes";

  /** Gauge: limit for the memory of live tables; 0 until the cluster uses them. */
  public static final String TABLE_BYTES_LIMIT = "distric.table.limit.bytes";

  /** Gauge: keys of all time windows that are in memory. */
  public static final String WINDOW_KEYS = "distric.window.keys";

  /** Gauge: memory of the keys of all time windows. */
  public static final String WINDOW_BYTES = "distric.window.bytes";

  /** Gauge: limit for the memory of time windows; 0 until the cluster uses them. */
  public static final String WINDOW_BYTES_LIMIT = "distric.window.limit.bytes";

  /** Gauge: memory of the ids by which time windows recognize repeated messages. */
  public static final String WINDOW_ID_BYTES = "distric.window.ids.bytes";

  /** Counter: records of Kafka that were too old to be counted in time windows. */
  public static final String WINDOW_LATE = "distric.window.late";

  /** Counter: messages that a window counted at their receipt, because they had no valid time. */
  public static final String WINDOW_UNTIMED = "distric.window.untimed";

  /** Counter: messages that were older than the whole window of their key. */
  public static final String WINDOW_OUTDATED = "distric.window.outdated";

  /** Gauge: memory of the kept messages that used a window or got a reply. */
  public static final String KEPT_BYTES = "distric.kept.bytes";

  /** Gauge: size on disk of the kept messages, with their index. */
  public static final String DECISION_BYTES = "distric.decisions.bytes";

  /** Gauge: size of the disk that has the data folder. */
  public static final String DISK_BYTES = "distric.disk.bytes";

  /** Gauge: free space on the disk that has the data folder. */
  public static final String DISK_FREE = "distric.disk.free.bytes";

  /** Gauge: sum of the size limits of all journals of the node, and of the minimum free space. */
  public static final String DISK_LIMITS = "distric.disk.limits.bytes";

  /** Gauge: how far back a journal reaches if its size ends its history; otherwise 0. */
  public static final String JOURNAL_CUT = "distric.journal.cut.seconds";

  /** Counter: messages that were not kept, because they were too large or the log was too slow. */
  public static final String KEPT_LOST = "distric.kept.lost";

  /** Gauge: messages and task results that wait to be stored, by tag {@link #PARTITION}. */
  public static final String COORDINATE_QUEUE = "distric.coordinate.queue";

  /** Gauge: log entries that were proposed but not applied, by tag {@link #PARTITION}. */
  public static final String ENTRIES_INFLIGHT = "distric.entries.inflight";

  /** Timer: from the proposal of a log entry until it is applied, by tag {@link #GROUP}. */
  public static final String COMMIT_LATENCY = "distric.commit.latency";

  /** Summary: number of commands in a log entry. */
  public static final String ENTRY_COMMANDS = "distric.entry.commands";

  /** Summary: size of a log entry in bytes. */
  public static final String ENTRY_BYTES = "distric.entry.bytes";

  /** Gauge: open workflow instances, by tag {@link #PARTITION}. */
  public static final String INSTANCES_OPEN = "distric.instances.open";

  /** Gauge: 1 while open instances fill a partition, by tag {@link #PARTITION}. */
  public static final String INSTANCES_FULL = "distric.instances.full";

  /** Gauge: tasks of type message.send on this node that wait for room in a full partition. */
  public static final String SENDS_WAITING = "distric.sends.waiting";

  /** Gauge: 1 if coordinators run a task type, by tags {@link #PARTITION} and {@link #TYPE}. */
  public static final String TASKS_INTERNAL = "distric.tasks.internal";

  /** Gauge: workflow versions whose old instances can ignore labels, by tag {@link #PARTITION}. */
  public static final String DEFINITIONS_OLD = "distric.definitions.old";

  /** Gauge: failed instances that can be retried, by tag {@link #PARTITION}. */
  public static final String DEAD_LETTERS = "distric.dead.letters";

  /** Gauge: dead letters that are not instances, by tags {@link #PARTITION} and {@code kind}. */
  public static final String DEAD_REQUESTS = "distric.dead.requests";

  /** Gauge: the highest part of its room that a source fills with invalid input; 1 is the limit. */
  public static final String DEAD_INPUT_RATIO = "distric.dead.input.ratio";

  /** Gauge: unused requests that were only counted, by tags {@link #WORKFLOW} and {@code rule}. */
  public static final String SIGNALS_UNLISTED = "distric.signals.unlisted";

  /** Gauge: estimated memory of the dead letters, which are on disk. */
  public static final String DEAD_LETTER_BYTES = "distric.dead.letters.bytes";

  /** Gauge: the part of its {@link #LIMIT} that a {@link #WORKFLOW} fills with dead letters. */
  public static final String DEAD_LETTERS_RATIO = "distric.dead.letters.ratio";

  /** Gauge: paused task types, connections, schedules and workflows. Each partition has all. */
  public static final String PAUSES = "distric.pauses";

  /** Gauge: open workflow instances that wait for the end of a pause, by tag {@link #PARTITION}. */
  public static final String INSTANCES_PAUSED = "distric.instances.paused";

  /** Counter: planned times of schedules that started no instance. */
  public static final String SCHEDULE_RUNS_SKIPPED = "distric.schedule.runs.skipped";

  /** Counter: results of the signals and cancellations of rules, by tag {@link #STATUS}. */
  public static final String SIGNALS = "distric.signals";

  /** Counter: signals with {@code start} that were dropped without being used. */
  public static final String SIGNALS_DROPPED = "distric.signals.dropped";

  /** Gauge: signals that wait for their workflow instance, by tag {@link #PARTITION}. */
  public static final String SIGNALS_KEPT = "distric.signals.kept";

  /** Gauge: memory of the signals that wait for their workflow instance, in bytes. */
  public static final String SIGNALS_KEPT_BYTES = "distric.signals.kept.bytes";

  /** Gauge: memory of the open workflow instances in bytes, by tag {@link #PARTITION}. */
  public static final String INSTANCES_BYTES = "distric.instances.bytes";

  /** Gauge: open workflow instances that wait on disk, by tag {@link #PARTITION}. */
  public static final String INSTANCES_ON_DISK = "distric.instances.on.disk";

  /** Gauge: size of the files of waiting instances in bytes, by tag {@link #PARTITION}. */
  public static final String INSTANCES_DISK_BYTES = "distric.instances.disk.bytes";

  /** Gauge: size of the ids and keys that have moved to the disk, in bytes. */
  public static final String OVERFLOW_BYTES = "distric.overflow.bytes";

  /** Gauge: 1 while waiting instances cannot be written to disk, by tag {@link #PARTITION}. */
  public static final String INSTANCES_DISK_FAILING = "distric.instances.disk.failing";

  /** Gauge: 1 while loops and child workflows wait for room, by tag {@link #PARTITION}. */
  public static final String INSTANCES_ROOM_FULL = "distric.instances.room.full";

  /** Counter: ended workflow instances, by tag {@link #STATUS}. */
  public static final String INSTANCES_ENDED = "distric.instances.ended";

  /** Counter: starts and retries of instances whose input violates its declaration. */
  public static final String INSTANCES_INVALID = "distric.instances.invalid";

  /** Counter: starts with a used key and another input, by workflow and {@code other_input}. */
  public static final String STARTS_OTHER_INPUT = "distric.starts.other.input";

  /** Counter: missing values and wrong types in the conditions of steps, by workflow and kind. */
  public static final String CONDITION_FAULTS = "distric.condition.faults";

  /** Counter: ended instances, by {@code workflow}, status, {@code reason} and {@code accident}. */
  public static final String WORKFLOW_ENDS = "distric.workflow.ends";

  /** Timer: duration of instances, by tag {@link #WORKFLOW}. */
  public static final String WORKFLOW_DURATION = "distric.workflow.duration";

  /** Gauge: open instances of all partitions without the parts of loops, by {@link #WORKFLOW}. */
  public static final String WORKFLOW_OPEN = "distric.workflow.open";

  /** Gauge: dead letters of all partitions, by tag {@link #WORKFLOW}. */
  public static final String WORKFLOW_DEAD_LETTERS = "distric.workflow.dead.letters";

  /** Timer: duration of task attempts, by tags {@link #CONNECTION} and {@link #STATUS}. */
  public static final String CONNECTION_DURATION = "distric.connection.duration";

  /** Timer: duration of workflow instances. */
  public static final String INSTANCE_DURATION = "distric.instance.duration";

  /** Timer: duration of task attempts, by tags {@link #TYPE} and {@link #STATUS}. */
  public static final String TASK_DURATION = "distric.task.duration";

  /** Gauge: tasks that the connected workers can run at once. */
  public static final String WORKERS_SLOTS = "distric.workers.slots";

  /** Gauge: tasks that the connected workers run. */
  public static final String WORKERS_RUNNING = "distric.workers.running";

  /** Gauge: tasks that ignore their cancellation or time limit in the workers of the libraries. */
  public static final String WORKERS_STUCK = "distric.workers.stuck";

  /** Gauge: recent breaks of a reconnecting worker, by tags {@code worker} and {@code cause}. */
  public static final String WORKERS_RECONNECTS = "distric.workers.reconnects";

  /** Gauge: ready tasks whose labels no worker has, by tags {@link #TYPE} and {@code locality}. */
  public static final String TASKS_LABELS_MISSING = "distric.tasks.labels.missing";

  /** Gauge: tasks that a further worker could start, by tags {@link #TYPE} and {@code workers}. */
  public static final String TASKS_STARTABLE = "distric.tasks.startable";

  /** Gauge: how long the oldest ready task has waited, by {@link #TYPE} and {@code limited}. */
  public static final String TASKS_WAITING = "distric.tasks.waiting.seconds";

  /** Gauge: tasks that wait as their host does not answer, by type, host and connection. */
  public static final String TASKS_HELD = "distric.tasks.held";

  /** Gauge: recent attempts that could not connect, by partition, type, host and connection. */
  public static final String TASKS_UNREACHABLE = "distric.tasks.unreachable";

  /** Gauge: seconds since the ten oldest attempts that hang should have ended, by their task. */
  public static final String ATTEMPTS_HANGING = "distric.attempts.hanging";

  /** Gauge: running task attempts. */
  public static final String TASKS_RUNNING = "distric.tasks.running";

  /** Gauge: task attempts in this process that still run after their time limit. */
  public static final String TASKS_STUCK = "distric.tasks.stuck";

  /** Gauge: waiting and running tasks, by tags {@link #PARTITION} and {@link #TYPE}. */
  public static final String TASKS_DEMAND = "distric.tasks.demand";

  /** Gauge: tasks that wait for a worker, by tag {@link #PARTITION}. */
  public static final String TASKS_READY = "distric.tasks.ready";

  /** Counter: task attempts after the first. */
  public static final String TASK_RETRIES = "distric.task.retries";

  /** Gauge: age of the oldest remembered message id in seconds, by tag {@link #PARTITION}. */
  public static final String DEDUP_OLDEST = "distric.dedup.oldest";

  /** Gauge: memory of the message ids in the heap in bytes, by tag {@link #PARTITION}. */
  public static final String DEDUP_BYTES = "distric.dedup.bytes";

  /** Gauge: memory of the data in a {@link #GROUP} that counts for a {@link #LIMIT}. */
  public static final String STORED_BYTES = "distric.stored.bytes";

  /** Gauge: the same limit, by its setting and the share of the namespace on this node. */
  public static final String STORED_BYTES_LIMIT = "distric.stored.limit.bytes";

  /** Gauge: open event streams. */
  public static final String STREAMS_OPEN = "distric.streams.open";

  /** Counter: events sent to event streams. */
  public static final String STREAM_EVENTS = "distric.stream.events";

  /** Counter: event streams closed because the client was too slow. */
  public static final String STREAMS_CUT = "distric.streams.cut";

  /** Gauge: webhooks whose requests have failed for a minute or more. */
  public static final String WEBHOOKS_FAILING = "distric.webhooks.failing";

  /** Gauge: log entries whose events a suspended webhook lacks, by tag {@link #WEBHOOK}. */
  public static final String WEBHOOK_GAP = "distric.webhook.gap.entries";

  /** Counter: requests of webhooks, by tag {@link #STATUS}. */
  public static final String WEBHOOK_REQUESTS = "distric.webhook.requests";

  /** Counter: requests to endpoints, by tags {@link #ENDPOINT} and {@link #STATUS}. */
  public static final String ENDPOINT_REQUESTS = "distric.endpoint.requests";

  /** Gauge: 1 for 15 minutes after a refusal, by tags {@link #ENDPOINT} and {@link #REASON}. */
  public static final String ENDPOINT_REFUSING = "distric.endpoint.refusing";

  /** Gauge: version of the active catalog on this node. */
  public static final String CATALOG_VERSION = "distric.catalog.version";

  /** Gauge: number of active rules on this node. */
  public static final String CATALOG_RULES = "distric.catalog.rules";

  /** Gauge: number of active workflows on this node. */
  public static final String CATALOG_WORKFLOWS = "distric.catalog.workflows";

  /** Timer: from a request to change the catalog until this node uses the change. */
  public static final String CATALOG_WRITE = "distric.catalog.write";

  /** Gauge: 1 while this node refuses messages because it waits for its first rules, else 0. */
  public static final String CATALOG_AWAITED = "distric.catalog.awaited";

  /** Gauge: active DMN decisions with the finding R136. */
  public static final String CATALOG_CHANGED_RESULTS = "distric.catalog.changed.results";

  /** Gauge: active items that would give other results with today's meaning. */
  public static final String CATALOG_EARLIER_RESULTS = "distric.catalog.earlier.results";

  /** Gauge: items of an upgraded catalog that have mistakes. */
  public static final String CATALOG_MISTAKES = "distric.catalog.mistakes";

  /** Gauge: items that must be corrected or accepted to finish the upgrade. */
  public static final String CATALOG_UPGRADE_ITEMS = "distric.catalog.upgrade.items";

  /** Gauge: reasons why the active models and DMN files can give wrong results. */
  public static final String CATALOG_WRONG_RESULTS = "distric.catalog.wrong.results";

  /** Gauge: 1 while the watched folder is rejected or cannot be read, else 0. */
  public static final String CATALOG_FOLDER_REJECTED = "distric.catalog.folder.rejected";

  /** Gauge: rule files of the watched folder that are skipped because of their names. */
  public static final String CATALOG_FOLDER_SKIPPED = "distric.catalog.folder.skipped";

  /** Gauge: active rules that limit the instances of a business key that is no partition field. */
  public static final String CATALOG_KEY_LIMITS = "distric.catalog.key.limits";

  /** Gauge: active workflows, rules and schedules with the option {@code concurrency}. */
  public static final String CATALOG_CONCURRENCY_LIMITS = "distric.catalog.concurrency.limits";

  /** Counter: rejected catalog changes. */
  public static final String CATALOG_REFUSED = "distric.catalog.refused";

  /** Gauge: layers of the rule matcher; each catalog change adds one until layers are merged. */
  public static final String CATALOG_LAYERS = "distric.catalog.layers";

  /** Timer: merging layers of the rule matcher in the background. */
  public static final String CATALOG_MERGE = "distric.catalog.merge";

  /** Gauge: catalog changes that wait while another one is applied. */
  public static final String CATALOG_QUEUE = "distric.catalog.queue";

  /** Gauge: memory for the bodies of catalog requests in bytes. */
  public static final String CATALOG_UPLOADS = "distric.catalog.uploads";

  /** Gauge: size of the event journal in bytes, by tag {@link #PARTITION}. */
  public static final String JOURNAL_BYTES = "distric.journal.bytes";

  /** Gauge: 1 while this node has yet to copy an erasure to the backup target, else 0. */
  public static final String BACKUP_ERASURES_FAILING = "distric.backup.erasures.failing";

  /** Gauge: 1 if {@code journal.retention} is an upper limit; 0 if only full files are deleted. */
  public static final String RETENTION_UPPER_LIMIT = "distric.retention.upper.limit";

  /** Gauge: partitions with other keys than {@code coordinate.defaultKeys} of this node. */
  public static final String DEFAULT_KEYS_DIFFERING = "distric.default.keys.differing";

  /** Gauge: 1 if the node has another coordinate.partitionBy than the stored one. */
  public static final String PARTITION_BY_IGNORED = "distric.partition.by.ignored";

  /** Counter: messages without a partition key that start, signal or cancel by a business key. */
  public static final String UNKEYED_MESSAGES = "distric.unkeyed.messages";

  /** Gauge: 1 for an hour after a message without a partition key searched for a business key. */
  public static final String UNKEYED_SEARCHES = "distric.unkeyed.searches";

  /** Gauge: seconds by which a sweep exceeds {@code coordinate.purgeWithin}; 0 if none does. */
  public static final String PURGE_OVERDUE = "distric.purge.overdue.seconds";

  /** Gauge: 1 if a namespace that this node should hold accepts messages on it, else 0. */
  public static final String NAMESPACE_READY = "distric.namespace.ready";

  /** Gauge: 1 if a namespace is too full to start any workflow, else 0. */
  public static final String NAMESPACE_FULL = "distric.namespace.full";

  /** Gauge: how long a namespace has been in its creation or move; 0 if it is ready. */
  public static final String NAMESPACE_UNSETTLED = "distric.namespace.unsettled.seconds";

  /** Gauge: how far the history database is behind the event journal, in seconds. */
  public static final String HISTORY_LAG = "distric.history.lag";

  /** Gauge: partitions that refuse starts, because the history database lacks too much. */
  public static final String HISTORY_FULL = "distric.history.full";

  /** Gauge: the used part of the audit log, from 0 to 1; a full log drops records early. */
  public static final String AUDIT_USED = "distric.audit.used";

  /** Gauge: log entries whose ended instances will never be in the history database. */
  public static final String HISTORY_LOST = "distric.history.lost";

  /** Counter: refused records of sources, for example with invalid JSON, by tag {@link #SOURCE}. */
  public static final String SOURCE_REFUSED = "distric.source.refused";

  /** Gauge: 1 while an error prevents a source from reading, else 0, by tag {@link #SOURCE}. */
  public static final String SOURCE_FAILING = "distric.source.failing";

  /** Gauge: records of sources that this node has not read yet, by tag {@link #SOURCE}. */
  public static final String SOURCE_LAG = "distric.source.lag";

  /** Counter: MQTT messages with QoS 0 that the node has dropped, by tag {@link #SOURCE}. */
  public static final String SOURCE_DROPPED = "distric.source.dropped";

  /** Counter: Kafka records without a value, which are skipped, by tag {@link #SOURCE}. */
  public static final String SOURCE_TOMBSTONES = "distric.source.tombstones";

  /** Gauge: seconds until the TLS certificate of this node expires; below 0, it has expired. */
  public static final String CERTIFICATE_EXPIRES = "distric.certificate.expires";

  /** Gauge: seconds until the first TLS certificate of a connected worker expires. */
  public static final String WORKERS_CERTIFICATE_EXPIRES = "distric.workers.certificate.expires";

  /** Gauge: seconds since the last good scheduled backup began, or since they were turned on. */
  public static final String BACKUP_AGE = "distric.backup.age";

  /** Gauge: planned seconds between two scheduled backups. */
  public static final String BACKUP_INTERVAL = "distric.backup.interval";

  /** Gauge: 1 if the cluster has written a good backup to its target, else 0. */
  public static final String BACKUP_SAVED = "distric.backup.saved";

  /** Gauge: 1 if the last scheduled backup, its check or the deletion has failed, else 0. */
  public static final String BACKUP_FAILING = "distric.backup.failing";

  /** Counter: log lines that were dropped because they could not be written in time. */
  public static final String LOG_DROPPED = "distric.log.dropped";

  /** Counter: spans of traces that were dropped because the collector did not accept them. */
  public static final String SPANS_DROPPED = "distric.spans.dropped";

  /** Gauge: known members of the cluster, by tag {@link #STATUS}. */
  public static final String MEMBERS = "distric.members";

  /** Counter: gossip datagrams, by tag {@link #DIRECTION}. */
  public static final String GOSSIP_PACKETS = "distric.gossip.packets";

  /** Counter: gossip bytes, by tags {@link #DIRECTION} and {@link #TRANSPORT}. */
  public static final String GOSSIP_BYTES = "distric.gossip.bytes";

  /** Counter: gossip packets and frames that were dropped, by tag {@link #REASON}. */
  public static final String GOSSIP_DROPPED = "distric.gossip.dropped";

  /** Gauge: received gossip datagrams that wait for processing. */
  public static final String GOSSIP_QUEUE = "distric.gossip.queue";

  /** Gauge: changes of members that this node still sends to other members. */
  public static final String GOSSIP_NEWS = "distric.gossip.news";

  /** Gauge: local health score of this member; 0 is healthy, a higher value means slow. */
  public static final String GOSSIP_DOUBT = "distric.gossip.doubt";

  /** Gauge: maximum delay of gossip timers in the last round, in seconds. */
  public static final String GOSSIP_LAG = "distric.gossip.lag";

  /** Counter: detected pauses of this process. */
  public static final String GOSSIP_PAUSES = "distric.gossip.pauses";

  /** Counter: probes of other members, by tag {@link #STATUS}. */
  public static final String GOSSIP_PROBES = "distric.gossip.probes";

  /** Counter: suspicions that a member has failed. */
  public static final String GOSSIP_SUSPICIONS = "distric.gossip.suspicions";

  /** Counter: suspicions that the suspected member has refuted. */
  public static final String GOSSIP_REFUTATIONS = "distric.gossip.refutations";

  /** Counter: members declared failed or later found alive, by tag {@link #STATUS}. */
  public static final String GOSSIP_VERDICTS = "distric.gossip.verdicts";

  /** Counter: comparisons of the whole member table with another member. */
  public static final String GOSSIP_SYNCS = "distric.gossip.syncs";

  /** Counter: members that were rejected because of a limit or another protocol version. */
  public static final String GOSSIP_REFUSED = "distric.gossip.refused";

  /** Timer: from a change of a member until this node receives it. */
  public static final String GOSSIP_CONVERGENCE = "distric.gossip.convergence";

  /** Gauge: maximum time from a change of a member until this node receives it, in seconds. */
  public static final String GOSSIP_CONVERGENCE_MAX = "distric.gossip.convergence.max";

  /** Tag: {@code in} or {@code out}. */
  public static final String DIRECTION = "direction";

  /** Tag: {@code udp} or {@code tcp}. */
  public static final String TRANSPORT = "transport";

  /** Tag: reason. */
  public static final String REASON = "reason";

  /** Tag: id of a workflow. */
  public static final String WORKFLOW = "workflow";

  /** Tag: name of a connection. */
  public static final String CONNECTION = "connection";

  /** Tag: id of a rule. */
  public static final String RULE = "rule";

  /** Tag: number of the partition. */
  public static final String PARTITION = "partition";

  /** Tag: name of the replicated log. */
  public static final String GROUP = "group";

  /** Tag: status or result. */
  public static final String STATUS = "status";

  /** Tag: id of the webhook. */
  public static final String WEBHOOK = "webhook";

  /** Tag: name of the endpoint. */
  public static final String ENDPOINT = "endpoint";

  /** Tag: type of the task. */
  public static final String TYPE = "type";

  /** Tag: configuration section of a source, such as {@code kafka}. */
  public static final String SOURCE = "source";

  /** Tag: name of a namespace other than {@code default}. */
  public static final String NAMESPACE = "namespace";

  /** Tag: the limit that was reached, by its configuration key. */
  public static final String LIMIT = "limit";

  /** Tag with the name of a client. */
  public static final String CLIENT = "client";

  private Metrics() {}
}
