package io.distric.conformance;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Status;
import io.distric.client.model.Task;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Hello;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The input, context, results and errors of tasks. */
final class TaskCases {

  static final List<Case> ALL =
      List.of(
          new Case("values", "JSON values reach the task and return unchanged", TaskCases::values),
          new Case("numbers", "numbers stay exact in both directions", TaskCases::numbers),
          new Case("context", "a task knows its ids, attempt and time left", TaskCases::context),
          new Case("trace", "a task gets the trace context", TaskCases::trace),
          new Case("errors", "only a retryable error is repeated", TaskCases::errors),
          new Case("exception", "an exception fails the attempt", TaskCases::exception),
          new Case("refusal", "only a final error runs on refusal", TaskCases::refusal),
          new Case("bad-input", "input of a wrong type fails finally", TaskCases::badInput),
          new Case("bad-result", "a result that is not JSON fails its task", TaskCases::badResult),
          new Case(
              "bytes-and-dates",
              "bytes and dates become texts, or fail the task",
              TaskCases::bytesAndDates),
          new Case(
              "too-large", "a result above the limit fails only its task", TaskCases::tooLarge),
          new Case("large", "large inputs and results arrive", TaskCases::large),
          new Case(
              "isolation", "required isolation is given, or the task waits", TaskCases::isolation));

  private static final int MIB = 1 << 20;
  private static final String TRACE = "4f2a9c0d7b1e48a6935c6d8e0f1a2b3c";

  private TaskCases() {}

  private static void values(Trial trial) {
    JsonMap input =
        Json.parseObject(
            """
            {"value": {"text": "Grüße 東京 😀 \\"\\\\\\n\\u0000", "empty": [{}, [], ""],
              "nothing": null, "flags": [true, false], "__proto__": {"a": 1}, "stars": "***"}}
            """);
    Expect.equal("the result", input, trial.start(Workflow.ECHO, input).result());
  }

  private static void numbers(Trial trial) {
    List<BigDecimal> numbers =
        Stream.of(
                "9007199254740993",
                "-9223372036854775809",
                "12345678901234567.89",
                "0.1",
                "0.1000000000000000000001",
                "0")
            .map(BigDecimal::new)
            .toList();
    Object found = trial.start(Workflow.ECHO, Map.of("value", numbers)).result().get("value");
    Expect.equal("the result", Json.parse(Json.write(numbers)), found);
  }

  private static void context(Trial trial) {
    Run run = trial.start(Workflow.CONTEXT, Map.of("key", "order-17"));
    JsonMap context = run.result();
    Assignment assignment = run.order().assignment();
    Expect.equal("attempt", 1L, context.get("attempt"));
    Expect.equal("step", "work", context.get("step"));
    Expect.equal("instance_id", run.instance().id(), context.get("instance_id"));
    Expect.equal("task_id", run.ended().id(), context.get("task_id"));
    Expect.equal("idempotency_key", assignment.getIdempotencyKey(), context.get("idempotency_key"));
    long given = assignment.getMillisLeft();
    Expect.that(
        context.get("millis_left") instanceof Number left
            && left.longValue() <= given
            && left.longValue() > given - Expect.PATIENCE.toMillis(),
        "millis_left to be a little below " + given,
        context);
  }

  private static void trace(Trial trial) {
    trial
        .proxy()
        .alter(
            (_, message) -> {
              if (message.hasAssignments()) {
                for (Assignment.Builder task :
                    message.getAssignmentsBuilder().getStartBuilderList()) {
                  task.setTraceparent("00-" + TRACE + "-1a2b3c4d5e6f7081-01");
                  task.setTracestate("shop=17");
                }
              }
            });
    JsonMap context = trial.start(Workflow.CONTEXT, Map.of("key", "traced")).result();
    Expect.contains("traceparent", "00-" + TRACE + "-", context.text("traceparent"));
    Expect.equal("tracestate", "shop=17", context.get("tracestate"));
  }

  private static void errors(Trial trial) {
    Run last = fail(trial, "declined", "the card is blocked", false);
    Run repeated = fail(trial, "busy", "try again", true);
    Run talkative = fail(trial, "verbose", "x".repeat(MIB / 2), false);
    Expect.equal("the message", "the card is blocked", last.failure("declined", 1));
    Expect.equal("the message", "try again", repeated.failure("busy", 2));
    Expect.contains("the message", "xxx", talkative.failure("verbose", 1));
  }

