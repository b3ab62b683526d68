package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Test.Expectation.Ended;
import io.distric.dsl.ast.Workflow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Only {@code LaterClauses} knows how a record stores a clause for which it has no component, and
 * no other class can lose such a clause.
 */
final class HiddenClausesTest {

  private static final String OWNER = "io.distric.dsl.ast.LaterClauses";

  /** A literal with NUL before a name, or the public constant with such a key. */
  private static final Pattern KEY =
      Pattern.compile("\"\\\\(0{1,3}|u0000)[A-Za-z]|\\bEnded\\s*\\.STATE\\b");

  private static final Set<String> FILES_WITH_KEYS =
      Set.of(
          "rule-dsl/src/main/java/io/distric/dsl/ast/LaterClauses.java",
          // The ids of the shadow rules that measure coverage.
          "rule-dsl/src/main/java/io/distric/dsl/testing/CoverageProbes.java",
          // The name under which lists of instances find approvals.
          "runtime/core/src/main/java/io/distric/api/InstanceFilter.java");

  /** The accessors that return hidden elements too. */
  private static final Set<String> STORED_LISTS =
      Set.of(Workflow.class.getName() + ".defaults()", Ended.class.getName() + ".output()");

  /** These packages create declarations from the text of a file. */
  private static final Set<String> READERS =
      Set.of("io.distric.dsl.read.language", "io.distric.dsl.read.mapping");

  /** These methods create a declaration that is not a copy. */
  private static final Set<String> CREATORS =
      Set.of(
          "io.distric.workflow.plan.WorkflowPlan.unusable",
          "io.distric.dsl.paths.MessageProposal.hint",
          "io.distric.dsl.read.dmn.DmnFile.source");

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains("/test-classes/"))
          .importPackages("io.distric");

  /** The records that use {@code LaterClauses}. */
  private static final Set<String> CARRIERS =
      OURS.stream()
          .filter(type -> !isOwner(type))
          .filter(
              type ->
                  type.getAccessesFromSelf().stream().anyMatch(it -> isOwner(it.getTargetOwner())))
          .map(JavaClass::getName)
          .collect(Collectors.toUnmodifiableSet());

  @Test
  void shouldKeepHiddenKeysInOneClass() throws IOException {
    // when
    Set<String> files =
        Repository.here().texts(".java").entrySet().stream()
            .filter(file -> file.getKey().contains("/src/main/"))
            .filter(file -> KEY.matcher(file.getValue()).find())
            .map(Map.Entry::getKey)
            .collect(Collectors.toUnmodifiableSet());

    // then
    assertEquals(FILES_WITH_KEYS, files, "add a slot to LaterClauses instead of a hidden key");
  }

  @Test
  void shouldLetOnlyRecordsUseTheSlots() {
    assertTrue(CARRIERS.contains(Ended.class.getName()), CARRIERS::toString);
    assertEquals(List.of(), CARRIERS.stream().filter(it -> !OURS.get(it).isRecord()).toList());
  }

  @Test
  void shouldLetOnlyARecordCopyItself() {
    assertEquals(List.of(), copies(OURS), "add a method with… to the record, and call it");
  }

  @Test
  void shouldLetOnlyARecordReadItsStoredList() {
    assertEquals(List.of(), storedReads(OURS), "call taskDefaults() or expectedOutput()");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\\0carry\"", "\"\\000carry\"", "\"\\u0000carry\"", "Ended.STATE"})
  void shouldFindAPlantedKey(String code) {
    assertTrue(KEY.matcher(code).find());
  }

  @Test
  void shouldFindAPlantedCopyAndPlantedReads() {
    // when
    JavaClasses planted = new ClassFileImporter().importClasses(Planted.class);

    // then
    assertEquals(1, copies(planted).size(), copies(planted)::toString);
    assertEquals(2, storedReads(planted).size(), storedReads(planted)::toString);
  }

  private static List<String> copies(JavaClasses classes) {
    return accessesOfOthers(classes).stream()
        .filter(it -> it.getName().equals("<init>"))
        .filter(it -> CARRIERS.contains(it.getTargetOwner().getName()))
        .filter(it -> !READERS.contains(it.getOriginOwner().getPackageName()))
        .filter(
            it ->
                !CREATORS.contains(it.getOriginOwner().getName() + "." + it.getOrigin().getName()))
        .map(JavaAccess::getDescription)
        .toList();
  }

  private static List<String> storedReads(JavaClasses classes) {
    return accessesOfOthers(classes).stream()
        .filter(it -> STORED_LISTS.contains(it.getTarget().getFullName()))
        .map(JavaAccess::getDescription)
        .toList();
  }

  private static List<JavaAccess<?>> accessesOfOthers(JavaClasses classes) {
    return classes.stream()
        .<JavaAccess<?>>flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(it -> !it.getOriginOwner().equals(it.getTargetOwner()))
        .toList();
  }

  private static boolean isOwner(JavaClass type) {
    return type.getName().equals(OWNER) || type.getName().startsWith(OWNER + "$");
  }

  /** Violates the rules for copies and for stored lists. */
  static final class Planted {

    Schema copy(Schema old) {
      return new Schema(old.name(), old.fields(), old.match(), old.key(), old.span());
    }

    int outputs(Ended ended) {
      return ended.output().size();
    }

    Function<Workflow, Options> defaults() {
      return Workflow::defaults;
    }
  }
}
