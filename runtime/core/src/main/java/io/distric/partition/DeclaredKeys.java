package io.distric.partition;

import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.workflow.StartPreview;
import io.distric.workflow.plan.DeclaredKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the business keys of starts before they have a partition. Confined to one thread. */
public final class DeclaredKeys {

  private final Model model;
  private final Map<String, Workflow> withKey = new HashMap<>();
  private final Map<String, Optional<StartPreview>> previews = new HashMap<>();

  public DeclaredKeys(Model model) {
    this.model = model;
    model.workflows().stream()
        .filter(it -> it.key().isPresent())
        .forEach(it -> withKey.put(it.id(), it));
  }

  /** Returns whether a start gives a key, or its workflow declares one. */
  public boolean hasKey(String workflow, TaggedFields given) {
    return withKey.containsKey(workflow) || given.text(TaggedFields.Field.BUSINESS_KEY) != null;
  }

  /** Returns what the key of a workflow says about a second start. */
  public Workflow.KeyOptions options(String workflow) {
    Workflow declaring = withKey.get(workflow);
    return declaring == null ? Workflow.KeyOptions.NONE : declaring.keyOptions();
  }

  /** Returns the key that a start gives, or else the declared one, or null. */
  public @Nullable String ofFirstRun(Command.AcceptMessage message) {
    if (message.runs().isEmpty()) {
      return null;
    }
    Command.Run run = message.runs().getFirst();
    String key = run.fields().text(TaggedFields.Field.BUSINESS_KEY);
    Workflow declaring = withKey.get(run.workflow());
    if (key != null || declaring == null) {
      return key;
    }
    DeclaredKey.Start start =
        new DeclaredKey.Start(run.input(), message.payload(), message.receivedAt());
    return previews
        .computeIfAbsent(
            run.workflow(), _ -> StartPreview.of(new WorkflowConstants(model).bind(declaring)))
        .map(preview -> preview.fields(start).text(TaggedFields.Field.BUSINESS_KEY))
        .orElse(null);
  }
}
