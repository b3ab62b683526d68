package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A place where a rule reads a window.
 *
 * @param key the key in {@code failures[user]}, with the rule's variables replaced by their
 *     expressions; empty if the rule reads the key of the message itself
 * @param label the first name after the window, such as {@code count}; empty for all values
 * @param on schema of the rule
 */
public record WindowRead(
    WindowDefinition window,
    Optional<Expr> key,
    Optional<String> label,
    Optional<String> on,
    Span span) {

  /** The label, if it is {@linkplain WindowDefinition#isDerived derived}. */
  public Optional<String> derived() {
    return label.filter(window::isDerived);
  }

  /** Returns the same read of another version of its window. */
  public WindowRead of(WindowDefinition version) {
    return new WindowRead(version, key, label, on, span);
  }

  /** The expressions of the key. */
  public List<Expr> keyParts() {
    return key.map(WindowDefinition::parts).orElse(window.keys());
  }

  /** Whether the rule reads the key that the window gives the message itself. */
  public boolean hasOwnKey() {
    return key.isEmpty() && !window.keys().isEmpty();
  }

  /** The schema of the messages for which the read has values; empty for all messages. */
  public Optional<String> messages() {
    return hasOwnKey() && window.on().isPresent() ? window.on() : on;
  }

  /** The name of the values among the facts of a message, such as {@code failures[user]}. */
  public String name() {
    return window.name()
        + key.map(it -> "[" + ExpressionPrinter.print(it) + "]" + countings(it)).orElse("");
  }

  /** Reads with one name share their code, but the text of a key does not show its meaning. */
  private static String countings(Expr key) {
    return SubExpressions.deep(key).stream()
        .map(
            part ->
                part instanceof Expr.At at
                        && at.countsFromEnd() != at.written().isFromEnd(Meaning.CURRENT)
                    ? " (%s from the %s)"
                        .formatted(
                            ExpressionPrinter.print(at), at.countsFromEnd() ? "end" : "start")
                    : "")
        .collect(Collectors.joining());
  }
}
