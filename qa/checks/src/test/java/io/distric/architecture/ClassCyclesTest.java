package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClassCyclesTest {

  private static final String PLANTED = "io.distric.architecture.planted.workflow.state";
  private static final JavaClasses CLASSES = new ClassFileImporter().importPackages(PLANTED);
  private static final String CYCLE =
      PLANTED + " has a cycle of 3 classes [CycleFirst, CycleSecond, CycleThird]; ";

  @Test
  void shouldFindACycleAboveTheLimit() {
    // when
    List<String> problems = check(2, Map.of());

    // then
    assertEquals(List.of(CYCLE + "2 are allowed: split it by subject"), problems);
    assertEquals(List.of(), check(3, Map.of()));
  }

  @Test
  void shouldAcceptAListedCycleWithItsExactSize() {
    // when
    List<String> problems = check(2, Map.of(PLANTED, 3));

    // then
    assertEquals(List.of(), problems);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2, 2 are allowed: split it by subject",
    "2, 4, lower its exception from 4 to 3",
    "3, 4, remove its exception"
  })
  void shouldFindAListedCycleWithAnotherSize(int limit, int listed, String advice) {
    // when
    List<String> problems = check(limit, Map.of(PLANTED, listed));

    // then
    assertEquals(List.of(CYCLE + advice), problems);
  }

  @Test
  void shouldAskForTheClassesOfAPackageThatCanHaveALargeCycle() {
    // given
    Map<String, Integer> files = Map.of("io.small", 30, "io.large", 31);

    // when
    List<String> problems =
        ClassCycles.check(CLASSES, files, new PackageLimit(ClassCycles::limitOf, Map.of()));

    // then
    assertEquals(
        List.of(
            "io.large has 31 files, but its cycles are unknown; let qa/checks depend on its"
                + " module"),
        problems);
  }

  @ParameterizedTest
  @CsvSource({
    "io.distric.workflow.state, 15",
    "io.distric.workflow.state.instance, 15",
    "io.distric.workflow.state.ending, 1",
    "io.distric.workflow.decide.ending, 1",
    "io.distric.workflow.statement, 30",
    "io.distric.workflow, 30",
    "io.distric.dsl.check, 30"
  })
  void shouldHaveALowerLimitInAndBelowTheStateOfTheEngine(String name, int limit) {
    assertEquals(limit, ClassCycles.limitOf(name));
  }

  private static List<String> check(int limit, Map<String, Integer> exceptions) {
    return ClassCycles.check(CLASSES, Map.of(PLANTED, 5), new PackageLimit(_ -> limit, exceptions));
  }
}
