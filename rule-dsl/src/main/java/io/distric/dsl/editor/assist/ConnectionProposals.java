package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.TaskDescriptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Proposes and explains secrets, the forms of {@code auth}, and the names of connections. */
final class ConnectionProposals {

  private static final Call SECRET =
      new Call(
          SecretCalls.FUNCTION,
          "(\"$1\")",
          "A value that the node reads from `secrets.dir` when it needs it. Results show `***`.");

  private static final List<Call> AUTH =
      List.of(
          new Call("bearer", "(secret(\"$1\"))", "Sends `Authorization: Bearer TOKEN`."),
          new Call("basic", "(\"$1\", secret(\"$2\"))", "Sends a user and a password."),
          new Call("header", "(\"$1\", secret(\"$2\"))", "Sends a header with this name."),
          new Call(
              "oauth2",
              "(token_url: \"$1\", client_id: \"$2\", client_secret: secret(\"$3\"))",
              "Sends a token for these client credentials. Options: `scope`, `audience`,"
                  + " `credentials_in` and `parameters`."));

  record Call(String name, String arguments, String doc) {

    void addTo(ProposalList proposals) {
      proposals.function(name, name + arguments, doc);
    }
  }

  private ConnectionProposals() {}

  /** Returns false if the cursor is at no place for which only this class has proposals. */
  static boolean add(Workspace workspace, CursorContext context, ProposalList proposals) {
    if (OpenBlock.isConnectionName(context.kind(), context.subject(), context.clause())
        && !context.operand()) {
      for (Definition connection : workspace.declared(Set.of(Symbol.Kind.CONNECTION))) {
        String name = connection.symbol().name();
        String insert = context.inTextOrComment() ? name : '"' + name + '"';
        proposals.add(name, Kind.VALUE, "connection", connection.symbol().detail(), insert, 0);
      }
      return context.inTextOrComment();
    }
    if (isAuth(context) && !context.inTextOrComment() && context.before().equals("auth")) {
      AUTH.forEach(call -> call.addTo(proposals));
      return true;
    }
    return false;
  }

  /** Adds the name that the conditions of {@code fail_if} read. */
  static void addResult(NameScope scope, Shape result) {
    scope.add(new Shape.Field(FailIf.RESULT, result, "The result of this attempt."), Kind.VARIABLE);
  }

  /** The result of an HTTP task. */
  static Shape response() {
    return Shape.of(
        () ->
            TaskDescriptions.of("http.get").orElseThrow().results().stream()
                .map(it -> new Shape.Field(it.name(), it.content()))
                .toList());
  }

  static Proposal secret() {
    String call = SECRET.name + SECRET.arguments;
    return new Proposal(SECRET.name, Kind.FUNCTION, "secret(name: string)", SECRET.doc, call, 3);
  }

  /** Explains a function that begins at the cursor. */
  static Optional<String> doc(CursorContext context, String function) {
    return Stream.concat(Stream.of(SECRET), AUTH.stream().filter(_ -> isAuth(context)))
        .filter(call -> call.name.equals(function))
        .findFirst()
        .map(call -> "**" + call.name + "** — " + call.doc);
  }

  private static boolean isAuth(CursorContext context) {
    return context.kind() == OpenBlock.Kind.SETTINGS
        && context.subject().equals("connection")
        && context.clause().equals("auth");
  }
}
