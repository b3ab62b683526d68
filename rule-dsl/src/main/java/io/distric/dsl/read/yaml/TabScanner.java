package io.distric.dsl.read.yaml;

import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.comments.CommentType;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.CommentToken;
import org.snakeyaml.engine.v2.tokens.Token;

/**
 * Skips tabs between the tokens of a line, and before comments. YAML allows them everywhere except
 * in an indent, but the scanner of the library stops at them. Also skips the tokens for empty
 * lines, which the parser refuses inside brackets. Confined to one thread.
 */
public final class TabScanner implements Scanner {

  private static final Pattern BEFORE_NOTHING =
      Pattern.compile("^\\t[ \\t]*+(?=#|$)", Pattern.MULTILINE);

  private final Scanner scanner;
  private final StreamReader reader;
  private final String text;

  /** Position of the last tab, in code points and in characters. */
  private int codePoints;

  private int offset;

  TabScanner(LoadSettings settings, StreamReader reader, String text) {
    this.scanner = new ScannerImpl(settings, reader);
    this.reader = reader;
    this.text = text;
  }

  /** Creates a scanner for a whole text, which also reads {@code [::1]}. */
  public static Scanner of(LoadSettings settings, String yaml) {
    FlowColons colons = new FlowColons(withSpacesBeforeComments(yaml));
    String text = colons.masked();
    return colons.restore(new TabScanner(settings, new StreamReader(settings, text), text));
  }

  /**
   * Replaces the tabs at the beginning of empty lines and comments by spaces. The scanner would end
   * all open blocks before it stops at them.
   */
  static String withSpacesBeforeComments(String text) {
    return text.indexOf('\t') < 0
        ? text
        : BEFORE_NOTHING.matcher(text).replaceAll(tabs -> " ".repeat(tabs.group().length()));
  }

  /** Lets the scanner find its next token. */
  private Scanner ready() {
    while (true) {
      try {
        while (scanner.hasNext() && isBlankLine(scanner.peekToken())) {
          scanner.next();
        }
        return scanner;
      } catch (ScannerException e) {
        if (!String.valueOf(e.getProblem()).contains("cannot start any token")
            || reader.peek() != '\t'
            || isInIndent()) {
          throw e;
        }
        while (reader.peek() == '\t' || reader.peek() == ' ') {
          reader.forward();
        }
      }
    }
  }

  private static boolean isBlankLine(Token token) {
    return token instanceof CommentToken it && it.getCommentType() == CommentType.BLANK_LINE;
  }

  /** Whether the current tab is before the first token of a line. */
  private boolean isInIndent() {
    offset = text.offsetByCodePoints(offset, reader.getIndex() - codePoints);
    codePoints = reader.getIndex();
    int at = offset;
    while (at > 0 && (text.charAt(at - 1) == ' ' || text.charAt(at - 1) == '\t')) {
      at--;
    }
    return at == 0 || text.charAt(at - 1) == '\n' || text.charAt(at - 1) == '\r';
  }

  @Override
  public boolean checkToken(Token.ID... choices) {
    return ready().checkToken(choices);
  }

  @Override
  public Token peekToken() {
    return ready().peekToken();
  }

  @Override
  public boolean hasNext() {
    return ready().hasNext();
  }

  @Override
  public Token next() {
    return scanner.next();
  }

  @Override
  public void resetDocumentIndex() {
    scanner.resetDocumentIndex();
  }
}
