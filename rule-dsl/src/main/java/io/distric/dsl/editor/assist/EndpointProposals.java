package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.ConnectionProposals.Call;
import io.distric.dsl.editor.assist.Proposal.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Proposes and explains the functions in the settings of endpoints, and their names elsewhere. */
final class EndpointProposals {

  private static final List<Call> SCHEMES =
      List.of(
          new Call("stripe", "(secret(\"$1\"))", "Checks the header `Stripe-Signature`."),
          new Call("github", "(secret(\"$1\"))", "Checks the header `X-Hub-Signature-256`."),
          new Call(
              "standard_webhooks", "(secret(\"$1\"))", "Checks the header `webhook-signature`."),
          new Call("svix", "(secret(\"$1\"))", "Checks the header `svix-signature`."),
          new Call(
              "slack",
              "(secret(\"$1\"))",
              "Checks the header `X-Slack-Signature`, and answers the challenge."),
          new Call("shopify", "(secret(\"$1\"))", "Checks the header `X-Shopify-Hmac-Sha256`."),
          new Call(
              "hmac_sha256",
              "(secret(\"$1\"), header: \"$2\")",
              "Checks a signature of the body. Options: `header`, `prefix` and `encoding`."),
          new Call(
              "bearer",
              "(secret(\"$1\"))",
              "Checks the token in the header `Authorization`. Options: `header` and `prefix`."),
          new Call(
              "basic",
              "(\"$1\", secret(\"$2\"))",
              "Checks the user and password in the header `Authorization`."));

  private static final Call HEADER = new Call("header", "(\"$1\")", "A header of the request.");
  private static final Call BODY = new Call("body", "()", "The whole body, if it is a list.");

  private EndpointProposals() {}

  /** Returns false if the cursor is at no place for which this class has proposals. */
  static boolean add(Workspace workspace, CursorContext context, ProposalList proposals) {
    boolean inCall =
        context.kind() == OpenBlock.Kind.PARENTHESES && context.subject().equals("from_endpoint");
    if (inCall || context.kind() == OpenBlock.Kind.TEST && context.clause().equals("from")) {
      for (Definition endpoint : workspace.declared(Set.of(Symbol.Kind.ENDPOINT))) {
        String name = endpoint.symbol().name();
        String quoted = inCall ? '"' + name + '"' : NameQuotes.id(name);
        String insert = context.inTextOrComment() ? name : quoted;
        proposals.add(name, Kind.VALUE, "endpoint", endpoint.symbol().detail(), insert, 0);
      }
      return true;
    }
    List<Call> calls = calls(context);
    if (calls.isEmpty()
        || context.inTextOrComment()
        || !context.before().equals(context.clause())) {
      return false;
    }
    calls.forEach(call -> call.addTo(proposals));
    return true;
  }

  /** Explains a function that begins at the cursor. */
  static Optional<String> doc(CursorContext context, String function) {
    return calls(context).stream()
        .filter(call -> call.name().equals(function))
        .findFirst()
        .map(call -> "**" + call.name() + "** — " + call.doc());
  }

  private static List<Call> calls(CursorContext context) {
    if (context.kind() != OpenBlock.Kind.SETTINGS || !context.subject().equals("endpoint")) {
      return List.of();
    }
    return switch (context.clause()) {
      case "verify" -> SCHEMES;
      case "each" -> List.of(BODY);
      case "id", "key" -> List.of(HEADER);
      default -> List.of();
    };
  }
}
