package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.text.Place;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.text.TextPart;
import io.distric.dsl.text.TextPart.Mark;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.text.WrittenValues;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Confined to one thread. Finds the values that could change a text, and cannot be escaped. */
public final class TextChecker {

  private final Model model;
  private final DeclaredNames declared;
  private final BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics;
  private final TextOrigins origins;
  private final Set<List<?>> reported = new HashSet<>();

  /** Creates the check for a model without errors. */
  public TextChecker(
      Model model,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    this.model = model;
    this.declared = declared;
    this.diagnostics = diagnostics;
    this.origins = new TextOrigins(model);
  }

  /** Checks the built-in tasks, except those that workers have replaced by their own. */
  public void check(List<TaskDescription> ofWorkers) {
    EndpointSecrets.check(model, diagnostics);
    List<String> replaced = ofWorkers.stream().map(TaskDescription::type).toList();
    for (Workflow workflow : model.workflows()) {
      List<Step.Undo> calls =
          calls(workflow).stream()
              .filter(call -> hasTexts(call.type()) && !replaced.contains(call.type()))
              .toList();
      if (!calls.isEmpty()) {
        Workflow bound = workflow.withConstants(declared.constantsOf(workflow));
        calls.forEach(call -> checkTask(TextSite.of(bound, call.id()), call.type(), call.params()));
        ChosenServer.in(bound, origins).forEach(this::checkServer);
      }
    }
  }

  private void checkServer(ChosenServer server) {
    if (!server.secrets().isEmpty() && server.written().isEmpty()) {
      diagnostics
          .apply(DeclarationKind.WORKFLOW, server.workflow())
          .warning(
              DiagnosticCode.SECRET_TO_ANY_HOST,
              server.address().span(),
              "data chooses the server of task '%s', which fails unless secrets.hosts lists the secret '%s'"
                  .formatted(server.task(), server.secrets().getFirst()),
              "write the host, or list the allowed hosts in secrets.hosts");
    }
  }

  private static boolean hasTexts(String type) {
    return TaskDescriptions.of(type).isPresent()
        && !TaskDescriptions.runsOnCoordinators(type)
        && !type.startsWith("core.");
  }

  /** Returns the tasks and undos of a workflow, all in the form of an undo. */
  public static List<Step.Undo> calls(Workflow workflow) {
    return workflow.allSteps().stream()
        .flatMap(
            step ->
                step instanceof Step.Task task
                    ? Stream.concat(
                        Stream.of(
                            new Step.Undo(task.id(), task.type(), task.params(), task.options())),
                        task.undo().stream())
                    : Stream.empty())
        .toList();
  }

  private void checkTask(TextSite site, String type, List<Expr.Entry> params) {
    List<TaskText> escaped = TaskText.of(type, params);
    escaped.forEach(text -> checkEscaped(site, text));
    String contentType = BodySyntax.contentType(type, params, declared::connectionSettings);
    for (Expr.Entry param : params) {
      Expr value = param.value();
      if (escaped.stream().anyMatch(it -> it.name().equals(param.key()))) {
        continue;
      }
      switch ((TaskConnection.isSupportedBy(type) ? "http" : type) + " " + param.key()) {
        case "http body", "kafka.send value", "mqtt.send payload" ->
            checkBody(site, value, contentType);
        case "http multipart" -> checkParts(site, value);
        case "sql.query sql" -> checkStatement(site, value, params);
        case "sql.transaction statements" -> checkStatements(site, value);
        default -> {
          if (TaskText.isHttp(type)) {
            checkFields(site, value);
          }
        }
      }
    }
  }

  private void checkEscaped(TextSite site, TaskText text) {
    TextFormat format = text.format();
    TextPart whole = site.reader().text(text.expr());
    if (format == TextFormat.URL) {
      new Placeholders(diagnostics.apply(site.kind(), site.id())).checkUrl(whole);
    }
    for (PlacedValue placed : PlacedValue.in(whole, format)) {
      TextPart.Inserted value = placed.value();
      if (!site.isHarmless(value.meant())) {
        report(site, ValueFaults.inEscaped(value, placed.place(), format));
        if (format == TextFormat.HTML && value.mark() == Mark.NONE) {
          checkNotEscaped(site, value);
        }
      }
    }
    for (TextPart.Inserted value : whole.whole().filter(it -> it.mark() == Mark.NONE).toList()) {
      if (format == TextFormat.HTML && text.name().equals("html")) {
        report(site, ValueFaults.wholeHtml(value));
      } else {
        checkWhole(site, value, _ -> Optional.of(format));
      }
    }
  }

