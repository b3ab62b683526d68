package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the YAML or JSON entries of {@code tasks} to workflow steps. The keys of an entry
 * determine the kind of the step.
 */
record StepReader(
    ReadContext context,
    ParameterReader parameters,
    ConditionReader conditions,
    OptionsReader options) {

  private static final Set<String> COMMON = Keys.of("id", "after", "if");
  private static final Set<String> TASK =
      Keys.joined(COMMON, Keys.of("task", "params", "undo"), Keys.TASK_OPTIONS);
  private static final Set<String> SWITCH = Keys.joined(COMMON, Keys.of("switch", "cases", "else"));
  private static final Set<String> FOREACH =
      Keys.joined(COMMON, Keys.of("foreach", "tasks"), OptionWord.words(Place.LOOP));
  private static final Set<String> REPEAT =
      Keys.joined(
          COMMON, Keys.of("repeat", "carry", "tasks", "reply"), OptionWord.words(Place.LOOP));
  private static final Set<String> FOREACH_HEAD =
      Keys.joined(Keys.of("as", "in"), OptionWord.words(Place.FOREACH));
  private static final Set<String> REPEAT_HEAD =
      Keys.joined(Keys.of("until"), OptionWord.words(Place.REPEAT));
  private static final Set<String> CARRY = Keys.of("first", "then");
  private static final Set<String> WAIT =
      Keys.joined(COMMON, Keys.of("wait", "while"), OptionWord.words(Place.WAIT));
  private static final Set<String> FAIL =
      Keys.joined(COMMON, Keys.of("fail"), OptionWord.words(Place.FAIL));
  private static final Set<String> FINISH = Keys.joined(COMMON, Keys.of("finish"));
  private static final Set<String> CHILD =
      Keys.joined(COMMON, Keys.of("workflow", "params"), OptionWord.words(Place.CHILD));
  private static final Set<String> UNDO =
      Keys.joined(Keys.of("id", "task", "params"), Keys.UNDO_OPTIONS);
  private static final Set<String> ALL =
      Keys.joined(TASK, SWITCH, FOREACH, REPEAT, WAIT, FAIL, FINISH, CHILD);
  private static final List<String> KINDS =
      List.of("task", "switch", "foreach", "repeat", "wait", "fail", "finish", "workflow");

  List<Step> steps(Node node) {
    return context.list(node, "tasks", "a list", this::step);
  }

  private Optional<Step> step(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "a task", "a map");
      return Optional.empty();
    }
    Optional<String> kind = CheckedMap.open(fields, context).oneOf(KINDS, "the task");
    if (kind.isEmpty()) {
      // Reports unknown keys.
      of(node, "a task", ALL);
      context.error(
          DiagnosticCode.MISSING_KEY,
          node,
          "the task does not say what to run",
          "add task: with the type of task, such as http.get");
      return Optional.empty();
    }
    return switch (kind.get()) {
      case "task" -> of(node, "a task", TASK).map(this::task);
      case "switch" -> of(node, "a task with switch", SWITCH).map(this::choice);
      case "foreach" -> of(node, "a task with foreach", FOREACH).map(this::foreach);
      case "repeat" -> of(node, "a task with repeat", REPEAT).map(this::repeat);
      case "wait" -> of(node, "a task with wait", WAIT).map(this::pause);
      case "fail" -> of(node, "a task with fail", FAIL).map(this::failure);
      case "finish" -> of(node, "a task with finish", FINISH).map(this::finish);
      default -> of(node, "a task with workflow", CHILD).map(this::child);
    };
  }

  private Optional<CheckedMap> of(Node node, String what, Set<String> keys) {
    return CheckedMap.of(node, what, keys, context);
  }

  private Step task(CheckedMap section) {
    String id = id(section);
    return new Step.Task(
        id,
        section.name("task"),
        parameters.entries(section, "params"),
        section.names("after"),
        condition(section),
        options.options(section),
        section.map("undo", UNDO).map(undo -> undo(undo, id)),
        section.node().span());
  }

  private Step.Undo undo(CheckedMap section, String task) {
    return new Step.Undo(
        section.get("id").flatMap(n -> undoId(n, task)).orElse(task + ".undo"),
        section.requiredName("task", "undo"),
        parameters.entries(section, "params"),
        options.options(section));
  }

  /** Returns the id of an undo. An empty id is ignored with a warning. */
  private Optional<String> undoId(Node node, String task) {
    String id = context.text(node, "id");
    if (id.isEmpty()) {
      context.warning(
          DiagnosticCode.BAD_ID,
          node,
          "the undo of task '" + task + "' has an empty id and is called '" + task + ".undo'",
          "write an id, or leave the key out");
      return Optional.empty();
    }
    return Optional.of(id);
  }

  private Step choice(CheckedMap section) {
    List<Step.Case> cases =
        section
            .require("cases", "the switch")
            .map(node -> context.list(node, "cases", "a list", this::oneCase))
            .orElse(List.of());
    return new Step.Switch(
        id(section),
        section.get("switch").map(parameters::value).orElseThrow(),
        cases,
        section.get("else").map(this::block).orElse(List.of()),
        section.names("after"),
        condition(section),
        section.node().span());
  }

  private Optional<Step.Case> oneCase(Node node) {
    return CheckedMap.of(node, "a case", Keys.of("is", "tasks"), context).map(this::oneCase);
  }

  private Step.Case oneCase(CheckedMap section) {
    Optional<Node> is = section.require("is", "the case");
    List<Expr> values =
        is.map(Node::elements).orElse(List.of()).stream().map(parameters::value).toList();
    if (is.isPresent() && values.isEmpty()) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          is.get(),
          "the case has no value, so that it is never used",
          "write is: VALUE");
    }
    return new Step.Case(values, section.get("tasks").map(this::steps).orElse(List.of()));
  }

  /** Reads {@code else}, which is a list of tasks or a map with the key {@code tasks}. */
  private List<Step> block(Node node) {
    if (node instanceof Node.Items) {
      return steps(node);
    }
    return CheckedMap.of(node, "else", Keys.of("tasks"), context)
        .flatMap(s -> s.require("tasks", "else"))
        .map(this::steps)
        .orElse(List.of());
  }

  private Step foreach(CheckedMap section) {
    Optional<CheckedMap> head = section.map("foreach", FOREACH_HEAD);
    return new Step.Foreach(
        id(section),
        head.map(s -> s.requiredName("as", "foreach")).orElse(""),
        head.flatMap(s -> s.require("in", "foreach"))
            .map(parameters::value)
            .orElse(new Expr.ListOf(List.of(), section.node().span())),
        head.flatMap(s -> s.count("parallel")),
        tasks(section, "foreach"),
        section.names("after"),
        section.isTrue(Options.OPTIONAL),
        condition(section),
        section.node().span());
  }

  private Step repeat(CheckedMap section) {
    Optional<CheckedMap> head = section.map("repeat", REPEAT_HEAD);
    return new Step.Repeat(
        id(section),
        head.flatMap(s -> s.require("until", "repeat"))
            .map(conditions::condition)
            .orElse(new Expr.ListOf(List.of(), section.node().span())),
        head.flatMap(s -> s.pause("every")).orElse(Duration.ZERO),
        head.flatMap(s -> s.computed("every")),
        head.flatMap(s -> s.require("max", "repeat"))
            .map(n -> context.integer(n, "max", 1, Integer.MAX_VALUE))
            .orElse(1),
        Step.Repeat.clauses(
            section.get("carry").map(this::carries).orElse(List.of()),
            section
                .get("reply")
                .map(it -> new Expr.MapOf(parameters.entries(it, "reply"), it.span()))),
        tasks(section, "repeat"),
        section.names("after"),
        section.isTrue(Options.OPTIONAL),
        condition(section),
        section.node().span());
  }

  private List<Step.Carry> carries(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "carry", "a map of names, each with first and then");
      return List.of();
    }
    return fields.members().stream()
        .filter(member -> !context.takeComment(member))
        .flatMap(member -> carry(member).stream())
        .toList();
  }

  private Optional<Step.Carry> carry(Node.Member member) {
    String what = "the carried value '" + member.key() + "'";
    if (!Ids.isId(member.key())) {
      context.error(
          DiagnosticCode.BAD_ID,
          member.value(),
          "this is not a valid id for a carried value",
          "an id is a text of 1 to 128 characters on one line");
    }
    Optional<CheckedMap> section = of(member.value(), what, CARRY);
    Optional<Expr> first = section.flatMap(it -> it.require("first", what)).map(parameters::value);
    Optional<Expr> next = section.flatMap(it -> it.require("then", what)).map(parameters::value);
    return first.flatMap(
        one -> next.map(other -> new Step.Carry(member.key(), one, other, member.keySpan())));
  }

  private Step pause(CheckedMap section) {
    Optional<CheckedMap> head = section.map("wait", Keys.of("signal", "approval", "for"));
    Optional<String> kind =
        head.flatMap(s -> s.oneOf(List.of("signal", "approval", "for"), "wait"));
    boolean isApproval = kind.equals(Optional.of("approval"));
    List<String> signals =
        head.map(s -> s.names(isApproval ? "approval" : "signal")).orElse(List.of());
    if (head.isPresent() && signals.isEmpty() && !kind.equals(Optional.of("for"))) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          head.get().node(),
          "wait needs a signal or a duration",
          "write {signal: NAME} or {for: 10m}");
    }
    return new Step.Wait(
        id(section),
        signals.stream().findFirst(),
        head.flatMap(s -> s.get("for")).map(this::length),
        section.literalDuration("timeout"),
        section.names("after"),
        section.isTrue(Options.OPTIONAL),
        condition(section),
        new AnswerReader(context).answer(section, signals, isApproval),
        new WaitReader(context).limit(section),
        new WaitReader(context)
            .block(
                section,
                section.get("while").map(it -> context.list(it, "while", "a list", this::step))),
        section.node().span());
  }

  /** Reads a duration, or an expression whose value is a duration. */
  private Expr length(Node node) {
    return node instanceof Node.Scalar
        ? new Expr.Literal(new Value.Length(context.duration(node, "for")), node.span())
        : parameters.value(node);
  }

  private Step child(CheckedMap section) {
    String id = id(section);
    String workflow = section.name("workflow");
    List<Expr.Entry> params = parameters.entries(section, "params");
    List<String> after = section.names("after");
    Optional<Expr> condition = condition(section);
    boolean optional = section.isTrue(Options.OPTIONAL);
    Optional<Step.OnRunning> onRunning = options.onRunning(section);
    Span span = section.node().span();
    return section.isTrue("detached")
        ? new Step.Detached(id, workflow, params, after, condition, optional, onRunning, span)
        : new Step.Child(id, workflow, params, after, condition, optional, span);
  }

  private Step finish(CheckedMap section) {
    return new Step.Finish(
        id(section),
        parameters.entries(section, "finish"),
        section.names("after"),
        condition(section),
        section.node().span());
  }

  private Step failure(CheckedMap section) {
    return new Step.Fail(
        id(section),
        section.get("fail").map(parameters::value).orElseThrow(),
        section.get("message").map(parameters::value),
        section.names("after"),
        condition(section),
        section.node().span());
  }

  private Optional<Expr> condition(CheckedMap section) {
    return section.get("if").map(conditions::condition);
  }

  private String id(CheckedMap section) {
    return Ids.id(section, "the task", context);
  }

  private List<Step> tasks(CheckedMap section, String what) {
    return section.require("tasks", what).map(this::steps).orElse(List.of());
  }
}
