package io.distric.protocol;

import io.distric.access.WorkerCertificate;
import io.distric.api.NodeResources;
import io.distric.api.WorkerFeature;
import io.distric.task.api.TaskSignature;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat of a worker, which also tells the leaders its free slots.
 *
 * @param worker id of the worker's node
 * @param session id of this run of the worker process
 * @param address event-bus address that receives {@link AssignmentBatch}es for the worker
 * @param tasks the task types that the worker runs, with their slots
 * @param capacity usual number of slots for each task type; 0 while the worker shuts down
 * @param instances factor by which the worker multiplies its configured slots; null if this cannot
 *     be changed while it runs
 * @param labels labels by which tasks choose workers, sorted by name; the label {@code zone} is the
 *     zone of the worker
 * @param resources CPU and memory of the worker; null if it does not report them
 * @param origin the machine and the software of the worker
 */
public record WorkerHello(
    String worker,
    String session,
    String address,
    List<Slots> tasks,
    int capacity,
    @Nullable Integer instances,
    Map<String, String> labels,
    @Nullable NodeResources resources,
    Origin origin) {

  /** Name of the label that contains the zone. */
  public static final String ZONE = "zone";

  public WorkerHello {
    tasks = List.copyOf(tasks);
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** Creates a heartbeat that has not come over a connection. */
  public WorkerHello(
      String worker,
      String session,
      String address,
      List<Slots> tasks,
      int capacity,
      @Nullable Integer instances,
      Map<String, String> labels,
      @Nullable NodeResources resources) {
    this(worker, session, address, tasks, capacity, instances, labels, resources, Origin.UNKNOWN);
  }

  /**
   * Where a heartbeat comes from. An unknown value is empty.
   *
   * @param host IP address from which the worker has connected
   * @param version version of the worker's software, as it reports it
   * @param certificateEnd when the certificate of the connection expires, in milliseconds since the
   *     epoch; 0: it has no TLS
   */
  public record Origin(
      String host, String version, long certificateEnd, WorkerCertificate certificate) {

    /** Has neither a host nor a version. */
    public static final Origin UNKNOWN = new Origin("", "", 0);

    /** Creates an origin without the name of a certificate. */
    public Origin(String host, String version, long certificateEnd) {
      this(host, version, certificateEnd, WorkerCertificate.NONE);
    }
  }

  /** Returns the same heartbeat with the certificate of its connection. */
  public WorkerHello with(WorkerCertificate certificate) {
    Origin checked = new Origin(origin.host, origin.version, origin.certificateEnd, certificate);
    return new WorkerHello(
        worker, session, address, tasks, capacity, instances, labels, resources, checked);
  }

  /** Returns the name of the worker's machine, or else its address; empty if neither is known. */
  public String hostName() {
    return resources == null || resources.hostName().isEmpty() ? origin.host : resources.hostName();
  }

  /**
   * Returns when the worker's certificate expires, in milliseconds since the epoch; 0: unknown. Its
   * report counts first, because a connection keeps its certificate after a renewal.
   */
  public long certificateEnd() {
    return resources == null || resources.certificateEnd() == 0
        ? origin.certificateEnd
        : resources.certificateEnd();
  }

  /** Adds the zone to the labels of a worker, unless it is empty. */
  public static Map<String, String> withZone(Map<String, String> labels, String zone) {
    Map<String, String> all = new TreeMap<>(labels);
    if (!zone.isEmpty()) {
      all.put(ZONE, zone);
    }
    return all;
  }

  /**
   * The slots of a task type.
   *
   * @param capacity maximum number of attempts at the same time
   * @param running number of running attempts
   * @param hideable whether the type is built in, and a user's type with its name replaces it
   * @param features what the worker supports for tasks of this type
   * @param isolatedCapacity how many of the attempts can be isolated; 0: the worker cannot isolate
   *     them
   * @param signature the parameters of the type; null if the worker has not declared them
   * @param stuck how many of the running attempts ignore their cancellation or time limit; 0 if the
   *     worker does not report this
   */
  public record Slots(
      String type,
      int capacity,
      int running,
      boolean hideable,
      List<WorkerFeature> features,
      int isolatedCapacity,
      @Nullable TaskSignature signature,
      int stuck) {

    public Slots {
      features = List.copyOf(features);
    }

    /** Creates the slots of a type without optional features. */
    public Slots(String type, int capacity, int running, boolean hideable) {
      this(type, capacity, running, hideable, List.of(), 0, null, 0);
    }

    /** Creates the slots of a user's type, or of one with a reserved name. */
    public Slots(String type, int capacity, int running) {
      this(type, capacity, running, false);
    }
  }

  /** Returns what the worker supports for the tasks of a type. */
  public List<WorkerFeature> features(String type) {
    for (Slots slots : tasks) {
      if (slots.type.equals(type)) {
        return slots.features;
      }
    }
    return List.of();
  }

  /** Returns whether the worker confirms the end of attempts that the leader has given up. */
  public boolean confirmsEnds() {
    return !tasks.isEmpty() && tasks.getFirst().features.contains(WorkerFeature.CONFIRMED_ENDS);
  }

  /** Returns whether the worker runs a type. Without a list it runs all, unless it is an agent. */
  public boolean offers(String type) {
    return tasks.isEmpty() ? !isAgent() : types().contains(type);
  }

  /** Returns the task types that the worker runs. */
  public List<String> types() {
    return tasks.stream().map(Slots::type).toList();
  }

  /**
   * Returns the number of running attempts, without types such as {@code core.sleep}, which have
   * more slots than configured.
   */
  public int running() {
    int running = 0;
    for (Slots slots : tasks) {
      running += slots.capacity <= capacity ? slots.running : 0;
    }
    return running;
  }

  /** Returns the number of attempts that ignore their cancellation or time limit. */
  public long stuck() {
    return tasks.stream().mapToLong(slots -> Integer.toUnsignedLong(slots.stuck)).sum();
  }

  private static final char SEPARATOR = '/';
  private static final String SCOPE = "+scope-";
  private static final String AGENT = SCOPE + "agent-";
  private static final String COORDINATOR = "+coordinator";

  /** Returns the worker id under which a coordinator runs tasks such as {@code message.send}. */
  public static String coordinator(String node) {
    return node + COORDINATOR;
  }

  /** Returns whether a worker id is one that {@link #coordinator} has returned. */
  public static boolean isCoordinator(String worker) {
    return worker.endsWith(COORDINATOR);
  }

  /** Returns the id of a run with the mark of a key that allows only some task types. */
  public static String scopedRun(String run, String keyMark) {
    return run + SCOPE + keyMark;
  }

  /** Returns the id of a run with the mark of an agent's certificate, which is also its scope. */
  public static String agentRun(String run, String name) {
    return run + AGENT + name;
  }

  /**
   * Returns whether a session belongs to an agent. Coordinators refuse the mark from all others.
   */
  public static boolean isAgent(String session) {
    return session.contains(AGENT) && scopeOf(session).startsWith(AGENT);
  }

  /** Returns whether the certificate of the worker fixes its name, labels and task types. */
  public boolean isAgent() {
    return isAgent(session);
  }

  /** Returns the end that all sessions with the same scoped key have; empty for other keys. */
  public static String scopeOf(String session) {
    int start = session.lastIndexOf(SCOPE);
    return start > session.lastIndexOf(SEPARATOR) ? session.substring(start) : "";
  }

  /** Returns the session id for one run of a worker process. */
  public static String session(String worker, String run) {
    return worker + SEPARATOR + run;
  }

  /** Returns the node id of the worker to which a session belongs. */
  public static String workerOf(String session) {
    int end = session.lastIndexOf(SEPARATOR);
    return end < 0 ? session : session.substring(0, end);
  }
}
