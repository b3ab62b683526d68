package io.distric.catalog.item;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadLimits;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The limits of the items that a catalog stores. A node and {@code distric check} apply the same.
 */
public final class ItemLimits {

  /** Maximum length of an item as JSON. Only tables, lists and models can be longer. */
  public static final int CHARS_MAX = 2 << 20;

  /** Maximum length of a table, list or model as JSON. */
  static final int DATA_CHARS_MAX = 100_000_000;

  private ItemLimits() {}

  /**
   * Checks the declarations of a model without a node.
   *
   * @param catalogBytesMax the limit for all items together; exceeding it is only a warning,
   *     because a node can have another one
   */
  public static List<Diagnostic> check(Model model, Sources sources, long catalogBytesMax) {
    Map<ItemKey, Declaration> declarations = new LinkedHashMap<>();
    Declaration.each(model, declarations::put);
    List<Diagnostic> found = new ArrayList<>();
    long total = 0;
    for (Map.Entry<ItemKey, Declaration> item : declarations.entrySet()) {
      ItemKey key = item.getKey();
      String file = sources.file(DeclarationKind.valueOf(key.kind().name()), key.id()).orElse("");
      Span span = item.getValue().span();
      String content = DslLanguage.json(item.getValue());
      check(key, content, file, span).ifPresent(found::add);
      boolean fitted = total <= catalogBytesMax;
      total += content.length() + key.id().length();
      if (fitted && total > catalogBytesMax) {
        found.add(
            CatalogFault.asWarning(
                CatalogFault.TOO_LONG.at(
                    file,
                    span,
                    "with %s, the declarations have more than %d characters as JSON"
                        .formatted(key, catalogBytesMax),
                    "increase catalog.sourceBytesMax on the nodes, or remove some")));
      }
    }
    return found;
  }

  /** Returns the error of an item that cannot be stored with this content. */
  public static Optional<Diagnostic> check(ItemKey key, String content, String file, Span span) {
    boolean data =
        key.kind() == ItemKind.TABLE || key.kind() == ItemKind.LIST || key.kind() == ItemKind.MODEL;
    int charsMax = data ? DATA_CHARS_MAX : CHARS_MAX;
    if (content.length() > charsMax) {
      return Optional.of(
          CatalogFault.TOO_LONG.at(
              file,
              span,
              "%s has %d characters".formatted(key, content.length()),
              "as JSON, a %s may have at most %d; split it"
                  .formatted(key.kind().word(), charsMax)));
    }
    if (key.kind() == ItemKind.DESCRIPTOR || !isNearLimitsOfReader(content)) {
      return Optional.empty();
    }
    // The stored JSON is nested deeper than the rule language, and must be readable after a
    // restart.
    String json = DslLanguage.joined(List.of(new CatalogItem(key, 0, "", 0, 0, content)));
    return new SourceReader()
        .read(new SourceText("catalog.json", json)).diagnostics().stream()
            .filter(fault -> fault.severity() == Severity.ERROR)
            .findFirst()
            .map(
                fault ->
                    new Diagnostic(
                        fault.code(),
                        Severity.ERROR,
                        "%s cannot be stored: as JSON, %s".formatted(key, fault.message()),
                        file,
                        span,
                        "",
                        "move parts of it to a let, a list or a child workflow"));
  }

  /** Whether JSON has deep brackets, also in its texts, or a text with room for many operators. */
  private static boolean isNearLimitsOfReader(String content) {
    int depth = 0;
    int textStart = -1;
    int depthOutside = 0;
    for (int at = 0; at < content.length(); at++) {
      switch (content.charAt(at)) {
        case '{', '[', '(' -> depth++;
        case '}', ']', ')' -> depth = Math.max(depthOutside, depth - 1);
        case '\\' -> at++;
        case '"' -> {
          // Brackets in a text need not be closed.
          depth = textStart < 0 ? depth : depthOutside;
          depthOutside = textStart < 0 ? depth : 0;
          textStart = textStart < 0 ? at : -1;
        }
        default -> {}
      }
      if (depth > ReadLimits.STANDARD.depthMax() / 2
          || (textStart >= 0 && at - textStart > ReadLimits.STANDARD.operatorsMax())) {
        return true;
      }
    }
    return false;
  }
}
