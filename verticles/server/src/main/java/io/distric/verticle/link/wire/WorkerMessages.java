package io.distric.verticle.link.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.distric.access.VisibleText;
import io.distric.api.NodeResources;
import io.distric.api.WorkerFeature;
import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.command.TraceContext;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.AwaitedEnd;
import io.distric.grpc.v1.Ended;
import io.distric.grpc.v1.Failure;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.Resources;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.HttpNeeds;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.node.HostName;
import io.distric.verticle.node.ProductVersion;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Converts messages between workers and coordinators to and from Protocol Buffers. */
public final class WorkerMessages {

  public static final int PROTOCOL = 1;

  private static final int ID_BYTES = 16;
  private static final int VERSION_CHARS_MAX = 64;

  /** The last time that a certificate can have. */
  private static final long CERTIFICATE_END_MAX =
      Instant.parse("9999-12-31T23:59:59Z").toEpochMilli();

  private static final String BUILT_IN = "built-in.";

  private WorkerMessages() {}

  public static Hello encode(WorkerHello hello) {
    Hello.Builder encoded =
        Hello.newBuilder()
            .setProtocol(PROTOCOL)
            .setWorker(hello.worker())
            // A session id is the name of the worker, a slash, and the id of its start.
            .setBoot(hello.session().substring(hello.worker().length() + 1))
            .setSlots(hello.capacity())
            .setVersion(ProductVersion.withCommit())
            .putAllLabels(hello.labels())
            .setConfirmsEnds(hello.confirmsEnds())
            .setZone(hello.labels().getOrDefault(WorkerHello.ZONE, ""));
    if (hello.instances() != null) {
      encoded.setInstances(hello.instances());
    }
    if (hello.resources() != null) {
      encoded.setResources(encode(hello.resources()));
    }
    for (WorkerHello.Slots slots : hello.tasks()) {
      encoded.addTaskTypes(
          IsolationMessages.add(slots, TaskType.newBuilder())
              .setName(slots.type())
              .setSlots(slots.capacity())
              .setRunning(slots.running())
              .setStuck(slots.stuck())
              .setHideable(slots.hideable())
              .setSecrets(slots.features().contains(WorkerFeature.SECRETS))
              .setConnections(slots.features().contains(WorkerFeature.CONNECTIONS))
              .setGuards(slots.features().contains(WorkerFeature.GUARDS))
              .setCommand(slots.features().contains(WorkerFeature.COMMAND))
              .setDetached(slots.features().contains(WorkerFeature.DETACHED)));
    }
    return encoded.build();
  }

  /** Returns the name that workflows use for an offered type, to which 2.2.0 can add a prefix. */
  public static String typeName(TaskType offered) {
    String name = offered.getName();
    String rest = name.startsWith(BUILT_IN) ? name.substring(BUILT_IN.length()) : name;
    return offered.getHideable() && TaskDescriptions.isAddition(rest) ? rest : name;
  }

  public static String session(Hello hello) {
    return WorkerHello.session(hello.getWorker(), hello.getBoot());
  }

  /**
   * Decodes a heartbeat.
   *
   * @param address event-bus address that takes the orders for the worker
   * @param host IP address from which the worker has connected
   * @param certificateEnd when the certificate of the connection expires; 0: it has no TLS
   * @param signatures of the stream on which the heartbeat has arrived
   */
  public static WorkerHello decode(
      Hello hello, String address, String host, long certificateEnd, StreamSignatures signatures) {
    signatures.update(hello);
    List<WorkerHello.Slots> slots = new ArrayList<>(hello.getTaskTypesCount());
    for (TaskType type : hello.getTaskTypesList()) {
      slots.add(
          new WorkerHello.Slots(
              typeName(type),
              type.getSlots(),
              type.getRunning(),
              type.getHideable(),
              features(hello, type),
              IsolationMessages.capacity(type),
              signatures.of(type.getName()),
              type.getStuck()));
    }
    return new WorkerHello(
        hello.getWorker(),
        session(hello),
        address,
        slots,
        hello.getSlots(),
        hello.hasInstances() ? hello.getInstances() : null,
        WorkerHello.withZone(hello.getLabelsMap(), hello.getZone()),
        hello.hasResources() ? decode(hello.getResources()) : null,
        new WorkerHello.Origin(host, version(hello), certificateEnd));
  }

  /** The version goes into log entries and events, so a worker must not decide their size. */
  private static String version(Hello hello) {
    int[] start = hello.getVersion().codePoints().limit(VERSION_CHARS_MAX).toArray();
    return VisibleText.of(new String(start, 0, start.length));
  }

  private static List<WorkerFeature> features(Hello hello, TaskType type) {
    List<WorkerFeature> features = new ArrayList<>(ReferenceMessages.features(type));
    features.addAll(IsolationMessages.features(type));
    if (hello.getConfirmsEnds()) {
      features.add(WorkerFeature.CONFIRMED_ENDS);
    }
    if (WorkerHello.isAgent(session(hello))) {
      features.add(WorkerFeature.AGENT);
    }
    if (type.getCommand()) {
      features.add(WorkerFeature.COMMAND);
    }
    if (type.getDetached()) {
      features.add(WorkerFeature.DETACHED);
    }
    if (HttpNeeds.concerns(type.getName())) {
      features.addAll(HttpNeeds.FEATURES);
    }
    return features;
  }

