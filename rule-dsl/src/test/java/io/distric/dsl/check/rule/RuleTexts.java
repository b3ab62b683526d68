package io.distric.dsl.check.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;

/** Reads and checks the texts of tests. */
final class RuleTexts {

  private static final SourceReader READER = new SourceReader();

  private RuleTexts() {}

  static Model model(String text) {
    String name = text.contains("rules:") ? "a.yaml" : "a.distric";
    ReadResult read = READER.read(new SourceText(name, text));
    assertEquals(List.of(), read.diagnostics(), text);
    return read.model();
  }

  static List<Diagnostic> check(String text) {
    return Checker.check(model(text), Sources.of("a"));
  }

  /** The different codes of all findings; "-" if there is none. */
  static String codes(String text) {
    String codes =
        check(text).stream().map(Diagnostic::code).distinct().collect(Collectors.joining(" "));
    return codes.isEmpty() ? "-" : codes;
  }
}
