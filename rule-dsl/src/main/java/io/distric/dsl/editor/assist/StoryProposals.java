package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Test;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import io.distric.dsl.read.mapping.EndingReader;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.task.RequestPattern;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Proposes the clauses of a test, and their parts. Confined to one completion. */
final class StoryProposals {

  /** The kinds of expectations that can follow {@code expect no}. */
  private static final String[] NEGATABLE = {
    "match", "run", "emit", "signal", "cancel", "request", "workflow", "task"
  };

  private static final Shape LITERAL = Shape.UNKNOWN.as(Shape.Form.LITERAL);

  private final Declarations declarations;
  private final ValueProposals values;
  private final ProposalList proposals;
  private final TargetProposals targets;

  StoryProposals(Declarations declarations, ValueProposals values) {
    this.declarations = declarations;
    this.values = values;
    this.proposals = values.proposals();
    this.targets = new TargetProposals(declarations, values);
  }

  void in(Phrase body) {
    List<Phrase> clauses = body.clauses(Clause.keywords(Clause.Parent.TEST));
    Phrase clause = Phrase.withCursor(clauses);
    Phrase rest = clause.from(1);
    // Each case proposes inside its clause, and tells whether the clause ends before the cursor.
    boolean isComplete =
        switch (clause.keyword()) {
          case "given" -> given(rest);
          case "mock" -> mock(rest);
          case "expect" -> expect(rest);
          case "always" -> always(rest);
          case "accept" -> accept(rest);
          case "rows" -> rows(rest);
          case "at" -> rest.followsValue();
          case "repeat", "after" -> {
            if (rest.followsValue()) {
              proposals.missing(clause, "after", "given");
            }
            yield false;
          }
          default -> true;
        };
    if (isComplete && clause.current().isCursor() && !clause.follows("with")) {
      Clause.of(Clause.Parent.TEST).stream()
          .filter(it -> it != Clause.AT || Phrase.withKeyword(clauses, "at").size() == 0)
          .forEach(it -> proposals.clause(it, 1));
    }
  }

  private boolean always(Phrase rest) {
    if (rest.cursor() < 0 || rest.followsValue()) {
      return true;
    }
    int start = rest.cursor();
    while (start >= 2 && rest.at(start - 1).is(".")) {
      start -= 2;
    }
    Phrase name = rest.from(start);
    Stream<String> ofSteps =
        declarations
            .workflows()
            .flatMap(it -> qualified(it, step -> step.is("task")))
            .flatMap(step -> Expectation.Always.STEP_FIELDS.stream().map(it -> step + "." + it));
    ofSteps.forEach(it -> proposals.dotted(name, it, Kind.VALUE, "", ""));
    return false;
  }

  private boolean accept(Phrase rest) {
    if (rest.cursor() == 0) {
      Stream.of(Test.Check.values()).forEach(it -> proposals.keywords(0, it.word()));
    }
    Phrase subject = rest.from(1);
    targets.workflow(subject);
    targets.step(subject, it -> it.is("task"));
    proposals.declared(subject, Symbol.Kind.RULE, Kind.RULE);
    return !subject.texts().isEmpty();
  }

  private boolean rows(Phrase rest) {
    declarations.workspace().declared(Set.of(Symbol.Kind.TABLE)).stream()
        .filter(declarations::isLive)
        .forEach(it -> proposals.dotted(rest, it.symbol().name(), Kind.CONSTANT, "", ""));
    if (!rest.current().isCursor()) {
      values.in(rest.from(1), values.scope().ofEnd(rest.to(1)));
    }
    return rest.follows("[");
  }

  private boolean given(Phrase rest) {
    Phrase target = rest.from(1);
    switch (target.at(0).isName() ? rest.keyword() : "") {
      case "workflow" -> {
        targets.start(target, _ -> true);
        options(target, Keys.GIVEN_OPTIONS, Map.of());
      }
      case "signal" -> {
        targets.signal(target);
        options(target, Keys.GIVEN_SIGNAL_OPTIONS, Map.of());
      }
      case "cancel", "retry" -> {
        targets.workflow(target);
        options(target, Keys.GIVEN_OPERATION_OPTIONS, Map.of());
      }
      case "schedule" -> proposals.declared(target, Symbol.Kind.SCHEDULE, Kind.CONSTANT);
      default -> {
        return message(rest);
      }
    }
    return target.followsValue();
  }

  private boolean message(Phrase rest) {
    proposals.declared(rest, Symbol.Kind.SCHEMA, Kind.SCHEMA);
    if (rest.at(0).isCursor()) {
      proposals.keywords(1, "workflow", "schedule", "signal", "cancel", "retry", "from");
    } else if (rest.at(0).isName() && rest.at(1).isCursor()) {
      proposals.missing(rest, "from");
    }
    Stream<Shape> schemas =
        declarations.workspace().declared(Set.of(Symbol.Kind.SCHEMA)).stream()
            .map(Definition::symbol)
            .filter(it -> rest.at(0).is("{", "from") || it.name().equals(rest.keyword()))
            .map(Shape::of);
    targets.map(rest, Shape.union(schemas));
    Phrase map = rest.has("{") ? rest.from(rest.indexOf("{")) : Phrase.EMPTY;
    options(
        map, without(Keys.GIVEN_MESSAGE_OPTIONS, rest.has("from"), "sender", "roles"), Map.of());
    return map.followsValue();
  }

