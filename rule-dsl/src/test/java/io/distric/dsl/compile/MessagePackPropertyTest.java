package io.distric.dsl.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.message.MessagePackDecoder;
import io.distric.dsl.match.message.MessagePackType;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests with random rules that a message matches the same rules in JSON and in MessagePack. */
final class MessagePackPropertyTest {

  private static final int CATALOGS = Integer.getInteger("distric.catalogs", Cases.of(4, 20));
  private static final int MESSAGES = 100;

  /** Minimum time of the test with damaged messages. */
  private static final long NANOS =
      TimeUnit.SECONDS.toNanos(Long.getLong("distric.fuzz.seconds", 0));

  private final long seed = Seed.get();
  private final RandomGenerator random = new java.util.Random(seed);
  private final MessagePackDecoder decoder = new MessagePackDecoder();

  @Test
  void shouldMatchTheSameRulesAsJson() throws MalformedMessage, MalformedJson {
    RandomMessages messages = new RandomMessages(random);
    PackedValues packed = new PackedValues(random);
    for (int catalog = 0; catalog < CATALOGS; catalog++) {
      Matcher matcher = Matching.compile(Rules.model(rules()));
      MessageView view = matcher.newView();
      for (int i = 0; i < MESSAGES; i++) {
        Value message =
            PackedValues.representable(
                Json.parse(messages.next().getBytes(StandardCharsets.UTF_8)));
        byte[] json = Json.write(message);
        byte[] bytes = packed.encode(message);
        Matching expected = match(matcher, view, json, json.length);

        int size = decoder.read(bytes, 0, bytes.length);

        assertEquals(message, Json.parse(decoder.json(), 0, size), () -> "seed " + seed);
        assertEquals(expected, match(matcher, view, decoder.json(), size), () -> "seed " + seed);
        assertEquals(bytes.length, MessagePackType.skip(bytes, 0, bytes.length));
      }
    }
  }

  @Test
  void shouldRejectDamagedMessagesWithAPosition() throws MalformedJson {
    RandomMessages messages = new RandomMessages(random);
    PackedValues packed = new PackedValues(random);
    MessageView view = Matching.compile(Rules.model(List.of())).newView();
    int refused = 0;
    long start = System.nanoTime();
    for (int i = 0; i < CATALOGS * MESSAGES || System.nanoTime() - start < NANOS; i++) {
      Value message =
          PackedValues.representable(Json.parse(messages.next().getBytes(StandardCharsets.UTF_8)));
      byte[] bytes = packed.encode(message);
      for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      int length = random.nextInt(4) == 0 ? random.nextInt(bytes.length) : bytes.length;
      try {
        int size = decoder.read(bytes, 0, length);
        view.readJson(decoder.json(), 0, size, 0, null);
      } catch (MalformedMessage e) {
        refused++;
        assertTrue(e.position() >= 0, () -> "seed " + seed + ": " + e.getMessage());
      }
      assertTrue(MessagePackType.skip(bytes, 0, length) <= length);
    }
    assertTrue(refused > 0);
  }

  private List<Rule> rules() {
    RandomRules source = new RandomRules(random, true);
    List<Rule> rules = new ArrayList<>();
    for (int i = random.nextInt(40); i >= 0; i--) {
      rules.add(source.next(i));
    }
    return rules;
  }

  private static Matching match(Matcher matcher, MessageView view, byte[] json, int length)
      throws MalformedMessage {
    Matches matches = matcher.newMatches();
    view.readJson(json, 0, length, Matching.NOW.toEpochMilli(), null);
    matcher.match(view, matches);
    return Matching.of(matches);
  }
}
