package io.distric.command;

import io.distric.dsl.meaning.Meaning;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a partition's log: a batch of commands, and the data that the engine needs to process
 * them in the same way on all replicas.
 *
 * @param stamp engine time in milliseconds since the epoch; the engine ignores a time that is
 *     earlier than the previous one
 * @param seed random number for ids and jitter
 * @param reservations reserved worker slots, in the order of their use
 * @param definitions workflow definitions that the partition may not know
 */
public record Entry(
    long stamp,
    long seed,
    List<SlotReservation> reservations,
    List<Definition> definitions,
    List<Command> commands) {

  /**
   * Worker slots that the leader has reserved for this entry.
   *
   * @param worker id of the worker's node
   * @param session id of one run of the worker process
   * @param types task types, or keys of {@code TaskDemand}s, for which the slots can be used;
   *     empty: all task types
   * @param leaseMillis the lease of the worker if it confirms the ends of attempts; else 0
   */
  public record SlotReservation(
      String worker, String session, List<String> types, int slots, long leaseMillis, Offer offer) {

    /** Reserves slots of a worker that is no agent. */
    public SlotReservation(
        String worker, String session, List<String> types, int slots, long leaseMillis) {
      this(worker, session, types, slots, leaseMillis, Offer.NONE);
    }

    /** Reserves slots of a worker that confirms no ends. */
    public SlotReservation(String worker, String session, List<String> types, int slots) {
      this(worker, session, types, slots, 0);
    }

    /** Returns the same slots of a worker that confirms ends. */
    public SlotReservation withLease(long millis) {
      return new SlotReservation(worker, session, types, slots, millis, offer);
    }

    public SlotReservation with(Offer offered) {
      return new SlotReservation(worker, session, types, slots, leaseMillis, offered);
    }
  }

  /** How far an attempt has come that its worker hands back. Log entries contain the names. */
  public enum AttemptProgress {
    REFUSED,
    BEGUN,
    COMMAND_STOPPED,
    /** The worker does not say whether the code has begun. */
    UNKNOWN
  }

  /** How far the request of a failed attempt got. Log entries contain the names. */
  public enum Delivery {
    /** The worker does not say. The engine judges by the error code. */
    UNREPORTED,
    /** No byte of a request was written, for a cause that can pass. */
    NOT_SENT,
    /** No byte of a request was written, for a cause that needs a change, such as a login. */
    BLOCKED,
    /** The receiver has turned down a token, and the next request was {@link #NOT_SENT}. */
    NOT_RESENT,
    /** A request may have arrived, and has no complete answer. */
    UNKNOWN,
    /** Each request that was written has its answer. The error code says what this means. */
    ANSWERED;

    /** Returns whether the worker knows that no receiver has seen the attempt. */
    public boolean isUnsent() {
      return this == NOT_SENT || this == BLOCKED;
    }

    /** Returns the constant with a name. A name from a newer release counts as no report. */
    public static Delivery named(String name) {
      return Arrays.stream(values())
          .filter(it -> it.name().equals(name))
          .findFirst()
          .orElse(UNREPORTED);
    }
  }

  /**
   * The commands of an agent. Each text has task types, separated by spaces, so that all agents
   * with the same commands share it.
   *
   * @param commands empty if the worker is no agent
   * @param detached the types whose attempts outlive the process of the worker
   */
  public record Offer(String commands, String detached) {

    public static final Offer NONE = new Offer("", "");

    /** Returns whether one of these texts has a type. */
    public static boolean has(String types, String type) {
      return !types.isEmpty() && (' ' + types + ' ').contains(' ' + type + ' ');
    }

    static Offer of(TaggedFields fields) {
      return new Offer(
          fields.textOrEmpty(TaggedFields.Field.AGENT_COMMANDS),
          fields.textOrEmpty(TaggedFields.Field.DETACHED_COMMANDS));
    }

    TaggedFields addTo(TaggedFields fields) {
      return fields
          .with(TaggedFields.Field.AGENT_COMMANDS, commands.isEmpty() ? null : commands)
          .with(TaggedFields.Field.DETACHED_COMMANDS, detached.isEmpty() ? null : detached);
    }
  }

  /**
   * A workflow definition from the catalog.
   *
   * @param source the definition in canonical JSON
   */
  public record Definition(String workflow, long version, byte[] source) {

    /**
     * The versions from here on are not in the catalog: they belong to {@code distric task run}.
     */
    public static final long HOST_RUN_VERSION_MIN = 1L << 48;

    /** Begins a first line with the level of a meaning. */
    private static final String MEANING = "meaning ";

    /**
     * Creates a definition.
     *
     * @param meaning empty if the workflow inherits the meaning of its partition
     */
    public static Definition of(
        String workflow, long version, String json, Optional<Meaning> meaning) {
      String text = meaning.map(own -> MEANING + own.level() + "\n" + json).orElse(json);
      return new Definition(workflow, version, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the workflow with its constants. */
    public String json() {
      String text = new String(source, StandardCharsets.UTF_8);
      return text.startsWith(MEANING) ? text.substring(text.indexOf('\n') + 1) : text;
    }

    /** Returns the meaning of the workflow, unless it inherits that of its partition. */
    public Optional<Meaning> meaning() {
      String text = new String(source, StandardCharsets.UTF_8);
      return text.startsWith(MEANING)
          ? Optional.of(
              Meaning.ofLevel(Integer.parseInt(text, MEANING.length(), text.indexOf('\n'), 10)))
          : Optional.empty();
    }
  }
}
