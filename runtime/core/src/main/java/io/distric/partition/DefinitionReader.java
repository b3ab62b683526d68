package io.distric.partition;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.stored.Meanings;
import io.distric.workflow.plan.BadDefinitionException;

/** Parses the JSON definitions of workflows that log entries contain. */
public final class DefinitionReader {

  private static final SourceReader READER = new SourceReader();

  private DefinitionReader() {}

  /** Parses a definition, see {@link io.distric.workflow.plan.WorkflowLanguage#read}. */
  public static Workflow read(Entry.Definition definition) {
    String name = definition.workflow() + ".json";

    ReadResult result = READER.read(new SourceText(name, definition.json()));
    for (Diagnostic diagnostic : result.diagnostics()) {
      if (diagnostic.severity() == Severity.ERROR) {
        throw new BadDefinitionException(name + ": " + diagnostic.message());
      }
    }
    if (result.model().workflows().isEmpty()) {
      throw new BadDefinitionException(name + " has no workflow");
    }
    Workflow workflow =
        new WorkflowConstants(result.model()).bind(result.model().workflows().getFirst());
    return definition.meaning().map(own -> Meanings.give(workflow, own)).orElse(workflow);
  }
}