  private boolean mock(Phrase rest) {
    if (rest.isInName()) {
      mockable(rest);
      return false;
    }
    Phrase answer = rest.after("=>");
    boolean isSecret = rest.at(1).is("(");
    if (answer.at(0).is("error")) {
      answer = answer.from(1);
      List<String> codes = isSecret ? List.of("secret_missing") : TaskError.codes();
      proposals.texts(answer.cursor() == 0 ? codes : List.of());
    } else if (!answer.follows("with", "{")) {
      if (answer.at(0).isCursor()) {
        proposals.keywords(0, "error");
      }
      values.in(answer, answerOf(rest.dotted()));
    }
    boolean isTask =
        declarations
            .workflows()
            .flatMap(it -> qualified(it, step -> step.is("task")))
            .anyMatch(rest.dotted()::equals);
    Set<String> keys = without(Keys.MOCK_OPTIONS, !isTask, "call", "effect", "lost");
    options(answer, isSecret ? Set.of() : keys, Map.of());
    return answer.followsValue();
  }

  private void mockable(Phrase name) {
    targets.step(name, it -> it.is("task") || !it.signals().isEmpty());
    for (StepOutline step : declarations.workflows().flatMap(WorkflowOutline::steps).toList()) {
      if (step.is("task")) {
        proposals.dotted(name, step.target(), Kind.TASK, step.target(), "");
      }
      step.signals().forEach(it -> proposals.dotted(name, it, Kind.VALUE, "signal", ""));
    }
    proposals.declared(name, Symbol.Kind.CONNECTION, Kind.VALUE);
    if (name.cursor() == 0) {
      proposals.add(ConnectionProposals.secret());
    }
  }

  private Shape answerOf(String mock) {
    Stream<StepOutline> steps =
        declarations.workflows().flatMap(it -> it.steps().filter(step -> answers(mock, it, step)));
    return Shape.union(steps.map(new StepValues(declarations)::result));
  }

  private static boolean answers(String mock, WorkflowOutline workflow, StepOutline step) {
    return mock.equals(workflow.id() + "." + step.name())
        || step.signals().contains(mock)
        || (step.is("task") && step.target().equals(mock))
        || uses(step, mock);
  }

  private static boolean uses(StepOutline step, String connection) {
    return step.head().braces().value(TaskConnection.PARAMETER).texts().contains(connection);
  }

  private boolean expect(Phrase all) {
    boolean isNegated = all.at(0).is("no");
    Phrase rest = isNegated ? all.from(1) : all;
    Phrase target = rest.from(1);
    switch (target.at(0).isName() || target.at(0).is("{") ? rest.keyword() : "") {
      case "match" -> {
        proposals.declared(Phrase.withCursor(target.items()), Symbol.Kind.RULE, Kind.RULE);
        return target.followsValue() || (isNegated && target.cursor() == 0);
      }
      case "run" -> {
        targets.workflow(target);
        targets.map(target, declarations.workflow(target.dotted()).input());
      }
      case "emit" -> emit(target);
      case "reply" ->
          targets.map(target, data(declarations.actions(Clause.REPLY, Effect.Reply.class)));
      case "signal" -> {
        targets.signal(target);
        selection(target, TargetProposals.owner(target));
      }
      case "cancel" -> {
        targets.workflow(target);
        selection(target, target.dotted());
      }
      case "task" -> task(target, isNegated);
      case "workflow" -> {
        return ending(target, isNegated);
      }
      case "request" -> {
        proposals.declared(target, Symbol.Kind.CONNECTION, Kind.VALUE);
        targets.map(target, Shape.of(() -> requestParts(target.keyword())));
        options(target.from(1), isNegated ? Set.of() : Keys.REQUEST_OPTIONS, Map.of());
        return target.from(1).followsValue();
      }
      default -> {
        return condition(rest, isNegated);
      }
    }
    return target.followsValue();
  }

  private boolean condition(Phrase rest, boolean isNegated) {
    if (rest.at(0).isCursor()) {
      proposals.keywords(0, NEGATABLE);
      if (isNegated) {
        return false;
      }
      proposals.keywords(0, "no", "reply");
    }
    values.in(rest);
    return rest.followsValue();
  }

  private List<Field> requestParts(String connection) {
    Stream<StepOutline> steps = declarations.workflows().flatMap(WorkflowOutline::steps);
    Shape sent = data(steps.filter(it -> uses(it, connection)).map(StepOutline::head));
    return RequestPattern.PARTS.stream().map(it -> new Field(it, sent.field(it), "")).toList();
  }

