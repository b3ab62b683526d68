package io.distric.dsl.ast;

import io.distric.dsl.ast.Step.Approval;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SequencedSet;

/**
 * The options of steps, actions and schedules, in the order in which messages list them. Both
 * readers, editors, the JSON Schema and the reference take them from here.
 */
public enum OptionWord {
  TIMEOUT(Form.DURATION, "Time limit of an attempt: `30s`.", Place.DEFAULTS, Place.WAIT),
  RETRY(
      Form.RETRY,
      "Repeats failed tasks: `{ attempts: 3, backoff: exponential(1s, 1m), jitter: 20% }`.",
      Place.DEFAULTS),
  PRIORITY(
      Form.PRIORITY,
      "Priority of the task, 0 to 9. Tasks with a higher priority start first.",
      Place.DEFAULTS),
  DEADLINE(Form.DURATION, "Time limit of the whole workflow instance: `5m`.", Place.DEFAULTS),
  AFFINITY(
      Form.VALUE,
      "Tasks with the same value, such as `user.id`, prefer the same worker.",
      Place.DEFAULTS),
  IDEMPOTENCY_KEY(
      Form.VALUE,
      "Value by which other systems recognize repeated requests, such as `input.order`. It has"
          + " no effect in `defaults`.",
      Place.DEFAULTS),
  ISOLATION(
      Form.ISOLATION,
      "`\"process\"` or `\"wasm\"`: a plugin runs in a process of its own. `\"jvm\"`: it can run in"
          + " that of the worker.",
      Place.DEFAULTS),
  LIMITS(
      Form.LIMITS,
      "Runs a plugin in a process with limits: `{ memory: 64Mi, cpu: 500ms, network: false }`.",
      Place.DEFAULTS),
  LOCALITY(
      Form.VALUE,
      "Labels of workers: `require(host: input.host)`, `prefer(zone: \"eu-1a\")`.",
      Place.DEFAULTS),
  START_TIMEOUT(
      Form.DURATION_VALUE,
      "Longest wait for a worker, a slot or a limit: `2m`. The attempt then fails with"
          + " `not_started`. At a task or undo, `false` switches it off.",
      Place.DEFAULTS),
  CONCURRENCY(
      Form.VALUE,
      "Limits the running tasks with the same key, in all workflows: `{ key: input.host, max: 1"
          + " }`.",
      Place.DEFAULTS),
  FAIR(
      Form.VALUE,
      "Tasks with different values, such as `input.customer`, share the slots equally.",
      Place.DEFAULTS),
  CAPACITY(Form.VALUE, "Has no effect in this release.", Place.DEFAULTS),
  EXCLUSIVE(
      Form.BOOLEAN_VALUE,
      "`true`: never runs two attempts at the same time, even if a worker is lost.",
      Place.DEFAULTS),
  AT_MOST_ONCE(
      Form.BOOLEAN_VALUE,
      "`true`: never starts again by itself, even if its worker is lost.",
      Place.DEFAULTS),
  STRICT_INPUT(
      Form.BOOLEAN,
      "In `defaults`. `true`: an instance fails at once if an input is missing or has another"
          + " type.",
      Place.WORKFLOW),
  STRICT_VALUES(
      Form.STRICTNESS,
      "In `defaults`. `true`: a step fails if its condition reads a missing value, or compares"
          + " values of different types. `\"all\"`: also if its parameters do.",
      Place.WORKFLOW),
  STRICT_EFFECTS(
      Form.BOOLEAN,
      "`true`: status 500, 502 or 504, or an unexpected exception, leaves a possible effect.",
      Place.WORKFLOW,
      Place.TASK),
  READ_ONLY(
      Form.BOOLEAN,
      "`true`: the task changes nothing, so it is safe to repeat and needs no undo.",
      Place.TASK),
  AUTO_RETRY(
      Form.BOOLEAN,
      "In `defaults`. `true`: tasks and undos without a `retry` are repeated for about five"
          + " minutes, if this is safe.",
      Place.WORKFLOW),
  AUTO_UNDO(
      Form.BOOLEAN,
      "In `defaults`. `true`: a failure or cancellation runs the undos, up to the point of no"
          + " return.",
      Place.WORKFLOW),
  RETENTION(
      Form.DURATION,
      "In `defaults`. Ended instances, events and messages of the workflow are deleted after"
          + " this time, if the node keeps them longer: `1d`.",
      Place.WORKFLOW),

