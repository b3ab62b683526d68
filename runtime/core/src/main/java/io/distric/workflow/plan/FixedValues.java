package io.distric.workflow.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.source.Span;
import io.distric.dsl.stored.UtcDates;
import io.distric.dsl.value.EarlierMeaning;
import io.distric.dsl.value.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The values that are the same in all instances of one version of a workflow. A plan outlives a
 * change of the engine level, so it has the values of each {@link EarlierMeaning}.
 *
 * @param byStage the values with {@link DateReading#DAY}
 * @param withUtcDates the values with {@link DateReading#UTC}
 */
public record FixedValues(
    Map<EarlierMeaning.Stage, Values> byStage, Map<EarlierMeaning.Stage, Values> withUtcDates) {

  private static final Values EMPTY = new Values(null, new TreeMap<>());

  static final FixedValues NONE = of(() -> EMPTY, false);

  /**
   * The values of one meaning.
   *
   * @param configuration the clause {@code configuration}, or null
   * @param constants the constants and lists of the catalog that its expressions read
   */
  public record Values(@Nullable Value configuration, SortedMap<String, Value> constants) {}

  static FixedValues of(Workflow workflow, WorkflowLanguage language) {
    return of(
        () -> new Values(configuration(workflow, language), constants(workflow, language)),
        UtcDates.matterTo(List.of(workflow.configuration(), workflow.constants())));
  }

  private static FixedValues of(Supplier<Values> values, boolean readsDates) {
    Map<EarlierMeaning.Stage, Values> days = DateReading.DAY.call(() -> ofEachStage(values));
    return new FixedValues(
        days, readsDates ? DateReading.UTC.call(() -> ofEachStage(values)) : days);
  }

  private static Map<EarlierMeaning.Stage, Values> ofEachStage(Supplier<Values> values) {
    Values current = EarlierMeaning.call(EarlierMeaning.Stage.CURRENT, values);
    Map<EarlierMeaning.Stage, Values> byStage = new EnumMap<>(EarlierMeaning.Stage.class);
    for (EarlierMeaning.Stage stage : EarlierMeaning.Stage.values()) {
      Values own =
          stage == EarlierMeaning.Stage.CURRENT ? current : EarlierMeaning.call(stage, values);
      byStage.put(stage, own.equals(current) ? current : own);
    }
    return byStage;
  }

  /** Returns the values with today's meaning. */
  Values current() {
    return Objects.requireNonNull(byStage.get(EarlierMeaning.Stage.CURRENT));
  }

  private Values inUse() {
    Map<EarlierMeaning.Stage, Values> all = DateReading.current().inUtc() ? withUtcDates : byStage;
    return Objects.requireNonNull(all.get(EarlierMeaning.stage()));
  }

  /** Returns the clause {@code configuration}, or null. */
  public @Nullable Value configuration() {
    return inUse().configuration();
  }

  /** Returns the constants and lists of the catalog that the expressions read. */
  public SortedMap<String, Value> constants() {
    return inUse().constants();
  }

  private static @Nullable Value configuration(Workflow workflow, WorkflowLanguage language) {
    List<Expr.Entry> entries = workflow.configuration();
    if (entries.isEmpty()) {
      return null;
    }
    return language
        .compile(List.of(new Expr.MapOf(entries, Span.NONE)))
        .getFirst()
        .evaluate(_ -> Value.Missing.MISSING);
  }

  private static SortedMap<String, Value> constants(Workflow workflow, WorkflowLanguage language) {
    SortedMap<String, Value> values = new TreeMap<>();
    List<Expr.Entry> entries = workflow.constants();
    if (entries.isEmpty()) {
      return values;
    }
    List<CompiledExpression> compiled =
        language.compile(entries.stream().map(Expr.Entry::value).toList());
    for (int i = 0; i < entries.size(); i++) {
      values.put(
          entries.get(i).key(),
          compiled.get(i).evaluate(name -> values.getOrDefault(name, Value.Missing.MISSING)));
    }
    // A constant that only other constants read must not hide a step with its name.
    values.keySet().retainAll(WorkflowConstants.names(workflow));
    return values;
  }
}
