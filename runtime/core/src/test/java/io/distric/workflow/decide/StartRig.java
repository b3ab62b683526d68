package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.catalog.runs.MatchedRuns;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Sends messages through the rules of a text to the engine of a {@link TestWorld}. */
public final class StartRig {

  public static final long MINUTE = 60_000;

  public final TestWorld world;
  public String client = "client";
  public long version = 1;
  private final Matcher matcher;
  private int messages;

  public StartRig(String text) {
    this(text, EngineFeature.LEVEL_MAX);
  }

  public StartRig(String text, int level) {
    world = new TestWorld(text, level);
    var model = new SourceReader().read(new SourceText("test.distric", text)).model();
    matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
  }

  /** Sends a message, which has single instead of double quotes. */
  public Outcome.Accepted send(String message) {
    return send(message(message));
  }

  public Outcome.Accepted send(Command message) {
    return (Outcome.Accepted) world.run(message).outcomes().getFirst();
  }

  public Command message(String message) {
    List<Command.Run> runs = assertDoesNotThrow(() -> runs(TestWorld.json(message)));
    return EngineRig.message(client, "m" + messages++, runs, List.of());
  }

  public List<Command.Run> runs(byte[] message) throws Exception {
    MessageView view = matcher.newView();
    view.readJson(message, 0, message.length, world.rig.now, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    List<Command.Run> runs = new ArrayList<>();
    for (int i = 0; i < matches.runs(); i++) {
      runs.add(MatchedRuns.of(matches.run(i), version, null, world.rig.now));
    }
    return runs;
  }

  public InstanceRecord open(UUID id) {
    return world.rig.engine.find(id).orElseThrow();
  }

  /** Checks the requests of all tasks so far. */
  public void assertRequests(String... expected) {
    assertEquals(List.of(expected), world.requests);
  }

  public static UUID instance(Outcome.Accepted receipt) {
    return receipt.instances().getFirst();
  }

  /** Returns the effects in a receipt, separated by blanks. */
  public static String effects(Outcome.Accepted receipt) {
    return receipt.starts().stream().map(it -> it.effect().word()).collect(Collectors.joining(" "));
  }
}