  private void emit(Phrase target) {
    Stream<Phrase> actions = declarations.actions(Clause.EMIT, Effect.Emit.class);
    if (target.cursor() == 0) {
      actions.forEach(it -> proposals.texts(it.texts()));
    } else {
      targets.map(target, data(actions.filter(it -> it.texts().contains(target.keyword()))));
    }
  }

  private static Shape data(Stream<Phrase> clauses) {
    return Shape.union(clauses.map(it -> Shape.ofEntries(it.braces())));
  }

  private void selection(Phrase target, String workflow) {
    Shape labels = declarations.workflow(workflow).map("labels");
    options(target, Keys.SELECTION_OPTIONS, Map.of("labels", labels));
  }

  private void task(Phrase target, boolean isNegated) {
    targets.step(target, it -> !it.is("switch"));
    String name = TargetProposals.member(target);
    List<StepOutline> named =
        declarations
            .workflow(TargetProposals.owner(target))
            .steps()
            .filter(it -> it.name().equals(name))
            .toList();
    targets.map(target, data(named.stream().filter(it -> it.is("task")).map(StepOutline::head)));
    Stream<Shape> labels =
        named.stream().map(it -> Shape.ofEntries(it.option(Locality.OPTION).at(1).inner()));
    Stream<String> tasks =
        TargetProposals.options(target).value("during").hasCursor()
            ? declarations.workflows().flatMap(it -> qualified(it, step -> step.is("task")))
            : Stream.empty();
    boolean isNoTask = named.stream().anyMatch(it -> !it.is("task"));
    options(
        target,
        without(
            without(EndingReader.TASK_KEYS, isNegated, "times", "effects"),
            isNoTask,
            "labels",
            "during",
            "effects"),
        Map.of("labels", Shape.union(labels), "during", literals(tasks)));
  }

  private boolean ending(Phrase target, boolean isNegated) {
    targets.workflow(target);
    Phrase status = target.from(2 * target.names().size() - 1);
    if (status.cursor() == 0) {
      proposals.keywords(0, Test.Ending.words().toArray(String[]::new));
    }
    Test.Ending ending = Test.Ending.of(status.keyword()).orElse(Test.Ending.STARTED);
    Set<String> keys = without(EndingReader.KEYS, isNegated, "times");
    keys = without(keys, ending == Test.Ending.STARTED, "at");
    keys = without(keys, ending == Test.Ending.OPEN, "output", "error");
    List<WorkflowOutline> family = declarations.family(target.dotted(), _ -> true);
    WorkflowOutline workflow = family.getFirst();
    Predicate<StepOutline> runs = it -> !it.is("switch");
    Shape steps =
        literals(
            Stream.concat(
                workflow.steps().filter(runs).map(StepOutline::name),
                family.stream().skip(1).flatMap(it -> qualified(it, runs))));
    Shape codes = StepValues.error(workflow.steps().toList()).field("code");
    Phrase required = isNegated ? target : status;
    options(
        required,
        keys,
        Map.of(
            "output", workflow.output(),
            "state", workflow.map("state"),
            "error", codes.as(Shape.Form.LITERAL),
            "ran", steps,
            "not_run", steps));
    return required.followsValue();
  }

  private static Stream<String> qualified(WorkflowOutline workflow, Predicate<StepOutline> valid) {
    return workflow.steps().filter(valid).map(it -> workflow.id() + "." + it.name());
  }

  private static Shape literals(Stream<String> texts) {
    return Shape.ofTexts(texts.toList()).as(Shape.Form.LITERAL);
  }

  private static Set<String> without(Set<String> keys, boolean applies, String... invalid) {
    Set<String> rest = new HashSet<>(keys);
    if (applies) {
      List.of(invalid).forEach(rest::remove);
    }
    return rest;
  }

  /** Proposes {@code with} after a whole clause, and the options in its braces. */
  private void options(Phrase clause, Set<String> keys, Map<String, Shape> known) {
    if (!keys.isEmpty() && clause.followsValue()) {
      proposals.missing(clause, "with");
    }
    Phrase map = TargetProposals.options(clause);
    if (Stream.of("refused", "together", "effect", "lost", "unused")
        .anyMatch(it -> map.value(it).cursor() == 0)) {
      proposals.keywords(0, "true", "false");
    }
    List<Field> fields = new ArrayList<>();
    for (String key : keys) {
      boolean isLiteral =
          Set.of("times", "effects", "call", "effect", "lost", "unused").contains(key)
              || Keys.GIVEN_MESSAGE_OPTIONS.contains(key);
      Shape shape = known.getOrDefault(key, isLiteral ? LITERAL : Shape.UNKNOWN);
      fields.add(new Field(key, shape, Vocabulary.testOption(key)));
    }
    values.inMap(map, Shape.of(() -> fields));
  }
}
