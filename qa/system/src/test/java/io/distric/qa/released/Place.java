package io.distric.qa.released;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A place in a recorded exchange, and how exactly its value must be repeated.
 *
 * @param request the method and the path
 * @param pointer such as {@code /status} or {@code /answer/results/0/output}
 */
record Place(String request, String pointer) {

  /** What rules and workflows have computed. It is always compared exactly. */
  private static final Pattern COMPUTED =
      Pattern.compile("/(input|output|result|reply|payload|labels)(/|$)");

  private static final Pattern CLOSED = Pattern.compile("/(output|reply)(/|$)");

  /** Values that the node makes up, and that a client can send back. */
  private static final Pattern OPAQUE =
      any(
          "/(next|cursor|position|ticket|(token|webhook|bulk_action)_id)$",
          "tokens /answer/key$",
          "/stored-messages .*/window_values$",
          "stream /answer/\\d+/id$",
          "/rows/.* /answer_headers/etag$");

  private static final Pattern FOR_PEOPLE =
      any(
          "/answer(/\\d+)?(/problem|/error)?/(title|detail)$",
          "/(detail|hint|advice|summary|markdown|what|reason|waiting_for)$",
          "/(diagnostics|errors|warnings|findings|lint|condition_faults)/\\d+/message$",
          "/(reason|error)/message$",
          "/error/(cause|note)$",
          "/(warnings|notes)/\\d+$");

  private static final Pattern MEASURED =
      any(
          "/(root|audit_hash|audit_previous|secret|bytes|\\w+_(bytes|millis|micros|millicores))$",
          "/(cluster/\\w+|workers|namespaces) .*/(address|version|cores|incarnation|current_load)$",
          "/host_name$|/host_names/",
          "/stored-messages /answer/left$",
          "/(commit|applied|term|used|newest|sequence)$");

  private static final Pattern GROWING =
      any(
          "/(warnings|diagnostics|notes|checks|findings|operations|task_types|completion/proposals)$",
          "/task_types/\\d+/signature/(parameters|results)$",
          "/stored-messages /answer/items$");

  /** The mock of the recorder is another program than that of the test. */
  private static final List<String> IGNORED =
      List.of("/headers/date", "/headers/server", "/headers/content-length");

  /** The answer to a command shows an instance that goes on. The next read has its result. */
  private static final Pattern COMMAND =
      Pattern.compile("POST /api/v1/(instances/.*|workflows/.*/signals\\b.*)");

  private static final Pattern PROGRESS =
      Pattern.compile(
          "/answer/(status|reason|tasks|output|error|completed_at|standing_effects|awaited_signals"
              + "|waiting_for|past_attempts|condition_faults|state|uncounted_effects"
              + "|stranded_effects|nested_waits|end_reason)");

  Place below(Object name) {
    return new Place(request, pointer + "/" + name);
  }

  /** Returns whether a further field changes the answer, as in the reply of a rule. */
  boolean isClosed() {
    return CLOSED.matcher(pointer).find();
  }

  private boolean isComputed() {
    return COMPUTED.matcher(pointer).find();
  }

  boolean isOpaque() {
    return is(OPAQUE);
  }

  /** Returns whether only the type of the value must stay. */
  boolean varies() {
    return is(FOR_PEOPLE) || is(MEASURED);
  }

  /** Returns whether a list can have more items, and another order. */
  boolean canGrow() {
    return is(GROWING);
  }

  boolean isIgnored() {
    return IGNORED.stream().anyMatch(pointer::endsWith)
        || (COMMAND.matcher(request).matches() && PROGRESS.matcher(pointer).matches());
  }

  private boolean is(Pattern kind) {
    return !isComputed() && kind.matcher(request.replaceFirst("\\?.*", "") + " " + pointer).find();
  }

  private static Pattern any(String... patterns) {
    return Pattern.compile(String.join("|", patterns));
  }
}
