package io.distric.workflow.state.steps;

import io.distric.command.Requester;
import io.distric.workflow.plan.Mix;
import java.time.Instant;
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
 * @param origin null if it has arrived below engine level 13
 */
public record Signal(
    String name,
    byte[] payload,
    String sender,
    List<String> roles,
    long id,
    @Nullable SignalStart start,
    @Nullable SignalOrigin origin) {

  /** The id of a signal that no request can wait for. */
  public static final long NO_ID = 0;

  /** Maximum number of signals that an instance keeps for later steps. */
  public static final int KEPT_MAX = 1000;

  /** Maximum memory of these signals in bytes. */
  public static final long KEPT_BYTES_MAX = 8 << 20;

  private static final long OVERHEAD = 100;

  /** Creates a signal that starts nothing. */
  public Signal(String name, byte[] payload, String sender, List<String> roles, long id) {
    this(name, payload, sender, roles, id, null, null);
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
    return new Signal(name, payload, sender, roles, other, start, origin);
  }

  public Signal with(SignalStart other) {
    return new Signal(name, payload, sender, roles, id, other, origin);
  }

  public Signal from(SignalOrigin other) {
    return new Signal(name, payload, sender, roles, id, start, other);
  }

  /** Returns the repetition of a signal that first arrived at an engine time. */
  public Signal firstArrivedAt(long time) {
    return origin == null ? this : from(origin.at(time));
  }

  /** A signal without an origin has no time, and is never late. */
  public boolean hasArrivedAfter(Instant last) {
    return origin != null && Instant.ofEpochMilli(origin.time()).isAfter(last);
  }

  /** Sets {@link SignalOrigin#kept}. */
  public Signal kept(boolean waits) {
    return origin == null ? this : from(origin.kept(waits));
  }

  /** See {@link SignalOrigin#kept}. */
  public boolean isKept() {
    return origin != null && origin.kept();
  }

  /** Returns whether its sender lets it be dropped if no step takes it. */
  public boolean mayBeDropped() {
    return origin != null && origin.drop();
  }

  /** Returns the start of a signal that has one. */
  public SignalStart requireStart() {
    return Objects.requireNonNull(start, "the signal has no start");
  }

  /** Returns the signal on its way to an instance that its receipt does not name. */
  public Signal passed() {
    return start == null ? this : with(start.at(SignalStart.Stage.PASSED));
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
    return OVERHEAD
        + payload.length
        + (start == null ? 0 : start.bytes())
        + (origin == null ? 0 : origin.bytes());
  }
}
