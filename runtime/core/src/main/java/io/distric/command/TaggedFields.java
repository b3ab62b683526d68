package io.distric.command;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Additional fields of a command or a workflow instance. Releases can add fields without a new
 * format: each field has a number and a value, and can be marked as required. Releases refuse data
 * with an unknown required field. Other unknown fields have no effect, but are stored again.
 * Immutable.
 */
public final class TaggedFields {

  public static final TaggedFields NONE = new TaggedFields(new byte[0], 0);

  private static final Field[] KNOWN = Field.values();

  /** A field that this release knows. */
  public enum Field {
    /** Who sent the message: the IP address of the client. */
    SENDER(1),
    /** Value of the option {@code affinity} of the rule's action. */
    AFFINITY(2),
    /** Name of the client that sent the message. Required, because clients share worker slots. */
    CLIENT(3, true),
    /** The child workflows of an instance, see {@link ChildWorkflows}. */
    CHILD_WORKFLOWS(4),
    /** The step that runs a nested instance, see {@code InstanceRecord.Parent}. */
    PARENT(5),
    /** Lease of lost workers in milliseconds. Only exclusive tasks need it. */
    LEASE(6),
    /** How far an attempt has come that was handed back, unless it was refused. */
    PROGRESS(300),
    /** How far the request of a failed attempt got, if its worker says so. */
    DELIVERY(560),
    /** Present if the HTTP tasks of an instance get their idempotency keys percent-encoded. */
    ENCODED_KEYS(561),
    /** The commands of an agent with reserved slots. */
    AGENT_COMMANDS(301, true),
    /** The detached task types of a worker with reserved slots. */
    DETACHED_COMMANDS(302, true),
    /** Earlier attempts of the tasks, as a JSON list. */
    PAST_ATTEMPTS(10),
    /** The maximum number of running instances with the same business key, see {@link KeyLimit}. */
    KEY_LIMIT(7),
    /** Time of a delayed start in milliseconds since the epoch. */
    STARTS_AT(8),
    /** The limits and the size of a batch, see {@link Batch}. */
    BATCH(150, true),
    /** The further senders of a batch, and those of changed inputs. See {@link Starter}. */
    BATCH_SENDERS(151, true),
    /** Present if an instance repeats a batch with several items, see {@link Batch}. */
    REPEATED_BATCH(270),
    /** Time in milliseconds after a start in which no instance with the same key starts. */
    COOLDOWN(152, true),
    /** Present if a workflow has {@code once}, but no key has selected the partition of its run. */
    WITHOUT_PARTITION_KEY(500, true),
    /** What the leader has found for the key of a run in all partitions, see {@code UsedKey}. */
    USED_ELSEWHERE(585, true),
    /** Marks a start that {@code other_input} has failed, see {@code OtherInputs}. */
    OTHER_INPUT(540, true),

