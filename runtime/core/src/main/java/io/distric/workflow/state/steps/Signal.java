package io.distric.workflow.state.steps;

import io.distric.command.Requester;
import io.distric.workflow.plan.Mix;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A signal to an instance. If no step waits for it, the instance keeps it for a later step.
 *
 * @param payload JSON
 * @param sender name of the client that has sent it
 * @param roles roles of this client
 * @param id lets the sender follow its {@code SignalProgress}; {@link #NO_ID} if it has none
 * @param start null unless a rule has sent it with {@code start}
 */
public record Signal(
    String name,
    byte[] payload,
    String sender,
    List<String> roles,
    long id,
    @Nullable SignalStart start) {

  /** The id of a signal that no request can wait for. */
  public static final long NO_ID = 0;

  /** Maximum number of signals that an instance keeps for later steps. */
  public static final int KEPT_MAX = 1000;

  /** Maximum memory of these signals in bytes. */
  public static final long KEPT_BYTES_MAX = 8 << 20;

  private static final long OVERHEAD = 100;

  /** Creates a signal that starts nothing. */
  public Signal(String name, byte[] payload, String sender, List<String> roles, long id) {
    this(name, payload, sender, roles, id, null);
  }

  /** Creates a signal without an id. */
  public Signal(String name, byte[] payload, String sender, List<String> roles) {
    this(name, payload, sender, roles, NO_ID);
  }

  /** Returns the id of the signal that a client has sent with an idempotency key. */
  public static long idOfKey(String sender, String key) {
    return Mix.mix(Mix.mix(1, sender), key) | 1;
  }

  /** Returns the id of the signals that rules have sent for a message. */
  public static long idOfMessage(String sender, String messageId) {
    return Mix.mix(Mix.mix(2, sender), messageId) | 1;
  }

  public Signal withId(long other) {
    return new Signal(name, payload, sender, roles, other, start);
  }

  public Signal with(SignalStart other) {
    return new Signal(name, payload, sender, roles, id, other);
  }

  /** Returns the start of a signal that has one. */
  public SignalStart requireStart() {
    return Objects.requireNonNull(start, "the signal has no start");
  }

  /**
   * Returns a signal with {@code start} on its way to an instance that its receipt does not name.
   */
  public Signal passed() {
    return with(requireStart().at(SignalStart.Stage.PASSED));
  }

  public boolean hasPassed() {
    return start != null && start.stage() != SignalStart.Stage.DELIVERED;
  }

  /** Returns the sender with its roles. */
  public Requester requester() {
    return new Requester(sender, roles);
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return OVERHEAD + payload.length + (start == null ? 0 : start.bytes());
  }
}
