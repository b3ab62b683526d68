package io.distric.dsl.editor;

import io.distric.dsl.ast.Model;
import io.distric.dsl.read.NamedIds;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.List;

/** The declarations in a YAML or JSON file, and its references to rules and workflows. */
public record StructuredFile(List<Symbol> symbols, List<Reference> references, Model model) {

  public StructuredFile {
    symbols = List.copyOf(symbols);
    references = List.copyOf(references);
  }

  public static StructuredFile of(SourceText source, Model model) {
    TextLines lines = new TextLines(source.text());
    List<Reference> references = new ArrayList<>();
    for (NamedIds.Named named : NamedIds.in(source)) {
      TextRange place = lines.place(named.span());
      if (isWritten(source.text(), place, named.id())) {
        Reference.Kind kind = named.workflow() ? Reference.Kind.WORKFLOW : Reference.Kind.RULE;
        references.add(new Reference(kind, List.of(named.id()), List.of(place), -1));
      }
    }
    return new StructuredFile(ModelSymbols.of(model, lines), references, model);
  }

  /**
   * Whether the text at a place is the id, possibly in quotes. Other forms, such as block scalars
   * in YAML, are left out.
   */
  private static boolean isWritten(String text, TextRange place, String id) {
    String written = text.substring(place.start(), place.end());
    return written.equals(id)
        || written.length() > 1
            && "\"'".indexOf(written.charAt(0)) >= 0
            && written.charAt(0) == written.charAt(written.length() - 1);
  }
}
