package io.distric.workflow.endings;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A workflow or one of its steps. Its outline has a line for each step, such as {@code foreach each
 * 2 keep_going}, below which the inner steps are indented.
 *
 * @param id empty for a step that only controls the flow
 * @param number the elements or rounds of a loop, or the seconds of a timer or a deadline; else 0
 */
record Step(Kind kind, String id, int number, Set<Trait> traits, List<Step> steps) {

  enum Kind {
    WORKFLOW,
    TASK,
    FAIL,
    ESCALATE,
    FINISH,
    COMMIT,
    IF,
    /** An {@code if} whose condition is false. */
    UNLESS,
    PARALLEL,
    STEPS,
    FOREACH,
    REPEAT,
    SIGNAL,
    APPROVAL,
    TIMER,
    /** Waits for a signal, or with a number for a time. */
    WHILE,
    /** The only step inside a task. It ends with {@code continue}. */
    ON_REFUSAL,
    /** The last step inside a workflow. */
    ON_FAILURE
  }

  enum Trait {
    UNDO,
    EMPTY_UNDO,
    /** The task has an undo in the second version. */
    LATER_UNDO,
    READ_ONLY,
    MAIL,
    OPTIONAL,
    OWN_KEY,
    /** The task has three attempts, also after a doubt. */
    RETRY,
    PARALLEL,
    KEEP_GOING,
    ENDS_WITH_STEPS,
    COMPENSATE,
    NO_AUTO_UNDO
  }

  Step {
    traits = Set.copyOf(traits);
    steps = List.copyOf(steps);
  }

  static Step of(Kind kind, List<Step> steps) {
    return new Step(kind, "", 0, Set.of(), steps);
  }

  static Step read(List<String> outline) {
    List<String> words = List.of(outline.getFirst().strip().split(" ", -1));
    String id = "";
    int number = 0;
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    for (String word : words.subList(1, words.size())) {
      if (Character.isDigit(word.charAt(0))) {
        number = Integer.parseInt(word);
      } else if (id.isEmpty()) {
        id = word;
      } else {
        traits.add(Trait.valueOf(word.toUpperCase(Locale.ROOT)));
      }
    }
    List<Step> steps = new ArrayList<>();
    int from = 1;
    for (int to = 2; to <= outline.size(); to++) {
      if (to == outline.size() || indent(outline.get(to)) == indent(outline.get(from))) {
        steps.add(read(outline.subList(from, to)));
        from = to;
      }
    }
    Kind kind = Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT));
    return new Step(kind, id, number, traits, steps);
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }

  String outline() {
    StringBuilder text = new StringBuilder(word(kind));
    text.append(id.isEmpty() ? "" : " " + id).append(number == 0 ? "" : " " + number);
    traits.stream().sorted().forEach(it -> text.append(' ').append(word(it)));
    text.append('\n');
    steps.forEach(it -> text.append(it.outline().indent(2)));
    return text.toString();
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** No event shows whether a deadline or a timer of the same moment has come first. */
  long deadlineMillis() {
    return 1000L * number + 337;
  }

  boolean isLoop() {
    return kind == Kind.FOREACH || kind == Kind.REPEAT;
  }

  /** Returns this step and all inside it. */
  Stream<Step> all() {
    return Stream.concat(Stream.of(this), steps.stream().flatMap(Step::all));
  }

  Step with(List<Step> others) {
    return new Step(kind, id, number, traits, others);
  }

  /** Returns whether a {@code commit} may follow. The judge needs an event that shows it passed. */
  boolean showsCommit() {
    return !has(Trait.OPTIONAL)
        && switch (kind) {
          case TASK -> steps.isEmpty();
          case WORKFLOW, FOREACH, REPEAT, SIGNAL, APPROVAL, TIMER -> true;
          default -> false;
        };
  }

  /** Returns whether the language and the judge allow this step. */
  boolean isValid() {
    for (int i = 0; i < steps.size(); i++) {
      Kind inner = steps.get(i).kind;
      boolean fits =
          switch (inner) {
            case COMMIT -> kind != Kind.PARALLEL && i > 0 && steps.get(i - 1).showsCommit();
            case ON_REFUSAL -> kind == Kind.TASK;
            case ON_FAILURE -> kind == Kind.WORKFLOW && i > 0 && i == steps.size() - 1;
            case FAIL, ESCALATE, FINISH -> kind == Kind.IF || kind == Kind.UNLESS;
            case STEPS -> kind == Kind.PARALLEL;
            default -> kind != Kind.TASK && (kind != Kind.PARALLEL || inner != Kind.PARALLEL);
          };
      if (!fits || !steps.get(i).isValid()) {
        return false;
      }
    }
    return switch (kind) {
      case PARALLEL -> steps.size() > 1;
      case WORKFLOW, IF, UNLESS, STEPS, FOREACH, REPEAT, WHILE, ON_FAILURE -> !steps.isEmpty();
      default -> true;
    };
  }
}
