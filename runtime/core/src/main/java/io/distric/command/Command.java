package io.distric.command;

import static io.distric.command.Entry.Delivery.UNREPORTED;

import io.distric.command.Entry.AttemptProgress;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.Options;
import io.distric.dsl.match.Violation;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A change of a partition's state that is requested in a log entry. {@link RaiseLevel} explains the
 * engine levels.
 */
public sealed interface Command {

  /**
   * Accepts a message and runs the actions of the rules that matched it.
   *
   * @param client client that sent the message
   * @param messageId id of the message; unique for each client
   * @param bodyHash hash of the JSON value that the client sent, to detect another message with the
   *     same id. The first release hashed the bytes instead.
   * @param key partition key, or null
   * @param type declared message type, or null
   * @param receivedAt time of arrival in milliseconds since the epoch; {@code now()} in expressions
   * @param catalogVersion version of the catalog whose rules were evaluated
   * @param matched ids of the matching rules, in evaluation order
   * @param payload the message after all changes by rules, as JSON
   * @param changes fields that rules have changed
   * @param runs workflows to start
   * @param emits events to publish
   * @param fields additional fields, such as the sender; empty below engine level 4
   */
  record AcceptMessage(
      String client,
      String messageId,
      long bodyHash,
      @Nullable String key,
      @Nullable String type,
      long receivedAt,
      long catalogVersion,
      List<String> matched,
      byte[] payload,
      FieldChanges changes,
      List<Run> runs,
      List<Emit> emits,
      TaggedFields fields)
      implements Command {

    /** Returns how the message violates its schema. */
    public List<Violation> violations() {
      return ViolationText.read(fields.text(TaggedFields.Field.VIOLATIONS));
    }

    /** Returns the additional fields of a message. */
    public static TaggedFields fields(@Nullable String sender, List<Violation> violations) {
      return TaggedFields.NONE
          .with(TaggedFields.Field.SENDER, sender)
          .with(TaggedFields.Field.VIOLATIONS, ViolationText.write(violations));
    }

    /** Returns a copy with another hash. */
    public AcceptMessage withBodyHash(long hash) {
      return new AcceptMessage(
          client,
          messageId,
          hash,
          key,
          type,
          receivedAt,
          catalogVersion,
          matched,
          payload,
          changes,
          runs,
          emits,
          fields);
    }
  }

  /**
   * A workflow to start.
   *
   * @param ruleId rule that starts the workflow
   * @param version version of the workflow in the catalog that evaluated the message; {@link
   *     #NO_VERSION} if that catalog does not contain the workflow
   * @param input input of the workflow, a JSON object
   * @param options options of the rule's action
   * @param fields additional fields of the new instance, such as the affinity; empty below engine
   *     level 4
   */
  record Run(
      String ruleId,
      String workflow,
      long version,
      byte[] input,
      Options options,
      TaggedFields fields) {
    /** Version of a workflow that does not exist. */
    public static final long NO_VERSION = 0;

    /** Returns a copy with one more field. */
    public Run with(TaggedFields.Field field, String value) {
      return new Run(ruleId, workflow, version, input, options, fields.with(field, value));
    }

    /** Returns a copy with or without the {@link UpgradeMark}. */
    public Run marked(boolean isMarked) {
      return new Run(ruleId, workflow, version, input, options, UpgradeMark.set(fields, isMarked));
    }
  }

  /**
   * An event to publish.
   *
   * @param ruleId rule that publishes the event
   * @param data data of the event, a JSON object
   */
  record Emit(String ruleId, String topic, byte[] data) {}

  /** The report of an attempt that has run, with the lines that it has logged. */
  sealed interface EndAttempt extends Command {
    UUID task();

    int attempt();

    /** Returns the log of the attempt, see {@link EngineFeature#TASK_LOGS}. */
    LogLines log();

    /** Returns the same report with another log. */
    EndAttempt withLog(LogLines lines);
  }

