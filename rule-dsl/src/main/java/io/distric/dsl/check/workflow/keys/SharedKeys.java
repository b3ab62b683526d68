package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warns of idempotency keys that several effects of one instance share: the elements or rounds of a
 * loop, a task and its undo, or two tasks with one receiver. Used once.
 */
final class SharedKeys {

  private static final Pattern SERVER = Pattern.compile("[a-z]+://[^/?#]+");

  private final ItemDiagnostics diagnostics;

  /** The loops around the current step, the innermost last. */
  private final List<Loop> loops = new ArrayList<>();

  /**
   * A loop.
   *
   * @param varying the names whose values differ between its elements or rounds
   */
  private record Loop(Step step, Set<String> varying) {}

  private record Request(String receiver, String key) {}

  SharedKeys(ItemDiagnostics diagnostics) {
    this.diagnostics = diagnostics;
  }

  void check(Workflow workflow) {
    steps(workflow.steps());
    workflow.onFailure().ifPresent(failure -> steps(failure.steps()));
  }

  /** Compares only tasks of one list, because those in different cases exclude each other. */
  private void steps(List<Step> steps) {
    steps(steps, new HashMap<>());
  }

  private void steps(List<Step> steps, Map<Request, Step.Task> sent) {
    for (Step step : steps) {
      switch (step) {
        case Step.Task task -> task(task, sent);
        case Step.Foreach _, Step.Repeat _ -> {
          loops.add(new Loop(step, varying(step)));
          step.inside().forEach(this::steps);
          loops.removeLast();
        }
        case Control.Sequence _, Control.Parallel _ -> steps(step.inside().getFirst(), sent);
        case Control _ -> {
          // A branch can be the fallback for an optional task above it.
          Map<Request, Step.Task> above = new HashMap<>(sent);
          above.values().removeIf(Step.Task::optional);
          step.inside().forEach(branch -> steps(branch, new HashMap<>(above)));
        }
        default -> step.inside().forEach(this::steps);
      }
    }
  }

  private static Set<String> varying(Step loop) {
    Set<String> names = new HashSet<>(Set.of("instance"));
    for (Step step : Step.all(List.of(loop))) {
      names.add(step.id());
    }
    if (loop instanceof Step.Foreach each) {
      names.add(each.as());
    }
    return names;
  }

  private void task(Step.Task task, Map<Request, Step.Task> sent) {
    Optional<Expr> own = checked(task.options());
    Optional<Expr> ofUndo = task.undo().flatMap(undo -> checked(undo.options()));
    if (own.isEmpty()) {
      return;
    }
    String key = ExpressionPrinter.print(own.get());
    if (ofUndo.map(ExpressionPrinter::print).filter(key::equals).isPresent()) {
      warnOfPair(ofUndo.get(), "task '" + task.id() + "' and its undo", "undo");
    }
    Step.Task first = sent.putIfAbsent(new Request(receiver(task), key), task);
    if (first != null && !areAlternatives(first, task)) {
      warnOfPair(own.get(), "the tasks '%s' and '%s'".formatted(first.id(), task.id()), task.id());
    }
  }

  /** The second task can be the other branch of a condition, or a fallback. */
  private static boolean areAlternatives(Step.Task first, Step.Task second) {
    return second.condition().isPresent() && (first.condition().isPresent() || first.optional());
  }

  /** A task whose server is computed has a receiver of its own. */
  private static String receiver(Step.Task task) {
    Optional<Expr> connection = TaskConnection.of(task.type(), task.params());
    Expr url = TaskConnection.find(task.params(), "url").orElse(null);
    if (connection.isPresent() || url == null) {
      return connection.map(ExpressionPrinter::print).orElse(task.type());
    }
    Expr start = url instanceof Expr.Template(var parts, _) ? parts.getFirst() : url;
    Matcher server =
        SERVER.matcher(start instanceof Expr.Literal(Value.Text(var text), _) ? text : "");
    return server.lookingAt() ? server.group() : "task " + task.id();
  }

  /** Checks the key of a task alone, and returns it. */
  private Optional<Expr> checked(Options options) {
    options.idempotencyKey().ifPresent(new ConstantKeys(diagnostics)::idempotencyKey);
    options.idempotencyKey().ifPresent(this::checkLoops);
    return options.idempotencyKey();
  }

  private void checkLoops(Expr key) {
    Set<String> read = heads(key);
    if (key instanceof Expr.Literal) {
      return;
    }
    for (Loop loop : loops.reversed()) {
      if (Collections.disjoint(read, loop.varying)) {
        warnOfLoop(key, loop.step);
        return;
      }
      // The elements of an inner list differ with the outer element from which it comes.
      if (loop.step instanceof Step.Foreach each && read.contains(each.as())) {
        read.addAll(heads(each.in()));
      }
    }
  }

  private static Set<String> heads(Expr expr) {
    Set<String> heads = new HashSet<>();
    ReadPaths.of(expr).forEach(path -> heads.add(path.head()));
    return heads;
  }

  private void warnOfLoop(Expr key, Step loop) {
    diagnostics.doubt(
        DiagnosticCode.SHARED_IDEMPOTENCY_KEY,
        key.span(),
        "the idempotency key %s is the same for all %s of '%s'"
            .formatted(
                ExpressionPrinter.shown(key),
                loop instanceof Step.Foreach ? "elements" : "rounds",
                loop.id()),
        "put ${%s} into the key, or remove the option"
            .formatted(loop instanceof Step.Foreach each ? each.as() : loop.id() + ".round"));
  }

  private void warnOfPair(Expr key, String tasks, String prefix) {
    diagnostics.doubt(
        DiagnosticCode.SHARED_IDEMPOTENCY_KEY,
        key.span(),
        "%s have the same idempotency key %s".formatted(tasks, ExpressionPrinter.shown(key)),
        "begin this key with \"%s-\", or remove the option".formatted(prefix));
  }
}
