package io.distric.workflow.decide.starts;

import static io.distric.workflow.decide.StartRig.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.StartReceipt;
import io.distric.api.StartReceipt.Effect;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.message.JsonHash;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.StartRig;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares {@code once} with a model in which each key has one owner. The rig also applies each
 * entry to an engine that it has restored from a snapshot.
 */
final class OnceModelTest {

  private static final int ACTIONS = 250;
  private static final long ONCE = 60 * MINUTE;
  private static final List<String> KEYS = List.of("a", "b", "c");
  private static final String INVALID = "'x'";
  private static final String TEXT =
      """
      rule placed { when n is present  run main { id: id, n: n } }
      workflow main {
        input { id: string  n: int }
        key input.id with { once: 1h }
        steps {
          task pay: bank.pay
          wait go: signal("go")
          task ship: shop.ship
        }
      }
      """;

  private StartRig rig = new StartRig(TEXT);
  private boolean failsOthers;

  /** The dead letters of starts with another input. */
  private final Map<Input, UUID> kept = new LinkedHashMap<>();

  private final Random random = new Random(0);
  private final Map<String, Use> owners = new HashMap<>();
  private final List<Use> uses = new ArrayList<>();
  private int payments;
  private int skips;

  private enum Stage {
    OPEN,
    DEAD_LETTER,
    ENDED
  }

  private record Input(String key, String n) {
    boolean isValid() {
      return !n.equals(INVALID);
    }

    String json() {
      return "{'id':'%s','n':%s}".formatted(key, n);
    }
  }

  /** An instance, as the model sees it. */
  private static final class Use {
    private final UUID id;
    private final Input input;
    private Stage stage;
    private long until = Long.MAX_VALUE;

    Use(UUID id, Input input) {
      this.id = id;
      this.input = input;
      this.stage = input.isValid() ? Stage.OPEN : Stage.DEAD_LETTER;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, -1, -2, -3, -4})
  void shouldStartOnlyForAKeyWithoutAnOwner(long seed) {
    random.setSeed(seed);
    failsOthers = seed < 0;
    if (failsOthers) {
      rig = new StartRig(TEXT.replace("once: 1h", "once: 1h, other_input: \"fail\""));
    }

    for (int i = 0; i < ACTIONS; i++) {
      int choice = random.nextInt(10);
      if (random.nextInt(10) == 0) {
        startUsedElsewhere(any(KEYS));
      } else if (choice < 4 || uses.isEmpty()) {
        start(input(any(KEYS)));
      } else if (choice < 5) {
        rig.world.advance(any(List.of(1L, ONCE / 2, ONCE - 1, ONCE)));
      } else if (choice < 6 && !kept.isEmpty()) {
        settle(any(List.copyOf(kept.keySet())));
      } else {
        change(any(uses));
      }
      assertEquals(payments, rig.world.requests.stream().filter("pay"::equals).count());
    }

    assertTrue(payments > 3 * KEYS.size() && skips > 10, payments + " ran, " + skips + " skipped");
  }

  private void start(Input input) {
    Use owner = input.isValid() ? owner(input.key) : null;
    StartReceipt receipt = rig.send(input.json()).starts().getFirst();
    if (owner == null) {
      add(receipt, input);
      return;
    }
    skips++;
    if (failsOthers && !owner.input.equals(input)) {
      assertEquals(Effect.FAILED, receipt.effect());
      assertEquals(kept.computeIfAbsent(input, _ -> receipt.instance()), receipt.instance());
      assertEquals(kept.size(), Set.copyOf(kept.values()).size());
      return;
    }
    Effect effect = owner.input.equals(input) ? Effect.REPEATED : Effect.REPEATED_WITH_OTHER_INPUT;
    assertEquals(new StartReceipt("main", effect, owner.id), receipt);
  }

  /** The leader has found the key in another partition. An owner in this one comes first. */
  private void startUsedElsewhere(String key) {
    Use owner = owner(key);
    Input input = owner == null ? new Input(key, "1") : owner.input;
    byte[] json = TestWorld.json(input.json());
    UUID other = new UUID(1, random.nextLong());
    int hash = Long.hashCode(new JsonHash().of(json, 0, json.length));
    Command.AcceptMessage message = (Command.AcceptMessage) rig.message(input.json());
    Command marked = UsedKey.mark(message, 0, new UsedKey("main", key, 0, other, hash).toMark());

    StartReceipt receipt = rig.send(marked).starts().getFirst();

    assertEquals(
        new StartReceipt("main", Effect.REPEATED, owner == null ? other : owner.id), receipt);
  }

  private void add(StartReceipt receipt, Input input) {
    assertEquals(Effect.STARTED, receipt.effect(), input::json);
    Use use = new Use(receipt.instance(), input);
    uses.add(use);
    if (input.isValid()) {
      owners.put(input.key, use);
      payments++;
    }
  }

