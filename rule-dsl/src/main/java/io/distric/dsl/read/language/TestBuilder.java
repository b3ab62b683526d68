package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.read.mapping.CheckedMap;
import io.distric.dsl.read.mapping.EndingReader;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.read.mapping.ParameterReader;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricParser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Converts the syntax tree of a test to the model. */
record TestBuilder(ClauseParts parts, ClauseComments comments) {

  Test test(DistricParser.Test_Context tree) {
    Optional<Instant> at = Optional.empty();
    List<Test.Rows> rows = new ArrayList<>();
    List<Test.Given> givens = new ArrayList<>();
    List<Test.Mock> mocks = new ArrayList<>();
    List<Expectation> expectations = new ArrayList<>();
    for (DistricParser.TestClauseContext clause : tree.testClause()) {
      // One error is reported for each clause, and one for the rest.
      parts.errors().beginPart();
      switch (clause) {
        case DistricParser.TestAtContext it -> {
          comments.clause("at", it);
          at = at(it, at);
        }
        case DistricParser.TestRowsContext it -> {
          comments.clause("rows/" + rows.size(), it);
          rows.add(rows(it));
        }
        case DistricParser.TestGivenContext it -> {
          comments.clause("given/" + givens.size(), it);
          givens.add(given(it));
        }
        case DistricParser.TestMockContext it -> {
          comments.clause("mocks/" + mocks.size(), it);
          mocks.add(mock(it));
        }
        default -> {
          comments.clause("expect/" + expectations.size(), clause);
          expectations.add(negated(clause, expectation(clause)));
        }
      }
    }
    parts.errors().beginPart();
    return new Test(
        parts.name(tree.plainText()),
        at,
        rows,
        givens,
        mocks,
        expectations,
        comments.byClause(),
        parts.span(tree));
  }

  private Optional<Instant> at(DistricParser.TestAtContext tree, Optional<Instant> before) {
    if (before.isPresent()) {
      parts.reportTwice(tree, "the test already has 'at'");
    }
    if (parts.expr(tree.expr()) instanceof Expr.Literal(Value.Time(Instant instant), _)) {
      return Optional.of(instant);
    }
    parts.report(
        DiagnosticCode.BAD_VALUE,
        tree.expr().getStart(),
        "'at' needs a time",
        "write it as in at @2026-01-15T12:00:00Z");
    return before;
  }

  private Test.Given given(DistricParser.TestGivenContext tree) {
    DistricParser.DirectContext direct = tree.direct();
    CheckedMap with = parts.with(tree.with(), "given", options(direct));
    DistricParser.MapContext map =
        direct == null ? tree.map() : direct.getRuleContext(DistricParser.MapContext.class, 0);
    return new Test.Given(
        Optional.ofNullable(tree.id()).map(parts::name),
        Optional.ofNullable(tree.sender()).map(sender -> parts.name(sender.id())),
        map == null ? new Expr.MapOf(List.of(), parts.span(tree)) : parts.expressions().map(map),
        tree.expr() == null ? Duration.ZERO : pause(tree.expr()),
        tree.NUMBER() == null ? 1 : times(tree.NUMBER().getSymbol()),
        with.names("roles"),
        with.get("sender").map(node -> parts.context().name(node, "sender")),
        Optional.ofNullable(direct).map(it -> direct(it, with)),
        with.isTrue("refused"),
        with.get("step").map(node -> parts.context().name(node, "step")),
        with.get("id").map(node -> parts.context().name(node, "id")),
        with.isTrue("together"),
        parts.span(tree));
  }

  private static Set<String> options(DistricParser.@Nullable DirectContext direct) {
    return switch (direct) {
      case null -> Keys.GIVEN_MESSAGE_OPTIONS;
      case DistricParser.DirectScheduleContext _ -> Set.of();
      case DistricParser.DirectSignalContext _ -> Keys.GIVEN_SIGNAL_OPTIONS;
      case DistricParser.DirectOperationContext _ -> Keys.GIVEN_OPERATION_OPTIONS;
      default -> Keys.GIVEN_OPTIONS;
    };
  }

