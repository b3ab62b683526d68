package io.distric.catalog.upgrade;

import io.distric.catalog.item.Declaration;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.tree.DeclarationTree;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the expressions that need a feature which a cluster lacks. */
final class NewExpressions {

  private static final String FUNCTIONS =
      "avg substring replace split join normalize json hour minute weekday date epoch_seconds"
          + " epoch_millis from_epoch_seconds from_epoch_millis in_network distance row_key";

  /** The new functions that no macro hides. */
  private final Set<String> functions = new HashSet<>();

  private final boolean lacksOperators;
  private final boolean lacksPowers;

  NewExpressions(Model model, Predicate<EngineFeature> available) {
    lacksOperators = !available.test(EngineFeature.MORE_EXPRESSIONS);
    if (lacksOperators) {
      functions.addAll(List.of(FUNCTIONS.split(" ")));
    }
    if (!available.test(EngineFeature.SENDER_ROLES)) {
      functions.addAll(List.of("from_role", "from_workflow"));
    }
    lacksPowers = !available.test(EngineFeature.POWERS);
    if (lacksPowers) {
      functions.add("sqrt");
    }
    if (!available.test(EngineFeature.CLOCK)) {
      functions.addAll(List.of("clock", "add_months"));
    }
    if (!available.test(EngineFeature.HTTP_BODIES)) {
      functions.add("escape_xml");
    }
    if (!available.test(EngineFeature.DAY_FUNCTIONS)) {
      functions.addAll(List.of("add_days", "add_working_days"));
    }
    if (!available.test(EngineFeature.CHUNKS)) {
      functions.addAll(List.of("chunk", "flatten"));
    }
    if (!available.test(EngineFeature.COLLECTION_FUNCTIONS)) {
      functions.addAll(
          List.of("append", "concat", "slice", "sort", "reverse", "merge", "put", "remove"));
    }
    model.macros().forEach(macro -> functions.remove(macro.name()));
  }

  /** Returns false if the cluster has all expressions, so that no item needs a search. */
  boolean lacksAny() {
    return lacksOperators || lacksPowers || !functions.isEmpty();
  }

  /** Names a new part of an expression in a declaration, if there is one. */
  Optional<String> firstIn(Declaration declaration) {
    return DeclarationTree.expressions(declaration.tree()).stream()
        .flatMap(whole -> SubExpressions.deep(whole).stream())
        .flatMap(part -> use(part).stream())
        .findFirst();
  }

  private Optional<String> use(Expr part) {
    return switch (part) {
      case Expr.Lambda _ when lacksOperators -> Optional.of("a list expression");
      case Expr.Call call when functions.contains(call.function()) ->
          Optional.of("the function " + call.function() + "()");
      case Expr.Binary binary when lacksOperators && binary.isNetworkTest() ->
          Optional.of("an IP network");
      case Expr.Binary binary
          when lacksOperators && binary.operator() == Expr.BinaryOperator.REMAINDER ->
          Optional.of("the operator %");
      case Expr.Binary binary when lacksPowers && binary.operator() == Expr.BinaryOperator.POWER ->
          Optional.of("the operator **");
      default -> Optional.empty();
    };
  }
}
