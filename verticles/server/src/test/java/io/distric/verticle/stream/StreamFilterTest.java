package io.distric.verticle.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.verticle.route.AdminServer;
import io.distric.verticle.route.Samples;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class StreamFilterTest {

  @Test
  void shouldSendTheEventsOfATopic() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.publish(Samples.batch(0, 1, emitted("m1", "alerts"), emitted("m2", "other")));
      reader.send(subscribe("{\"topic\":\"alerts\"}"));
      reader.send(subscribe("{\"topic\":\"alerts\",\"message_id\":\"m4\"}").replace("s1", "s2"));

      // when
      server.publish(Samples.batch(0, 2, emitted("m3", "alerts"), emitted("m4", "alerts")));
      server.publish(Samples.batch(0, 3, Samples.changed(4, Status.COMPLETED)));
      server.publish(Samples.batch(0, 4, emitted("m5", "other"), emitted("m6", "alerts")));

      // then
      int one = 0;
      int two = 0;
      while (one < 4 || two < 1) {
        JsonObject frame = reader.next();
        if (frame.getString("op").equals("event")) {
          assertEquals("alerts", frame.getJsonObject("data").getString("topic"));
          one += frame.getString("id").equals("s1") ? 1 : 0;
          two += frame.getString("id").equals("s2") ? 1 : 0;
        }
      }
      assertTrue(reader.isEmpty());
    }
  }

  @Test
  void shouldRefuseUnknownKeys() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // when
      reader.send(subscribe("{\"message\":\"m1\"}"));
      reader.send(subscribe("{}").replace("filter", "filters"));
      reader.send(subscribe("{}").replace("filter", "topic"));
      reader.send(subscribe("{}").replace("from", "my_note"));

      // then
      JsonObject filter = reader.next().getJsonObject("error");
      assertEquals("DC-4001", filter.getString("code"));
      assertEquals("/filter/message", filter.getString("pointer"));
      JsonObject frame = reader.next().getJsonObject("error");
      assertTrue(frame.getString("detail").endsWith("did you mean filter?"), frame::encode);
      assertEquals("/topic", reader.next().getJsonObject("error").getString("pointer"));
      assertEquals("subscribed", reader.next().getString("op"));
    }
  }

  @Test
  void shouldRefuseChildrenWithoutAParentOrWithAWrongType() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      String filter = "{\"workflow_instance_id\":\"" + new UUID(1, 2) + "\",\"children\":%s}";

      // when
      reader.send(subscribe("{\"children\":true}"));
      reader.send(subscribe(filter.formatted(1)));

      // then
      for (String hint : List.of("of their parent", "true or false")) {
        String frame = reader.next().encode();
        assertTrue(frame.contains(hint), frame);
      }
    }
  }

  private static String subscribe(String filter) {
    return "{\"op\":\"subscribe\",\"id\":\"s1\",\"filter\":" + filter + ",\"from\":\"start\"}";
  }

  private static Event emitted(String message, String topic) {
    return new Event.RuleEmitted(1, message, "r", topic, "{}".getBytes(StandardCharsets.UTF_8));
  }
}
