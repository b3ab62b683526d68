package io.distric.workflow.plan;

import io.distric.api.Event;
import io.distric.api.TaskDemand;
import io.distric.cause.ReleasedTexts;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.order.UnnamedSteps;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Scope;
import io.distric.workflow.plan.text.TextPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node in the plan of a workflow: a task, a switch, a loop, a child workflow, a wait, a start or
 * an end. Immutable.
 *
 * @param ordinal position in the plan; part of the task ids
 * @param part part of the workflow to which the step belongs
 * @param before ordinals of the nodes that must end first
 * @param after ordinals of the nodes that wait for this one
 * @param within the switch branch that contains the node, or null
 * @param condition the node runs only if this is true; null: always
 * @param probe finds the faults of the condition; null if there is none
 * @param values finds the faults of the other expressions of the step; null if they need no check
 * @param optional whether the workflow goes on if the step fails, from engine level 5 on
 * @param readsClock whether an expression of the step calls {@code clock()}
 * @param work what the node does
 */
public record PlanNode(
    int ordinal,
    String id,
    Part part,
    int[] before,
    int[] after,
    @Nullable Branch within,
    @Nullable CompiledExpression condition,
    @Nullable Probe probe,
    @Nullable Probe values,
    boolean optional,
    boolean readsClock,
    Work work) {

  /** The {@link #kind} of an {@code if} block and of a handler such as {@code on timeout}. */
  public static final String UNNAMED_CHOICE = "'(choice)'";

  /** The {@link #kind} of a {@code commit}. */
  public static final String COMMIT = "'(commit)'";

  /** Returns the kind of a step without a name. Lists and events leave such steps out. */
  public @Nullable Unnamed unnamed() {
    return work instanceof Choose choice && choice.written() != null
        ? choice.written().kind()
        : null;
  }

  /** Returns the id for messages, without the number that the plan gives a commit. */
  public String shownId() {
    return unnamed() == Unnamed.COMMIT ? "commit" : id;
  }

  /** Returns whether the node is an {@code if} block or a handler. */
  public boolean isUnnamedChoice() {
    return unnamed() != null && unnamed() != Unnamed.COMMIT;
  }

  /** Returns the work of a node that runs a task. */
  public RunTask task() {
    if (work instanceof RunTask task) {
      return task;
    }
    throw new IllegalStateException("internal error: step '" + id + "' is not a task");
  }

  /** Returns the ordinal of the step that undoes this one, or -1. */
  public int undo() {
    return work instanceof RunTask task ? task.undo() : -1;
  }

  /** Returns whether an effect of this step that has no undo may outlast the end of its work. */
  public boolean mayStay() {
    return optional
        || (work instanceof RunTask task
            && (task.hasEmptyUndo() || task.type().equals(TaskDescriptions.SMTP_SEND)));
  }

  /** Returns the plan of the instances that this step runs, or null. */
  public @Nullable WorkflowPlan innerPlan(ChildPlans children) {
    if (work instanceof RunWorkflow child) {
      return children.child(child.workflow());
    }
    return work instanceof WithBody step ? step.body() : null;
  }

  /** Returns the nodes inside this step at any depth, also those of child workflows. */
  public List<PlanNode> inside(ChildPlans children) {
    List<PlanNode> all = new ArrayList<>(List.of(this));
    Set<String> called = new TreeSet<>();
    for (int i = 0; i < all.size(); i++) {
      WorkflowPlan inner = all.get(i).innerPlan(children);
      if (inner != null && (inner.body != null || called.add(inner.workflow))) {
        all.addAll(Arrays.asList(inner.nodes));
      }
    }
    return all.subList(1, all.size());
  }

  /**
   * Returns whether the workflow goes on after a failure of the step. For a wait with a signal,
   * {@code optional} does not cover a limit or a {@code show} that cannot be computed. It never
   * covers the condition of the step, or that of an {@code if} block inside it.
   */
  public boolean tolerates(Event.@Nullable Failure cause) {
    if (work instanceof Wait handled && handled.hasHandler()) {
      return cause != null && cause.code().equals(TaskError.TIMEOUT.code());
    }
    return optional
        && !(cause != null && isOfInnerIf(cause))
        && !(probe != null && cause != null && probe.hasCaused(cause))
        && !(work instanceof Wait wait
            && !wait.signals().isEmpty()
            && cause != null
            && (cause.code().equals(Wait.NO_TIME) || (wait.show() != null && isOfShow(cause))));
  }

  private boolean isOfInnerIf(Event.Failure cause) {
    return cause.code().equals(Probe.INVALID)
        && inside(_ -> null).stream()
            .filter(inner -> inner.unnamed() == Unnamed.IF)
            .anyMatch(inner -> ReleasedTexts.hasUndecidedCondition(cause.message(), inner.id));
  }

  private boolean isOfShow(Event.Failure cause) {
    return cause.code().equals(Wait.SHOW_TOO_LARGE) || (values != null && values.hasCaused(cause));
  }

  /** Returns whether the step is a {@code foreach} or a {@code repeat}. */
  public boolean isLoop() {
    return work instanceof Foreach || work instanceof Repeat;
  }

  /** Returns whether the step is a {@code fail} or a {@code finish}. */
  public boolean endsWorkflow() {
    return work instanceof Fail || work instanceof Finish;
  }

  /** Returns whether the step sends its parameters out of the instance. */
  public boolean sendsParameters() {
    return work instanceof RunTask || work instanceof Detach;
  }

  /** Returns the task type or the word of the step, in quotes. Snapshots contain this text. */
  public String kind() {
    return switch (work) {
      case RunTask task -> "'" + task.type() + "'";
      case RunNested nested -> "'" + nested.word() + "'";
      case Wait _ -> "'wait'";
      case Fail _ -> "'fail'";
      case Finish _ -> "'finish'";
      case Detach _ -> "'detached'";
      case Choose _ when isUnnamedChoice() -> UNNAMED_CHOICE;
      case Choose _ -> unnamed() == null ? "'switch'" : COMMIT;
    };
  }

  /** Parts of a workflow. */
  public enum Part {
    /** The steps of the workflow. */
    MAIN,
    /** The undo steps of compensation. */
    UNDO,
    /** The steps of {@code on_failure}, which run after compensation. */
    ON_FAILURE
  }

  /**
   * A branch of a switch.
   *
   * @param choice ordinal of the switch
   * @param number number of the branch, from 0
   */
  public record Branch(int choice, int number) {}

  /** The work of a node. */
  public sealed interface Work {}

  /**
   * Runs a task on a worker.
   *
   * @param type task type, which selects the plugin
   * @param input input of the task, in which the values in its URL are not encoded
   * @param texts its URL and other texts into which values are inserted
   * @param labels the parameter of {@code workers.list}, with null for missing values; null if it
   *     is not written
   * @param references its secrets and its connection
   * @param options options of the task
   * @param failIf the cases of its option {@code fail_if}
   * @param times the durations in its options that are expressions
   * @param scheduling its scheduling options that have to be computed
   * @param parameters its parameters, see {@link TaskDemand#parameters}
   * @param idempotencyKey key that the task sets itself, or null
   * @param affinity affinity of the task or of the workflow, or null; always null up to engine
   *     level 4
   * @param undo ordinal of the node that undoes the task, or -1
   * @param hasEmptyUndo whether it has {@code undo {}}
   * @param needed only for undo tasks: the parts of the original result that the input reads
   * @param reads the paths that its expressions read, each up to its first element of a list
   * @param isRead whether an expression of the workflow reads the task
   */
  public record RunTask(
      String type,
      Binding input,
      List<TextPlan> texts,
      @Nullable CompiledExpression labels,
      ReferencePlan references,
      Options options,
      List<Probe.Case> failIf,
      List<Computed> times,
      List<Computed> scheduling,
      List<String> parameters,
      @Nullable CompiledExpression idempotencyKey,
      @Nullable CompiledExpression affinity,
      int undo,
      boolean hasEmptyUndo,
      List<CompiledExpression> needed,
      List<List<String>> reads,
      BooleanSupplier isRead)
      implements Work {}

  /**
   * An option of a task that is an expression.
   *
   * @param name one of the {@link ComputedTimes} or {@link Options#SCHEDULING}
   * @param isDefault whether it is in the defaults of the workflow, which the rule can override
   */
  public record Computed(String name, CompiledExpression value, boolean isDefault) {}

  /**
   * Chooses a branch of a switch. The engine does this without a worker.
   *
   * @param on the compared value, which becomes the result of the step
   * @param branches conditions of each branch, one of which must be true. If no branch matches, the
   *     {@code else} branch is chosen, whose number follows the last one.
   * @param probe finds the faults of the value, and of its comparison with the cases
   * @param written the block or {@code commit} that the switch stands for, or null
   */
  public record Choose(
      CompiledExpression on,
      List<List<CompiledExpression>> branches,
      Probe probe,
      UnnamedSteps.@Nullable Part written)
      implements Work {}

  /**
   * Waits for a signal or for a time. The engine does this without a worker.
   *
   * @param signals names of the signals that can complete the step; empty if it waits for a time
   * @param where condition that a signal must meet, or null
   * @param length how long to wait, or the end of the wait; null if it waits for a signal
   * @param timeoutMillis maximum time to wait for the signal, or {@link Long#MAX_VALUE}
   * @param timeout computes the maximum time to wait for the signal, or null
   * @param until computes the time at which the wait for the signal ends, or null
   * @param rule who may answer, and with which payload
   * @param show computes the values that the person decides on, or null
   * @param block ordinal of the node with the steps that run meanwhile, or -1
   * @param hasHandler whether it has a block {@code on timeout}
   */
  public record Wait(
      List<String> signals,
      @Nullable CompiledExpression where,
      @Nullable CompiledExpression length,
      long timeoutMillis,
      @Nullable CompiledExpression timeout,
      @Nullable CompiledExpression until,
      AnswerRule rule,
      @Nullable Binding show,
      int block,
      boolean hasHandler)
      implements Work {

    /** Code of the failure of a wait whose end cannot be computed. */
    public static final String NO_TIME = "wait_no_time";

    /** Code of the failure of an approval whose {@code show} is too large. */
    public static final String SHOW_TOO_LARGE = "show_too_large";

    /** Describes the signals for users: {@code signal 'approved' or 'rejected'}. */
    public String awaited() {
      return "signal '"
          + String.join("' or '", signals)
          + "'"
          + (where == null ? "" : " that meets the condition");
    }
  }

  /**
   * Fails the workflow. The engine does this without a worker.
   *
   * @param message null: the message names the step
   * @param probe finds the faults of the code and the message
   * @param escalates whether it undoes nothing, and leaves the instance to an operator
   */
  public record Fail(
      CompiledExpression code, @Nullable CompiledExpression message, Probe probe, boolean escalates)
      implements Work {}

  /** Completes the workflow. The engine does this without a worker. */
  public record Finish(Binding output) implements Work {}

  /**
   * Starts a workflow that lives on its own. The engine does this without a worker.
   *
   * @param onRunning null: it does not look for other instances with the business key
   */
  public record Detach(String workflow, Binding input, Step.@Nullable OnRunning onRunning)
      implements Work {}

  /** Runs nested instances. */
  public sealed interface RunNested extends Work {
    /** The word for the step in the rule language. */
    String word();
  }

  /** Runs steps of the same workflow as nested instances: a loop, or the block of a wait. */
  public sealed interface WithBody extends RunNested {
    WorkflowPlan body();
  }

  /**
   * Runs the steps of its body for each element of a list.
   *
   * @param in the list
   * @param parallel maximum number of elements that are processed at the same time
   * @param keepGoing number of failed elements after which no further one starts; 0 if the first
   *     one cancels the others
   * @param body the steps
   * @param reads the parts of its results and elements that expressions read
   */
  public record Foreach(
      CompiledExpression in, int parallel, int keepGoing, WorkflowPlan body, LoopReads reads)
      implements WithBody {
    /** Maximum number of elements that run at the same time. */
    private static final int PARALLEL_MAX = 1000;

    static Foreach of(
        Step.Foreach loop, CompiledExpression in, WorkflowPlan body, LoopReads reads) {
      int parallel = Math.min(loop.parallel().orElse(1), PARALLEL_MAX);
      return new Foreach(in, parallel, loop.keepGoing().orElse(0), body, reads);
    }

    @Override
    public String word() {
      return "foreach";
    }
  }

  /**
   * Repeats the steps of its body until the condition of the body is true.
   *
   * @param everyMillis pause between two rounds
   * @param every computes this pause instead, or null
   * @param max maximum number of rounds
   * @param first the first values of those that it carries
   * @param body the steps
   */
  public record Repeat(
      long everyMillis,
      @Nullable CompiledExpression every,
      int max,
      List<Carry> first,
      WorkflowPlan body)
      implements WithBody {
    @Override
    public String word() {
      return "repeat";
    }
  }

  /**
   * Computes the first or the next value of one that a {@code repeat} carries.
   *
   * @param probe finds out why the value is missing
   */
  public record Carry(String name, CompiledExpression value, Probe probe) {}

  /**
   * Runs the steps after {@code while} as one nested instance. The node follows that of its wait in
   * the plan, starts with it, and ends after it.
   *
   * @param owner ordinal of the wait
   * @param undoOn names of the signals after which the steps are undone
   * @param endsWait whether the wait completes when the steps have ended
   * @param body the steps
   */
  public record Block(int owner, List<String> undoOn, boolean endsWait, WorkflowPlan body)
      implements WithBody {
    @Override
    public String word() {
      return "while";
    }
  }

  /** Runs another workflow. */
  public record RunWorkflow(String workflow, Binding input) implements RunNested {
    @Override
    public String word() {
      return "workflow";
    }

    /** Returns the input of the other workflow, with its defaults. */
    public byte[] input(WorkflowPlan child, Scope scope, WorkflowLanguage language) {
      return child.inputDefaults.complete(input.bind(scope), language, scope);
    }
  }
}
