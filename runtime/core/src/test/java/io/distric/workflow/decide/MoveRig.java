package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves and repairs the instance of a {@link TestWorld}. Each move follows its dry run. */
public final class MoveRig {

  public static final long HOUR = 3_600_000;
  public static final long DAY = 24 * HOUR;

  public final TestWorld world;

  public Requester sender = GuardRig.OTTO;

  /** Starts an instance of the workflow {@code main}. */
  public MoveRig(String workflows, String input) {
    this(workflows, input, EngineFeature.LEVEL_MAX);
  }

  public MoveRig(String workflows, String input, int level) {
    this(new TestWorld(workflows, level), input);
  }

  private MoveRig(TestWorld world, String input) {
    this.world = world;
    world.start(input);
  }

  /** Starts an instance in which some requests fail. */
  public static MoveRig failing(String workflows, String input, String... requests) {
    return failing(workflows, input, EngineFeature.LEVEL_MAX, requests);
  }

  public static MoveRig failing(String workflows, String input, int level, String... requests) {
    TestWorld world = new TestWorld(workflows, level);
    Stream.of(requests).forEach(request -> world.failing.put(request, "no_luck"));
    return new MoveRig(world, input);
  }

  /** Starts an instance in which the first attempts of a request fail with these codes in turn. */
  public static MoveRig answering(String workflows, String request, List<String> codes) {
    TestWorld world = new TestWorld(workflows);
    world.failingInTurn.put(request, new ArrayDeque<>(codes));
    return new MoveRig(world, "{}");
  }

  /** Returns the predicted effects, or the reason and the message of the rejection. */
  public String move(String workflows, String... run) {
    return move(workflows, new MoveOptions(List.of(run), false));
  }

  public String moveAndRetry(String workflows) {
    return move(workflows, new MoveOptions(List.of(), true));
  }

  /** Moves the instance with carried values: each name is followed by its expression. */
  public String moveCarrying(String workflows, String... values) {
    SortedMap<String, String> carry = new TreeMap<>();
    for (int i = 0; i < values.length; i += 2) {
      carry.put(values[i], values[i + 1]);
    }
    return move(workflows, new MoveOptions(List.of(), false, carry));
  }

  private String move(String workflows, MoveOptions options) {
    List<Entry.Definition> definitions = world.nextVersion(workflows);
    long version = definitions.getFirst().version();
    Command.MoveInstance move =
        new Command.MoveInstance(world.instance(), version, definitions, sender, options);
    // Advance the clock, so that only the effects of the move have the newest time.
    world.rig.now++;
    byte[] before = EngineRig.snapshot(world.rig.engine);
    MovePreview preview = world.rig.engine.previewMoves(List.of(move), world.rig.now).getFirst();
    assertArrayEquals(before, EngineRig.snapshot(world.rig.engine));
    Outcome outcome = world.run(move).outcomes().getFirst();
    assertEquals(outcome, preview.outcome());
    world.advance(0);
    return outcome == Outcome.Done.DONE ? text(preview.effects()) : GuardRig.text(outcome);
  }

  /** Describes effects, with times in whole hours since the start. */
  public static String text(List<MoveEffect> effects) {
    return effects.stream().map(MoveRig::text).collect(Collectors.joining("; "));
  }

  private static String text(MoveEffect effect) {
    String times =
        effect.from() == effect.to() ? "" : hours(effect.from()) + ">" + hours(effect.to());
    String detail = effect.kind() == MoveEffect.Kind.START ? "" : effect.detail();
    return Stream.of(effect.kind().word(), effect.step(), detail, times)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static String hours(long time) {
    return time == 0 ? "never" : (time - EngineRig.START) / HOUR + "h";
  }

  public String skip(String step) {
    return repair(new Repair(step, null));
  }

  /** The result has single instead of double quotes. */
  public String complete(String step, String result) {
    return repair(new Repair(step, result.replace('\'', '"')));
  }

  private String repair(Repair repair) {
    return apply(new Command.RetryInstance(world.instance(), sender, repair));
  }

  public String signal(String name) {
    byte[] payload = TestWorld.json("{'ok':true}");
    return apply(
        new Command.SendSignal(
            world.instance(), name, payload, sender.name(), null, null, sender.roles()));
  }

  /** Returns the predicted effects of a retry or a repair. */
  public String preview(Retry way) {
    Command.RetryInstance retry = new Command.RetryInstance(world.instance(), sender, way);
    return text(world.rig.engine.previewRepair(retry, ++world.rig.now).effects());
  }

  /** Sends the signal {@code paid} for each amount, which is JSON with single quotes. */
  public void pay(Object... amounts) {
    for (Object amount : amounts) {
      byte[] payload = TestWorld.json("{'amount':" + amount + "}");
      world.run(
          new Command.SendSignal(
              world.instance(), "paid", payload, sender.name(), null, null, sender.roles()));
      world.advance(1);
    }
  }

  /** Returns the clause {@code state} of the open or failed instance, with single quotes. */
  public String state() {
    PartitionEngine engine = world.rig.engine;
    ShownState state =
        engine
            .state(engine.lists(), world.instance())
            .or(() -> ShownState.of(world.end()))
            .orElseThrow();
    return EngineRig.text(Objects.requireNonNull(state.json())).replace('"', '\'');
  }

  public String apply(Command command) {
    return GuardRig.text(world.run(command).outcomes().getFirst());
  }

  /** Returns the open instance or the dead letter. */
  public InstanceRecord open() {
    return world.rig.engine.find(world.instance()).orElseThrow();
  }
}
