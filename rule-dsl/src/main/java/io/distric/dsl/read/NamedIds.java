package io.distric.dsl.read;

import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.yaml.EventReader;
import io.distric.dsl.read.yaml.EventReader.Event;
import io.distric.dsl.read.yaml.JsonReader;
import io.distric.dsl.read.yaml.MalformedSource;
import io.distric.dsl.read.yaml.YamlReader;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the positions of rule and workflow ids in a YAML or JSON file, for example to rename them.
 * The model only has the positions of whole declarations and actions.
 */
public final class NamedIds {

  /** Paths of keys whose value is the id of a rule. They contain no positions in lists. */
  private static final Pattern RULE =
      Pattern.compile("/chains/edges/(from|to)|/tests/expect/(no_)?match");

  private static final Pattern WORKFLOW =
      Pattern.compile(
          "/rules/actions/workflow|/schedules/workflow|/tests/expect/(run|workflow|of|never/run)"
              + "|/tests/given/workflow"
              + "|/workflows(/(tasks|cases|else|on_failure|while|steps|then|else_if|parallel"
              + "|on_timeout))+/workflow");

  private final EventReader source;
  private final List<Named> found = new ArrayList<>();

  /**
   * An id in a file.
   *
   * @param workflow true for the id of a workflow, false for the id of a rule
   * @param span its position, including quotes
   */
  public record Named(boolean workflow, String id, Span span) {}

  private NamedIds(EventReader source) {
    this.source = source;
  }

  /**
   * Returns the ids in a YAML or JSON file, up to the first syntax error. Other files have none.
   */
  public static List<Named> in(SourceText source) {
    FileFormat format = FileFormat.ofFile(source.name()).orElse(FileFormat.DSL);
    if (format == FileFormat.DSL) {
      return List.of();
    }
    NamedIds ids =
        new NamedIds(format == FileFormat.JSON ? new JsonReader(source) : new YamlReader(source));
    try {
      ids.value(ids.source.next(), "", 0);
    } catch (MalformedSource e) {
      // SourceReader reports this error.
    }
    return List.copyOf(ids.found);
  }

  private void value(Event event, String path, int depth) throws MalformedSource {
    if (depth > ReadLimits.STANDARD.depthMax()) {
      throw new MalformedSource(DiagnosticCode.TOO_DEEP, source.span(), "nested too deep", "");
    }
    switch (event) {
      case FIELDS -> {
        for (Event key = source.next(); key == Event.SCALAR; key = source.next()) {
          String below = path + '/' + source.text();
          value(source.next(), below, depth + 1);
        }
      }
      case ITEMS -> {
        Event element = source.next();
        while (element != Event.END_ITEMS && element != Event.END) {
          value(element, path, depth + 1);
          element = source.next();
        }
      }
      case SCALAR -> scalar(path);
      case END_FIELDS, END_ITEMS, END -> {}
    }
  }

  private void scalar(String path) {
    boolean workflow = WORKFLOW.matcher(path).matches();
    if ((workflow || RULE.matcher(path).matches())
        && source.value().orElse(Value.Missing.MISSING) instanceof Value.Text(var id)) {
      found.add(new Named(workflow, id, source.span()));
    }
  }
}
