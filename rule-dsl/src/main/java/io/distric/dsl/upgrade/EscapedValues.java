package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.text.PlacedValue;
import io.distric.dsl.check.workflow.text.TextChecker;
import io.distric.dsl.check.workflow.text.TextSite;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.text.Place;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.text.TextPart;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Lists the texts of tasks whose values level 13 escapes or refuses, and level 12 does not. */
final class EscapedValues {
  private static final Pattern ENCODED_IN_QUERY = Pattern.compile("[%?#&+]");
  private static final Pattern ENCODED_IN_PATH = Pattern.compile("[%?#&+/\\\\]");

  /** Level 12 also encodes the last value in the query, and behind a sign in a segment. */
  private static final Pattern BEFORE_ENCODED = Pattern.compile("(?s)[^?]*\\?.+|.*[^/?\\p{Alnum}]");

  private EscapedValues() {}

  static List<BehaviourChange> in(Model model) {
    List<BehaviourChange> changes = new ArrayList<>();
    WorkflowConstants constants = new WorkflowConstants(model);
    for (Workflow workflow : model.workflows()) {
      for (Step.Undo call : TextChecker.calls(workflow)) {
        for (TaskText text : TaskText.of(call.type(), call.params())) {
          addChanges(TextSite.of(constants.bind(workflow), call.id()), call.id(), text, changes);
        }
      }
    }
    return changes.stream().distinct().toList();
  }

  private static void addChanges(
      TextSite site, String task, TaskText text, List<BehaviourChange> changes) {
    Set<Expr> encoded = encodedAtLevel12(text);
    TextPart whole = site.reader().text(text.expr());
    for (PlacedValue placed : PlacedValue.in(whole, text.format())) {
      Expr meant = placed.value().meant();
      boolean isPlain = site.isHarmless(meant) && !site.hasSigns(meant);
      if (!isPlain && differs(placed, text.format(), encoded)) {
        String value = ExpressionPrinter.print(placed.value().expr());
        boolean escapes = text.format() == TextFormat.URL || text.format() == TextFormat.HTML;
        String verb = escapes ? "escapes" : "fails for a separator in";
        String change = "task '%s' %s %s in its %s".formatted(task, verb, value, text.name());
        changes.add(change(site, change, "raw(" + value + ")"));
      }
    }
    StringBuilder before = new StringBuilder();
    for (Expr part : text.expr() instanceof Expr.Template it ? it.parts() : List.<Expr>of()) {
      Pattern signs = before.indexOf("?") < 0 ? ENCODED_IN_PATH : ENCODED_IN_QUERY;
      TextPart read = site.reader().text(part);
      if (encoded.contains(part)
          && read.leaves()
              .anyMatch(
                  it -> it instanceof TextPart.Written(_, var own) && signs.matcher(own).find())) {
        String change =
            "task '%s' does not encode the written text of %s in its %s"
                .formatted(task, ExpressionPrinter.print(part), text.name());
        changes.add(change(site, change, "write the text percent-encoded in the URL itself"));
      }
      before.append(literal(part));
    }
  }

  private static boolean differs(PlacedValue placed, TextFormat format, Set<Expr> encoded) {
    Place place = placed.place();
    boolean isEncoded = place.isInUrl() && place != Place.START && place != Place.HOST;
    return switch (format) {
      case URL -> isEncoded && (place == Place.NAME || !encoded.contains(placed.value().expr()));
      case HTML -> isEncoded || placed.value().mark() == TextPart.Mark.NONE;
      case HEADER -> place != Place.TEXT;
      case MQTT_TOPIC, KAFKA_TOPIC, XML, JSON, FORM, GRAPHQL, SQL, OTHER -> true;
    };
  }

  private static Set<Expr> encodedAtLevel12(TaskText text) {
    // Equal expressions can stand at different places.
    Set<Expr> encoded = Collections.newSetFromMap(new IdentityHashMap<>());
    if (text.format() == TextFormat.URL && text.expr() instanceof Expr.Template(var parts, _)) {
      StringBuilder before = new StringBuilder();
      for (int i = 0; i < parts.size(); i++) {
        before.append(literal(parts.get(i)));
        if (i > 0
            && !(parts.get(i) instanceof Expr.Literal)
            && (i < parts.size() - 1 || BEFORE_ENCODED.matcher(before).matches())) {
          encoded.addAll(SubExpressions.deep(parts.get(i)));
        }
      }
    }
    return encoded;
  }

  private static String literal(Expr part) {
    return part instanceof Expr.Literal(Value.Text(var text), _) ? text : "";
  }

  private static BehaviourChange change(TextSite site, String change, String remedy) {
    return new BehaviourChange(DeclarationKind.WORKFLOW, site.id(), change, remedy);
  }
}
