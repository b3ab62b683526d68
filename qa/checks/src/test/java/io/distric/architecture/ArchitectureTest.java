package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class ArchitectureTest {

  private static final String ROOT = "io.distric";
  private static final String PLANTED = "io.distric.architecture.planted";
  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains("/test-classes/"))
          .importPackages(ROOT);
  private static final JavaClasses PLANTED_CLASSES =
      new ClassFileImporter().importPackages(PLANTED);

  /**
   * A rule for the real classes, the same rule for the planted violations, and the classes or
   * methods that it must report there.
   */
  private record Case(String name, ArchRule real, ArchRule planted, List<String> found) {}

  @TestFactory
  Stream<DynamicTest> shouldHoldForOurClasses() {
    return cases().map(c -> DynamicTest.dynamicTest(c.name, () -> c.real.check(OURS)));
  }

  @TestFactory
  Stream<DynamicTest> shouldFindThePlantedViolations() {
    return cases().map(c -> DynamicTest.dynamicTest(c.name, () -> checkFound(c)));
  }

  @Test
  void shouldLetLaunchWireTheVerticles() {
    // when
    EvaluationResult result =
        new DependencyRules(PLANTED).verticlesUseLowerLayers().evaluate(PLANTED_CLASSES);

    // then
    assertTrue(result.getFailureReport().getDetails().stream().noneMatch(d -> d.contains("Wires")));
  }

  @Test
  void shouldKeepCyclesOfClassesSmall() throws IOException {
    // given
    Map<String, Integer> files = PackageSizes.count(Repository.here().texts(".java").keySet());

    // when
    List<String> problems = ClassCycles.check(OURS, files);

    // then
    assertEquals(List.of(), problems);
  }

  @Test
  void shouldSeeTheClassesOfEveryModule() {
    for (String name : List.of("grammar", "dsl", "task.api", "protocol", "verticle")) {
      String packageName = ROOT + "." + name;
      assertTrue(
          OURS.stream().anyMatch(type -> type.getPackageName().startsWith(packageName)),
          packageName + " has no classes: the rules would check nothing");
    }
  }

  private static Stream<Case> cases() {
    return Stream.of(dependencyCases(), subpackageCases(), determinismCases(), threadCases())
        .flatMap(Function.identity());
  }

  private static Stream<Case> dependencyCases() {
    return Stream.of(
        dependency(
            "direction of dependencies", DependencyRules::direction, "UsesVerticle", "UsesCore"),
        dependency("no threads in rule-dsl", DependencyRules::ruleDslStandsAlone, "UsesThread"),
        dependency(
            "task-api uses only the JDK", DependencyRules::taskApiNeedsOnlyTheJdk, "UsesLogger"),
        dependency(
            "no Vert.x in the engine",
            DependencyRules::noVertxInPurePackages,
            "UsesVertx",
            "WatchesWithVertx"),
        dependency("Ratis only in replica", DependencyRules::ratisOnlyInReplica, "UsesRatis"),
        dependency(
            "internals of Vert.x in one package",
            DependencyRules::vertxInternalsInOnePackage,
            "UsesInternals"),
        dependency("ANTLR only in readers", DependencyRules::antlrOnlyInReaders, "UsesAntlr"),
        dependency("MVEL only in its adapter", DependencyRules::mvelOnlyInAdapter, "UsesMvel"),
        dependency(
            "layers of verticles",
            DependencyRules::verticlesUseLowerLayers,
            "UsesIngest",
            "UsesOwnLayer"),
        dependency("each package has a layer", DependencyRules::verticlesAreInLayers, "HasNoLayer"),
        dependency("layers of formats", DependencyRules::formatsUseLowerLayers, "UsesMessage"),
        dependency(
            "layers of the engine",
            DependencyRules::engineUsesLowerLayers,
            "PlanUsesState",
            "StateDecides",
            "UsesFacade"),
        dependency(
            "each engine package has a layer",
            DependencyRules::engineIsInLayers,
            "OutsideOfLayers"),
        dependency("state only in the engine", DependencyRules::stateStaysInEngine, "ChangesState"),
        dependency("no server in commands", DependencyRules::commandLineUsesNoServer, "UsesServer"),
        dependency("no commands in routes", DependencyRules::routesSendNoCommands, "SendsCommand"),
        dependency(
            "no package cycles",
            DependencyRules::noPackageCycles,
            "NeedsTelemetry",
            "NeedsConfig"));
  }

  private static Stream<Case> subpackageCases() {
    return Stream.of(
        dependency(
            "layers of the catalog",
            DependencyRules::catalogIsInLayers,
            "LogUsesFolder",
            "UnlistedSubject"),
        dependency("layers of the checks", DependencyRules::checksAreInLayers, "UnlistedCheck"),
        dependency("layers of decisions", DependencyRules::decisionsAreInLayers, "DraftUsesLegacy"),
        dependency("layers of the state", DependencyRules::stateIsInLayers, "StepUsesState"),
        dependency(
            "old rules are closed", DependencyRules::legacyRulesAreClosed, "DraftUsesLegacy"),
        dependency("layers of the logs", DependencyRules::replicaIsInLayers, "UnlistedPart"),
        dependency("layers of storage", DependencyRules::storageIsInLayers, "FormatUsesJournal"),
        dependency("layers of tasks", DependencyRules::tasksAreInLayers, "ClientUsesRunner"),
        dependency("layers of ingest", DependencyRules::ingestIsInLayers, "ProtocolUsesVerticle"));
  }

  private static Stream<Case> threadCases() {
    ThreadRules real = new ThreadRules(ROOT);
    ThreadRules planted = new ThreadRules(PLANTED);
    return Stream.of(
        new Case(
            "schedulers only in Jobs",
            real.noSchedulers(),
            planted.noSchedulers(),
            List.of(".scheduler()", ".timer()")),
        new Case(
            "other threads only with a reason",
            real.onlyListedThreads(),
            planted.onlyListedThreads(),
            List.of(".pool()", ".executor()", ".thread()", ".virtual()", ".reference()")));
  }

  private static Stream<Case> determinismCases() {
    return Stream.of(
        determinism(
            "no unordered tables",
            DeterminismRules::noUnorderedTables,
            ".hashMap()",
            ".hashSet()",
            ".setOf()",
            ".mapOf()",
            ".toSet()",
            ".toMap()"),
        determinism("no clocks", DeterminismRules::noClocks, ".wallClock()", ".nanos()", ".now()"),
        determinism(
            "no random numbers", DeterminismRules::noRandomNumbers, ".random()", ".randomId()"),
        determinism(
            "no default locale",
            DeterminismRules::noDefaultLocale,
            ".lower()",
            ".format(",
            ".locale()"),
        determinism("no parallel streams", DeterminismRules::noParallelStreams, ".parallel()"),
        determinism(
            "no floating point", DeterminismRules::noFloatingPoint, "Nondeterministic.floating"));
  }

  private static Case dependency(
      String name, Function<DependencyRules, ArchRule> rule, String... found) {
    ArchRule real = rule.apply(new DependencyRules(ROOT));
    return new Case(name, real, rule.apply(new DependencyRules(PLANTED)), List.of(found));
  }

  private static Case determinism(
      String name, Function<DeterminismRules, ArchRule> rule, String... found) {
    ArchRule real = rule.apply(new DeterminismRules(ROOT));
    return new Case(name, real, rule.apply(new DeterminismRules(PLANTED)), List.of(found));
  }

  private static void checkFound(Case rule) {
    String report = rule.planted.evaluate(PLANTED_CLASSES).getFailureReport().toString();
    for (String violation : rule.found) {
      assertTrue(report.contains(violation), () -> violation + " is not reported in:\n" + report);
    }
  }
}
