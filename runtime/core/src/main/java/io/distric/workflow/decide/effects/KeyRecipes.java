package io.distric.workflow.decide.effects;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.SignalEffects;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether two instances give a task the same idempotency key for the same signal. They do if
 * its key has the same <i>recipe</i> in both: a hash of the expression, and of the constants and
 * inputs that it reads. A key that reads anything else but this signal has {@link
 * SignalEffects#NEW_KEY}. Not thread-safe.
 */
public final class KeyRecipes {

  /** The functions whose results differ between instances. */
  private static final List<String> CHANGING = List.of("clock", "now", "uuid", "random");

  private static final long NEW_KEY = SignalEffects.NEW_KEY;

  /** Maximum number of expressions through which a key is followed. */
  private static final int EXPRESSIONS_MAX = 100;

  private final Workflow outermost;
  private final Function<String, @Nullable Workflow> children;
  private final Value input;
  private final WorkflowLanguage language;
  private final Map<String, Long> known = new TreeMap<>();
  private int expressions;

  /** The only wait whose result a key may read; null: any. */
  private @Nullable String taker;

  /**
   * The surroundings of an expression.
   *
   * @param around the nearest {@code foreach} or child step around it
   * @param outer the surroundings of that step
   */
  private record Place(Workflow workflow, @Nullable Step around, @Nullable Place outer) {}

  public KeyRecipes(
      Workflow outermost,
      Function<String, @Nullable Workflow> children,
      byte[] input,
      WorkflowLanguage language) {
    this.outermost = outermost;
    this.children = children;
    this.input = language.parse(input);
    this.language = language;
  }

  static KeyRecipes of(InstanceDraft outermost) {
    return new KeyRecipes(
        outermost.plan().source,
        id -> source(outermost.scope().child(id)),
        outermost.header().input,
        outermost.language());
  }

  private static @Nullable Workflow source(@Nullable WorkflowPlan plan) {
    return plan == null ? null : plan.source;
  }

  /** Returns whether this instance would send another key for an effect of an earlier one. */
  public boolean differsFrom(SignalEffects.Task earlier) {
    return earlier.recipe() == NEW_KEY || earlier.recipe() != ofTask(earlier.path());
  }

  /** Returns the recipe of the task with a path such as {@code rounds[*].post}. */
  long ofTask(String path) {
    return known.computeIfAbsent(path, it -> compute(it, null));
  }

  /** Does the same for one signal. The other waits can take other signals after a restart. */
  long ofCause(SignalCause cause) {
    return compute(cause.path(), cause.taker());
  }

  private long compute(String path, @Nullable String onlyWait) {
    taker = onlyWait;
    expressions = 0;
    Place place = new Place(outermost, null, null);
    for (String id : CountedEffects.steps(path)) {
      Step step = step(place.workflow, id);
      if (step instanceof Step.Task task) {
        Expr key = task.options().idempotencyKey().orElse(null);
        return key == null ? NEW_KEY : ofExpression(key, place);
      }
      Workflow inner =
          step instanceof Step.Child child ? children.apply(child.workflow()) : place.workflow;
      if (inner == null) {
        return NEW_KEY;
      }
      if (step instanceof Step.Child || step instanceof Step.Foreach) {
        place = new Place(inner, step, place);
      }
    }
    return NEW_KEY;
  }

  static @Nullable Step step(Workflow workflow, String id) {
    return workflow.allSteps().stream().filter(it -> it.id().equals(id)).findFirst().orElse(null);
  }

  private long ofExpression(Expr expr, Place place) {
    if (++expressions > EXPRESSIONS_MAX
        || SubExpressions.deep(expr).stream()
            .anyMatch(it -> it instanceof Expr.Call call && CHANGING.contains(call.function()))) {
      return NEW_KEY;
    }
    long recipe = hash(ExpressionPrinter.print(expr));
    for (Expr.Path path : ReadPaths.of(expr)) {
      long part = ofPath(path, place);
      if (part == NEW_KEY) {
        return NEW_KEY;
      }
      recipe = Mix.mix(recipe, part) | 1;
    }
    return recipe;
  }

  private long ofPath(Expr.Path path, Place place) {
    String head = path.head();
    if (place.around instanceof Step.Foreach loop && place.outer != null) {
      return head.equals(loop.as())
          ? ofExpression(loop.in(), place.outer)
          : ofPath(path, place.outer);
    }
    if (head.equals(InstanceScope.INPUT)) {
      return place.around instanceof Step.Child child && place.outer != null
          ? ofEntry(child.params(), name(path, 1), place.outer)
          : ofInput(path);
    }
    if (head.equals(WorkflowPlan.MESSAGE)) {
      // A restart keeps the message, unless the message was the input.
      return ofInput(path);
    }
    if (head.equals(InstanceScope.CONFIGURATION)) {
      return ofEntry(place.workflow.configuration(), name(path, 1), place);
    }
    return switch (step(place.workflow, head)) {
      case null -> ofEntry(place.workflow.constants(), head, place);
      case Step.Wait wait when !wait.signals().isEmpty() ->
          taker == null || taker.equals(SignalCause.taker(place.workflow, head))
              ? hash(head)
              : NEW_KEY;
      case Step.Task task when task.type().equals("core.echo") ->
          ofEntry(task.params(), name(path, 2), place);
      default -> NEW_KEY;
    };
  }

  private long ofEntry(List<Expr.Entry> entries, String name, Place place) {
    return entries.stream()
        .filter(it -> it.key().equals(name))
        .findFirst()
        .map(it -> ofExpression(it.value(), place))
        .orElse(NEW_KEY);
  }

  private long ofInput(Expr.Path path) {
    Value value = input;
    for (int i = 1; !name(path, i).isEmpty() && value instanceof Value.Fields(var fields); i++) {
      String name = name(path, i);
      value = fields.getOrDefault(name, i == 1 ? fallback(name) : Value.Null.NULL);
    }
    return hash(new String(language.print(value), StandardCharsets.UTF_8));
  }

  private Value fallback(String name) {
    return outermost.inputs().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .flatMap(it -> it.fallback())
                .orElse(null)
            instanceof Expr.Literal literal
        ? literal.value()
        : Value.Null.NULL;
  }

  /** Returns the name at a position of a path, or an empty text. */
  static String name(Expr.Path path, int position) {
    return position < path.segments().size()
            && path.segments().get(position) instanceof Expr.Segment.Name(String name)
        ? name
        : "";
  }

  private static long hash(String text) {
    return Mix.mix(0, text) | 1;
  }
}
