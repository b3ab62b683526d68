package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.WindowAccess;
import io.distric.facts.LiveTables;
import io.distric.facts.Uncount;
import io.distric.facts.WindowValues;
import io.distric.facts.WindowedMessage;
import io.distric.protocol.InboundMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way to the windows and back. It is complete when it has values or a refusal.
 * Confined to the evaluator's context.
 */
final class MessageFacts {

  /** The id of the message, which the receipt must have. */
  final String id;

  final WindowRequest request;
  final WindowedMessage windowed;
  final long catalogVersion;

  /** See {@link WindowedMessage#answerBytesMax}. */
  final long answerBytesMax;

  /** The message is refused if it has no values at this time, by {@link System#nanoTime}. */
  final long deadline;

  /** The decoded message; null if it takes too much memory to wait in this form. */
  MessageReader.@Nullable Decoded decoded;

  /** The ids of the windows out of which the rules can take messages. */
  List<Long> reversible = List.of();

  /** The rows that belong to {@link WindowedMessage#basis}; null if rules read the newest ones. */
  @Nullable LiveTables tables;

  /** Whether an entry with the message has an unknown outcome. */
  boolean maybeCounted;

  /**
   * Whether the message has only a preview of its values, because its partition has no room for its
   * start. The leader refuses it, and so learns which later messages must not pass.
   */
  boolean uncounted;

  /** Whether the rules were tried with the values of this replica, because of a full partition. */
  boolean previewed;

  private @Nullable WindowValues values;
  private @Nullable Problem refusal;

  MessageFacts(
      String id,
      WindowRequest request,
      WindowedMessage windowed,
      long catalogVersion,
      long deadline) {
    this.id = id;
    this.request = request;
    this.windowed = windowed;
    this.answerBytesMax = windowed.answerBytesMax();
    this.catalogVersion = catalogVersion;
    this.deadline = deadline;
  }

  void complete(WindowValues returned) {
    values = returned;
    if (returned.conflict()) {
      refusal =
          ProblemCode.KEY_REUSED.problem(
              "windows have counted another message with the id '%s'; use a new id for a new message"
                  .formatted(id));
    }
  }

  void refuse(Problem problem) {
    refusal = problem;
  }

  boolean isComplete() {
    return values != null || refusal != null;
  }

  @Nullable Problem refusal() {
    return refusal;
  }

  /** Returns the values for the rules. The message must have them. */
  Value.Fields windows() {
    return request.values(Objects.requireNonNull(values, "the message is complete").results());
  }

  /** Returns {@code now()} of the rules: a repeated message has the time of its first copy. */
  long now() {
    return values == null ? windowed.receivedAt() : values.timeOf(windowed.receivedAt());
  }

  /** Returns a message in the form in which windows recognize it, if it is evaluated again. */
  InboundMessage identify(InboundMessage sent) {
    return sent.withId(id, windowed.origin() == WindowedMessage.Origin.GENERATED);
  }

  /** Returns whether the message repeats one that was erased. */
  boolean wasErased() {
    return values != null && values.erased();
  }

  long sequence() {
    return values == null ? 0 : values.sequence();
  }

  /**
   * Returns how the windows must change after the rules; null if they are right. A message that a
   * partition has accepted gets its first receipt, so the rules do not decide about it again.
   *
   * @param windows the names in the actions {@code uncount} of the matching rules
   */
  Uncount.@Nullable Message uncount(List<String> windows) {
    if (values == null
        || values.sequence() == 0
        || windows.isEmpty()
        || windowed.origin() == WindowedMessage.Origin.ACCEPTED) {
      return null;
    }
    List<Long> ids = ids(windows);
    return values.uncounted().containsAll(ids)
        ? null
        : Uncount.Message.of(windowed, values.sequence(), ids);
  }

  /**
   * Refuses a repeated message that was taken out of a window, if the rules would leave it in. They
   * have seen its first values, and other messages can have used up a limit since then.
   *
   * @param windows see {@link #uncount}
   */
  @Nullable Problem refusalOfReturn(List<String> windows) {
    if (values == null
        || values.uncounted().isEmpty()
        || windowed.origin() == WindowedMessage.Origin.ACCEPTED) {
      return null;
    }
    List<Long> before = values.uncounted();
    List<Long> again = ids(windows);
    // A changed window has another id, and does not count the repeated message either.
    boolean returns =
        again.isEmpty()
            || request.accesses().stream()
                .filter(WindowAccess::counts)
                .map(it -> it.window().id())
                .anyMatch(window -> before.contains(window) && !again.contains(window));
    return returns
        ? ProblemCode.KEY_REUSED.problem(
            ("a rule has uncounted the message with the id '%s', and changed rules or live tables"
                    + " would decide differently; this copy has no effect; send it with a new id")
                .formatted(id))
        : null;
  }

  private List<Long> ids(List<String> windows) {
    List<Long> ids = new ArrayList<>(windows.size());
    for (WindowAccess access : request.countingIn(windows)) {
      ids.add(access.window().id());
    }
    return ids;
  }
}
