package io.distric.dsl.feel;

import io.distric.dsl.source.Suggestion;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The engine for which a DMN file was written. {@code docs/reference/dmn-engines.md} compares them.
 */
public enum DmnEngine {
  /** The DMN standard. It applies to a file that names no engine. */
  STANDARD("DMN"),
  CAMUNDA_7("Camunda 7"),
  CAMUNDA_8("Camunda 8"),
  DROOLS("Drools"),
  FLOWABLE("Flowable");

  private final String title;

  DmnEngine(String title) {
    this.title = title;
  }

  /** Returns the engine with a {@link #word}. */
  public static Optional<DmnEngine> named(String word) {
    return Arrays.stream(values()).filter(it -> it.word().equals(word)).findFirst();
  }

  /** The words of all engines. */
  public static List<String> words() {
    return Arrays.stream(values()).map(DmnEngine::word).toList();
  }

  /** Says what to write in place of a word that names no engine. */
  public static String hint(String written) {
    // The versions of Camunda give different results, so no guess is safe.
    return written.equalsIgnoreCase("camunda")
        ? "write camunda7 or camunda8"
        : Suggestion.hint(written, words());
  }

  /** The name in the clause {@code engine}, such as {@code camunda7}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace("_", "");
  }

  /** The name for messages. */
  public String title() {
    return title;
  }

  public boolean isCamunda() {
    return this == CAMUNDA_7 || this == CAMUNDA_8;
  }

  /** Whether the lists of values of columns restrict them. Otherwise they only serve the editor. */
  public boolean enforcesValues() {
    return this == STANDARD || this == DROOLS;
  }

  /** Whether a table gives its default if no rule matches. */
  public boolean usesDefaults() {
    return this != CAMUNDA_7 && this != FLOWABLE;
  }

  /** Whether an empty output cell gives no value. Otherwise it gives null. */
  public boolean skipsEmptyOutputs() {
    return this == CAMUNDA_7 || this == FLOWABLE;
  }
}
