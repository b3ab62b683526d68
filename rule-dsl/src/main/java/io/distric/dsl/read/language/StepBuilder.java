package io.distric.dsl.read.language;

import io.distric.dsl.ast.Control;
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
import io.distric.grammar.DistricLexer;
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
record StepBuilder(ClauseParts parts, ClauseComments comments, boolean isOrdered) {

  private static final Set<String> FOREACH = OptionWord.words(Place.FOREACH, Place.LOOP);
  private static final Set<String> REPEAT = OptionWord.words(Place.REPEAT, Place.LOOP);
  private static final Set<String> WAIT = OptionWord.words(Place.WAIT);
  private static final Set<String> FAIL = OptionWord.words(Place.FAIL);
  private static final Set<String> CHILD = OptionWord.words(Place.CHILD);

  /** Converts the steps in the block of a tree, which cannot carry values. */
  List<Step> block(StepTree tree, String place) {
    StepTree block = tree.block().orElseThrow();
    for (DistricParser.CarryContext carry : block.carries()) {
      parts.report(
          DiagnosticCode.UNKNOWN_KEY,
          carry.getStart(),
          "only a repeat can carry a value",
          "write the carry directly in the repeat, beside its steps");
    }
    for (DistricParser.RoundReplyContext reply : block.replies()) {
      parts.report(
          DiagnosticCode.UNKNOWN_KEY,
          reply.getStart(),
          "only a repeat can reply",
          "write the reply directly in the repeat, after its steps");
    }
    return steps(block.steps(), place);
  }

  /**
   * Converts a list of steps.
   *
   * @param place path of the list, such as {@code tasks/2/tasks/}, by which comments are stored
   */
  List<Step> steps(List<StepTree> trees, String place) {
    List<Step> all = new ArrayList<>();
    for (StepTree tree : trees) {
      all.add(step(tree, place + all.size()));
    }
    return all;
  }

  Step step(StepTree tree, String place) {
    comments.clause(place, tree.rule());
    // One error is reported for each step.
    parts.errors().beginPart();
    return switch (tree.start().getType()) {
      case DistricLexer.TASK -> withRefusal(task(tree), tree, place + "/on_refusal");
      case DistricLexer.WORKFLOW -> child(tree);
      case DistricLexer.SWITCH -> choice(tree, place);
      case DistricLexer.FOREACH -> foreach(tree, place);
      case DistricLexer.REPEAT -> repeat(tree, place);
      case DistricLexer.WAIT -> withTimeout(pause(tree, place), tree, place + "/on_timeout");
      case DistricLexer.FAIL, DistricLexer.ESCALATE -> failure(tree);
      case DistricLexer.FINISH -> finish(tree);
      case DistricLexer.IF -> branches(tree, place);
      case DistricLexer.PARALLEL ->
          new Control.Parallel(block(tree, place + "/parallel/"), span(tree));
      case DistricLexer.STEPS -> new Control.Sequence(block(tree, body(place)), span(tree));
      case DistricLexer.CONTINUE -> new Control.Continue(span(tree));
      case DistricLexer.COMMIT -> new Control.Commit(span(tree));
      default -> throw ExpressionBuilder.unknown("step", tree.rule());
    };
  }

  /** Returns the path of the steps of a loop, a case or {@code on failure}. */
  String body(String place) {
    return place + (isOrdered ? "/steps/" : "/tasks/");
  }

  private Span span(StepTree tree) {
    return parts.span(tree.rule());
  }

  private Step branches(StepTree tree, String place) {
    List<Control.Branch> branches = new ArrayList<>(List.of(branch(tree, place)));
    Optional<List<Step>> otherwise = Optional.empty();
    for (var part : tree.rule().getRuleContexts(DistricParser.ElsePartContext.class)) {
      parts.errors().beginPart();
      if (otherwise.isPresent()) {
        parts.report(
            DiagnosticCode.CLAUSE_SYNTAX,
            part.getStart(),
            "this 'else' follows an 'else' without a condition, so it would never run",
            "write the 'else' without a condition last, and only once");
      } else if (part.IF() == null) {
        comments.clause(place + "/else", part);
        otherwise = Optional.of(block(new StepTree(part), place + "/else/"));
      } else {
        String below = place + "/else_if/" + (branches.size() - 1);
        comments.clause(below, part);
        branches.add(branch(new StepTree(part), below));
      }
    }
    return new Control.If(branches, otherwise.orElse(List.of()), span(tree));
  }

