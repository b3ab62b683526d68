package io.distric.api;

import io.distric.codec.JsonText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The fields {@code status} and {@code body} in the details of a task's error, which the API shows.
 */
public final class ErrorFields {

  private static final List<String> SHOWN = List.of("status", "body");

  private ErrorFields() {}

  /** Writes the fields that the details of a failure have, into an open object. */
  public static void write(JsonText out, Event.Failure failure) {
    shown(failure.details()).forEach((name, value) -> out.name(name).raw(Json.write(value)));
  }

  /** Returns the HTTP status in the details of a failure; 0 if there is none. */
  public static int status(Event.Failure failure) {
    return shown(failure.details()).get("status") instanceof Value.Num(var status)
        ? status.intValue()
        : 0;
  }

  /** Returns details with only the shown fields, and without those that have more than a size. */
  public static String reduced(String details, int fieldBytesMax) {
    SequencedMap<String, Value> fields = shown(details);
    fields.values().removeIf(value -> Json.write(value).length > fieldBytesMax);
    return fields.isEmpty() ? "" : Json.text(new Value.Fields(fields));
  }

  private static SequencedMap<String, Value> shown(String details) {
    SequencedMap<String, Value> shown = new LinkedHashMap<>();
    try {
      if (!details.isEmpty()
          && Json.parse(details.getBytes(StandardCharsets.UTF_8))
              instanceof Value.Fields(var all)) {
        SHOWN.stream().filter(all::containsKey).forEach(name -> shown.put(name, all.get(name)));
      }
      return shown;
    } catch (MalformedJson e) {
      // Nothing checks the details that a worker reports.
      return shown;
    }
  }
}
