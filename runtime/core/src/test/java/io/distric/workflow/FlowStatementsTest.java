package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.FlowText;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the conditions that {@code explain} and the console print with runs in the engine. */
@Tag("slow")
final class FlowStatementsTest {

  private static final int RUNS_MAX = 5_000;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "billing/catalog",
        "fleet/catalog",
        "loans/catalog",
        "payments/workflows",
        "scoring",
        "shop/catalog",
        "vertx/catalog",
        "worker-node/catalog"
      })
  void shouldShowEachStatementAboutAnExampleInARun(String folder) throws IOException {
    List<Workflow> catalog = read(Path.of("../../examples", folder));
    assertFalse(catalog.isEmpty());
    for (Workflow workflow : catalog) {
      // given
      Statements statements = new Statements(workflow, workflow.id());
      ObservedRuns runs = new ObservedRuns(workflow, catalog, Seed.random());

      // when
      for (int i = 0; i < 20 || (i < RUNS_MAX && !statements.unseen.isEmpty()); i++) {
        runs.next().forEach(statements::check);
      }

      // then
      assertEquals(Set.of(), statements.unseen, workflow.id());
    }
  }

  @Test
  void shouldContradictNoStatementAboutRandomWorkflows() {
    SplittableRandom random = Seed.random();
    int workflows = Cases.of(40, 100);
    int checked = 0;
    for (int i = 0; i < workflows; i++) {
      // given
      String source = new RandomOutcomes(random).workflow();
      List<Workflow> catalog = TestWorld.read(source);
      Statements statements = new Statements(catalog.getFirst(), source);
      ObservedRuns runs = new ObservedRuns(catalog.getFirst(), catalog, random);

      // when
      for (int j = 0; j < 10; j++) {
        runs.next().forEach(statements::check);
      }
      checked += statements.checked;
    }

    // then
    assertTrue(checked > workflows, checked + " statements were checked");
  }

  private static List<Workflow> read(Path folder) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        texts.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    List<Model> models = new ArrayList<>();
    texts.forEach(
        (name, text) -> {
          if (name.endsWith(".distric") || name.endsWith(".yaml")) {
            models.add(new SourceReader().read(new SourceText(name, text, texts)).model());
          }
        });
    Model model = Model.join(models);
    return model.workflows().stream().map(new WorkflowConstants(model)::bind).toList();
  }

  /** The printed lines of a workflow. */
  private static final class Statements {

    private final Map<String, List<String>> lines = new TreeMap<>();
    private final String description;

    /** The steps, and the outcomes of their lines with "also", that no run has shown yet. */
    private final Set<String> unseen = new TreeSet<>();

    private int checked;

    Statements(Workflow workflow, String description) {
      this.description = description;
      FlowText text = new FlowText(new Flow(workflow), Integer.MAX_VALUE);
      // The record of an instance does not list its switches, and each 'if' is one.
      List<Step> steps = GraphForm.of(workflow).allSteps();
      List<Step> switches = steps.stream().filter(Step.Switch.class::isInstance).toList();
      for (Step step : steps) {
        List<String> own = new ArrayList<>(text.conditions(step.id()));
        own.addAll(text.conditionsWithOrder(step.id()));
        switches.forEach(it -> own.removeIf(line -> isAbout(line, (Step.Switch) it)));
        lines.put(step.id(), own);
      }
      switches.forEach(it -> lines.remove(it.id()));
      unseen.addAll(lines.keySet());
      lines.forEach(
          (step, own) ->
              own.stream()
                  .filter(it -> it.startsWith("also "))
                  .flatMap(Statements::outcomes)
                  .forEach(it -> unseen.add(step + ": " + it)));
    }

    private static boolean isAbout(String line, Step.Switch choice) {
      return Unnamed.IF.marks(choice)
          ? condition(line).equals(condition(ExpressionPrinter.print(choice.on())))
          : line.contains(" if " + choice.id() + " ");
    }

    /** Gives a condition and its negation the same text. */
    private static String condition(String text) {
      return text.replaceAll("^only if |not |[()]", "").replace("!=", "==");
    }

    void check(ObservedRuns.Run run) {
      unseen.remove(run.step());
      run.outcomes().forEach(it -> unseen.remove(run.step() + ": " + it));
      for (String line : lines.getOrDefault(run.step(), List.of())) {
        if (line.equals("never") || line.startsWith("only if ")) {
          checked++;
          assertTrue(
              outcomes(line).anyMatch(run.outcomes()::contains),
              () -> run + " contradicts '" + line + "' in " + description);
        }
      }
    }

    private static Stream<String> outcomes(String line) {
      String[] halves = line.split(", or if ", 2);
      if (halves.length == 2) {
        return Stream.concat(outcomes(halves[0]), outcomes("only if " + halves[1]));
      }
      String[] words = line.split(" ", 4);
      if (line.startsWith("also before ")) {
        return Stream.of(words[2] + " ends the workflow");
      }
      return line.startsWith("only if ") || line.startsWith("also if ")
          ? Stream.of(words[3].split(" or ")).map(it -> words[2] + " " + it)
          : Stream.of();
    }
  }
}