  private Test.Direct direct(DistricParser.DirectContext tree, CheckedMap with) {
    return switch (tree) {
      case DistricParser.DirectOperationContext it -> operation(it, with);
      case DistricParser.DirectStartContext it -> new Test.Direct.Start(parts.name(it.plainName()));
      case DistricParser.DirectScheduleContext it ->
          new Test.Direct.Scheduled(parts.name(it.plainId()));
      case DistricParser.DirectSignalContext it -> {
        SignalName signal = SignalName.of(parts, it, it.plainName());
        Optional<Expr> key = new ParameterReader(parts.context()).find(with, "key");
        yield new Test.Direct.Signal(signal.workflow(), signal.name(), key);
      }
      default -> throw ExpressionBuilder.unknown("clause", tree);
    };
  }

  private Test.Direct operation(DistricParser.DirectOperationContext tree, CheckedMap with) {

    Optional<Expr> key = new ParameterReader(parts.context()).find(with, "key");
    return new Test.Direct.Operation(tree.RETRY() != null, parts.name(tree.plainName()), key);
  }

  private Duration pause(DistricParser.ExprContext tree) {
    if (parts.expr(tree) instanceof Expr.Literal(Value.Length(Duration length), _)
        && length.isPositive()
        && length.compareTo(Test.PAUSE_MAX) <= 0) {
      return length;
    }
    parts.report(
        DiagnosticCode.BAD_VALUE,
        tree.getStart(),
        "'after' needs a duration above 0, of at most " + Test.PAUSE_MAX.toDays() + "d",
        "write it as in after 10m given { … }");
    return Duration.ZERO;
  }

