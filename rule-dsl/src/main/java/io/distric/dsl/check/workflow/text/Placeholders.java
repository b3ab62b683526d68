package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.text.TextPart;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds placeholders in URLs and SQL statements that get no value. */
record Placeholders(ItemDiagnostics diagnostics) {

  /** Unlike a key, a URL can mean $filter or posts{id}. */
  private static final Pattern IN_URL =
      Pattern.compile(
          "(?:\\{\\{ ?|(?<=/)\\{|[{$](?=input\\.|message\\.))([A-Za-z_][\\w.]{0,99})(?: ?}}?)?");

  /** A text or name in quotes, a comment, the JSON operator, or a placeholder. */
  private static final Pattern IN_SQL =
      Pattern.compile("(?s)'[^']*+'?|\"[^\"]*+\"?|`[^`]*+`?|--[^\\n]*+|/\\*.*?(?:\\*/|$)|\\?\\??");

  /** Escapes, dollar quotes and numbered placeholders, which depend on the database. */
  private static final Pattern DIALECT = Pattern.compile("\\\\|\\$\\w*+\\$|\\?\\d");

  void checkUrl(TextPart url) {
    for (TextPart part : url.leaves().toList()) {
      if (part instanceof TextPart.Written(var expr, var text)) {
        Matcher found = IN_URL.matcher(text);
        if (found.find()) {
          diagnostics.doubt(
              DiagnosticCode.UNFILLED_PLACEHOLDER,
              expr.span(),
              found.group() + " is plain text in this URL",
              "write ${%s}".formatted(found.group(1)));
        }
      }
    }
  }

  /** Checks the entries {@code sql} and {@code values}, if both are written out. */
  void checkSql(List<Expr.Entry> statement) {
    int values =
        switch (TaskConnection.find(statement, "values").orElse(null)) {
          case null -> 0;
          case Expr.ListOf(var items, _) -> items.size();
          case Expr.Literal(Value.Items(var items), _) -> items.size();
          default -> -1;
        };
    if (values >= 0
        && TaskConnection.find(statement, "sql").orElse(null)
            instanceof Expr.Literal(Value.Text(var sql), var span)
        && !DIALECT.matcher(sql).find()) {
      long marks = IN_SQL.matcher(sql).results().filter(it -> it.group().equals("?")).count();
      if (marks != values) {
        diagnostics.doubt(
            DiagnosticCode.UNFILLED_PLACEHOLDER,
            span,
            "the statement has %d ? outside quotes, but the number of values is %d"
                .formatted(marks, values),
            "write one ? for each value, without quotes around it");
      }
    }
  }
}
