package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Reference;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.read.Lexeme;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the field with which the value at the cursor is compared, so that the completion can
 * propose the possible values of the field.
 */
final class ComparedField {

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

  private ComparedField() {}

  /** Returns the field or parameter to which the value at a position belongs. */
  static Optional<Symbol> with(
      Workspace workspace, String uri, Document document, CursorContext context, boolean inText) {
    if (context.kind() == OpenBlock.Kind.PARAMS) {
      return workspace
          .find(Symbol.Kind.WORKFLOW, context.subject())
          .flatMap(w -> w.symbol().part(Symbol.Kind.INPUT, context.clause()));
    }
    int before = inText ? textStart(document, context.word().start()) : context.word().start();
    return comparedPath(document, before)
        .flatMap(
            reference -> workspace.resolve(uri, document, reference, reference.names().size() - 1))
        .map(Definition::symbol);
  }

  private static int textStart(Document document, int offset) {
    return document.lexemes().stream()
        .filter(l -> l.kind() == Lexeme.Kind.OPEN_TEXT && l.start() < offset)
        .mapToInt(Lexeme::start)
        .max()
        .orElse(offset);
  }

  /** The path on the left of the comparison that ends before an offset. */
  private static Optional<Reference> comparedPath(Document document, int offset) {
    List<Lexeme> before =
        document.lexemes().stream()
            .filter(l -> l.end() <= offset && l.kind() != Lexeme.Kind.COMMENT)
            .toList();
    int at = before.size() - 1;
    while (at >= 0 && isInList(before.get(at))) {
      at--;
    }
    if (at < 1
        || !(before.get(at).is("==") || before.get(at).is("!=") || before.get(at).is("in"))) {
      return Optional.empty();
    }
    int left = before.get(at).is("in") && before.get(at - 1).is("not") ? at - 2 : at - 1;
    if (left < 0) {
      return Optional.empty();
    }
    int end = before.get(left).end();
    return document.references().stream()
        .filter(
            reference ->
                reference.kind() == Reference.Kind.PATH
                    && reference.places().getLast().end() == end)
        .findFirst();
  }

  /** Whether a word can be part of an unfinished list of texts. */
  private static boolean isInList(Lexeme lexeme) {
    return switch (lexeme.kind()) {
      case OPEN_TEXT, CLOSE_TEXT, CHARACTERS -> true;
      case SIGN -> lexeme.is("[") || lexeme.is(",");
      case WORD, QUOTED_NAME, QUANTITY, RAW_TEXT, OPEN_PART, COMMENT -> false;
    };
  }

  /** The possible values of a field with an enum type; empty for other types. */
  static List<String> values(Symbol field) {
    return field.detail().startsWith("enum(")
        ? QUOTED.matcher(field.detail()).results().map(quoted -> quoted.group(1)).toList()
        : List.of();
  }
}
