package io.distric.dsl.print;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.value.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints a test in the rule language. */
final class TestText {

  private TestText() {}

  static void print(Test test, LanguageLines lines) {
    lines.body("test " + TextLiterals.literal(test.name()), () -> clauses(test, lines));
  }

  private static void clauses(Test test, LanguageLines lines) {
    lines.printComment("at");
    test.at().ifPresent(at -> lines.line("at @" + at));
    lines.each("rows/", test.rows(), rows -> rows(rows, lines));
    lines.each("given/", test.givens(), given -> given(given, lines));
    lines.each("mocks/", test.mocks(), m -> lines.line("mock " + mocked(m) + " => " + answer(m)));
    lines.each("expect/", test.expectations(), expected -> expectation("expect", expected, lines));
  }

  private static void rows(Test.Rows rows, LanguageLines lines) {
    List<String> each = rows.rows().stream().map(ExpressionPrinter::print).toList();
    lines.clause("rows " + PrintedNames.id(rows.table()), List.of(MapText.list(each)));
  }

  private static void given(Test.Given given, LanguageLines lines) {
    String repeat = given.times() > 1 ? "repeat " + given.times() + " " : "";
    String after = given.after().isZero() ? "" : "after " + Times.spell(given.after()) + " ";
    String schema = given.schema().map(s -> " " + PrintedNames.id(s)).orElse("");
    String from = given.endpoint().map(e -> " from " + PrintedNames.id(e)).orElse("");
    List<String> pairs = MapText.pairs(given.message().entries());
    List<String> options = new ArrayList<>();
    String request =
        switch (given.direct().orElse(null)) {
          case null -> schema + from;
          case Test.Direct.Start(String workflow) ->
              " workflow " + PrintedNames.qualified(workflow);
          case Test.Direct.Scheduled(String schedule) -> " schedule " + PrintedNames.id(schedule);
          case Test.Direct.Signal signal -> " signal " + part(signal.workflow(), signal.name());
          case Test.Direct.Operation it ->
              " " + it.word() + " " + PrintedNames.qualified(it.workflow());
        };
    given
        .direct()
        .flatMap(Test.Direct::key)
        .ifPresent(key -> options.add("key: " + ExpressionPrinter.print(key)));
    given.step().ifPresent(step -> options.add("step: " + TextLiterals.literal(step)));
    given.sender().ifPresent(name -> options.add("sender: " + TextLiterals.literal(name)));
    addTexts("roles", given.roles(), options);
    given.id().ifPresent(id -> options.add("id: " + TextLiterals.literal(id)));
    if (given.together()) {
      options.add("together: true");
    }
    if (given.refused()) {
      options.add("refused: true");
    }
    lines.clause(
        repeat + after + "given" + request,
        given.direct().isEmpty()
            ? Optional.of(MapText.map("", pairs))
            : MapText.entries(given.message().entries()),
        MapText.with(options));
  }

  /** Returns the name of a signal or step after that of its workflow. */
  private static String part(String workflow, String name) {
    return PrintedNames.qualified(workflow) + "." + PrintedNames.key(name);
  }

  private static String mocked(Test.Mock mock) {
    return mock.secret()
        ? "secret(" + TextLiterals.literal(mock.task()) + ")"
        : PrintedNames.qualified(mock.task())
            + mock.request().map(it -> " " + TextLiterals.literal(it)).orElse("");
  }

  private static String answer(Test.Mock mock) {
    List<String> options = new ArrayList<>();
    mock.takes().ifPresent(takes -> options.add("takes: " + ExpressionPrinter.print(takes)));
    mock.details().call().ifPresent(call -> options.add("call: " + call));
    mock.details().effect().ifPresent(effect -> options.add("effect: " + effect));
    if (mock.details().lost()) {
      options.add("lost: true");
    }
    return answer(mock.answer())
        + (options.isEmpty() ? "" : " with { " + String.join(", ", options) + " }");
  }

  private static String answer(Test.Answer answer) {
    return switch (answer) {
      case Test.Answer.Value value -> ExpressionPrinter.print(value.value());
      case Test.Answer.Fault fault -> "error " + TextLiterals.literal(fault.code());
    };
  }

