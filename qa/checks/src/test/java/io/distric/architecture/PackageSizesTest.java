package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PackageSizesTest {

  @ParameterizedTest
  @ValueSource(strings = {"rule-dsl", "runtime/clients/java-worker", "verticles/server"})
  void shouldFindALargePackageInAnyModule(String module) {
    // given
    List<String> paths = files(module + "/src/main/java", 36);

    // when
    List<String> problems = PackageSizes.check(paths, Map.of());

    // then
    assertEquals(List.of("io.shop has 36 files; 35 are allowed: split it by subject"), problems);
    assertEquals(List.of(), PackageSizes.check(paths.subList(0, 35), Map.of()));
  }

  @Test
  void shouldNotCountTests() {
    // when
    List<String> problems = PackageSizes.check(files("rule-dsl/src/test/java", 36), Map.of());

    // then
    assertEquals(List.of(), problems);
  }

  @Test
  void shouldAcceptAListedPackageWithItsExactSize() {
    // when
    List<String> problems = checkWithAnExceptionOf40(40);

    // then
    assertEquals(List.of(), problems);
  }

  @ParameterizedTest
  @CsvSource({
    "41, io.shop has 41 files; 40 are allowed: split it by subject",
    "39, io.shop has 39 files; lower its exception from 40 to 39",
    "35, io.shop has 35 files; remove its exception",
    "0, io.shop does not exist; remove its exception"
  })
  void shouldFindAListedPackageWithAnotherSize(int count, String problem) {
    // when
    List<String> problems = checkWithAnExceptionOf40(count);

    // then
    assertEquals(List.of(problem), problems);
  }

  private static List<String> checkWithAnExceptionOf40(int count) {
    return PackageSizes.check(files("rule-dsl/src/main/java", count), Map.of("io.shop", 40));
  }

  private static List<String> files(String root, int count) {
    return IntStream.range(0, count).mapToObj(i -> root + "/io/shop/Part" + i + ".java").toList();
  }
}
