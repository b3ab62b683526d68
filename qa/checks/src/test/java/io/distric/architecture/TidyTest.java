package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the source files and documents. {@link TidyRulesTest} tests the rules themselves. */
final class TidyTest {

  private static final Repository REPOSITORY = Repository.here();
  private static List<JavaText> files;

  @Test
  void shouldKeepFilesAndMethodsShort() {
    assertNone(files.stream().flatMap(file -> LengthLimits.check(file).stream()).toList());
  }

  @Test
  void shouldKeepPackagesSmall() {
    assertEquals(List.of(), PackageSizes.check(files.stream().map(JavaText::path).toList()));
  }

  @Test
  void shouldMakeNoBannedCalls() {
    assertNone(files.stream().flatMap(file -> BannedUse.check(file).stream()).toList());
  }

  @Test
  void shouldNameTypesAfterConcepts() {
    assertNone(files.stream().flatMap(file -> TypeNames.check(file).stream()).toList());
  }

  @Test
  void shouldDocumentPublicTypes() {
    assertNone(files.stream().flatMap(file -> TypeJavadoc.check(file).stream()).toList());
  }

  @Test
  void shouldTagTestsThatNeedOtherPrograms() throws IOException {
    assertNone(
        REPOSITORY.texts(".java").entrySet().stream()
            .flatMap(file -> OtherPrograms.check(file.getKey(), file.getValue()).stream())
            .toList());
  }

  @Test
  void shouldLeaveThePathsOfTheApiToTheJavaClient() throws IOException {
    Map<String, String> commands = new TreeMap<>(REPOSITORY.texts(".java"));
    commands.keySet().removeIf(path -> !path.contains("/src/main/java/io/distric/verticle/cli/"));
    assertTrue(commands.size() > 20, commands.keySet()::toString);
    commands.values().removeIf(text -> !text.contains("api/v1"));
    assertEquals(Set.of(), commands.keySet(), "add a method to io.distric.client instead");
  }

  @Test
  void shouldLinkOnlyToWhatIsThere() throws IOException {
    assertNone(new DocLinks(REPOSITORY.texts(".md"), REPOSITORY::exists).check());
  }

  @Test
  void shouldListEachPageOfTheManualOnce() throws IOException {
    assertNone(ManualIndex.check(REPOSITORY.texts(".md")));
  }

  @BeforeAll
  static void parse() throws IOException {
    files = JavaText.parse(REPOSITORY.texts(".java"));
    assertTrue(files.size() > 20, () -> "the work tree looks empty: " + files.size() + " files");
  }

  private static void assertNone(List<Finding> findings) {
    assertTrue(
        findings.isEmpty(),
        () ->
            findings.stream()
                .map(Finding::toString)
                .collect(Collectors.joining("\n", findings.size() + " things to tidy:\n", "")));
  }
}
