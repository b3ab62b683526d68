package io.distric.dsl.read.language;

import io.distric.dsl.read.expression.PathBuilder;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.grammar.DistricParser;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;

/**
 * The two parts of {@code order.shipped}. The name of the signal is the part after the last dot.
 */
record SignalName(String workflow, String name) {

  /**
   * Reads the name in a clause.
   *
   * @param first the names that the parser has taken for the workflow
   * @param more those of them that follow a dot
   */
  static SignalName of(
      ClauseParts parts,
      ParserRuleContext clause,
      String first,
      List<DistricParser.NameContext> more) {
    DistricParser.PlainTextContext text =
        clause.getRuleContext(DistricParser.PlainTextContext.class, 0);
    DistricParser.NameContext name = clause.getRuleContext(DistricParser.NameContext.class, 0);
    if (text != null || name != null) {
      return new SignalName(first, text != null ? parts.name(text) : PathBuilder.name(name));
    }
    if (more.isEmpty()) {
      parts.report(
          DiagnosticCode.CLAUSE_SYNTAX,
          clause.getStart(),
          "'signal' needs a workflow and a name",
          "write signal order.shipped with { key: order_id }");
      return new SignalName(first, "");
    }
    String last = PathBuilder.name(more.getLast());
    return new SignalName(first.substring(0, first.length() - last.length() - 1), last);
  }
}
