package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.Options;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.read.expression.ExpressionParser;
import io.distric.dsl.read.expression.JsonPointer;
import io.distric.dsl.read.expression.ParserLimits;
import io.distric.dsl.read.expression.PathBuilder;
import io.distric.dsl.read.expression.SyntaxErrors;
import io.distric.dsl.read.mapping.AllowReader;
import io.distric.dsl.read.mapping.CheckedMap;
import io.distric.dsl.read.mapping.Ids;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.read.mapping.Node;
import io.distric.dsl.read.mapping.OptionsReader;
import io.distric.dsl.read.mapping.ParameterReader;
import io.distric.dsl.read.mapping.ReadContext;
import io.distric.dsl.read.yaml.TextPosition;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Reads parts that occur in many clauses: names, texts and options. */
record ClauseParts(ExpressionBuilder expressions, SyntaxErrors errors, ReadContext context) {

  /** Options whose values are checked. The values of all others are stored as expressions. */
  private static final Set<String> KNOWN =
      Keys.joined(
          Stream.of(OptionWord.values())
              .filter(
                  it ->
                      it.form().isConstant()
                          && !it.places().stream().allMatch(OptionWord.Place::isNested))
              .map(OptionWord::word)
              .toList(),
          // The options in tests.
          Keys.of("ran", "not_run", "times", "error", "reason", "sender", "refused", "step"),
          Keys.of("together", "call", "effect", "lost", "effects", "id", "unused"));

  private static final Node.Fields NO_OPTIONS =
      new Node.Fields(List.of(), Span.NONE, JsonPointer.ROOT);

  static ClauseParts of(ParserLimits limits, Diagnostics diagnostics) {
    // The text is not parsed, but an empty one would be reported as an empty expression.
    ExpressionParser.Embedded source =
        new ExpressionParser.Embedded("a source", TextPosition.START, JsonPointer.ROOT);
    SyntaxErrors errors = new SyntaxErrors(source, diagnostics, new ClauseErrors());
    return new ClauseParts(
        new ExpressionBuilder(errors, limits), errors, new ReadContext(diagnostics, limits));
  }

  void report(DiagnosticCode code, Token at, String message, String hint) {
    errors.report(code, at, message, hint);
  }

  /** Reports a key or clause that may occur only once. */
  void reportTwice(ParserRuleContext again, String message) {
    report(DiagnosticCode.DUPLICATE_KEY, again.getStart(), message, "keep one of them");
  }

  /** Returns an id or another name, which can have several parts with dots between them. */
  String name(ParserRuleContext tree) {
    DistricParser.PlainTextContext quoted =
        tree.getRuleContext(DistricParser.PlainTextContext.class, 0);
    if (quoted != null) {
      return name(quoted);
    }
    String first = PathBuilder.name(tree);
    List<DistricParser.NameContext> more = tree.getRuleContexts(DistricParser.NameContext.class);
    return more.isEmpty()
        ? first
        : more.stream().map(PathBuilder::name).collect(Collectors.joining(".", first + ".", ""));
  }

  /** Returns a name in quotes. */
  String name(DistricParser.PlainTextContext tree) {
    String name = text(tree);
    if (!errors.found()) {
      context.warnIfEmpty(name, "this name", span(tree), JsonPointer.ROOT);
    }
    return name;
  }

  /** Returns the id of a declaration or step, and checks it. */
  String id(DistricParser.IdContext tree, String what) {
    String id = tree.plainText() == null ? PathBuilder.name(tree) : text(tree.plainText());
    if (!Ids.isId(id)) {
      errors.report(
          DiagnosticCode.BAD_ID,
          tree.getStart(),
          "this is not a valid id for " + what,
          "an id is a text of 1 to 128 characters on one line");
    }
    return id;
  }

  List<String> names(List<DistricParser.IdContext> trees) {
    return trees.stream().map(this::name).toList();
  }

  String text(DistricParser.PlainTextContext tree) {
    return expressions.constantText(tree.text(), tree.RAW_TEXT());
  }

  /** Returns an optional title; empty if it is missing. */
  String title(DistricParser.@Nullable PlainTextContext tree) {
    return tree == null ? "" : text(tree);
  }

