package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The past approvals of an outermost instance, including the approvals in its nested instances. It
 * outlives retries and moves. Immutable.
 *
 * @param answers who has answered which wait with {@code separate}, or has supplied a result
 * @param passed guards that the instance had passed when a move weakened them, or changed a task
 *     behind them
 * @param unidentified the {@link Protection#key}s of the waits without {@code separate} whose
 *     sender can have a second name. They count if a move adds {@code separate}
 */
public record ApprovalHistory(
    List<Answer> answers, List<Protection> passed, List<String> unidentified) {

  public static final ApprovalHistory NONE = new ApprovalHistory(List.of(), List.of(), List.of());

  private static final long ANSWER_OVERHEAD = 120;

  /** The place of a supplied result. No wait has it, so its sender can answer none. */
  private static final String SUPPLIED = "supplied result";

  /**
   * An answer.
   *
   * @param place the wait, see {@code Lineage.place}
   */
  public record Answer(String sender, String place) {}

  public ApprovalHistory {
    answers = List.copyOf(answers);
    passed = List.copyOf(passed);
    unidentified = List.copyOf(unidentified);
  }

  /** Returns a copy with an answer. */
  public ApprovalHistory with(String sender, String place) {
    return new ApprovalHistory(
        joined(answers, List.of(new Answer(sender, place))), passed, unidentified);
  }

  /** Returns a copy with a sender who has supplied a result, and so counts as a starter. */
  public ApprovalHistory withSupplier(String sender, boolean isUnidentified) {
    ApprovalHistory more = with(sender, SUPPLIED);
    return isUnidentified ? more.withUnidentified(SUPPLIED) : more;
  }

  public Stream<String> suppliers() {
    return answers.stream().filter(it -> it.place.equals(SUPPLIED)).map(Answer::sender);
  }

  /**
   * Returns the guard with the place, in a loop or child, where its wait was answered. Returns the
   * same guard if this is not its only answer.
   */
  public Protection asAnsweredBy(String sender, Protection guard) {
    List<Answer> given =
        answers.stream().filter(it -> it.place.startsWith(guard.key() + "\n")).distinct().toList();
    if (guard.separate().isEmpty()
        || given.size() != 1
        || !given.getFirst().sender.equals(sender)) {
      return guard;
    }
    List<String> place = List.of(given.getFirst().place);
    return new Protection(
        guard.workflow(), guard.step(), guard.kind(), guard.needs(), place, List.of(), null);
  }

  /** Returns those of {@link #passed} that describe a wait, and not a task behind it. */
  public List<Protection> weakened() {
    return passed.stream().filter(it -> it.terms().stream().noneMatch(Term::isTask)).toList();
  }

  /** Returns a copy with more guards that were weakened after the instance had passed them. */
  public ApprovalHistory withPassed(List<Protection> more) {
    return new ApprovalHistory(answers, joined(passed, more), unidentified);
  }

  /** Returns a copy without some of {@link #passed}. */
  public ApprovalHistory withoutPassed(Collection<Protection> obsolete) {
    return new ApprovalHistory(
        answers, passed.stream().filter(it -> !obsolete.contains(it)).toList(), unidentified);
  }

  /** Returns a copy with a wait whose sender can have a second name. */
  public ApprovalHistory withUnidentified(String wait) {
    return new ApprovalHistory(answers, passed, joined(unidentified, List.of(wait)));
  }

  /** Returns whether a sender who can have a second name has answered another wait. */
  public boolean hasUnidentifiedOutside(String place) {
    return answers.stream()
        .anyMatch(it -> !it.place.equals(place) && unidentified.contains(it.place));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  /**
   * Returns the senders who have answered another wait. A sender may answer the same wait again if
   * a retry repeats it.
   */
  public Stream<String> answeredOutside(String place) {
    return answers.stream().filter(it -> !it.place.equals(place)).map(Answer::sender);
  }

  public boolean isEmpty() {
    return answers.isEmpty() && passed.isEmpty() && unidentified.isEmpty();
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return isEmpty()
        ? 0
        : answers.stream()
                .mapToLong(it -> ANSWER_OVERHEAD + it.sender.length() + it.place.length())
                .sum()
            + unidentified.stream().mapToLong(it -> ANSWER_OVERHEAD + it.length()).sum()
            + passed.stream().mapToLong(Protection::bytes).sum();
  }

  public void writeTo(WireWriter out) {
    out.varint(answers.size());
    for (Answer answer : answers) {
      out.text(answer.sender);
      out.text(answer.place);
    }
    Protection.write(out, passed);
    out.varint(unidentified.size());
    unidentified.forEach(out::text);
  }

  public static ApprovalHistory readFrom(WireReader in) {
    return new ApprovalHistory(
        in.list(2, () -> new Answer(in.text(), in.text())),
        Protection.read(in),
        in.list(1, in::text));
  }
}
