package io.distric.dsl.check;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.Sources.Part;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds names that are declared twice. Constants, lists, tables and windows share one set of names.
 */
final class Duplicates {

  private record Key(Part namespace, String name) {}

  private Duplicates() {}

  static void check(Model model, Sources sources, List<Diagnostic> diagnostics) {
    // Two rules in RulesById cannot have the same id.
    boolean rulesDiffer = model.rules() instanceof RulesById;
    Map<Key, Declaration> known = new HashMap<>();
    for (Declaration next : Declaration.of(rulesDiffer ? model.withRules(List.of()) : model)) {
      Part namespace =
          switch (next.part()) {
            case CONSTANT, LIST, TABLE, WINDOW, DECISION -> Part.CONSTANT;
            case SCHEMA, MACRO, RULE, CHAIN, WORKFLOW, SCHEDULE, TEST, ENDPOINT, CONNECTION ->
                next.part();
          };
      Declaration first = known.putIfAbsent(new Key(namespace, next.name()), next);
      if (first != null) {
        report(first, next, sources, diagnostics);
      }
    }
  }

  private static void report(
      Declaration first, Declaration next, Sources sources, List<Diagnostic> diagnostics) {
    Optional<String> file = sources.again(next.part(), next.name());
    Optional<String> firstFile = sources.file(first.part(), first.name());
    String where =
        first.span().line() == 0
            ? ""
            : ", first in %sline %d%s"
                .formatted(
                    firstFile.isPresent() && !firstFile.equals(file) ? firstFile.get() + " " : "",
                    first.span().line(),
                    first.part() == next.part() ? "" : " as a " + first.part().word());
    new ItemDiagnostics(file, diagnostics)
        .error(
            DiagnosticCode.DUPLICATE_ID,
            next.span(),
            "the %s '%s' is declared twice%s".formatted(next.part().word(), next.name(), where),
            "rename or remove one of them");
  }
}
