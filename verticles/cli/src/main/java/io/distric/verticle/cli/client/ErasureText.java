package io.distric.verticle.cli.client;

import io.distric.client.model.BulkAction;
import io.distric.client.model.Erasure;
import java.util.ArrayList;
import java.util.List;

/** Describes an erasure for people. */
final class ErasureText {

  private ErasureText() {}

  static String summary(BulkAction action, Erasure erasure) {
    String state = action.status().equals("running") ? erasure.stage() : action.status();
    if (erasure.stage().equals("purging")) {
      state = "hidden; still on the disks of " + String.join(", ", erasure.waitingFor());
      state = erasure.waitingFor().isEmpty() ? "hidden" : state;
    }
    return "%serasure %s: %s%s"
        .formatted(
            action.isDryRun() ? "dry run of " : "",
            action.id(),
            state,
            action.message().map(why -> "; " + why).orElse(""));
  }

  /** Lists the numbers that are not 0, and the data that the erasure leaves. */
  static List<String> details(Erasure erasure) {
    List<String> lines = new ArrayList<>();
    for (String name : erasure.found().keySet()) {
      long count = erasure.found().number(name);
      if (count > 0 || name.equals("instances") || name.equals("messages")) {
        lines.add("  " + label(name) + ": " + count);
      }
    }
    for (Erasure.Remainder left : erasure.notErased()) {
      lines.add("not erased: " + left.message());
      left.examples().forEach(id -> lines.add("  " + id));
      if (left.count() > left.examples().size()) {
        lines.add("  and " + (left.count() - left.examples().size()) + " more");
      }
    }
    return lines;
  }

  /** A name can end with a window or a table, as in {@code live_rows/blocked}. */
  private static String label(String name) {
    String[] parts = name.split("/", 2);
    return parts[0].replace('_', ' ') + (parts.length > 1 ? " in " + parts[1] : "");
  }
}
