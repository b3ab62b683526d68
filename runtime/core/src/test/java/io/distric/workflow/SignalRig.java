package io.distric.workflow;

import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.MessageSignals;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends messages with signals to the workflow {@code main} of a {@link TestWorld}. */
public final class SignalRig {

  public final TestWorld world;
  public String client = "client";
  public long keptBytesMax = 1 << 20;
  private int messages;

  public SignalRig(String workflows) {
    this(new TestWorld(workflows));
  }

  public SignalRig(TestWorld world) {
    this.world = world;
  }

  public static RuleSignal signal(
      String name, @Nullable String key, String payload, long keepMillis) {
    return new RuleSignal(
        "rule", "main", name, key, TestWorld.json(payload), keepMillis, Reach.ONE);
  }

  public static Command.Run run(String key) {
    TaggedFields fields = TaggedFields.NONE.with(Field.BUSINESS_KEY, key);
    return new Command.Run("rule", "main", 1, TestWorld.json("{}"), Options.NONE, fields);
  }

  public Applied start(String key) {
    return world.run(message(List.of(run(key))));
  }

  public Applied send(RuleSignal... signals) {
    return world.run(message(List.of(), signals));
  }

  public Command.AcceptMessage message(List<Command.Run> runs, RuleSignal... signals) {
    return new Command.AcceptMessage(
        client,
        "signal-" + messages++,
        1,
        null,
        null,
        EngineRig.START,
        1,
        List.of("rule"),
        TestWorld.json("{}"),
        FieldChanges.NONE,
        runs,
        List.of(),
        new MessageSignals(List.of(signals), List.of("finance"), keptBytesMax)
            .addTo(TaggedFields.NONE));
  }

  public int kept() {
    return world.rig.engine.gauges().keptSignals();
  }

  public static Outcome.Accepted receipt(Applied applied) {
    return (Outcome.Accepted) applied.outcomes().getFirst();
  }

  public static List<String> statuses(Applied applied) {
    return receipt(applied).signals().stream().map(signal -> signal.status().word()).toList();
  }
}
