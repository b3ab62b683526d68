package io.distric.verticle.evaluate;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.FieldChanges;
import io.distric.command.SenderRoles;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.workflow.lint.GuardedWorkflows;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.message.Violations;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import io.distric.protocol.InboundMessage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the command that starts a workflow by its name, without a rule. */
final class NamedStart {

  private NamedStart() {}

  /** Returns why the workflow cannot start with this input, or null if it can. */
  static @Nullable Problem fault(ActiveCatalog catalog, InboundMessage message, String workflow) {
    if (catalog.workflows().isEmpty()) {
      return ProblemCode.ITEM_NOT_FOUND.problem(
          "the catalog has no workflows; add '" + workflow + "' with 'distric apply'");
    }
    if (!catalog.workflows().containsKey(workflow)) {
      return ProblemCode.ITEM_NOT_FOUND.problem(
          "the catalog has no workflow '"
              + workflow
              + "'; "
              + Suggestion.hint(workflow, catalog.workflows().keySet()));
    }
    String guard = catalog.upgraded() ? catalog.closed().get(workflow) : null;
    if (guard != null && !isRetry(message.start())) {
      return ProblemCode.START_NOT_ALLOWED.problem(GuardedWorkflows.refusal(workflow, guard));
    }
    List<Schema.Field> inputs = inputs(catalog, workflow);
    // Workflows without declared inputs accept all.
    return inputs.isEmpty()
            || !(LazyJson.copyOf(message.bytes(), message.offset(), message.length())
                instanceof Value.Fields(var given))
        ? null
        : fault(workflow, inputs, given.keySet());
  }

  /** A retry repeats a start that has passed the guards, with the same input. */
  private static boolean isRetry(TaggedFields start) {
    return start.text(TaggedFields.Field.RETRIED_BY) != null
        && start.bytes(TaggedFields.Field.EARLIER_INPUT) == null;
  }

  private static List<Schema.Field> inputs(ActiveCatalog catalog, String workflow) {
    return catalog.model().workflows().stream()
        .filter(candidate -> candidate.id().equals(workflow))
        .flatMap(candidate -> candidate.inputs().stream())
        .toList();
  }

  /** Inputs with another type than the declared one start the workflow too, as messages do. */
  private static List<Violation> violations(ActiveCatalog catalog, String workflow, byte[] input) {
    List<Schema.Field> inputs = inputs(catalog, workflow);
    return inputs.isEmpty()
        ? List.of()
        : Violations.of(inputs, LazyJson.trusted(input), catalog.upgraded());
  }

  private static @Nullable Problem fault(
      String workflow, List<Schema.Field> inputs, Set<String> given) {
    List<String> names = inputs.stream().map(Schema.Field::name).toList();
    for (String name : given) {
      if (!names.contains(name)) {
        return ProblemCode.BAD_PARAMETER.at(
            "workflow '%s' has no input '%s'; %s"
                .formatted(workflow, name, Suggestion.hint(name, names)),
            name);
      }
    }
    for (Schema.Field input : inputs) {
      if (!input.optional() && input.fallback().isEmpty() && !given.contains(input.name())) {
        return ProblemCode.BAD_PARAMETER.at(
            "workflow '%s' needs the input '%s'; add it to the body"
                .formatted(workflow, input.name()),
            input.name());
      }
    }
    return null;
  }

  /**
   * Returns the command. The catalog must have the workflow.
   *
   * @param id id of the message, which is also the idempotency key
   * @param bodyHash hash of the input
   */
  static Command.AcceptMessage of(
      ActiveCatalog catalog,
      InboundMessage message,
      String workflow,
      String id,
      long bodyHash,
      long now,
      String namespace) {
    Entry.Definition definition = Objects.requireNonNull(catalog.workflows().get(workflow));
    int end = message.offset() + message.length();
    byte[] input = Arrays.copyOfRange(message.bytes(), message.offset(), end);
    String children = children(catalog, workflow);
    // The message has the other fields of the instance, such as its business key.
    TaggedFields fields =
        message
            .start()
            .without(TaggedFields.Field.MESSAGE)
            .with(TaggedFields.Field.CHILD_WORKFLOWS, children);
    // The retry of an instance brings the message that started it.
    String original = message.start().text(TaggedFields.Field.MESSAGE);
    Client sender = message.identity();
    Command.Run run =
        new Command.Run("", workflow, definition.version(), input, Options.NONE, fields)
            .marked(catalog.upgraded());
    return new Command.AcceptMessage(
        message.client(),
        id,
        // So that the same id cannot start two workflows.
        bodyHash * 31 + workflow.hashCode(),
        message.key(),
        message.type(),
        now,
        catalog.version(),
        List.of(),
        original == null ? input : original.getBytes(StandardCharsets.UTF_8),
        FieldChanges.NONE,
        message.idempotencyKey() == null
            ? List.of(run)
            : KeyedRuns.of(List.of(run), namespace, message, id, null),
        List.of(),
        Command.AcceptMessage.fields(message.sender(), violations(catalog, workflow, input))
            .with(TaggedFields.Field.TRACE, message.trace())
            .with(
                TaggedFields.Field.ROLES,
                sender == null ? null : SenderRoles.toText(sender.roleWords())));
  }

  /**
   * Returns the versions of the workflows that an instance can start, or null if it starts none.
   */
  static @Nullable String children(ActiveCatalog catalog, String workflow) {
    return catalog.children().getOrDefault(workflow, ChildWorkflows.NONE).toText();
  }
}