  /**
   * Reports that a task attempt has completed.
   *
   * @param attempt number of the attempt; reports of earlier attempts are rejected
   * @param result result of the task as JSON
   */
  record CompleteTask(UUID task, int attempt, byte[] result, LogLines log) implements EndAttempt {

    /** Reports an attempt that has logged nothing. */
    public CompleteTask(UUID task, int attempt, byte[] result) {
      this(task, attempt, result, LogLines.NONE);
    }

    @Override
    public CompleteTask withLog(LogLines lines) {
      return new CompleteTask(task, attempt, result, lines);
    }
  }

  /**
   * Reports that a task attempt has failed.
   *
   * @param attempt number of the attempt; reports of earlier attempts are rejected
   * @param code error code that users see, such as {@code http_5xx}
   * @param exactCode detailed error code, such as {@code http_503}, or {@code code} again; {@code
   *     retry.on} accepts both
   * @param message explanation in one sentence
   * @param retryable false if another attempt would fail too
   * @param retryAfterMillis shortest delay before the next attempt; ignored below engine level 3
   * @param details more fields of the error that expressions can read, as a JSON object; or empty
   * @param delivery needs {@link EngineFeature#REPORTED_DELIVERY}
   */
  record FailTask(
      UUID task,
      int attempt,
      String code,
      String exactCode,
      String message,
      boolean retryable,
      long retryAfterMillis,
      String details,
      LogLines log,
      Delivery delivery)
      implements EndAttempt {

    /** Maximum length of {@code details}. The engine ignores longer ones. */
    public static final int DETAILS_MAX = 64 << 10;

    /** Reports an attempt that has logged nothing. */
    public FailTask(
        UUID task,
        int attempt,
        String code,
        String exact,
        String why,
        boolean retryable,
        long delay,
        String details) {
      this(task, attempt, code, exact, why, retryable, delay, details, LogLines.NONE, UNREPORTED);
    }

    /** Reports a failure without a detailed error code. */
    public FailTask(UUID task, int attempt, String code, String message, boolean retryable) {
      this(task, attempt, code, code, message, retryable, 0, "");
    }

    public FailTask withDetails(String json) {
      return with(json, log, delivery);
    }

    public FailTask withDelivery(Delivery reached) {
      return with(details, log, reached);
    }

    @Override
    public FailTask withLog(LogLines lines) {
      return with(details, lines, delivery);
    }

    private FailTask with(String json, LogLines lines, Delivery got) {
      return new FailTask(
          task, attempt, code, exactCode, message, retryable, retryAfterMillis, json, lines, got);
    }
  }

  /**
   * Reports that a worker hands an attempt back. The task can be assigned again, and this does not
   * count as a failure.
   *
   * @param attempt number of the attempt; reports of earlier attempts are rejected
   */
  record ReleaseTask(UUID task, int attempt, AttemptProgress progress) implements Command {

    /** Refuses an attempt before its code has begun. */
    public ReleaseTask(UUID task, int attempt) {
      this(task, attempt, AttemptProgress.REFUSED);
    }
  }

  /**
   * Reports that an attempt which the engine has given up does not run any longer. Its worker sends
   * this, or an operator. It can be repeated without further effect.
   */
  record ConfirmEnd(UUID task, int attempt, LogLines log) implements EndAttempt {

    /** Reports an attempt without its log. */
    public ConfirmEnd(UUID task, int attempt) {
      this(task, attempt, LogLines.NONE);
    }

    @Override
    public ConfirmEnd withLog(LogLines lines) {
      return new ConfirmEnd(task, attempt, lines);
    }
  }

  /** Only stores the lines that an attempt had sent to the leader, if its worker is lost. */
  record KeepLog(UUID task, int attempt, LogLines log) implements EndAttempt {

    @Override
    public KeepLog withLog(LogLines lines) {
      return new KeepLog(task, attempt, lines);
    }
  }

