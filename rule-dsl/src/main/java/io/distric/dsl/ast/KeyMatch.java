package io.distric.dsl.ast;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How a table finds the row for a value: the word after {@code by} in its declaration. */
public enum KeyMatch {
  /** The key is the value. A declaration without {@code by} has this match. */
  EXACT,
  /** The key is the longest one with which the value begins. */
  PREFIX,
  /** The key is the smallest network that contains the address. */
  NETWORK,
  /** The value is between the two columns of the key, inclusively. */
  RANGE;

  /** The words that can follow {@code by}. */
  public static final List<String> WORDS = List.of(PREFIX.word(), NETWORK.word(), RANGE.word());

  /** Returns the match for one of {@link #WORDS}. */
  public static Optional<KeyMatch> find(String word) {
    return Optional.of(word)
        .filter(WORDS::contains)
        .map(it -> valueOf(it.toUpperCase(Locale.ROOT)));
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The word after {@code by}; empty for {@link #EXACT}. */
  public Optional<String> written() {
    return this == EXACT ? Optional.empty() : Optional.of(word());
  }
}
