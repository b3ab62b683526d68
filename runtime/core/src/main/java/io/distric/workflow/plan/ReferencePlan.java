package io.distric.workflow.plan;

import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.TaskSettings;
import io.distric.protocol.Partner;
import io.distric.protocol.SecretText;
import io.distric.workflow.plan.text.GuardPlan;
import io.distric.workflow.plan.text.TextPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The secrets, the connection and the server that a task uses. Immutable.
 *
 * <p>The engine never sees the value of a secret. It computes the input twice: with a hidden text
 * for each {@code secret("name")}, and with a marker that names the secret. The difference tells
 * where the value has to be inserted later.
 *
 * @param secrets names of the secrets in the parameters
 * @param marked the input with the markers of the secrets, see {@link SecretText}; null without
 *     secrets
 * @param markedTexts the texts in this input into which values are inserted
 * @param connection name of the connection, or null
 * @param connections the names among which {@code connection} chooses
 * @param needs what a worker must support to get the task
 * @param partner the {@link Partner#name} of its server; null if the connection or the computed URL
 *     decides
 * @param guard null before engine level 13, and without secrets and server
 */
public record ReferencePlan(
    List<String> secrets,
    @Nullable Binding marked,
    List<TextPlan> markedTexts,
    @Nullable CompiledExpression connection,
    List<String> connections,
    List<WorkerFeature> needs,
    @Nullable String partner,
    @Nullable GuardPlan guard) {

  /** Adds the texts in the parameters of one task. */
  interface Texts {
    Supplier<List<TextPlan>> add(List<Expr.Entry> params);
  }

  /** Adds the expressions of a task. Call the supplier only after {@link Expressions#compile}. */
  static Supplier<ReferencePlan> add(
      String type,
      List<Expr.Entry> params,
      Options options,
      List<WorkerFeature> otherNeeds,
      @Nullable GuardPlan guard,
      Expressions expressions,
      Texts texts) {
    List<String> names = SecretCalls.names(params);
    Optional<Supplier<CompiledExpression>> connection =
        expressions.add(TaskConnection.of(type, params));
    // Workers of older releases would send the settings as a part of the body.
    boolean settings = TaskConnection.find(params, TaskSettings.KEY).isPresent();
    String partner = UrlTemplate.partner(type, params);
    boolean isChosen = guard != null && !guard.chooser().isEmpty();
    if (names.isEmpty() && connection.isEmpty() && !settings && otherNeeds.isEmpty() && !isChosen) {
      return () ->
          new ReferencePlan(List.of(), null, List.of(), null, List.of(), List.of(), partner, guard);
    }
    List<WorkerFeature> needs = new ArrayList<>();
    if (!names.isEmpty() || settings) {
      needs.add(WorkerFeature.SECRETS);
    }
    if (TaskSettings.acceptsExitCodes(type, options)) {
      needs.add(WorkerFeature.COMMAND);
    }
    if (connection.isPresent() && TaskConnection.needsSupport(type, params)) {
      needs.add(WorkerFeature.CONNECTIONS);
    }
    needs.addAll(otherNeeds);
    if (isChosen) {
      needs.add(WorkerFeature.GUARDS);
    }
    List<Expr.Entry> markers = SecretCalls.replace(params, name -> SecretText.marker(names, name));
    @Nullable Supplier<Binding> marked = names.isEmpty() ? null : expressions.addParams(markers);
    Supplier<List<TextPlan>> markedTexts = names.isEmpty() ? List::of : texts.add(markers);
    return () ->
        new ReferencePlan(
            names,
            marked == null ? null : marked.get(),
            markedTexts.get(),
            connection.map(Supplier::get).orElse(null),
            TaskConnection.names(type, params),
            List.copyOf(needs),
            partner,
            guard);
  }
}
