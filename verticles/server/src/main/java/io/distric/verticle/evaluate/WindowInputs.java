package io.distric.verticle.evaluate;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.runs.InvalidStartException;
import io.distric.catalog.runs.MatchedRuns;
import io.distric.codec.WireWriter;
import io.distric.command.SourceOffset;
import io.distric.dsl.ast.Uncounts;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import io.distric.dsl.window.WindowState;
import io.distric.facts.FactsMachine;
import io.distric.facts.TableVersion;
import io.distric.facts.WindowValues;
import io.distric.facts.WindowedMessage;
import io.distric.facts.WindowedMessage.Origin;
import io.distric.message.Xxh64;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.Refusals;
import io.distric.verticle.refusal.StartLimits;
import io.distric.verticle.refusal.StorageLimits;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and validates messages, and computes their keys and values for the windows of one version
 * of the rules. Confined to the evaluator's context.
 */
final class WindowInputs {

  private static final WindowValues NO_VALUES = new WindowValues(0, List.of(), false);

  private final ActiveCatalog catalog;
  private final CountStage.Parts parts;
  private final EvaluationSettings settings;
  private final WindowHasher hasher;
  private final MessageView view;
  private final PartitionChooser partitions;
  private final MessageReader reader;
  private final WindowedHashes hashes;
  private final WireWriter basis = new WireWriter(64);
  private final List<Long> reversible;
  private final CountStage.Waiting waiting;
  private @Nullable Matches matches;

  /** The last preview from disk, until its message is prepared again. */
  private @Nullable Loaded loaded;

  /** See {@link #checkLimits}. */
  private @Nullable Problem refusal;

  private record Loaded(InboundMessage sent, Optional<WindowValues> values) {}

  /**
   * Prepares the use of a version of the rules.
   *
   * @param secret key for the hashes of window keys
   * @param waiting the messages that will change the values of a message before it counts
   * @param previous its buffers are reused, so it must not be used again
   */
  WindowInputs(
      ActiveCatalog catalog,
      CountStage.Parts parts,
      byte[] secret,
      CountStage.Waiting waiting,
      @Nullable WindowInputs previous) {
    this.waiting = waiting;
    this.catalog = catalog;
    this.parts = parts;
    this.settings = parts.settings();
    this.hashes = new WindowedHashes(catalog.model());
    this.hasher = new WindowHasher(secret);
    Set<String> uncounted = Uncounts.windows(catalog.model());
    this.reversible =
        catalog.matcher().windows().shapes().stream()
            .filter(it -> uncounted.contains(it.name()))
            .map(WindowShape::id)
            .toList();
    this.view = catalog.matcher().newView(previous == null ? null : previous.view);
    this.partitions = new PartitionChooser(settings, catalog.model(), view);
    this.reader =
        new MessageReader(catalog.decoder(settings.config()), settings.config().messageBytesMax());
  }

  @SuppressWarnings("ReferenceEquality") // comparing the content would take too long
  boolean uses(ActiveCatalog other) {
    return catalog == other;
  }

  /** Asks whether the node may count the next messages. Call it in each time slice. */
  void checkLimits() {
    refusal = parts.access().refusal();
  }

  /**
   * Prepares a message, and adds it or its refusal to the facts of its batch.
   *
   * @param deadline see {@link MessageFacts#deadline}
   * @param position of the message in its batch
   * @return null if the message is invalid, or if its id or its keys are being loaded
   */
  @Nullable MessageFacts prepare(
      InboundMessage sent, long receivedAt, long deadline, BatchFacts batch, int position) {
    Problem tooLarge = reader.tooLarge(sent);
    if (tooLarge != null) {
      batch.refuse(position, tooLarge);
      return null;
    }
    long time = timeOf(sent, receivedAt);
    InboundMessage message;
    try {
      message = reader.readToKeep(sent, view, time);
    } catch (MalformedMessage invalid) {
      batch.refuse(position, Refusals.of(invalid, sent.format()));
      return null;
    }
    IdLoader.State ids = parts.loader().prepare(partitions.soughtIds(message));
    if (ids != IdLoader.State.READY) {
      if (ids == IdLoader.State.FAILED) {
        batch.refuse(position, IdLoader.UNREADABLE);
      }
      return null;
    }
    MessageReader.Decoded decoded = reader.save(message, view);
    WindowRequest request = catalog.matcher().windows().request(view, hasher);
    if (settings.refuses(view) && !EndpointIds.isKnown(message, partitions)) {
      batch.refuse(position, Refusals.of(view.violations()));
      return null;
    }
    String sentId = partitions.sentId(message);
    String id = sentId == null ? settings.newId() : sentId;
    int partition = partitions.of(message, id);
    WindowedMessage windowed =
        sentId == null || message.generatedId()
            ? new WindowedMessage(
                message.client(), id, Origin.GENERATED, 0, receivedAt, time, request.accesses())
            : withSentId(message, id, partition, receivedAt, time, request);
    MessageFacts facts =
        isReversible(request)
            ? withBasis(id, request, windowed, message, deadline)
            : new MessageFacts(id, request, windowed, catalog.version(), deadline);
    facts.decoded = decoded;
    // The repetition of an accepted message gets its first receipt, whatever the counts are.
    boolean isSuspect =
        windowed.origin() != Origin.ACCEPTED
            && !request.accesses().isEmpty()
            && catalog.matcher().windows().isSuspect(view)
            && !EndpointIds.isKnown(message, partitions);
    completeWithoutLog(facts, partition, isSuspect);
    if (parts.loader().isLoading()) {
      return null;
    }
    if (request.lacksTime()) {
      parts.untimed().increment();
    }
    batch.add(position, facts);
    return facts;
  }

