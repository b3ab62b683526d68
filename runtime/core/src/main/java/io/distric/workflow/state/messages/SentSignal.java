package io.distric.workflow.state.messages;

import io.distric.message.JsonHash;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A signal with an idempotency key that an instance has received.
 *
 * @param hash hash of its name, payload and step
 * @param firstArrival engine time at which it has reached this instance, or one before a restart
 */
public record SentSignal(UUID instance, long hash, long firstArrival) {

  /**
   * Identifies a signal. A key counts for one client and one receiver.
   *
   * @param sender name of the client
   * @param id the receiver and the idempotency key
   */
  public record Key(String sender, String id) {

    /** Returns the key of a signal to an instance. */
    public static Key of(String sender, UUID instance, String key) {
      return new Key(sender, instance + "\n" + key);
    }

    /** Returns the key of a signal to the instance of a workflow with a business key. */
    public static Key of(String sender, String workflow, String businessKey, String key) {
      return new Key(sender, workflow + "\n" + businessKey + "\n" + key);
    }
  }

  /** Reads the result of {@link #toRecord}. */
  static SentSignal of(DedupRecord stored) {
    Outcome.Accepted receipt = stored.receipt();
    return new SentSignal(
        receipt.instances().getFirst(),
        stored.bodyHash(),
        stored.time() - receipt.catalogVersion());
  }

  /**
   * Returns the record for the dedup window. Its time begins its lifetime, and so cannot be the
   * first arrival. A signal has no catalog version, so that field holds the difference of the two.
   *
   * @param index the index of the log entry
   */
  public DedupRecord toRecord(Key key, long now, long index) {
    Outcome.Accepted receipt =
        new Outcome.Accepted(now - firstArrival, List.of(), List.of(instance), index, 0, false);
    return new DedupRecord(client(key.sender()), key.id(), hash, now, receipt);
  }

  /** Returns whether this signal had a name, a payload and a step. */
  public boolean had(String name, byte[] payload, @Nullable String step) {
    return hash == DedupRecord.ERASED_BODY || hash == hash(name, payload, step);
  }

  /** Returns the error message for a key that was used for another signal. */
  public static String reuseOf(@Nullable String key) {
    return "the idempotency key '"
        + key
        + "' was already used for a signal with another name or payload; send this signal with a"
        + " new key";
  }

  /** Returns the client of signals in the dedup window. No real client has a line break. */
  public static String client(String sender) {
    return "signal\n" + sender;
  }

  /** Returns a hash that tells two signals with the same key apart, by their JSON values. */
  public static long hash(String name, byte[] payload, @Nullable String step) {
    long hash = Mix.mix(new JsonHash().of(payload, 0, payload.length), name);
    return step == null ? hash : Mix.mix(hash, step);
  }
}