  /**
   * Reports that workers have stopped or cannot be reached. Their tasks are assigned again as new
   * attempts.
   *
   * @param sessions ids of the workers' sessions
   * @param leaseMillis after this time, the workers have stopped their exclusive tasks
   */
  record LoseWorkers(List<String> sessions, long leaseMillis) implements Command {}

  /** Runs the timers that are due. An entry without other commands needs it to assign tasks. */
  record Advance() implements Command {}

  /**
   * Cancels a workflow instance. From engine level 4 on, it can be repeated without further effect.
   *
   * @param reason reason that users see in the error of the instance
   * @param now whether the instance ends without undoing its tasks; ignored below engine level 4
   */
  record CancelInstance(UUID instance, String reason, boolean now, Requester requester)
      implements Command {

    /** Creates the command for an instance whose tasks have to be undone. */
    public CancelInstance(UUID instance, String reason) {
      this(instance, reason, false, Requester.UNKNOWN);
    }
  }

  /**
   * Sends a signal to a workflow instance. The step that has waited longest for it completes, also
   * in nested instances. If no step waits, the instance keeps the signal.
   *
   * @param payload JSON, which becomes the result of the step
   * @param sender name of the client that sends it
   * @param key idempotency key, or null; see {@link EngineFeature#SIGNAL_KEYS}
   * @param businessKey the business key by which the client has selected the instance, or null
   * @param roles roles of the sender, see {@link EngineFeature#APPROVALS}
   * @param afterRestart whether it repeats a signal to an instance that this one has restarted
   * @param step the name or id of the only wait that may take it, or null
   * @param drop whether it is dropped, and becomes no dead letter, if no step takes it
   * @param firstArrival engine time at which it has reached an instance before a restart; 0: never
   */
  record SendSignal(
      UUID instance,
      String name,
      byte[] payload,
      String sender,
      @Nullable String key,
      @Nullable String businessKey,
      List<String> roles,
      boolean afterRestart,
      @Nullable String step,
      boolean drop,
      long firstArrival)
      implements Command {

    public SendSignal {
      roles = List.copyOf(roles);
    }

    /** Creates the command for a signal that is not repeated after a restart. */
    public SendSignal(
        UUID instance,
        String name,
        byte[] payload,
        String sender,
        @Nullable String key,
        @Nullable String businessKey,
        List<String> roles) {
      this(instance, name, payload, sender, key, businessKey, roles, false, null, false, 0);
    }

    /** Creates the command for a signal without an idempotency key. */
    public SendSignal(UUID instance, String name, byte[] payload, String sender) {
      this(instance, name, payload, sender, null, null, List.of());
    }

    /** Returns a copy that names its wait, see {@link EngineFeature#NAMED_WAITS}. */
    public SendSignal at(@Nullable String wait) {
      return new SendSignal(
          instance,
          name,
          payload,
          sender,
          key,
          businessKey,
          roles,
          afterRestart,
          wait,
          drop,
          firstArrival);
    }
  }

  /**
   * Continues a workflow instance that has failed. Its completed steps keep their results.
   *
   * @param acceptsUnrecorded see {@link EngineFeature#CONFIRMED_RETRIES}
   */
  record RetryInstance(UUID instance, Requester requester, Retry way, boolean acceptsUnrecorded)
      implements Command {

    /** Creates the command without a confirmation. */
    public RetryInstance(UUID instance, Requester requester, Retry way) {
      this(instance, requester, way, false);
    }

    /** Creates the command without its requester. */
    public RetryInstance(UUID instance, Retry way) {
      this(instance, Requester.UNKNOWN, way);
    }
  }

  /**
   * Moves an open or failed workflow instance to another version of its workflow.
   *
   * @param definitions definitions that the partition may not know
   */
  record MoveInstance(
      UUID instance,
      long version,
      List<Entry.Definition> definitions,
      Requester requester,
      MoveOptions options)
      implements Command {

    public MoveInstance {
      definitions = List.copyOf(definitions);
    }

    /** Creates the command without its requester. */
    public MoveInstance(UUID instance, long version, List<Entry.Definition> definitions) {
      this(instance, version, definitions, Requester.UNKNOWN, MoveOptions.NONE);
    }
  }

