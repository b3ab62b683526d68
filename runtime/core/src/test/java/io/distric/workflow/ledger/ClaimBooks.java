package io.distric.workflow.ledger;

import static io.distric.workflow.ledger.AccountBooks.number;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/** The rules for {@link Claims}, from what senders, approvers, the bank and an operator see. */
final class ClaimBooks {

  private record Payment(UUID instance, String step, long amount, String key) {}

  private final Journal journal;

  /** The accepted claims that were neither used nor reported, the oldest first. */
  private final SortedSet<Long> waiting = new TreeSet<>();

  /** The claims that were repeated after a restart, and so may be used once more. */
  private final Set<Long> resent = new HashSet<>();

  private final List<Payment> standing = new ArrayList<>();

  ClaimBooks(Journal journal) {
    this.journal = journal;
  }

  void accepted(long amount) {
    waiting.add(amount);
  }

  void resent(long amount) {
    resent.add(amount);
  }

  void used(long amount) {
    if (!waiting.remove(amount)) {
      if (!resent.remove(amount)) {
        journal.broke(Rule.SIGNAL_USED_TWICE, amount);
      }
    } else if (!waiting.headSet(amount).isEmpty()) {
      journal.broke(Rule.SIGNAL_OVERTAKEN, amount + " is used before " + waiting);
    }
  }

  /** Books an event that reports an unused claim. */
  void dropped(long amount, boolean hasCause) {
    if (waiting.remove(amount) && !hasCause) {
      journal.broke(Rule.SIGNAL_LOST, amount + " is dropped");
    }
  }

  /** Checks the claims when nothing is left to do. */
  void rested() {
    if (!waiting.isEmpty()) {
      journal.broke(Rule.SIGNAL_LOST, "nothing has used or reported " + waiting);
    }
  }

  void paid(UUID instance, String key, String body) {
    String step = Request.field(body, "at");
    long amount = number(body, "amount");
    if (body.contains("\"answer\"")) {
      if (number(body, "seen") != amount) {
        journal.broke(Rule.ANSWER_FOR_OTHER_ROUND, body);
      } else if (!Request.field(body, "card").equals("ask_" + step)) {
        journal.broke(Rule.ANSWER_FOR_OTHER_STEP, body);
      }
    }
    for (Payment earlier : standing) {
      if (earlier.step.equals(step) && earlier.amount == amount && !earlier.key.equals(key)) {
        journal.broke(Rule.PAID_TWICE, "the first was " + earlier);
      }
    }
    standing.add(new Payment(instance, step, amount, key));
  }

  boolean knows(String key) {
    return standing.stream().anyMatch(it -> it.key.equals(key));
  }

  void undone(String body) {
    standing.removeIf(
        it -> it.step.equals(Request.field(body, "at")) && it.amount == number(body, "amount"));
  }

  /** Compares the sum of an instance with the payments that it has made. */
  void ended(InstanceRecord instance) {
    long sum = Math.max(0, number(instance.fields().textOrEmpty(TaggedFields.Field.STATE), "sum"));
    StandingEffects uncounted = StandingEffects.uncounted(instance);
    long paid = 0;
    for (Payment payment : standing) {
      if (payment.instance.equals(instance.id())) {
        paid |= payment.amount;
        boolean isNamed =
            uncounted != null
                && uncounted.listed().stream().anyMatch(it -> it.key().equals(payment.key));
        if (isNamed == ((sum & payment.amount) != 0)) {
          journal.broke(Rule.WRONG_BALANCE, payment + ", sum " + sum + ", uncounted " + uncounted);
        }
      }
    }
    if (instance.status() == Status.COMPLETED && (sum & ~paid) != 0) {
      journal.broke(Rule.WRONG_BALANCE, "the sum is " + sum + ", but the bank has " + paid);
    }
  }
}
