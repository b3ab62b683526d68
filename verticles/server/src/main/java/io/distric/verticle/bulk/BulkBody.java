package io.distric.verticle.bulk;

import io.distric.api.InstanceFilter;
import io.distric.api.Status;
import io.distric.command.MoveOptions;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.time.TimeArgument;
import io.distric.verticle.instances.Conditions;
import io.distric.verticle.instances.DeadLetterSelection;
import io.distric.verticle.instances.Exclusions;
import io.distric.verticle.instances.PageRequest;
import io.distric.verticle.instances.Signals;
import io.distric.verticle.instances.WorkflowMoves;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Acceptance;
import io.distric.verticle.repair.GivenValues;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the request for a bulk action. It refuses whatever it does not know, because an ignored
 * condition would select more instances than the client meant.
 */
final class BulkBody {
  static final String CONFIRMS = "confirms";

  private static final int RATE = 100;
  private static final int RATE_MAX = 10_000;
  private static final int REASON_LENGTH_MAX = 500;
  private static final int STEPS_MAX = 100;

  private static final List<String> SHARED =
      List.of("action", "filter", "all", "rate", "dry_run", CONFIRMS);
  private static final List<String> ACTIONS =
      List.of(
          "cancel",
          "signal",
          "retry",
          "restart",
          "discard",
          "move",
          "move_and_retry",
          "pause",
          "resume");
  private static final List<String> FLAGS =
      List.of("needs_attention", "approvals", "paused", "stranded_effects");
  private static final List<String> OF_DEAD_LETTERS =
      List.of("step", "error_text", "failed_from", "failed_before");
  private static final List<String> TEXTS =
      List.of(
          "status",
          "workflow",
          "rule",
          "message",
          "business_key",
          "label",
          "search",
          "waiting_for",
          "error_code",
          "created_from",
          "created_before",
          "ended_from",
          "ended_before",
          "failed_step",
          "error_kind",
          "end_reason",
          "parent");
  private static final List<String> CONDITIONS =
      Stream.of(TEXTS, FLAGS, OF_DEAD_LETTERS).flatMap(List::stream).toList();

  private final JsonBody body;

  /** Whether the body can have erased values. */
  private final boolean isStored;

  /** The keys that have a meaning for the action. */
  private final Set<String> known = new TreeSet<>(SHARED);

  private BulkBody(JsonBody body, boolean isStored) {
    this.body = body;
    this.isStored = isStored;
  }

  /** Reads a body that a node has stored. */
  static BulkRequest parse(String json) {
    return new BulkBody(new JsonBody(object(json)), true).request();
  }

