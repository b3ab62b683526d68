package io.distric.dsl.expand;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.source.Span;
import io.distric.dsl.trees.Doubt;
import io.distric.dsl.trees.TreeModel;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A reason why the file of a model or DMN decision can give other results than the program that
 * wrote it. Such a file can still be computed. The checker refuses it, but a node loads it from its
 * log, because an earlier release may have accepted it.
 *
 * @param name the name of the declaration
 * @param reason continues the sentence "model 'fraud' can give wrong results: "
 * @param hint how to correct it
 */
public record WrongResult(
    DeclarationKind kind, String name, Span span, String reason, String hint) {

  /**
   * The last field of {@link DmnSource.Translation#withFaults}: a list with a reason and a hint, or
   * an empty one.
   */
  public static final String DMN_DOUBT = "doubt";

  /** A field of the same map: a sentence of {@link #changesIn}, or an empty text. */
  public static final String DMN_CHANGE = "change";

  /** What to do about a sentence of {@link #changesIn}. */
  public static final String CHANGE_HINT =
      "write engine \"standard\" in the declaration for the results of the standard, or name the"
          + " engine of the file there to keep its results";

  /** Returns a sentence for each DMN decision whose engine departs from the standard meaning. */
  public static List<String> changesIn(Model model) {
    List<String> found = new ArrayList<>();
    for (Decision decision : model.decisions()) {
      Optional<DmnSource.Translation> translation = decision.dmn().flatMap(DmnSource::translation);
      if (translation.isPresent()
          && translation.get().withFaults() instanceof Expr.MapOf(var entries, _)) {
        for (Expr.Entry entry : entries) {
          if (entry.key().equals(DMN_CHANGE)
              && entry.value() instanceof Expr.Literal(Value.Text(var change), _)
              && !change.isEmpty()) {
            found.add(change);
          }
        }
      }
    }
    return found;
  }

  /** Returns the reasons of all declarations. Nodes call this often, so it must be fast. */
  public static List<WrongResult> in(Model model) {
    List<WrongResult> found = new ArrayList<>();
    for (TrainedModel trained : model.models()) {
      trained.trees().ifPresent(trees -> addDoubts(model, trained, trees, found));
    }
    for (Decision decision : model.decisions()) {
      decision
          .dmn()
          .flatMap(DmnSource::translation)
          .flatMap(it -> of(decision, it))
          .ifPresent(found::add);
    }
    return found;
  }

  private static void addDoubts(
      Model all, TrainedModel model, TreeModel trees, List<WrongResult> found) {
    for (Doubt doubt : trees.doubts()) {
      Expr.Entry input = declared(model, trees, doubt.input());
      if (input != null && !(doubt.needsCodes() && looksUp(input.value(), all))) {
        found.add(
            new WrongResult(
                DeclarationKind.MODEL,
                model.name(),
                model.span(),
                "its input '%s' %s".formatted(input.key(), doubt.reason()),
                doubt.hint().replace("NAME", key(input.key()))));
      }
    }
  }

  /** Returns null if the declaration lacks the input, which is another error. */
  private static Expr.@Nullable Entry declared(TrainedModel model, TreeModel trees, int position) {
    if (trees.inputs().isEmpty()) {
      return position < model.inputs().size() ? model.inputs().get(position) : null;
    }
    String name = trees.inputs().get(position);
    return model.inputs().stream().filter(it -> it.key().equals(name)).findFirst().orElse(null);
  }

  /**
   * Whether an expression reads a table or decision. That shows that its author knows the codes.
   */
  private static boolean looksUp(Expr expr, Model all) {
    if (expr instanceof Expr.Path path
        && path.segments().getFirst() instanceof Expr.Segment.Name(String root)) {
      return all.tables().stream().anyMatch(it -> it.name().equals(root))
          || all.decisions().stream().anyMatch(it -> it.name().equals(root));
    }
    return SubExpressions.of(expr).stream().anyMatch(part -> looksUp(part, all));
  }

  private static String key(String name) {
    return name.matches("[A-Za-z_]\\w*") ? name : Json.text(new Value.Text(name));
  }

  private static Optional<WrongResult> of(Decision decision, DmnSource.Translation translation) {
    return translation.withFaults() instanceof Expr.MapOf(var entries, _)
            && entries.getLast().key().equals(DMN_DOUBT)
            && entries.getLast().value() instanceof Expr.ListOf(var texts, _)
            && !texts.isEmpty()
            && texts.getFirst() instanceof Expr.Literal(Value.Text(var reason), _)
            && texts.getLast() instanceof Expr.Literal(Value.Text(var hint), _)
        ? Optional.of(
            new WrongResult(
                DeclarationKind.DECISION, decision.name(), decision.span(), reason, hint))
        : Optional.empty();
  }

  /** Returns a sentence that names the declaration and the reason. */
  public String message() {
    return "%s '%s' can give wrong results: %s".formatted(kind.word(), name, reason);
  }
}
