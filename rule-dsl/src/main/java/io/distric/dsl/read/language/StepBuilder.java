package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.read.mapping.AnswerReader;
import io.distric.dsl.read.mapping.CheckedMap;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.read.mapping.ParameterReader;
import io.distric.dsl.read.mapping.WaitReader;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.antlr.v4.runtime.Token;

/** Converts the syntax trees of workflow steps to the model. */
record StepBuilder(ClauseParts parts, ClauseComments comments) {

  private static final Set<String> FOREACH = OptionWord.words(Place.FOREACH, Place.LOOP);
  private static final Set<String> REPEAT = OptionWord.words(Place.REPEAT, Place.LOOP);
  private static final Set<String> WAIT = OptionWord.words(Place.WAIT);
  private static final Set<String> FAIL = OptionWord.words(Place.FAIL);
  private static final Set<String> CHILD = OptionWord.words(Place.CHILD);

  /** Converts the steps of a block that cannot carry values. */
  private List<Step> steps(DistricParser.BlockContext block, String place) {
    for (DistricParser.CarryContext carry : block.carry()) {
      parts.report(
          DiagnosticCode.UNKNOWN_KEY,
          carry.getStart(),
          "only a repeat can carry a value",
          "write the carry directly in the repeat, beside its steps");
    }
    for (DistricParser.RoundReplyContext reply : block.roundReply()) {
      parts.report(
          DiagnosticCode.UNKNOWN_KEY,
          reply.getStart(),
          "only a repeat can reply",
          "write the reply directly in the repeat, after its steps");
    }
    return steps(block.step(), place);
  }

  /**
   * Converts a list of steps.
   *
   * @param place path of the list, such as {@code tasks/2/tasks/}, by which comments are stored
   */
  List<Step> steps(List<DistricParser.StepContext> trees, String place) {
    List<Step> all = new ArrayList<>();
    for (DistricParser.StepContext tree : trees) {
      all.add(step(tree, place + all.size()));
    }
    return all;
  }

  Step step(DistricParser.StepContext tree, String place) {
    comments.clause(place, tree);
    // One error is reported for each step.
    parts.errors().beginPart();
    return switch (tree) {
      case DistricParser.TaskStepContext it -> task(it);
      case DistricParser.ChildStepContext it -> child(it);
      case DistricParser.SwitchStepContext it -> choice(it, place);
      case DistricParser.ForeachStepContext it -> foreach(it, place);
      case DistricParser.RepeatStepContext it -> repeat(it, place);
      case DistricParser.WaitStepContext it -> pause(it, place);
      case DistricParser.FailStepContext it -> failure(it);
      case DistricParser.FinishStepContext it -> finish(it);
      default -> throw ExpressionBuilder.unknown("step", tree);
    };
  }

  private String id(DistricParser.IdContext tree) {
    return parts.id(tree, "a step");
  }

  private Step task(DistricParser.TaskStepContext tree) {
    StepParts more = StepParts.of(tree.stepPart(), "a task", "with, undo", parts);
    return new Step.Task(
        id(tree.id()),
        parts.name(tree.qualified()),
        parts.entries(tree.map()),
        more.after(),
        more.condition(),
        parts.options(more.with(), "a task", Keys.TASK_OPTIONS),
        more.undo().map(this::undo),
        parts.span(tree));
  }

  private Step.Undo undo(DistricParser.StepUndoContext tree) {
    return new Step.Undo(
        id(tree.id()),
        parts.name(tree.qualified()),
        parts.entries(tree.map()),
        parts.options(tree.with(), "a task", Keys.UNDO_OPTIONS));
  }

  private Step child(DistricParser.ChildStepContext tree) {
    StepParts more = StepParts.of(tree.stepPart(), "a step with workflow", "with", parts);
    String id = id(tree.id());
    String workflow = parts.name(tree.qualified());
    List<Expr.Entry> params = parts.entries(tree.map());
    CheckedMap with = parts.with(more.with(), "a step with workflow", CHILD);
    boolean optional = with.isTrue(Options.OPTIONAL);
    Optional<Step.OnRunning> onRunning = parts.optionsReader().onRunning(with);
    Span span = parts.span(tree);
    return with.isTrue("detached")
        ? new Step.Detached(
            id, workflow, params, more.after(), more.condition(), optional, onRunning, span)
        : new Step.Child(id, workflow, params, more.after(), more.condition(), optional, span);
  }

  private Step choice(DistricParser.SwitchStepContext tree, String place) {
    StepParts more = StepParts.of(tree.stepPart(), "a switch", "", parts);
    List<Step.Case> cases = new ArrayList<>();
    for (DistricParser.SwitchCaseContext one : tree.switchCase()) {
      String below = place + "/cases/" + cases.size();
      comments.clause(below, one);
      parts.errors().beginPart();
      List<Expr> is = one.expr().stream().map(parts::expr).toList();
      cases.add(new Step.Case(is, steps(one.block(), below + "/tasks/")));
    }
    List<Step> otherwise = List.of();
    if (tree.block() != null) {
      comments.clause(place + "/else", tree.ELSE().getSymbol(), tree.block().getStop());
      otherwise = steps(tree.block(), place + "/else/tasks/");
    }
    return new Step.Switch(
        id(tree.id()),
        parts.expr(tree.expr()),
        cases,
        otherwise,
        more.after(),
        more.condition(),
        parts.span(tree));
  }

  private Step foreach(DistricParser.ForeachStepContext tree, String place) {
    StepParts more = StepParts.of(tree.stepPart(), "foreach", "with", parts);
    CheckedMap with = parts.with(more.with(), "foreach", FOREACH);
    Optional<Integer> parallel = with.count("parallel");
    return new Step.Foreach(
        id(tree.id(0)),
        parts.name(tree.id(1)),
        parts.expr(tree.expr()),
        parallel,
        steps(tree.block(), place + "/tasks/"),
        more.after(),
        with.isTrue(Options.OPTIONAL),
        more.condition(),
        parts.span(tree));
  }

