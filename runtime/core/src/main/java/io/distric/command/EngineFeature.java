package io.distric.command;

/**
 * A decision of the engine, or a part of its stored data, that begins with an engine level.
 *
 * <p>An engine level is a version of the rules by which commands are processed. A log entry raises
 * it after an upgrade, see {@link Command.RaiseLevel}, so that all replicas change their behaviour
 * at the same point. A start decides the stored entries again, each at its own level.
 *
 * <p>So the features up to {@link #LEVEL_WORKING} serve only stored logs and snapshots, and no code
 * outside the state machines asks for them. A construct or command that nodes refuse below its
 * level needs no feature here, because no such entry exists.
 *
 * <p>Only levels are stored and sent, so the names and the order of the constants can change. The
 * level of a released feature never changes.
 */
public enum EngineFeature {

  /**
   * If an internal error occurs while a task is processed, the task fails and completed tasks are
   * undone. Without it, the report of the worker is dropped.
   */
  FAILURE_AFTER_INTERNAL_ERROR(2),

  /** If a task cannot be undone, the other tasks are undone nevertheless. */
  UNDO_AFTER_FAILED_UNDO(2),

  /**
   * Compensation waits for running tasks, and undoes tasks that may have had an effect although
   * they returned no result.
   */
  UNDO_OF_UNKNOWN_EFFECTS(3),

  /** Compensation also runs after a cancellation. */
  UNDO_AFTER_CANCELLATION(3),

  /** {@code retry.on} alone decides which errors are retried. */
  RETRY_BY_ERROR_CODE(3),

  /** The delay before a retry respects {@code Retry-After}. */
  RETRY_AFTER(3),

  /** In {@code on_failure}, all steps that depend on a failed step are skipped. */
  SKIP_AFTER_FAILED_STEP(3),

  /** A message that starts an invalid workflow is accepted, and the instance fails. */
  INVALID_WORKFLOW_FAILS_INSTANCE(3),

  /** Values in the URLs of HTTP tasks are encoded, except for {@code http.request}. */
  URL_ENCODING(3),

  /** Tasks of the oldest instances start first. */
  OLDEST_INSTANCE_FIRST(3),

  /**
   * Expressions accept timestamps without seconds or time, such as {@code 2026-01-15T12:00Z} and
   * {@code 2026-01-15}.
   */
  SHORT_TIMESTAMPS(3),

  /** Log entries, instances and snapshots can have {@link TaggedFields}. */
  TAGGED_FIELDS(4),

  /**
   * Tasks run only on workers that fit their option {@code locality}, and retries run on other
   * workers than the failed attempt, see {@code TaskDemand}.
   */
  TASK_LOCALITY(4),

  /**
   * A repeated cancellation has no effect. Without it, the instance ends before its tasks are
   * undone.
   */
  REPEATED_CANCELLATION(4),

  /** Workflows can contain {@code foreach}, {@code repeat}, {@code wait} and other workflows. */
  ALL_STEPS(5),

  /** Instances store their client, and clients share the worker slots. */
  CLIENT_SHARES(5),

  /** The next attempt of an {@code exclusive} task starts when the last one must have ended. */
  EXCLUSIVE_TASKS(5),

  /** Only an operator can start a task with the option {@code at_most_once} again. */
  AT_MOST_ONCE(5),

  /** Tasks with equal {@code affinity} prefer the same worker. */
  TASK_AFFINITY(5),

  /** Failed instances are kept as dead letters, so that an operator can retry them. */
  DEAD_LETTERS(5),

  /** Instances keep the earlier attempts of their tasks. */
  PAST_ATTEMPTS(5),

  /** Values in the URL of {@code http.request} are encoded. */
  URL_ENCODING_OF_REQUESTS(5),

  /** Expressions read messages and results with more than 512 levels, instead of missing values. */
  DEEP_VALUES(6),

  /** Compensation undoes tasks that fail with the code {@code effect_unknown}. */
  EFFECT_UNKNOWN_CODE(6),

