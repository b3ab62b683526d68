package io.distric.dsl.read;

import io.distric.dsl.ast.Model;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.print.JsonText;
import io.distric.dsl.read.language.LanguageReader;
import io.distric.dsl.read.mapping.ModelReader;
import io.distric.dsl.read.yaml.JsonReader;
import io.distric.dsl.read.yaml.MalformedSource;
import io.distric.dsl.read.yaml.YamlFormatter;
import io.distric.dsl.read.yaml.YamlReader;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads files with rules and workflows. The extension of the file name selects the rule language,
 * YAML or JSON. Errors in a file never cause exceptions: they become diagnostics, and reading
 * continues after them if possible. Stateless and thread-safe.
 */
public final class SourceReader {

  private final ReadLimits limits;

  /** Creates a reader with the default limits. */
  public SourceReader() {
    this(ReadLimits.STANDARD);
  }

  /**
   * Creates a reader with other limits.
   *
   * @param limits for each file
   */
  public SourceReader(ReadLimits limits) {
    this.limits = limits;
  }

  /** Reads a whole file: its sections, or one rule or workflow that is a file of its own. */
  public ReadResult read(SourceText source) {
    Diagnostics diagnostics = new Diagnostics(source.name(), limits.diagnosticsMax());
    Model model = new CsvTables(diagnostics).fill(read(source, diagnostics), source);
    model = ModelFiles.fill(model, source, diagnostics);
    return new ReadResult(DecisionFile.fill(model, source, diagnostics), diagnostics.list());
  }

  /** Reads a source that declares one rule and nothing else. */
  public ReadResult readRule(SourceText source) {
    return one(source, "rule", "workflow");
  }

  /** Reads a source that declares one workflow and nothing else. */
  public ReadResult readWorkflow(SourceText source) {
    return one(source, "workflow", "rule");
  }

  /**
   * Formats a YAML or JSON file. Keys, values and comments stay as their author wrote them, and in
   * the same order.
   *
   * @return empty if the file is in the rule language or cannot be read
   */
  public Optional<String> layOut(SourceText source) {
    try {
      return switch (FileFormat.ofFile(source.name()).orElse(FileFormat.DSL)) {
        case DSL -> Optional.empty();
        case YAML -> Optional.of(YamlFormatter.of(source));
        case JSON ->
            Optional.of(JsonText.of(Json.parse(source.text().getBytes(StandardCharsets.UTF_8))));
      };
    } catch (MalformedSource | MalformedJson e) {
      return Optional.empty();
    }
  }

  private ReadResult one(SourceText source, String expected, String other) {
    Diagnostics diagnostics = new Diagnostics(source.name(), limits.diagnosticsMax());
    Model model = read(source, diagnostics);
    int rules = model.rules().size();
    int workflows = model.workflows().size();
    boolean rule = expected.equals("rule");
    boolean alone =
        (rule ? rules == 1 && workflows == 0 : workflows == 1 && rules == 0)
            && model.schemas().isEmpty()
            && model.constants().isEmpty()
            && model.lists().isEmpty();
    if (!alone && !diagnostics.hasErrors()) {
      diagnostics.error(
          DiagnosticCode.WRONG_SHAPE,
          Span.NONE,
          "",
          "expected exactly one %s, but found %s rules and %s workflows"
              .formatted(expected, rules, workflows),
          "send one %s to this path, a %s to its own path, or several as one bundle"
              .formatted(expected, other));
    }
    return new ReadResult(model, diagnostics.list());
  }

  private Model read(SourceText source, Diagnostics diagnostics) {
    Optional<FileFormat> format = FileFormat.ofFile(source.name());
    if (format.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.UNSUPPORTED_FORMAT,
          Span.NONE,
          "",
          "the file name extension does not tell whether this is the rule language, YAML or JSON",
          "use the extension .distric, .yaml, .yml or .json");
      return Model.EMPTY;
    }
    if (MistakenFormat.report(source, format.get(), diagnostics)) {
      return Model.EMPTY;
    }
    return switch (format.get()) {
      case DSL -> new LanguageReader(source, limits.forParsers(), diagnostics).read();
      case YAML -> new ModelReader(new YamlReader(source), limits.forParsers(), diagnostics).read();
      case JSON -> new ModelReader(new JsonReader(source), limits.forParsers(), diagnostics).read();
    };
  }
}