    /** The time for which a schedule planned the message, see {@link PlannedTime}. */
    PLANNED_TIME(9),
    /** Present if a client has run a schedule outside of its planned times. */
    MANUAL_RUN(171),
    /** The span of the message, see {@link TraceParent}. Only traced messages have it. */
    TRACE(20),
    /** The {@link TraceContext} of the client, if the span of the message does not replace it. */
    CLIENT_TRACE(21),
    /** How a message violates its schema, or the input of a child workflow its types. */
    VIOLATIONS(18),
    /** The record of a source that contained the message, see {@link SourceOffset}. */
    SOURCE_OFFSET(24, true),
    /** The idempotency key of a signal. Releases without it run at levels that ignore it. */
    SIGNAL_KEY(41),
    /** The beginning of the default idempotency keys of a run. Older levels ignore it. */
    START_KEY(43),
    /** The choice of default keys with which a batch or a postponed start has begun. */
    DEFAULT_KEYS(44),
    /** More fields of the error of a failed attempt, as a JSON object. */
    ERROR_DETAILS(61),
    /** The lines that a reported attempt has logged, see {@link LogLines}. */
    LOG(90),
    /** The logs of the attempts of an instance, see {@code AttemptLogs}. */
    ATTEMPT_LOGS(91),
    /** The details of the errors of tasks in a stored instance, see {@code StoredDetails}. */
    TASK_ERRORS(92),
    /** The faults of the conditions of an instance, see {@code ConditionFault}. */
    CONDITION_FAULTS(93),
    /** Number of tasks {@code message.send} that have led to a message. */
    CHAIN_DEPTH(62),
    /** The message of a compensated or cancelled instance as JSON, for its retry. */
    MESSAGE(42),
    /** The reply of the rules to a message, as JSON. */
    REPLY(70, true),
    /**
     * Present if windows have not counted a message, so that its leader must refuse it. Not stored.
     */
    UNCOUNTED(71, true),
    /** The signals that rules send for a message, see {@link MessageSignals}. */
    SIGNALS(50, true),
    /** The business key that a child workflow declares. Its outer instance can have another one. */
    CHILD_KEY(51, true),
    /**
     * The roles of a signal's or message's sender, see {@link SenderRoles}. Older levels ignore it.
     */
    ROLES(85),
    /** Number of days for which the id of an endpoint's message is remembered at least. */
    ID_DAYS(109),
    /** The client that started the instance which this one repeats, see {@link Starter}. */
    STARTED_BY(112),
    /** Present if the starter of an instance had {@link SenderRoles#UNIDENTIFIED}. */
    STARTER_UNIDENTIFIED(113),
    /** The inserted steps that a move runs, see {@link MoveOptions}. */
    RUN_STEPS(160, true),
    /** Present if a move also retries the instance. */
    THEN_RETRY(161, true),
    /** The carried values that a move gives, see {@link MoveOptions}. */
    CARRIED_VALUES(280, true),
    /** Present if a retry or a move is confirmed, see {@link EngineFeature#CONFIRMED_RETRIES}. */
    UNRECORDED_ACCEPTED(189, true),
    /** The step of a {@link Retry.Repair}. */
    REPAIRED_STEP(162, true),
    /** The result of a {@link Retry.Repair}, as JSON. */
    SUPPLIED_RESULT(163, true),
    /** The input of the instance that a restart changes, or that has completed. */
    EARLIER_INPUT(164, true),
    /** Present if a start is only checked, see {@link EngineFeature#RESTARTS_AFTER_UNDO}. */
    TRIAL_START(185, true),
    /** Present if a dead letter undoes its effects instead of going on. */
    UNDO(186, true),
    /** Present if {@code on_failure} may have sent its first keys before an upgrade. */
    FAILED_BEFORE(187),
    /** How many instances like a nested one can run at the same time, see {@code NestedLoad}. */
    PARALLEL(188),
    /** The workflow instances around a child workflow, see {@code Ancestors}. */
    ANCESTORS(219),
    /** Which plans an instance uses if a definition has two, see {@code PlanAge}. */
    PLAN_AGE(420),
    /** Present if a start comes from an upgraded catalog, see {@link UpgradeMark}. */
    UPGRADED(700, true),
    /** The inputs of the tasks of an ended instance, see {@code SentInputs}. */
    SENT_INPUTS(165),
    /** The effects of an instance that stand, see {@code StandingEffects}. */
    EFFECTS(180),
    /** Those of its effects whose rounds the carried values do not include. */
    UNCOUNTED_EFFECTS(330),
    /** Those that its optional children and loops have left behind; absent if there are none. */
    STRANDED_EFFECTS(640),
    /** When an instance has last failed, if none of its own steps has ended at that time. */
    FAILED_AT(641),
    /** Why an instance has ended, see {@code EndReason}. */
    END_REASON(720),
    /** What its end has left wrong, see {@code Trouble}. */
    TROUBLES(721),
    /** Present if an instance, or one that it repeats, can have taken signals without a trace. */
    UNTRACED_SIGNALS(642),
    /** The effects of the signals of ended instances, see {@code SignalEffects}. */
    SIGNAL_EFFECTS(331),
    /** Present if a restart takes repeated signals although their effects stand. */
    RESEND_SIGNALS(332),
    /**
     * Why the restart of an instance has not got a repeated signal, in the result of that signal.
     */
    WITHHELD_SIGNAL(333),
    /** The detached starts of an ended instance and of those before it, which a restart omits. */
    DETACHED_STARTS(190),
    /** The keys of the undone effects of ended instances, see {@code UndoneKeys}. */
    UNDONE_KEYS(760),
    /**
     * Present if a detached start with {@code on_running} has opened an instance, or one it
     * repeats.
     */
    KEY_OWNER(191),
    /** The state of an ended instance as JSON, see {@code ShownState}. */
    STATE(210),
    /** Why the state of an ended instance could not be computed. */
    STATE_ERROR(211),
    /** The ids of the signals that an instance held at its end, see {@code SignalProgress}. */
    HELD_SIGNALS(212),
    /** The ids of the signals on which an instance was working at its end. */
    TAKEN_SIGNALS(213),

