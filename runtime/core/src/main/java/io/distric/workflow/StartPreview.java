package io.distric.workflow;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.plan.BadDefinitionException;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.PlanBuilder;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import java.util.Optional;

/**
 * Computes the business key and the labels that the instance of a start would get, outside the
 * engine. Confined to one thread.
 */
public final class StartPreview {

  private final WorkflowPlan plan;
  private final WorkflowLanguage language;

  private StartPreview(WorkflowPlan plan, WorkflowLanguage language) {
    this.plan = plan;
    this.language = language;
  }

  /**
   * Compiles a workflow. Empty if it cannot run: its instances have no key and no labels.
   *
   * @param workflow a workflow with its constants
   */
  public static Optional<StartPreview> of(Workflow workflow) {
    WorkflowLanguage language = _ -> workflow;
    try {
      Entry.Definition definition = new Entry.Definition(workflow.id(), 1, new byte[0]);
      WorkflowPlan plan = PlanBuilder.build(definition, language, EngineFeature.LEVEL_MAX);
      return Optional.of(new StartPreview(plan, language));
    } catch (BadDefinitionException _) {
      return Optional.empty();
    }
  }

  /** Returns the declared key and labels as fields of an instance. */
  public TaggedFields fields(DeclaredKey.Start given) {
    int level = EngineFeature.LEVEL_MAX;
    try {
      DeclaredKey.Start start =
          new DeclaredKey.Start(
              plan.inputDefaults.complete(given.input(), language),
              given.message(),
              given.receivedAt());
      String key = DeclaredKey.of(plan, language, start);
      return DeclaredLabels.replace(TaggedFields.NONE, plan, level, language, start)
          .with(
              TaggedFields.Field.BUSINESS_KEY,
              key == null ? null : DeclaredKey.standard(plan, key));
    } catch (ValueTooLargeException _) {
      // The engine refuses such a start.
      return TaggedFields.NONE;
    }
  }
}
