package io.distric.workflow.ledger;

import io.distric.workflow.outcome.MoveEffect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rules for an {@link Account}. They follow from its requests, from the payments that its steps
 * have taken, and from its dry runs.
 */
final class AccountBooks {

  private final Journal journal;
  private final Map<String, String> bodies = new HashMap<>();
  private final Map<String, String> keys = new HashMap<>();

  /** The amounts of the used payments that no dry run has named as forgotten. */
  private final List<Long> used = new ArrayList<>();

  /** Whether a dry run has said that a loop without {@code carry} loses its balance. */
  private boolean lost;

  /** Whether the step that has taken the last payment has not completed. */
  private boolean isInChild;

  private long round;

  /** The last round before {@code repeat_max}, which must not run again. */
  private long closedRound;

  AccountBooks(Journal journal) {
    this.journal = journal;
  }

  /** Returns a number in a JSON object, or -1. */
  static long number(String json, String name) {
    int start = json.indexOf("\"" + name + "\":");
    int from = start + name.length() + 3;
    int to = from;
    while (start >= 0 && Character.isDigit(json.charAt(to))) {
      to++;
    }
    return to == from ? -1 : Long.parseLong(json, from, to, 10);
  }

  /** Checks a request. Its body begins with the id of its step. */
  void sent(String key, String body) {
    String earlierBody = bodies.computeIfAbsent(key, _ -> body);
    if (!earlierBody.equals(body)) {
      journal.broke(Rule.KEY_WITH_TWO_BODIES, "the first was " + earlierBody);
    }
    String earlierKey = keys.computeIfAbsent(body, _ -> key);
    if (!earlierKey.equals(key)) {
      journal.broke(Rule.NEW_KEY_FOR_SAME_EFFECT, "the first was " + earlierKey);
    }
    long own = number(body, "round");
    if (own > 0 && own <= closedRound) {
      journal.broke(Rule.LOOP_WENT_BACK, "round " + own + " follows round " + closedRound);
    }
    round = own > 0 ? own : round;
    if (number(body, "before") >= 0) {
      expect(number(body, "before") + number(body, "amount"));
    } else if (Request.field(body, "at").equals("close")) {
      expect(number(body, "balance"));
    }
  }

  /** Checks the state, which includes a payment from the end of its round on. */
  void shown(long balance) {
    // A loop that has not begun has no values.
    if (used.isEmpty() ? balance >= 0 : balance != sum() - used.getLast()) {
      expect(balance);
    }
  }

  private void expect(long balance) {
    if (!lost && balance != sum()) {
      journal.broke(Rule.WRONG_BALANCE, balance + " is not the sum of " + used);
    }
  }

  private long sum() {
    return used.stream().mapToLong(Long::longValue).sum();
  }

  /**
   * Books a payment that a step has taken.
   *
   * @param inChild whether a child workflow has yet to return it
   */
  void took(long amount, boolean inChild) {
    used.add(amount);
    isInChild = inChild;
  }

  void childReturned() {
    isInChild = false;
  }

  /** Books a retry without a step after {@code repeat_max}. */
  void continued() {
    closedRound = round;
  }

  /** Books a retry from a step. */
  void restarted() {
    closedRound = 0;
  }

  /** Books what the dry run of an accepted operation has named. */
  void named(MoveEffect effect) {
    if (effect.kind() == MoveEffect.Kind.MISSING) {
      lost = true;
    } else if (effect.kind() != MoveEffect.Kind.FORGET && effect.kind() != MoveEffect.Kind.RESET) {
      return;
    } else if (effect.detail().startsWith("the value rounds.")
        || effect.detail().equals("the rounds of 'rounds'")) {
      used.clear();
      lost = false;
      isInChild = false;
      closedRound = effect.step().equals("life") ? 0 : closedRound;
    } else if (isInChild && effect.detail().startsWith("each signal 'paid'")) {
      used.removeLast();
      isInChild = false;
    }
    journal.add("    the dry run names " + effect.step() + ": " + effect.detail());
  }
}