    /**
     * The signals after which optional steps of an ended instance have failed, with these steps.
     */
    STEPS_FAILED_AFTER_SIGNALS(214),

    /** Present if a signal is repeated for the restart of the instance that has got it. */
    AFTER_RESTART(215),
    /** Milliseconds for which the records and events of an instance are kept at most. */
    RETENTION(230),
    /** The longest retention of the versions that an instance has left for a shorter one. */
    RETENTION_BEFORE_MOVE(231),
    /** The client that retries an instance by a new start. */
    RETRIED_BY(114),
    /** The approvals that an ended instance has not passed, see {@code Protection}. */
    PROTECTIONS(115),
    /** The signals for which an open instance waits as a JSON list, in query results. */
    AWAITED_SIGNALS(86),
    /** The first signals that an instance holds as a JSON list, in query results. */
    WAITING_SIGNALS(820),
    /** The number of all signals that it holds. */
    WAITING_SIGNAL_COUNT(821),
    /** The steps that wait for earlier ones as a JSON list, in an instance read by its id. */
    LATER_STEPS(740),
    /** Present if a message comes from the dead letters, and so must not answer an approval. */
    DELIVERED_AGAIN(800, true),
    /** Present if a signal may be dropped. */
    SIGNAL_DROP(822),
    /** The engine time at which a repeated signal has first arrived. */
    FIRST_ARRIVAL(823),
    /** The wait that a signal names. */
    SIGNAL_STEP(240, true),
    /** The partition key of the message that started an instance with a business key. */
    MESSAGE_KEY(52),
    /** The partition of an instance, see {@code HomePartition}. */
    HOME_PARTITION(430),
    /** The subject of the message that started an instance, see {@code SubjectFields}. */
    SUBJECT(255),
    /** The {@link Labels} of an instance. */
    LABELS(140),

    /** Why an instance lacks labels that its workflow declares, see {@link ViolationText}. */
    LABEL_FAULTS(141),

    /** Names of the labels that are declared as times or durations, separated by spaces. */
    TIME_LABELS(142),

    /** The pause for which an open instance waits, see {@link PauseMark}. */
    PAUSE(170, true),
    /** Why an open instance has not started, in query results. */
    WAITING_FOR(16),
    /** The business key of an instance. */
    BUSINESS_KEY(17);

    private final int number;
    private final long key;

    /** Creates an optional field. */
    Field(int number) {
      this(number, false);
    }

    /** Creates a field. Its number is part of the format and must not be changed or reused. */
    Field(int number, boolean required) {
      this.number = number;
      this.key = 2L * number + (required ? 1 : 0);
    }
  }

  /**
   * The fields, ordered by their number: for each one the number times 2, plus 1 if the field is
   * required, and then the value.
   */
  private final byte[] encoded;

  /** Has the {@link #bit} of each field. Most searches are for absent fields, and end here. */
  private final long bits;

  private TaggedFields(byte[] encoded, long bits) {
    this.encoded = encoded;
    this.bits = bits;
  }

  /** Several numbers share a bit. */
  private static long bit(int number) {
    return 1L << (number % Long.SIZE);
  }

  /** Returns a field as text, or null if it is absent. */
  public @Nullable String text(Field field) {
    WireReader in = find(field);
    return in == null ? null : in.text();
  }

  /** Returns a field that is not text, or null if it is absent. */
  public byte @Nullable [] bytes(Field field) {
    WireReader in = find(field);
    return in == null ? null : in.bytes();
  }

  /** Returns a reader at the value of a field, or null if the field is absent. */
  private @Nullable WireReader find(Field field) {
    if ((bits & bit(field.number)) == 0) {
      return null;
    }
    WireReader in = new WireReader(encoded);
    while (in.remaining() > 0) {
      int number = number(in.varint());
      if (number == field.number) {
        return in;
      }
      in.skipBytes();
    }
    return null;
  }

  /** Returns a field as text, or an empty text if it is absent. */
  public String textOrEmpty(Field field) {
    String text = text(field);
    return text == null ? "" : text;
  }

