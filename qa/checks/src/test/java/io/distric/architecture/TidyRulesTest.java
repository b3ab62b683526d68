package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each rule of {@link TidyTest} finds violations, and nothing else. */
final class TidyRulesTest {

  private static final String MAIN = "runtime/core/src/main/java/io/distric/message/Planted.java";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "core/src/test/java/A.java       | Thread.sleep(10)              | await the condition",
        "core/src/test/java/A.java       | TimeUnit.SECONDS.sleep(1)     | await the condition",
        "core/src/test/java/A.java       | new Random().nextInt()        | random.Seed",
        "core/src/test/java/A.java       | new SplittableRandom()        | random.Seed",
        "core/src/test/java/A.java       | new Random(System.nanoTime()) | random.Seed",
        "core/src/test/java/A.java       | long seed = System.nanoTime() | random.Seed",
        "core/src/test/java/A.java       | ThreadLocalRandom.current()   | random.Seed",
        "core/src/test/java/A.java       | Collections.shuffle(list)     | random.Seed",
        "core/src/test/java/A.java       | Long.getLong(\"distric.seed\") | random.Seed",
        "core/src/main/java/A.java       | System.currentTimeMillis()    | InstantSource",
        "core/src/main/java/A.java       | System.out.println(1)         | SLF4J",
        "core/src/main/java/A.java       | String.format(\"%d\", 1)      | Locale.ROOT",
        "core/src/main/java/A.java       | Math.random()                 | RandomGenerator",
        "core/src/main/java/A.java       | new Random().nextInt()        | RandomGenerator",
        "core/src/main/java/A.java       | new Thread(null).start()      | name the thread",
        "core/src/main/java/A.java       | System.getenv(\"A\")          | io.distric.config",
        "verticles/src/main/java/A.java  | synchronized (this) {}        | confine the state",
        "verticles/cli/src/main/A.java   | synchronized (this) {}        | confine the state",
      })
  void shouldBanTheCallAndSayWhatToWrite(String path, String code, String instead) {
    // when
    List<Finding> findings = BannedUse.check(parse(path, method("run", code + ";")));

    // then
    assertEquals(1, findings.size(), findings::toString);
    assertTrue(findings.getFirst().problem().contains(instead), findings::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "core/src/main/java/A.java                | String.format(Locale.ROOT, \"%d\", 1)",
        "core/src/main/java/A.java                | /* System.out */ log(\"Thread.sleep(1)\")",
        "verticles/io/distric/verticle/cli/A.java | System.out.println(1)",
        "core/src/test/java/A.java                | new Random(Seed.get())",
        "core/src/main/java/config/A.java         | System.getenv(\"A\")",
      })
  void shouldLeaveTheRestAlone(String path, String code) {
    assertEquals(List.of(), BannedUse.check(parse(path, method("run", code + ";"))));
  }

  @Test
  void shouldAskForTheTagOfATestThatNeedsABroker() {
    // given
    String text = "class ATest { Object broker = %sBroker.start(dir); }".formatted("Kafka");

    // when
    List<Finding> findings = OtherPrograms.check("ATest.java", text);

    // then
    assertEquals(1, findings.size(), findings::toString);
    assertEquals(List.of(), OtherPrograms.check("ATest.java", "@Tag(\"all\") " + text));
  }

  @Test
  void shouldAskForTheTagOfATestThatNeedsLinux() {
    // given
    String text = "class ATest { String host = \"127.0.0.12\"; }";

    // when
    List<Finding> findings = OtherPrograms.check("ATest.java", text);

    // then
    assertEquals(1, findings.size(), findings::toString);
    assertEquals(List.of(), OtherPrograms.check("ATest.java", "@Tag(\"linux\") " + text));
    assertEquals(List.of(), OtherPrograms.check("ATest.java", text.replace("12\"", "1\"")));
  }

  @Test
  void shouldBanSynchronizedMethodsInVerticles() {
    // given
    String text = "class A { synchronized void run() {} }";

    // then
    assertEquals(1, BannedUse.check(parse("verticles/src/main/java/A.java", text)).size());
    assertEquals(0, BannedUse.check(parse("runtime/core/src/main/java/A.java", text)).size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"TextUtil", "TextUtils", "TaskHelper", "TaskManager", "TaskCommon", "TaskImpl"})
  void shouldRefuseEmptySuffixes(String name) {
    assertEquals(1, TypeNames.check(parse(MAIN, "class " + name + " {}")).size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"DefaultTask", "AbstractTask", "BaseTask", "CommonTask"})
  void shouldRefuseEmptyPrefixes(String name) {
    assertEquals(1, TypeNames.check(parse(MAIN, "class " + name + " {}")).size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Task", "Base64Text", "Default", "Baseline", "Implication"})
  void shouldAcceptNamesOfConcepts(String name) {
    assertEquals(List.of(), TypeNames.check(parse(MAIN, "class " + name + " {}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "public class A {}                                    | 1",
        "/* comment */ public class A {}                      | 1",
        "/** A. */ public interface A { enum B {} }           | 1",
        "/** A. */ public class A { public record B() {} }    | 1",
        "/** A. */ public class A { record B() {} }           | 0",
        "class A { public record B() {} }                     | 0",
      })
  void shouldFindPublicTypesWithoutJavadoc(String text, int findings) {
    assertEquals(findings, TypeJavadoc.check(parse(MAIN, text)).size());
    assertEquals(List.of(), TypeJavadoc.check(parse("core/src/test/java/A.java", text)));
  }

  @Test
  void shouldFindLongFilesAndMethods() {
    // given
    String longMethod = method("tooLong", "run();\n".repeat(61));
    String longFile = "class A {}\n" + "\n".repeat(500);

    // then
    assertProblem("method tooLong has 63 lines, 60 are allowed", longMethod);
    assertProblem("file has 501 lines, 500 are allowed", longFile);
  }

  @Test
  void shouldAllowALongTableOfConstantsWithoutMuchCode() {
    // given
    String table = "enum A {\n" + "CONSTANT,\n".repeat(600) + ";";

    // then
    assertEquals(List.of(), LengthLimits.check(parse(MAIN, table + "void run() {} }")));
    assertProblem("file has 703 lines", table + "void run() {}\n".repeat(101) + "}");
  }

  @Test
  void shouldFindBrokenLinks() {
    // given
    Map<String, String> documents =
        Map.of(
            "README.md",
            "# Top\n[good](docs/a.md) [bad](docs/b.md) [there](docs/a.md#two-words) [x](#none)",
            "docs/a.md",
            "## Two words\n[up](../README.md#top) [web](https://example.org/x)\n"
                + "```\n[code](none.md)\n```\n`[code](none.md)` [bad](none.md)");

    // when
    List<Finding> findings =
        new DocLinks(documents, Set.of("README.md", "docs/a.md")::contains).check();

    // then
    Set<String> expected =
        Set.of(
            "README.md:2: the link to docs/b.md leads nowhere",
            "README.md:2: the link to #none leads nowhere",
            "docs/a.md:6: the link to none.md leads nowhere");
    assertEquals(expected, Set.copyOf(findings.stream().map(Finding::toString).toList()));
  }

  @Test
  void shouldFindPagesThatTheIndexOmitsOrRepeats() {
    // given
    Map<String, String> documents =
        Map.of(
            "README.md", "",
            "docs/README.md", "[a](a.md) [b](b.md) [b](b.md) [c](c.md#part) [d](d/README.md)",
            "docs/a.md", "",
            "docs/b.md", "",
            "docs/c.md", "",
            "docs/d/README.md", "[e](e.md) [a](../a.md)",
            "docs/d/e.md", "",
            "docs/d/f.md", "");

    // when
    List<Finding> findings = ManualIndex.check(documents);

    // then
    assertEquals(
        List.of(
            "docs/README.md:1: link to b.md once, not 2 times",
            "docs/README.md:1: link to c.md once, not 0 times",
            "docs/d/README.md:1: link to f.md once, not 0 times"),
        findings.stream().map(Finding::toString).toList());
  }

  private static void assertProblem(String expected, String text) {
    List<Finding> findings = LengthLimits.check(parse(MAIN, text));
    assertEquals(1, findings.size(), findings::toString);
    assertTrue(findings.getFirst().problem().contains(expected), findings::toString);
  }

  private static JavaText parse(String path, String text) {
    return JavaText.parse(Map.of(path, text)).getFirst();
  }

  private static String method(String name, String body) {
    return "class A { void %s() {\n%s} }".formatted(name, body);
  }
}
