package io.distric.qa.released;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Changes the programs of a recording as {@code corrections.txt} says. */
final class Corrections {

  private Corrections() {}

  /** Returns the corrected lines of a recording. Each correction must change a request. */
  static List<JsonObject> apply(String corrections, List<JsonObject> recording) {
    List<JsonObject> lines = new ArrayList<>(recording);
    corrections
        .lines()
        .filter(it -> !it.isBlank() && !it.startsWith("#"))
        .forEach(it -> correct(it, lines));
    return lines;
  }

  private static void correct(String correction, List<JsonObject> lines) {
    String[] parts = correction.replace("\\n", "\n").split(" \\| ", 3);
    boolean used = false;
    String example = "";
    for (int i = 0; i < lines.size(); i++) {
      example = lines.get(i).getString("example", example);
      for (String field : List.of("request", "body")) {
        String text = lines.get(i).getString(field, "");
        if ((parts[0].equals("*") || example.equals(parts[0])) && text.contains(parts[1])) {
          lines.set(i, lines.get(i).copy().put(field, text.replace(parts[1], parts[2])));
          used = true;
        }
      }
    }
    if (!used) {
      throw new IllegalArgumentException("no request has the text of: " + correction);
    }
  }
}
