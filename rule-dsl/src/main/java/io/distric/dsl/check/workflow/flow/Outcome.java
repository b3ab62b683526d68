package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One way in which a {@link Subject} can end.
 *
 * @param name the name of a signal, or the values of a case; else empty
 * @param number unique in the workflow
 */
record Outcome(Subject subject, Kind kind, String name, int number) {

  /** The names of signals that mean "no" in a wait that is no approval. */
  private static final Pattern REJECTION =
      Pattern.compile(
          "(.*[^a-z])?(reject|den[iy]|declin|refus|cancel|abort|withdraw|veto|revok|disapprov|not.?approv|fail).*|no");

  /** The names of signals, and of the booleans in a payload, that mean "yes" in such a wait. */
  private static final Pattern CONSENT =
      Pattern.compile("ok|yes|(is.?)?(approv|accept|allow|confirm|grant)(e|ed|al)?");

  /** The first kinds are those of steps, the others those of fields. */
  enum Kind {
    COMPLETED("completes"),
    SIGNAL("gets "),
    /** A wait with {@code ends_with_steps} has completed without a signal. */
    STEPS_ENDED("ends with its steps"),
    CASE("chooses "),
    TIMED_OUT("times out"),
    /**
     * Only optional and refused steps have this outcome, because no step follows another failure.
     */
    FAILED("fails"),
    ENDS_WORKFLOW("ends the workflow"),
    SKIPPED("is skipped"),
    TRUE("is true"),
    FALSE("is false"),
    NULL("is null"),
    EXISTS("is present"),
    MISSING("is missing"),
    /** The step of the field has no result. */
    NO_RESULT("is missing");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }
  }

  /** Returns the rest of a sentence about the subject, such as "times out". */
  String phrase() {
    if (kind == Kind.FAILED && subject.step != null && subject.step.handlesRefusal) {
      return "is refused";
    }
    return kind.phrase + (kind == Kind.SIGNAL ? quoted() : name);
  }

  String sentence() {
    return subject.name() + " " + phrase();
  }

  String quoted() {
    return ExpressionPrinter.print(new Expr.Literal(new Value.Text(name), Span.NONE));
  }

  boolean isFailure() {
    return kind == Kind.TIMED_OUT || kind == Kind.FAILED;
  }

  /** Returns whether this is a signal of an approval, or a value of one of its booleans. */
  boolean isAnswer() {
    return (kind == Kind.SIGNAL || kind == Kind.TRUE || kind == Kind.FALSE)
        && subject.step != null
        && subject.step.isApproval();
  }

  /** For an approval, names mean nothing: this is false, or any signal but the first. */
  boolean isRejection() {
    if (isAnswer()) {
      return number > subject.firstNumber();
    }
    return kind == Kind.FALSE
        ? matches(CONSENT, subject.path.getLast())
        : kind == Kind.SIGNAL && matches(REJECTION, name);
  }

  boolean isConsent() {
    return kind == Kind.SIGNAL && matches(CONSENT, name);
  }

  private static boolean matches(Pattern names, String name) {
    return names.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }

  /** Returns whether the step has the result that its fields describe. */
  boolean hasResult() {
    return kind == Kind.COMPLETED || kind == Kind.SIGNAL;
  }

  /** Returns what this outcome says about the value of a path. */
  Guess valueOf(Expr.Path path) {
    if (!subject.contains(path)) {
      return Guess.ANY;
    }
    List<Expr.Segment> rest = path.segments().subList(subject.path.size(), path.segments().size());
    if (!subject.isStep()) {
      return part(valueOfField(), rest);
    }
    return !rest.isEmpty() && rest.getFirst() instanceof Expr.Segment.Name(var field)
        ? part(valueOfStep(field), rest.subList(1, rest.size()), field.equals("error"))
        : Guess.ANY;
  }

  private static Guess part(Guess whole, List<Expr.Segment> rest, boolean isError) {
    boolean isCode = isError && rest.equals(List.of(new Expr.Segment.Name("code")));
    return isCode ? whole : part(whole, rest);
  }

  private static Guess part(Guess whole, List<Expr.Segment> rest) {
    return rest.isEmpty() || (whole.equals(Guess.MISSING) && !rest.contains(Expr.Segment.Any.ANY))
        ? whole
        : Guess.ANY;
  }

  private Guess valueOfField() {
    if (kind == Kind.TRUE || kind == Kind.FALSE) {
      return Guess.of(Value.Bool.of(kind == Kind.TRUE));
    }
    if (kind == Kind.NULL) {
      return Guess.of(Value.Null.NULL);
    }
    return kind == Kind.EXISTS ? Guess.EXISTS : Guess.MISSING;
  }

  private Guess valueOfStep(String field) {
    return switch (field) {
      case "status" -> Guess.of(new Value.Text(status()));
      case "signal" -> kind == Kind.SIGNAL ? Guess.of(new Value.Text(name)) : Guess.MISSING;
      case "sender" -> kind == Kind.SIGNAL ? Guess.NOT_NULL : Guess.MISSING;
      case "error" -> isFailure() ? Guess.NOT_NULL : Guess.MISSING;
      case "result" -> lacksResult() ? Guess.MISSING : Guess.ANY;
      default -> Guess.ANY;
    };
  }

  private String status() {
    if (kind == Kind.SKIPPED) {
      return "skipped";
    }
    return isFailure() ? "failed" : "completed";
  }

  /** A failed {@code repeat} keeps the result of its last round. */
  private boolean lacksResult() {
    boolean repeats = subject.step != null && subject.step.source instanceof Step.Repeat;
    return kind == Kind.SKIPPED || (isFailure() && !repeats);
  }
}
