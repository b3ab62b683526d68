package io.distric.dsl.editor;

import io.distric.dsl.read.Lexeme;
import io.distric.dsl.read.Lexemes;
import java.util.List;
import java.util.Optional;

/**
 * The words, declarations and references in a document of the rule language. The document may have
 * syntax errors. Immutable.
 */
public final class Document {

  private final String text;
  private final TextLines lines;
  private final List<Lexeme> lexemes;
  private final List<Lexeme> words;
  private final List<Symbol> symbols;
  private final List<Reference> references;

  public Document(String text) {
    this.text = text;
    this.lines = new TextLines(text);
    this.lexemes = Lexemes.of(text);
    this.words = lexemes.stream().filter(l -> l.kind() != Lexeme.Kind.COMMENT).toList();
    DocumentScanner scan = new DocumentScanner(text, words);
    scan.to(text.length());
    this.symbols = scan.symbols();
    this.references = scan.references();
  }

  public String text() {
    return text;
  }

  /** Converts between offsets and lines. */
  public TextLines lines() {
    return lines;
  }

  /** All words, including comments. */
  public List<Lexeme> lexemes() {
    return lexemes;
  }

  /** The declarations on the top level, in the order of the text. */
  public List<Symbol> symbols() {
    return symbols;
  }

  /** All references, in the order of the text. */
  public List<Reference> references() {
    return references;
  }

  /** The declaration that contains a reference. */
  public Optional<Symbol> owner(Reference reference) {
    return reference.owner() < 0 ? Optional.empty() : Optional.of(symbols.get(reference.owner()));
  }

  /** The name of the schema whose fields a declaration can use. */
  public Optional<String> schemaOf(Symbol declaration) {
    int index = symbols.indexOf(declaration);
    if (declaration.kind() == Symbol.Kind.SCHEMA) {
      return Optional.of(declaration.name());
    }
    return references.stream()
        .filter(
            reference -> reference.owner() == index && reference.kind() == Reference.Kind.SCHEMA)
        .map(reference -> reference.names().getFirst())
        .findFirst();
  }

  /** The word at an offset, or the name that ends there. */
  public Optional<Lexeme> wordAt(int offset) {
    Optional<Lexeme> name = words.stream().filter(l -> l.isName() && l.touches(offset)).findFirst();
    return name.isPresent()
        ? name
        : lexemes.stream().filter(l -> l.start() <= offset && offset < l.end()).findFirst();
  }

  public CursorContext contextAt(int offset) {
    Optional<Lexeme> begun =
        words.stream()
            .filter(l -> isNameOrNumber(l) && l.start() < offset && offset <= l.end())
            .findFirst();
    int start = begun.map(Lexeme::start).orElse(offset);
    DocumentScanner scan = new DocumentScanner(text, words);
    scan.to(start);
    boolean comment = lexemes.stream().anyMatch(l -> isInComment(l, offset));
    return CursorContext.of(
        scan, new TextRange(start, offset), text.substring(start, offset), comment);
  }

  /** Whether a word is a comment around an offset. A line comment continues at its end. */
  public static boolean isInComment(Lexeme lexeme, int offset) {
    return lexeme.kind() == Lexeme.Kind.COMMENT
        && lexeme.start() < offset
        && (offset < lexeme.end() || (offset == lexeme.end() && !lexeme.text().startsWith("/*")));
  }

  private static boolean isNameOrNumber(Lexeme lexeme) {
    return lexeme.isName() || lexeme.kind() == Lexeme.Kind.QUANTITY;
  }
}
