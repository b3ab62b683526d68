package io.distric.verticle.sources;

import io.distric.api.Problem;
import io.distric.api.Reply;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.TaggedFields;
import io.distric.config.CoordinateConfig;
import io.distric.protocol.CommandResult;
import io.distric.source.Delivery;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.ingest.source.SourceIngest;
import io.distric.verticle.refusal.RefusedAttempts;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.verticle.running.InvalidInputs;
import io.distric.verticle.running.RunningNamespace;
import io.micrometer.core.instrument.Counter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Assigns each part of a source, such as a partition of a Kafka topic, to a partition of the
 * cluster, whose leader reads it. The state of this partition contains the position and the refused
 * records. Thread-safe.
 *
 * @param client name of the sender of the messages
 * @param percentMax the part of the limits of open instances that the source may use
 * @param wasGlobal whether this node has passed ids without their topics since it has noted this
 */
record SourceHome(
    RunningNamespace namespace,
    SourceIngest ingest,
    String client,
    int percentMax,
    Counter refusals,
    AtomicBoolean wasGlobal)
    implements SourceNode {

  /** Mark with the engine time up to which ids were accepted without their topics. */
  private static final String GLOBAL_IDS = "ids";

  /** Time for records that are on their way at the end of an upgrade. */
  private static final long IN_FLIGHT_MILLIS = 60_000;

  @Override
  public String missing() {
    if (!namespace.catalog.reference().isLoaded()
        || namespace.activeCatalog().matcher().size() == 0) {
      return "waits for rules; add them with 'distric apply'";
    }
    // The engine level and the accepted ids decide how records are read.
    return namespace.upgrade.takesWork() && namespace.choice.isReplayed()
        ? ""
        : "waits until the partitions of the cluster are ready";
  }

  @Override
  public boolean requiresStart() {
    return EngineFeature.SAFE_SOURCES.isIn(namespace.upgrade.highestLevel());
  }

  @Override
  public boolean reads(String part) {
    return namespace.replicas.group(Partitions.group(home(part))).status().leads();
  }

  @Override
  public long position(String part) {
    return namespace.partitions.machine(home(part)).engine().sourcePosition(part);
  }

  @Override
  public long takenEnd(String part) {
    return IntStream.range(0, namespace.partitions.size())
        .mapToLong(p -> namespace.partitions.machine(p).engine().sourceEnd(part))
        .max()
        .orElse(-1);
  }

  @Override
  public long mark(String part, String name) {
    return namespace.partitions.machine(home(part)).engine().sourcePosition(markName(part, name));
  }

  @Override
  public CompletableFuture<Void> raiseMark(String part, String name, long value) {
    return store(home(part), new Command.AdvanceSource(markName(part, name), value, List.of()));
  }

  /** A mark is stored like the position of a further part, in the partition of its own part. */
  private static String markName(String part, String name) {
    return part + "@" + name;
  }

  @Override
  public CompletableFuture<List<Reply>> take(List<SourceRecord> records) {
    return take(records, TaggedFields.NONE);
  }

  /** Does the same for messages with additional fields. */
  CompletableFuture<List<Reply>> take(List<SourceRecord> records, TaggedFields fields) {
    return ingest.take(records, this::globalUntil, fields);
  }

  private long globalUntil() {
    if (!EngineFeature.SAFE_SOURCES.isIn(namespace.upgrade.highestLevel())) {
      wasGlobal.set(true);
      return -1;
    }
    long until = mark(client, GLOBAL_IDS);
    if (until >= 0 && !wasGlobal.get()) {
      return until;
    }
    long now =
        Math.max(namespace.partitions.engineTime(), namespace.config.scope().clock().millis());
    // If this fails, the next records repeat it.
    var _ =
        raiseMark(client, GLOBAL_IDS, now + (wasGlobal.get() ? IN_FLIGHT_MILLIS : 0))
            .thenRun(() -> wasGlobal.set(false));
    return Long.MAX_VALUE;
  }

  @Override
  public CompletableFuture<Optional<Problem>> keep(SourceRecord record, Problem why) {
    InvalidInputs inputs = new InvalidInputs(namespace);
    if (!inputs.areKept()) {
      return CompletableFuture.completedFuture(Optional.of(why));
    }
    InvalidInput input =
        new InvalidInput(
            client,
            origin(record, why),
            Objects.requireNonNullElse(record.id(), record.place().messageId()),
            record.key(),
            record.contentType(),
            record.context(),
            record.content());
    return inputs
        .keep(input, false)
        .thenApply(
            problem -> {
              refusals.increment(problem.isEmpty() ? 1 : 0);
              return problem;
            });
  }

  /** The place of a record with an id of its own means nothing to operators, but its topic does. */
  private RefusedRecord origin(SourceRecord record, Problem why) {
    RefusedRecord refusal = Delivery.refusal(record, why);
    MessageContext context = record.context();
    return record.id() == null || context == null
        ? refusal
        : new RefusedRecord(
            client + "/" + context.source(), refusal.offset(), 0, refusal.code(), refusal.detail());
  }

  @Override
  public int backlogMax() {
    CoordinateConfig limits = namespace.config.coordinate();
    boolean full =
        IntStream.range(0, namespace.partitions.size())
            .mapToObj(p -> namespace.partitions.machine(p).engine())
            .mapToLong(
                it ->
                    StorageLimits.openPercent(
                        limits, it.gauges().openInstances(), it.memory().heapBytes()))
            .anyMatch(percent -> percent >= percentMax);
    return full ? RefusedAttempts.recordsMax(StorageLimits.openBytesMax(limits)) : 0;
  }

  @Override
  public CompletableFuture<Void> advance(String part, long next, List<RefusedRecord> refused) {
    return store(home(part), new Command.AdvanceSource(part, next, refused))
        .thenRun(() -> refusals.increment(refused.size()));
  }

  private CompletableFuture<Void> store(int home, Command command) {
    return namespace
        .gateway
        .send(home, List.of(command))
        .thenAccept(
            result -> {
              if (result instanceof CommandResult.Refused(Problem problem)) {
                throw new RefusedException(problem);
              }
            });
  }

  private int home(String part) {
    return Math.floorMod(part.hashCode(), namespace.partitions.size());
  }
}
