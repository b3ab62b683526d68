package io.distric.workflow.endings;

import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Writes an outline in the language. Each request names its {@link Place} as {@code at}. */
final class WorkflowText {

  /** The end of the name of the signal that a {@code while} lists in {@code undo_on}. */
  static final String UNDOES = "_undoes";

  static final String UNDO = "undo_";

  private static final String TIMEOUT = "timeout: 20m";

  private final StringBuilder text = new StringBuilder();
  private final int version;
  private int depth;

  private WorkflowText(int version) {
    this.version = version;
  }

  static String of(Step main, int version) {
    WorkflowText writer = new WorkflowText(version);
    main.all().filter(it -> it.kind() == Kind.WORKFLOW).forEach(writer::workflow);
    return writer.text.toString();
  }

  private void workflow(Step workflow) {
    open("workflow " + workflow.id());
    String deadline =
        workflow.number() == 0 ? "" : ", deadline: " + workflow.deadlineMillis() + "ms";
    line("defaults { auto_undo: " + !workflow.has(Trait.NO_AUTO_UNDO) + deadline + " }");
    block("steps", workflow, "${input.at}");
    Step last = workflow.steps().getLast();
    if (workflow.has(Trait.COMPENSATE) || last.kind() == Kind.ON_FAILURE) {
      open("on failure");
      if (workflow.has(Trait.COMPENSATE)) {
        line("compensate");
      }
      if (last.kind() == Kind.ON_FAILURE) {
        last.steps().forEach(it -> step(it, "${input.at}"));
      }
      close();
    }
    close();
  }

  private void step(Step step, String at) {
    String id = step.id();
    switch (step.kind()) {
      case WORKFLOW -> line("workflow %s: %s { at: \"%s\" }%s".formatted(id, id, at, with(step)));
      case TASK -> task(step, at);
      case FAIL -> line("fail " + id + ": \"declined\"");
      case ESCALATE -> line("escalate " + id + ": \"unclear\"");
      case FINISH -> line("finish " + id + ": {}");
      case COMMIT -> line("commit");
      case IF -> block("if input.at != \"never\"", step, at);
      case UNLESS -> block("if input.at == \"never\"", step, at);
      case PARALLEL, STEPS -> block(Step.word(step.kind()), step, at);
      case FOREACH -> foreach(step, at);
      case REPEAT -> repeat(step, at);
      case SIGNAL -> line("wait %s: signal(\"%s\")%s".formatted(id, id, with(step, TIMEOUT)));
      case APPROVAL -> {
        String options = with(step, TIMEOUT, "roles: [\"finance\"]");
        line("wait %s: approval(\"%s\")%s".formatted(id, id, options));
      }
      case TIMER -> line("wait " + id + ": " + step.number() + "s");
      case WHILE -> block("wait " + id + ": " + awaited(step) + " while", step, at);
      case ON_REFUSAL -> {
        open("on refusal");
        step.steps().forEach(it -> step(it, at));
        line("continue");
        close();
      }
      case ON_FAILURE -> {}
    }
  }

  private void task(Step task, String at) {
    String place = task.id() + at;
    String retry = task.has(Trait.RETRY) ? "retry: { attempts: 3, jitter: 0% }" : "";
    String key = task.has(Trait.OWN_KEY) ? "idempotency_key: \"%s" + place + "\"" : "";
    String type = task.has(Trait.MAIL) ? "smtp.send" : "partner.book";
    String reads = task.has(Trait.READ_ONLY) ? "read_only: true" : "";
    String options = with(task, TIMEOUT, retry, key.formatted(""), reads);
    line("task %s: %s { at: \"%s\" }%s".formatted(task.id(), type, place, options));
    depth++;
    if (task.has(Trait.UNDO) || (task.has(Trait.LATER_UNDO) && version > 1)) {
      String undo =
          "undo { task %s: partner.refund { at: \"%s\" }%s }"
              .formatted(UNDO + task.id(), place, with(TIMEOUT, retry, key.formatted(UNDO)));
      line(undo);
    } else if (task.has(Trait.EMPTY_UNDO)) {
      line("undo {}");
    }
    task.steps().forEach(it -> step(it, at));
    depth--;
  }

  private void foreach(Step loop, String at) {
    String item = loop.id() + "_item";
    List<Integer> list = IntStream.range(0, loop.number()).boxed().toList();
    String options =
        with(
            loop,
            loop.has(Trait.PARALLEL) ? "parallel: 3" : "",
            loop.has(Trait.KEEP_GOING) ? "keep_going: 2" : "");
    String head = "foreach %s: %s in %s%s".formatted(loop.id(), item, list, options);
    block(head, loop, loop.number() == 1 ? at : at + "[${" + item + "}]");
  }

  private void repeat(Step loop, String at) {
    String id = loop.id();
    String options = with(loop, "every: 1s", "max: 5");
    open("repeat %s: until %s.done == %d%s".formatted(id, id, loop.number(), options));
    line("carry done: 0 then " + id + ".done + 1");
    loop.steps().forEach(it -> step(it, loop.number() == 1 ? at : at + "[${" + id + ".done}]"));
    close();
  }

  private static String awaited(Step wait) {
    String ends = wait.has(Trait.ENDS_WITH_STEPS) ? "ends_with_steps: true" : "";
    if (wait.number() > 0) {
      return wait.number() + "s" + with(ends);
    }
    String undoes = '"' + wait.id() + UNDOES + '"';
    String options = with(wait, TIMEOUT, "undo_on: [" + undoes + "]", ends);
    return "signal(\"" + wait.id() + "\", " + undoes + ")" + options;
  }

  private static String with(Step step, String... options) {
    List<String> all = new ArrayList<>(List.of(options));
    all.add(step.has(Trait.OPTIONAL) ? "optional: true" : "");
    return with(all.toArray(String[]::new));
  }

  private static String with(String... options) {
    List<String> given = new ArrayList<>(List.of(options));
    given.removeIf(String::isEmpty);
    return given.isEmpty() ? "" : " with { " + String.join(", ", given) + " }";
  }

  private void block(String head, Step step, String at) {
    open(head);
    step.steps().forEach(it -> step(it, at));
    close();
  }

  private void open(String head) {
    line(head + " {");
    depth++;
  }

  private void close() {
    depth--;
    line("}");
  }

  private void line(String line) {
    text.repeat("  ", depth).append(line).append('\n');
  }
}
