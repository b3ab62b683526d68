package io.distric.workflow.ledger;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.workflow.TestWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** People who answer the approvals of {@link Claims} twice, late and at once. */
final class Approvers {

  /**
   * An entry of the inbox.
   *
   * @param waitId null below engine level 10
   */
  record Card(UUID round, String step, @Nullable String waitId, long amount) {}

  private final SplittableRandom random;
  private final List<Card> seen = new ArrayList<>();

  Approvers(SplittableRandom random) {
    this.random = random;
  }

  /**
   * Returns the open approvals of a round, and remembers them.
   *
   * @param amount the claim of the round, for a wait that shows none
   */
  List<Card> look(InstanceRecord round, long amount) {
    List<Card> open = new ArrayList<>();
    String waits = round.fields().textOrEmpty(TaggedFields.Field.AWAITED_SIGNALS);
    for (String wait : waits.split("\\{\"name\":", -1)) {
      if (wait.startsWith("\"reviewed\"")) {
        open.add(
            new Card(
                round.id(),
                Request.field(wait, "task_definition_id"),
                wait.contains("wait_id") ? Request.field(wait, "wait_id") : null,
                wait.contains("show") ? AccountBooks.number(wait, "amount") : amount));
      }
    }
    seen.addAll(open);
    return open;
  }

  /** Answers one of the last cards, which may be closed, in any way; null if there was none. */
  Command.@Nullable SendSignal answerAny(UUID outermost) {
    if (seen.isEmpty()) {
      return null;
    }
    Card card = seen.get(random.nextInt(Math.max(0, seen.size() - 4), seen.size()));
    UUID receiver = random.nextBoolean() ? outermost : card.round;
    int way = card.waitId == null ? 0 : random.nextInt(4);
    return switch (way) {
      case 0 -> answer(card, receiver, null);
      case 1 -> answer(card, receiver, card.step);
      default -> answer(card, receiver, card.waitId);
    };
  }

  Command.SendSignal answer(Card card, UUID receiver, @Nullable String step) {
    byte[] payload = TestWorld.json("{'card':'" + card.step + "','seen':" + card.amount + "}");
    String person = random.nextBoolean() ? "maria" : "paul";
    return new Command.SendSignal(
            receiver, "reviewed", payload, person, null, null, List.of("finance"))
        .at(step);
  }
}