  private int times(Token number) {
    String digits = number.getText().replace("_", "");
    int times = digits.matches("[0-9]{1,9}") ? Integer.parseInt(digits) : 0;
    if (times < 1 || times > Test.REPEATS_MAX) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          number,
          "'repeat' needs a whole number from 1 to " + Test.REPEATS_MAX,
          "write it as in repeat 5 given { … }");
    }
    return times;
  }

  private Test.Rows rows(DistricParser.TestRowsContext tree) {
    List<Expr.MapOf> rows = List.of();
    if (parts.expr(tree.expr()) instanceof Expr.ListOf(var elements, _)
        && elements.stream().allMatch(Expr.MapOf.class::isInstance)) {
      rows = elements.stream().map(Expr.MapOf.class::cast).toList();
    } else {
      parts.report(
          DiagnosticCode.WRONG_SHAPE,
          tree.expr().getStart(),
          "'rows' needs a list of maps",
          "write it as in rows blocked [{ card: \"4111\" }]");
    }
    return new Test.Rows(parts.name(tree.id()), rows, parts.span(tree));
  }

  private Test.Mock mock(DistricParser.TestMockContext tree) {
    Test.Answer answer =
        tree.plainText() == null
            ? new Test.Answer.Value(parts.expr(tree.expr()))
            : new Test.Answer.Fault(parts.name(tree.plainText()));
    CheckedMap with = parts.with(tree.with(), "mock", Keys.MOCK_OPTIONS);
    Optional<Expr> takes = endings().takes(with);
    Test.Details details = endings().details(with);
    String name = parts.name(tree.qualified());
    if (tree.mocked() == null) {
      return new Test.Mock(name, false, Optional.empty(), answer, takes, details, parts.span(tree));
    }
    String text = parts.name(tree.mocked().plainText());
    if (tree.mocked().LEFT_PARENTHESIS() == null) {
      return new Test.Mock(
          name, false, Optional.of(text), answer, takes, details, parts.span(tree));
    }
    if (!name.equals("secret")) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.qualified().getStart(),
          "only the mock of a secret has parentheses",
          "write mock secret(\"name\") => \"value\", or remove them");
    }
    return new Test.Mock(text, true, Optional.empty(), answer, takes, details, parts.span(tree));
  }

  /** Wraps the expectation of an action after {@code no}. The others have their own negation. */
  private static Expectation negated(DistricParser.TestClauseContext tree, Expectation read) {
    return read.isAction() && tree.getToken(DistricParser.NO, 0) != null
        ? new Expectation.Never(read, read.span())
        : read;
  }

  private Expectation expectation(DistricParser.TestClauseContext tree) {
    return switch (tree) {
      case DistricParser.ExpectMatchContext it ->
          new Expectation.Match(names(it.plainId()), parts.span(it));
      case DistricParser.ExpectNoMatchContext it ->
          new Expectation.NoMatch(names(it.plainId()), parts.span(it));
      case DistricParser.ExpectRunContext it ->
          new Expectation.Run(parts.name(it.plainName()), parts.entries(it.map()), parts.span(it));
      case DistricParser.ExpectEmitContext it ->
          new Expectation.Emit(parts.name(it.plainText()), parts.entries(it.map()), parts.span(it));
      case DistricParser.ExpectReplyContext it ->
          new Expectation.Reply(parts.entries(it.map()), parts.span(it));
      case DistricParser.ExpectSignalContext it -> signal(it);
      case DistricParser.ExpectCancelContext it -> cancel(it);
      case DistricParser.ExpectRequestContext it -> request(it);
      case DistricParser.ExpectEndedContext it -> ended(it);
      case DistricParser.ExpectTaskContext it -> task(it);
      case DistricParser.TestAlwaysContext it ->
          new Expectation.Always(parts.expr(it.expr()), parts.span(it));
      case DistricParser.TestAcceptContext it -> accept(it);
      case DistricParser.ExpectHoldsContext it ->
          new Expectation.Holds(parts.expr(it.expr()), parts.span(it));
      default -> throw ExpressionBuilder.unknown("clause", tree);
    };
  }

  private Expectation accept(DistricParser.TestAcceptContext tree) {
    Token word = tree.NAME().getSymbol();
    return new Expectation.Accept(
        EndingReader.check(
            word.getText(),
            (fault, hint) -> parts.report(DiagnosticCode.BAD_VALUE, word, fault, hint)),
        parts.name(tree.qualified()),
        parts.name(tree.plainText()),
        parts.span(tree));
  }

  private Expectation signal(DistricParser.ExpectSignalContext tree) {
    SignalName signal = SignalName.of(parts, tree, tree.plainName());
    CheckedMap with = parts.with(tree.with(), "expect signal", Keys.SELECTION_OPTIONS);
    return new Expectation.Signal(
        signal.workflow(),
        signal.name(),
        parts.entries(tree.map()),
        new ParameterReader(parts.context()).find(with, "key"),
        new ParameterReader(parts.context()).labels(with),
        with.isTrue("unused"),
        parts.span(tree));
  }

  private Expectation cancel(DistricParser.ExpectCancelContext tree) {
    CheckedMap with = parts.with(tree.with(), "expect cancel", Keys.SELECTION_OPTIONS);
    ParameterReader values = new ParameterReader(parts.context());
    return new Expectation.Cancel(
        parts.name(tree.plainName()),
        values.find(with, "key"),
        values.labels(with),
        with.isTrue("unused"),
        parts.span(tree));
  }

  private Expectation request(DistricParser.ExpectRequestContext tree) {
    boolean none = tree.NO() != null;
    if (none && tree.with() != null) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.with().getStart(),
          "'expect no request' has no options",
          "remove 'no', or 'with'");
    }
    Optional<Integer> times =
        parts
            .with(tree.with(), "expect request", Keys.REQUEST_OPTIONS)
            .get("times")
            .map(node -> parts.context().integer(node, "times", 0, Integer.MAX_VALUE));
    return new Expectation.Request(
        parts.name(tree.plainId()),
        parts.name(tree.plainText()),
        parts.entries(tree.map()),
        none ? Optional.of(0) : times,
        parts.span(tree));
  }

  private Expectation ended(DistricParser.ExpectEndedContext tree) {
    String word = tree.NAME() == null ? Test.Ending.STARTED.word() : tree.NAME().getText();
    Optional<Test.Ending> ending = Test.Ending.of(word);
    if (ending.isEmpty()) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.NAME().getSymbol(),
          EndingReader.fault(word),
          EndingReader.hint(word));
    }
    CheckedMap keys = parts.with(tree.with(), "expect", EndingReader.KEYS);
    return endings()
        .ended(
            parts.name(tree.plainName()),
            ending.orElse(Test.Ending.COMPLETED),
            tree.NO() != null,
            keys,
            parts.span(tree));
  }

  private Expectation task(DistricParser.ExpectTaskContext tree) {
    SignalName step = SignalName.of(parts, tree, tree.plainName());
    CheckedMap keys = parts.with(tree.with(), "expect task", EndingReader.TASK_KEYS);
    return new Expectation.Task(
        step.workflow(),
        step.name(),
        parts.entries(tree.map()),
        endings().times(keys, tree.NO() != null),
        endings().timing(keys),
        parts.span(tree));
  }

  private EndingReader endings() {
    return new EndingReader(parts.context(), new ParameterReader(parts.context()));
  }

  private List<String> names(List<DistricParser.PlainIdContext> trees) {
    return trees.stream().map(parts::name).toList();
  }
}
