package io.distric.dsl.print;

import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.print.LanguageLines.Part;
import io.distric.dsl.value.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a workflow in the rule language. */
record WorkflowText(LanguageLines lines, Workflow workflow) {

  void print() {
    lines.body(
        RuleText.head("workflow", workflow.id(), workflow.title()),
        () -> {
          lines.printComment("input");
          if (!workflow.inputs().isEmpty()) {
            lines.body("input", () -> SchemaText.fields(workflow.inputs(), "input/", lines));
          }
          lines.printComment("key");
          workflow.key().ifPresent(this::key);
          map("labels", MapText.pairs(workflow.labels()));
          map("allow", allowed(workflow));
          map("configuration", MapText.pairs(workflow.configuration()));
          map("defaults", MapText.options(workflow.taskDefaults()));
          if (workflow.isOrdered()) {
            lines.printComment("steps").body("steps", () -> steps(workflow.body(), "steps/"));
          } else {
            steps(workflow.steps(), "tasks/");
          }
          lines.printComment("on_failure");
          workflow.onFailure().ifPresent(this::onFailure);
          map("output", MapText.pairs(workflow.output()));
          map("state", MapText.pairs(workflow.state()));
        });
  }

  private void key(Expr key) {
    List<String> with = new ArrayList<>();
    Workflow.KeyOptions options = workflow.keyOptions();
    options.once().ifPresent(it -> with.add("once: " + Times.spell(it)));
    workflow.otherInput().ifPresent(it -> with.add("other_input: " + TextLiterals.literal(it)));
    options.onRunning().ifPresent(it -> with.add("on_running: " + TextLiterals.literal(it)));
    lines.clause("key " + ExpressionPrinter.print(key), MapText.with(with));
  }

  /** Returns the path of the steps of a loop, a case or {@code on failure}. */
  private String body(String place) {
    return place + "/" + workflow.stepsKey() + "/";
  }

  private static List<String> allowed(Workflow workflow) {
    Allow allow = workflow.allow();
    List<String> pairs = new ArrayList<>();
    allow.start().ifPresent(roles -> pairs.add("start: [" + texts(roles) + "]"));
    allow.signal().ifPresent(roles -> pairs.add("signal: [" + texts(roles) + "]"));
    workflow.readers().ifPresent(roles -> pairs.add("read: [" + texts(roles) + "]"));
    return pairs;
  }

  private void map(String word, List<String> pairs) {
    lines.printComment(word);
    if (!pairs.isEmpty()) {
      lines.clause(word, List.of(MapText.map("", pairs)));
    }
  }

  private void onFailure(Workflow.OnFailure onFailure) {
    lines.body(
        "on failure",
        () -> {
          if (onFailure.compensate()) {
            lines.line("compensate");
          }
          steps(onFailure.steps(), body("on_failure"));
        });
  }

  /** Prints steps. The place is the path of their list, such as {@code tasks/2/tasks/}. */
  private void steps(List<Step> steps, String place) {
    for (int i = 0; i < steps.size(); i++) {
      lines.printComment(place + i);
      step(steps.get(i), place + i);
    }
  }

  private void step(Step step, String place) {
    String head = " " + PrintedNames.id(step.id()) + ": ";
    switch (step) {
      case Control control -> control(control, place);
      case Step.Task task ->
          lines.clause(
              "task" + head + PrintedNames.qualified(task.type()),
              MapText.entries(task.params()),
              after(task),
              condition(task.condition()),
              MapText.with(task.options()),
              task.hasEmptyUndo()
                  ? Optional.of(Part.of("undo {}"))
                  : task.undo().map(WorkflowText::undo));
      case Step.Child child -> start(head, child, child.workflow(), child.params());
      case Step.Detached start -> start(head, start, start.workflow(), start.params());
      case Step.Finish end ->
          lines.clause(
              "finish" + head.stripTrailing(),
              MapText.entries(end.output()).or(() -> Optional.of(Part.of("{}"))),
              after(end),
              condition(end.condition()));
      case Step.Switch choice ->
          lines.body(
              "switch" + head + ExpressionPrinter.print(choice.on()) + tail(choice, List.of()),
              () -> cases(choice, place));
      case Step.Foreach loop -> {
        List<String> with = new ArrayList<>();
        loop.parallel().ifPresent(it -> with.add("parallel: " + it));
        loop.keepGoing().ifPresent(it -> with.add("keep_going: " + it));
        String in = PrintedNames.id(loop.as()) + " in " + ExpressionPrinter.print(loop.in());
        lines.body(
            "foreach" + head + in + tail(loop, with), () -> steps(loop.steps(), body(place)));
      }
      case Step.Repeat loop -> repeat("repeat" + head, loop, place);
      case Step.Wait pause -> pause("wait" + head, pause, place);
      case Step.Fail failure ->
          lines.clause(
              failure.word() + head + ExpressionPrinter.print(failure.code()),
              after(failure),
              condition(failure.condition()),
              MapText.with(
                  failure.message().map(it -> "message: " + ExpressionPrinter.print(it)).stream()
                      .toList()));
    }
  }