  public static Resources encode(NodeResources resources) {
    return Resources.newBuilder()
        .setCores(resources.cores())
        .setCpuUsedMillicores(resources.cpuUsedMillicores())
        .setMemoryLimitBytes(resources.memoryLimitBytes())
        .setMemoryUsedBytes(resources.memoryUsedBytes())
        .setHostName(resources.hostName())
        .setCertificateEndMillis(resources.certificateEnd())
        .build();
  }

  /** Decodes resources. An unsigned number that is too large for its Java type becomes 0. */
  public static NodeResources decode(Resources resources) {
    return new NodeResources(
        Math.max(0, resources.getCores()),
        Math.max(0, resources.getCpuUsedMillicores()),
        Math.max(0, resources.getMemoryLimitBytes()),
        Math.max(0, resources.getMemoryUsedBytes()),
        HostName.limit(resources.getHostName()),
        Math.clamp(resources.getCertificateEndMillis(), 0, CERTIFICATE_END_MAX));
  }

  /**
   * Encodes orders.
   *
   * @param now wall clock, in milliseconds since the epoch. The time left is sent instead of the
   *     deadline, because the clocks of nodes differ
   */
  public static Assignments encode(AssignmentBatch batch, long now) {
    Assignments.Builder encoded =
        Assignments.newBuilder()
            .setPartition(batch.partition())
            .setTerm(batch.term())
            .setComplete(batch.complete());
    for (Assignment assignment : batch.start()) {
      encoded.addStart(
          IsolationMessages.add(
                  assignment.isolation(), ReferenceMessages.encode(assignment.references()))
              .setTask(encode(assignment.task()))
              .setInstance(encode(assignment.instance()))
              .setSafeDefaults(assignment.safeDefaults())
              .setStep(assignment.step())
              .setType(assignment.type())
              .setAttempt(assignment.attempt())
              .setMillisLeft(Math.max(0, assignment.deadline() - now))
              .setIdempotencyKey(assignment.idempotencyKey())
              .setInput(UnsafeByteOperations.unsafeWrap(assignment.input()))
              .setExclusive(assignment.exclusive())
              .setAtMostOnce(assignment.atMostOnce())
              .setTraceparent(TraceContext.parent(assignment.trace()))
              .setTracestate(TraceContext.state(assignment.trace())));
    }
    batch.cancel().forEach(task -> encoded.addCancel(encode(task)));
    for (AttemptId awaited : batch.awaited()) {
      encoded.addAwaited(
          AwaitedEnd.newBuilder().setTask(encode(awaited.task())).setAttempt(awaited.attempt()));
    }
    return encoded.build();
  }

  public static AssignmentBatch decode(Assignments batch, String session, long now) {
    List<Assignment> start = new ArrayList<>(batch.getStartCount());
    String worker = WorkerHello.workerOf(session);
    for (io.distric.grpc.v1.Assignment assignment : batch.getStartList()) {
      start.add(
          new Assignment(
              batch.getPartition(),
              id(assignment.getTask()),
              id(assignment.getInstance()),
              assignment.getStep(),
              assignment.getType(),
              assignment.getAttempt(),
              worker,
              session,
              now + assignment.getMillisLeft(),
              assignment.getIdempotencyKey(),
              assignment.getInput().toByteArray(),
              assignment.getExclusive(),
              assignment.getAtMostOnce(),
              TraceContext.of(assignment.getTraceparent(), assignment.getTracestate()),
              ReferenceMessages.decode(assignment),
              IsolationMessages.decode(assignment),
              assignment.getSafeDefaults()));
    }
    return new AssignmentBatch(
        batch.getPartition(),
        batch.getTerm(),
        batch.getComplete(),
        start,
        batch.getCancelList().stream().map(WorkerMessages::id).toList(),
        batch.getAwaitedList().stream()
            .map(awaited -> new AttemptId(id(awaited.getTask()), awaited.getAttempt()))
            .toList());
  }

  public static Reports encode(long id, ReportBatch batch) {
    Reports.Builder encoded = Reports.newBuilder().setId(id).setPartition(batch.partition());
    for (Command command : batch.reports()) {
      Report report = encode(command, batch.releaseReason());
      encoded.addReports(
          command instanceof Command.EndAttempt ended && !ended.log().isEmpty()
              ? report.toBuilder().setLog(LogMessages.encode(ended.log())).build()
              : report);
    }
    return encoded.build();
  }

