package io.distric.dsl.expand;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;

/**
 * A reason why the file of a model or DMN decision can give other results than the program that
 * wrote it. Such a file can still be computed. The checker refuses it, but a node loads it from its
 * log or a watched folder, because an earlier release may have accepted it.
 *
 * @param name the name of the declaration
 * @param reason continues the sentence "model 'fraud' can give wrong results: "
 * @param hint how to correct it
 */
public record WrongResult(
    DeclarationKind kind, String name, Span span, String reason, String hint) {

  /** Returns the reasons of all declarations. Nodes call this often, so it must be fast. */
  public static List<WrongResult> in(Model model) {
    List<WrongResult> found = new ArrayList<>();
    for (TrainedModel trained : model.models()) {
      found.addAll(of(trained));
    }
    return found;
  }

  private static List<WrongResult> of(TrainedModel model) {
    return model.trees().stream()
        .flatMap(trees -> trees.doubts().stream())
        .map(
            it ->
                new WrongResult(
                    DeclarationKind.MODEL, model.name(), model.span(), it.reason(), it.hint()))
        .toList();
  }

  /** Returns a sentence that names the declaration and the reason. */
  public String message() {
    return "%s '%s' can give wrong results: %s".formatted(kind.word(), name, reason);
  }
}