  private void control(Control control, String place) {
    switch (control) {
      case Control.Sequence chain -> lines.body("steps", () -> steps(chain.steps(), body(place)));
      case Control.Parallel fork ->
          lines.body("parallel", () -> steps(fork.branches(), place + "/parallel/"));
      case Control.If choice -> branches(choice, place);
      case Control.OnTimeout timed -> {
        step(timed.pause(), place);
        String below = place + "/on_timeout";
        lines.furtherBody(below, "on timeout", () -> steps(timed.steps(), below + "/"));
      }
      case Control.OnRefusal handled -> {
        step(handled.task(), place);
        String below = place + "/on_refusal";
        lines.furtherBody(below, "on refusal", () -> steps(handled.steps(), below + "/"));
      }
      case Control.Continue _ -> lines.line("continue");
      case Control.Commit _ -> lines.line("commit");
    }
  }

  private void branches(Control.If choice, String place) {
    for (int i = 0; i < choice.branches().size(); i++) {
      Control.Branch branch = choice.branches().get(i);
      String head = "if " + ExpressionPrinter.print(branch.condition());
      if (i == 0) {
        lines.body(head, () -> steps(branch.steps(), place + "/then/"));
      } else {
        String below = place + "/else_if/" + (i - 1);
        lines.furtherBody(below, "else " + head, () -> steps(branch.steps(), below + "/then/"));
      }
    }
    if (!choice.otherwise().isEmpty()) {
      lines.furtherBody(place + "/else", "else", () -> steps(choice.otherwise(), place + "/else/"));
    }
  }

  private void start(String head, Step step, String workflow, List<Expr.Entry> params) {
    List<String> with = new ArrayList<>(optional(step));
    if (step instanceof Step.Detached start) {
      start
          .onRunning()
          .ifPresent(
              it ->
                  with.addFirst(StartOptions.ON_RUNNING + ": " + TextLiterals.literal(it.word())));
      with.addFirst("detached: true");
    }
    lines.clause(
        "workflow" + head + PrintedNames.qualified(workflow),
        MapText.entries(params),
        after(step),
        condition(step.condition()),
        MapText.with(with));
  }

  private void repeat(String head, Step.Repeat loop, String place) {
    List<String> with =
        Stream.concat(every(loop).stream(), Stream.of("max: " + loop.max())).toList();
    lines.body(
        head + "until " + ExpressionPrinter.print(loop.until()) + tail(loop, with),
        () -> {
          loop.values().forEach(carry -> carry(carry, place + "/carry/"));
          steps(loop.steps(), body(place));
          loop.reply().ifPresent(reply -> reply(reply, place + "/reply"));
        });
  }

  private void reply(Expr.MapOf reply, String place) {
    lines.printComment(place);
    lines.clause(
        "reply",
        List.of(
            reply.entries().isEmpty()
                ? Part.of("{}")
                : MapText.map("", MapText.pairs(reply.entries()))));
  }

  private void carry(Step.Carry carry, String place) {
    lines.printComment(place + carry.name());
    lines.clause(
        "carry " + PrintedNames.id(carry.name()) + ": " + ExpressionPrinter.print(carry.first()),
        List.of(Part.of("then " + ExpressionPrinter.print(carry.next()))));
  }

  private static Optional<String> every(Step.Repeat loop) {
    return loop.every().isEmpty()
        ? loop.computedEvery().map(it -> "every: " + ExpressionPrinter.print(it))
        : Optional.of("every: " + Times.spell(loop.pause()));
  }

