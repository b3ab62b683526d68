package io.distric.verticle.refusal;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Labels;
import io.distric.command.MessageSignals;
import io.distric.command.Spellings;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.workflow.StartPreview;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.Mix;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the business keys and labels that a message is about, for {@link RefusedMessages}. Uses one
 * version of the workflows. Confined to the partition's context.
 *
 * <p>Starts with the same label do not await each other. Only an action by labels awaits them. Its
 * receivers are unknown, so all later messages for its workflow await that action.
 */
public final class MessageSubjects {

  private static final long KEY = 1;
  private static final long LABEL = 2;
  private static final long BROADCAST = 3;

  private final Model model;
  private final Map<String, Optional<StartPreview>> previews = new HashMap<>();

  /** Creates the search. A workflow is compiled when a message first needs it. */
  public MessageSubjects(Model model) {
    this.model = model;
  }

  /** Returns the subjects of the starts, signals and cancellations of a message. */
  public RefusedMessages.Subjects of(Command.AcceptMessage message) {
    Set<Long> joins = new TreeSet<>();
    Set<Long> awaits = new TreeSet<>();
    for (Command.Run run : MessageSignals.possibleRuns(message)) {
      TaggedFields fields = withDeclared(run, message);
      // A child workflow often has the key of its parent.
      for (String workflow : family(run)) {
        List<Long> key = key(workflow, fields.text(Field.BUSINESS_KEY));
        joins.addAll(key);
        joins.addAll(labels(workflow, Labels.of(fields)));
        awaits.addAll(key);
        awaits.add(Mix.mix(BROADCAST, workflow));
      }
    }
    for (MessageSignals.RuleSignal signal : MessageSignals.of(message.fields()).signals()) {
      List<Long> key = key(signal.workflow(), signal.key());
      List<Long> labels = labels(signal.workflow(), signal.reach().labels());
      long broadcast = Mix.mix(BROADCAST, signal.workflow());
      joins.addAll(labels.isEmpty() ? key : List.of(broadcast));
      awaits.addAll(key);
      awaits.addAll(labels);
      awaits.add(broadcast);
    }
    return new RefusedMessages.Subjects(joins, awaits);
  }

  private TaggedFields withDeclared(Command.Run run, Command.AcceptMessage message) {
    DeclaredKey.Start start =
        new DeclaredKey.Start(run.input(), message.payload(), message.receivedAt());
    return previews
        .computeIfAbsent(run.workflow(), this::preview)
        .map(preview -> preview.fields(start).with(run.fields()))
        .orElse(run.fields());
  }

  private Optional<StartPreview> preview(String id) {
    return model.workflows().stream()
        .filter(it -> it.id().equals(id) && (it.key().isPresent() || !it.labels().isEmpty()))
        .findFirst()
        .flatMap(workflow -> StartPreview.of(new WorkflowConstants(model).bind(workflow)));
  }

  private static List<String> family(Command.Run run) {
    Set<String> children = ChildWorkflows.of(run.fields()).versions().keySet();
    return Stream.concat(Stream.of(run.workflow()), children.stream()).toList();
  }

  private static List<Long> key(String workflow, @Nullable String key) {
    return key == null
        ? List.of()
        : List.of(Mix.mix(Mix.mix(KEY, workflow), Spellings.ofNumber(key)));
  }

  private static List<Long> labels(String workflow, Labels labels) {
    return labels.standard().pairs().stream()
        .map(pair -> Mix.mix(Mix.mix(LABEL, workflow), pair))
        .toList();
  }
}
