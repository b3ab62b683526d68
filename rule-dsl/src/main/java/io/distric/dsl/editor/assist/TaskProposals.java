package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Reference;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.task.TaskDescription;
import java.util.List;
import java.util.Optional;

/** Proposes the parameters, options and result fields of the tasks that are described. */
record TaskProposals(
    Workspace workspace, Document document, CursorContext context, ProposalList proposals) {

  /** Proposes the missing keys if the cursor is among the parameters of a task. */
  void parameters() {
    if (context.subject().startsWith(OpenBlock.TASK_PARAMS)) {
      workspace
          .task(context.subject().substring(OpenBlock.TASK_PARAMS.length()))
          .ifPresent(task -> keys(task.parameters()));
    }
  }

  /** Proposes the options that only the type of this task has. */
  void options() {
    if (context.subject().startsWith(OpenBlock.TASK_OPTIONS) && context.clause().isEmpty()) {
      workspace
          .task(context.subject().substring(OpenBlock.TASK_OPTIONS.length()))
          .ifPresent(task -> keys(task.options()));
    }
  }

  private void keys(List<TaskDescription.Parameter> parameters) {
    for (TaskDescription.Parameter each : parameters) {
      if (!context.keys().contains(each.name())) {
        String insert =
            (NameQuotes.isPlain(each.name()) ? each.name() : NameQuotes.id(each.name())) + ": ";
        int rank = each.isRequired() ? 0 : 1;
        proposals.add(each.name(), Kind.KEY, each.fallback(), each.meaning(), insert, rank);
      }
    }
  }

  /** Proposes the fields after {@code STEP.result.} or {@code STEP.error.}. */
  void fields(Symbol step, String part) {
    Optional<TaskDescription> task = taskOf(step);
    if (part.equals("result")) {
      task.ifPresent(it -> it.results().forEach(each -> field(each.name(), each.content())));
    } else if (part.equals("error")) {
      field("code", "The error code.");
      field("message", "The description of the error.");
      if (task.filter(
              it -> it.origin() != TaskDescription.Origin.WORKER && it.parameter("url").isPresent())
          .isPresent()) {
        field("status", "The HTTP status, if the server has answered.");
        field("body", "The body of the response.");
      }
    }
  }

  private void field(String name, String doc) {
    proposals.add(name, Kind.FIELD, "", doc, name, 0);
  }

  /** The type of a task follows its name and a colon. */
  private Optional<TaskDescription> taskOf(Symbol step) {
    int nameEnd = step.nameRange().end();
    return document.references().stream()
        .filter(it -> it.kind() == Reference.Kind.TASK && it.places().getFirst().start() > nameEnd)
        .findFirst()
        .filter(
            it ->
                document
                    .text()
                    .substring(nameEnd, it.places().getFirst().start())
                    .strip()
                    .equals(":"))
        .flatMap(it -> workspace.task(it.dotted()));
  }
}