  private void checkNotEscaped(TextSite site, TextPart.Inserted value) {
    if (origins.of(site, value.meant()).stream()
        .flatMap(origin -> Calls.in(origin.expr()).stream())
        .anyMatch(call -> call.function().equals(TextReader.ESCAPE))) {
      report(
          site,
          ValueFaults.fault(
              DiagnosticCode.MIXED_TEXT,
              value,
              "is computed with escape_xml(), and would be escaped twice",
              "remove escape_xml() there, or write raw(…) here"));
    }
  }

  /** Checks where a value comes from that is a whole text, because nothing in it is escaped. */
  private void checkWhole(
      TextSite site, TextPart.Inserted value, Function<TextPart, Optional<TextFormat>> formats) {
    checkBuilt(site, new TextOrigins.Origin(site, value.meant()), value, formats);
    origins.of(site, value.meant()).forEach(origin -> checkBuilt(site, origin, value, formats));
  }

  private void checkBuilt(
      TextSite user,
      TextOrigins.Origin origin,
      TextPart.Inserted use,
      Function<TextPart, Optional<TextFormat>> formats) {
    TextSite site = origin.site();
    TextPart built = site.reader().text(origin.expr());
    if (built instanceof TextPart.Inserted(Expr.Call call, _, var mark) && mark == Mark.NONE) {
      // The function can change the text, or fill values into it.
      List<Expr> arguments = WrittenValues.sources(call);
      if (call.function().equals("replace")
          && site.reader().text(arguments.getLast()) instanceof TextPart.Inserted filled
          && filled.mark() == Mark.NONE
          && !site.isHarmless(filled.meant())
          && formats.apply(site.reader().text(arguments.getFirst())).isPresent()) {
        reportBuilt(user, site, use, arguments.getLast());
      } else if (!arguments.isEmpty()) {
        checkBuilt(user, new TextOrigins.Origin(site, arguments.getFirst()), use, formats);
      }
      return;
    }
    formats
        .apply(built)
        .flatMap(
            format ->
                PlacedValue.in(built, format).stream()
                    .filter(it -> canChange(site, it, format))
                    .findFirst())
        .ifPresent(placed -> reportBuilt(user, site, use, placed.value().meant()));
  }

  private static boolean canChange(TextSite site, PlacedValue placed, TextFormat format) {
    Expr value = placed.value().meant();
    boolean isText = placed.place() == Place.TEXT;
    return switch (format) {
      case JSON -> !site.isHarmless(value) && !(isText && site.isJson(value));
      case XML, HTML -> !site.isHarmless(value) && !(isText && placed.value().mark() != Mark.NONE);
      case HEADER -> !site.isHarmless(value) && !isText;
      case SQL -> !site.isHarmless(value) || !isText;
      case URL, FORM, GRAPHQL, MQTT_TOPIC, KAFKA_TOPIC, OTHER -> !site.isHarmless(value);
    };
  }

  /** Reports at the task, or else at the place that builds the text, if only that is checked. */
  private void reportBuilt(TextSite user, TextSite builder, TextPart.Inserted use, Expr value) {
    boolean atTask = diagnostics.apply(user.kind(), user.id()).showsWarnings();
    String message =
        "%s '%s' puts %s into a text without escaping it, and workflow '%s' sends this text as %s"
            .formatted(
                builder.kind() == DeclarationKind.RULE ? "rule" : "workflow",
                builder.id(),
                ExpressionPrinter.shown(value),
                user.id(),
                ExpressionPrinter.shown(use.expr()));
    String hint =
        "pass only the value, and write the text with ${…} in the task; if the value may change"
            + " the text, mark it with raw(…)";
    Expr at = atTask ? use.expr() : value;
    report(
        atTask ? user : builder,
        Optional.of(new Fault(DiagnosticCode.MIXED_TEXT, at.span(), message, hint)));
  }

