package io.distric.dsl.explain;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The text of an explained rule, for readers who do not have its source.
 *
 * @param title may be empty
 * @param shadow whether a match has no effects
 * @param clauses the variables, conditions and exceptions, with macros expanded; null if left out
 */
public record RuleDetails(String title, boolean shadow, @Nullable List<Clause> clauses) {

  public RuleDetails {
    clauses = clauses == null ? null : List.copyOf(clauses);
  }

  /**
   * A line that begins with {@code let}, {@code when}, {@code and} or {@code except}.
   *
   * @param parts their texts together are the line
   * @param prevents whether the line prevents a match
   */
  public record Clause(List<Part> parts, boolean prevents) {

    public Clause {
      parts = List.copyOf(parts);
    }
  }

  /**
   * A piece of a clause.
   *
   * @param value the value of an operand, as a text for people; null for other pieces, and if the
   *     value is unknown
   */
  public record Part(String text, @Nullable String value) {}
}