  private static Report encode(Command command, String releaseReason) {
    return switch (command) {
      case Command.CompleteTask(var task, var attempt, var result, _) ->
          Report.newBuilder()
              .setTask(encode(task))
              .setAttempt(attempt)
              .setCompleted(UnsafeByteOperations.unsafeWrap(result))
              .build();
      case Command.FailTask failed ->
          Report.newBuilder()
              .setTask(encode(failed.task()))
              .setAttempt(failed.attempt())
              .setFailed(
                  Failure.newBuilder()
                      .setCode(failed.code())
                      .setExactCode(failed.exactCode())
                      .setMessage(failed.message())
                      .setRetryable(failed.retryable())
                      .setRetryAfterMillis(failed.retryAfterMillis())
                      .setDetails(failed.details())
                      .setDelivery(encode(failed.delivery())))
              .build();
      case Command.ReleaseTask(var task, var attempt, var progress) ->
          Report.newBuilder()
              .setTask(encode(task))
              .setAttempt(attempt)
              .setReleased(ReleaseMessages.encode(progress, releaseReason))
              .build();
      case Command.ConfirmEnd(var task, var attempt, _) ->
          Report.newBuilder()
              .setTask(encode(task))
              .setAttempt(attempt)
              .setEnded(Ended.getDefaultInstance())
              .build();
      default ->
          throw new IllegalArgumentException(
              "internal error: " + command + " is not a report of a worker");
    };
  }

  /**
   * Decodes reports.
   *
   * @param session of the worker that sent them
   * @throws IllegalArgumentException if a report has no outcome or a wrong id
   */
  public static ReportBatch decode(Reports batch, String session) {
    List<Command> reports = new ArrayList<>(batch.getReportsCount());
    int releases = 0;
    String releaseReason = "";
    for (Report report : batch.getReportsList()) {
      if (report.hasReleased()) {
        releases++;
        releaseReason = releaseReason.isEmpty() ? report.getReleased().getReason() : releaseReason;
      }
    }
    for (Report report : batch.getReportsList()) {
      Command command = decode(report, releases == 1);
      reports.add(
          report.hasLog() && command instanceof Command.EndAttempt ended
              ? ended.withLog(LogMessages.decode(report.getLog()))
              : command);
    }

    return new ReportBatch(
        batch.getPartition(), WorkerHello.workerOf(session), session, reports, releaseReason);
  }

  private static Command decode(Report report, boolean onlyRelease) {
    UUID task = id(report.getTask());
    int attempt = report.getAttempt();
    return switch (report.getOutcomeCase()) {
      case COMPLETED ->
          new Command.CompleteTask(task, attempt, report.getCompleted().toByteArray());
      case FAILED -> {
        Failure failure = report.getFailed();
        String exact = failure.getExactCode();
        yield new Command.FailTask(
                task,
                attempt,
                failure.getCode(),
                exact.isEmpty() ? failure.getCode() : exact,
                failure.getMessage(),
                failure.getRetryable(),
                failure.getRetryAfterMillis(),
                failure.getDetailsBytes().size() > Command.FailTask.DETAILS_MAX
                    ? ""
                    : failure.getDetails())
            .withDelivery(decode(failure.getDelivery()));
      }
      case RELEASED ->
          new Command.ReleaseTask(
              task, attempt, ReleaseMessages.decode(report.getReleased(), onlyRelease));
      case ENDED -> new Command.ConfirmEnd(task, attempt);
      case OUTCOME_NOT_SET ->
          throw new IllegalArgumentException(
              "the worker's report about task " + task + " has no outcome");
    };
  }

  private static Failure.Delivery encode(Delivery delivery) {
    return switch (delivery) {
      case UNREPORTED -> Failure.Delivery.DELIVERY_UNREPORTED;
      case NOT_SENT -> Failure.Delivery.DELIVERY_NOT_SENT;
      case NOT_RESENT -> Failure.Delivery.DELIVERY_NOT_RESENT;
      case BLOCKED -> Failure.Delivery.DELIVERY_BLOCKED;
      case UNKNOWN -> Failure.Delivery.DELIVERY_UNKNOWN;
      case ANSWERED -> Failure.Delivery.DELIVERY_ANSWERED;
    };
  }

  private static Delivery decode(Failure.Delivery delivery) {
    return switch (delivery) {
      case DELIVERY_UNREPORTED, UNRECOGNIZED -> Delivery.UNREPORTED;
      case DELIVERY_NOT_SENT -> Delivery.NOT_SENT;
      case DELIVERY_NOT_RESENT -> Delivery.NOT_RESENT;
      case DELIVERY_BLOCKED -> Delivery.BLOCKED;
      case DELIVERY_UNKNOWN -> Delivery.UNKNOWN;
      case DELIVERY_ANSWERED -> Delivery.ANSWERED;
    };
  }

  public static ByteString encode(UUID id) {
    ByteBuffer bytes = ByteBuffer.allocate(ID_BYTES);
    bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    return UnsafeByteOperations.unsafeWrap(bytes.array());
  }

  static UUID id(ByteString bytes) {
    if (bytes.size() != ID_BYTES) {
      throw new IllegalArgumentException(
          "the id of a task must have 16 bytes, but has " + bytes.size());
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes.toByteArray());
    return new UUID(buffer.getLong(), buffer.getLong());
  }
}
