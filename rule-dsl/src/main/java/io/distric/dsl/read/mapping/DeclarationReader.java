package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Converts YAML or JSON nodes to schemas, tables, macros, chains and schedules. */
record DeclarationReader(
    ReadContext context,
    ParameterReader parameters,
    ConditionReader conditions,
    FieldReader fields,
    OptionsReader options) {

  static final Set<String> SCHEMA =
      Keys.of("name", "fields", "match", "key", Schema.SUBJECT, Schema.MESSAGE);
  static final Set<String> TABLE = Keys.of("name", "from", "key", "by", "columns", "rows", "live");
  static final Set<String> MACRO = Keys.of("name", "parameters", "expr");
  static final Set<String> CHAIN = Keys.of("id", "title", "mode", "edges");
  static final Set<String> SCHEDULE =
      Keys.joined(
          Keys.of("id", "title", "cron", "zone", "workflow", "params"), Keys.SCHEDULE_OPTIONS);
  private static final Set<String> EDGE = Keys.of("from", "to", "if");
  private static final List<String> MODES = List.of("first", "all");
  private static final List<String> WHEN = List.of("matched", "unmatched");

  Schema schema(CheckedMap section) {
    return new Schema(
        section.requiredName("name", "the schema"),
        section.isTrue(Schema.MESSAGE),
        section.get("fields").map(n -> fields.fields(n, "fields")).orElse(List.of()),
        section.get("match").map(conditions::condition),
        section.get("key").map(n -> context.path(n, "key")),
        section.get(Schema.SUBJECT).map(n -> context.path(n, Schema.SUBJECT)),
        Comments.NONE,
        section.node().span());
  }

  Table table(CheckedMap section) {
    boolean live = section.isTrue("live");
    boolean hasRows = section.has("from") || section.has("rows");
    if (live && hasRows) {
      context.error(
          DiagnosticCode.CONFLICTING_KEYS,
          section.node(),
          "a live table has neither a file nor rows",
          "remove them, and send the rows with: distric table load");
    }
    if (!live && !hasRows) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          section.node(),
          "the table has neither a file nor rows",
          "add from: with the name of a CSV file, or rows:");
    }
    return new Table(
        section.requiredName("name", "the table"),
        section.get("from").map(n -> context.text(n, "from")),
        keys(section),
        section
            .get("by")
            .flatMap(n -> context.word(n, "by", KeyMatch.WORDS))
            .flatMap(KeyMatch::find)
            .orElse(KeyMatch.EXACT),
        live,
        section
            .get("columns")
            .map(n -> new DecisionReader(context, parameters).columns(n, "columns"))
            .orElse(List.of()),
        section.get("rows").map(this::rows).orElse(List.of()),
        Comments.NONE,
        section.node().span());
  }

  private static List<String> keys(CheckedMap section) {
    boolean several =
        section.get("key").orElse(null) instanceof Node.Items items && !items.elements().isEmpty();
    List<String> keys = several ? section.names("key") : List.of();
    return keys.isEmpty() ? List.of(section.requiredName("key", "the table")) : keys;
  }

  private List<Expr.MapOf> rows(Node node) {
    return context.list(node, "rows", "a list of maps", row -> parameters.map(row, "a row"));
  }

  Macro macro(CheckedMap section) {
    return new Macro(
        section.requiredName("name", "the macro"),
        section.names("parameters"),
        section
            .require("expr", "the macro")
            .map(parameters::expression)
            .orElse(new Expr.Literal(Value.Null.NULL, section.node().span())),
        section.node().span());
  }

  Chain chain(CheckedMap section) {
    return new Chain(
        Ids.id(section, "the chain", context),
        section.text("title"),
        section
            .get("mode")
            .flatMap(n -> context.word(n, "mode", MODES))
            .map(w -> Chain.Mode.valueOf(w.toUpperCase(Locale.ROOT)))
            .orElse(Chain.Mode.ALL),
        section.require("edges", "the chain").map(this::edges).orElse(List.of()),
        section.node().span());
  }

  private List<Chain.Edge> edges(Node node) {
    return context.list(
        node,
        "edges",
        "a list of {from: RULE, to: RULE}",
        edge -> CheckedMap.of(edge, "an edge", EDGE, context).map(this::edge));
  }

  private Chain.Edge edge(CheckedMap section) {
    return new Chain.Edge(
        section.requiredName("from", "the edge"),
        section.requiredName("to", "the edge"),
        section
            .get("if")
            .flatMap(n -> context.word(n, "if", WHEN))
            .map(w -> Chain.On.valueOf(w.toUpperCase(Locale.ROOT)))
            .orElse(Chain.On.MATCHED),
        section.node().span());
  }

  Schedule schedule(CheckedMap section) {
    return new Schedule(
        Ids.id(section, "the schedule", context),
        section.text("title"),
        section.requiredName("cron", "the schedule"),
        section.get("zone").map(n -> context.text(n, "zone")).orElse(Schedule.UTC),
        section.requiredName("workflow", "the schedule"),
        parameters.entries(section, "params"),
        options.options(section),
        section.node().span());
  }
}
