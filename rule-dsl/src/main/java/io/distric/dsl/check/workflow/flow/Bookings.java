package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses from names whether a task moves money. Most other tasks need no undo, such as a mail or a
 * query, so warnings about all of them would be noise.
 */
final class Bookings {

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

  private static final Pattern MONEY =
      Pattern.compile(
          "(pay|repay|payment|payout|charge|transfer|debit|credit|refund|capture|disburse|withdraw|deposit|bill|ledger|book|booking)s?");

  /** The words of tasks that only ask or tell about money. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(e?mail|sms|notify|notice|remind|reminder|tell|alert|receipt|log|audit|report|stat|metric|get|find|list|load|lookup|query|check|verify|validate|status|score|quote)s?");

  private static final Set<String> TARGETS = Set.of("connection", "url", "path");
  private static final Set<String> AMOUNTS = Set.of("amount", "cents");

  private Bookings() {}

  /**
   * Returns whether a step is a task that has no undo, and probably moves money.
   *
   * @param isRead whether other steps read it. A task that gets an amount may then only compute
   */
  static boolean isWithoutUndo(Step step, boolean isRead) {
    return step instanceof Step.Task task && task.undo().isEmpty() && movesMoney(task, isRead);
  }

  static boolean movesMoney(Step.Task task, boolean isRead) {
    if (!FlowStep.hasEffect(task)) {
      return false;
    }
    List<String> words = words(task);
    return words.stream().noneMatch(HARMLESS.asMatchPredicate())
        && (words.stream().anyMatch(MONEY.asMatchPredicate())
            || (!isRead && sendsAmount(task.params())));
  }

  /** Returns the words of the id, the type and the address of a task, in lower case. */
  static List<String> words(Step.Task task) {
    // As an id, "book" is the usual name for any step that keeps a record.
    Stream<String> id = Stream.of(task.id()).filter(it -> !it.equals("book"));
    return Stream.concat(id, target(task.type(), task.params()).stream())
        .flatMap(BETWEEN_WORDS::splitAsStream)
        .map(word -> word.toLowerCase(Locale.ROOT))
        .toList();
  }

  /** Returns the type of a task, and the constant parts of its address without the host. */
  static List<String> target(String type, List<Expr.Entry> params) {
    List<String> texts = new ArrayList<>(List.of(type));
    for (Expr.Entry param : params) {
      for (Expr part :
          TARGETS.contains(param.key()) ? SubExpressions.deep(param.value()) : List.<Expr>of()) {
        if (part instanceof Expr.Literal(Value.Text(String text), _)) {
          texts.add(text.replaceFirst("^https?://[^/]*", ""));
        }
      }
    }
    return texts;
  }

  private static boolean sendsAmount(List<Expr.Entry> entries) {
    return entries.stream()
        .anyMatch(
            it ->
                AMOUNTS.contains(it.key())
                    || (it.value() instanceof Expr.MapOf map && sendsAmount(map.entries())));
  }
}
