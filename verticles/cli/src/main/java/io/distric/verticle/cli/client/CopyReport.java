package io.distric.verticle.cli.client;

import io.distric.client.model.NamespaceCopies;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** Prints the copies of a namespace for {@code distric namespace recover}. */
record CopyReport(Terminal terminal, NamespaceCopies found) {

  /** Prints the last entry of each log of each copy. */
  void printEntries(OutputOption output) {
    if (output.json()) {
      terminal.print(AnswerJson.of(found).encode());
      return;
    }
    JsonArray rows = new JsonArray();
    for (NamespaceCopies.Copy copy : found.copies()) {
      String workedAt = copy.workedAt().map(Instant::toString).orElse("-");
      for (Object log : AnswerJson.of(copy).getJsonArray("logs")) {
        rows.add(
            ((JsonObject) log).put("coordinator", copy.coordinator()).put("worked_at", workedAt));
      }
    }
    if (!rows.isEmpty()) {
      new ItemList("coordinator", "log", "last_term", "last_index", "worked_at")
          .print(terminal, output, rows);
    }
  }

  void printWarnings() {
    for (NamespaceCopies.Copy copy : found.copies()) {
      String node = copy.coordinator();
      copy.unusable().ifPresent(why -> terminal.printError(node + " has no usable copy: " + why));
      copy.warnings()
          .forEach(
              why ->
                  terminal.printError(
                      "warning: the copy of %s may be old: %s".formatted(node, why)));
    }
    if (!found.unreachable().isEmpty()) {
      terminal.printError(
          ("warning: no answer from %s, which may have newer data. Make sure that they do not run:"
                  + " cut off from the cluster, they could run the same workflows")
              .formatted(String.join(", ", found.unreachable())));
    }
  }
}
