package io.distric.dsl.chart;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.chart.ChartNode.Kind;
import io.distric.dsl.print.ConditionPrinter;
import io.distric.dsl.print.ExpressionPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Adds the nodes that both forms of workflows have to one block of a chart.
 *
 * @param nodes the whole chart, which all its blocks share
 * @param points tells the ids of the steps that are a point of no return
 * @param parent see {@link ChartNode#parent}
 * @param within see {@link ChartNode#within}
 */
record ChartBlock(
    List<ChartNode> nodes,
    Predicate<String> points,
    @Nullable String parent,
    @Nullable Integer within) {

  /** Returns the nodes that lead to the first steps of the block. */
  List<Integer> entry() {
    return within == null ? List.of() : List.of(within);
  }

  List<Integer> sign(Kind kind, String label, List<Integer> before) {
    return add(new ChartNode(kind, label, before, parent, within, null, false));
  }

  List<Integer> test(Expr condition, List<Integer> before) {
    return sign(Kind.IF, "if " + ConditionPrinter.print(condition), before);
  }

  /** Adds a label, and returns the block that begins there. */
  ChartBlock branch(Kind kind, String label, List<Integer> before) {
    return new ChartBlock(nodes, points, parent, sign(kind, label, before).getFirst());
  }

  /** Returns a block for each list in {@link Step.Switch#inside}. */
  List<ChartBlock> cases(Step.Switch choice, List<Integer> before) {
    List<ChartBlock> blocks = new ArrayList<>();
    for (Step.Case each : choice.cases()) {
      String values =
          each.is().stream().map(ExpressionPrinter::print).collect(Collectors.joining(", "));
      blocks.add(branch(Kind.BRANCH, "case " + values, before));
    }
    blocks.add(branch(Kind.BRANCH, "else", before));
    return blocks;
  }

  /** Adds a step with its undo. {@code body} adds the steps of a loop or a {@code while}. */
  List<Integer> step(Step step, List<Integer> before, BiConsumer<ChartBlock, List<Step>> body) {
    String words = StepWords.of(step) + (points.test(step.id()) ? "\npoint of no return" : "");
    List<Integer> own =
        add(new ChartNode(Kind.STEP, step.id(), before, parent, within, words, step.optional()));
    if (step instanceof Step.Task task) {
      task.undo().ifPresent(undo -> addUndo(undo, own));
      StepWords.timeout(task.options()).ifPresent(it -> sign(Kind.DEADLINE, it, own));
    } else if (!(step instanceof Step.Switch)) {
      String id = step instanceof Step.Wait ? Step.Block.id(step.id()) : step.id();
      step.inside().forEach(steps -> body.accept(new ChartBlock(nodes, points, id, null), steps));
    }
    return own;
  }

  /** Returns the nodes that lead out of a step that has no {@code on timeout}. */
  List<Integer> exits(Step step, List<Integer> own) {
    if (step instanceof Step.Wait pause && pause.signal().isPresent() && pause.timesOut()) {
      if (pause.optional()) {
        return List.of(inTime(own).getFirst(), timeout(pause, own).entry().getFirst());
      }
      sign(Kind.DEADLINE, StepWords.timeout(pause) + ": fails", own);
    }
    return step instanceof Step.Finish || step instanceof Step.Fail ? List.of() : own;
  }

  List<Integer> inTime(List<Integer> wait) {
    return sign(Kind.BRANCH, "in time", wait);
  }

  ChartBlock timeout(Step.Wait pause, List<Integer> wait) {
    return branch(Kind.TIMEOUT, StepWords.timeout(pause), wait);
  }

  /** Returns whether a branch would lead nowhere, or a time-out or undo be the only way on. */
  boolean needsEnd(List<Integer> ends) {
    int first = ends.stream().min(Integer::compare).orElse(nodes.size());
    // The steps of a while block stand between their wait and its deadline.
    return ends.stream().anyMatch(end -> nodes.get(end).kind() == Kind.BRANCH)
        || nodes.subList(first, nodes.size()).stream()
            .filter(node -> node.kind() == Kind.DEADLINE || node.kind() == Kind.UNDO)
            .map(node -> node.after().getFirst())
            .anyMatch(Set.copyOf(ends)::contains);
  }

  void end(List<Integer> ends) {
    sign(Kind.END, parent == null ? "end" : "end of these steps", ends);
  }

  private void addUndo(Step.Undo undo, List<Integer> task) {
    List<Integer> label = sign(Kind.UNDO, "undo", task);
    String words = StepWords.task(undo.type(), undo.params());
    add(new ChartNode(Kind.STEP, undo.id(), label, parent, label.getFirst(), words, false));
  }

  private List<Integer> add(ChartNode node) {
    nodes.add(node);
    return List.of(nodes.size() - 1);
  }
}