  private static Value.Fields object(String json) {
    return (Value.Fields) Json.trusted(json.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a valid body with the business key and the labels of another filter. */
  static String withValuesOf(InstanceFilter other, String json) {
    SequencedMap<String, Value> body = new LinkedHashMap<>(object(json).fields());
    SequencedMap<String, Value> filter =
        new LinkedHashMap<>(((Value.Fields) Objects.requireNonNull(body.get("filter"))).fields());
    String key = other.businessKey();
    if (key != null) {
      filter.put("business_key", new Value.Text(key));
    }
    if (!other.labels().isEmpty()) {
      filter.put(
          "label",
          new Value.Items(other.labels().pairs().stream().<Value>map(Value.Text::new).toList()));
    }
    body.put("filter", new Value.Fields(filter));
    return Json.text(new Value.Fields(body));
  }

  /**
   * Leaves out the confirmed dry run, because a repeated command has made a new one.
   *
   * @param isUpgraded false: nodes of 2.2.0 can read the body, and no effect needs acceptance
   */
  static String toStore(Value.Fields body, boolean isUpgraded) {
    SequencedMap<String, Value> kept = new LinkedHashMap<>(body.fields());
    kept.remove(CONFIRMS);
    if (!isUpgraded) {
      kept.remove(Acceptance.ALL);
    }
    return new String(Json.write(new Value.Fields(kept)), StandardCharsets.UTF_8);
  }

  static BulkRequest read(JsonBody body) {
    return new BulkBody(body, false).request();
  }

  private BulkRequest request() {
    Map<String, List<String>> conditions = conditions();
    Conditions given = new Conditions(name -> conditions.getOrDefault(name, List.of()));
    InstanceFilter filter = PageRequest.filter(given);
    BulkOperation operation = operation(filter);
    Acceptance accepted = acceptance(operation);
    for (String key : body.fields().fields().keySet()) {
      if (!known.contains(key)) {
        throw RefusedException.badParameter(
            "the action '%s' has no key '%s'; %s"
                .formatted(operation.word(), key, Suggestion.hint(key, known)),
            key);
      }
    }
    if (!flag("all") && conditions.isEmpty()) {
      throw RefusedException.badParameter(
          "the filter has no condition; add one, or \"all\": true to select all instances",
          "filter");
    }
    BulkRequest request =
        new BulkRequest(
            operation,
            accepted,
            filter,
            closed(operation, filter, conditions.keySet()),
            Exclusions.of(given),
            OF_DEAD_LETTERS.stream().anyMatch(conditions::containsKey)
                ? DeadLetterSelection.of(given)
                : null,
            given.flag("needs_attention"),
            rate(),
            flag("dry_run"),
            new String(body.json("filter"), StandardCharsets.UTF_8),
            optionalText(CONFIRMS));
    requireReach(request);
    return request;
  }

  private Acceptance acceptance(BulkOperation operation) {
    boolean hasDoubts =
        operation instanceof BulkOperation.Retry || operation instanceof BulkOperation.Move;
    return Acceptance.of(
        name ->
            operation.action() != null && (hasDoubts || name.equals(Acceptance.ALL)) && flag(name));
  }

  /** A filter that only names a workflow must not run all its past instances again. */
  private static Set<Status> closed(
      BulkOperation operation, InstanceFilter filter, Set<String> conditions) {
    boolean restarts = operation instanceof BulkOperation.Restart;
    if (conditions.contains("status") || (restarts && conditions.contains("end_reason"))) {
      return filter.statuses().stream()
          .filter(operation.reachesClosed()::contains)
          .collect(Collectors.toUnmodifiableSet());
    }
    if (restarts) {
      throw RefusedException.badParameter(
          "a restart needs the filter 'status' or 'end_reason', which says how the instances have"
              + " ended",
          "filter");
    }
    return Set.of();
  }

  private static void requireReach(BulkRequest request) {
    if (!request.selectsClosed() && !request.selectsOpen() && !request.selectsDeadLetters()) {
      BulkOperation operation = request.operation();
      List<String> reach = new ArrayList<>();
      if (operation.reachesOpen()) {
        reach.add("open instances");
      }
      if (operation.reachesDeadLetters()) {
        reach.add("dead letters");
      }
      operation.reachesClosed().stream()
          .sorted()
          .forEach(it -> reach.add(it.word() + " instances"));
      String advice =
          operation instanceof BulkOperation.Retry
                  && request.filter().statuses().equals(Set.of(Status.COMPLETED))
              ? "; use the action 'restart'"
              : "";
      throw RefusedException.badParameter(
          "the action '%s' applies to %s, but the filter selects only other instances"
                  .formatted(operation.word(), String.join(" and ", reach))
              + advice,
          "filter");
    }
  }

  private Map<String, List<String>> conditions() {
    Value filter = value("filter");
    if (filter == null) {
      return Map.of();
    }
    if (!(filter instanceof Value.Fields(var given))) {
      throw RefusedException.badParameter("\"filter\" must be an object", "filter");
    }
    Map<String, List<String>> conditions = new HashMap<>();
    given.forEach((name, value) -> conditions.put(name, condition(name, value)));
    return conditions;
  }

  private static List<String> condition(String name, Value value) {
    if (!CONDITIONS.contains(name)) {
      throw RefusedException.badParameter(
          "unknown filter '%s', so nothing was changed; %s"
              .formatted(name, Suggestion.hint(name, CONDITIONS)),
          name);
    }
    // Nodes read the stored filter again, and must select the same instances.
    if ((name.endsWith("_from") || name.endsWith("_before"))
        && value instanceof Value.Text(String time)
        && !time.isEmpty()
        && TimeArgument.exact(time).isEmpty()) {
      throw RefusedException.badParameter(
          "%s must be a time with an offset such as 2026-01-31T08:00:00Z, not '%s'"
              .formatted(name, time),
          name);
    }
    if (FLAGS.contains(name)) {
      // A client that copies the query of a list has texts.
      boolean set =
          value instanceof Value.Text(String text) && !text.isEmpty()
              ? Parameters.flag(name, text)
              : flag(name, value);
      return List.of(Boolean.toString(set));
    }
    return name.equals("label") ? texts(name, value) : List.of(text(name, value));
  }

  private BulkOperation operation(InstanceFilter filter) {
    String action = body.text("action");
    return switch (action) {
      case "cancel" -> new BulkOperation.Cancel(reason("an operator cancelled it"), flag("now"));
      case "signal" -> signal();
      case "retry" -> new BulkOperation.Retry(value("from") == null ? null : body.text("from"));
      case "restart" -> new BulkOperation.Restart();
      case "discard" -> new BulkOperation.Discard();
      case "move" -> move(filter, false);
      case "move_and_retry" -> move(filter, true);
      case "pause" -> new BulkOperation.Pause(reason(""));
      case "resume" -> new BulkOperation.Resume();
      default ->
          throw RefusedException.badParameter(
              "there is no action '%s'; %s".formatted(action, Suggestion.hint(action, ACTIONS)),
              "action");
    };
  }

  private BulkOperation signal() {
    known.addAll(List.of("name", "payload", "step"));
    return new BulkOperation.Signal(
        body.text("name"),
        new String(body.json("payload"), StandardCharsets.UTF_8),
        Signals.step(body));
  }

  private BulkOperation move(InstanceFilter filter, boolean retry) {
    String workflow = filter.workflow();
    if (workflow == null) {
      throw RefusedException.badParameter("a move needs the filter 'workflow'", "workflow");
    }
    Value run = value("run");
    List<String> steps = run == null ? List.of() : texts("run", run);
    if (steps.size() > STEPS_MAX) {
      throw RefusedException.badParameter(
          "\"run\" can have at most " + STEPS_MAX + " steps", "run");
    }
    Value to = value("to");
    String version =
        to instanceof Value.Num
            ? new String(body.json("to"), StandardCharsets.UTF_8)
            : optionalText("to");
    return new BulkOperation.Move(
        workflow, WorkflowMoves.parseVersion(version), new MoveOptions(steps, retry, carry()));
  }

  private SortedMap<String, String> carry() {
    Value carry = value(GivenValues.CARRY);
    SortedMap<String, String> values = new TreeMap<>();
    if (carry == null || (isStored && carry.equals(BulkValues.ERASED))) {
      return values;
    }
    if (!(carry instanceof Value.Fields(var given))) {
      throw RefusedException.badParameter(
          "\"carry\" must be an object, such as {\"rounds.balance\": \"input.balance\"}",
          GivenValues.CARRY);
    }
    given.forEach((name, expression) -> values.put(name, text(name, expression)));
    return GivenValues.checked(values);
  }

  private String reason(String otherwise) {
    String reason = Objects.requireNonNullElse(optionalText("reason"), otherwise);
    if (reason.length() > REASON_LENGTH_MAX) {
      throw RefusedException.badParameter(
          "\"reason\" can have at most " + REASON_LENGTH_MAX + " characters", "reason");
    }
    return reason;
  }

  private int rate() {
    Value rate = value("rate");
    if (rate == null) {
      return RATE;
    }
    if (rate instanceof Value.Num(BigDecimal number)
        && number.signum() > 0
        && number.scale() <= 0
        && number.compareTo(BigDecimal.valueOf(RATE_MAX)) <= 0) {
      return number.intValue();
    }
    throw RefusedException.badParameter(
        "\"rate\" must be a whole number from 1 to " + RATE_MAX + ", in instances per second",
        "rate");
  }

  private @Nullable Value value(String key) {
    known.add(key);
    return body.fields().fields().get(key);
  }

  private @Nullable String optionalText(String key) {
    Value value = value(key);
    return value == null ? null : text(key, value);
  }

  private boolean flag(String key) {
    Value value = value(key);
    return value != null && flag(key, value);
  }

  private static boolean flag(String key, Value value) {
    if (value instanceof Value.Bool(boolean set)) {
      return set;
    }
    throw RefusedException.badParameter("\"" + key + "\" must be true or false", key);
  }

  private static String text(String key, Value value) {
    if (value instanceof Value.Text(String text) && !text.isBlank()) {
      return text;
    }
    throw RefusedException.badParameter("\"" + key + "\" must be a text that is not empty", key);
  }

  private static List<String> texts(String key, Value value) {
    return value instanceof Value.Items(var all) && !all.isEmpty()
        ? all.stream().map(each -> text(key, each)).toList()
        : List.of(text(key, value));
  }
}
