package io.distric.workflow.state.messages;

import io.distric.workflow.outcome.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The reply of a round to a signal. It is a record in the dedup window, and newer than the key of
 * the signal. So it lasts for as long as a request counts as a repetition.
 *
 * @param json an object; null if it could not be computed
 * @param error why it could not be computed, or null
 */
public record SignalReply(@Nullable String json, @Nullable String error) {

  /** Maximum size of the object in bytes. */
  public static final int BYTES_MAX = 64 << 10;

  /** The reply to the signals of a round that exceed {@link #copiesMax}. */
  public static final SignalReply TOO_MANY_COPIES =
      new SignalReply(
          null,
          "the replies of the round have more than 1 MiB together; reply with smaller values");

  private static final int ROUND_BYTES_MAX = 1 << 20;

  private static final String CLIENT = SentSignal.client("\nreply");

  /** Returns the reply of an instance to a signal, unless it has expired or was erased. */
  public static Optional<SignalReply> find(DedupWindow dedup, UUID instance, long signal) {
    return Optional.ofNullable(dedup.find(CLIENT, id(instance, signal)))
        .filter(it -> !it.isErased())
        .map(DedupRecord::receipt)
        .map(it -> new SignalReply(it.reply(), it.matched().stream().findFirst().orElse(null)));
  }

  /**
   * Returns the record of the reply. The error takes the place of the matched rules.
   *
   * @param instances the receiver, and then the child that has computed the reply, if any. The
   *     erasure of each one removes the reply
   */
  public DedupRecord toRecord(List<UUID> instances, long signal, long now) {
    List<String> errors = error == null ? List.of() : List.of(error);
    Outcome.Accepted receipt =
        new Outcome.Accepted(
            0, errors, instances, 0, 0, false, List.of(), json, List.of(), List.of());
    return new DedupRecord(CLIENT, id(instances.getFirst(), signal), 1, now, receipt);
  }

  /** Returns for how many signals of one round the reply may be stored. */
  public int copiesMax() {
    return json == null
        ? Integer.MAX_VALUE
        : ROUND_BYTES_MAX / json.getBytes(StandardCharsets.UTF_8).length;
  }

  private static String id(UUID instance, long signal) {
    return instance + "\n" + signal;
  }
}