  private static void expectation(String head, Expectation expectation, LanguageLines lines) {
    switch (expectation) {
      case Expectation.Match match -> lines.line("expect match " + ids(match.rules()));
      case Expectation.NoMatch none ->
          lines.line(("expect no match " + ids(none.rules())).stripTrailing());
      case Expectation.Run run ->
          lines.clause(
              head + " run " + PrintedNames.qualified(run.workflow()),
              MapText.entries(run.params()));
      case Expectation.Emit emit ->
          lines.clause(
              head + " emit " + TextLiterals.literal(emit.topic()), MapText.entries(emit.data()));
      case Expectation.Reply reply ->
          lines.clause("expect reply", List.of(MapText.map("", MapText.pairs(reply.fields()))));
      case Expectation.Signal signal ->
          lines.clause(
              head + " signal " + part(signal.workflow(), signal.name()),
              MapText.entries(signal.payload()),
              MapText.with(selection(signal.key(), signal.labels(), signal.unused())));
      case Expectation.Cancel cancel ->
          lines.clause(
              head + " cancel " + PrintedNames.qualified(cancel.workflow()),
              MapText.with(selection(cancel.key(), cancel.labels(), cancel.unused())));
      case Expectation.Request request -> request(request, lines);
      case Expectation.Ended ended -> ended(ended, lines);
      case Expectation.Task task -> task(task, lines);
      case Expectation.Never never -> expectation("expect no", never.action(), lines);
      case Expectation.Always it -> lines.line("always " + ExpressionPrinter.print(it.condition()));
      case Expectation.Accept it ->
          lines.line(
              String.join(
                  " ",
                  "accept",
                  it.check().word(),
                  PrintedNames.qualified(it.subject()),
                  TextLiterals.literal(it.reason())));
      case Expectation.Holds holds ->
          lines.line("expect " + ExpressionPrinter.print(holds.condition()));
    }
  }

  private static void ended(Expectation.Ended ended, LanguageLines lines) {
    boolean isAny = ended.ending() == Test.Ending.STARTED && ended.times().equals(Optional.of(0));
    List<String> pairs = pairs(ended);
    pairs.addAll(times(ended.times()));
    ended.at().ifPresent(at -> pairs.add("at: " + ExpressionPrinter.print(at)));
    lines.clause(
        head(ended.times())
            + " workflow "
            + PrintedNames.qualified(ended.workflow())
            + (isAny ? "" : " " + ended.ending().word()),
        MapText.with(pairs));
  }

  private static void task(Expectation.Task task, LanguageLines lines) {
    List<String> pairs = new ArrayList<>(times(task.times()));
    pairs.addAll(MapText.pairs(task.timing()));
    lines.clause(
        head(task.times()) + " task " + part(task.workflow(), task.step()),
        MapText.entries(task.params()),
        MapText.with(pairs));
  }

  private static String head(Optional<Integer> times) {
    return times.equals(Optional.of(0)) ? "expect no" : "expect";
  }

  private static List<String> times(Optional<Integer> times) {
    return times.filter(it -> it > 0).map(it -> "times: " + it).stream().toList();
  }

  private static List<String> selection(
      Optional<Expr> key, List<Expr.Entry> labels, boolean unused) {
    List<String> options = new ArrayList<>(RuleText.selection(key, labels));
    if (unused) {
      options.add("unused: true");
    }
    return options;
  }

  private static void request(Expectation.Request request, LanguageLines lines) {
    lines.clause(
        head(request.times())
            + " request "
            + PrintedNames.id(request.connection())
            + " "
            + TextLiterals.literal(request.request()),
        MapText.entries(request.values()),
        MapText.with(times(request.times())));
  }

  private static List<String> pairs(Expectation.Ended ended) {
    List<String> pairs = new ArrayList<>();
    addMap("output", ended.expectedOutput(), pairs);
    addMap("state", ended.expectedState(), pairs);
    ended.error().ifPresent(code -> pairs.add("error: " + TextLiterals.literal(code)));
    ended.reason().ifPresent(it -> pairs.add("reason: " + TextLiterals.literal(it)));
    addTexts("ran", ended.ran(), pairs);
    addTexts("not_run", ended.notRun(), pairs);
    return pairs;
  }

  private static void addMap(String key, List<Expr.Entry> entries, List<String> pairs) {
    if (!entries.isEmpty()) {
      pairs.add(key + ": " + MapText.map("", MapText.pairs(entries)).inline());
    }
  }

  private static void addTexts(String key, List<String> texts, List<String> pairs) {
    if (!texts.isEmpty()) {
      pairs.add(
          texts.stream()
              .map(TextLiterals::literal)
              .collect(Collectors.joining(", ", key + ": [", "]")));
    }
  }

  private static String ids(List<String> rules) {
    return rules.stream().map(PrintedNames::id).collect(Collectors.joining(", "));
  }
}