  private Control.Branch branch(StepTree tree, String place) {
    Span span = parts.errors().span(tree.start(), tree.block().orElseThrow().rule().getStop());
    return new Control.Branch(parts.expr(tree.expr()), block(tree, place + "/then/"), span);
  }

  private Step withTimeout(Step.Wait pause, StepTree tree, String place) {
    var part = tree.rule().getRuleContext(DistricParser.OnTimeoutContext.class, 0);
    if (part == null) {
      return pause;
    }
    comments.clause(place, part);
    expect("timeout", part.NAME().getSymbol());
    return new Control.OnTimeout(pause, block(new StepTree(part), place + "/"), parts.span(part));
  }

  private Step withRefusal(Step.Task task, StepTree tree, String place) {
    var part = tree.rule().getRuleContext(DistricParser.OnRefusalContext.class, 0);
    if (part == null) {
      return task;
    }
    comments.clause(place, part);
    expect("refusal", part.NAME().getSymbol());
    return new Control.OnRefusal(task, block(new StepTree(part), place + "/"), parts.span(part));
  }

  private void expect(String name, Token word) {
    if (!word.getText().equals(name)) {
      parts.report(
          DiagnosticCode.CLAUSE_SYNTAX,
          word,
          "expected '" + name + "', but found '" + word.getText() + "'",
          OrderedErrors.HANDLERS);
    }
  }

  private String id(DistricParser.IdContext tree) {
    return parts.id(tree, "a step");
  }

  private Step.Task task(StepTree tree) {
    StepParts more = StepParts.of(tree, "a task", "with, undo", parts);
    return new Step.Task(
        id(tree.id(0)),
        parts.name(tree.qualified()),
        parts.entries(tree.map()),
        more.after(),
        more.condition(),
        parts.options(more.with(), "a task", Keys.TASK_OPTIONS),
        more.undo().filter(it -> it.TASK() != null).map(this::undo),
        more.undo().filter(it -> it.TASK() == null).isPresent(),
        span(tree));
  }

  private Step.Undo undo(DistricParser.UndoContext tree) {
    return new Step.Undo(
        id(tree.id()),
        parts.name(tree.qualified()),
        parts.entries(tree.map()),
        parts.options(tree.with(), "a task", Keys.UNDO_OPTIONS));
  }

  private Step child(StepTree tree) {
    StepParts more = StepParts.of(tree, "a step with workflow", "with", parts);
    var handler = tree.rule().getRuleContext(DistricParser.OnRefusalContext.class, 0);
    if (handler != null) {
      parts.report(
          DiagnosticCode.CLAUSE_SYNTAX,
          handler.getStart(),
          "a step with workflow cannot have 'on " + handler.NAME().getText() + "'",
          OrderedErrors.HANDLERS + ", inside that workflow");
    }
    String id = id(tree.id(0));
    String workflow = parts.name(tree.qualified());
    List<Expr.Entry> params = parts.entries(tree.map());
    CheckedMap with = parts.with(more.with(), "a step with workflow", CHILD);
    boolean optional = with.isTrue(Options.OPTIONAL);
    Optional<Step.OnRunning> onRunning = parts.optionsReader().onRunning(with);
    Span span = span(tree);
    return with.isTrue("detached")
        ? new Step.Detached(
            id, workflow, params, more.after(), more.condition(), optional, onRunning, span)
        : new Step.Child(id, workflow, params, more.after(), more.condition(), optional, span);
  }

