package io.distric.conformance;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The workflows of the cases. The step of the first task is named {@code work}. */
enum Workflow {
  ECHO("echo { value: input.value }"),
  CONTEXT("context {}", "timeout: 100s, idempotency_key: input.key"),
  WAIT(Tasks.WAIT),
  WAIT_EXCLUSIVE(Tasks.WAIT, "exclusive: true"),
  WAIT_AT_MOST_ONCE(Tasks.WAIT, "at_most_once: true"),
  WAIT_LIMITED(Tasks.WAIT, "timeout: 3s"),
  /** Its undo runs the same task without the wait, and does not wait for the time limit. */
  WAIT_UNDONE(Tasks.WAIT, "strict_effects: false"),
  STUBBORN(Tasks.STUBBORN),
  STUBBORN_EXCLUSIVE(
      Tasks.STUBBORN, "exclusive: true, timeout: 1s, retry: { attempts: 3, backoff: fixed(10ms) }"),
  CHATTER("chatter { lines: input.lines, millis: input.millis, text: secret(\"in_file\") }"),
  /** Also has a healthy task. Each further one would cost a start of the worker. */
  CRASH("crash {}", "optional: true"),
  FIRST_VERSION("versioned { to: input.to }"),
  SECOND_VERSION("versioned { to: input.to, lang: input.lang }"),
  COMPUTE("compute { file: input.file, millis: input.millis }"),
  FAIL(
      "fail { code: input.code, message: input.message, retryable: input.retryable }", Tasks.RETRY),
  /** Has a block {@code on refusal}, which ends the workflow with the code of the error. */
  REFUSED("fail { code: input.code, message: \"no\", retryable: input.retryable }", Tasks.RETRY),
  /** Has the same block. */
  NOT_REFUSED("throw { message: \"no\" }", Tasks.RETRY),
  THROW("throw { message: input.message }", Tasks.RETRY),
  LARGE("large { length: input.length }"),
  UNUSUAL("unusual { kind: input.kind }", Tasks.RETRY),
  LOG("log { text: input.text, count: input.count }"),
  TYPED(
      "typed { text: input.text, number: input.number, flag: input.flag, items: input.items,"
          + " fields: input.fields }",
      Tasks.RETRY),
  ISOLATED("echo { value: input.value }", "isolation: \"process\""),
  SECRET_LOG("log { text: \"${input.text}${secret(\"in_file\")}\", count: 1 }"),
  SECRET_ECHO("echo { value: { \"a/b~\": [input.value, secret(\"in-variable\")] } }"),
  /** A step reads the field {@code used} of the result, and the output has {@code shown}. */
  SECRET_READ("echo { value: { data: input.value, key: secret(\"in-variable\") } }"),
  SECRET_FAIL("fail { code: \"refused\", message: secret(\"in_file\"), retryable: false }"),
  SECRET_THROW("throw { message: secret(\"in_file\") }"),
  SECRET_MISSING("echo { value: secret(\"nowhere\") }");

  /** Texts that several workflows use. */
  private static final class Tasks {
    static final String WAIT = "wait { file: input.file, millis: input.millis }";
    static final String STUBBORN = "stubborn { file: input.file, millis: input.millis }";
    static final String RETRY = "retry: { attempts: 2, backoff: fixed(10ms) }";
  }

  private final String task;
  private final String options;

  Workflow(String task) {
    this.task = task;
    this.options = "";
  }

  Workflow(String task, String options) {
    this.task = task;
    this.options = ", " + options;
  }

  /** Returns all workflows, with tasks that only the worker with this label {@code lane} gets. */
  static String catalog(String lane) {
    return Arrays.stream(values()).map(it -> it.text(lane)).collect(Collectors.joining());
  }

  private String text(String lane) {
    boolean anyZone = this == FIRST_VERSION || this == SECOND_VERSION;
    String zone = anyZone ? "" : ", zone: \"" + Lane.ZONE + "\"";
    String locality = "locality: require(lane: \"%s\"%s)".formatted(lane, zone);
    String tasks = step("work", task, locality + options);
    if (this == WAIT_UNDONE) {
      tasks +=
          "undo { %s } on failure { compensate }\n"
              .formatted(step("back", "wait { file: input.file, millis: 0 }", locality));
    }
    if (this == REFUSED || this == NOT_REFUSED) {
      tasks = "steps { %s on refusal { finish no: { why: work.error.code } } }\n".formatted(tasks);
    }
    if (this == SECRET_READ) {
      tasks += step("next", "echo { value: work.result.value.data.used }", locality);
      tasks += "output { shown: work.result.value.data.shown }\n";
    }
    if (this == CRASH) {
      tasks += step("healthy", Tasks.WAIT, locality);
    }
    // A node can still know the parameters that the worker of another lane has reported.
    return "// intended: R503\nworkflow %s {\n%s}\n".formatted(id(lane), tasks);
  }

  private static String step(String name, String task, String options) {
    return "  task %s: conformance.%s with { %s }\n".formatted(name, task, options);
  }

  String id(String lane) {
    return lane + "_" + name().toLowerCase(Locale.ROOT);
  }
}