  /**
   * An instance is {@code compensated} if tasks of its loops or child workflows were undone and it
   * leaves no other effect. Otherwise the undone tasks get new idempotency keys for a retry.
   */
  NESTED_UNDOS(6),

  /**
   * A retry continues elements, rounds and child workflows where they stopped, and repeats their
   * failed undo tasks.
   */
  NESTED_RETRIES(6),

  /** After a retry from a step, tasks and elements with other data get other idempotency keys. */
  KEYS_FOLLOW_DATA(6),

  /** Tasks keep their idempotency keys when their instance moves to another version. */
  KEYS_SURVIVE_MOVES(6),

  /** Tasks of a schedule get their idempotency keys from the schedule and the planned time. */
  KEYS_OF_SCHEDULES(6),

  /** The deadline of an instance ends it before a running task reports a time-out. */
  DEADLINE_BEFORE_TIMEOUT(6),

  /** The steps of {@code on_failure} also run if the deadline passes before the start. */
  ON_FAILURE_BEFORE_START(6),

  /**
   * A {@code foreach} whose results pass the size limit keeps only the parts that expressions read.
   * If these are too large, it fails at once.
   */
  REDUCED_LOOP_RESULTS(6),

  /** A child workflow stores how its input violates the declared types. */
  CHILD_INPUT_VIOLATIONS(6),

  /** The catalog can have connections, and HTTP tasks can use them. */
  CONNECTIONS(6),

  /** The error of a task keeps the fields that its worker reports, such as an HTTP status. */
  ERROR_DETAILS(6),

  /** The lines that an attempt has logged are kept with its instance. */
  TASK_LOGS(6),

  /** A task fails if expressions use its result, but cannot read it and would see it as missing. */
  READABLE_RESULTS(6),

  /** The built-in tasks of {@link TaskOwners#TYPES} run, unless their names belong to users. */
  TASK_OWNERS(6),

  /** A wait can need roles of the sender and declare a payload. Keys can have named roles. */
  APPROVALS(6),

  /** A signal with an idempotency key has its effect once. */
  SIGNAL_KEYS(6),

  /** A workflow can declare its business key. */
  WORKFLOW_KEYS(6),

  /** A wait can have several signals and a condition, and stores the name of its signal. */
  SIGNAL_CHOICE(6),

  /** {@code wait} accepts timestamps and durations as text, which is their form in inputs. */
  WAIT_FOR_TEXT(6),

  /** Error messages write durations as the rule language does: {@code 12s}, not {@code PT12S}. */
  DURATIONS_AS_IN_RULES(6),

  /** A temporary error does not rule out the effect that an earlier attempt may have had. */
  UNDO_OF_EARLIER_ATTEMPTS(6),

  /** A value in the URL of an HTTP task cannot change the rest of the path. */
  URL_PATH_PROTECTION(6),

  /** Connections can have the settings {@code rate} and {@code running}. */
  CONNECTION_LIMITS(7),

  /** In a nested instance that was undone only in part, the undone tasks get new keys. */
  KEYS_AFTER_PARTIAL_UNDOS(7),

  /**
   * A step remembers that nested instances had effects, also if a cancellation or a retry drops
   * their state. Its instance then needs {@code compensate} to end as {@code compensated}.
   */
  DROPPED_EFFECTS(7),

  /**
   * Endpoints have roles, and rules ask about the roles of senders. The event of a message has the
   * roles of its sender.
   */
  SENDER_ROLES(7),

  /**
   * If {@code retry.on} names {@code worker_lost}, it repeats a task that has lost many workers.
   */
  RETRY_AFTER_LOST_WORKERS(7),

  /** The time-out of an optional wait has an event of its own. */
  TIMED_OUT_EVENTS(7),

  /** A value in a URL cannot add a dot segment that appears only when a server decodes the path. */
  DECODED_PATH_PROTECTION(7),

  /** Each instance stores how its input violates the declared types, and receipts list this. */
  INPUT_VIOLATIONS(7),

