package io.distric.verticle.cli.session;

import io.distric.client.model.View;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints JSON objects as a table with a column for each field, as JSON, or only their ids. */
public final class ItemList {

  private final List<String> fields;

  /** Creates a printer for the given fields. The first one is the id. */
  public ItemList(String... fields) {
    this.fields = List.of(fields);
  }

  public void print(Terminal terminal, OutputOption output, Iterable<? extends View> items) {
    print(terminal, output, AnswerJson.ofAll(items));
  }

  public void print(Terminal terminal, OutputOption output, JsonArray items) {
    List<JsonObject> objects = items.stream().map(JsonObject.class::cast).toList();
    if (output.json()) {
      objects.forEach(item -> terminal.print(item.encode()));
    } else if (output.names()) {
      objects.forEach(item -> terminal.print(text(item, fields.getFirst())));
    } else {
      Table table =
          new Table(fields.stream().map(f -> f.toUpperCase(Locale.ROOT)).toArray(String[]::new));
      objects.forEach(
          item -> table.row(fields.stream().map(f -> text(item, f)).toArray(String[]::new)));
      table.print(terminal);
    }
  }

  /** Returns a printer for instances that also shows their open waits and waiting signals. */
  public ItemList withWaits() {
    return new ItemList(
        Stream.concat(fields.stream(), Stream.of("awaited_signals", "waiting_signals"))
            .toArray(String[]::new));
  }

  /** Returns the reason of an end as {@code --end-reason} takes it. */
  public static String endReason(JsonObject reason) {
    String name = reason.getString("name");
    return reason.getString("kind") + (name.isEmpty() ? "" : ":" + name);
  }

  private static String waitText(JsonObject wait) {
    return Stream.of("task_definition_id", "wait_id", "show")
        .filter(wait::containsKey)
        .map(it -> wait.getValue(it).toString())
        .collect(Collectors.joining(" "));
  }

  private static String text(JsonObject item, String field) {
    Object value = item.getValue(field);
    if (field.equals("error") && value instanceof JsonObject error) {
      // The message already quotes the beginning of the body, which is too long for a table.
      JsonObject shown = error.copy();
      shown.remove("body");
      return shown.toString();
    }
    if (field.equals("reason") && value instanceof JsonObject reason) {
      return reason.getString("message");
    }
    if (field.equals("end_reason") && value instanceof JsonObject reason) {
      return endReason(reason);
    }
    if (field.equals("awaited_signals") && value instanceof JsonArray waits) {
      return waits.stream()
          .map(it -> waitText((JsonObject) it))
          .distinct()
          .collect(Collectors.joining("; "));
    }
    if (field.equals("waiting_signals") && value instanceof JsonArray signals) {
      return signals.stream()
          .map(it -> ((JsonObject) it).getString("name"))
          .distinct()
          .collect(Collectors.joining(", "));
    }
    return Objects.toString(value, "-");
  }
}
