package io.distric.dsl.ast;

import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The option {@code locality} of a task: {@code require(gpu: "yes")} or {@code prefer(zone:
 * "eu-1a")}.
 *
 * @param required whether only workers with these labels can run the task; false: others run it if
 *     none of them has a free slot
 * @param labels labels with their values, sorted by name; a worker needs all of them
 */
public record Locality(boolean required, Map<String, String> labels) {

  public static final String OPTION = "locality";

  private static final String REQUIRE = "require";
  private static final String PREFER = "prefer";

  /** Words with which the value begins. They look like calls, but are not functions. */
  public static final Set<String> WORDS = Set.of(REQUIRE, PREFER);

  public Locality {
    // Each task that waits for a host has one label, and a tree would take five objects for it.
    labels =
        labels.size() == 1
            ? Map.copyOf(labels)
            : Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** Reads the value of the option. Returns nothing unless all its labels are written as texts. */
  public static Optional<Locality> of(Expr value) {
    Map<String, String> labels = new TreeMap<>();
    for (Expr.Entry entry : labelsOf(value)) {
      if (!(entry.value() instanceof Expr.Literal(Value.Text(String text), _))) {
        return Optional.empty();
      }
      labels.put(entry.key(), text);
    }
    return labels.isEmpty()
        ? Optional.empty()
        : Optional.of(new Locality(isRequired(value), labels));
  }

  /** Returns the labels in the value of the option; none if it has another form. */
  public static List<Expr.Entry> labelsOf(Expr value) {
    return value instanceof Expr.Call(String word, List<Expr> arguments, _)
            && WORDS.contains(word)
            && arguments.size() == 1
            && arguments.getFirst() instanceof Expr.MapOf map
        ? map.entries()
        : List.of();
  }

  /** Returns whether the value of the option begins with {@code require}. */
  public static boolean isRequired(Expr value) {
    return value instanceof Expr.Call call && call.function().equals(REQUIRE);
  }

  /** Returns whether a worker with these labels matches. It can have other labels too. */
  public boolean fits(Map<String, String> worker) {
    return worker.entrySet().containsAll(labels.entrySet());
  }

  /**
   * Returns the option as in a workflow. Log entries contain this text, so its format must not
   * change.
   */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(required ? REQUIRE : PREFER);
    char separator = '(';
    for (Map.Entry<String, String> label : labels.entrySet()) {
      String value = label.getValue().replace("\\", "\\\\").replace("\"", "\\\"");
      text.append(separator).append(label.getKey()).append(": \"").append(value).append('"');
      separator = ',';
    }
    return text.append(')').toString();
  }
}
