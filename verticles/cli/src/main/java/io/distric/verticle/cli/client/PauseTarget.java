package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.Pauses;
import io.distric.client.model.View;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The work that the arguments of {@code pause} or {@code resume} name.
 *
 * @param kind null: an instance
 */
record PauseTarget(Pauses.@Nullable Kind kind, String name) {

  static PauseTarget of(String word, String name) {
    Pauses.Kind kind =
        switch (word) {
          case "task-type" -> Pauses.Kind.TASK_TYPE;
          case "connection" -> Pauses.Kind.CONNECTION;
          case "schedule" -> Pauses.Kind.SCHEDULE;
          case "workflow" -> Pauses.Kind.WORKFLOW;
          case "instance" -> null;
          default -> throw new IllegalArgumentException("no kind of work: " + word);
        };
    return new PauseTarget(kind, name);
  }

  /** Prints the answer of the node, and its warnings. */
  void print(Terminal terminal, OutputOption output, View answer, String verb) {
    String noun =
        kind == null ? "instance" : kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    if (output.json()) {
      terminal.print(VisibleText.of(AnswerJson.of(answer).encode()));
    } else {
      terminal.print(output.names() ? name : "%s %s '%s'".formatted(verb, noun, name));
    }
    answer.warnings().forEach(warning -> terminal.printError("warning: " + warning));
  }
}
