package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.List;
import java.util.stream.Stream;

/**
 * A step that directs the flow of a workflow with {@code steps}. It has no name and no result.
 *
 * <p>In such a workflow, each list of steps runs in written order, except the branches of a {@link
 * Parallel}.
 */
public sealed interface Control extends Step {

  /** Returns the empty text. */
  @Override
  default String id() {
    return "";
  }

  @Override
  default List<String> after() {
    return List.of();
  }

  /** The block {@code steps}: the body of a workflow, or a branch of a {@link Parallel}. */
  record Sequence(List<Step> steps, Span span) implements Control {
    public Sequence {
      steps = List.copyOf(steps);
    }

    @Override
    public List<List<Step>> inside() {
      return List.of(steps);
    }
  }

  /**
   * Runs the first branch whose condition is true.
   *
   * @param branches the {@code if}, followed by each {@code else if}
   * @param otherwise the steps of {@code else}
   */
  record If(List<Branch> branches, List<Step> otherwise, Span span) implements Control {
    public If {
      if (branches.isEmpty()) {
        throw new IllegalArgumentException("an 'if' needs at least one branch");
      }
      branches = List.copyOf(branches);
      otherwise = List.copyOf(otherwise);
    }

    @Override
    public List<List<Step>> inside() {
      return Stream.concat(branches.stream().map(Branch::steps), Stream.of(otherwise)).toList();
    }
  }

  /** A condition of an {@link If}, with its steps. */
  record Branch(Expr condition, List<Step> steps, Span span) {
    public Branch {
      steps = List.copyOf(steps);
    }
  }

  /** Starts all branches at once, and ends when all have ended. */
  record Parallel(List<Step> branches, Span span) implements Control {
    public Parallel {
      branches = List.copyOf(branches);
    }

    @Override
    public List<List<Step>> inside() {
      return List.of(branches);
    }
  }

  /**
   * A wait with {@code on timeout}.
   *
   * @param steps the steps that run if the wait times out
   * @param span position of the block {@code on timeout}
   */
  record OnTimeout(Step.Wait pause, List<Step> steps, Span span) implements Control {
    public OnTimeout {
      steps = List.copyOf(steps);
    }

    @Override
    public List<List<Step>> inside() {
      return List.of(List.of(pause), steps);
    }
  }

  /**
   * A task with {@code on refusal}.
   *
   * @param steps the steps that run if the receiver refuses the task, and no effect stands
   * @param span position of the block {@code on refusal}
   */
  record OnRefusal(Step.Task task, List<Step> steps, Span span) implements Control {
    public OnRefusal {
      steps = List.copyOf(steps);
    }

    @Override
    public List<List<Step>> inside() {
      return List.of(List.of(task), steps);
    }
  }

  /**
   * Ends a path through {@code on timeout} or {@code on refusal}. The workflow goes on behind the
   * wait or task, which has no result.
   */
  record Continue(Span span) implements Control {}

  /** The point of no return: a later failure does not undo the earlier steps. */
  record Commit(Span span) implements Control {}
}
