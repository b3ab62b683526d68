package io.distric.verticle.bulk;

import io.distric.api.Problem;
import io.distric.api.Status;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.erasure.copies.Mentions;
import io.distric.workflow.outcome.MoveEffect;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts the refusals of a bulk action by their causes, and the effects by their kinds and steps.
 * The limits keep it within the size of a value of the cluster. Not thread-safe.
 */
final class BulkTally {
  static final String ERASED = "erased";

  /** The effect by which cancellations that end as dead letters are counted. */
  static final MoveEffect DEAD_LETTER = MoveEffect.end(Status.FAILED);

  private static final int REFUSALS_MAX = 20;
  private static final int EFFECTS_MAX = 50;
  private static final int EXAMPLES_MAX = 3;
  private static final int MESSAGE_LENGTH_MAX = 300;
  private static final int NAME_LENGTH_MAX = 64;

  /** The parts of a message in which instances with the same cause differ. */
  private static final Pattern PARTICULARS =
      Pattern.compile(
          "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

  private static final Pattern ELEMENT = Pattern.compile("\\[\\d+]");

  private final Map<List<String>, Group> refusals = new LinkedHashMap<>();
  private final Map<List<String>, Group> effects = new LinkedHashMap<>();

  /**
   * Instances that have something in common.
   *
   * @param kind the code of a refusal, or the kind of an effect
   * @param step the step of an effect, without the numbers of elements; can be empty
   * @param detail the message of a refusal, or the detail of an effect; can be empty
   * @param count number of instances
   */
  record Group(String kind, String step, String detail, long count, List<UUID> examples) {
    private List<String> key() {
      return List.of(kind, step, detail);
    }

    private Group plus(Group other) {
      List<UUID> some =
          Stream.concat(examples.stream(), other.examples.stream()).limit(EXAMPLES_MAX).toList();
      return new Group(kind, step, detail, count + other.count, some);
    }
  }

  /** Returns the causes of refusals, the most frequent first. */
  List<Group> refusals() {
    return refusals.values().stream()
        .sorted(Comparator.comparingLong(Group::count).reversed())
        .toList();
  }

  /** Returns the number of refused instances. */
  long refused() {
    return refusals.values().stream().mapToLong(Group::count).sum();
  }

  /** Returns the number of instances that end as dead letters. */
  long deadLetters() {
    Group group = effects.get(List.of(DEAD_LETTER.kind().word(), "", DEAD_LETTER.detail()));
    return group == null ? 0 : group.count;
  }

  /** Returns the effects in the order in which they were found. */
  List<Group> effects() {
    return List.copyOf(effects.values());
  }

  void refuse(UUID instance, Problem problem) {
    String message = PARTICULARS.matcher(problem.detail()).replaceAll("…");
    Group one =
        new Group(
            problem.code(),
            "",
            StoredText.shortened(message, MESSAGE_LENGTH_MAX),
            1,
            List.of(instance));
    boolean fits = refusals.size() < REFUSALS_MAX || refusals.containsKey(one.key());
    add(
        refusals,
        fits ? one : new Group(problem.code(), "", "other causes with this code", 1, one.examples));
  }

  /** Counts an instance once for each group, also if several of its elements have the effect. */
  void addEffects(UUID instance, List<MoveEffect> found) {
    Set<List<String>> counted = new HashSet<>();
    for (MoveEffect effect : found) {
      String step =
          StoredText.shortened(ELEMENT.matcher(effect.step()).replaceAll(""), NAME_LENGTH_MAX);
      String text = sharedDetail(effect);
      String detail =
          StoredText.shortened(PARTICULARS.matcher(text).replaceAll("…"), NAME_LENGTH_MAX);
      Group one = new Group(effect.kind().word(), step, detail, 1, List.of(instance));
      if (effects.size() >= EFFECTS_MAX
          && !effects.containsKey(one.key())
          && !effect.equals(DEAD_LETTER)) {
        one = new Group(MoveEffect.Kind.MORE.word(), "", "other effects", 1, one.examples);
      }
      if (counted.add(one.key())) {
        add(effects, one);
      }
    }
  }

  /** Each instance has a key of its own. */
  private static String sharedDetail(MoveEffect effect) {
    if (effect.kind() == MoveEffect.Kind.KEY) {
      return "";
    }
    return effect.subject().isEmpty() ? effect.detail() : effect.subject();
  }

  private static void add(Map<List<String>, Group> groups, Group more) {
    groups.merge(more.key(), more, Group::plus);
  }

  /**
   * Removes the details that an erasure concerns. Returns whether there were any.
   *
   * @param all whether it concerns the whole action, whose values each detail can quote
   */
  boolean erase(Mentions mentions, boolean all) {
    // A message of an erased instance can quote any of its values.
    return erase(
        group ->
            all
                || (group.count == 1 && mentions.hasInstance(group.examples.toString()))
                || mentions.isIn(group.detail));
  }

  /** Removes the details of some groups. Returns whether there were any. */
  boolean erase(Predicate<Group> concerned) {
    boolean found = false;
    for (Map<List<String>, Group> groups : List.of(refusals, effects)) {
      for (Group group : List.copyOf(groups.values())) {
        if (!group.detail.isEmpty()
            && !group.detail.equals(ERASED)
            && !group.kind.equals(DEAD_LETTER.kind().word())
            && concerned.test(group)) {
          groups.remove(group.key());
          add(groups, new Group(group.kind, group.step, ERASED, group.count, group.examples));
          found = true;
        }
      }
    }
    return found;
  }

  void writeTo(WireWriter out) {
    for (Map<List<String>, Group> groups : List.of(refusals, effects)) {
      out.varint(groups.size());
      for (Group group : groups.values()) {
        group.key().forEach(out::text);
        out.varint(group.count);
        out.varint(group.examples.size());
        group.examples.forEach(out::uuid);
      }
    }
  }

  static BulkTally read(WireReader in) {
    BulkTally tally = new BulkTally();
    for (Map<List<String>, Group> groups : List.of(tally.refusals, tally.effects)) {
      in.list(
              1,
              () -> new Group(in.text(), in.text(), in.text(), in.varint(), in.list(1, in::uuid)))
          .forEach(group -> add(groups, group));
    }
    return tally;
  }
}
