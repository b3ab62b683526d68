package io.distric.workflow.pinned;

import io.distric.api.InstanceRecord;
import io.distric.command.Batch;
import io.distric.command.BatchInput;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.KeyLimit;
import io.distric.command.Labels;
import io.distric.command.MessageSignals;
import io.distric.command.PlannedTime;
import io.distric.command.Reach;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.command.SourceOffset;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Makes random messages that start, restart, signal and cancel the {@link ShopWorkflows}. */
final class ShopMessages {

  private static final List<Requester> SENDERS =
      List.of(
          new Requester("maria", List.of("client", "finance")),
          new Requester("tom", List.of("client", "finance")),
          new Requester("otto", List.of("client", "operator")),
          new Requester("root", List.of("admin")),
          new Requester("guest", List.of()));

  private static final TaggedFields CHILDREN =
      TaggedFields.NONE.with(
          Field.CHILD_WORKFLOWS,
          ChildWorkflows.of(new TreeMap<>(Map.of("ship", 1L, "audit", 1L))).toText());

  private final Random random;
  private int sent;

  ShopMessages(Random random) {
    this.random = random;
  }

  <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  Requester sender() {
    return any(SENDERS);
  }

  String customer() {
    return "c" + random.nextInt(4);
  }

  byte[] payload() {
    return TestWorld.json(
        random.nextInt(12) == 0 ? "{'n':'x'}" : "{'n':" + random.nextInt(3) + "}");
  }

  private byte[] input(String customer) {
    return TestWorld.json("{'id':'" + customer + "','n':" + random.nextInt(4) + "}");
  }

  Command start(long now) {
    String workflow = any(ShopWorkflows.STARTED);
    String customer = customer();
    byte[] input = input(customer);
    TaggedFields fields = CHILDREN.with(Field.START_KEY, random.nextBoolean() ? "k" + sent : null);
    if (workflow.equals("digest")) {
      input = BatchInput.of(input);
      fields = fields.with(Field.BUSINESS_KEY, customer);
      fields = fields.with(Field.BATCH, new Batch(1, 3, 8000, 20_000).toText());
    } else if (random.nextBoolean()) {
      fields = withStartRule(fields.with(Field.BUSINESS_KEY, customer), now);
    }
    String rule = random.nextInt(5) == 0 ? "" : "rule";
    Command.Run run = new Command.Run(rule, workflow, 1, input, Options.NONE, fields);
    return message(sender(), List.of(run), origin(now), now);
  }

  private TaggedFields withStartRule(TaggedFields fields, long now) {
    KeyLimit limit = new KeyLimit(any(List.of(KeyLimit.OnRunning.values())), 1);
    if (limit.onRunning() == KeyLimit.OnRunning.POSTPONE || random.nextInt(4) == 0) {
      return fields
          .with(Field.KEY_LIMIT, limit.toText())
          .with(Field.STARTS_AT, Long.toString(now + 9000));
    }
    return random.nextInt(5) == 0
        ? fields.with(Field.COOLDOWN, "30000")
        : fields.with(Field.KEY_LIMIT, limit.toText());
  }

  private TaggedFields origin(long now) {
    return switch (random.nextInt(10)) {
      case 0 -> TaggedFields.NONE.with(Field.PLANNED_TIME, new PlannedTime("night", now).toText());
      case 1 ->
          TaggedFields.NONE.with(Field.SOURCE_OFFSET, new SourceOffset("in#0", 0, sent).toText());
      default -> TaggedFields.NONE;
    };
  }

  /** Starts an ended instance again, with the same input or another one, or only tries it. */
  Command restart(InstanceRecord ended, long now) {
    Requester sender = sender();
    TaggedFields fields = Starter.ofRetry(ended.fields(), sender.name()).with(CHILDREN);
    byte[] input = ended.input();
    if (random.nextBoolean()) {
      fields = fields.withBytes(Field.EARLIER_INPUT, input);
      input = input(customer());
    }
    fields = fields.with(Field.TRIAL_START, random.nextInt(4) == 0 ? "" : null);
    Command.Run run = new Command.Run("", ended.workflow(), 1, input, Options.NONE, fields);
    return message(sender, List.of(run), TaggedFields.NONE, now);
  }

  /** Signals or cancels by a business key or by a label. */
  Command signal(long now) {
    boolean cancels = random.nextInt(8) == 0;
    boolean byLabel = random.nextInt(3) == 0;
    String customer = customer();
    Labels labels = byLabel ? Labels.parse(List.of("customer:" + customer)) : Labels.NONE;
    var signal =
        new MessageSignals.RuleSignal(
            "rule",
            any(ShopWorkflows.STARTED),
            any(ShopWorkflows.SIGNALS),
            byLabel ? null : customer,
            payload(),
            random.nextInt(2) * 40_000L,
            new Reach(cancels, labels, null));
    Requester sender = sender();
    MessageSignals signals = new MessageSignals(List.of(signal), sender.roles(), 1 << 20);
    return message(sender, List.of(), signals.addTo(TaggedFields.NONE), now);
  }

  /** Signals a workflow whose key a child can have, or starts it. */
  Command startingSignal(long now) {
    String customer = customer();
    TaggedFields fields = CHILDREN.with(Field.BUSINESS_KEY, customer);
    Command.Run run = new Command.Run("rule", "ship", 1, input(customer), Options.NONE, fields);
    var signal =
        new MessageSignals.RuleSignal(
            "rule", "ship", "closed", customer, payload(), 0, Reach.ONE, run, false);
    Requester sender = sender();
    MessageSignals signals = new MessageSignals(List.of(signal), sender.roles(), 1 << 20);
    return message(sender, List.of(), signals.addTo(TaggedFields.NONE), now);
  }

  /** Some messages have the id of the one before. */
  private Command message(Requester sender, List<Command.Run> runs, TaggedFields fields, long now) {
    sent += random.nextInt(10) == 0 ? 0 : 1;
    return new Command.AcceptMessage(
        sender.name(),
        "m" + sent,
        random.nextInt(2),
        null,
        null,
        now,
        1,
        List.of("rule"),
        EngineRig.bytes("{}"),
        FieldChanges.NONE,
        runs,
        List.of(new Command.Emit("rule", "seen", EngineRig.bytes("{}"))),
        SenderRoles.addTo(fields, sender.roles()));
  }
}
