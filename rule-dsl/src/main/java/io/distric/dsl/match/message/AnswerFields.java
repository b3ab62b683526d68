package io.distric.dsl.match.message;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The fields that the answers to a wait need. A rejection of an approval needs fewer, so that
 * nobody has to invent a credit limit to refuse it.
 *
 * @param declared the declared fields of the payload
 * @param rejectingSignals the signals that mean a rejection
 * @param verdict the field whose value {@code false} means a rejection
 */
public record AnswerFields(
    List<Schema.Field> declared, List<String> rejectingSignals, Optional<String> verdict) {

  /** The names of the booleans whose value {@code false} means a rejection. */
  public static final Set<String> VERDICTS = Set.of("ok", "approve", "approved");

  private static final Set<String> REJECTING = Set.of("reject", "rejected");
  private static final Set<String> REASONS = Set.of("reason", "comment", "note");

  public AnswerFields {
    declared = List.copyOf(declared);
    rejectingSignals = List.copyOf(rejectingSignals);
  }

  /** Finds out which answers to a wait are rejections. */
  public static AnswerFields of(Step.Wait wait) {
    return of(wait, wait.answer().isApproval());
  }

  /** Does the same for a wait that acts as an approval or not, whatever its form. */
  public static AnswerFields of(Step.Wait wait, boolean isApproval) {
    List<Schema.Field> declared = wait.answer().payload();
    if (!isApproval) {
      return new AnswerFields(declared, List.of(), Optional.empty());
    }
    if (wait.signals().size() > 1) {
      List<String> rejecting = wait.signals().stream().filter(REJECTING::contains).toList();
      return new AnswerFields(declared, rejecting, Optional.empty());
    }
    List<String> verdicts =
        declared.stream()
            .filter(field -> isBoolean(field) && !field.optional())
            .map(Schema.Field::name)
            .filter(VERDICTS::contains)
            .toList();
    return new AnswerFields(
        declared, List.of(), verdicts.stream().findFirst().filter(_ -> verdicts.size() == 1));
  }

  /**
   * Returns the fields that an answer has to fit.
   *
   * @param isFalse tells whether a field of the answer has the value {@code false}
   */
  public List<Schema.Field> forAnswer(String signal, Predicate<String> isFalse) {
    if (!rejectingSignals.contains(signal) && verdict.filter(isFalse).isEmpty()) {
      return declared;
    }
    return declared.stream()
        .map(it -> new Schema.Field(it.name(), it.type(), !isAlwaysNeeded(it), it.fallback()))
        .toList();
  }

  /** Returns the names of the fields that a rejection needs; empty if no answer is a rejection. */
  public Optional<List<String>> neededToReject() {
    if (rejectingSignals.isEmpty() && verdict.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        declared.stream().filter(AnswerFields::isAlwaysNeeded).map(Schema.Field::name).toList());
  }

  /** A missing boolean would skip the step that stops the workflow if the boolean is false. */
  private static boolean isAlwaysNeeded(Schema.Field field) {
    return !field.optional() && (isBoolean(field) || REASONS.contains(field.name()));
  }

  private static boolean isBoolean(Schema.Field field) {
    return field.type() == Schema.Type.Scalar.BOOLEAN;
  }
}
