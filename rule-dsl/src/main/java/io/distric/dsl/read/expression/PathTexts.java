package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes the texts in YAML and JSON whose author has meant the value of a path. */
public final class PathTexts {

  private static final Pattern PATH =
      Pattern.compile("[A-Za-z_]\\w*+(\\.[A-Za-z_]\\w*+|\\[\\d++])*+");
  private static final Set<String> OF_STEP =
      Set.of("result", "status", "error", "sender", "signal");

  private PathTexts() {}

  public static boolean hasFormOfPath(String text) {
    return PATH.matcher(text).matches();
  }

  /** Returns whether a text ends with its key, as in {@code amount: input.amount}. */
  public static boolean repeatsKey(String key, String text) {
    return text.equals(key) || text.endsWith("." + key);
  }

  /** Returns whether a workflow has the path that a text spells. */
  public static boolean isPathOf(Workflow workflow, String key, String text) {
    List<String> names = List.of(text.split("[.\\[]"));
    String head = names.getFirst();
    boolean isElement =
        workflow.allSteps().stream()
            .anyMatch(it -> it instanceof Step.Foreach loop && loop.as().equals(head));
    if (names.size() == 1) {
      return (isElement && key.equals(head))
          || (key.equals("body") && (head.equals("input") || head.equals("message")));
    }
    String field = names.get(1);
    return switch (head) {
      case "input" ->
          workflow.inputs().isEmpty()
              || workflow.inputs().stream().anyMatch(it -> it.name().equals(field));
      case "message" -> true;
      case "configuration" ->
          workflow.configuration().stream().anyMatch(it -> it.key().equals(field));
      case "instance" -> field.equals("id") || field.equals("started_by");
      case "error" -> Set.of("code", "message", "task").contains(field);
      default ->
          isElement
              || (OF_STEP.contains(field)
                  && workflow.allSteps().stream().anyMatch(it -> it.id().equals(head)));
    };
  }

  /** Any word can be a field of a message, so a text must also repeat its key. */
  public static boolean isPathOf(Rule rule, String key, String text) {
    return repeatsKey(key, text)
        && (text.equals(key)
            || ReadPaths.of(rule).stream()
                .map(Expr.Path::head)
                .anyMatch(it -> text.startsWith(it + ".")));
  }
}
