package io.distric.workflow;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A signal with an idempotency key that an instance has received.
 *
 * @param hash hash of its name and payload
 */
public record SentSignal(UUID instance, long hash) {

  /**
   * Identifies a signal. A key counts for one client and one receiver.
   *
   * @param sender name of the client
   * @param id the receiver and the idempotency key
   */
  public record Key(String sender, String id) {

    /** Returns the key of a signal to an instance. */
    public static Key of(String sender, UUID instance, String key) {
      return new Key(sender, SignalProcessor.id(instance, key));
    }

    /** Returns the key of a signal to the instance of a workflow with a business key. */
    public static Key of(String sender, String workflow, String businessKey, String key) {
      return new Key(sender, SignalProcessor.id(workflow, businessKey, key));
    }
  }

  /** Returns whether this signal had a name and a payload. */
  public boolean had(String name, byte[] payload) {
    return hash == SignalProcessor.hash(name, payload);
  }

  /** Returns the error message for a key that was used for another signal. */
  public static String reuseOf(@Nullable String key) {
    return "the idempotency key '"
        + key
        + "' was already used for a signal with another name or payload; send this signal with a"
        + " new key";
  }
}
