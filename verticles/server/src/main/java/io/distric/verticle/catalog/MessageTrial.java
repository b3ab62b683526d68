package io.distric.verticle.catalog;

import io.distric.api.InputViolation;
import io.distric.api.Problem;
import io.distric.catalog.ActiveCatalog;
import io.distric.command.Command;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.message.Violations;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.value.Json;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effects that a message would have.
 *
 * @param catalog the rules that were used
 * @param now time of the message in milliseconds since the epoch
 * @param warnings warnings about the rules of the request
 * @param matches the matching rules and their effects
 * @param violations fields that violate the schema of the message
 * @param runs workflows that would start; empty if the message would be refused
 * @param refusal the error that the sender would get, or null if the message would be accepted
 * @param explanations one for each rule, in the order of evaluation; empty if not requested
 */
record MessageTrial(
    ActiveCatalog catalog,
    long now,
    List<Diagnostic> warnings,
    Matches matches,
    List<Violation> violations,
    List<Command.Run> runs,
    @Nullable Problem refusal,
    List<Explanation> explanations) {

  /** Returns the inputs of the {@link #runs} that are missing, or have another type. */
  List<InputViolation> inputViolations() {
    Map<String, List<Schema.Field>> inputs = new HashMap<>();
    catalog.model().workflows().forEach(workflow -> inputs.put(workflow.id(), workflow.inputs()));
    Set<InputViolation> found = new LinkedHashSet<>();
    for (Command.Run run : runs) {
      List<Schema.Field> declared = inputs.getOrDefault(run.workflow(), List.of());
      if (!declared.isEmpty()) {
        Violations.of(declared, Json.trusted(run.input()), catalog.upgraded())
            .forEach(
                it -> found.add(new InputViolation(run.workflow(), it.pointer(), it.reason())));
      }
    }
    return List.copyOf(found);
  }
}
