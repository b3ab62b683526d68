package io.distric.dsl.check.story;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.task.RequestPattern;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that a task can send through a connection, as far as its source tells. A part that
 * is computed can be anything.
 */
record PossibleRequest(String type, List<Expr.Entry> params) {

  private static final String HTTP = "http.";
  private static final String COMPUTED = "*";

  /** Returns the requests of all tasks and undo tasks that can use a connection. */
  static List<PossibleRequest> of(Model model, String connection) {
    List<PossibleRequest> all = new ArrayList<>();
    for (Step step : model.workflows().stream().flatMap(it -> it.allSteps().stream()).toList()) {
      if (step instanceof Step.Task task) {
        all.add(new PossibleRequest(task.type(), task.params()));
        task.undo().ifPresent(undo -> all.add(new PossibleRequest(undo.type(), undo.params())));
      }
    }
    return all.stream()
        .filter(it -> it.param("connection").filter(name -> canBe(name, connection)).isPresent())
        .toList();
  }

  private static boolean canBe(Expr name, String connection) {
    return name instanceof Expr.Conditional choice
        ? canBe(choice.then(), connection) || canBe(choice.otherwise(), connection)
        : literal(name).map(connection::equals).orElse(true);
  }

  boolean canMatch(RequestPattern pattern) {
    return (pattern.method().isEmpty() || method().map(pattern.method()::equals).orElse(true))
        && canMatch(pattern.path().split("/", -1));
  }

  private boolean canMatch(String[] wanted) {
    String path = path();
    if (!path.startsWith("/")) {
      return true;
    }
    // Each bit is a number of wanted segments that the segments so far can cover.
    BitSet covered = new BitSet();
    covered.set(0);
    for (String segment : path.split("/", -1)) {
      BitSet next = new BitSet();
      for (int i : covered.stream().filter(it -> it < wanted.length).toArray()) {
        if (!segment.matches("[\\w.~:@-]*")) {
          // It is computed or gets encoded, and can become several segments.
          next.set(i + 1, wanted.length + 1);
        } else if (wanted[i].equals("*") || wanted[i].equals(segment)) {
          next.set(i + 1);
        }
      }
      covered = next;
    }
    return covered.get(wanted.length);
  }

  /** Returns the request as a test would write it. */
  String shown() {
    return method().map(method -> method + " ").orElse("") + path();
  }

  private Optional<String> method() {
    Optional<String> name =
        type.equals("http.request") || !type.startsWith(HTTP)
            ? param("method").flatMap(PossibleRequest::literal)
            : Optional.of(type.substring(HTTP.length()));
    return name.map(it -> it.toUpperCase(Locale.ROOT));
  }

  /** Returns the path without its query, with an asterisk for each computed part. */
  private String path() {
    String path =
        param("path").stream()
            .flatMap(it -> it instanceof Expr.Template text ? text.parts().stream() : Stream.of(it))
            .map(part -> literal(part).orElse(COMPUTED))
            .collect(Collectors.joining())
            .replaceFirst("(?s)[?#].*", "");
    return path.isEmpty() ? "/" : path;
  }

  private Optional<Expr> param(String key) {
    return params.stream().filter(it -> it.key().equals(key)).map(Expr.Entry::value).findFirst();
  }

  private static Optional<String> literal(Expr expr) {
    return expr instanceof Expr.Literal(Value.Text(String text), _)
        ? Optional.of(text)
        : Optional.empty();
  }
}
