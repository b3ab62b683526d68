package io.distric.verticle.authoring;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.DeclarationFiles;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.task.TaskDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the files of a catalog separately and together. */
public final class CatalogCheck {

  private CatalogCheck() {}

  /**
   * Returns the diagnostics of each file, with warnings about the types and parameters of tasks. If
   * no file has errors, adds the findings of the linter.
   *
   * @param tasks the task types of users; empty if they are unknown
   */
  public static Map<String, List<Diagnostic>> of(
      Map<String, ReadResult> files, List<TaskDescription> tasks) {
    Map<String, List<Diagnostic>> found = together(files, tasks);
    files.forEach(
        (name, file) -> {
          for (Workflow workflow :
              file.hasErrors() ? List.<Workflow>of() : file.model().workflows()) {
            found
                .computeIfAbsent(name, _ -> new ArrayList<>())
                .addAll(new OfflineTypes(tasks).check(workflow, name));
          }
        });
    if (found.values().stream()
        .flatMap(List::stream)
        .noneMatch(it -> it.severity() == Severity.ERROR)) {
      lint(files).forEach(it -> found.computeIfAbsent(it.file(), _ -> new ArrayList<>()).add(it));
    }
    found.replaceAll((_, diagnostics) -> Mistakes.asErrors(diagnostics));
    return found;
  }

  /** Returns the diagnostics of each file. */
  public static Map<String, List<Diagnostic>> of(Map<String, ReadResult> files) {
    Map<String, List<Diagnostic>> found = together(files, List.of());
    found.replaceAll((_, diagnostics) -> Mistakes.asErrors(diagnostics));
    return found;
  }

  private static List<Diagnostic> lint(Map<String, ReadResult> files) {
    DeclarationFiles declared = new DeclarationFiles();
    files.forEach((name, file) -> declared.add(name, file.model()));
    Model model = Model.join(files.values().stream().map(ReadResult::model).toList());
    return Linter.changes(model, model.rules(), declared);
  }

  private static Map<String, List<Diagnostic>> together(
      Map<String, ReadResult> files, List<TaskDescription> tasks) {
    Map<String, List<Diagnostic>> found = new TreeMap<>();
    DeclarationFiles declared = new DeclarationFiles();
    List<Model> models = new ArrayList<>();
    for (Map.Entry<String, ReadResult> file : files.entrySet()) {
      ReadResult result = file.getValue();
      found.put(file.getKey(), new ArrayList<>(result.diagnostics()));
      models.add(result.model());
      declared.add(file.getKey(), result.model());
    }
    for (Diagnostic diagnostic :
        Checker.check(Model.join(models), declared, Dialects.NONE, tasks)) {
      ReadResult file = files.get(diagnostic.file());
      // Files with syntax errors are incomplete, so that further diagnostics could be wrong.
      if (file != null && !file.hasErrors()) {
        found.computeIfAbsent(diagnostic.file(), _ -> new ArrayList<>()).add(diagnostic);
      }
    }
    return found;
  }
}
