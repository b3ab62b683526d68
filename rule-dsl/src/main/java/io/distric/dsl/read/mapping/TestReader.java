package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.read.expression.Literals;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Converts a YAML or JSON node to a test. */
record TestReader(ReadContext context, ParameterReader parameters, ConditionReader conditions) {

  static final Set<String> KEYS = Keys.joined(Keys.of("name"), Clause.keys(Clause.Parent.TEST));
  private static final List<String> GIVEN =
      List.of("message", "workflow", "schedule", "signal", "cancel", "retry");
  private static final Set<String> ROWS = Keys.of("table", "rows");
  private static final Set<String> MOCK =
      Keys.joined(
          Keys.of("task", "connection", "request", "secret", "result", "error"), Keys.MOCK_OPTIONS);
  private static final Set<String> TASK =
      Keys.joined(Keys.of("task", "of", "params"), EndingReader.TASK_KEYS);
  private static final List<String> KINDS =
      List.of(
          "match",
          "no_match",
          "run",
          "emit",
          "reply",
          "signal",
          "cancel",
          "connection",
          "workflow",
          "task",
          "never",
          "always",
          "accept");

  Test test(CheckedMap section) {
    return new Test(
        section.requiredName("name", "the test"),
        section.get("at").flatMap(this::instant),
        each(section, "rows", n -> CheckedMap.of(n, "rows", ROWS, context).map(this::rows)),
        each(section, "given", this::given),
        each(section, "mocks", n -> CheckedMap.of(n, "a mock", MOCK, context).flatMap(this::mock)),
        each(section, "expect", this::expectation),
        Comments.NONE,
        section.node().span());
  }

  private <T> List<T> each(CheckedMap section, String key, Function<Node, Optional<T>> read) {
    return section.get(key).map(Node::elements).orElse(List.of()).stream()
        .flatMap(element -> read.apply(element).stream())
        .toList();
  }

