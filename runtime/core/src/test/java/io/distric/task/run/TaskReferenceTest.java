package io.distric.task.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.tasks.TaskChecker;
import io.distric.command.TaskOwners;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescription.Origin;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.task.TaskTraits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that {@code docs/reference/tasks.md} contains all tasks and error codes. */
final class TaskReferenceTest {

  private static final Path REFERENCE = Path.of("../../docs/reference/tasks.md");
  private static final Pattern SECTION = Pattern.compile("(?ms)^## (\\S+)\n(.*?)(?=^## |\\z)");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\|");
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```distric\n(.*?)^```$");

  /** Run with {@code -Ddistric.docs.update=true} to write the tables. */
  @Test
  void shouldHaveTheTablesOfTheDescriptions() throws IOException {
    String current = TaskSections.update(Files.readString(REFERENCE));
    if (Boolean.getBoolean("distric.docs.update")) {
      Files.writeString(REFERENCE, current);
    }

    assertEquals(current, Files.readString(REFERENCE));
  }

  @Test
  void shouldHaveASectionWithAnExampleForEveryTask() throws IOException {
    Map<String, String> sections = sections();
    sections.remove("Errors");

    assertEquals(
        TaskDescriptions.ALL.stream().map(TaskDescription::type).toList(),
        List.copyOf(sections.keySet()));
    sections.forEach(
        (type, text) -> {
          assertTrue(text.contains("<!-- generated: " + type + " -->"), type);
          assertExample(type, text);
        });
  }

  @Test
  void shouldDescribeEveryBuiltInTask() {
    TaskRegistry registry = TaskRegistry.load(NodeConfig.defaults().execute());

    for (String type : registry.types()) {
      assertEquals(
          registry.isHideable(type) ? Origin.HIDEABLE : Origin.RESERVED,
          TaskDescriptions.of(type).orElseThrow().origin(),
          type);
    }
  }

  @Test
  void shouldRememberTheOwnerOfEveryNameThatUsersCanHave() {
    for (TaskDescription task : TaskDescriptions.ALL) {
      assertEquals(task.origin().isHideable(), TaskOwners.ALL.contains(task.type()), task.type());
      assertTrue(TaskTraits.level(task.type()) > 0, "TaskTraits lacks " + task.type());
    }
  }

  @Test
  void shouldKeepTheReleasedGroupsAndTraits() {
    assertEquals(
        List.of(
            "own-task-types-undecided [http.delete, http.head, http.options, http.patch, http.put,"
                + " kafka.send, message.send, mqtt.send, sql.transaction, table.delete, table.put]",
            "own-task-types-undecided-7 [decision.evaluate]",
            "own-task-types-undecided-9 [table.get, workers.list]"),
        TaskOwners.GROUPS.stream()
            .limit(3)
            .map(it -> it.undecidedKey() + " " + it.types())
            .toList());
    assertEquals(
        "[core.echo, core.fail, core.noop, core.sleep, decision.evaluate, http.get, http.head,"
            + " http.options, table.get, workers.list]",
        TaskDescriptions.ALL.stream()
            .map(TaskDescription::type)
            .filter(
                it ->
                    !TaskDescriptions.isAddition(it)
                        && TaskTraits.effect(it) == TaskTraits.Effect.NONE)
            .toList()
            .toString());
  }

  @Test
  void shouldListEveryErrorCode() throws IOException {
    Set<String> codes = new TreeSet<>(TaskError.codes());
    codes.addAll(List.of("http_3xx", "unexpected_status"));

    assertEquals(codes, new TreeSet<>(rows(sections().get("Errors"))));
  }

  @Test
  void shouldReadTheExampleOfTheSqlGuide() throws IOException {
    List<String> examples =
        matches(EXAMPLE, Files.readString(Path.of("../../docs/workflows/sql.md")));

    assertEquals(1, examples.size());
    assertReadable(examples.getFirst());
  }

  private static void assertExample(String type, String section) {
    List<String> examples = matches(EXAMPLE, section);
    assertEquals(1, examples.size(), type);
    String example = examples.getFirst();
    assertTrue(example.contains(": " + type + " "), example);
    assertReadable(example);
    TaskRegistry tasks = TaskRegistry.load(NodeConfig.defaults().execute());
    for (Workflow workflow :
        new SourceReader().read(new SourceText("a.distric", example)).model().workflows()) {
      assertEquals(List.of(), TaskChecker.checkOffline(workflow, tasks::find, "a.distric"));
    }
  }

  private static void assertReadable(String example) {
    assertEquals(
        List.of(), new SourceReader().read(new SourceText("a.distric", example)).diagnostics());
  }

  private static Map<String, String> sections() throws IOException {
    Map<String, String> sections = new LinkedHashMap<>();
    SECTION
        .matcher(Files.readString(REFERENCE))
        .results()
        .forEach(section -> sections.put(section.group(1), section.group(2)));
    return sections;
  }

  private static List<String> rows(String text) {
    return matches(ROW, text);
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map((MatchResult found) -> found.group(1)).toList();
  }
}
