package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Requester;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The past approvals of an outermost instance, including the approvals in its nested instances. It
 * outlives retries and moves. Nested instances have only the senders for {@code separate: "round"}.
 * Immutable.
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

  /** Ends the place of a wait with {@code separate: "round"}, for operations that weaken it. */
  private static final String EACH_ROUND = "\n*";

  /** Precedes such a place for an answer in one round. */
  private static final String ONE_ROUND = "\nround ";

  /** Begin the places that name the step of this instance in which a signal was taken. */
  private static final String TAKEN = "\ntaken ";

  private static final String TAKEN_ANSWER = TAKEN + "answer ";
  private static final String TAKEN_REQUEST = TAKEN + "request ";

  /** Maximum number of the taken signals, and of the answers in rounds. */
  private static final int TAKEN_MAX = 1000;

  /**
   * An answer.
   *
   * @param place the wait, see {@code Lineage.place}
   */
  public record Answer(String sender, String place) {

    private boolean isOutside(String wait) {
      return !place.equals(wait) && !place.startsWith(TAKEN) && !place.equals(ONE_ROUND + wait);
    }
  }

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

  /** Returns the place of a wait with {@code separate: "round"}. */
  public static String eachRound(String workflow, String step) {
    return Protection.key(workflow, step) + EACH_ROUND;
  }

  public static boolean isEachRound(String place) {
    return place.endsWith(EACH_ROUND) && !place.startsWith(ONE_ROUND);
  }

  /** Returns a copy with an answer to such a wait. Further rounds add nothing for this sender. */
  public ApprovalHistory withRoundAnswer(String sender, String eachRound) {
    return withLatest(new Answer(sender, ONE_ROUND + eachRound), ONE_ROUND);
  }

  /** Returns the senders whose operations count as an answer in each round of another wait. */
  public Stream<String> weakenedOutside(String eachRound) {
    return answers.stream()
        .filter(it -> isEachRound(it.place) && it.isOutside(eachRound))
        .map(Answer::sender);
  }

  /** Returns a copy with a signal that a step, or a wait inside it, has taken. */
  public ApprovalHistory withTaken(Requester sender, String step, boolean isAnswer) {
    Answer added = new Answer(sender.name(), (isAnswer ? TAKEN_ANSWER : TAKEN_REQUEST) + step);
    ApprovalHistory more = withLatest(added, TAKEN);
    return sender.isUnidentified() ? more.withUnidentified(added.place) : more;
  }

  /**
   * At the limit of a kind of places, the step with the most senders forgets its oldest one. So a
   * busy step does not displace the sender of a claim.
   */
  private ApprovalHistory withLatest(Answer added, String kind) {
    List<Answer> all = new ArrayList<>(answers);
    all.remove(added);
    all.add(added);
    List<Answer> same = all.stream().filter(it -> it.place.startsWith(kind)).toList();
    if (same.size() > TAKEN_MAX) {
      var byPlace =
          same.stream()
              .collect(Collectors.groupingBy(Answer::place, TreeMap::new, Collectors.toList()));
      all.remove(Collections.max(byPlace.values(), Comparator.comparingInt(List::size)).getFirst());
    }
    return new ApprovalHistory(all, passed, unidentified);
  }

  /** Returns the part that a detached workflow inherits. It belongs to no round of its starter. */
  public ApprovalHistory forDetached() {
    return new ApprovalHistory(
        answers.stream().filter(it -> !it.place.startsWith(TAKEN)).toList(),
        List.of(),
        unidentified.stream().filter(it -> !it.startsWith(TAKEN)).toList());
  }

  /** Returns the signals that the other steps have taken. */
  public Stream<Answer> takenOutside(String step) {
    List<String> own = List.of(TAKEN_ANSWER + step, TAKEN_REQUEST + step);
    return answers.stream().filter(it -> it.place.startsWith(TAKEN) && !own.contains(it.place));
  }

  /** Returns the taken signals that have answered no approval. */
  public Stream<Answer> requests() {
    return answers.stream().filter(it -> it.place.startsWith(TAKEN_REQUEST));
  }

  /** Returns whether the sender of one of its answers can have a second name. */
  public boolean isUnidentified(Answer answer) {
    return unidentified.contains(answer.place);
  }

  public boolean hasUnidentifiedSupplier() {
    return unidentified.contains(SUPPLIED);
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
    if (!guard.hasSeparate() || given.size() != 1 || !given.getFirst().sender.equals(sender)) {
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
    return answers.stream().anyMatch(it -> it.isOutside(place) && unidentified.contains(it.place));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  /**
   * Returns the senders who have answered another wait. A sender may answer the same wait again if
   * a retry repeats it.
   */
  public Stream<String> answeredOutside(String place) {
    return answers.stream().filter(it -> it.isOutside(place)).map(Answer::sender);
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
