package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
import io.distric.command.Labels;
import io.distric.command.Spellings;
import io.distric.command.TaggedFields;
import io.distric.command.ViolationText;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Label;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.expand.TimeType;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Computes the labels that a workflow declares. Immutable. */
public final class DeclaredLabels {

  static final DeclaredLabels NONE = new DeclaredLabels(List.of(), List.of());

  private final List<String> names;
  private final List<CompiledExpression> values;

  private DeclaredLabels(List<String> names, List<CompiledExpression> values) {
    this.names = names;
    this.values = values;
  }

  /** Adds the expressions of labels. The result can be read after they have been compiled. */
  static Supplier<DeclaredLabels> add(List<Expr.Entry> labels, Expressions expressions) {
    List<String> names = labels.stream().map(Expr.Entry::key).toList();
    List<Supplier<CompiledExpression>> values =
        labels.stream().map(label -> expressions.add(label.value())).toList();
    return () -> new DeclaredLabels(names, values.stream().map(Supplier::get).toList());
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }

  /**
   * Returns the fields of an instance with the labels of a plan, in place of any others. A label
   * without a valid value is left out, and the fields say why.
   *
   * @param start its input must contain the defaults
   */
  public static TaggedFields replace(
      TaggedFields fields,
      WorkflowPlan plan,
      int level,
      WorkflowLanguage language,
      DeclaredKey.Start start) {
    TaggedFields others =
        fields
            .without(TaggedFields.Field.LABELS)
            .without(TaggedFields.Field.LABEL_FAULTS)
            .without(TaggedFields.Field.TIME_LABELS);
    return plan.labels.isEmpty()
        ? others
        : plan.labels.addTo(others, plan, level, new DeclaredKey(plan, language, start));
  }

  private TaggedFields addTo(TaggedFields fields, WorkflowPlan plan, int level, Scope start) {
    SortedMap<String, String> valid = new TreeMap<>();
    List<Violation> faults = new ArrayList<>(0);
    List<String> times = new ArrayList<>(0);
    for (int i = 0; i < names.size(); i++) {
      Value value = values.get(i).evaluate(start);
      String text = Label.text(value);
      if (text == null) {
        faults.add(
            new Violation(
                "/labels/" + names.get(i),
                Label.fault(value) + ", so the instance lacks this label"));
      } else if (EngineFeature.TYPED_KEYS.isIn(level) && isTime(plan, i, text)) {
        times.add(names.get(i));
        valid.put(names.get(i), Spellings.standard(text));
      } else {
        valid.put(names.get(i), text);
      }
    }
    return new Labels(valid)
        .addTo(fields)
        .with(TaggedFields.Field.TIME_LABELS, times.isEmpty() ? null : String.join(" ", times))
        .with(TaggedFields.Field.LABEL_FAULTS, ViolationText.write(faults));
  }

  /** Tests the text first, which spares most labels the search for their type. */
  private static boolean isTime(WorkflowPlan plan, int label, String text) {
    Expr declared = plan.source.labels().get(label).value();
    return Spellings.mayBeStandardTime(Spellings.standard(text))
        && plan.types.alone().rewriter(List.of()).type(declared) == TimeType.Scalar.TIME;
  }
}