  private static Run fail(Trial trial, String code, String message, boolean retryable) {
    return trial.start(
        Workflow.FAIL, Map.of("code", code, "message", message, "retryable", retryable));
  }

  private static void exception(Trial trial) {
    Run run = trial.start(Workflow.THROW, Map.of("message", "out of stock"));
    Expect.contains("the message", "out of stock", run.failure("plugin_error", 2));
  }

  private static void refusal(Trial trial) {
    Run refused = trial.start(Workflow.REFUSED, Map.of("code", "declined", "retryable", false));
    Run busy = trial.start(Workflow.REFUSED, Map.of("code", "busy", "retryable", true));
    Run broken = trial.start(Workflow.NOT_REFUSED, Map.of());
    refused.failure("declined", 1);
    busy.failure("busy", 2);
    broken.failure("plugin_error", 2);
    Expect.equal("the output", Map.of("why", "declined"), refused.instance().get().output());
    Expect.equal(
        "the status after a retryable error", Status.FAILED, busy.instance().get().status());
    Expect.equal("the status after an exception", Status.FAILED, broken.instance().get().status());
  }

  private static void badInput(Trial trial) {
    Map<String, Object> input =
        new HashMap<>(
            Map.of("text", "a", "number", 1, "flag", true, "items", List.of(), "fields", Map.of()));
    Expect.equal("the result", Map.of(), trial.start(Workflow.TYPED, input).result());
    input.put("flag", "perhaps");
    Expect.contains(
        "the message", "flag", trial.start(Workflow.TYPED, input).failure("bad_input", 1));
  }

  private static void badResult(Trial trial) {
    for (String kind : List.of("nan", "cycle", "function")) {
      Run run = trial.start(Workflow.UNUSUAL, Map.of("kind", kind));
      String message = run.failure("effect_unknown", (int) run.ended().attempt());
      Expect.contains("the message for the kind " + kind, "odd", message);
    }
    trial.expectWorking();
  }

  private static void bytesAndDates(Trial trial) {
    Map.of("bytes", "//4=", "date", "2020-01-02T03:04:05")
        .forEach(
            (kind, text) -> {
              Run run = trial.start(Workflow.UNUSUAL, Map.of("kind", kind));
              Task task = run.ended();
              if (task.status() == Status.COMPLETED) {
                Expect.contains("the result", text, String.valueOf(run.result().get("odd")));
              } else {
                String message = run.failure("effect_unknown", (int) task.attempt());
                Expect.contains("the message for the kind " + kind, "odd", message);
              }
            });
  }

  private static void tooLarge(Trial trial) {
    for (int length : List.of(2 * MIB, 100_000_000)) {
      Run run = trial.start(Workflow.LARGE, Map.of("length", length));
      run.failure("result_too_large", 1);
      Expect.that(run.report().hasFailed(), "that the worker checks the size", "a result");
    }
    trial.expectWorking();
  }

  private static void large(Trial trial) {
    int length = MIB - 100;
    List<Run> runs =
        Stream.generate(() -> trial.start(Workflow.LARGE, Map.of("length", length)))
            .limit(2)
            .toList();
    for (Run run : runs) {
      Expect.equal("the length of the result", length, run.result().text("value").length());
    }
    // Assignments can exceed the 4 MiB that gRPC libraries accept by default.
    Order order = trial.start(Workflow.WAIT, 0).order().forOtherTask(trial.lane().newFile(), 0);
    order.with(order.assignment().toBuilder().setStep("x".repeat(5 * MIB))).sendUntilReported();
  }

  private static void isolation(Trial trial) {
    Run run = trial.start(Workflow.ISOLATED, Map.of("value", 1));
    Hello hello = trial.proxy().streams().getFirst().greeting();
    if (ConnectionCases.type(hello, "conformance.echo").getIsolates()) {
      Expect.equal("the result", Map.of("value", 1L), run.result());
    } else {
      trial.await(
          "the task waits for a worker that can isolate it",
          () ->
              run.instance().get().tasks().stream()
                  .anyMatch(task -> task.waitingFor().orElse("").contains("supports isolation")));
    }
  }
}