  /** Windows take only a message of the node itself for the repetition of a generated id. */
  PRIVATE_GENERATED_IDS(7),

  /** The log {@code facts} recovers from a wall clock that was wrong for a short time. */
  FACTS_SURVIVE_WRONG_CLOCKS(7),

  /** Rules can have {@code uncount}, and the log {@code facts} takes messages out of windows. */
  UNCOUNT(7),

  /** A load that lacks memory replaces the unfinished loads of its table. */
  LOADS_REPLACE_LOADS(7),

  /**
   * Declared times and durations count in the operators of workflows, durations in ISO 8601 are
   * read, and negative positions count from the end of a list.
   */
  TYPED_EXPRESSIONS(7),

  /**
   * A known id of an endpoint gets its first receipt with any body, and can be remembered for
   * longer than other ids.
   */
  ENDPOINT_IDS(7),

  /**
   * A move includes the nested instances, computes timers again, skips steps that are inserted
   * before started ones, applies defaults of inputs, and can have {@link MoveOptions}.
   */
  SAFE_MOVES(7),

  /** The record of an ended instance has the inputs that its tasks were sent. */
  SENT_INPUTS(7),

  /** The task {@code decision.evaluate} is built in, see {@link TaskOwners}. */
  DECISION_TASKS(7),

  /** The log {@code facts} records when each window began, and takes fills and resets of keys. */
  WINDOW_FILLS(7),

  /**
   * Workflows can have {@code allow}, waits {@code separate}, and expressions can read {@code
   * instance.started_by}. Moves, retries and cancellations cannot avoid an approval.
   */
  GUARDS(7),

  /**
   * Waiting instances leave the heap. No result depends on where they are, but a leader then admits
   * more instances than a replica of an older release can hold. The timers, broadcasts and pauses
   * of one entry reach instances of a limited total size.
   */
  INSTANCES_ON_DISK(7),

  /**
   * A dead letter counts for its limit as one on disk. At the limit, those that a step {@code fail}
   * has ended are removed first, and each removal is an event.
   */
  DEAD_LETTERS_ON_DISK(8),

  /** A signal that an instance holds and never uses becomes an event. */
  UNUSED_SIGNALS(8),

  /**
   * A task that is skipped after a retry keeps the number of its attempts. Workers ignore an
   * attempt with a number that they have run before.
   */
  ATTEMPTS_AFTER_SKIP(8),

  /** An instance that waits for the business key of a paused one waits for that pause too. */
  PAUSED_QUEUES(8),

  /**
   * A retry waits for its business key instead of being refused, and a bulk action retries the
   * oldest dead letter first.
   */
  QUEUED_RETRIES(8),

  /** A restart can be checked without a start, and a dead letter can undo its effects before it. */
  RESTARTS_AFTER_UNDO(8),

  /** The engine counts the planned times of a schedule that started no instance. */
  SKIPPED_RUNS(8),

  /** Tasks can get their idempotency keys from the message, if its sender has chosen its id. */
  KEYS_OF_MESSAGES(8),

  /**
   * Workflows can have {@code state} and {@code allow.read}. An instance notes which signals its
   * steps still work on, and its record has its last state.
   */
  SHOWN_STATE(8),

  /**
   * Labels that are declared as times or durations, and business keys that are declared as numbers,
   * get their standard spelling, and each other spelling finds them.
   */
  TYPED_KEYS(8),

  /**
   * Instances record the missing values and wrong types that their conditions read. With the option
   * {@code strict_values}, these fail the step.
   */
  CONDITION_FAULTS(8),

  /** With the default limit, a load does not count the rows that it will replace. */
  ROOM_FOR_RELOADS(8),

  /** A move can change the type of a task that has had no attempt, or remove it. */
  MOVES_BEFORE_ATTEMPTS(8),

  /** A step can start a workflow that lives on its own. */
  DETACHED_STARTS(8),

  /** A {@code repeat} needs no {@code every}, and errors count its rounds as addresses do. */
  ROUNDS(8),

