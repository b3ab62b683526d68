package io.distric.workflow.endings;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The course of one play, and the first law that it has broken. */
final class Journal {

  final List<String> lines = new ArrayList<>();
  @Nullable Law broken;

  void add(String line) {
    lines.add(line);
  }

  void broke(Law law, Object detail) {
    if (broken == null) {
      broken = law;
      add("!!! " + law + ": " + detail);
    }
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
