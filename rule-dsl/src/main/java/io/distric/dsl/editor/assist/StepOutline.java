package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.OptionWord;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step of a workflow as it is written, possibly with errors. The clauses {@code on failure},
 * {@code on timeout}, {@code on refusal}, {@code else}, {@code carry} and {@code reply} count as
 * steps, and so does an undo task.
 *
 * @param outer the step that contains this one; null on the top level
 * @param isOrdered whether its workflow has the block {@code steps}
 */
record StepOutline(Phrase phrase, @Nullable StepOutline outer, boolean isOrdered) {

  static final Set<String> KINDS = Clause.keywords(Clause.Parent.STEPS);
  static final Set<String> PARTS = Clause.keywords(Clause.Parent.STEP);

  /** The words that begin a clause in a block of steps. */
  static final List<String> KEYWORDS =
      Stream.concat(KINDS.stream(), Stream.of("carry", "reply", "compensate")).toList();

  private static final List<String> ORDERED_KEYWORDS =
      Stream.of(KEYWORDS, Clause.keywords(Clause.Parent.ORDERED), List.of("else", "on"))
          .flatMap(Collection::stream)
          .toList();

  String kind() {
    return phrase.keyword();
  }

  boolean is(String... kinds) {
    return phrase.at(0).is(kinds);
  }

  boolean isStep() {
    return KINDS.contains(kind()) && phrase.at(2).is(":");
  }

  boolean isUndo() {
    return outer != null && outer.is("task");
  }

  boolean isOnFailure() {
    return is("on") && outer == null;
  }

  /** The word that follows {@code on}, which depends on the step before it. */
  String handlerWord() {
    if (outer == null) {
      return "failure";
    }
    boolean followsTask =
        outer.inner().filter(it -> it.start() < start()).reduce((_, last) -> last).stream()
            .anyMatch(it -> it.is("task"));
    return followsTask ? "refusal" : "timeout";
  }

  String name() {
    return is("if", "else", "on") ? "" : phrase.at(1).name();
  }

  /** The offset in the document. */
  int start() {
    return phrase.at(0).lexeme().start();
  }

  /** The step up to its body. */
  StepOutline withoutBody() {
    return new StepOutline(phrase.to(bodyIndex()), outer, isOrdered);
  }

  /** The head after the colon, and then the parts such as {@code after}. */
  List<Phrase> parts() {
    return phrase.from(3).clauses(PARTS);
  }

  Phrase head() {
    return parts().stream().findFirst().orElse(Phrase.EMPTY);
  }

  Phrase part(String keyword) {
    return Phrase.withKeyword(parts(), keyword);
  }

  Phrase option(String key) {
    return part("with").braces().value(key);
  }

  /** The type of a task, or the id of a child workflow. */
  String target() {
    return head().dotted();
  }

  boolean isDetached() {
    return option(OptionWord.DETACHED.word()).has("true");
  }

  /** The signals of a wait; none for other steps. */
  List<String> signals() {
    return is("wait") && head().at(0).is("signal", "approval")
        ? head().at(1).inner().texts()
        : List.of();
  }

  /** The index of the braces with the inner steps or the cases, or -1. */
  int bodyIndex() {
    for (int i = is("steps", "parallel", "else") ? 1 : 2; i < phrase.size(); i++) {
      boolean begins =
          is("switch", "foreach", "repeat", "on", "steps", "parallel", "if", "else")
              ? phrase.endsValue(i - 1) && !phrase.at(i - 1).is("with")
              : phrase.at(i - 1).is("undo", "while");
      if (begins && phrase.at(i).is("{")) {
        return i;
      }
    }
    return -1;
  }

  Phrase body() {
    return phrase.at(bodyIndex()).inner();
  }

  /** The lists of steps directly inside this one. */
  List<Phrase> blocks() {
    return is("switch")
        ? body().terms().stream().filter(it -> it.is("{")).map(Term::inner).toList()
        : List.of(body());
  }

  List<StepOutline> stepsOf(Phrase block) {
    return block.clauses(isOrdered ? ORDERED_KEYWORDS : KEYWORDS).stream()
        .map(it -> new StepOutline(it, this, isOrdered))
        .toList();
  }

  Stream<StepOutline> inner() {
    return blocks().stream().flatMap(block -> stepsOf(block).stream());
  }

  /** This step, and the steps inside it at any depth. */
  Stream<StepOutline> all() {
    return Stream.concat(
        Stream.of(this).filter(StepOutline::isStep), inner().flatMap(StepOutline::all));
  }

  /** The steps around this one, the innermost first. */
  Stream<StepOutline> around() {
    return outer == null ? Stream.empty() : Stream.concat(Stream.of(outer), outer.around());
  }

  /** The names in {@code after}, and the first names of the paths that the step reads. */
  Stream<String> awaited() {
    return Stream.concat(
        part("after").from(1).items().stream().map(Phrase::keyword),
        parts().stream().filter(it -> !it.at(0).is("undo")).flatMap(StepOutline::readSteps));
  }

  private static Stream<String> readSteps(Phrase in) {
    return Stream.concat(
        IntStream.range(0, in.size())
            .filter(i -> in.at(i + 1).is(".") && !in.at(i - 1).is("."))
            .filter(
                i ->
                    in.at(i + 2)
                        .is("result", "status", "error", "signal", "sender", "effect_stands"))
            .mapToObj(i -> in.at(i).name()),
        in.terms().stream().flatMap(it -> readSteps(it.inner())));
  }
}
