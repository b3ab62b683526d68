package io.distric.verticle.cli.author;

import io.distric.catalog.item.ItemLimits;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.DeclarationFiles;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticPrinter;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import io.distric.verticle.authoring.OfflineTypes;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All declarations of a file or folder, read and checked without a node. */
public final class OfflineModel {

  /** Maximum number of printed diagnostics with the same code. */
  private static final int PRINTED_MAX = 100;

  private static final long CATALOG_VERSION = 1;

  private final Terminal terminal;
  private final Dialects dialects;
  private final DeclarationFiles files = new DeclarationFiles();
  private final Map<String, SourceText> sources = new HashMap<>();

  /** If present, only the warnings about this workflow are reported. */
  private Optional<String> onlyWorkflow = Optional.empty();

  private Model model = Model.EMPTY;
  private int errors;
  private int warnings;

  /** Whether an error is more than a mistake, so that further checks could be wrong. */
  private boolean isBroken;

  /** Number of diagnostics by code. */
  private final Map<String, Integer> counts = new TreeMap<>();

  private OfflineModel(Terminal terminal, Dialects dialects) {
    this.terminal = terminal;
    this.dialects = dialects;
  }

  /**
   * Reads and checks declarations.
   *
   * @param path a file, or a folder whose files are read in the byte order of their paths
   * @param terminal prints errors and warnings
   * @param dialects additional languages that rules may contain
   * @return empty if there is an error
   */
  public static Optional<OfflineModel> read(Path path, Terminal terminal, Dialects dialects)
      throws IOException {
    return read(List.of(path), terminal, dialects);
  }

  /** Reads and checks the declarations of several files and folders together. */
  public static Optional<OfflineModel> read(List<Path> paths, Terminal terminal, Dialects dialects)
      throws IOException {
    OfflineModel all = checked(paths, terminal, dialects, List.of());
    return all.errors > 0 ? Optional.empty() : Optional.of(all);
  }

  /**
   * Like {@link #read}, but prints only the errors, and the warnings about one workflow. Also
   * returns a model with mistakes, so that its author can study them.
   */
  public static Optional<OfflineModel> readForWorkflow(
      String id, List<Path> paths, Terminal terminal, Dialects dialects) throws IOException {
    OfflineModel all = new OfflineModel(terminal, dialects);
    all.onlyWorkflow = Optional.of(id);
    all.readAndCheck(paths, List.of());
    return all.isBroken ? Optional.empty() : Optional.of(all);
  }

  /**
   * Like {@link #read}, but also returns models with errors. Skips the checks if a file has syntax
   * errors.
   *
   * @param tasks the task types of users; empty if they are unknown
   */
  static OfflineModel checked(
      List<Path> paths, Terminal terminal, Dialects dialects, List<TaskDescription> tasks)
      throws IOException {
    OfflineModel all = new OfflineModel(terminal, dialects);
    all.readAndCheck(paths, tasks);
    return all;
  }

  private void readAndCheck(List<Path> paths, List<TaskDescription> tasks) throws IOException {
    read(paths);
    if (!isBroken) {
      check(tasks);
    }
    reportOmitted();
  }

  /** Reads declarations without checking them. Empty if a file has syntax errors. */
  public static Optional<Model> unchecked(List<Path> paths, Terminal terminal) throws IOException {
    OfflineModel all = new OfflineModel(terminal, Dialects.NONE);
    all.read(paths);
    all.reportOmitted();
    return all.isBroken ? Optional.empty() : Optional.of(all.model);
  }

  Collection<SourceText> sources() {
    return sources.values();
  }

  public Model model() {
    return model;
  }

  /** Compiles the rules as a node does. */
  public Matcher compile() {
    return compiler().compile(model, CATALOG_VERSION);
  }

  /** Returns a compiler for the default message limits. */
  public MatcherCompiler compiler() {
    return new MatcherCompiler(DecoderLimits.STANDARD, dialects);
  }

  boolean isBroken() {
    return isBroken;
  }

  int errors() {
    return errors;
  }

  int warnings() {
    return warnings;
  }

  private void read(List<Path> paths) throws IOException {
    for (Path path : paths) {
      warnings += RuleFiles.warnOfSkipped(path, terminal);
    }
    List<Model> models = new ArrayList<>();
    for (SourceText source : RuleFiles.under(paths)) {
      ReadResult result = new SourceReader().read(source);
      sources.put(source.name(), source);
      files.add(source.name(), result.model());
      models.add(result.model());
      result.diagnostics().forEach(this::report);
    }
    model = Model.join(models);
  }

  /** Says which file contains a declaration. */
  Sources files() {
    return files;
  }

  /** Prints a diagnostic with its source line. */
  String text(Diagnostic diagnostic) {
    String name = diagnostic.file();
    return DiagnosticPrinter.print(
        diagnostic, sources.getOrDefault(name, new SourceText(name, "")));
  }

  private void check(List<TaskDescription> tasks) {
    model = model.withSchemasByName();
    Checker.check(model, files, dialects, tasks).forEach(this::report);

    for (Workflow workflow : model.workflows()) {
      String file = files.file(DeclarationKind.WORKFLOW, workflow.id()).orElse("");
      new OfflineTypes(tasks).check(workflow, file).forEach(this::report);
    }
    if (!isBroken) {
      Linter.changes(model, model.rules(), files).stream()
          .filter(Mistakes::isMistake)
          .forEach(this::report);
    }
  }

  /** Reports declarations that a node would not store. */
  void checkLimits() {
    ItemLimits.check(model, files, NodeConfig.defaults().catalog().sourceBytesMax())
        .forEach(this::report);
  }

  /** Counts and prints a diagnostic, up to a maximum for each code. */
  private void report(Diagnostic found) {
    isBroken |= found.severity() == Severity.ERROR;
    Diagnostic diagnostic = Mistakes.asError(found);
    if (diagnostic.severity() != Severity.ERROR
        && onlyWorkflow.filter(id -> !isInWorkflow(diagnostic, id)).isPresent()) {
      return;
    }
    errors += diagnostic.severity() == Severity.ERROR ? 1 : 0;
    warnings += diagnostic.severity() == Severity.WARNING ? 1 : 0;
    if (counts.merge(diagnostic.code(), 1, Integer::sum) <= PRINTED_MAX) {
      terminal.err().println(text(diagnostic));
    }
  }

  private boolean isInWorkflow(Diagnostic diagnostic, String id) {
    int line = diagnostic.span().line();
    return files.file(DeclarationKind.WORKFLOW, id).orElse("").equals(diagnostic.file())
        && model.workflows().stream()
            .filter(it -> it.id().equals(id))
            .anyMatch(it -> it.span().line() <= line && line <= it.span().endLine());
  }

  private void reportOmitted() {
    counts.forEach(
        (code, count) -> {
          if (count > PRINTED_MAX) {
            terminal
                .err()
                .println(
                    "%d more findings with the code %s are not shown"
                        .formatted(count - PRINTED_MAX, code));
          }
        });
  }
}