  private static long timeOf(InboundMessage sent, long receivedAt) {
    String recordTime = sent.recordTime();
    return recordTime == null
        ? receivedAt
        : Math.min(receivedAt, Instant.parse(recordTime).toEpochMilli());
  }

  private boolean isReversible(WindowRequest request) {
    for (int i = 0; !reversible.isEmpty() && i < request.accesses().size(); i++) {
      WindowAccess access = request.accesses().get(i);
      if (access.counts() && reversible.contains(access.window().id())) {
        return true;
      }
    }
    return false;
  }

  /** Fixes the rows that the rules will read, and computes {@link WindowedMessage#basis}. */
  private MessageFacts withBasis(
      String id,
      WindowRequest request,
      WindowedMessage windowed,
      InboundMessage complete,
      long deadline) {
    TableVersion rows = parts.access().log().machine().tableVersion();
    basis.clear();
    basis.i64(catalog.version());
    basis.i64(catalog.matcher().windows().liveTables().isEmpty() ? 0 : rows.number());
    basis.i64(contentHash(windowed, complete));
    basis.textOrNull(complete.type());
    reader.sender(complete).roles().forEach(basis::text);
    WindowedMessage based = windowed.withBasis(Xxh64.hash(basis.buffer(), 0, basis.size()) | 1);
    MessageFacts facts = new MessageFacts(id, request, based, catalog.version(), deadline);
    facts.reversible = reversible;
    facts.tables = rows.tables();
    return facts;
  }

  /** A client can repeat an id with other headers, and an endpoint with another body. */
  private long contentHash(WindowedMessage windowed, InboundMessage complete) {
    boolean isFixed =
        windowed.origin() == Origin.GENERATED
            || (windowed.bodyHash() != 0 && complete.context() == null && !hashes.omits());
    return isFixed ? windowed.bodyHash() : hashes.ofContent(complete);
  }

  private WindowedMessage withSentId(
      InboundMessage message,
      String id,
      int partition,
      long receivedAt,
      long time,
      WindowRequest request) {
    InboundMessage body = reader.body();
    // Windows compare no bodies if a hash is 0.
    long bodyHash =
        request.accesses().isEmpty() || EndpointIds.hasId(message) ? 0 : hashes.ofBody(body);
    SourceOffset place = message.start().size() == 0 ? null : SourceOffset.of(message.start());
    boolean byPlace = place != null && place.messageId().equals(id);
    // The id of a record names its topic, but the part also tells a topic that was created again.
    String unique = place != null && byPlace ? place.part() + "/" + place.offset() : id;
    boolean accepted = !byPlace && settings.accepted().contains(partition, message.client(), id);
    return new WindowedMessage(
        message.client(),
        unique,
        accepted ? Origin.ACCEPTED : Origin.SENT,
        bodyHash,
        receivedAt,
        time,
        request.accesses());
  }

