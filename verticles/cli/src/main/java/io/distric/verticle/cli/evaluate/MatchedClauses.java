package io.distric.verticle.cli.evaluate;

import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Prints the conditions of the rules that have matched a past message, with their values. */
final class MatchedClauses {

  private MatchedClauses() {}

  /** Prints nothing if the node has sent no clauses. */
  static void print(Terminal terminal, JsonObject explained) {
    List<JsonObject> matches =
        objects(explained, "rules").stream()
            .filter(it -> it.getBoolean("matched") && it.containsKey("clauses"))
            .toList();
    section(
        terminal,
        "rules that matched:",
        matches.stream().filter(it -> !it.getBoolean("shadow")).toList());
    section(
        terminal,
        "shadow rules that matched, without effect:",
        matches.stream().filter(it -> it.getBoolean("shadow")).toList());
  }

  private static void section(Terminal terminal, String heading, List<JsonObject> rules) {
    if (rules.isEmpty()) {
      return;
    }
    terminal.print(heading);
    for (JsonObject rule : rules) {
      String title = rule.getString("title");
      terminal.print("  " + rule.getString("rule_id") + (title.isEmpty() ? "" : ": " + title));
      objects(rule, "clauses").forEach(clause -> terminal.print("    " + line(clause)));
    }
    terminal.print("");
  }

  private static String line(JsonObject clause) {
    StringBuilder line = new StringBuilder();
    for (JsonObject part : objects(clause, "parts")) {
      line.append(part.getString("text"));
      if (part.containsKey("value")) {
        line.append(" (= ").append(part.getString("value")).append(')');
      }
    }
    return line.toString();
  }

  private static List<JsonObject> objects(JsonObject parent, String name) {
    return parent.getJsonArray(name, new JsonArray()).stream().map(JsonObject.class::cast).toList();
  }
}
