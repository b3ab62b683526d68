package io.distric.dsl.editor.names;

import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.Lexeme;
import io.distric.dsl.read.Lexemes;
import io.distric.dsl.source.SourceText;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Writes a new name into one file, with the quotes that it needs there. Immutable. */
final class Spelling {

  private static final Pattern PLAIN_IN_YAML =
      Pattern.compile("(?!(?i:true|false|null)$)[A-Za-z_][A-Za-z0-9_-]*");

  private final String text;
  private final Name name;
  private final NavigableMap<Integer, Lexeme> lexemes = new TreeMap<>();

  Spelling(SourceText source, Name name) {
    this.text = source.text();
    this.name = name;
    if (FileFormat.ofFile(source.name()).orElse(FileFormat.DSL) == FileFormat.DSL) {
      Lexemes.of(text).forEach(lexeme -> lexemes.put(lexeme.start(), lexeme));
    }
  }

  /** Returns the replacement for the old name, whose place does not include its quotes. */
  String at(TextRange place) {
    Map.Entry<Integer, Lexeme> token = lexemes.floorEntry(place.start());
    if (token == null) {
      return inYaml(place);
    }
    boolean dotted = text.startsWith(".", place.start() - 1) || text.startsWith(".", place.end());
    return switch (token.getValue().kind()) {
      case WORD -> token.getValue().end() > place.end() ? name.text() : asWord(dotted);
      case QUOTED_NAME -> name.text().replace("`", "``");
      case CHARACTERS -> escaped();
      default -> name.text();
    };
  }

  private String asWord(boolean dotted) {
    return name.kind().allowsAnyText() && name.owner() == null && !dotted
        ? NameQuotes.id(name.text())
        : NameQuotes.name(name.text());
  }

  private String inYaml(TextRange place) {
    if (text.startsWith("'", place.start() - 1)) {
      return name.text().replace("'", "''");
    }
    boolean bare =
        text.startsWith("\"", place.start() - 1)
            || name.owner() != null
            || !name.kind().allowsAnyText()
            || PLAIN_IN_YAML.matcher(name.text()).matches();
    return bare ? escaped() : '"' + escaped() + '"';
  }

  private String escaped() {
    return name.text().replace("\\", "\\\\").replace("\"", "\\\"");
  }
}
