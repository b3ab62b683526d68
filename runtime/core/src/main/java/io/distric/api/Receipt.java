package io.distric.api;

import io.distric.dsl.match.Violation;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a valid message. An accepted message is stored in the replicated log.
 *
 * @param messageId id from the client, or a generated one
 * @param accepted false if no rule matched; the message is then not stored
 * @param duplicate whether this is the receipt of an earlier message with the same id
 * @param catalogVersion version of the catalog whose rules were evaluated
 * @param matched ids of the matching rules, in evaluation order
 * @param instances ids of the started workflow instances, in the order of the rules and their
 *     actions, and then of the other instances that got a signal
 * @param partition number of the partition that stores the message
 * @param position text of the {@link Cursor} after the message; empty if no rule matched
 * @param violations how the message violates its schema; usually empty
 * @param signals the signals that rules have sent
 * @param reply the values of {@code reply} actions as a JSON object; null if no rule has replied
 * @param inputViolations the invalid inputs that rules have passed to workflows; usually empty
 * @param starts the effects of runs that look at other messages too; usually empty
 */
public record Receipt(
    String messageId,
    boolean accepted,
    boolean duplicate,
    long catalogVersion,
    List<String> matched,
    List<UUID> instances,
    int partition,
    String position,
    List<Violation> violations,
    List<SignalReceipt> signals,
    @Nullable String reply,
    List<InputViolation> inputViolations,
    List<StartReceipt> starts)
    implements Reply {

  /** Returns {@code accepted}, {@code replied} or {@code unmatched}. */
  public String status() {
    if (accepted) {
      return "accepted";
    }
    return reply == null ? "unmatched" : "replied";
  }

  public Receipt withSignals(List<SignalReceipt> others) {
    return withSignals(others, instances);
  }

  /** Returns the receipt after signals have passed to other instances. */
  public Receipt withSignals(List<SignalReceipt> others, List<UUID> receivers) {
    return new Receipt(
        messageId,
        accepted,
        duplicate,
        catalogVersion,
        matched,
        receivers,
        partition,
        position,
        violations,
        others,
        reply,
        inputViolations,
        starts);
  }
}