  /** The hash by which a repeated message is recognized covers no removed or replaced value. */
  HASHES_OF_STORED_FIELDS(8),

  /**
   * Guards follow an answer through the steps that read it, and cover the parameters of the tasks
   * behind it. The sender of a result counts as a starter, and a retry drops held answers.
   */
  APPROVED_VALUES(8),

  /**
   * The values of a step have a budget, and nested instances wait for the {@link Room} of their
   * partition.
   */
  MEMORY_BUDGET(8),

  /** The snapshot files of a partition can have only the changes since an earlier file. */
  INCREMENTAL_SNAPSHOTS(8),

  /** New instances keep a record of their effects, which undos, retries, moves and keys read. */
  EFFECT_RECORD(8),

  /** The tasks {@code table.get} and {@code workers.list} are built in, see {@link TaskOwners}. */
  READING_TASKS(9),

  /**
   * The labels of {@code locality} are computed for each task. Tasks can have {@code
   * start_timeout}, {@code concurrency} and {@code fair}.
   */
  COMPUTED_SCHEDULING(9),

  /** Tasks that lose a worker again take turns, and only a single suspect fails. */
  DIVIDED_SUSPECTS(9),

  /** Snapshots say since when the ready tasks have waited. */
  READY_TIMES(9),

  /**
   * A repeated signal reaches the restart of its instance. The receipt of a message follows its
   * kept signals, and an instance notes the signals that a retry loses and the failed steps.
   */
  SIGNAL_ADVICE(9),

  /** A move cannot complete the replacement of an approved task that an earlier move has begun. */
  REPLACED_TASKS(9),

  /** A record of effects keeps the keys of the effects that it only counts, and their elements. */
  COUNTED_KEYS(9),

  /**
   * After {@code repeat_max}, a retry also continues a loop with effects, or with a waiting child.
   */
  CONTINUED_ROUNDS(9),

  /**
   * Instances record the faults of the conditions inside parameters. With {@code strict_values:
   * "all"}, each fault of a parameter fails its step.
   */
  PARAMETER_FAULTS(9),

  /** Items of the catalog and versions of workflows store the release whose results they give. */
  STORED_MEANINGS(9),

  /** The values of a partition say which default idempotency keys new instances get. */
  CHOSEN_KEYS(9),

  /** An operator can confirm a retry or a move that is in doubt because effects have no record. */
  CONFIRMED_RETRIES(9),

  /** Kept messages have the keys of their windows, and move from the state to a journal. */
  STORED_DECISIONS(10),

  /** An attempt that its worker hands back after its code began has a possible effect. */
  HANDED_BACK(10),

  /**
   * New instances get a current plan beside one from before {@link #COMPUTED_SCHEDULING}. Old
   * instances ignore the computed options whose values they lack.
   */
  RENEWED_PLANS(10),

  /**
   * Coordinators store counts over time, and a bulk action can select by the end of an instance.
   */
  COUNTS_OVER_TIME(10),

  /** A signal can name its wait, and workflows can use {@code approval}. */
  NAMED_WAITS(10),

  /** The {@code signal} of a rule can have the option {@code start}. */
  STARTING_SIGNALS(10),

  /** A round that is cut short can count, and its instance names the effects that do not. */
  CUT_ROUNDS(10),

  /** After a restart, a repeated signal does not repeat an effect that stands. */
  WITHHELD_SIGNALS(10),

  /** A child workflow names the instances around it, so that a stream can select its events. */
  CHILD_EVENTS(10),

  /** The receipt of a signal that a restart has refused stores the cause. */
  STORED_CAUSES(10),

  /** A signal with {@code start} waits for the retry of a failed child workflow with its key. */
  FAILED_CHILDREN(11),

  /** The stored refusal of a withheld signal names the repeated tasks. */
  NAMED_REPEATS(11),

  /** The task {@code smtp.send} is built in, see {@link TaskOwners}. */
  MAIL_TASK(11),

