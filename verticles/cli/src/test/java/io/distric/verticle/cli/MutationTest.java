package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.CsvTables;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.testing.TestRunner;
import io.distric.qa.random.Cases;
import io.distric.verticle.authoring.EngineTrials;
import io.distric.verticle.cli.Mutants.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Makes one slip in each example of the manual and of {@code examples/}. Each mutant must get a
 * diagnostic, or have a reason why no checker can see it. Prints the number of mutants for each
 * reason.
 */
final class MutationTest {

  private static final Path ROOT = Path.of("../..");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```distric[^\n]*\n(.*?)^```$");
  private static final List<String> EXAMPLES =
      List.of(
          "fraud",
          "shop/catalog",
          "payments/rules payments/workflows",
          "scoring",
          "worker-node/catalog");
  private static final String FILE = "example.distric";
  private static final String CAUGHT = "caught";

  private final Map<String, Integer> counts = new TreeMap<>();
  private final List<String> missed = new ArrayList<>();

  @Test
  void shouldReportEachSlipThatTheDeclarationsShow() throws IOException {
    // given
    int every = Cases.of(19, 1);
    int number = 0;

    // when
    for (String example : examples()) {
      List<Diagnostic> before = diagnose(example);
      // Some blocks of the manual are parts of a catalog, or show errors.
      if (before.stream().noneMatch(found -> found.severity() == Severity.ERROR)) {
        for (Mutant mutant : Mutants.of(example, read(example).model())) {
          if (number++ % every == 0) {
            judge(mutant, before);
          }
        }
      }
    }

    // then
    counts.forEach((outcome, count) -> System.out.println(count + " mutants: " + outcome));
    assertEquals(List.of(), missed);
    assertTrue(counts.getOrDefault(CAUGHT, 0) * every >= 300, counts::toString);
  }

  private void judge(Mutant mutant, List<Diagnostic> before) {
    List<String> known = before.stream().map(Diagnostic::message).toList();
    if (diagnose(mutant.text()).stream().anyMatch(found -> !known.contains(found.message()))) {
      counts.merge(CAUGHT, 1, Integer::sum);
    } else if (mutant.excuse().isEmpty()) {
      missed.add(mutant.change() + " in\n" + mutant.text());
    } else {
      String effect = failsTest(read(mutant.text()).model()) ? "; a test of the example fails" : "";
      counts.merge(mutant.excuse() + effect, 1, Integer::sum);
    }
  }

  private static boolean failsTest(Model model) {
    if (model.tests().isEmpty()) {
      return false;
    }
    MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD);
    TestRunner runner =
        new TestRunner(model, compiler, Dialects.NONE, new EngineTrials(model), false);
    Instant today = Instant.parse("2026-01-15T12:00:00Z");
    return model.tests().stream().anyMatch(test -> !runner.run(test, today).passed());
  }

  private static List<Diagnostic> diagnose(String text) {
    ReadResult read = read(text);
    return read.hasErrors() ? read.diagnostics() : Checker.check(read.model(), Sources.of(FILE));
  }

  private static ReadResult read(String text) {
    return new SourceReader().read(new SourceText(FILE, text));
  }

  private static List<String> examples() throws IOException {
    List<String> examples = new ArrayList<>();
    try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
      for (Path page : pages.filter(MutationTest::isGuide).sorted().toList()) {
        BLOCK.matcher(Files.readString(page)).results().forEach(it -> examples.add(it.group(1)));
      }
    }
    for (String folders : EXAMPLES) {
      List<Model> models = new ArrayList<>();
      for (String folder : folders.split(" ", -1)) {
        models.addAll(models(ROOT.resolve("examples").resolve(folder)));
      }
      String text = LanguagePrinter.print(Model.join(models));
      assertEquals(List.of(), diagnose(text), folders);
      examples.add(text);
    }
    return examples;
  }

  private static boolean isGuide(Path page) {
    return page.toString().endsWith(".md") && !page.endsWith("reference/tasks.md");
  }

  private static List<Model> models(Path folder) throws IOException {
    List<Model> models = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file :
          files.filter(it -> it.toString().matches(".*\\.(distric|yaml)")).sorted().toList()) {
        String text = Files.readString(file);
        Map<String, String> beside = new TreeMap<>();
        for (String name : CsvTables.mentioned(text)) {
          if (Files.exists(file.resolveSibling(name))) {
            beside.put(name, Files.readString(file.resolveSibling(name)));
          }
        }
        SourceText source = new SourceText(file.toString(), text, beside);
        models.add(new SourceReader().read(source).model());
      }
    }
    return models;
  }
}