  private void pause(String head, Step.Wait pause, String place) {
    String form = pause.answer().approval().isPresent() ? "approval(" : "signal(";
    String what =
        pause.signal().isPresent()
            ? form + texts(pause.signals()) + ")"
            : pause.length().map(ExpressionPrinter::print).orElse("0s");
    Step.Answer answer = pause.answer();
    List<String> with = new ArrayList<>();
    pause.timeout().ifPresent(t -> with.add("timeout: " + Times.spell(t)));
    pause.limit().timeout().ifPresent(it -> with.add("timeout: " + ExpressionPrinter.print(it)));
    pause.limit().until().ifPresent(it -> with.add("until: " + ExpressionPrinter.print(it)));
    if (pause.condition().isEmpty()
        && answer.equals(Step.Answer.ANY)
        && pause.limit().equals(Step.Limit.NONE)
        && pause.block().isEmpty()) {
      // Never wrapped: files that are already formatted must stay the same.
      lines.line(head + what + tail(pause, with));
      return;
    }
    answer.where().ifPresent(it -> with.add("where: " + ExpressionPrinter.print(it)));
    if (!answer.roles().isEmpty()) {
      with.add("roles: [" + texts(answer.roles()) + "]");
    }
    if (answer.separate() || answer.admitsStarter()) {
      with.add("separate: " + (answer.separateInRound() ? "\"round\"" : answer.separate()));
    }
    if (!answer.show().isEmpty()) {
      with.add(MapText.map("show: ", MapText.pairs(answer.show())).inline());
    }
    if (!answer.payload().isEmpty()) {
      with.add(
          MapText.map("payload: ", answer.payload().stream().map(WorkflowText::field).toList())
              .inline());
    }
    with.addAll(optional(pause));
    pause.block().ifPresent(block -> with.addAll(pairs(block)));
    List<Part> parts =
        Stream.of(after(pause), condition(pause.condition()), MapText.with(with))
            .flatMap(Optional::stream)
            .toList();
    pause
        .block()
        .ifPresentOrElse(
            block ->
                lines.body(
                    head + what, parts, "while", () -> steps(block.steps(), place + "/while/")),
            () -> lines.clause(head + what, parts));
  }

  private static List<String> pairs(Step.Block block) {
    List<String> pairs = new ArrayList<>();
    if (!block.undoOn().isEmpty()) {
      pairs.add("undo_on: [" + texts(block.undoOn()) + "]");
    }
    if (block.endsWait()) {
      pairs.add("ends_with_steps: true");
    }
    return pairs;
  }

  private static String texts(List<String> texts) {
    return texts.stream().map(TextLiterals::literal).collect(Collectors.joining(", "));
  }

  private static String field(Schema.Field field) {
    String type = TextLiterals.literal(SchemaText.type(field.type()));
    return PrintedNames.key(field.name() + (field.optional() ? "?" : ""))
        + ": "
        + field
            .fallback()
            .map(it -> "{ type: " + type + ", default: " + ExpressionPrinter.print(it) + " }")
            .orElse(type);
  }

  private void cases(Step.Switch choice, String place) {
    for (int i = 0; i < choice.cases().size(); i++) {
      Step.Case one = choice.cases().get(i);
      String below = place + "/cases/" + i;
      lines.printComment(below);
      String values =
          one.is().stream().map(ExpressionPrinter::print).collect(Collectors.joining(", "));
      lines.body("case " + values, () -> steps(one.steps(), body(below)));
    }
    if (!choice.otherwise().isEmpty()) {
      lines.printComment(place + "/else");
      String below = place + (workflow.isOrdered() ? "/else/" : "/else/tasks/");
      lines.body("else", () -> steps(choice.otherwise(), below));
    }
  }

  private static Part undo(Step.Undo undo) {
    StringBuilder text = new StringBuilder("task ").append(PrintedNames.id(undo.id())).append(": ");
    text.append(PrintedNames.qualified(undo.type()));
    MapText.entries(undo.params()).ifPresent(p -> text.append(' ').append(p.inline()));
    MapText.with(undo.options()).ifPresent(p -> text.append(' ').append(p.inline()));
    return new Part("undo { " + text + " }", "undo {", List.of(text.toString()), "}");
  }

  private static Optional<Part> after(Step step) {
    return step.after().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Part.of(
                step.after().stream()
                    .map(PrintedNames::id)
                    .collect(Collectors.joining(", ", "after ", ""))));
  }

  private static Optional<Part> condition(Optional<Expr> condition) {
    return condition.map(c -> Part.of("if " + ExpressionPrinter.print(c)));
  }

  private static List<String> optional(Step step) {
    return step.optional() ? List.of(Options.OPTIONAL + ": true") : List.of();
  }

  /** Prints the optional parts of a step before its body. */
  private static String tail(Step step, List<String> with) {
    List<String> options = Stream.concat(with.stream(), optional(step).stream()).toList();
    return after(step).map(p -> " " + p.inline()).orElse("")
        + condition(step.condition()).map(p -> " " + p.inline()).orElse("")
        + MapText.with(options).map(p -> " " + p.inline()).orElse("");
  }
}
