package io.distric.verticle.bulk;

import io.distric.access.AuditText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.erasure.copies.AuditErasure;
import io.distric.erasure.copies.Mentions;
import io.distric.verticle.repair.GivenValues;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiFunction;

/** The parts of a bulk action's request that can be personal data. */
final class BulkValues {

  private static final Set<String> OF_BODY = Set.of("reason", "payload", GivenValues.CARRY);
  private static final Set<String> OF_FILTER =
      Set.of("label", "business_key", "message", "search", "error_text");
  private static final String FILTER = "filter";

  /** Stands in a stored request for an erased value. It is also valid as a label. */
  static final Value ERASED = new Value.Text("erased:value");

  private static final Value ELSEWHERE = new Value.Text("…");

  private BulkValues() {}

  /** Returns the audit record of a request. It leaves out the payload of a signal. */
  static AuditText audit(String id, boolean dryRun, Value.Fields body) {
    LinkedHashMap<String, Value> shown = new LinkedHashMap<>(body.fields());
    shown.remove("payload");
    LinkedHashMap<String, Value> details = new LinkedHashMap<>();
    Value.Fields rest =
        replaced(
            new Value.Fields(shown),
            (name, value) -> {
              details.put(name, value);
              return ELSEWHERE;
            });
    return new AuditText(
        AuditErasure.BULK_ACTION + id + (dryRun ? " as a dry run: " : ": ") + Json.text(rest),
        details.isEmpty() ? "" : Json.text(new Value.Fields(details)));
  }

  /** Returns a stored request without the values that an erasure concerns. */
  static String erased(String json, Mentions mentions) {
    Value.Fields body = (Value.Fields) Json.trusted(json.getBytes(StandardCharsets.UTF_8));
    Value.Fields rest = replaced(body, (_, value) -> isMentioned(value, mentions) ? ERASED : value);
    return rest.equals(body) ? json : Json.text(rest);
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