  KEY(Form.VALUE, "Business key of the instance, such as `order.id`.", Place.RUN),
  ON_RUNNING(
      Form.ON_RUNNING,
      "If an instance with the same `key` runs: `\"wait\"`, `\"skip\"` or `\"replace\"`."
          + " `\"postpone\"` moves a delayed start.",
      Place.RUN),
  PARALLEL(
      Form.INSTANCES,
      "Maximum number of instances with the same `key` that run at the same time.",
      Place.RUN),
  DELAY(Form.DURATION_VALUE, "Time before the start: `10m`.", Place.RUN),
  START_AT(Form.VALUE, "Time of the start, such as `order.pickup_at`.", Place.RUN),
  BATCH(
      Form.BATCH,
      "Collects the messages with the same `key` for one instance, whose input has `items`:"
          + " `{ max: 100, quiet: 5m, within: 1h }`.",
      Place.RUN),
  COOLDOWN(
      Form.DURATION_VALUE,
      "Time after a start in which no other instance with the same `key` starts: `1h`.",
      Place.RUN),
  OVERLAP(
      Form.VALUE,
      "If the last instance of a schedule still runs: `\"wait\"`, `\"skip\"` or `\"replace\"`."
          + " Default: both run.",
      Place.SCHEDULE),
  MISSED(
      Form.VALUE,
      "After a time without a running node: `\"each\"` runs the workflow for every missed time,"
          + " `\"once\"` only once.",
      Place.SCHEDULE),
  DAYS(
      Form.VALUE,
      "If the cron expression sets the day of the month and of the week: a day must match"
          + " `\"both\"`, or `\"either\"`.",
      Place.SCHEDULE),
  SIGNAL_KEY("key", Form.VALUE, "Business key of the instance that gets the signal.", Place.SIGNAL),
  CANCEL_KEY("key", Form.VALUE, "Business key of the instances to cancel.", Place.CANCEL),
  LABELS(
      Form.LABELS,
      "Selects all open instances with these labels: `{ customer: customer }`.",
      Place.SIGNAL,
      Place.CANCEL),
  KEEP(
      Form.DURATION,
      "How long the signal waits for an instance that has not started: `1h`.",
      Place.SIGNAL),
  DROP(
      Form.BOOLEAN,
      "`true`: if no instance takes it, it is dropped, and does not become a dead letter.",
      Place.SIGNAL,
      Place.CANCEL),

  SIGNAL_START(
      "start",
      Form.INPUT,
      "Starts the workflow with this input if no instance has the key: `{ id: id }`.",
      Place.SIGNAL),

  FOREACH_PARALLEL(
      "parallel",
      Form.COUNT,
      "Maximum number of `foreach` elements that run at the same time.",
      Place.FOREACH),
  KEEP_GOING(
      Form.COUNT,
      "A failed element of a `foreach` cancels no other. After this many failures, no further"
          + " element starts.",
      Place.FOREACH),
  EVERY(
      Form.DURATION,
      "Pause between the rounds of a `repeat`: `10s` or `0s`. Not needed if its rounds wait.",
      Place.REPEAT),
  MAX(Form.COUNT, "Maximum number of repetitions of a `repeat`.", Place.REPEAT),
  OPTIONAL(
      Form.BOOLEAN,
      "`true`: the workflow goes on if the step fails.",
      Place.TASK,
      Place.LOOP,
      Place.WAIT,
      Place.CHILD),
  SIGN(Form.VALUE, "For `notify.webhook`: signs the request.", Place.TASK, Place.UNDO),
  OK(
      Form.VALUE,
      "For `notify.webhook`: the statuses with which it completes. For a command: further exit"
          + " codes, such as `[1, 2]`.",
      Place.TASK,
      Place.UNDO),
  REFUSALS(
      Form.VALUE,
      "Those of the statuses 404, 405 and 415 that run `on refusal`: `[404]`. The others fail the"
          + " task.",
      Place.TASK),
  FAIL_IF(
      Form.VALUE,
      "Fails an attempt by its `result`: `not result.body.ok`, or `{ when: …, retry: false, effect:"
          + " false }`, or a list of them. `false` accepts each result.",
      Place.TASK,
      Place.UNDO),
  WHERE(
      Form.CONDITION,
      "A `wait` takes only signals for which this is true: `answer.result.id == item.id`.",
      Place.WAIT),
  ROLES(
      Form.ROLES,
      "The sender of the signal of a `wait` needs one of these roles: `[\"finance\"]`.",
      Place.WAIT),
  SEPARATE(
      Form.SEPARATION,
      "An approval refuses its starter, unless this is `false`. `true`: it also refuses each sender"
          + " who answered another such wait. `\"round\"`: it counts only the answers of its round,"
          + " and also refuses the senders of that round's signals.",
      Place.WAIT),
  SHOW(
      Form.INPUT,
      "The values that the person decides on in an `approval`: `{ amount: input.amount }`.",
      Place.WAIT),
  PAYLOAD(
      Form.FIELDS,
      "Fields that the signal of a `wait` must have: `{ ok: \"boolean\" }`.",
      Place.WAIT),
  UNTIL(Form.VALUE, "Time at which a `wait` times out: `input.due + 14d`.", Place.WAIT),
  UNDO_ON(
      Form.NAMES,
      "Signals of a `wait` after which the steps of its `while` are undone: `[\"paid\"]`.",
      Place.WAIT),
  ENDS_WITH_STEPS(
      Form.BOOLEAN,
      "`true`: a `wait` also completes when the steps of its `while` have ended.",
      Place.WAIT),
  MESSAGE(Form.VALUE, "Message of the error of a `fail` or `escalate`.", Place.FAIL),
  DETACHED(
      Form.BOOLEAN,
      "`true`: a step `workflow` only starts the other workflow, which lives on its own.",
      Place.CHILD),

