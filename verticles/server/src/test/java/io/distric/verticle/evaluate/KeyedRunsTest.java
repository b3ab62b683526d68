package io.distric.verticle.evaluate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.distric.command.Command.Run;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.protocol.InboundMessage;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class KeyedRunsTest {

  private static final List<Run> RUNS =
      List.of(new Run("rule", "pay", 1, new byte[0], Options.NONE, TaggedFields.NONE));
  private static final String ID = "kafka/orders/0/7";

  @Test
  void shouldDependOnNamespaceClientIdAndContent() {
    // given
    InboundMessage message = message("shop", "{'n':1}", TaggedFields.NONE);

    // when
    List<String> keys =
        List.of(
            key("default", message, null),
            key("other", message, null),
            key("default", message("other", "{'n':1}", TaggedFields.NONE), null),
            key("default", message.withId("other", false), null),
            key("default", message("shop", "{'n':2}", TaggedFields.NONE), null));

    // then
    assertEquals(keys.size(), Set.copyOf(keys).size());
  }

  @Test
  void shouldUseOnlyTheStoredValuesOfSentFields() {
    // when
    String key =
        key(
            "{'n':1,'card':{'cvv':123,'pan':'4111'}}",
            "{'n':100,'card':{'pan':'****','checked':5},'at':5,'message_time':'x'}");

    // then
    assertEquals(key("{'n':100,'card':{'pan':'****'}}", null), key);
  }

  @Test
  void shouldGiveNoKeyToARestartOrAGeneratedId() {
    TaggedFields restart = TaggedFields.NONE.with(Field.RETRIED_BY, "ann");
    InboundMessage generated = message("shop", "{}", TaggedFields.NONE).withId(ID, true);

    assertEquals("", key("default", message("shop", "{}", restart), null));
    assertEquals("", key("default", generated, null));
  }

  @Test
  void shouldTellTheRecordsOfARecreatedTopicApart() {
    assertEquals(ofRecord("kafka/orders/0#a", 0, 7), ofRecord("kafka/orders/0#a", 5, 7));
    assertNotEquals(ofRecord("kafka/orders/0#a", 0, 7), ofRecord("kafka/orders/0#b", 0, 7));
  }

  @Test
  void shouldIgnoreThePlaceOfARecordWithItsOwnId() {
    assertEquals(ofRecord("kafka/orders/0#a", 0, 8), ofRecord("kafka/orders/1#a", 0, 9));
  }

  private static String ofRecord(String part, long done, long offset) {
    String place = new SourceOffset(part, done, offset).toText();
    TaggedFields fields = TaggedFields.NONE.with(Field.SOURCE_OFFSET, place);
    return key("default", message("kafka", "{}", fields), null);
  }

  private static String key(String sent, @Nullable String changed) {
    InboundMessage message = message("shop", sent, TaggedFields.NONE);
    return key("default", message, changed == null ? null : json(changed));
  }

  private static String key(String namespace, InboundMessage message, byte @Nullable [] changed) {
    String id = String.valueOf(message.idempotencyKey());
    Run run = KeyedRuns.of(RUNS, namespace, message, id, changed).getFirst();
    return run.fields().textOrEmpty(Field.START_KEY);
  }

  private static InboundMessage message(String client, String text, TaggedFields fields) {
    byte[] body = json(text);
    return new InboundMessage(
        0,
        client,
        ID,
        null,
        null,
        null,
        body,
        0,
        body.length,
        null,
        fields,
        InboundMessage.Format.JSON,
        null,
        false,
        null,
        null,
        false,
        InboundMessage.ALONE,
        false,
        null);
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }
}
