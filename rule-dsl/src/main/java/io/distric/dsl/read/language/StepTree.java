package io.distric.dsl.read.language;

import io.distric.grammar.DistricParser;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * The syntax tree of a step, a case or a block. The two forms of workflows have their own grammar
 * rules, and this record gives both the same accessors.
 */
record StepTree(ParserRuleContext rule) {

  Token start() {
    return rule.getStart();
  }

  DistricParser.IdContext id(int index) {
    return rule.getRuleContext(DistricParser.IdContext.class, index);
  }

  DistricParser.QualifiedContext qualified() {
    return rule.getRuleContext(DistricParser.QualifiedContext.class, 0);
  }

  DistricParser.@Nullable MapContext map() {
    return rule.getRuleContext(DistricParser.MapContext.class, 0);
  }

  DistricParser.ExprContext expr() {
    return expressions().getFirst();
  }

  List<DistricParser.ExprContext> expressions() {
    return rule.getRuleContexts(DistricParser.ExprContext.class);
  }

  List<DistricParser.CarryContext> carries() {
    return rule.getRuleContexts(DistricParser.CarryContext.class);
  }

  List<DistricParser.RoundReplyContext> replies() {
    return rule.getRuleContexts(DistricParser.RoundReplyContext.class);
  }

  List<StepTree> parts() {
    return children(DistricParser.StepPartContext.class, DistricParser.OrderedPartContext.class);
  }

  List<StepTree> cases() {
    return children(DistricParser.SwitchCaseContext.class, DistricParser.OrderedCaseContext.class);
  }

  List<StepTree> steps() {
    return children(DistricParser.StepContext.class, DistricParser.OrderedStepContext.class);
  }

  Optional<StepTree> block() {
    return children(DistricParser.BlockContext.class, DistricParser.OrderedBlockContext.class)
        .stream()
        .findFirst();
  }

  private List<StepTree> children(Class<?> ofGraph, Class<?> ordered) {
    return rule.getRuleContexts(ParserRuleContext.class).stream()
        .filter(it -> ofGraph.isInstance(it) || ordered.isInstance(it))
        .map(StepTree::new)
        .toList();
  }
}
