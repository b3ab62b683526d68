package io.distric.catalog.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import io.distric.task.HideableTask;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.run.TaskRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TaskCheckerTest {

  /** A built-in task of a later release. */
  private static final class Mail implements HideableTask {
    @Override
    public String name() {
      return "http.put";
    }

    @Override
    public List<String> validate(Map<String, Object> constants) {
      return List.of("it has no recipient");
    }

    @Override
    public TaskOutcome execute(TaskContext context) {
      return TaskOutcome.completed();
    }
  }

  @Test
  void shouldAcceptAWorkflowThatMayMeanTheTypeOfAWorker() {
    // given
    SourceText text =
        new SourceText("a.distric", "workflow a { task b: http.put { url: \"u\", user: 7 } }");
    Workflow workflow = new SourceReader().read(text).model().workflows().getFirst();

    // when
    List<Diagnostic> found = TaskChecker.check(workflow, _ -> new Mail(), "a.distric");

    // then
    assertEquals(
        List.of(Severity.WARNING, Severity.WARNING),
        found.stream().map(Diagnostic::severity).toList());
  }

  @Test
  void shouldCheckNamesAndKindsOfParametersWithoutANode() {
    // given
    SourceText text =
        new SourceText("a.distric", "workflow a { task b: http.patch { ok: 404, from: {} } }");
    Workflow workflow = new SourceReader().read(text).model().workflows().getFirst();
    TaskRegistry tasks = TaskRegistry.load(NodeConfig.defaults().execute());

    // when
    List<Diagnostic> found = TaskChecker.checkOffline(workflow, tasks::find, "a.distric");

    // then
    assertEquals(
        List.of(
            "the parameter 'ok' of http.patch must be a list, but is a number",
            "http.patch has no parameter 'from'",
            "http.patch needs the parameter 'url'",
            "http.patch: ok must be a list of statuses from 200 to 599, such as [200, 404]"),
        found.stream().map(Diagnostic::message).toList());
  }

  @Test
  void shouldNotApplyTheParametersOfTheMailTaskToAWorkersType() {
    // given
    SourceText text =
        new SourceText(
            "a.distric",
            "workflow a { task b: smtp.send { to: \"Ann\", template: 7 } with { isolation:"
                + " \"process\" } }");
    Workflow workflow = new SourceReader().read(text).model().workflows().getFirst();
    TaskRegistry tasks = TaskRegistry.load(NodeConfig.defaults().execute());
    TaskTypes withWorker =
        new TaskTypes() {
          @Override
          public TaskPlugin find(String type) {
            return Objects.requireNonNull(tasks.find(type));
          }

          @Override
          public List<TaskDescription> described() {
            return KnownType.of("smtp.send", true, 1, List.of()).description().stream().toList();
          }
        };

    // then
    assertEquals(List.of(), TaskChecker.checkOffline(workflow, withWorker, "a.distric"));
    assertEquals(
        1,
        TaskChecker.checkOffline(workflow, tasks::find, "a.distric").stream()
            .filter(it -> it.message().contains("'isolation'"))
            .count());
    assertEquals(
        List.of("R816"),
        TaskChecker.checkOffline(workflow, tasks::find, "a.distric").stream()
            .map(Diagnostic::code)
            .distinct()
            .toList());
  }

  @Test
  void shouldWarnOfASecretInAMessageToTheCluster() {
    // given
    String source = "workflow a { task b: message.send { message: { key: secret(\"k\") } } }";
    Workflow workflow =
        new SourceReader().read(new SourceText("a.distric", source)).model().workflows().getFirst();

    // when
    List<Diagnostic> found = TaskChecker.check(workflow, _ -> null, "a.distric");

    // then
    assertEquals(List.of("R447"), found.stream().map(Diagnostic::code).toList());
  }
}
