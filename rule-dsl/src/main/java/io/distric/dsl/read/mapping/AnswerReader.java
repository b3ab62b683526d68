package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Step.Approval;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Reads the options of a wait that say which signals complete it, in all forms of the language. */
public record AnswerReader(ReadContext context) {

  /**
   * Reads the options.
   *
   * @param signals names of all signals of the step
   * @param isApproval whether the wait has the form {@code approval(…)}
   */
  public Step.Answer answer(CheckedMap options, List<String> signals, boolean isApproval) {
    ParameterReader parameters = new ParameterReader(context);
    Optional<Expr> where =
        options.get("where").map(new ConditionReader(context, parameters)::condition);
    Optional<Node> round = options.get("separate").filter(AnswerReader::isRound);
    return new Step.Answer(
        signals.stream().skip(1).toList(),
        where,
        options.get("roles").map(this::roles).orElse(List.of()),
        options
            .get("payload")
            .map(node -> new FieldReader(context, parameters).fields(node, "payload"))
            .orElse(List.of()),
        round.isEmpty() && options.get("separate").filter(this::isSeparate).isPresent(),
        options.get("separate").isPresent(),
        approval(options, round, isApproval));
  }

  private Optional<Approval> approval(
      CheckedMap options, Optional<Node> round, boolean isApproval) {
    if (isApproval) {
      List<Expr.Entry> show = options.get("show").map(this::shown).orElse(List.of());
      return Optional.of(new Approval(show, round.isPresent()));
    }
    round.ifPresent(node -> needsApproval(node, "separate: \"round\""));
    options.get("show").ifPresent(node -> needsApproval(node, "'show'"));
    return Optional.empty();
  }

  private List<Expr.Entry> shown(Node node) {
    return node instanceof Node.Written(Expr.MapOf map, _)
        ? map.entries()
        : new ParameterReader(context).entries(node, "show");
  }

  private static boolean isRound(Node node) {
    return node instanceof Node.Scalar(Value.Text(String text), _, _)
        && text.equals(Approval.ROUND);
  }

  private boolean isSeparate(Node node) {
    if (node instanceof Node.Scalar(Value.Text _, _, _)) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "separate is " + node.kind() + ", expected true, false or \"round\"",
          "write separate: true, or separate: \"round\"");
      return false;
    }
    return context.bool(node, "separate");
  }

  private void needsApproval(Node node, String option) {
    context.error(
        DiagnosticCode.BAD_VALUE,
        node,
        "only an approval can have " + option,
        "write approval(\"NAME\"); in YAML, wait: {approval: NAME}");
  }

  private List<String> roles(Node node) {
    List<String> roles = context.names(node, "roles");
    if (roles.isEmpty()) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "the list of roles is empty",
          "name a role, or remove 'roles' so that any client can answer");
    }
    return roles;
  }
}
