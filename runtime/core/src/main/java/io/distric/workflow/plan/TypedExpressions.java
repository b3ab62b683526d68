package io.distric.workflow.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.expand.TimeRewriter;
import io.distric.dsl.value.EarlierMeaning;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.ValueBudget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the code of an expression at each evaluation, by the engine level and the types of the
 * variables. So a plan is the same whether a replica has created it before or after an upgrade.
 * Confined to the apply thread because of a cache.
 */
final class TypedExpressions {

  private final List<Expr> sources;
  private final List<CompiledExpression> plain;
  private final WorkflowLanguage language;
  private final PlanTypes types;
  private final List<VariableTypes.Loop> loops;
  private final LinkedHashMap<VariableTypes, List<CompiledExpression>> variants =
      new LinkedHashMap<>();

  /**
   * Prepares the expressions of a workflow, or of the body of a loop.
   *
   * @param plain the compiled sources without conversions
   */
  TypedExpressions(
      List<Expr> sources,
      List<CompiledExpression> plain,
      WorkflowLanguage language,
      PlanTypes types,
      List<VariableTypes.Loop> loops) {
    this.sources = List.copyOf(sources);
    this.plain = plain;
    this.language = language;
    this.types = types;
    this.loops = loops;
  }

  /** Returns one expression for each source. */
  List<CompiledExpression> all() {
    if (!types.hasChildren() && isUnchanged(rewritten(types.alone()))) {
      return plain;
    }
    return IntStream.range(0, sources.size())
        .<CompiledExpression>mapToObj(i -> scope -> variant(scope).get(i).evaluate(scope))
        .toList();
  }

  private List<CompiledExpression> variant(Scope scope) {
    if (EarlierMeaning.applies()) {
      return plain;
    }
    List<CompiledExpression> variant = variants.computeIfAbsent(types.in(scope), this::compile);
    if (variants.size() > PlanTypes.VARIANTS_MAX) {
      variants.pollFirstEntry();
    }
    return variant;
  }

  private List<CompiledExpression> compile(VariableTypes variables) {
    List<Expr> rewritten = rewritten(variables);
    // The compiler builds literals, and another replica can have this variant already.
    return isUnchanged(rewritten) ? plain : ValueBudget.apart(() -> language.compile(rewritten));
  }

  private List<Expr> rewritten(VariableTypes variables) {
    TimeRewriter rewriter = variables.rewriter(loops);
    return sources.stream().map(rewriter::rewritten).toList();
  }

  @SuppressWarnings("ReferenceEquality") // the rewriter returns the same object, or a changed one
  private boolean isUnchanged(List<Expr> rewritten) {
    return IntStream.range(0, sources.size()).allMatch(i -> rewritten.get(i) == sources.get(i));
  }
}