  private Step choice(StepTree tree, String place) {
    StepParts more = StepParts.of(tree, "a switch", "", parts);
    List<Step.Case> cases = new ArrayList<>();
    for (StepTree one : tree.cases()) {
      String below = place + "/cases/" + cases.size();
      comments.clause(below, one.rule());
      parts.errors().beginPart();
      List<Expr> is = one.expressions().stream().map(parts::expr).toList();
      cases.add(new Step.Case(is, block(one, body(below))));
    }
    List<Step> otherwise = List.of();
    if (tree.block().isPresent()) {
      Token word = tree.rule().getToken(DistricLexer.ELSE, 0).getSymbol();
      comments.clause(place + "/else", word, tree.block().get().rule().getStop());
      otherwise = block(tree, place + (isOrdered ? "/else/" : "/else/tasks/"));
    }
    return new Step.Switch(
        id(tree.id(0)),
        parts.expr(tree.expr()),
        cases,
        otherwise,
        more.after(),
        more.condition(),
        span(tree));
  }

  private Step foreach(StepTree tree, String place) {
    StepParts more = StepParts.of(tree, "foreach", "with", parts);
    CheckedMap with = parts.with(more.with(), "foreach", FOREACH);
    Optional<Integer> parallel = with.count("parallel");
    return new Step.Foreach(
        id(tree.id(0)),
        parts.name(tree.id(1)),
        parts.expr(tree.expr()),
        parallel,
        with.count("keep_going"),
        block(tree, body(place)),
        more.after(),
        with.isTrue(Options.OPTIONAL),
        more.condition(),
        span(tree));
  }

  private Step repeat(StepTree tree, String place) {
    StepParts more = StepParts.of(tree, "repeat", "with", parts);
    CheckedMap with = parts.with(more.with(), "repeat", REPEAT);
    if (!with.has("max")) {
      parts.report(
          DiagnosticCode.MISSING_KEY,
          tree.start(),
          "'repeat' needs a maximum number of rounds",
          "add with { every: 10s, max: 30 }");
    }
    StepTree block = tree.block().orElseThrow();
    return new Step.Repeat(
        id(tree.id(0)),
        parts.expr(tree.expr()),
        with.pause("every"),
        with.computed("every"),
        with.count("max").orElse(1),
        carries(block.carries(), place + "/carry/"),
        reply(block.replies(), place + "/reply"),
        steps(block.steps(), body(place)),
        more.after(),
        with.isTrue(Options.OPTIONAL),
        more.condition(),
        span(tree));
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

  private Step failure(StepTree tree) {
    Token word = tree.start();
    StepParts more = StepParts.of(tree, word.getText(), "with", parts);
    CheckedMap with = parts.with(more.with(), word.getText(), FAIL);
    return new Step.Fail(
        id(tree.id(0)),
        parts.expr(tree.expr()),
        with.get("message").map(new ParameterReader(parts.context())::value),
        word.getType() == DistricLexer.ESCALATE,
        more.after(),
        more.condition(),
        span(tree));
  }

  private Step finish(StepTree tree) {
    StepParts more = StepParts.of(tree, "finish", "", parts);
    return new Step.Finish(
        id(tree.id(0)), parts.entries(tree.map()), more.after(), more.condition(), span(tree));
  }

  private Step.Wait pause(StepTree tree, String place) {
    StepParts more = StepParts.of(tree, "wait", "with", parts);
    CheckedMap with = parts.with(more.with(), "wait", WAIT);
    Optional<Duration> timeout = with.literalDuration("timeout");
    WaitReader reader = new WaitReader(parts.context());
    Expr what = parts.expr(tree.expr());
    List<String> signals = signals(what, tree);
    Optional<String> signal = signals.stream().findFirst();
    return new Step.Wait(
        id(tree.id(0)),
        signal,
        signal.isPresent() ? Optional.empty() : Optional.of(checkedLength(what, tree)),
        timeout,
        more.after(),
        with.isTrue(Options.OPTIONAL),
        more.condition(),
        new AnswerReader(parts.context()).answer(with, signals, isApproval(what)),
        reader.limit(with),
        reader.block(with, tree.block().map(_ -> block(tree, place + "/while/"))),
        span(tree));
  }

  private static boolean isApproval(Expr what) {
    return what instanceof Expr.Call call && call.function().equals("approval");
  }

  private List<String> signals(Expr what, StepTree tree) {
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

  private Expr checkedLength(Expr what, StepTree tree) {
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
