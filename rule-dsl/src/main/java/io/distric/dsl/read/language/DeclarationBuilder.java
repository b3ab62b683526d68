package io.distric.dsl.read.language;

import io.distric.dsl.ast.CommentPlaces;
import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.read.expression.Literals;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts the syntax tree of one declaration to the model. */
record DeclarationBuilder(ClauseParts parts, ClauseComments comments) {

  Header header(DistricParser.PackageHeaderContext tree) {
    Optional<Integer> version =
        Optional.ofNullable(tree.NUMBER())
            .flatMap(n -> Literals.number(n.getText()))
            .map(v -> version(v, tree));
    return new Header(Optional.ofNullable(tree.plainName()).map(parts::name), version);
  }

  private int version(Value value, DistricParser.PackageHeaderContext tree) {
    if (value instanceof Value.Num(BigDecimal number)
        && number.stripTrailingZeros().scale() <= 0
        && number.compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) <= 0) {
      return number.intValueExact();
    }
    parts.report(
        DiagnosticCode.BAD_VALUE,
        tree.NUMBER().getSymbol(),
        "a version is a whole number",
        "write it as in package payments.fraud version 3");
    return 0;
  }

  Expr.Entry entry(DistricParser.IdContext id, DistricParser.ExprContext value) {
    return new Expr.Entry(parts.name(id), parts.expr(value));
  }

  /** Converts a declaration that is not a header, a constant or a list. */
  Commented<?> declaration(DistricParser.DeclarationContext tree) {
    return switch (tree) {
      case DistricParser.SchemaContext it -> schema(it);
      case DistricParser.TableContext it -> table(it);
      case DistricParser.MacroContext it -> macro(it);
      case DistricParser.Rule_Context it -> placed(new RuleBuilder(parts, comments).rule(it));
      case DistricParser.ChainContext it -> placed(new ChainBuilder(parts, comments).chain(it));
      case DistricParser.WorkflowContext it ->
          placed(parts.context().limited(new WorkflowBuilder(parts, comments).workflow(it)));
      case DistricParser.ScheduleContext it -> new ChainBuilder(parts, comments).schedule(it);
      case DistricParser.Test_Context it -> new TestBuilder(parts, comments).test(it);
      case DistricParser.DecisionTableContext it ->
          placed(new DecisionBuilder(parts, comments).decision(it));
      case DistricParser.TrainedModelContext it ->
          placed(new TrainedModelBuilder(parts, comments).model(it));
      case DistricParser.ConfiguredContext it ->
          placed(new ConfiguredBuilder(parts, comments).configured(it));
      default -> throw ExpressionBuilder.unknown("declaration", tree);
    };
  }

  private Schema schema(DistricParser.SchemaContext tree) {
    tree.fieldDeclaration().forEach(f -> comments.clause("fields/" + parts.fieldKey(f), f));
    return new Schema(
        parts.name(tree.id()),
        tree.MESSAGE() != null,
        parts.expressions().fields(tree.fieldDeclaration()),
        Optional.ofNullable(tree.expr()).map(parts::expr),
        Optional.ofNullable(tree.path()).map(parts.expressions()::path),
        Optional.ofNullable(tree.schemaSubject()).map(this::subject),
        comments.byClause(),
        parts.span(tree));
  }

  private Expr.Path subject(DistricParser.SchemaSubjectContext tree) {
    String word = tree.NAME().getText();
    if (!word.equals(Schema.SUBJECT)) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.NAME().getSymbol(),
          "'%s' cannot come before the fields of a schema".formatted(word),
          "write 'subject' and a field, as in: schema payment subject customer { … }");
    }
    return parts.expressions().path(tree.path());
  }

  private Table table(DistricParser.TableContext tree) {
    if (tree.FROM() != null && tree.LIVE() != null) {
      parts.report(
          DiagnosticCode.CONFLICTING_KEYS,
          tree.LIVE().getSymbol(),
          "a live table has no file",
          "remove 'from', and send the rows with: distric table load");
    }
    if (tree.FROM() == null && tree.ROWS() == null && tree.LIVE() == null) {
      parts.report(
          DiagnosticCode.MISSING_KEY,
          tree.getStart(),
          "the table has neither a file nor rows",
          "write from \"NAME.csv\" before key, or rows [{…}] after it");
    }
    comments.clause(Comments.SELF, tree);
    return new Table(
        parts.name(tree.id(0)),
        Optional.ofNullable(tree.plainText()).map(parts::text),
        parts.names(tree.id().subList(1, tree.id().size())),
        tree.keyMatch() == null ? KeyMatch.EXACT : keyMatch(tree.keyMatch()),
        tree.LIVE() != null,
        parts
            .expressions()
            .columns(tree.getRuleContexts(DistricParser.FieldDeclarationContext.class)),
        tree.expr() == null ? List.of() : rows(tree),
        comments.byClause(),
        parts.span(tree));
  }

  private KeyMatch keyMatch(DistricParser.KeyMatchContext tree) {
    boolean hasBy = tree.NAME(0).getText().equals("by");
    Optional<KeyMatch> match = KeyMatch.find(tree.NAME(1).getText()).filter(_ -> hasBy);
    if (match.isEmpty()) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.NAME(hasBy ? 1 : 0).getSymbol(),
          "'%s %s' cannot follow the key of a table"
              .formatted(tree.NAME(0).getText(), tree.NAME(1).getText()),
          "write by prefix, by network or by range; commas separate the columns of a key");
    }
    return match.orElse(KeyMatch.EXACT);
  }

  private List<Expr.MapOf> rows(DistricParser.TableContext tree) {
    List<Expr.MapOf> rows = new ArrayList<>();
    // This also fills the list of rows.
    boolean maps =
        parts.expr(tree.expr()) instanceof Expr.ListOf list
            && list.elements().stream().allMatch(e -> e instanceof Expr.MapOf m && rows.add(m));
    if (!maps) {
      parts.report(
          DiagnosticCode.WRONG_SHAPE,
          tree.expr().getStart(),
          "rows must be a list of maps",
          "write rows [{currency: \"USD\", rate: 0.92}]");
    }
    return rows;
  }

  private Macro macro(DistricParser.MacroContext tree) {
    comments.clause(Comments.SELF, tree);
    List<DistricParser.IdContext> ids = tree.id();
    return new Macro(
        parts.name(ids.getFirst()),
        ids.subList(1, ids.size()).stream().map(parts::name).toList(),
        parts.expr(tree.expr()),
        comments.byClause(),
        parts.span(tree));
  }

  /** Moves each comment to a place that {@link CommentPlaces} allows in the declaration. */
  private static <T extends Commented<T>> T placed(T declared) {
    Comments found = declared.comments();
    if (found.isEmpty()) {
      return declared;
    }
    return declared.withComments(
        CommentPlaces.place(found.at(), CommentPlaces.of(declared)).withWritten(found.written()));
  }
}
