package io.distric.workflow.endings;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A workflow, and all that happens to its instance. Its text is the outline of the workflow, an
 * empty line, and a line for each cue. A request without a cue succeeds after ten seconds, and a
 * wait without one gets its signal after 100.
 */
record Story(Step main, List<Cue> cues) {

  /** The subject of cues whose seconds count from the start of the instance. */
  static final String WORLD = "world";

  /** The subject of the repairs, of which each dead letter gets the next. */
  static final String OPERATOR = "operator";

  /**
   * A line such as {@code charge[1] after 30: refused}.
   *
   * @param subject a task or a wait, whose cues apply to its attempts in turn; or see {@link Story}
   * @param action a {@link Fate}, or see {@link Play} and {@link Operator}
   */
  record Cue(String subject, int seconds, String action) {

    static Cue read(String line) {
      String[] parts = line.split(" after |: ", -1);
      return new Cue(parts[0], Integer.parseInt(parts[1]), parts[2]);
    }

    @Override
    public String toString() {
      return subject + " after " + seconds + ": " + action;
    }
  }

  Story {
    cues = List.copyOf(cues);
  }

  /** Reads the text of a story. Lines that begin with {@code #} are comments. */
  static Story read(String text) {
    List<String> lines = text.lines().filter(it -> !it.isBlank() && !it.startsWith("#")).toList();
    return new Story(
        Step.read(lines.stream().filter(it -> !it.contains(": ")).toList()),
        lines.stream().filter(it -> it.contains(": ")).map(Cue::read).toList());
  }

  @Override
  public String toString() {
    return main.outline() + cues.stream().map(it -> "\n" + it).collect(Collectors.joining()) + "\n";
  }
}