  private Step repeat(DistricParser.RepeatStepContext tree, String place) {
    StepParts more = StepParts.of(tree.stepPart(), "repeat", "with", parts);
    CheckedMap with = parts.with(more.with(), "repeat", REPEAT);
    if (!with.has("max")) {
      parts.report(
          DiagnosticCode.MISSING_KEY,
          tree.getStart(),
          "'repeat' needs a maximum number of rounds",
          "add with { every: 10s, max: 30 }");
    }
    return new Step.Repeat(
        id(tree.id()),
        parts.expr(tree.expr()),
        with.pause("every").orElse(Duration.ZERO),
        with.computed("every"),
        with.count("max").orElse(1),
        Step.Repeat.clauses(
            carries(tree.block().carry(), place + "/carry/"),
            reply(tree.block().roundReply(), place + "/reply")),
        steps(tree.block().step(), place + "/tasks/"),
        more.after(),
        with.isTrue(Options.OPTIONAL),
        more.condition(),
        parts.span(tree));
  }

  private Optional<Expr.MapOf> reply(List<DistricParser.RoundReplyContext> trees, String place) {
    if (trees.isEmpty()) {
      return Optional.empty();
    }
    parts.errors().beginPart();
    trees.stream().skip(1).forEach(it -> parts.reportTwice(it, "the loop already has a reply"));
    DistricParser.RoundReplyContext tree = trees.getFirst();
    comments.clause(place, tree);
    return Optional.of(new Expr.MapOf(parts.entries(tree.map()), parts.span(tree)));
  }

  private List<Step.Carry> carries(List<DistricParser.CarryContext> trees, String place) {
    SequencedMap<String, Step.Carry> all = new LinkedHashMap<>();
    for (DistricParser.CarryContext tree : trees) {
      parts.errors().beginPart();
      String name = parts.id(tree.id(), "a carried value");
      comments.clause(place + name, tree);
      Token then = tree.NAME().getSymbol();
      if (!then.getText().equals("then")) {
        parts.report(
            DiagnosticCode.CLAUSE_SYNTAX,
            then,
            "expected 'then', but found '" + then.getText() + "'",
            ClauseErrors.CARRY_HINT);
      }
      Step.Carry carry =
          new Step.Carry(
              name, parts.expr(tree.expr(0)), parts.expr(tree.expr(1)), parts.span(tree));
      if (all.putIfAbsent(name, carry) != null) {
        parts.reportTwice(tree, "the loop already carries '" + name + "'");
      }
    }
    return List.copyOf(all.values());
  }

  private Step failure(DistricParser.FailStepContext tree) {
    StepParts more = StepParts.of(tree.stepPart(), "fail", "with", parts);
    CheckedMap with = parts.with(more.with(), "fail", FAIL);
    return new Step.Fail(
        id(tree.id()),
        parts.expr(tree.expr()),
        with.get("message").map(new ParameterReader(parts.context())::value),
        more.after(),
        more.condition(),
        parts.span(tree));
  }

  private Step finish(DistricParser.FinishStepContext tree) {
    StepParts more = StepParts.of(tree.stepPart(), "finish", "", parts);
    return new Step.Finish(
        id(tree.id()), parts.entries(tree.map()), more.after(), more.condition(), parts.span(tree));
  }

  private Step pause(DistricParser.WaitStepContext tree, String place) {
    StepParts more = StepParts.of(tree.stepPart(), "wait", "with", parts);
    CheckedMap with = parts.with(more.with(), "wait", WAIT);
    Optional<Duration> timeout = with.literalDuration("timeout");
    WaitReader reader = new WaitReader(parts.context());
    Expr what = parts.expr(tree.expr());
    List<String> signals = signals(what, tree);
    Optional<String> signal = signals.stream().findFirst();
    return new Step.Wait(
        id(tree.id()),
        signal,
        signal.isPresent() ? Optional.empty() : Optional.of(checkedLength(what, tree)),
        timeout,
        more.after(),
        with.isTrue(Options.OPTIONAL),
        more.condition(),
        new AnswerReader(parts.context()).answer(with, signals, isApproval(what)),
        reader.limit(with),
        reader.block(
            with, Optional.ofNullable(tree.block()).map(it -> steps(it, place + "/while/"))),
        parts.span(tree));
  }

  private static boolean isApproval(Expr what) {
    return what instanceof Expr.Call call && call.function().equals("approval");
  }

  private List<String> signals(Expr what, DistricParser.WaitStepContext tree) {
    if (!(what instanceof Expr.Call call)
        || !(call.function().equals("signal") || isApproval(call))) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    for (Expr argument : call.arguments()) {
      if (argument instanceof Expr.Literal(Value.Text(String name), _)) {
        names.add(name);
      }
    }
    if (!names.isEmpty() && names.size() == call.arguments().size()) {
      return names;
    }
    parts.report(
        DiagnosticCode.BAD_VALUE,
        tree.expr().getStart(),
        call.function() + "(…) needs the names of signals in quotes",
        "write it as in wait answer: " + call.function() + "(\"approved\")");
    return List.of("");
  }

  private Expr checkedLength(Expr what, DistricParser.WaitStepContext tree) {
    boolean constant = what instanceof Expr.Literal;
    boolean length = what instanceof Expr.Literal(Value.Length(Duration d), _) && d.isPositive();
    if (constant && !length) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.expr().getStart(),
          "wait needs a signal or a duration",
          "write wait pause: 10m, or wait answer: signal(\"approved\")");
    }
    return what;
  }
}
