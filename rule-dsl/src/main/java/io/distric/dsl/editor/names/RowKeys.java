package io.distric.dsl.editor.names;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.SourceText;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the keys with which the rows of a decision in YAML or JSON name a column. The syntax tree
 * does not keep them, but the reader reports them as soon as the column has another name.
 */
final class RowKeys {

  private RowKeys() {}

  /** Returns the offsets of the keys that become unknown if a name changes at some offsets. */
  static Set<Integer> of(SourceText source, String name, Set<Integer> changed) {
    Set<Integer> keys = new HashSet<>();
    if (!source.text().contains(DeclarationKind.DECISION.section())) {
      return keys;
    }
    // A name of the same length keeps all offsets.
    char initial = name.startsWith("Q") ? 'Z' : 'Q';
    StringBuilder text = new StringBuilder(source.text());
    TextLines lines = new TextLines(source.text());
    Set<Integer> found = changed;
    // The reader stops reporting after some errors, so a long table needs several rounds.
    for (long read = 0;
        !found.isEmpty() && read < WordPlaces.CHARACTERS_MAX;
        read += text.length()) {
      found.forEach(offset -> text.setCharAt(offset, initial));
      found =
          new SourceReader()
                  .read(new SourceText(source.name(), text.toString(), source.beside()))
                  .diagnostics()
                  .stream()
                  .filter(it -> it.code().equals(DiagnosticCode.UNKNOWN_KEY.code()))
                  .map(it -> lines.place(it.span()))
                  .filter(key -> text.substring(key.start(), key.end()).contains(name))
                  .map(key -> text.indexOf(name, key.start()))
                  .collect(Collectors.toSet());
      keys.addAll(found);
    }
    return keys;
  }
}