  private Optional<Instant> instant(Node node) {
    String text = context.text(node, "at");
    if (!(node instanceof Node.Scalar(Value.Text _, _, _))) {
      return Optional.empty();
    }
    Optional<Instant> instant = Literals.date(text.startsWith("@") ? text : "@" + text);
    if (instant.isEmpty()) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "at is \"" + text + "\", which is not a valid time",
          "write 2026-01-15T12:00:00Z; a time needs Z or an offset such as +01:00");
    }
    return instant;
  }

  private Optional<Test.Given> given(Node node) {
    String kind =
        node instanceof Node.Fields fields
            ? CheckedMap.open(fields, context).oneOf(GIVEN, "given").orElse("message")
            : "message";
    Set<String> own =
        switch (kind) {
          case "schedule" -> Keys.of("schedule");
          case "workflow" -> Keys.of("workflow", "input", "roles", "sender", "refused", "together");
          case "signal" ->
              Keys.of(
                  "signal",
                  "to",
                  "key",
                  "step",
                  "payload",
                  "roles",
                  "sender",
                  "refused",
                  "together");
          case "cancel", "retry" -> Keys.joined(Keys.of(kind), Keys.GIVEN_OPERATION_OPTIONS);
          default ->
              Keys.of("schema", "from", "message", "roles", "sender", "refused", "together", "id");
        };
    return CheckedMap.of(node, "given", Keys.joined(own, Keys.of("after", "repeat")), context)
        .flatMap(section -> given(section, kind));
  }

  private Optional<Test.Direct> direct(CheckedMap section, String kind) {
    return switch (kind) {
      case "workflow" -> Optional.of(new Test.Direct.Start(section.name(kind)));
      case "schedule" -> Optional.of(new Test.Direct.Scheduled(section.name(kind)));
      case "signal" ->
          Optional.of(
              new Test.Direct.Signal(
                  section.requiredName("to", "the signal"),
                  section.name(kind),
                  parameters.find(section, "key")));
      case "cancel", "retry" ->
          Optional.of(
              new Test.Direct.Operation(
                  kind.equals("retry"), section.name(kind), parameters.find(section, "key")));
      default -> Optional.empty();
    };
  }

  private Optional<Test.Given> given(CheckedMap section, String kind) {
    Optional<Test.Direct> direct = direct(section, kind);
    String data = kind.equals("signal") ? "payload" : "input";
    Optional<Expr.MapOf> message =
        direct.isEmpty()
            ? section.require("message", "given").flatMap(n -> parameters.map(n, "message"))
            : Optional.of(new Expr.MapOf(parameters.entries(section, data), section.node().span()));
    Optional<String> schema = section.get("schema").map(n -> context.name(n, "schema"));
    Optional<String> endpoint = section.get("from").map(n -> context.name(n, "from"));
    Duration after = section.get("after").map(this::pause).orElse(Duration.ZERO);
    int times =
        section.get("repeat").map(n -> context.integer(n, "repeat", 1, Test.REPEATS_MAX)).orElse(1);
    return message.map(
        m ->
            new Test.Given(
                schema,
                endpoint,
                m,
                after,
                times,
                section.names("roles"),
                section.get("sender").map(n -> context.name(n, "sender")),
                direct,
                section.isTrue("refused"),
                section.get("step").map(n -> context.name(n, "step")),
                section.get("id").map(n -> context.name(n, "id")),
                section.isTrue("together"),
                section.node().span()));
  }

  private Duration pause(Node node) {
    Duration pause = context.duration(node, "after");
    if (pause.compareTo(Test.PAUSE_MAX) > 0) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "after must be at most " + Test.PAUSE_MAX.toDays() + "d",
          "use a shorter pause");
    }
    return pause;
  }

  private Test.Rows rows(CheckedMap section) {
    Function<Node, Optional<Expr.MapOf>> row = node -> parameters.map(node, "a row");
    return new Test.Rows(
        section.requiredName("table", "the rows"),
        section
            .require("rows", "the table")
            .map(node -> context.list(node, "rows", "a list of maps", row))
            .orElse(List.of()),
        section.node().span());
  }

  private Optional<Test.Mock> mock(CheckedMap section) {
    String target =
        section.oneOf(List.of("task", "connection", "secret"), "the mock").orElse("task");
    String task = section.requiredName(target, "the mock");
    Optional<String> request = section.get("request").map(n -> context.name(n, "request"));
    if (request.isPresent() && !target.equals("connection")) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          section.node(),
          "the mock has a request, but no connection",
          "write connection: in place of " + target + ":");
    }
    Optional<String> kind = section.oneOf(List.of("result", "error"), "the mock");
    if (kind.isEmpty()) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          section.node(),
          "the mock has neither a result nor an error",
          "add result: or error:");
      return Optional.empty();
    }
    Node value = section.get(kind.get()).orElseThrow();
    Test.Answer answer =
        kind.get().equals("result")
            ? new Test.Answer.Value(parameters.value(value))
            : new Test.Answer.Fault(context.name(value, "error"));
    EndingReader options = new EndingReader(context, parameters);
    return Optional.of(
        new Test.Mock(
            task,
            target.equals("secret"),
            request,
            answer,
            options.takes(section),
            options.details(section),
            section.node().span()));
  }

  /** Reads an expectation. A map without any key of {@code KINDS} is a condition. */
  private Optional<Expectation> expectation(Node node) {
    Optional<String> kind =
        node instanceof Node.Fields fields
            ? CheckedMap.open(fields, context).oneOf(KINDS, "the expectation")
            : Optional.empty();
    Span span = node.span();
    return switch (kind.orElse("")) {
      case "match" -> only(node, "match").map(s -> new Expectation.Match(s.names("match"), span));
      case "no_match" ->
          only(node, "no_match").map(s -> new Expectation.NoMatch(s.names("no_match"), span));
      case "run" ->
          only(node, "run", "params")
              .map(s -> new Expectation.Run(s.name("run"), parameters.entries(s, "params"), span));
      case "emit" ->
          only(node, "emit", "data")
              .map(s -> new Expectation.Emit(s.name("emit"), parameters.entries(s, "data"), span));
      case "reply" ->
          only(node, "reply").map(s -> new Expectation.Reply(parameters.entries(s, "reply"), span));
      case "signal" ->
          only(node, "signal", "to", "payload", "key", "labels", "unused").map(this::signal);
      case "cancel" -> only(node, "cancel", "key", "labels", "unused").map(this::cancel);
      case "connection" ->
          only(node, "connection", "request", "values", "times").map(this::request);
      case "workflow" ->
          only(
                  node,
                  "workflow",
                  "status",
                  "output",
                  "state",
                  "error",
                  "reason",
                  "ran",
                  "not_run",
                  "times",
                  "at")
              .map(this::ended);
      case "task" -> CheckedMap.of(node, "an expectation", TASK, context).map(this::task);
      case "always" ->
          only(node, "always")
              .flatMap(s -> s.require("always", "the expectation"))
              .map(it -> new Expectation.Always(conditions.condition(it), span));
      case "accept" -> only(node, "accept", "of", "reason").map(this::accept);
      case "never" -> only(node, "never").flatMap(s -> s.get("never")).flatMap(this::never);
      default -> Optional.of(new Expectation.Holds(conditions.condition(node), span));
    };
  }

  private Expectation accept(CheckedMap section) {
    return new Expectation.Accept(
        EndingReader.check(
            section.name("accept"),
            (fault, hint) -> context.error(DiagnosticCode.BAD_VALUE, section.node(), fault, hint)),
        section.requiredName("of", "'accept'"),
        section.requiredName("reason", "'accept'"),
        section.node().span());
  }

  private Expectation signal(CheckedMap section) {
    return new Expectation.Signal(
        section.requiredName("to", "the expectation"),
        section.name("signal"),
        parameters.entries(section, "payload"),
        parameters.find(section, "key"),
        parameters.labels(section),
        section.isTrue("unused"),
        section.node().span());
  }

  private Expectation cancel(CheckedMap section) {
    return new Expectation.Cancel(
        section.name("cancel"),
        parameters.find(section, "key"),
        parameters.labels(section),
        section.isTrue("unused"),
        section.node().span());
  }

  private Expectation request(CheckedMap section) {
    return new Expectation.Request(
        section.name("connection"),
        section.requiredName("request", "the expectation"),
        parameters.entries(section, "values"),
        section.get("times").map(n -> context.integer(n, "times", 0, Integer.MAX_VALUE)),
        section.node().span());
  }

  private Expectation ended(CheckedMap section) {
    EndingReader endings = new EndingReader(context, parameters);
    Test.Ending ending =
        section
            .require("status", "the expectation")
            .map(endings::ending)
            .orElse(Test.Ending.COMPLETED);
    return endings.ended(section.name("workflow"), ending, false, section, section.node().span());
  }

  private Expectation task(CheckedMap section) {
    EndingReader endings = new EndingReader(context, parameters);
    return new Expectation.Task(
        section.requiredName("of", "the expectation"),
        section.name("task"),
        parameters.entries(section, "params"),
        endings.times(section, false),
        endings.timing(section),
        section.node().span());
  }

  private Optional<Expectation> never(Node node) {
    Optional<Expectation> action = expectation(node);
    if (action.isPresent() && !action.get().isAction()) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "'never' needs an action of a rule, such as run, emit or signal",
          "for a workflow, a task or a request, write times: 0");
      return Optional.empty();
    }
    return action.map(it -> new Expectation.Never(it, node.span()));
  }

  private Optional<CheckedMap> only(Node node, String... keys) {
    return CheckedMap.of(node, "an expectation", Keys.of(keys), context);
  }
}