  private void checkBody(TextSite site, Expr body, String contentType) {
    checkText(site, body, text -> BodySyntax.of(text, contentType));
    if (body instanceof Expr.MapOf || body instanceof Expr.ListOf) {
      checkFields(site, body);
    }
  }

  private void checkText(
      TextSite site, Expr expr, Function<TextPart, Optional<TextFormat>> formats) {
    for (TextPart text : site.reader().text(expr).choices()) {
      text.whole()
          .filter(it -> it.mark() == Mark.NONE)
          .forEach(it -> checkWhole(site, it, formats));
      formats.apply(text).ifPresent(format -> checkValues(site, text, format));
    }
  }

  private void checkValues(TextSite site, TextPart text, TextFormat format) {
    PlacedValue.in(text, format).stream()
        .filter(placed -> canChange(site, placed, format))
        .forEach(
            placed -> report(site, ValueFaults.inBody(placed.value(), placed.place(), format)));
  }

  /** Finds JSON and GraphQL text in the fields of a body, form or query. */
  private void checkFields(TextSite site, Expr value) {
    if (value instanceof Expr.MapOf || value instanceof Expr.ListOf) {
      WrittenValues.sources(value).forEach(field -> checkFields(site, field));
      return;
    }
    for (TextPart text : site.reader().text(value).choices()) {
      BodySyntax.ofField(text).ifPresent(format -> checkValues(site, text, format));
    }
  }

  private void checkParts(TextSite site, Expr parts) {
    if (parts instanceof Expr.MapOf(var entries, _)
        && TaskConnection.find(entries, "body").isPresent()) {
      String type = TaskConnection.find(entries, "content_type").map(TaskText::typeIn).orElse("");
      checkBody(site, TaskConnection.find(entries, "body").orElseThrow(), type);
    } else if (parts instanceof Expr.MapOf || parts instanceof Expr.ListOf) {
      WrittenValues.sources(parts).forEach(part -> checkParts(site, part));
    } else {
      checkFields(site, parts);
    }
  }

  private void checkStatement(TextSite site, Expr sql, List<Expr.Entry> statement) {
    new Placeholders(diagnostics.apply(site.kind(), site.id())).checkSql(statement);
    TextPart text = site.reader().text(sql);
    checkValues(site, text, TextFormat.SQL);
    text.whole()
        .filter(value -> value.mark() != Mark.RAW)
        .forEach(value -> report(site, ValueFaults.inBody(value, Place.TEXT, TextFormat.SQL)));
  }

  /** Checks an expression whose value is a statement, or a list of statements. */
  private void checkStatements(TextSite site, Expr expr) {
    if (expr instanceof Expr.MapOf map) {
      TaskConnection.find(map.entries(), "sql")
          .ifPresent(sql -> checkStatement(site, sql, map.entries()));
    } else if (expr instanceof Expr.Call(var function, var arguments, _)
        && function.equals("map")
        && arguments.getLast() instanceof Expr.Lambda each) {
      checkStatements(site.withElement(each.name(), arguments.getFirst()), each.body());
    } else if (!(expr instanceof Expr.Path || expr instanceof Expr.Element)) {
      WrittenValues.sources(expr).forEach(part -> checkStatements(site, part));
    } else if (!site.reader().isWritten(expr) && !site.isHarmless(site.reader().meant(expr))) {
      diagnostics
          .apply(site.kind(), site.id())
          .doubt(
              DiagnosticCode.VALUE_IN_SQL,
              expr.span(),
              ExpressionPrinter.shown(expr)
                  + " supplies SQL statements, so its sender can run any statement",
              "write each sql in the workflow, with ? for its values");
    }
  }

  private void report(TextSite site, Optional<Fault> found) {
    // All spans are equal, so only their texts tell two places apart.
    found
        .filter(it -> reported.add(List.of(site.kind(), site.id(), it.span() + it.message())))
        .ifPresent(
            fault ->
                diagnostics
                    .apply(site.kind(), site.id())
                    .warning(fault.code(), fault.span(), fault.message(), fault.hint()));
  }
}
