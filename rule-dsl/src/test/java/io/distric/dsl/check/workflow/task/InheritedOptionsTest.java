package io.distric.dsl.check.workflow.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InheritedOptionsTest {

  private static final Map<String, String> WORDS =
      Map.of(
          "DB",
          "locality: require(host: \"db9\")",
          "WEB",
          "locality: require(host: \"web1\")",
          "EAST",
          "locality: prefer(zone: \"east\")",
          "OWN",
          "locality: require(host: input.host)",
          "ROLE",
          "locality: require(role: \"web\")",
          "LOCK",
          "concurrency: { key: \"h/${input.host}\", max: 1 }",
          "ONE",
          "concurrency: { key: 1, max: 1 }");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''   | DB   | task a: t                                   | ''   | ''
          EAST | DB   | task a: t                                   | ''   | R850
          WEB  | OWN  | task a: t                                   | ''   | R850
          DB   | OWN  | task a: t                                   | ''   | ''
          DB   | ''   | task a: t with { EAST }                     | ''   | R850
          ''   | DB   | task a: t with { EAST }                     | ''   | R850
          ''   | EAST | task a: t with { DB }                       | ''   | ''
          ''   | EAST | task a: t with { DB } undo { task b: u }    | ''   | R850
          ''   | ''   | task a: t with { DB } undo { task b: u }    | ''   | R850
          ''   | ''   | task a: t with { DB } undo { task b: u with { EAST } } | '' | R850
          ''   | ''   | task a: t with { DB } undo { task b: u with { DB } }   | '' | ''
          ''   | ''   | task a: host.t with { ROLE } undo { task b: host.u }   | '' | R801
          ''   | ROLE | task a: host.t undo { task b: host.u }      | ''   | R801
          ''   | DB   | task a: host.t undo { task b: host.u }      | ''   | ''
          ''   | ROLE | task a: t undo { task b: u }                | ''   | ''
          ''   | OWN  | workflow a: child { other: 1 }              | OWN  | R850
          ''   | OWN  | foreach f: host in [1] { workflow a: child { host: host } } | OWN | R850
          locality: require(host: host) | '' | foreach f: host in [1] { workflow a: child { host: host } } | OWN | R850
          ''   | LOCK | task a: t with { ONE }                      | ''   | R850
          ''   | DB   | workflow a: child                           | ''   | ''
          ''   | DB   | workflow a: child                           | WEB  | R850
          ''   | DB   | workflow a: child with { detached: true }   | ''   | R850
          ''   | DB   | workflow a: child { host: "db9" }           | OWN  | ''
          ''   | OWN  | workflow a: child { host: input.other }     | OWN  | R850
          ''   | LOCK | workflow a: child { host: input.host }      | LOCK | ''
          ''   | LOCK | workflow a: child { host: input.host }      | ''   | R850
          DB   | ''   | workflow a: child                           | ''   | ''
          WEB  | ''   | workflow a: child                           | DB   | R850
          ONE  | ''   | task a: t                                   | ''   | ''
          ONE  | ''   | task a: t wait b: 5s after a                | ''   | R852
          start_timeout: 1m | '' | task a: t undo { task b: u }     | ''   | R851
          '' | start_timeout: 1m | task a: t undo { task b: u }     | ''   | R851
          '' | start_timeout: 1m | task a: t undo { task b: u with { start_timeout: false } } | '' | ''
          """)
  void shouldWarnWhereAnOptionDoesNotDoWhatItSeems(
      String run, String defaults, String steps, String child, String codes) {
    assertCodes(run, defaults, steps, child, codes);
  }

  private static void assertCodes(
      String run, String defaults, String steps, String child, String codes) {
    // given
    String text =
        """
        rule r { when true run main { host: "db9" } with { %s } }
        workflow main { defaults { %s } %s }
        workflow child { defaults { %s } task c: t }
        """
            .formatted(run, defaults, steps, child);
    ReadResult read =
        new SourceReader()
            .read(
                new SourceText(
                    "a.distric",
                    Pattern.compile("[A-Z]+")
                        .matcher(text)
                        .replaceAll(it -> Matcher.quoteReplacement(WORDS.get(it.group())))));
    Sources files = (_, _) -> Optional.of("a.distric");

    // when
    List<Diagnostic> found = new ArrayList<>(read.diagnostics());
    found.addAll(Checker.check(read.model(), files, Dialects.NONE));
    found.addAll(
        Linter.lint(read.model(), files, new LintBudget(1000, Duration.ofMinutes(1), () -> 0)));

    // then
    assertEquals(
        codes,
        found.stream()
            .filter(it -> it.severity() == Severity.ERROR || it.code().matches("R85.|R801"))
            .map(Diagnostic::code)
            .collect(Collectors.joining(" ")),
        found::toString);
  }
}
