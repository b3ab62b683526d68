package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.OptionWord.Form;
import io.distric.dsl.ast.Options;
import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.Vocabulary.Word;
import io.distric.dsl.editor.assist.Proposal.Kind;

/** Proposes options of tasks: missing keys, and typical values. */
final class OptionProposals {

  private OptionProposals() {}

  /** Adds the proposals. Returns false if expressions are possible at this position too. */
  static boolean add(CursorContext context, ProposalList proposals) {
    if (context.clause().isEmpty()) {
      for (Word key : Vocabulary.optionsOf(context.subject())) {
        if (Vocabulary.isProposed(key) && !context.keys().contains(key.text())) {
          String insert = key.text() + ": " + value(key.text());
          proposals.add(key.text(), Kind.KEY, "", key.doc(), insert, 0);
        }
      }
      return true;
    }
    Form form = Vocabulary.form(context.clause());
    if (form == Form.BOOLEAN || form == Form.BOOLEAN_VALUE) {
      proposals.words(Vocabulary.CONSTANTS, Kind.CONSTANT, 0);
      return true;
    }
    switch (context.clause()) {
      case "backoff" -> {
        proposals.function(
            "exponential", "exponential(${1:1s}, ${2:1m})", "First and longest wait.");
        proposals.function("fixed", "fixed(${1:5s})", "The same wait each time.");
      }
      case "sign" -> {
        for (Endpoint.Scheme scheme : Endpoint.Scheme.values()) {
          if (scheme.onlyVerifies()) {
            continue;
          }
          String header = scheme == Endpoint.Scheme.HMAC_SHA256 ? ", header: \"$2\"" : "";
          String call = scheme.word() + "(secret(\"$1\")" + header + ")";
          proposals.function(scheme.word(), call, "Signs the request with this scheme.");
        }
      }
      case "strict_values" -> {
        proposals.texts(Options.ALL_VALUES);
        proposals.words(Vocabulary.CONSTANTS, Kind.CONSTANT, 1);
      }
      case "isolation" -> proposals.texts("jvm", "wasm", "process");
      case "concurrency" ->
          proposals.add(
              "{ key, max }",
              Kind.KEY,
              "",
              "Limits the running tasks with the same key.",
              "{ key: $1, max: ${2:1} }",
              0);
      case "locality" -> {
        proposals.function("prefer", "prefer(zone: \"$1\")", "Workers with these labels first.");
        proposals.function(
            "require", "require(${1:gpu}: \"$2\")", "Only workers with these labels.");
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static String value(String key) {
    return switch (Vocabulary.form(key)) {
      case DURATION -> "${1:30s}";
      case RETRY -> "{ attempts: ${1:3}, backoff: exponential(${2:1s}, ${3:1m}) }";
      case ROLES -> "[\"${1:finance}\"]";
      case FIELDS -> "{ ${1:ok}: \"${2:boolean}\" }";
      case LABELS -> "{ ${1:customer}: ${2:customer} }";
      case ISOLATION -> "\"${1:process}\"";
      case LIMITS -> "{ memory: ${1:64Mi}, cpu: ${2:500ms} }";
      case BATCH -> "{ max: ${1:100}, quiet: ${2:5m}, within: ${3:1h} }";
      case SHARE -> "${1:20%}";
      case BACKOFF -> "exponential(${1:1s}, ${2:1m})";
      case STRICTNESS -> "\"${1:all}\"";
      case VALUE, BOOLEAN_VALUE, DURATION_VALUE, SKIP_OR_FAIL, CONDITION, ON_RUNNING -> "";
      case BOOLEAN, COUNT, INSTANCES, PRIORITY, NAMES -> "";
    };
  }
}
