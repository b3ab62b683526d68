package io.distric.client;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects past decisions. Immutable. An argument that is null adds no condition. */
public final class DecisionQuery {

  /** Selects all decisions. */
  public static final DecisionQuery ALL = new DecisionQuery(Parameters.NONE);

  private final Parameters parameters;

  private DecisionQuery(Parameters parameters) {
    this.parameters = parameters;
  }

  /** Only those at or after a time. */
  public DecisionQuery since(@Nullable Instant time) {
    return with("since", time);
  }

  /** Only those before a time. */
  public DecisionQuery before(@Nullable Instant time) {
    return with("before", time);
  }

  /** Only those in which a rule has matched. */
  public DecisionQuery rule(@Nullable String id) {
    return with("rule", id);
  }

  /** Only those whose message has an id that begins with a text. */
  public DecisionQuery id(@Nullable String prefix) {
    return with("id", prefix);
  }

  /** Only those whose reply, as JSON, contains a text in upper or lower case. */
  public DecisionQuery reply(@Nullable String part) {
    return with("reply", part);
  }

  /** Only those whose message, as JSON, contains a text in upper or lower case. */
  public DecisionQuery text(@Nullable String part) {
    return with("text", part);
  }

  /** Only those that have used a key of a window. The key has a value for each of its fields. */
  public DecisionQuery key(String window, List<String> key) {
    Parameters all = new Parameters(parameters.values(), List.of()).with("window", window);
    for (String value : key) {
      all = all.plus("key", value);
    }
    return new DecisionQuery(all);
  }

  Parameters parameters() {
    return parameters;
  }

  private DecisionQuery with(String name, @Nullable Object value) {
    return new DecisionQuery(parameters.with(name, value));
  }
}
