package io.distric.workflow.ledger;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.MessageSignals;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A signal or a cancellation for one of the {@link Orders}.
 *
 * @param instance the receiver of a direct signal; null for other ways
 */
record OrderRequest(
    long number, Way way, String name, String key, boolean drop, @Nullable UUID instance) {

  private static final long KEEP_MILLIS = 1_800_000;
  private static final List<String> ROLES = List.of("finance");

  /** Small, so that some signals find no room. */
  private static final long KEPT_BYTES_MAX = 16 << 10;

  enum Way {
    RULE,
    KEEP,
    START,
    CANCEL,
    DIRECT
  }

  static Command.Run start(String key, TaggedFields fields) {
    return new Command.Run(
        "rule",
        "main",
        1,
        TestWorld.json("{'order':'" + key + "'}"),
        Options.NONE,
        fields
            .with(Field.BUSINESS_KEY, key)
            .with(Field.CHILD_WORKFLOWS, ChildWorkflows.of(Map.of("part", 1L)).toText()));
  }

  /**
   * Returns the command.
   *
   * @param restart the last restart of the receiver of a direct signal, or null
   */
  Command command(long now, @Nullable UUID restart) {
    String payload = "{'n':" + number + "}";
    String id = Long.toString(number);
    if (instance != null) {
      UUID receiver = restart == null ? instance : restart;
      return new Command.SendSignal(
          receiver,
          name,
          TestWorld.json(payload),
          "ann",
          id,
          null,
          ROLES,
          restart != null,
          null,
          drop,
          0);
    }
    RuleSignal signal =
        switch (way) {
          case RULE, DIRECT -> SignalRig.signal(name, key, payload, 0);
          case KEEP -> SignalRig.signal(name, key, payload, KEEP_MILLIS);
          case START ->
              SignalRig.signal(name, key, payload, 0).starting(start(key, TaggedFields.NONE));
          case CANCEL ->
              new RuleSignal("rule", "main", "", key, new byte[0], 0, Reach.of(true, Map.of()));
        };
    TaggedFields signals =
        new MessageSignals(List.of(signal.dropping(drop)), ROLES, KEPT_BYTES_MAX)
            .addTo(TaggedFields.NONE);
    return new Command.AcceptMessage(
        "ann",
        id,
        1,
        null,
        null,
        now,
        1,
        List.of("rule"),
        EngineRig.bytes("{}"),
        FieldChanges.NONE,
        List.of(),
        List.of(),
        signals);
  }
}
