package io.distric.dsl.editor;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.read.Lexeme;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans the words of a document, and collects its declarations, references and open blocks. Does
 * not stop at syntax errors: a declaration at the beginning of a line ends all blocks that are
 * still open. Confined to one thread.
 */
final class DocumentScanner {

  private static final int DEPTH_MAX = 256;

  private final String text;
  private final List<Lexeme> lexemes;
  private final Deque<OpenBlock> blocks = new ArrayDeque<>();
  private final List<SymbolBuilder> roots = new ArrayList<>();
  private final List<ReferenceBuilder> references = new ArrayList<>();
  private final WordInterpreter interpreter = new WordInterpreter(this);
  private final StringBuilder quoted = new StringBuilder();
  private int quoteStart = -1;
  private int at;
  private @Nullable ReferenceBuilder open;
  private @Nullable Lexeme before;

  /**
   * Creates a scan.
   *
   * @param lexemes the words of the text, without comments
   */
  DocumentScanner(String text, List<Lexeme> lexemes) {
    this.text = text;
    this.lexemes = lexemes;
    // The symbol of the file is never returned, so its kind has no meaning.
    blocks.push(
        new OpenBlock(OpenBlock.Kind.FILE, "", new SymbolBuilder(Symbol.Kind.TEST, 0), null));
  }

  /** Scans the words that end at or before an offset. */
  void to(int offset) {
    for (at = 0; at < lexemes.size() && lexemes.get(at).end() <= offset; at++) {
      Lexeme lexeme = lexemes.get(at);
      scan(lexeme);
      before = lexeme;
    }
  }

  List<Symbol> symbols() {
    return roots.stream().map(SymbolBuilder::symbol).toList();
  }

  List<Reference> references() {
    return references.stream().map(ReferenceBuilder::reference).toList();
  }

  OpenBlock block() {
    return blocks.element();
  }

  @Nullable Lexeme before() {
    return before;
  }

  /** Whether the scan is inside a text in double quotes. */
  boolean inText() {
    return quoteStart >= 0;
  }

  /** The word some positions after the current one; a blank sign after the end. */
  Lexeme ahead(int places) {
    int wanted = at + places;
    return wanted < lexemes.size() && wanted >= 0
        ? lexemes.get(wanted)
        : new Lexeme(Lexeme.Kind.SIGN, " ", text.length(), text.length());
  }

  /** Index of the current declaration; -1 before the first one. */
  int owner() {
    return roots.size() - 1;
  }

  SymbolBuilder declare(Symbol.Kind kind, int start) {
    SymbolBuilder last = declaration();
    if (last != null && before != null) {
      // The keyword of the new declaration does not belong to the last one.
      last.endAt(before.end());
    }
    SymbolBuilder node = new SymbolBuilder(kind, start);
    roots.add(node);
    return node;
  }

  /** The current declaration; null before the first one. */
  @Nullable SymbolBuilder declaration() {
    return roots.isEmpty() ? null : roots.getLast();
  }

  ReferenceBuilder reference(Reference.Kind kind, Lexeme name) {
    ReferenceBuilder made = new ReferenceBuilder(kind, owner());
    made.add(name);
    references.add(made);
    open = made;
    return made;
  }

  /** The dotted name of the last reference of a kind. */
  String lastOf(Reference.Kind kind, String otherwise) {
    for (ReferenceBuilder reference : references.reversed()) {
      if (reference.kind() == kind) {
        return reference.dotted();
      }
    }
    return otherwise;
  }

  /** Ends the current path, so that a following dot does not continue it. */
  void endPath() {
    open = null;
  }

  private void scan(Lexeme lexeme) {
    extendTo(lexeme.end());
    switch (lexeme.kind()) {
      case WORD, QUOTED_NAME -> name(lexeme);
      case QUANTITY, COMMENT -> endPath();
      case RAW_TEXT -> {
        endPath();
        text(unquoted(lexeme.text()), lexeme.start(), lexeme.end());
      }
      case OPEN_TEXT -> {
        endPath();
        quoteStart = lexeme.start();
        quoted.setLength(0);
      }
      case CHARACTERS -> quoted.append(lexeme.text());
      case CLOSE_TEXT -> closeText(lexeme);
      case OPEN_PART -> {
        push(new OpenBlock(OpenBlock.Kind.PART, "", block().node, null));
        quoteStart = -1;
      }
      case SIGN -> sign(lexeme);
    }
  }

  private void closeText(Lexeme lexeme) {
    if (quoteStart >= 0) {
      text(quoted.toString(), quoteStart, lexeme.end());
    }
    quoteStart = -1;
    endPath();
  }

  private void text(String content, int start, int end) {
    interpreter.text(new Lexeme(Lexeme.Kind.CHARACTERS, content, start, end));
  }

  private static String unquoted(String raw) {
    boolean closed = raw.length() > 1 && raw.endsWith("'");
    return raw.substring(1, closed ? raw.length() - 1 : raw.length());
  }

  private void name(Lexeme lexeme) {
    boolean declaration = beginsDeclaration(lexeme);
    if (!declaration && before != null && before.is(".") && open != null) {
      // In "signal order.shipped" and "task order.ship", the last name is no part of the id.
      if (!(block().clause.equals("signal") || block().clause.equals("task"))
          || (block().kind != OpenBlock.Kind.RULE && block().kind != OpenBlock.Kind.TEST)
          || ahead(1).is(".")) {
        open.add(lexeme);
      }
      return;
    }
    endPath();
    if (declaration) {
      while (blocks.size() > 1) {
        blocks.pop();
      }
      block().begin("");
    }
    if (!element(lexeme)) {
      interpreter.name(lexeme);
    }
  }