  DETACHED_ON_RUNNING(
      "on_running",
      Form.SKIP_OR_FAIL,
      "With `detached`, if an instance has the same business key: `\"skip\"` or `\"fail\"`.",
      Place.CHILD),
  ALLOW_START(
      "start",
      Form.NAMES,
      "A direct start needs one of these roles. `[]`: only rules, schedules and other workflows"
          + " start the workflow.",
      Place.ALLOW),
  ALLOW_SIGNAL(
      "signal", Form.NAMES, "The sender of each signal needs one of these roles.", Place.ALLOW),
  ALLOW_READ(
      "read", Form.NAMES, "These roles may also read the `state` of each instance.", Place.ALLOW),

  ATTEMPTS(Form.COUNT, "Maximum number of attempts, including the first one.", Place.RETRY),
  BACKOFF(Form.BACKOFF, "`exponential(first, longest)` or `fixed(pause)`.", Place.RETRY),
  JITTER(Form.SHARE, "Random share of the delay: `20%`.", Place.RETRY),
  ON(
      Form.NAMES,
      "Error codes after which the task is repeated: `[\"timeout\", \"http_5xx\"]`. Default: all,"
          + " except errors that a repetition cannot solve.",
      Place.RETRY),
  BATCH_MAX(
      "max", Form.INSTANCES, "Maximum number of items of a `batch`. Default: 100.", Place.BATCH),
  QUIET(
      Form.DURATION_VALUE,
      "A `batch` starts when no item has arrived for this time: `5m`.",
      Place.BATCH),
  WITHIN(
      Form.DURATION_VALUE,
      "A `batch` starts at the latest this long after its first item: `1h`.",
      Place.BATCH),
  MEMORY(Form.VALUE, "Memory that the task can use: `64Mi`.", Place.LIMITS),
  CPU(Form.DURATION_VALUE, "Processor time of an attempt: `500ms`.", Place.LIMITS),
  NETWORK(Form.BOOLEAN_VALUE, "`false`: the task cannot open network connections.", Place.LIMITS),
  PROCESSES(Form.BOOLEAN_VALUE, "`false`: the task cannot start other programs.", Place.LIMITS),

  ONCE(
      Form.DURATION,
      "Skips each further start with this key, until this time after the end of the instance:"
          + " `30d`.",
      Place.KEY),
  OTHER_INPUT(
      Form.SKIP_OR_FAIL,
      "Beside `once`, for a second start with another input. By default, it is skipped and kept as"
          + " a dead letter. `\"skip\"` drops it, and `\"fail\"` makes it a failed instance.",
      Place.KEY),
  KEY_ON_RUNNING(
      "on_running",
      Form.SECOND_START,
      "A start while an instance with this key is open: `\"wait\"`, `\"skip\"` or `\"replace\"`.",
      Place.KEY);

  /** Where an option is valid. */
  public enum Place {
    /** The {@code defaults} of a workflow, and all other places that have {@link Options}. */
    DEFAULTS,
    TASK,
    UNDO,
    RUN,
    SCHEDULE,
    SIGNAL,
    CANCEL,
    /** Both kinds of loops. */
    LOOP,
    /** In YAML and JSON, these options are in the map below the key {@code foreach}. */
    FOREACH,
    /** In YAML and JSON, these options are in the map below the key {@code repeat}. */
    REPEAT,
    WAIT,
    FAIL,
    /** A step that runs another workflow. */
    CHILD,
    /** The clause {@code allow} of a workflow. */
    ALLOW,
    /** Inside the option {@code retry}. */
    RETRY,
    /** Inside the option {@code batch}. */
    BATCH,
    /** Inside the option {@code limits}. */
    LIMITS,
    /** Only the {@code defaults} of a workflow. */
    WORKFLOW,
    /** The clause {@code key} of a workflow. */
    KEY;

