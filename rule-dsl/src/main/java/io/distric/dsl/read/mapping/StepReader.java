package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the YAML or JSON entries of {@code steps} or {@code tasks} to workflow steps. The keys
 * of an entry determine the kind of the step.
 */
record StepReader(
    ReadContext context,
    ParameterReader parameters,
    ConditionReader conditions,
    OptionsReader options,
    boolean isOrdered) {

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
  private static final Set<String> ESCALATE =
      Keys.joined(COMMON, Keys.of("escalate"), OptionWord.words(Place.FAIL));
  private static final Set<String> FINISH = Keys.joined(COMMON, Keys.of("finish"));
  private static final Set<String> CHILD =
      Keys.joined(COMMON, Keys.of("workflow", "params"), OptionWord.words(Place.CHILD));
  private static final Set<String> UNDO =
      Keys.joined(Keys.of("id", "task", "params"), Keys.UNDO_OPTIONS);
  private static final Set<String> ALL =
      Keys.joined(TASK, SWITCH, FOREACH, REPEAT, WAIT, FAIL, ESCALATE, FINISH, CHILD);
  private static final List<String> KINDS =
      List.of(
          "task", "switch", "foreach", "repeat", "wait", "fail", "escalate", "finish", "workflow");

  /** The keys that mark a {@link Control}, in an entry without any of the {@link #KINDS}. */
  private static final List<String> CONTROLS =
      List.of("parallel", "steps", "continue", "commit", "if");

  private static final Set<String> BRANCH = Keys.of("if", "then");
  private static final Set<String> IF = Keys.joined(BRANCH, Keys.of("else_if", "else"));
  private static final String ON_TIMEOUT = "on_timeout";
  private static final Set<String> ORDERED_WAIT = Keys.joined(WAIT, Keys.of(ON_TIMEOUT));
  private static final String ON_REFUSAL = "on_refusal";
  private static final Set<String> ORDERED_TASK = Keys.joined(TASK, Keys.of(ON_REFUSAL));

  /** Creates a reader of the graph form. */
  StepReader(
      ReadContext context,
      ParameterReader parameters,
      ConditionReader conditions,
      OptionsReader options) {
    this(context, parameters, conditions, options, false);
  }

  /** Returns a reader for a workflow with {@code steps}. */
  StepReader ordered() {
    return new StepReader(context, parameters, conditions, options, true);
  }

  /** Returns the key of the steps of a workflow, a loop or a case. */
  String listKey() {
    return isOrdered ? "steps" : "tasks";
  }

  List<Step> steps(Node node) {
    return context.list(node, listKey(), "a list", this::step);
  }

  private List<Step> steps(CheckedMap section, String key) {
    return section
        .get(key)
        .map(it -> context.list(it, key, "a list", this::step))
        .orElse(List.of());
  }

  private Optional<Step> step(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "a task", isOrdered ? "a map, such as {commit: true}" : "a map");
      return Optional.empty();
    }
    CheckedMap entry = CheckedMap.open(fields, context);
    Optional<String> kind = entry.oneOf(KINDS, "the task");
    if (isOrdered) {
      Optional<String> control = CONTROLS.stream().filter(entry::has).findFirst();
      if (kind.isEmpty() && control.isPresent()) {
        return control(node, control.get());
      }
      reportGraphKeys(entry);
    }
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
      case "task" -> of(node, "a task", isOrdered ? ORDERED_TASK : TASK).map(this::withRefusal);
      case "switch" -> of(node, "a task with switch", SWITCH).map(this::choice);
      case "foreach" -> of(node, "a task with foreach", FOREACH).map(this::foreach);
      case "repeat" -> of(node, "a task with repeat", REPEAT).map(this::repeat);
      case "wait" ->
          of(node, "a task with wait", isOrdered ? ORDERED_WAIT : WAIT).map(this::withTimeout);
      case "fail" -> of(node, "a task with fail", FAIL).map(it -> failure(it, "fail"));
      case "escalate" ->
          of(node, "a task with escalate", ESCALATE).map(it -> failure(it, "escalate"));
      case "finish" -> of(node, "a task with finish", FINISH).map(this::finish);
      default -> of(node, "a task with workflow", CHILD).map(this::child);
    };
  }

  private Optional<CheckedMap> of(Node node, String what, Set<String> keys) {
    Set<String> ofForm = keys;
    if (isOrdered && keys.contains("tasks")) {
      ofForm = Keys.joined(keys.stream().map(it -> it.equals("tasks") ? listKey() : it).toList());
    }
    return CheckedMap.of(node, what, ofForm, context);
  }

  private void reportGraphKeys(CheckedMap entry) {
    reportGraphKey(entry, "after", "remove it: steps run in written order, except below parallel:");
    reportGraphKey(entry, "if", "put the step into {if: CONDITION, then: [STEP]}");
  }

  private void reportGraphKey(CheckedMap entry, String key, String hint) {
    String message = "in a workflow with 'steps', a step with an id has no key '" + key + "'";
    entry.get(key).ifPresent(it -> context.error(DiagnosticCode.UNKNOWN_KEY, it, message, hint));
  }

  private Optional<Step> control(Node node, String kind) {
    return of(node, "a step with " + kind, kind.equals("if") ? IF : Keys.of(kind))
        .map(
            it ->
                switch (kind) {
                  case "if" -> branches(it);
                  case "parallel" -> new Control.Parallel(steps(it, kind), node.span());
                  case "steps" -> new Control.Sequence(steps(it, kind), node.span());
                  default -> word(it, kind);
                });
  }

  private Step word(CheckedMap section, String key) {
    Node value = section.get(key).orElseThrow();
    if (!(value instanceof Node.Scalar(Value.Bool(boolean isSet), _, _) && isSet)) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          value,
          key + " can only be true",
          "write " + key + ": true, or remove the step");
    }
    Span span = section.node().span();
    return key.equals("commit") ? new Control.Commit(span) : new Control.Continue(span);
  }

  private Step branches(CheckedMap section) {
    List<Control.Branch> all = new ArrayList<>(List.of(branch(section).orElseThrow()));
    section
        .get("else_if")
        .ifPresent(it -> all.addAll(context.list(it, "else_if", "a list", this::elseIf)));
    return new Control.If(all, steps(section, "else"), section.node().span());
  }

  private Optional<Control.Branch> elseIf(Node node) {
    return of(node, "an entry of else_if", BRANCH).flatMap(this::branch);
  }

  private Optional<Control.Branch> branch(CheckedMap section) {
    Optional<Expr> condition = section.require("if", "the branch").map(conditions::condition);
    var _ = section.require("then", "the branch");
    return condition.map(
        it -> new Control.Branch(it, steps(section, "then"), section.node().span()));
  }

  private Step withTimeout(CheckedMap section) {
    Step.Wait pause = pause(section);
    return section
        .get(ON_TIMEOUT)
        .<Step>map(it -> new Control.OnTimeout(pause, steps(section, ON_TIMEOUT), it.span()))
        .orElse(pause);
  }

  private Step withRefusal(CheckedMap section) {
    Step.Task task = task(section);
    return section
        .get(ON_REFUSAL)
        .<Step>map(it -> new Control.OnRefusal(task, steps(section, ON_REFUSAL), it.span()))
        .orElse(task);
  }

  private Step.Task task(CheckedMap section) {
    String id = id(section);
    boolean hasEmptyUndo =
        section.get("undo").orElse(null) instanceof Node.Fields undo && undo.members().isEmpty();
    return new Step.Task(
        id,
        section.name("task"),
        parameters.entries(section, "params"),
        section.names("after"),
        condition(section),
        options.options(section),
        hasEmptyUndo ? Optional.empty() : section.map("undo", UNDO).map(it -> undo(it, id)),
        hasEmptyUndo,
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
        isOrdered ? steps(section, "else") : section.get("else").map(this::block).orElse(List.of()),
        section.names("after"),
        condition(section),
        section.node().span());
  }

  private Optional<Step.Case> oneCase(Node node) {
    return of(node, "a case", Keys.of("is", listKey())).map(this::oneCase);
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
    return new Step.Case(values, steps(section, listKey()));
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
        head.flatMap(s -> s.count("keep_going")),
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
        head.flatMap(s -> s.pause("every")),
        head.flatMap(s -> s.computed("every")),
        head.flatMap(s -> s.require("max", "repeat"))
            .map(n -> context.integer(n, "max", 1, Integer.MAX_VALUE))
            .orElse(1),
        section.get("carry").map(this::carries).orElse(List.of()),
        section.get("reply").map(it -> new Expr.MapOf(parameters.entries(it, "reply"), it.span())),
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

  private Step.Wait pause(CheckedMap section) {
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

  private Step failure(CheckedMap section, String word) {
    return new Step.Fail(
        id(section),
        section.get(word).map(parameters::value).orElseThrow(),
        section.get("message").map(parameters::value),
        word.equals("escalate"),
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
    return section.require(listKey(), what).map(this::steps).orElse(List.of());
  }
}
