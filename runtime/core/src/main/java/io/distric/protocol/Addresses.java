package io.distric.protocol;

import io.distric.api.LiveEvent;

/** Addresses on the event bus, for messages between the verticles of a node. */
public final class Addresses {

  /** Receives the {@link MessageBatch}es for the first evaluator. */
  public static final String EVALUATE = "distric.evaluate";

  /** Receives {@link WorkerHello}s. */
  public static final String WORKERS = "distric.workers";

  /** Receives the {@link WorkerHello}s for the tasks that this coordinator runs itself. */
  public static final String COORDINATOR_TASKS = "distric.workers.coordinator";

  /** Publishes the {@link EventBatch}es of all partitions when this node has applied them. */
  public static final String EVENTS = "distric.events";

  /** Publishes the {@link EndedInstances} of other leaders, often before their events. */
  public static final String RESULTS = "distric.results";

  /** Publishes {@link LiveEvent}s. */
  public static final String LIVE = "distric.live";

  /** Publishes changes of the cluster's members as {@code MemberNews}. */
  public static final String MEMBERS = "distric.members";

  /**
   * Publishes the sessions of workers, as texts, that have been disconnected from all coordinators
   * for a second.
   */
  public static final String LOST_WORKERS = "distric.workers.lost";

  /** Publishes {@code SilentWorkers} when they change. */
  public static final String SILENT_WORKERS = "distric.workers.silent";

  /** Publishes {@code WorkerContacts} several times a second. */
  public static final String WORKER_CONTACTS = "distric.workers.contacts";

  /**
   * Publishes the number of a partition if this node's worker could not reach its leader for the
   * length of a lease. The worker then returns the tasks of the partition.
   */
  public static final String ISOLATED = "distric.isolated";

  /** Tells the worker that it works for another cluster, whose leaders can have lower terms. */
  public static final String CLUSTER_CHANGED = "distric.cluster-changed";

  /**
   * Publishes the number of a partition if this node's worker has heard nothing from its leader for
   * the length of a lease. The worker then returns the exclusive tasks of the partition.
   */
  public static final String LEASE_ENDED = "distric.lease.ended";

  /** Publishes {@link BrokenStream}s. */
  public static final String BROKEN_STREAMS = "distric.workers.broken";

  /** Publishes the {@link LiveLogBatch}es of this node's worker and of connected workers. */
  public static final String LIVE_LOGS = "distric.workers.logs";

  /**
   * Publishes the number of a partition if this node's worker has a new stream to its leader, or a
   * stream to a new leader.
   */
  public static final String LEADER_REACHED = "distric.reached";

  /** Publishes a {@link LiveLogBatch} that was not sent, because its stream was congested. */
  public static final String SKIPPED_LOGS = "distric.skipped";

  /** Publishes a message when the worker of this node has to take no more tasks. */
  public static final String DRAIN = "distric.drain";

  /** Header of messages from another node, which must not be forwarded again. */
  public static final String RELAYED = "relayed";

  /** Header of messages for {@link #leader} that names the node to which they have to go. */
  public static final String TARGET = "target";

  private Addresses() {}

  /**
   * Receives the {@link EvaluatedBatch}es, {@link ReportBatch}es and {@link OperatorCommands} of a
   * partition.
   */
  public static String coordinate(int partition) {
    return "distric.coordinate." + partition;
  }

  /** Receives messages for {@link #coordinate} if the leader of the partition is another node. */
  public static String leader(int partition) {
    return "distric.leader." + partition;
  }

  /** Receives the {@link MessageBatch}es for an evaluator, whose numbers begin with 0. */
  public static String evaluator(int number) {
    return number == 0 ? EVALUATE : EVALUATE + "." + number;
  }

  /** Receives the {@link ReplyBatch}es for an HTTP server or for a connection of another node. */
  public static String replies(String name) {
    return "distric.door." + name;
  }

  /** Receives the {@link AssignmentBatch}es for a worker. */
  public static String worker(String session) {
    return "distric.worker." + session;
  }

  /**
   * Receives the new factor for the slots of a worker, see {@link WorkerHello#instances}.
   *
   * @param worker address of the worker for {@link AssignmentBatch}es
   */
  public static String scale(String worker) {
    return worker + ".scale";
  }

  /**
   * Takes the names of secrets as a JSON array. The worker replies with a JSON object that has a
   * sentence for each one that it cannot read, and for each one that it may send without TLS.
   *
   * @param worker address of the worker
   */
  public static String secrets(String worker) {
    return worker + ".secrets";
  }

  /** Answers a {@link Question} with a topic. The message and its reply are bytes. */
  public static String question(String topic) {
    return "distric.question." + topic;
  }

  /** Receives the {@link ReplyBatch}es and {@link EndedInstances} of a leader on another node. */
  public static String forwarded(int partition) {
    return replies("forwarded-" + partition);
  }
}
