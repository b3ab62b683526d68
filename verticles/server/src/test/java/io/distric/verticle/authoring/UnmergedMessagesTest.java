package io.distric.verticle.authoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.json.Json;
import io.distric.client.model.StoredMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UnmergedMessagesTest {

  @Test
  void shouldPassOnEachMessageOnceInTheOrderOfEvaluation() {
    // given
    UnmergedMessages all = new UnmergedMessages();
    all.add(message("both", "journal", 1, 0));
    all.add(message("effect", "journal", 2, 0));
    all.add(message("both", "facts", 1, 2));
    all.add(message("repeated", "facts", 3, 1));
    all.add(message("repeated", "facts", 3, 1));
    List<String> ids = new ArrayList<>();

    // when
    all.forEach(it -> ids.add(it.id()));

    // then
    assertEquals(List.of("repeated", "effect", "both"), ids);
  }

  private static StoredMessage message(String id, String store, int second, int sequence) {
    String line =
        """
        {"message_id": "%s", "client": "shop", "store": "%s", "message": {},
         "received_at": "2026-01-15T12:00:0%dZ", "sequence": %d}
        """
            .formatted(id, store, second, sequence);
    return new StoredMessage(Json.parseObject(line));
  }
}