  /** Returns a copy with a field, or these fields if the value is null. */
  public TaggedFields with(Field field, @Nullable String value) {
    return value == null ? this : withBytes(field, value.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a copy with a field that is not text. */
  public TaggedFields withBytes(Field field, byte[] value) {
    return withBytes(field, value, value.length);
  }

  /** Does the same with the bytes of a writer. */
  public TaggedFields withBytes(Field field, WireWriter value) {
    return withBytes(field, value.buffer(), value.size());
  }

  private TaggedFields withBytes(Field field, byte[] value, int length) {
    WireWriter head = new WireWriter(0);
    head.varint(field.key);
    head.varint(length);
    Cursor own = new Cursor(encoded);
    while (own.key < field.key) {
      own.next();
    }
    int from = own.start;
    if (own.key == field.key) {
      own.next();
    }
    // Values can be large, so each byte is copied only once.
    int rest = encoded.length - own.start;
    ByteBuffer out = ByteBuffer.allocate(from + head.size() + length + rest);
    out.put(encoded, 0, from).put(head.buffer(), 0, head.size());
    out.put(value, 0, length).put(encoded, own.start, rest);
    return new TaggedFields(out.array(), bits | bit(field.number));
  }

  /** Returns the fields of both objects. If both have a field, uses the value of {@code more}. */
  public TaggedFields with(TaggedFields more) {
    if (encoded.length == 0 || more.encoded.length == 0) {
      return encoded.length == 0 ? more : this;
    }
    WireWriter out = new WireWriter(encoded.length + more.encoded.length);
    Cursor own = new Cursor(encoded);
    Cursor other = new Cursor(more.encoded);
    while (own.hasField() || other.hasField()) {
      if (own.key == other.key) {
        own.next();
      }
      (own.key < other.key ? own : other).moveTo(out);
    }
    return new TaggedFields(out.toByteArray(), bits | more.bits);
  }

  public TaggedFields without(Field field) {
    if (find(field) == null) {
      return this;
    }
    WireWriter out = new WireWriter(encoded.length);
    for (Cursor own = new Cursor(encoded); own.hasField(); ) {
      if (own.key == field.key) {
        own.next();
      } else {
        own.moveTo(out);
      }
    }
    return new TaggedFields(out.toByteArray(), bits);
  }

  /** Goes through encoded fields in their order. */
  private static final class Cursor {
    private static final long END = Long.MAX_VALUE;

    private final byte[] encoded;
    private final WireReader in;
    private int start;
    private long key;

    Cursor(byte[] encoded) {
      this.encoded = encoded;
      this.in = new WireReader(encoded);
      next();
    }

    boolean hasField() {
      return start < encoded.length;
    }

    void next() {
      start = encoded.length - in.remaining();
      key = hasField() ? in.varint() : END;
      if (hasField()) {
        in.skipBytes();
      }
    }

    /** Copies the current field, and continues with the next one. */
    void moveTo(WireWriter out) {
      out.raw(encoded, start, encoded.length - in.remaining() - start);
      next();
    }
  }

  /** Returns the size in bytes. */
  public int size() {
    return encoded.length;
  }

  /** Returns the fields in binary form. Callers must not change the array. */
  public byte[] encoded() {
    return encoded;
  }

  public static void write(WireWriter out, TaggedFields fields) {
    out.bytes(fields.encoded);
  }

  /** Reads the fields that {@link #write} has written. */
  public static TaggedFields read(WireReader in) {
    return of(in.bytes());
  }

  /**
   * Reads the fields from bytes that {@link #encoded} has returned.
   *
   * @throws DamagedBytesException if the bytes are invalid, or contain an unknown field that this
   *     release must not ignore
   */
  public static TaggedFields of(byte[] bytes) {
    long bits = 0;
    WireReader in = new WireReader(bytes);
    while (in.remaining() > 0) {
      long key = in.varint();
      if ((key & 1) == 1 && !isKnown(number(key))) {
        throw in.unknown("field " + number(key));
      }
      bits |= bit(number(key));
      in.skipBytes();
    }
    return bytes.length == 0 ? NONE : new TaggedFields(bytes, bits);
  }

  private static int number(long key) {
    return (int) (key >>> 1);
  }

  private static boolean isKnown(int number) {
    for (Field field : KNOWN) {
      if (field.number == number) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TaggedFields fields && Arrays.equals(encoded, fields.encoded);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(encoded);
  }

  /** Returns the known fields. */
  @Override
  public String toString() {
    Map<String, String> known = new TreeMap<>();
    for (Field field : Field.values()) {
      String value = text(field);
      if (value != null) {
        known.put(field.name(), value);
      }
    }
    return known.toString();
  }
}