  /** Completes a message that does not go to the log. */
  private void completeWithoutLog(MessageFacts facts, int partition, boolean isSuspect) {
    WindowedMessage message = facts.windowed;
    if (message.accesses().isEmpty()) {
      facts.complete(NO_VALUES);
      return;
    }
    if (facts.answerBytesMax > WindowedMessage.ANSWER_BYTES_MAX) {
      facts.refuse(
          ProblemCode.VALUE_TOO_LARGE.problem(
              ("the %d keys of windows that the message counts or reads can return %d bytes, but"
                      + " the limit is %d; use fewer windows, or fewer 'previous' values")
                  .formatted(
                      message.accesses().size(),
                      facts.answerBytesMax,
                      WindowedMessage.ANSWER_BYTES_MAX)));
    } else if (refusal != null) {
      facts.refuse(refusal);
    } else if (message.receivedAt() - message.time() > parts.latenessMillis()) {
      parts.late().increment();
      facts.complete(valuesAlone(message));
    } else {
      tryRules(facts, partition, isSuspect);
    }
  }

  /** Returns the values of windows that have only this message. */
  private static WindowValues valuesAlone(WindowedMessage message) {
    WindowState empty = new WindowState();
    return new WindowValues(
        0, message.accesses().stream().map(it -> empty.apply(it, message.time())).toList(), false);
  }

  /**
   * Tries the rules with the values of this replica, so that windows do not count a message that a
   * rule or its partition would refuse. Decisions alone need no partition.
   *
   * @param isSuspect whether the message has a wrong or missing value
   */
  private void tryRules(MessageFacts facts, int partition, boolean isSuspect) {
    // Only the leader knows the reserve for the messages of workflows. Their repetitions count
    // once.
    boolean full =
        parts.access().partitionIsFull().test(partition)
            && !facts.windowed.client().equals(Client.WORKFLOWS);
    Optional<StartLimits.Reached> limit = parts.access().startLimit().apply(partition);
    boolean lacksRoom = full || limit.isPresent();
    if (!lacksRoom && !isSuspect) {
      return;
    }
    facts.previewed = lacksRoom;
    WindowValues values = preview(facts.windowed, isSuspect).orElse(null);
    if (values == null || values.conflict()) {
      return;
    }
    Matches expected = match(facts, values);
    Problem fault = isSuspect ? fault(expected, values.timeOf(facts.windowed.receivedAt())) : null;
    if (fault != null) {
      facts.refuse(fault);
      return;
    }
    if (!lacksRoom) {
      return;
    }
    if (parts.access().starts(expected, partition, id -> full || limit.orElseThrow().refuses(id))) {
      facts.uncounted = true;
      facts.complete(values);
    } else if (full
        && (settings.keepAll() || MatchResults.hasEffect(expected))
        && !MatchResults.signalsOrCancels(expected)) {
      facts.refuse(StorageLimits.PARTITION_FULL);
    }
  }

  /** Returns nothing if the values are on disk. For a suspect message, it begins to read them. */
  @SuppressWarnings("ReferenceEquality") // equal messages can get other values
  private Optional<WindowValues> preview(WindowedMessage message, boolean isSuspect) {
    FactsMachine machine = parts.access().log().machine();
    if (!isSuspect) {
      // Counting brings a key back from the disk, so its next message is tried for room.
      return machine.previewInMemory(message);
    }
    InboundMessage sent = reader.sent();
    Loaded last = loaded;
    loaded = null;
    if (last != null && last.sent() == sent) {
      return last.values();
    }
    List<WindowedMessage> before = waiting.before(message);
    Optional<WindowValues> values = machine.previewInMemory(before, message);
    if (values.isEmpty() && before.isEmpty()) {
      parts.loader().read(() -> machine.preview(message), it -> loaded = new Loaded(sent, it));
    }
    return values;
  }

  /** Returns the error with which the {@link Evaluation} would refuse these results, or null. */
  private @Nullable Problem fault(Matches expected, long now) {
    if (view.isRefused()) {
      return Refusals.of(view.violations());
    }
    Problem outside = MessageScope.refusal(reader.sent(), expected);
    if (outside != null) {
      return outside;
    }
    try {
      var _ = MatchedRuns.possible(expected, catalog, now);
      return null;
    } catch (InvalidStartException e) {
      return ProblemCode.BAD_START.problem(String.valueOf(e.getMessage()));
    }
  }

  private Matches match(MessageFacts facts, WindowValues values) {
    // Windows have seen the time of a Kafka record, but rules see the time of arrival.
    long now = values.timeOf(facts.windowed.receivedAt());
    if (facts.decoded != null) {
      view.restore(facts.decoded.fields(), now);
    } else if (now != facts.windowed.time()) {
      reader.readAgain(view, now);
    }
    matches = matches == null ? catalog.matcher().newMatches() : matches;
    view.setFacts(
        new Facts(
            facts.request.values(values.results()),
            parts.access().log().machine().tables().at(facts.windowed.receivedAt())));
    catalog.matcher().match(view, matches);
    return matches;
  }
}
