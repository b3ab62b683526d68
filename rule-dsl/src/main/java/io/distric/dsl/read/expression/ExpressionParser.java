package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.read.yaml.TextPosition;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/**
 * Parses expressions of the rule language, also those inside YAML and JSON. Reports only the first
 * error of each expression, because later ones are often caused by it. Confined to one thread.
 */
public final class ExpressionParser {

  private static final Pattern DOTTED_INDEX =
      Pattern.compile("[A-Za-z_][\\w.]*\\.[0-9]+(\\.\\w+)*");

  private static final Pattern SPACED_NAME = Pattern.compile("[^`\"'.\\[\\]]*\\s[^`\"'.\\[\\]]*");

  private final ParserLimits limits;
  private final DistricLexer lexer = new DistricLexer(CharStreams.fromString(""));
  private final TreeParser parser = new TreeParser();

  /**
   * Creates a parser.
   *
   * @param limits limits for each expression
   */
  public ExpressionParser(ParserLimits limits) {
    this.limits = limits;
    lexer.removeErrorListeners();
  }

  /** Parses a text that is a single expression. Returns empty after an error. */
  public Optional<Expr> read(String text, Diagnostics diagnostics) {
    return read(new Embedded(text, TextPosition.START, JsonPointer.ROOT), diagnostics);
  }

  private Optional<Expr> read(Embedded text, Diagnostics diagnostics) {
    return read(
        text,
        diagnostics,
        DistricLexer.DEFAULT_MODE,
        DistricParser::expression,
        (builder, tree) -> builder.expr(tree.expr()));
  }

  public Expr expression(Embedded text, Diagnostics diagnostics) {
    return read(text, diagnostics).orElseGet(() -> invalid(text));
  }

  /** Parses a text in YAML or JSON that can contain expressions, such as <code>"a/${b}"</code>. */
  public Expr template(Embedded text, Diagnostics diagnostics) {
    return read(
            text,
            diagnostics,
            DistricLexer.PLAIN,
            DistricParser::template,
            (builder, tree) -> builder.template(tree.textPart(), tree))
        .orElseGet(() -> invalid(text));
  }

  public Expr.Path path(Embedded text, Diagnostics diagnostics) {
    Span span = text.placement().whole();
    return PlainPath.of(text.text(), span)
        .or(
            () ->
                reportIfMistaken(text, diagnostics)
                    ? Optional.empty()
                    : parsedPath(text, diagnostics))
        .orElseGet(() -> new Expr.Path(List.of(new Expr.Segment.Name(text.text())), span));
  }

  private Optional<Expr.Path> parsedPath(Embedded text, Diagnostics diagnostics) {
    return read(
        text,
        diagnostics,
        DistricLexer.DEFAULT_MODE,
        DistricParser::fieldPath,
        ExpressionBuilder::path);
  }

  /** Reports frequent mistakes in paths. The messages of the parser only fit expressions. */
  private static boolean reportIfMistaken(Embedded text, Diagnostics diagnostics) {
    String path = text.text();
    String hint;
    if (path.isBlank()) {
      hint = "write a path such as user.country";
    } else if (DOTTED_INDEX.matcher(path).matches()) {
      hint =
          "to read an element of a list, write " + path.replaceAll("\\.([0-9]+)(?=\\.|$)", "[$1]");
    } else if (SPACED_NAME.matcher(path).matches()) {
      hint = "put a name with special characters in backticks: `" + path.strip() + "`";
    } else {
      return false;
    }
    diagnostics.error(
        DiagnosticCode.EXPRESSION_SYNTAX,
        text.placement().whole(),
        text.pointer().toString(),
        "'" + path + "' is not the path of a field",
        hint);
    return true;
  }

  public Schema.Type type(Embedded text, Diagnostics diagnostics) {
    return read(
            text,
            diagnostics,
            DistricLexer.DEFAULT_MODE,
            DistricParser::fieldType,
            (builder, tree) -> builder.type(tree.type()))
        .orElse(Schema.Type.Scalar.ANY);
  }

  /** Reads the type of a column, and returns a column without a name. */
  public Optional<Decision.Column> column(Embedded text, Diagnostics diagnostics) {
    return read(
        text,
        diagnostics,
        DistricLexer.DEFAULT_MODE,
        DistricParser::fieldType,
        (builder, tree) -> builder.column(tree.type()));
  }

  private <T extends ParserRuleContext, R> Optional<R> read(
      Embedded text,
      Diagnostics diagnostics,
      int mode,
      Function<DistricParser, T> entry,
      BiFunction<ExpressionBuilder, T, R> build) {
    SyntaxErrors errors = new SyntaxErrors(text, diagnostics);
    CommonTokenStream tokens = tokens(text, mode);
    if (!withinLimits(tokens, errors)) {
      return Optional.empty();
    }
    // Some valid expressions need the slower mode, which also reports the errors of the others.
    T tree =
        parser
            .parseFast(tokens, entry)
            .orElseGet(() -> parser.parseWithErrors(tokens, entry, errors));
    if (errors.found()) {
      return Optional.empty();
    }
    R result = build.apply(new ExpressionBuilder(errors, limits), tree);
    return errors.found() ? Optional.empty() : Optional.of(result);
  }

  private CommonTokenStream tokens(Embedded text, int mode) {
    lexer.setInputStream(CharStreams.fromString(text.text()));
    lexer.mode(mode);
    CommonTokenStream tokens = new CommonTokenStream(lexer);
    tokens.fill();
    return tokens;
  }

  private boolean withinLimits(CommonTokenStream tokens, SyntaxErrors errors) {
    int depth = 0;
    int operators = 0;
    for (Token token : tokens.getTokens()) {
      depth += TokenTypes.nesting(token.getType());
      operators += TokenTypes.isOperator(token.getType()) ? 1 : 0;
      if (depth > limits.depthMax()) {
        errors.report(
            DiagnosticCode.TOO_DEEP,
            token,
            "brackets are nested deeper than " + limits.depthMax(),
            "move parts of the expression to a let");
        return false;
      }
    }
    if (operators > limits.operatorsMax()) {
      errors.report(
          DiagnosticCode.EXPRESSION_TOO_LARGE,
          tokens.get(0),
          "the expression has " + operators + " operators, more than " + limits.operatorsMax(),
          "move parts of it to a let, or compare with a list: field in [...]");
      return false;
    }
    Optional<TreeDepth.Excess> excess = TreeDepth.excess(tokens.getTokens(), limits);
    excess.ifPresent(found -> found.report(errors));
    return excess.isEmpty();
  }

  /** Replaces an invalid expression, so that the rest of the source can be read. */
  private static Expr invalid(Embedded text) {
    return new Expr.Literal(Value.Null.NULL, text.placement().whole());
  }

  /** An expression in a YAML or JSON file. */
  public record Embedded(String text, TextPosition placement, JsonPointer pointer) {}
}
