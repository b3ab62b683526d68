package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.command.Batch;
import io.distric.command.BatchInput;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Makes runs with a batch, a cooldown or {@code "postpone"} for a simulated cluster, and checks
 * their effects: each item is in one batch, a postponed start has the last input, and a key starts
 * exactly when its cooldown has ended.
 */
final class CombinedStarts {

  static final int MESSAGES = 90;

  /** Beginning of the ids of the messages. */
  private static final String PREFIX = "c-";

  private static final int ITEMS_MAX = 4;
  private static final long COOLDOWN_MILLIS = 2000;

  /** The numbers of the messages whose receipts name an instance, in the order of the log. */
  private final Map<UUID, List<Integer>> numbers = new HashMap<>();

  private final Map<UUID, String> inputs = new HashMap<>();
  private final Map<String, Long> cooldownEnds = new HashMap<>();

  private enum Kind {
    BATCH,
    POSTPONE,
    COOLDOWN;

    static Kind of(int number) {
      return values()[number % values().length];
    }
  }

  static boolean isOwn(String messageId) {
    return messageId.startsWith(PREFIX);
  }

  /**
   * Returns a message.
   *
   * @param startsAt time of a postponed start
   */
  static Command message(int number, TaggedFields children, long startsAt) {
    TaggedFields keyed = children.with(Field.BUSINESS_KEY, key(number));
    TaggedFields fields =
        switch (Kind.of(number)) {
          case BATCH -> keyed.with(Field.BATCH, new Batch(1, ITEMS_MAX, 1500, 3000).toText());
          case POSTPONE ->
              keyed
                  .with(Field.KEY_LIMIT, new KeyLimit(KeyLimit.OnRunning.POSTPONE, 1).toText())
                  .with(Field.STARTS_AT, Long.toString(startsAt));
          case COOLDOWN -> keyed.with(Field.COOLDOWN, Long.toString(COOLDOWN_MILLIS));
        };
    byte[] item = EngineRig.bytes(item(number));
    byte[] input = Kind.of(number) == Kind.BATCH ? BatchInput.of(item) : item;
    Command.Run run =
        new Command.Run("rule", "flow-" + number % 2 * 4, 1, input, Options.NONE, fields)
            .marked(number % 7 < 3);
    return EngineRig.message("client-" + number % 5, PREFIX + number, List.of(run), List.of());
  }

  private static String key(int number) {
    return "combined-" + number % 6;
  }

  private static String item(int number) {
    return "{\"n\":" + number % 3 + ",\"number\":" + number + "}";
  }

  void read(Applied applied) {
    for (Event event : applied.events()) {
      if (event instanceof Event.MessageAccepted accepted && isOwn(accepted.messageId())) {
        read(accepted, Integer.parseInt(accepted.messageId().substring(PREFIX.length())));
      }
    }
    applied.finished().forEach(it -> inputs.put(it.id(), EngineRig.text(it.input())));
  }

  private void read(Event.MessageAccepted accepted, int number) {
    UUID instance = accepted.instances().getFirst();
    boolean isNew = !numbers.containsKey(instance);
    numbers.computeIfAbsent(instance, _ -> new ArrayList<>()).add(number);
    if (Kind.of(number) == Kind.COOLDOWN) {
      assertEquals(accepted.time() >= cooldownEnds.getOrDefault(key(number), 0L), isNew);
      if (isNew) {
        cooldownEnds.put(key(number), accepted.time() + COOLDOWN_MILLIS);
      }
    }
  }

  /** Checks the inputs of the instances, which must have ended. */
  void checkInputs() {
    assertEquals(MESSAGES, numbers.values().stream().mapToInt(List::size).sum());
    assertFalse(numbers.size() == MESSAGES, "no starts were combined");
    numbers.forEach((instance, own) -> assertEquals(expected(own), inputs.get(instance)));
  }

  private static String expected(List<Integer> numbers) {
    return switch (Kind.of(numbers.getFirst())) {
      case BATCH -> {
        assertTrue(numbers.size() <= ITEMS_MAX, numbers::toString);
        yield numbers.stream()
            .map(CombinedStarts::item)
            .collect(Collectors.joining(",", "{\"items\":[", "]}"));
      }
      case POSTPONE -> item(numbers.getLast());
      case COOLDOWN -> item(numbers.getFirst());
    };
  }
}
