package io.distric.dsl.read.language;

import java.util.Locale;

/** Suggests the right clause for keywords of other languages and older notations. */
final class ForeignClauses {

  private ForeignClauses() {}

  /** A hint for a keyword of other rule engines; empty if the word is unknown. */
  static String hint(ClauseSplitter.Kind kind, String word) {
    return switch (kind) {
      case RULE -> ofRule(word.toLowerCase(Locale.ROOT));
      case WORKFLOW -> ofWorkflow(word.toLowerCase(Locale.ROOT));
      case CHAIN, TEST, SCHEMA, ENDPOINT, CONNECTION, WINDOW, DECISION, WITHOUT_BODY -> "";
    };
  }

  private static String ofRule(String word) {
    return switch (word) {
      case "if", "where", "condition", "conditions" -> "write the condition after 'when'";
      case "then", "do", "action", "actions", "start" -> "write run WORKFLOW { … }";
      case "unless" -> "write except \"the reason\" CONDITION";
      case "salience" -> "write priority 100";
      case "title", "description", "name" -> "write the title after the id: rule r1 \"its title\"";
      default -> "";
    };
  }

  private static String ofWorkflow(String word) {
    return switch (word) {
      case "step", "tasks", "call", "run" ->
          "write task NAME: TYPE { … }, with a type such as http.get";
      case "parallel" -> "tasks run in parallel, unless 'after' makes one wait for another";
      case "if" ->
          "write the condition after the task: task a: core.noop if …; or use if blocks inside"
              + " steps { … }";
      case "commit", "continue" -> "only the block steps { … } can have this step";
      case "compensate", "rollback" -> "write on failure { compensate }";
      case "title", "description", "name" ->
          "write the title after the id: workflow w \"its title\"";
      default -> "";
    };
  }
}
