package io.distric.dsl.explore;

import io.distric.dsl.ast.Step;
import io.distric.dsl.explore.Outcome.Label;
import io.distric.dsl.explore.Outcome.Why;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Merges the outcomes of stories into rows. Those of a row differ only by the step that has failed,
 * by effects that may stay, by optional steps that have left nothing else, and by the signal that
 * has come after the end.
 */
final class OutcomeRows {

  private OutcomeRows() {}

  /** Returns the row of each outcome. */
  static Map<Outcome, Outcome> of(Collection<Outcome> outcomes, Application application) {
    Map<Outcome, Outcome> rows = new HashMap<>();
    for (List<Outcome> alike :
        outcomes.stream().collect(Collectors.groupingBy(OutcomeRows::essence)).values()) {
      Outcome row = merged(alike, application);
      alike.forEach(it -> rows.put(it, row));
    }
    return rows;
  }

  private static Outcome essence(Outcome outcome) {
    Map<Label, List<String>> facts = new HashMap<>(outcome.facts());
    facts.remove(Label.SKIPPED);
    facts.remove(Label.PERHAPS);
    facts.computeIfPresent(
        Label.IN_EFFECT,
        (_, names) ->
            names.stream().filter(it -> !outcome.names(Label.PERHAPS).contains(it)).toList());
    facts.computeIfPresent(Label.UNUSED_AFTER_END, (_, _) -> List.of());
    Why why = outcome.why();
    return new Outcome(
        outcome.workflow(),
        outcome.ending(),
        why.isFailedStep() ? new Why(why.kind(), List.of()) : why,
        facts);
  }

  private static Outcome merged(List<Outcome> alike, Application application) {
    Outcome first = alike.getFirst();
    Map<Label, List<String>> facts = new EnumMap<>(Label.class);
    first.facts().keySet().forEach(label -> facts.put(label, inAll(alike, label)));
    facts.computeIfPresent(Label.UNUSED_AFTER_END, (label, _) -> inAny(alike, label));
    facts.put(Label.PERHAPS, inSome(alike));
    facts.remove(Label.PERHAPS, List.of());
    facts.remove(Label.SKIPPED, List.of());
    List<Step> steps = application.workflow(first.workflow()).orElseThrow().allSteps();
    List<String> names =
        alike.stream()
            .flatMap(it -> it.why().names().stream())
            .distinct()
            .sorted(
                Comparator.comparingInt((String it) -> position(steps, it)).thenComparing(it -> it))
            .toList();
    return new Outcome(first.workflow(), first.ending(), new Why(first.why().kind(), names), facts);
  }

  private static List<String> inAll(List<Outcome> alike, Label label) {
    return alike.getFirst().names(label).stream()
        .filter(name -> alike.stream().allMatch(it -> it.names(label).contains(name)))
        .toList();
  }

  private static List<String> inAny(List<Outcome> alike, Label label) {
    return alike.stream().flatMap(it -> it.names(label).stream()).distinct().sorted().toList();
  }

  /** The story with the most such effects gives the order. */
  private static List<String> inSome(List<Outcome> alike) {
    List<String> certain = inAll(alike, Label.PERHAPS);
    return alike.stream()
        .map(it -> it.names(Label.PERHAPS))
        .sorted(
            Comparator.comparingInt((List<String> it) -> -it.size()).thenComparing(Outcome::list))
        .flatMap(List::stream)
        .filter(it -> !certain.contains(it))
        .map(it -> it.replace(Outcome.SOME, ""))
        .distinct()
        .toList();
  }

  /** A step in a child has the position of the step that runs the child. */
  private static int position(List<Step> steps, String name) {
    return IntStream.range(0, steps.size())
        .filter(i -> (name + ".").startsWith(steps.get(i).id() + "."))
        .findFirst()
        .orElse(steps.size());
  }
}
