package io.distric.dsl.print;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Test;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.Optional;

/** Converts tests to maps for YAML and JSON. */
final class TestPrinter {

  private TestPrinter() {}

  static Value.Fields test(Test test) {
    return new MapBuilder()
        .put("name", test.name())
        .putIfPresent("at", test.at().map(at -> new Value.Text(at.toString())))
        .putUnlessEmpty("rows", test.rows().stream().map(TestPrinter::rows).toList())
        .putUnlessEmpty("given", test.givens().stream().map(TestPrinter::given).toList())
        .putUnlessEmpty("mocks", test.mocks().stream().map(TestPrinter::mock).toList())
        .putUnlessEmpty(
            "expect", test.expectations().stream().map(TestPrinter::expectation).toList())
        .done();
  }

  private static Value rows(Test.Rows rows) {
    return new MapBuilder()
        .put("table", rows.table())
        .put("rows", new Value.Items(rows.rows().stream().map(Parameters::value).toList()))
        .done();
  }

  private static Value given(Test.Given given) {
    MapBuilder map =
        new MapBuilder()
            .putIfPresent(
                "repeat", Optional.of(given.times()).filter(it -> it > 1).map(Value.Num::of))
            .putUnlessEmpty("after", given.after().isZero() ? "" : Times.spell(given.after()))
            .putIfPresent("schema", given.schema().map(Value.Text::new))
            .putIfPresent("from", given.endpoint().map(Value.Text::new))
            .putIfPresent("sender", given.sender().map(Value.Text::new))
            .putUnlessEmpty("roles", MapBuilder.texts(given.roles()))
            .putIfPresent("refused", flag(given.refused()))
            .putIfPresent("id", given.id().map(Value.Text::new))
            .putIfPresent("together", flag(given.together()));
    Value.Fields data = Parameters.entries(given.message().entries());
    return switch (given.direct().orElse(null)) {
      case null -> map.put("message", Parameters.value(given.message())).done();
      case Test.Direct.Start(String workflow) ->
          map.put("workflow", workflow).putUnlessEmpty("input", data).done();
      case Test.Direct.Scheduled(String schedule) -> map.put("schedule", schedule).done();
      case Test.Direct.Operation it ->
          map.put(it.word(), it.workflow())
              .putIfPresent("key", it.key().map(Parameters::value))
              .done();
      case Test.Direct.Signal signal ->
          map.put("signal", signal.name())
              .put("to", signal.workflow())
              .putIfPresent("key", signal.key().map(Parameters::value))
              .putIfPresent("step", given.step().map(Value.Text::new))
              .putUnlessEmpty("payload", data)
              .done();
    };
  }

  private static Optional<Value> flag(boolean isSet) {
    return isSet ? Optional.of(Value.Bool.TRUE) : Optional.empty();
  }

  private static Value mock(Test.Mock mock) {
    String target = mock.request().isPresent() ? "connection" : "task";
    MapBuilder builder =
        new MapBuilder()
            .put(mock.secret() ? "secret" : target, mock.task())
            .putIfPresent("request", mock.request().map(Value.Text::new));
    return answer(mock.answer(), builder)
        .putIfPresent("takes", mock.takes().map(Parameters::value))
        .putIfPresent("call", mock.details().call().map(Value.Num::of))
        .putIfPresent("effect", mock.details().effect().map(Value.Bool::of))
        .putIfPresent("lost", flag(mock.details().lost()))
        .done();
  }

  private static MapBuilder answer(Test.Answer answer, MapBuilder mock) {
    return switch (answer) {
      case Test.Answer.Value result -> mock.put("result", Parameters.value(result.value()));
      case Test.Answer.Fault fault -> mock.put("error", fault.code());
    };
  }

  private static Value expectation(Expectation expectation) {
    return switch (expectation) {
      case Expectation.Match match ->
          MapBuilder.single("match", new Value.Items(MapBuilder.texts(match.rules())));
      case Expectation.NoMatch none ->
          MapBuilder.single("no_match", new Value.Items(MapBuilder.texts(none.rules())));
      case Expectation.Run run ->
          new MapBuilder()
              .put("run", run.workflow())
              .putUnlessEmpty("params", Parameters.entries(run.params()))
              .done();
      case Expectation.Emit emit ->
          new MapBuilder()
              .put("emit", emit.topic())
              .putUnlessEmpty("data", Parameters.entries(emit.data()))
              .done();
      case Expectation.Reply reply ->
          MapBuilder.single("reply", Parameters.entries(reply.fields()));
      case Expectation.Cancel cancel ->
          new MapBuilder()
              .put("cancel", cancel.workflow())
              .putIfPresent("key", cancel.key().map(Parameters::value))
              .putUnlessEmpty("labels", Parameters.entries(cancel.labels()))
              .putIfPresent("unused", flag(cancel.unused()))
              .done();
      case Expectation.Signal signal ->
          new MapBuilder()
              .put("signal", signal.name())
              .put("to", signal.workflow())
              .putUnlessEmpty("payload", Parameters.entries(signal.payload()))
              .putIfPresent("key", signal.key().map(Parameters::value))
              .putUnlessEmpty("labels", Parameters.entries(signal.labels()))
              .putIfPresent("unused", flag(signal.unused()))
              .done();
      case Expectation.Request request ->
          new MapBuilder()
              .put("connection", request.connection())
              .put("request", request.request())
              .putUnlessEmpty("values", Parameters.entries(request.values()))
              .putIfPresent("times", request.times().map(Value.Num::of))
              .done();
      case Expectation.Ended ended -> ended(ended);
      case Expectation.Task task -> task(task);
      case Expectation.Never never -> MapBuilder.single("never", expectation(never.action()));
      case Expectation.Always it ->
          MapBuilder.single("always", Parameters.expression(it.condition()));
      case Expectation.Accept it ->
          new MapBuilder()
              .put("accept", it.check().word())
              .put("of", it.subject())
              .put("reason", it.reason())
              .done();
      case Expectation.Holds holds -> Parameters.expression(holds.condition());
    };
  }

  private static Value ended(Expectation.Ended ended) {
    return new MapBuilder()
        .put("workflow", ended.workflow())
        .put("status", ended.ending().word())
        .putUnlessEmpty("output", Parameters.entries(ended.expectedOutput()))
        .putUnlessEmpty("state", Parameters.entries(ended.expectedState()))
        .putIfPresent("error", ended.error().map(Value.Text::new))
        .putIfPresent("reason", ended.reason().map(Value.Text::new))
        .putUnlessEmpty("ran", MapBuilder.texts(ended.ran()))
        .putUnlessEmpty("not_run", MapBuilder.texts(ended.notRun()))
        .putIfPresent("times", ended.times().map(Value.Num::of))
        .putIfPresent("at", ended.at().map(Parameters::value))
        .done();
  }

  private static Value task(Expectation.Task task) {
    MapBuilder map =
        new MapBuilder()
            .put("task", task.step())
            .put("of", task.workflow())
            .putUnlessEmpty("params", Parameters.entries(task.params()))
            .putIfPresent("times", task.times().map(Value.Num::of));
    task.timing().forEach(entry -> map.put(entry.key(), Parameters.value(entry.value())));
    return map.done();
  }
}