    /** Whether the model keeps the options of this place in {@link Options}. */
    public boolean hasTaskOptions() {
      return this == DEFAULTS || this == TASK || this == UNDO || this == RUN || this == SCHEDULE;
    }

    /** Whether the place is the value of the option with the same name. */
    public boolean isNested() {
      return this == RETRY || this == BATCH || this == LIMITS;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The values that an option takes. */
  public enum Form {
    /** Any expression. */
    VALUE(false),
    /** An expression that should be true or false. */
    BOOLEAN_VALUE(false),
    /** An expression that should be a duration. */
    DURATION_VALUE(false),
    CONDITION(false),
    ISOLATION(false),
    LIMITS(false),
    ON_RUNNING(false),
    SKIP_OR_FAIL(false),
    BATCH(false),
    /** A map from the names of labels to expressions. */
    LABELS(false),
    /** A map from names, such as the inputs of a workflow, to expressions. */
    INPUT(false),
    BOOLEAN(true),
    /** True, false, or {@code "all"}. */
    STRICTNESS(true),
    /** A duration, which the readers check if it is a literal. */
    DURATION(true),
    /** A whole number from 1. */
    COUNT(true),
    /** A whole number from 1 to 1000. */
    INSTANCES(true),
    PRIORITY(true),
    /** A percentage. */
    SHARE(true),
    /** A text, or a list of texts. */
    NAMES(true),
    /** A role, or a list of at least one role. */
    ROLES(true),
    /** A map from the names of fields to their types. */
    FIELDS(true),
    RETRY(true),
    BACKOFF(true),
    /** True, false, or {@code "round"}. */
    SEPARATION(true),
    /** One of the texts of {@link OptionWord#KEY_ON_RUNNING}. */
    SECOND_START(false);

    private final boolean constant;

    Form(boolean constant) {
      this.constant = constant;
    }

    /** Whether the readers check the value. Otherwise they keep it as an expression. */
    public boolean isConstant() {
      return constant;
    }
  }

  private final String word;
  private final Form form;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // an immutable list
  private final List<Place> places;

  OptionWord(Form form, String help, Place... places) {
    this("", form, help, places);
  }

  /** For an option whose word is not its name, because another option has the same word. */
  OptionWord(String word, Form form, String help, Place... places) {
    this.word = word.isEmpty() ? name().toLowerCase(Locale.ROOT) : word;
    this.form = form;
    this.help = help;
    this.places = List.of(places);
  }

  /** The key of the option in all forms of the language. */
  public String word() {
    return word;
  }

  public Form form() {
    return form;
  }

  /** One or two sentences in Markdown. */
  public String help() {
    return help;
  }

  /** The texts that the option can have as its value; empty if it has no such choice. */
  public List<String> texts() {
    return switch (this) {
      case ISOLATION -> List.of("process", "wasm", "jvm");
      case SEPARATE -> List.of(Approval.ROUND);
      case STRICT_VALUES -> List.of(Options.ALL_VALUES);
      case ON_RUNNING -> List.of("wait", "skip", "replace", StartOptions.POSTPONE);
      case DETACHED_ON_RUNNING ->
          Arrays.stream(Step.OnRunning.values()).map(Step.OnRunning::word).toList();
      case KEY_ON_RUNNING -> List.of("wait", "skip", "replace");
      case OTHER_INPUT -> List.of("fail", "skip");
      case OVERLAP -> List.of("skip", "wait", "replace");
      case DAYS -> List.of("both", Schedule.EITHER);
      case MISSED -> List.of("once", Schedule.EACH);
      default -> List.of();
    };
  }

  /** The places in the row of the option. {@link Place#DEFAULTS} implies others. */
  public List<Place> places() {
    return places;
  }

  public boolean isValidAt(Place place) {
    return places.contains(place)
        || (place.hasTaskOptions() && places.contains(Place.DEFAULTS))
        || (place == Place.DEFAULTS && places.contains(Place.WORKFLOW));
  }

  /** The options that are valid at any of the places. */
  public static List<OptionWord> of(Place... places) {
    return Arrays.stream(values())
        .filter(it -> Arrays.stream(places).anyMatch(it::isValidAt))
        .toList();
  }

  /** The words of the options that are valid at any of the places. */
  public static SequencedSet<String> words(Place... places) {
    return Collections.unmodifiableSequencedSet(
        new LinkedHashSet<>(of(places).stream().map(OptionWord::word).toList()));
  }
}