  /** Removes a dead letter of any kind, so that it cannot be retried or delivered. */
  record DiscardDeadLetter(UUID instance) implements Command {}

  /** Delivers a dead letter that is a signal or a cancellation. */
  record DeliverDeadLetter(UUID id) implements Command {}

  /** Continues a detached step with the mark for the hash of its key, see {@code UsedKey}. */
  record ResumeDetached(UUID instance, int ordinal, long key, String mark) implements Command {}

  /** Adds input to the dead letters. Their limit does not refuse it if it {@code isAdmitted}. */
  record KeepInput(RefusedRecord.InvalidInput input, boolean isAdmitted) implements Command {}

  /** Removes failed instances above a limit. Only logs below engine level 13 have it. */
  record LimitDeadLetters(long bytesMax) implements Command {}

  /**
   * Removes data from the state, hides its events, and adds an entry to the list of erasures. It
   * can be repeated without further effect.
   */
  record Erase(Erasure erasure, List<ErasureTarget> targets) implements Command {

    public Erase {
      targets = List.copyOf(targets);
    }
  }

  /** Drops the ids that an erasure hides, when no coordinator has their data. */
  record ForgetErased(String erasure) implements Command {}

  /** Removes the log lines that arrived after the end of instances. */
  record ForgetLogs(List<UUID> instances) implements Command {

    public ForgetLogs {
      instances = List.copyOf(instances);
    }
  }

  /**
   * Limits the tasks of a type.
   *
   * @param limit limit for the whole cluster; {@link TaskLimit#NONE} removes it
   * @param partitions number of partitions, which share the limit
   */
  record LimitTasks(String type, TaskLimit limit, int partitions) implements Command {}

  /**
   * Limits the tasks that use a connection. The leader sends this command if the catalog has
   * another limit than the state.
   *
   * @param limit limit for the whole cluster; {@link TaskLimit#NONE} removes it
   * @param partitions number of partitions, which share the limit
   */
  record LimitConnection(String connection, TaskLimit limit, int partitions) implements Command {}

  /** Pauses some work. A repetition replaces the reason and the client, and keeps the time. */
  record PauseWork(Pause.Target target, String reason, String who) implements Command {}

  /** Ends a pause. It can be repeated without further effect. */
  record ResumeWork(Pause.Target target) implements Command {}

  /**
   * Sets a value of the cluster, such as a webhook. If the value changes, an event is published.
   *
   * @param key name of the value
   * @param value the new value; null: remove it
   * @param notice the event; null: none
   */
  record SetValue(String key, byte @Nullable [] value, @Nullable Notice notice)
      implements Command {}

  /**
   * An event about the cluster.
   *
   * @param type type of the event, such as {@code node.joined}
   * @param subject id of the node, or number of the catalog version, that the event is about
   * @param data data of the event, a JSON object
   */
  record Notice(String type, String subject, byte[] data) {}

  /**
   * Stores the offset up to which a part of a source was processed.
   *
   * @param part part of the source, see {@link SourceOffset}
   * @param next offset of the first record that is still to be processed
   * @param refused records with a lower offset that were refused, with the reasons
   */
  record AdvanceSource(String part, long next, List<RefusedRecord> refused) implements Command {

    public AdvanceSource {
      refused = List.copyOf(refused);
    }
  }

  /** Changes the limits of the engine to those in the configuration of the leader. */
  record Configure(EngineLimits limits) implements Command {}

  /**
   * Raises the engine level, which is a version of the engine's behaviour, when all voting members
   * of the log support it. A level below the current one is ignored.
   */
  record RaiseLevel(int level) implements Command {}
}
