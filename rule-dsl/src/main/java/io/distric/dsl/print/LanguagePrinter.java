package io.distric.dsl.print;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints a model in the rule language, in the layout of the formatter. Reading the text returns an
 * equal model, and printing that model returns the same text. Declarations keep their order in the
 * source.
 */
public final class LanguagePrinter {

  private final LanguageLines lines;

  private LanguagePrinter(boolean keepsSource) {
    this.lines = new LanguageLines(keepsSource);
  }

  /** Prints a model as a file in the rule language. */
  public static String print(Model model) {
    return print(model, true);
  }

  /**
   * Prints a model as a file in the rule language.
   *
   * @param keepsSource whether clauses with comments in them are printed as their author wrote
   *     them; otherwise these comments are moved before the clause
   */
  public static String print(Model model, boolean keepsSource) {
    LanguagePrinter printer = new LanguagePrinter(keepsSource);
    printer.model(model);
    return printer.lines.text();
  }

  /**
   * Formats a file in the rule language. A line that would have more than 100 columns keeps the
   * line breaks of its author, and a line with {@code ??} keeps its parentheses.
   *
   * @param source the text from which the model was read
   * @param reader returns the model of a text, or nothing if the text has errors
   */
  public static String format(
      Model model, String source, Function<String, Optional<Model>> reader) {
    String printed = print(model);
    // A line can be mistaken for a similar one, whose parentheses have another meaning.
    return Stream.of(AuthorLayout.restoreParentheses(printed, source), printed)
        .map(text -> AuthorLayout.restoreBreaks(text, source))
        .filter(text -> text.equals(printed) || reader.apply(text).equals(Optional.of(model)))
        .findFirst()
        .orElse(printed);
  }

  private void model(Model model) {
    header(model.header());
    boolean first = lines.text().isEmpty();
    boolean isSeparated = true;
    for (Piece declared : pieces(model)) {
      // No empty lines between constants and lists. All other declarations are separated.
      if (!first && (isSeparated || !declared.isCompact())) {
        lines.blank();
      }
      declared.print().run();
      first = false;
      isSeparated = !declared.isCompact();
    }
    List<String> end = model.header().comments().before("end");
    if (!end.isEmpty()) {
      if (!first) {
        lines.blank();
      }
      lines.comment(end);
    }
  }

  private void header(Header header) {
    boolean hasHeader = header.name().isPresent() || header.version().isPresent();
    lines.comments(header.comments());
    lines.printComment("package").printComment("version");
    if (hasHeader) {
      lines.line(
          "package"
              + header.name().map(n -> " " + PrintedNames.qualified(n)).orElse("")
              + header.version().map(v -> " version " + v).orElse(""));
    }
  }

  private List<Piece> pieces(Model model) {
    List<Piece> all = new ArrayList<>();
    for (Declared declared : model.declarations()) {
      all.add(
          switch (declared) {
            case Declared.Entry(var kind, var entry) ->
                entry(model.header(), kind.keyword(), kind.section() + "/", entry);
            case Declared.Item it -> new Piece(it.span(), false, () -> item(it.item()));
          });
    }
    all.sort(
        Comparator.comparingInt((Piece d) -> d.span().line())
            .thenComparingInt(d -> d.span().column()));
    return all;
  }

  private void item(Commented<?> item) {
    lines.comments(item.comments());
    lines.printComment("");
    switch (item) {
      case Schema schema -> schema(schema);
      case Table table -> table(table);
      case Macro macro -> macro(macro);
      case Configured configured -> ConfiguredPrinter.print(configured, lines);
      case Decision decision -> DecisionPrinter.print(decision, lines);
      case TrainedModel model -> TrainedModelPrinter.print(model, lines);
      case Rule rule -> RuleText.print(rule, lines);
      case Chain chain -> ChainText.chain(chain, lines);
      case Workflow workflow -> new WorkflowText(lines, workflow).print();
      case Schedule schedule -> ChainText.schedule(schedule, lines);
      case Test test -> TestText.print(test, lines);
    }
  }

  private Piece entry(Header header, String word, String section, Expr.Entry entry) {
    List<String> comment = header.comments().before(section + entry.key());
    String written = lines.written(header.comments(), section + entry.key());
    Runnable print =
        () -> {
          if (written.isEmpty()) {
            lines.comment(comment);
            String value = ExpressionPrinter.print(entry.value());
            lines.line("%s %s = %s".formatted(word, PrintedNames.id(entry.key()), value));
          } else {
            lines.printWritten(written);
          }
        };
    return new Piece(entry.value().span(), comment.isEmpty(), print);
  }

  private void schema(Schema schema) {
    String match = schema.match().map(m -> " match " + ExpressionPrinter.print(m)).orElse("");
    String key = schema.key().map(k -> " key " + ExpressionPrinter.path(k)).orElse("");
    String subject = schema.subject().map(s -> " subject " + ExpressionPrinter.path(s)).orElse("");
    lines.body(
        (schema.isMessage() ? "message " : "schema ")
            + PrintedNames.id(schema.name())
            + match
            + key
            + subject,
        () -> SchemaText.fields(schema.fields(), "fields/", lines));
  }

  private void table(Table table) {
    String head =
        "table "
            + PrintedNames.id(table.name())
            + table.from().map(f -> " from " + TextLiterals.literal(f)).orElse("")
            + " key "
            + table.keys().stream().map(PrintedNames::id).collect(Collectors.joining(", "))
            + table.by().written().map(" by "::concat).orElse("")
            + (table.live() ? " live" : "");
    if (!table.columns().isEmpty()) {
      lines.line(head + " {");
      table.columns().forEach(column -> lines.line("  " + ColumnText.declaration(column)));
      head = "}";
    }
    if (table.live() || (table.rows().isEmpty() && table.from().isPresent())) {
      lines.line(head);
      return;
    }
    lines.line(head + " rows [");
    table.rows().forEach(row -> lines.line("  " + ExpressionPrinter.print(row) + ","));
    lines.line("]");
  }

  private void macro(Macro macro) {
    String parameters =
        macro.parameters().isEmpty()
            ? ""
            : macro.parameters().stream()
                .map(PrintedNames::id)
                .collect(Collectors.joining(", ", "(", ")"));
    String body = ExpressionPrinter.print(macro.body());
    lines.line("macro " + PrintedNames.id(macro.name()) + parameters + " = " + body);
  }

  /**
   * A declaration.
   *
   * @param isCompact whether no empty line is needed before it
   */
  private record Piece(Span span, boolean isCompact, Runnable print) {}
}