  /** Returns the name of a field, with ? if it is optional. Comments are stored by this key. */
  String fieldKey(DistricParser.FieldDeclarationContext tree) {
    DistricParser.FieldNameContext field = tree.fieldName();
    String name = field.plainText() == null ? PathBuilder.name(field) : text(field.plainText());
    return name + (tree.QUESTION() == null ? "" : "?");
  }

  Expr expr(DistricParser.ExprContext tree) {
    return expressions.expr(tree);
  }

  Span span(ParserRuleContext tree) {
    return expressions.span(tree);
  }

  List<Expr.Entry> entries(DistricParser.@Nullable MapContext tree) {
    return tree == null ? List.of() : expressions.map(tree).entries();
  }

  /** Reads {@code with {…}} as a map, like the options in YAML. Without it, the map is empty. */
  CheckedMap with(DistricParser.@Nullable WithContext tree, String what, Set<String> keys) {
    Node.Fields map = tree == null ? NO_OPTIONS : fields(tree.map());
    return CheckedMap.check(map, "the 'with' of " + what, keys, context);
  }

  /** Like {@link #with}, for a map in which all values are constants. */
  CheckedMap constants(DistricParser.@Nullable WithContext tree, String what, Set<String> keys) {
    Node.Fields map = tree == null ? NO_OPTIONS : fields(tree.map(), _ -> true);
    return CheckedMap.check(map, "the 'with' of " + what, keys, context);
  }

  Options options(DistricParser.@Nullable WithContext tree, String what, Set<String> keys) {
    return tree == null ? Options.NONE : options(with(tree, what, keys));
  }

  Options defaults(DistricParser.MapContext tree) {
    return options(CheckedMap.check(fields(tree), "defaults", Keys.OPTIONS, context));
  }

  AllowReader.Allowed allow(DistricParser.MapContext tree) {
    return new AllowReader(context).allow(fields(tree));
  }

  private Options options(CheckedMap section) {
    return optionsReader().options(section);
  }

  OptionsReader optionsReader() {
    return new OptionsReader(context, new ParameterReader(context));
  }

  /** Converts a constant to a node, so that it is read in the same way as one in YAML. */
  Node constant(DistricParser.ExprContext tree) {
    return node(expr(tree));
  }

  private Node.Fields fields(DistricParser.MapContext tree) {
    return fields(tree, KNOWN::contains);
  }

  private Node.Fields fields(DistricParser.MapContext tree, Predicate<String> isConstant) {
    List<Node.Member> members = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (DistricParser.PairContext pair : tree.pair()) {
      String key = expressions.key(pair);
      if (!seen.add(key)) {
        reportTwice(pair, "the key '" + key + "' is already in this map");
      }
      Expr value = expr(pair.expr());
      Node node = isConstant.test(key) ? node(value) : new Node.Written(value, JsonPointer.ROOT);
      members.add(new Node.Member(key, keySpan(pair), node));
    }
    return new Node.Fields(members, expressions.span(tree), JsonPointer.ROOT);
  }

  private Span keySpan(DistricParser.PairContext pair) {
    Token start = pair.getStart();
    return start.getType() == DistricLexer.OPEN_TEXT
        ? expressions.span(pair)
        : errors.span(start, start);
  }

  private static Node node(Expr expr) {
    return switch (expr) {
      case Expr.Literal(Value value, Span span) when isPlain(value) ->
          new Node.Scalar(value, TextPosition.inexact(span), JsonPointer.ROOT);
      case Expr.ListOf list ->
          new Node.Items(
              list.elements().stream().map(ClauseParts::node).toList(),
              list.span(),
              JsonPointer.ROOT);
      case Expr.MapOf map ->
          new Node.Fields(
              map.entries().stream()
                  .map(e -> new Node.Member(e.key(), e.value().span(), node(e.value())))
                  .toList(),
              map.span(),
              JsonPointer.ROOT);
      default -> new Node.Written(expr, JsonPointer.ROOT);
    };
  }

  private static boolean isPlain(Value value) {
    return switch (value) {
      case Value.Text _, Value.Num _, Value.Bool _, Value.Null _ -> true;
      case Value.Missing _, Value.Time _, Value.Length _, Value.Items _, Value.Fields _ -> false;
    };
  }
}
