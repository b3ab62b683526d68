package io.distric.verticle.bulk;

import io.distric.access.AuditText;
import io.distric.access.Sha256;
import io.distric.cause.ReleasedTexts;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.erasure.copies.Mentions;
import io.distric.verticle.repair.GivenValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** The parts of a bulk action's request that can be personal data. */
final class BulkValues {

  private static final String PAYLOAD = "payload";
  private static final Set<String> OF_BODY = Set.of("reason", PAYLOAD, GivenValues.CARRY);
  private static final Set<String> OF_FILTER =
      Set.of("label", "business_key", "message", "search", "error_text");
  private static final String FILTER = "filter";
  private static final Pattern HASH = Pattern.compile("sha256:\\p{XDigit}{64}");

  /** Stands in a stored request for an erased value. It is also valid as a label. */
  static final Value ERASED = new Value.Text("erased:value");

  private static final Value ELSEWHERE = new Value.Text("…");

  private BulkValues() {}

  /** Returns the audit record of a request. It leaves out the payload of a signal. */
  static AuditText audit(String id, boolean dryRun, Value.Fields body) {
    LinkedHashMap<String, Value> shown = new LinkedHashMap<>(body.fields());
    shown.remove(PAYLOAD);
    LinkedHashMap<String, Value> details = new LinkedHashMap<>();
    Value.Fields rest =
        replaced(
            new Value.Fields(shown),
            (name, value) -> {
              details.put(name, value);
              return ELSEWHERE;
            });
    return new AuditText(
        ReleasedTexts.BULK_ACTION + id + (dryRun ? " as a dry run: " : ": ") + Json.text(rest),
        details.isEmpty() ? "" : Json.text(new Value.Fields(details)));
  }

  /** Returns whether the audit record of a stored request has values that can be erased. */
  static boolean hasAudited(String json) {
    return !audit("", false, parse(json)).details().isEmpty();
  }

  /** Returns whether a stored request names erased data. */
  static boolean names(String json, Mentions mentions) {
    return mentions.hasInstance(json)
        || freeValues(parse(json)).stream().anyMatch(it -> isMentioned(it, mentions));
  }

  /** Returns a stored request without any value that can be personal data. */
  static String erased(String json) {
    return changed(json, (_, _) -> ERASED);
  }

  /**
   * Returns the request to keep after the end of an action. A hash of the payload is enough to
   * recognize a repeated request. An erasure of an earlier release has replaced only some values.
   */
  static String ended(String id, String json) {
    if (freeValues(parse(json)).contains(ERASED)) {
      return erased(json);
    }
    return changed(json, (name, value) -> name.equals(PAYLOAD) ? hashed(id, value) : value);
  }

  private static Value hashed(String id, Value payload) {
    return payload instanceof Value.Text(String text) && HASH.matcher(text).matches()
        ? payload
        : new Value.Text("sha256:" + Sha256.hex(id + Json.text(payload)));
  }

  private static Value.Fields parse(String json) {
    return (Value.Fields) Json.trusted(json.getBytes(StandardCharsets.UTF_8));
  }

  private static String changed(String json, BiFunction<String, Value, Value> change) {
    Value.Fields body = parse(json);
    Value.Fields rest = replaced(body, change);
    return rest.equals(body) ? json : Json.text(rest);
  }

  private static List<Value> freeValues(Value.Fields body) {
    List<Value> all = new ArrayList<>();
    var _ =
        replaced(
            body,
            (_, value) -> {
              all.add(value);
              return value;
            });
    return all;
  }

  private static boolean isMentioned(Value value, Mentions mentions) {
    if (value instanceof Value.Fields(var fields)) {
      return fields.values().stream().anyMatch(it -> isMentioned(it, mentions));
    }
    if (value instanceof Value.Items(var items)) {
      return items.stream().anyMatch(it -> isMentioned(it, mentions));
    }
    return value instanceof Value.Text(String text) && mentions.isIn(text);
  }

  private static Value.Fields replaced(Value.Fields body, BiFunction<String, Value, Value> change) {
    SequencedMap<String, Value> all = replaced(body, OF_BODY, change);
    if (all.get(FILTER) instanceof Value.Fields filter) {
      all.put(FILTER, new Value.Fields(replaced(filter, OF_FILTER, change)));
    }
    return new Value.Fields(all);
  }

  private static SequencedMap<String, Value> replaced(
      Value.Fields object, Set<String> names, BiFunction<String, Value, Value> change) {
    LinkedHashMap<String, Value> all = new LinkedHashMap<>(object.fields());
    all.replaceAll((name, value) -> names.contains(name) ? change.apply(name, value) : value);
    return all;
  }
}