  /**
   * Scans the name of an element in a list expression; false for other names. Such a name refers to
   * no declaration. Its fields are looked up below the path of the list.
   */
  private boolean element(Lexeme lexeme) {
    if (block().kind == OpenBlock.Kind.PARENTHESES && ahead(1).is("=>")) {
      block().element = lexeme.name();
      return true;
    }
    boolean key = block().hasKeys() && block().conditionals == 0 && ahead(1).is(":");
    for (OpenBlock block : blocks) {
      if (!key
          && block.element.equals(lexeme.name())
          && !block.element.isEmpty()
          && !ahead(1).is("(")) {
        ReferenceBuilder path = new ReferenceBuilder(Reference.Kind.PATH, owner());
        if (block.list == null) {
          path.addImplied(List.of(lexeme.name()));
        } else {
          path.addImplied(block.list.names());
          references.add(path);
        }
        open = path;
        return true;
      }
    }
    return false;
  }

  boolean isFirstOfLine(Lexeme lexeme) {
    int at = lexeme.start() - 1;
    while (at >= 0 && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
      at--;
    }
    return at < 0 || text.charAt(at) == '\n';
  }

  /** Whether a word is a keyword such as {@code rule} in the first column, followed by a name. */
  private boolean beginsDeclaration(Lexeme lexeme) {
    boolean first = lexeme.start() == 0 || text.charAt(lexeme.start() - 1) == '\n';
    Lexeme next = ahead(1);
    return first
        && lexeme.kind() == Lexeme.Kind.WORD
        && Vocabulary.has(Vocabulary.DECLARATIONS, lexeme.text())
        && (!lexeme.is(Schema.MESSAGE) || beginsMessage(lexeme))
        && (next.isName() || next.kind() == Lexeme.Kind.OPEN_TEXT);
  }

  /**
   * Whether a word begins a declaration {@code message}. More often, it is a field or a variable.
   */
  boolean beginsMessage(Lexeme lexeme) {
    if (!lexeme.is(Schema.MESSAGE)
        || Vocabulary.isOperator(ahead(1).text())
        || isFirstOfLine(ahead(1))) {
      return false;
    }
    boolean isNamed = ahead(1).kind() != Lexeme.Kind.SIGN || ahead(1).is(" ");
    boolean beginsLine = blocks.size() == 1 && isFirstOfLine(lexeme);
    return isNamed && (ahead(-1).is("}") || (beginsLine && !ahead(-1).is("key")));
  }

  private void sign(Lexeme lexeme) {
    switch (lexeme.text()) {
      case "{" -> {
        endPath();
        push(new BlockOpener(this).opened());
      }
      case "(" -> parenthesis();
      case "[" -> push(new OpenBlock(OpenBlock.Kind.BRACKETS, "", block().node, open));
      case "}", ")", "]" -> pop(lexeme);
      case "<" -> {
        endPath();
        if (block().isType()) {
          interpreter.sign(lexeme);
          push(new OpenBlock(OpenBlock.Kind.ANGLES, "", block().fieldOrNode(), null));
        }
      }
      case ">" -> {
        endPath();
        if (block().kind == OpenBlock.Kind.ANGLES) {
          blocks.pop();
        }
        interpreter.sign(lexeme);
      }
      case "." -> {}
      case "," -> {
        block().list = open;
        endPath();
        interpreter.sign(lexeme);
      }
      default -> {
        endPath();
        interpreter.sign(lexeme);
      }
    }
  }

  private void parenthesis() {
    ReferenceBuilder called = open;
    OpenBlock block = block();
    boolean macro = block.kind == OpenBlock.Kind.FILE && block.clause.equals("macro");
    String subject = "";
    if (called != null && called.kind() == Reference.Kind.PATH && called.names().size() == 1) {
      called.kind(Reference.Kind.FUNCTION);
      subject = called.dotted();
    }
    endPath();
    if (block.isType()) {
      block.fieldOrNode().appendToType("(");
      push(new OpenBlock(OpenBlock.Kind.ENUMERATION, "", block.fieldOrNode(), null));
      return;
    }
    OpenBlock.Kind kind = macro ? OpenBlock.Kind.MACRO_PARAMETERS : OpenBlock.Kind.PARENTHESES;
    SymbolBuilder node = declaration();
    push(new OpenBlock(kind, subject, macro && node != null ? node : block.node, null));
  }

  private void push(OpenBlock block) {
    open = null;
    if (blocks.size() < DEPTH_MAX) {
      blocks.push(block);
    }
  }

  /** Closes the block to which a closing sign belongs, and all blocks inside it. */
  private void pop(Lexeme sign) {
    boolean closes = blocks.stream().anyMatch(block -> block.closer().equals(sign.text()));
    open = null;
    while (closes && blocks.size() > 1) {
      OpenBlock popped = blocks.pop();
      if (popped.closer().equals(sign.text())) {
        open = popped.before;
        if (popped.kind == OpenBlock.Kind.PART) {
          // The text continues after an expression in ${…}.
          quoteStart = sign.start();
        } else if (popped.kind == OpenBlock.Kind.ENUMERATION) {
          popped.node.appendToType(")");
        } else {
          interpreter.closed(popped, sign);
        }
        return;
      }
    }
  }

  private void extendTo(int offset) {
    SymbolBuilder declaration = declaration();
    if (declaration != null) {
      declaration.extendTo(offset);
    }
    block().node.extendTo(offset);
  }
}
