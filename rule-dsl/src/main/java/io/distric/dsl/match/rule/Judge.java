package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a result depends on a value that has a wrong type. Each method returns the first
 * such value, or nothing. Any thread.
 */
public interface Judge {

  /**
   * A message before the first rule.
   *
   * @param view knows its schemas
   * @param bytes its size
   */
  record Received(
      MessageView view, Value.Fields fields, int bytes, Facts facts, Sender sender, Value now) {}

  /** Judges the conditions and values of the windows. */
  List<Violation> ofWindows(Received message);

  /**
   * Judges the rules that the evaluation has reached.
   *
   * @param rules the rules that have matched, and those that can read the value, in their order
   * @param matched the ids of the rules that have matched
   */
  List<Violation> ofRules(
      Received message, List<Rule> rules, Set<String> matched, ChainProgress chains);

  /** Returns the names of the values of windows that have a list or an object as their key. */
  Set<String> withWrongKey(Received message);

  /**
   * Returns false only if none of these rules applies to a message, whatever its windows hold.
   *
   * @param changed the first steps of the fields that rules set
   */
  boolean mayApply(Received message, List<Rule> rules, Set<Expr.Segment> changed);
}
