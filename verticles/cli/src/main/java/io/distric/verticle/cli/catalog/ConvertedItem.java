package io.distric.verticle.cli.catalog;

import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A declaration that a {@link Bundle} contains as one line of JSON. Finds the original places of
 * its parts by reading the JSON again, but only if it has a diagnostic. Confined to one thread.
 */
final class ConvertedItem {

  private final Declared.Item original;
  private final String json;
  private @Nullable List<Part> parts;

  /** The place of a part in the line of JSON, and in its file. */
  private record Part(Span converted, Span original) {}

  private ConvertedItem(Declared.Item original, String json) {
    this.original = original;
    this.json = json;
  }

  /** Returns nothing for values and tables, which can be very large. */
  static Optional<ConvertedItem> of(Declared declared, String json) {
    return declared instanceof Declared.Item item && item.kind() != DeclarationKind.TABLE
        ? Optional.of(new ConvertedItem(item, json))
        : Optional.empty();
  }

  /** Returns the original position of the innermost part at a column of the line. */
  Optional<Span> partAt(int column) {
    if (parts == null) {
      parts = parts();
    }
    return parts.stream()
        .filter(it -> it.converted.column() <= column && column <= it.converted.endColumn())
        .max(Comparator.comparingInt(it -> it.converted.column()))
        .map(Part::original);
  }

  private List<Part> parts() {
    String text = "{\"%s\":[\n%s]}".formatted(original.kind().section(), json);
    List<Part> found = new ArrayList<>();
    for (Declared read :
        new SourceReader().read(new SourceText("converted.yaml", text)).model().declarations()) {
      if (read instanceof Declared.Item converted) {
        List<Span> sent = clauses(converted.item());
        List<Span> written = clauses(original.item());
        for (int i = 0; i < Math.min(sent.size(), written.size()); i++) {
          found.add(new Part(sent.get(i), written.get(i)));
        }
        addExpressions(expressions(converted.item()), expressions(original.item()), found);
      }
    }
    found.removeIf(part -> part.original.line() == 0);
    return found;
  }

  /** Leaves out expressions that the conversion has changed; they get the place of their clause. */
  private static void addExpressions(List<Expr> converted, List<Expr> original, List<Part> parts) {
    for (int i = 0; i < Math.min(original.size(), converted.size()); i++) {
      Expr sent = converted.get(i);
      Expr written = original.get(i);
      if (sent.equals(written)) {
        parts.add(new Part(sent.span(), written.span()));
        addExpressions(SubExpressions.of(sent), SubExpressions.of(written), parts);
      }
    }
  }

  private static List<Span> clauses(Commented<?> item) {
    return switch (item) {
      case Rule rule -> rule.effects().stream().map(Effect::span).toList();
      case Workflow workflow -> workflow.allSteps().stream().map(Step::span).toList();
      // The rows of another file have no place in this one.
      case Decision decision when decision.from().isEmpty() ->
          decision.rows().stream().map(Decision.Row::span).toList();
      default -> List.of();
    };
  }

  private static List<Expr> expressions(Commented<?> item) {
    return switch (item) {
      case Rule rule -> SubExpressions.of(rule, _ -> true);
      case Schedule schedule -> expressions(ScheduledRule.of(schedule));
      case TrainedModel model -> model.asDecision().inputs();
      case Workflow workflow -> WorkflowConstants.expressions(workflow);
      default -> List.of();
    };
  }
}