  /** Workflows can have automatic retries, strict effects, and undos up to a point of no return. */
  SAFE_DEFAULTS(11),

  /**
   * A result fails its attempt if it meets a {@code fail_if}, or has broken JSON in {@code steps}.
   */
  RESULT_CONDITIONS(11),

  /** There is {@code escape_xml}, and HTTP tasks wait for a worker that has the parts they use. */
  HTTP_BODIES(11),

  /** After a move, no task gets the key of an earlier attempt of a changed undo. */
  REPLACED_UNDO_KEYS(11),

  /** Later rounds get new keys after an {@code undo_on}, also if a compensation follows it. */
  LATER_ROUND_KEYS(11),

  /** A {@code switch} in a stopped run keeps its case if a move changes the order of the cases. */
  MOVED_CASES(11),

  /** For rules and new instances, a text with only a date is that day in each time zone. */
  DATES_AS_DAYS(12),

  /** A leader looks up the keys of {@code once} in the other partitions, and marks used ones. */
  KEYS_OF_OTHER_PARTITIONS(12),

  /** Instances of a version without {@code once} keep their keys if the catalog has it. */
  KEYS_OF_OLDER_VERSIONS(12),

  /** The record of effects tells whether a dead letter stops a start with {@code "replace"}. */
  REPLACEMENTS_BY_RECORD(12),

  /** A record of effects notes which rounds were undone, so the rounds behind them get new keys. */
  UNDONE_ROUNDS(12),

  /** A {@code foreach} can have {@code keep_going}. */
  KEEP_GOING(12),

  /** Tasks in {@code steps} can have a block {@code on refusal}. */
  REFUSAL_BLOCKS(12),

  /** The record of effects marks the runs that an optional child or loop has left half done. */
  STRANDED_EFFECTS(12),

  /** A dead letter stores the time of its end, and an end says if signals lack their traces. */
  EXACT_ENDS(12),

  /** Retries and effects follow from how far the request of a failed attempt got. */
  REPORTED_DELIVERY(12),

  /** In new instances, HTTP tasks get keys outside printable ASCII percent-encoded. */
  ENCODED_KEYS(12),

  /** A server that does not answer leaves some slots of a task type to other servers. */
  ROOM_FOR_PARTNERS(12),

  /** A plan escapes values in requests, and has the safe defaults of workflows and approvals. */
  SAFE_PLANS(13),

  /** Status 429 and 503 use up no attempts of {@code retry} for five minutes. */
  PATIENT_RETRIES(13),

  /** The dead letters also have the signals, starts and input that nothing has used. */
  DEAD_REQUESTS(13),
  /** No limit removes dead letters, and the harmless ones expire. */
  KEPT_DEAD_LETTERS(13),

  /** Keys of windows and ids of counted messages move to disk, and are not dropped. */
  WINDOWS_ON_DISK(13),

  /** A {@code Retry-After} holds back all tasks of its connection. */
  CONNECTION_HOLDS(13),

  /** The id of a message counts within its topic, and a new Kafka topic needs a start time. */
  SAFE_SOURCES(13),

  /** Ids of messages and used keys move to the disk if the heap has no room for them. */
  IDS_ON_DISK(13),

  /** A start with {@code once} needs a claim of its key, and can run in any partition. */
  CLAIMED_KEYS(13),

  /** In new instances, a signal counts for a wait only if it has arrived by its {@code until}. */
  TIMELY_SIGNALS(13);

  /** The level of a new partition, before its first leader raises it. */
  public static final int LEVEL_MIN = 1;

  /** The lowest level at which work is taken. Only stored entries have a lower one. */
  public static final int LEVEL_WORKING = 12;

  /** The highest level that this release supports. */
  public static final int LEVEL_MAX = 13;

  private final int level;

  EngineFeature(int level) {
    this.level = level;
  }

  /** Returns the lowest engine level that has this feature. */
  public int level() {
    return level;
  }

  /** Returns whether an engine level has this feature. */
  public boolean isIn(int engineLevel) {
    return engineLevel >= level;
  }
}
