package io.distric.dsl.read.language;

import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Written;
import io.distric.dsl.read.expression.ParserLimits;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.antlr.v4.runtime.Token;

/** Reads a file in the rule language, one declaration at a time. Confined to one thread. */
public final class LanguageReader {

  private final DeclarationSplitter splitter;
  private final DeclarationParser parser;
  private final ClauseParts parts;

  private Header header = Header.NONE;
  private final TreeMap<String, List<String>> headerComments = new TreeMap<>();
  private final Map<String, String> sourceTexts = new HashMap<>();
  private final Set<String> names = new HashSet<>();
  private final List<Expr.Entry> constants = new ArrayList<>();
  private final List<Expr.Entry> lists = new ArrayList<>();
  private final List<Commented<?>> declared = new ArrayList<>();

  public LanguageReader(SourceText source, ParserLimits limits, Diagnostics diagnostics) {
    this.splitter = new DeclarationSplitter(source.text());
    this.parts = ClauseParts.of(limits, diagnostics);
    this.parser = new DeclarationParser(limits, parts.errors());
  }

  public Model read() {
    while (true) {
      EarlyElements early = new EarlyElements(parser, parts);
      Optional<List<Token>> piece = splitter.next(early);
      if (piece.isEmpty()) {
        break;
      }
      declaration(piece.get(), early);
    }
    Comments comments = Comments.of(headerComments).withWritten(new Written(sourceTexts));
    header = new Header(header.name(), header.version(), comments);
    return Model.of(header, constants, lists, declared);
  }

  private void declaration(List<Token> tokens, EarlyElements early) {
    ClauseComments comments = new ClauseComments(tokens);
    if (comments.isOnlyComments()) {
      headerComments.putAll(comments.all("end"));
      return;
    }
    Optional<DistricParser.DeclarationContext> tree = parser.parse(tokens);
    if (tree.isEmpty()) {
      return;
    }
    parts.errors().beginPart();
    DeclarationBuilder builder = new DeclarationBuilder(parts, comments);
    switch (tree.get()) {
      case DistricParser.PackageHeaderContext it -> {
        header(builder.header(it));
        headerComments.putAll(comments.all(it.plainName() == null ? "version" : "package"));
      }
      case DistricParser.ConstantValueContext it ->
          entry("constants", builder.entry(it.id(), it.expr()), it, constants, comments);
      case DistricParser.NamedListContext it -> {
        Expr.Entry list = builder.entry(it.id(), it.expr());
        entry(
            "lists",
            new Expr.Entry(list.key(), early.completed(list.value())),
            it,
            lists,
            comments);
      }
      default -> {
        Commented<?> built = builder.declaration(tree.get());
        declared.add(built instanceof Table table ? early.completed(table) : built);
      }
    }
  }

  /** Stores the package header. If there are several, the first one is used. */
  private void header(Header read) {
    header =
        new Header(header.name().or(read::name), header.version().or(read::version), Comments.NONE);
  }

  private void entry(
      String section,
      Expr.Entry entry,
      DistricParser.DeclarationContext tree,
      List<Expr.Entry> entries,
      ClauseComments comments) {
    if (!names.add(section + "/" + entry.key())) {
      parts.report(
          DiagnosticCode.DUPLICATE_KEY,
          tree.getStart(),
          "'" + entry.key() + "' is already declared in this file",
          "keep one of them");
    }
    entries.add(entry);
    headerComments.putAll(comments.all(section + "/" + entry.key()));
    comments.sourceText(tree).ifPresent(text -> sourceTexts.put(section + "/" + entry.key(), text));
  }
}
