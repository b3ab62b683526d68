package io.distric.dsl.check;

import static java.util.Locale.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.ConditionOperator;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.editor.assist.FunctionDocs;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.value.Builtin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Generates the reference of the rule language from the code, and compares it with the file. {@code
 * -Ddistric.docs.update=true} updates the file.
 */
class LanguageReferenceTest {

  private static final Path REFERENCE = Path.of("../docs/lists/language.md");

  @Test
  void shouldMatchTheReferenceInTheDocumentation() throws IOException {
    // given
    StringBuilder text =
        new StringBuilder("# The language: reference\n\nMade from the code by the build; the guide")
            .append(" is [rules.md](../rules/rules.md).\n");

    // when
    functions(text);
    operators(text);
    diagnostics(text);

    // then
    if (Boolean.getBoolean("distric.docs.update")) {
      Files.writeString(REFERENCE, text);
    }
    assertEquals(Files.readString(REFERENCE), text.toString());
  }

  private static void functions(StringBuilder text) {
    text.append("\n## Functions\n\nAn argument that is missing, null or of another type makes the")
        .append(
            " result missing. A `?` marks an optional one.\n\n| function | result |\n|---|---|\n");
    for (Builtin function : Builtin.WRITTEN) {
      text.append(
          "| `%s` | %s |%n"
              .formatted(FunctionDocs.signature(function), FunctionDocs.sentence(function)));
    }
  }

  private static void operators(StringBuilder text) {
    text.append("\n## Operators of conditions\n\nIn `{field, operator, value}`, with how each is")
        .append(" written in an expression. The value of `between` is a list of the two bounds.")
        .append(" The last three operators have no value.\n\n| operator | in an expression |\n")
        .append("|---|---|\n");
    for (ConditionOperator operator : ConditionOperator.values()) {
      String written =
          operator
              .binary()
              .map(Expr.BinaryOperator::word)
              .or(() -> operator.presence().map(state -> "is " + state.name().toLowerCase(ROOT)))
              .orElse("in low..high");
      text.append("| `%s` | `%s` |%n".formatted(operator.word(), written));
    }
  }

  private static void diagnostics(StringBuilder text) {
    text.append(
        "\n## Codes\n\n`distric help R204` tells the same.\n\n| code | what | |\n|---|---|---|\n");
    for (DiagnosticCode code : DiagnosticCode.values()) {
      text.append(
          "| %s | %s | %s |%n"
              .formatted(
                  code.code(),
                  cell(code.title()) + (Mistakes.isWarning(code) ? " (warning)" : ""),
                  cell(code.help())));
    }
  }

  private static String cell(String text) {
    return text.replace("|", "\\|").replace("\n", " ");
  }
}
