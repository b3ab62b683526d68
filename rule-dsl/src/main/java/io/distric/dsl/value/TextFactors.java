package io.distric.dsl.value;

import java.util.Comparator;
import java.util.List;

/**
 * A prefilter for a pattern: every text that matches contains at least one of these literals. Texts
 * that do not match can contain them too.
 *
 * @param where position of the literal in the text
 * @param texts the literals in ascending order, without those that are redundant
 */
public record TextFactors(Where where, List<String> texts) {

  /** Position of a literal in a text. */
  public enum Where {
    START,
    END,
    ANYWHERE
  }

  /** Rough number of positions at which a text can contain a literal. */
  private static final double PLACES = 20;

  /** Removes a literal if a shorter one finds the same texts: {@code ab} also finds {@code abc}. */
  public TextFactors {
    List<String> all = texts;

    texts =
        all.stream()
            .filter(text -> all.stream().noneMatch(o -> !o.equals(text) && has(text, o, where)))
            .sorted(Comparator.naturalOrder())
            .toList();
  }

  /** Whether a text has one of the literals. */
  public boolean isOneIn(String text) {
    return texts.stream().anyMatch(literal -> has(text, literal, where));
  }

  private static boolean has(String text, String literal, Where where) {
    return switch (where) {
      case START -> text.startsWith(literal);
      case END -> text.endsWith(literal);
      case ANYWHERE -> text.contains(literal);
    };
  }

  /** Estimates the share of texts that have one of the literals. The result can exceed 1. */
  public double share() {
    return Literals.likelihood(texts) * (where == Where.ANYWHERE ? PLACES : 1);
  }

  double cost() {
    return Literals.cost(texts.size(), share());
  }
}