  /** Tries to run a kept request, and then leaves, discards or restarts it. */
  private void settle(Input input) {
    UUID id = kept.get(input);
    for (Retry way : List.of(Retry.from(null), new Retry.UndoOnly(false))) {
      assertInstanceOf(Outcome.Rejection.class, apply(new Command.RetryInstance(id, way)));
    }
    Input next = input(any(KEYS));
    Outcome outcome = apply(restart(id, input, next));
    boolean starts = next.isValid() && !next.key.equals(input.key) && owner(next.key) == null;
    assertEquals(starts, outcome instanceof Outcome.Accepted, outcome::toString);
    if (outcome instanceof Outcome.Accepted accepted) {
      add(accepted.starts().getFirst(), next);
    }
    if (starts || random.nextInt(3) == 0) {
      assertEquals(Outcome.Done.DONE, apply(new Command.DiscardDeadLetter(kept.remove(input))));
    }
  }

  private void change(Use use) {
    Command signal = new Command.SendSignal(use.id, "go", TestWorld.json("{}"), "ann");
    List<Runnable> actions =
        switch (use.stage) {
          case OPEN ->
              List.of(
                  () -> ship(use, signal),
                  () -> ship(use, signal),
                  () -> end(use, new Command.CancelInstance(use.id, "", false, Requester.UNKNOWN)));
          case DEAD_LETTER ->
              List.of(
                  () -> retry(use),
                  () -> restart(use, input(use.input.key)),
                  () -> restart(use, input(any(KEYS))),
                  () -> end(use, new Command.RetryInstance(use.id, new Retry.UndoOnly(false))),
                  () -> end(use, new Command.DiscardDeadLetter(use.id)),
                  () -> erase(use));
          case ENDED -> List.of(() -> erase(use), () -> uses.remove(use));
        };
    any(actions).run();
  }

  /** Applies a command that runs the last task, which fails by chance. */
  private void ship(Use use, Command command) {
    if (random.nextInt(3) == 0) {
      end(use, command);
      return;
    }
    rig.world.failing.put("ship", "refused");
    assertEquals(Outcome.Done.DONE, apply(command));
    rig.world.failing.clear();
    use.stage = Stage.DEAD_LETTER;
  }

  private void retry(Use use) {
    Command retry = new Command.RetryInstance(use.id, Retry.from(null));
    if (use.input.isValid()) {
      ship(use, retry);
    } else {
      Outcome outcome = apply(retry);
      assertEquals(
          owner(use.input.key) != null, outcome.toString().contains("has used its business key"));
    }
  }

  private static Command restart(UUID failed, Input earlier, Input input) {
    Command.Run run =
        new Command.Run(
                "", "main", 1, TestWorld.json(input.json()), Options.NONE, TaggedFields.NONE)
            .with(Field.RETRIED_BY, "ann")
            .with(Field.BUSINESS_KEY, earlier.key)
            .with(Field.EARLIER_INPUT, earlier.json().replace('\'', '"'));
    String id = Starter.RETRY_PREFIX + failed;
    return EngineRig.message(Starter.RETRIES, id, List.of(run), List.of());
  }

  private void restart(Use failed, Input input) {
    Outcome outcome = apply(restart(failed.id, failed.input, input));
    Use owner = owner(input.key);
    if (input.isValid() && (owner == null || owner.id.equals(failed.id))) {
      add(assertInstanceOf(Outcome.Accepted.class, outcome).starts().getFirst(), input);
      end(failed, new Command.DiscardDeadLetter(failed.id));
    } else {
      assertInstanceOf(Outcome.Rejection.class, outcome);
    }
  }

  private void erase(Use use) {
    Erasure erasure = new Erasure("e", Erasure.Kind.LABEL, "who", "k", "h", 1, "");
    ErasureTarget target = new ErasureTarget(ErasureTarget.Kind.INSTANCE, use.id);
    assertEquals(Outcome.Done.DONE, apply(new Command.Erase(erasure, List.of(target))));
    owners.remove(use.input.key, use);
    uses.remove(use);
  }

  private void end(Use use, Command command) {
    assertEquals(Outcome.Done.DONE, apply(command));
    use.stage = Stage.ENDED;
    use.until = rig.world.rig.now + ONCE;
  }

  private @Nullable Use owner(String key) {
    Use use = owners.get(key);
    return use != null && use.until > rig.world.rig.now ? use : null;
  }

  private Outcome apply(Command command) {
    return rig.world.run(command).outcomes().getFirst();
  }

  private Input input(String key) {
    return new Input(key, any(List.of("1", "1", "1", "2", "2", INVALID)));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
