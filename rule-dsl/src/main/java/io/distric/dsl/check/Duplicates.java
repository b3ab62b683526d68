package io.distric.dsl.check;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds names that are declared twice in a {@link DeclarationKind.Namespace namespace}. */
final class Duplicates {

  private record Key(DeclarationKind namespace, String name) {}

  private Duplicates() {}

  static void check(Model model, Sources sources, List<Diagnostic> diagnostics) {
    // Two rules in RulesById cannot have the same id.
    boolean rulesDiffer = model.rules() instanceof RulesById;
    List<Declared> all =
        new ArrayList<>((rulesDiffer ? model.withRules(List.of()) : model).declarations());
    // If a window and another value have the same name, the error is at the window.
    all.sort(Comparator.comparing(it -> it instanceof Declared.Item(_, _, _, Configured _)));
    Map<Key, Declared> known = new HashMap<>();
    for (Declared next : all) {
      DeclarationKind namespace =
          switch (next.kind().namespace()) {
            case VALUES -> DeclarationKind.CONSTANT;
            case OWN -> next.kind();
          };
      Declared first = known.putIfAbsent(new Key(namespace, next.name()), next);
      if (first != null) {
        report(first, next, sources, diagnostics);
      }
    }
  }

  private static void report(
      Declared first, Declared next, Sources sources, List<Diagnostic> diagnostics) {
    Optional<String> file = sources.again(next.kind(), next.name());
    Optional<String> firstFile = sources.file(first.kind(), first.name());
    String where =
        first.span().line() == 0
            ? ""
            : ", first in %sline %d%s"
                .formatted(
                    firstFile.isPresent() && !firstFile.equals(file) ? firstFile.get() + " " : "",
                    first.span().line(),
                    first.kind() == next.kind() ? "" : " as a " + first.kind().word());
    new ItemDiagnostics(file, diagnostics)
        .error(
            DiagnosticCode.DUPLICATE_ID,
            next.span(),
            "the %s '%s' is declared twice%s".formatted(next.kind().word(), next.name(), where),
            "rename or remove one of them");
  }
}
