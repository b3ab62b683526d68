package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.assist.Shape.Field;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The shapes of the values that steps take and give. */
record StepValues(Declarations declarations) {

  private static final Shape STATUS =
      Shape.ofTexts(List.of("pending", "running", "completed", "failed", "cancelled", "skipped"));

  /** The value under the id of a step. */
  Shape of(StepOutline step) {
    return Shape.of(() -> fields(step));
  }

  private List<Field> fields(StepOutline step) {
    List<Field> fields = new ArrayList<>();
    fields.add(new Field("result", result(step), "The result of the step."));
    fields.add(new Field("status", STATUS, "The status of the step."));
    Shape error = error(step.all().filter(it -> !it.isUndo()).toList());
    fields.add(new Field("error", error, "The error of the step, if it has failed.").ranked(1));
    if (!step.signals().isEmpty()) {
      fields.add(new Field("signal", Shape.ofTexts(step.signals()), "The name of the signal."));
      fields.add(new Field("sender", "The client that sent the signal."));
    } else if (step.is("task")) {
      fields.add(
          new Field(
                  "effect_stands", "Whether its effect is certain or possible, and was not undone.")
              .ranked(2));
    } else if (step.is("repeat")) {
      fields.add(new Field("round", "The number of the round."));
      step.inner()
          .filter(it -> it.is("carry"))
          .forEach(it -> fields.add(new Field(it.name(), "A value that the loop carries.")));
    }
    return fields;
  }

  Shape result(StepOutline step) {
    return switch (step.kind()) {
      case "task" -> taskResult(step);
      case "wait" -> payload(step.option(OptionWord.PAYLOAD.word()).braces());
      case "workflow" ->
          step.isDetached() ? Shape.UNKNOWN : declarations.workflow(step.target()).output();
      case "foreach" -> innerResults(step).as(Shape.Form.LIST);
      case "repeat" -> innerResults(step);
      default -> Shape.UNKNOWN;
    };
  }

  private Shape innerResults(StepOutline loop) {
    return Shape.of(
        () ->
            loop.inner()
                .flatMap(StepOutline::all)
                .filter(it -> !it.isUndo())
                .map(it -> new Field(it.name(), result(it), "The result of this step."))
                .toList());
  }

  private Shape taskResult(StepOutline task) {
    if (task.target().equals("core.echo")) {
      return Shape.ofEntries(task.head().braces());
    }
    return Shape.of(
        () ->
            declarations.workspace().task(task.target()).stream()
                .flatMap(it -> it.results().stream())
                .map(it -> new Field(it.name(), resultField(task, it.name()), it.content()))
                .toList());
  }

  private Shape resultField(StepOutline task, String name) {
    return switch (task.target() + " " + name) {
      case TaskDescriptions.DECISION_EVALUATE + " value" ->
          declarations.fields(
              Symbol.Kind.DECISION, task.head().braces().value("decision").keyword());
      case TaskDescriptions.WORKERS_LIST + " workers" ->
          Shape.ofNames(List.of("name", "labels")).as(Shape.Form.LIST);
      case TaskDescriptions.WORKERS_LIST + " absent" ->
          Shape.ofNames(List.of("name", "labels", "lost_at")).as(Shape.Form.LIST);
      default -> Shape.UNKNOWN;
    };
  }

  private static Shape payload(Phrase map) {
    return Shape.of(
        () ->
            map.entries().entrySet().stream()
                .map(it -> declared(it.getKey().replaceFirst("\\?$", ""), it.getValue().at(0)))
                .toList());
  }

  private static Field declared(String name, Term type) {
    return new Field(name, ofType(type), type.isText() ? type.name() : "", "", 0);
  }

  /** The type of a payload's field is a text in the notation of schemas, or a map with one key. */
  private static Shape ofType(Term type) {
    if (type.isText()) {
      Symbol schema = new Document("schema s { f: " + type.name() + " }").symbols().getFirst();
      return Shape.of(schema).field("f");
    }
    Term value = type.inner().at(2);
    return switch (type.inner().keyword()) {
      case "fields" -> payload(value.inner());
      case "list", "map" -> ofType(value).as(Shape.Form.LIST);
      case "type" -> ofType(value);
      default -> Shape.UNKNOWN;
    };
  }

  /** The error with which one of these steps fails. */
  static Shape error(List<StepOutline> steps) {
    List<String> codes = new ArrayList<>();
    steps.stream()
        .filter(it -> it.is("fail") || it.is("escalate"))
        .forEach(it -> codes.addAll(it.head().texts()));
    TaskError.codes().forEach(code -> codes.add(TaskError.general(code)));
    List<Field> fields = new ArrayList<>();
    fields.add(new Field("code", Shape.ofTexts(codes), "The error code."));
    fields.add(new Field("message", "The description of the error."));
    if (steps.stream().anyMatch(StepValues::isHttp)) {
      fields.add(new Field("status", "The HTTP status, if the server has answered."));
      fields.add(new Field("body", "The body of the response."));
    }
    return Shape.of(() -> fields);
  }

  private static boolean isHttp(StepOutline step) {
    return step.is("task")
        && TaskDescriptions.of(step.target()).flatMap(it -> it.parameter("url")).isPresent();
  }

  /** The parameters of a task type, the required ones first. */
  Shape parameters(String type) {
    return Shape.of(
        () ->
            declarations.workspace().task(type).stream()
                .flatMap(it -> it.parameters().stream())
                .map(it -> parameter(type, it))
                .toList());
  }

  private Field parameter(String type, TaskDescription.Parameter described) {
    Stream<Symbol.Kind> named =
        Stream.of(Symbol.Kind.TABLE, Symbol.Kind.DECISION)
            .filter(it -> it.word().equals(described.name()) && type.startsWith(it.word() + "."));
    List<String> names =
        named
            .flatMap(kind -> declarations.workspace().declared(Set.of(kind)).stream())
            .filter(it -> it.symbol().kind() != Symbol.Kind.TABLE || declarations.isLive(it))
            .map(it -> it.symbol().name())
            .toList();
    return new Field(
        described.name(),
        Shape.ofTexts(names),
        described.fallback(),
        described.meaning(),
        described.isRequired() ? 0 : 1);
  }
}
